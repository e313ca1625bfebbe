// The costs in the figure that compares Paxos variants must match simulated runs with constant latency.
import { expect, it } from "vitest";
import { Recording } from "#simulator/kernel/recording";
import type { World } from "#simulator/kernel/world";
import { epaxos, fastPaxos, multiPaxos, paxos } from "#simulations/index";
import { fastQuorum, type Replica } from "#simulations/protocols/epaxos/state";
import { type FastPaxosNode, fastQuorum as fastVotes } from "#simulations/protocols/fast-paxos/state";
import type { Lab } from "#simulator/lab-kit/lab";
import type { Priest } from "#simulations/protocols/multi-paxos/state";
import { quorumSystem } from "#simulations/protocols/paxos/quorums";
import type { Priest as Member } from "#simulations/protocols/paxos/state";
import { setupFor } from "#simulator/lab-kit/settings";
import { paxosVariants } from "#simulations/figures/paxos-costs";

interface Asked<S> {
  readonly parameters?: Readonly<Record<string, number | string>>;
  /** One request every 20 delays; the last one is counted. */
  readonly requests: readonly object[];
  readonly by?: string;
  knows(world: World<S, unknown>): boolean;
}

/** Counts the message delays and messages from the last request until `knows` holds. */
function cost<S>(
  lab: Lab,
  { parameters = {}, requests, by = "A", knows }: Asked<S>,
): { readonly delays: number; readonly messages: number } {
  const setup = setupFor(lab, lab.scenarios[0]!, { parameters });
  const plan = requests.map((input, at) => ({ at: 20 * at, action: { type: "input", node: by, input } }) as const);
  const run = new Recording(
    lab.build(setup),
    { ...lab.timing(setup), latency: { kind: "constant", each: 1 }, plan },
    1,
  );
  run.run(200);
  const known = run.worlds.findIndex((world) => knows(world as World<S, unknown>));
  const since = 20 * (requests.length - 1);
  const messages = run.events
    .slice(0, known - 1)
    .filter(({ at }) => at >= since)
    .reduce((sum, { sent }) => sum + sent.length, 0);
  return { delays: run.events[known - 1]!.at - since, messages };
}

const five = ["A", "B", "Γ", "Δ", "E"];
const votesIn = (kind: "majority" | "flexible"): number =>
  Math.min(
    ...quorumSystem({ kind, priests: five, votes: 2, meet: true })
      .passing(kind === "majority" ? five.slice(0, 3) : five.slice(0, 4))
      .map((votes) => votes.length),
  );
const passed = ({ nodes }: World<Member, unknown>): boolean => nodes["A"]?.state.ledger.outcome !== null;

it("each Paxos variant's delays, messages and votes in the figure match a run of its simulation", () => {
  const runs = [
    {
      ...cost(paxos as Lab, { parameters: { priests: 5 }, requests: [{ decree: "α" }], knows: passed }),
      votes: votesIn("majority"),
    },
    {
      ...cost<Priest>(multiPaxos as Lab, {
        requests: [{ type: "preside" }, { type: "pass", law: "A1" }, { type: "pass", law: "A2" }],
        knows: ({ nodes }) => nodes["A"]?.state.done.length === 2,
      }),
      votes: votesIn("majority"),
    },
    {
      ...cost(paxos as Lab, {
        parameters: { priests: 5, quorums: "flexible", votes: 2 },
        requests: [{ decree: "α" }],
        knows: passed,
      }),
      votes: votesIn("flexible"),
    },
    {
      ...cost<FastPaxosNode>(fastPaxos as Lab, {
        by: "Ann",
        requests: [{ type: "propose", value: "α" }],
        knows: ({ nodes }) => {
          const lead = nodes["Lead"]?.state;
          return lead?.role === "coordinator" && lead.learned !== null;
        },
      }),
      votes: fastVotes(5),
    },
    {
      ...cost<Replica>(epaxos as Lab, {
        parameters: { replicas: 5 },
        requests: [{ type: "write", on: "x" }],
        knows: ({ nodes }) => nodes["A"]?.state.done.length === 1,
      }),
      votes: fastQuorum(5, "small"),
    },
  ];
  expect(paxosVariants.map(({ delays, messages, votes }) => ({ delays, messages, votes }))).toEqual(runs);
});
