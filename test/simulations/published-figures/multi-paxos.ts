import { Recording } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { multiPaxos as multiPaxosLab } from "#simulations/index";
import type { Priest } from "#simulations/protocols/multi-paxos/state";
import { setupFor } from "#simulator/lab-kit/settings";
import type { Figure } from "./figure";

const lab = multiPaxosLab as Lab;

/**
 * Returns the cost of the second decree under one president, with a latency of 1: its messages, and the delays until
 * every priest has executed it.
 */
function secondLaw(riding: boolean): { readonly messages: number; readonly delays: number } {
  const [scenario] = lab.scenarios;
  if (!scenario) throw new Error("The parliament has no scenario.");
  const setup = setupFor(lab, scenario, { parameters: { riding } });
  // Three decrees, because a piggybacked Success for the second arrives with the third.
  const plan = [{ type: "preside" }, ...["A1", "A2", "A3"].map((law) => ({ type: "pass", law }))].map((input, at) => ({
    at: 10 * at,
    action: { type: "input", node: "A", input } as const,
  }));
  const run = new Recording(
    lab.build(setup),
    { ...lab.timing(setup), latency: { kind: "constant", each: 1 }, plan },
    1,
  );
  run.run(500);
  const messages = run.events.filter(({ at }) => at >= 20 && at < 30).reduce((sum, { sent }) => sum + sent.length, 0);
  const known = run.worlds.findIndex(({ nodes }) =>
    Object.values(nodes).every(({ state }) => (state as Priest).done.length >= 2),
  );
  return { messages, delays: (run.events[known - 1]?.at ?? NaN) - 20 };
}

const source = "The Part-Time Parliament, §3.1";
const differs = "A president sends nothing to himself.";

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const multiPaxos: readonly Figure[] = [
  {
    what: "Message delays for a decree under a standing president",
    source,
    published: 3,
    ours: () => secondLaw(false).delays,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  {
    what: "Messages for a decree, 5 priests: about 3N",
    source,
    published: 15,
    ours: () => secondLaw(false).messages,
    within: { amount: 3 },
    differs,
  },
  {
    what: "The same, if Success travels with the next BeginBallot: 2N",
    source,
    published: 10,
    ours: () => secondLaw(true).messages,
    within: { amount: 2 },
    differs,
  },
];
