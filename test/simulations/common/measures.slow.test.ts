// The incremental evaluation of each measure must match a computation from scratch on the run so far.
import { describe, expect, it } from "vitest";
import {
  type ClocksRun,
  eventsOf,
  happenedBefore,
  lowerProcessWon,
  resourceUses,
  tiedRequests,
} from "#simulations/protocols/clocks/state";
import { clocks as logicalClocks } from "#simulations/index";
import { consistency as consistencyLab } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { chosenDecrees, priestViews } from "#simulations/protocols/paxos/properties";
import type { Message, Priest, Request } from "#simulations/protocols/paxos/state";
import type { World } from "#simulator/kernel/world";
import { paxos } from "#simulations/index";
import { type Recording, replay } from "#simulator/kernel/recording";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { findLab } from "#simulations/index";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { mapValues } from "#base/maps";
import { anyRun } from "../any-run";
import { publicTrace } from "../public-trace";
import { scenarioOf, scenarioRun, statesOf } from "../scenario-run";

type SynodRun = Recording<Priest, Message, Request>;
type Whole = (run: Recording<object, { type: string }, object>) => number | undefined;

const percent = (part: number, of: number): number | undefined => (of === 0 ? undefined : (100 * part) / of);
const waits = (run: ClocksRun): readonly number[] =>
  resourceUses(run).flatMap(({ askedAt, granted }) => (granted ? [granted.at - askedAt] : []));

function concurrent(run: ClocksRun): number | undefined {
  const events = eventsOf(run).flat();
  const pairs = events.flatMap((a, place) =>
    events
      .slice(place + 1)
      .filter((b) => !happenedBefore(a, b) && !happenedBefore(b, a))
      .map((b) => [a, b] as const),
  );
  return percent(pairs.filter(([a, b]) => a.stamp.clock !== b.stamp.clock).length, pairs.length);
}

function perUse(run: ClocksRun): number | undefined {
  const places = Object.values(run.states).filter((state) => state.kind === "process");
  const made = resourceUses(run).length;
  const sent = run.steps
    .flatMap((event) => event.sent)
    .filter(({ message }) => ["request", "acknowledgment", "release"].includes(message.type)).length;
  return made === 0 || places.some(({ own }) => own !== null) ? undefined : (sent - (places.length - 1)) / made;
}

const ofClocks: Readonly<Record<string, (run: ClocksRun) => number | undefined>> = {
  messages: perUse,
  wait: (run) =>
    waits(run).length === 0 ? undefined : waits(run).reduce((sum, one) => sum + one, 0) / waits(run).length,
  "longest-wait": (run) => (waits(run).length === 0 ? undefined : Math.max(...waits(run))),
  "looks-ordered": concurrent,
  "lower-wins": (run) => percent(tiedRequests(run).filter(lowerProcessWon).length, tiedRequests(run).length),
};

const firstOf =
  (holds: (world: World<Priest, Message>) => boolean): Whole =>
  (run) => {
    const at = run.worlds.findIndex((world) => holds(world as unknown as World<Priest, Message>));
    return at < 0 ? undefined : run.schedules[at]!.now;
  };

/** Returns the length of the longest causal chain of messages that ends at event `index`. */
function chain(run: SynodRun, index: number): number {
  const { packet, causes } = run.events[index]!;
  const carried =
    packet === undefined ? undefined : run.events.findIndex(({ sent }) => sent.some(({ id }) => id === packet.id));
  const before = causes.map((cause) => chain(run, cause));
  const one = run.events[index]!.node === undefined ? 0 : 1;
  return Math.max(0, ...before, ...(carried === undefined || carried < 0 ? [] : [chain(run, carried) + one]));
}

const delays = (run: SynodRun): number | undefined => {
  const nodes = Object.entries(run.last.nodes);
  if (!nodes.every(([, { up, state }]) => !up || state.ledger.outcome !== null)) return undefined;
  const written = nodes
    .filter(([, { state }]) => state.ledger.outcome !== null)
    .map(([id]) => run.worlds.findIndex((world) => world.nodes[id]!.state.ledger.outcome !== null) - 1);
  return Math.max(...written.map((index) => chain(run, index)));
};

const ofPaxos: Readonly<Record<string, Whole>> = {
  chosen: firstOf((world) => chosenDecrees(priestViews(statesOf(world))).length > 0),
  passed: firstOf((world) => Object.values(world.nodes).every(({ up, state }) => !up || state.ledger.outcome !== null)),
  delays: (run) => delays(run as never),
  messages: (run) => run.events.reduce((sum, { sent }) => sum + sent.length, 0),
};

const labs: readonly (readonly [Lab, Readonly<Record<string, Whole>>])[] = [
  [
    logicalClocks,
    mapValues(
      ofClocks,
      (whole): Whole =>
        (run) =>
          whole(publicTrace(run)),
    ),
  ],
  [paxos, ofPaxos],
];

describe.each(labs)("incremental measures", (lab, whole) => {
  it.each(lab.measures.map(({ id }) => id))(
    "%s matches a computation from scratch along runs with user actions",
    (id) => {
      const measure = lab.measures.find((each) => each.id === id)!;
      let told = 0;
      for (const [nth, scenario] of lab.scenarios.entries()) {
        const { recording, setup } = anyRun(lab, scenario, nth + 1, 60);
        const valueAt = measure.evaluator(recording, setup);
        for (let length = 0; length <= recording.length; length++) {
          const value = valueAt(length);
          if (length % 10 !== 9 && length !== recording.length) continue;
          const part = replay(recording.model, recording.timing, recording.seed, recording.steps.slice(0, length));
          const expected = whole[id]!(part as never);
          if (expected === undefined) expect(value).toBeUndefined();
          else expect(value, `${scenario.id} after ${length} steps`).toBeCloseTo(expected, 9);
          if (value !== undefined) told++;
        }
      }
      expect(told).toBeGreaterThan(0);
    },
  );
});

describe("the cost of a Synod decree", () => {
  it("is two message delays more than the paper's three, and one ballot's messages", () => {
    const lab: Lab = paxos;
    const scenario = paxos.scenarios.find(({ id }) => id === "one-president")!;
    for (const priests of [3, 5, 7]) {
      const setup = setupFor(lab, scenario, { parameters: { priests } });
      const run = simulate(openScenario(lab, scenario, setup), chooseBySeed, 200);
      const [delays, messages] = ["delays", "messages"].map((id) => lab.measures.find((each) => each.id === id)!);
      expect([evaluateMeasure(delays!, run, setup), delays!.paper!.value!(setup)]).toEqual([3 + 2, 3]);
      const quorum = (priests + 1) / 2;
      // NextBallot, LastVote and Success involve all other priests; BeginBallot and Voted only the rest of the quorum.
      expect([evaluateMeasure(messages!, run, setup), messages!.paper!.value!(setup)]).toEqual([
        3 * (priests - 1) + 2 * (quorum - 1),
        3 * priests,
      ]);
    }
  });
});

it("the consistency simulation counts non-monotonic reads, and finds none with session reads", () => {
  const lab = consistencyLab as Lab;
  const scenario = { ...lab.scenarios.find(({ id }) => id === "rush-hour")!, steps: 250, seed: 5 };
  const back = (reads: string): number => {
    const run = scenarioRun(lab, scenario, { parameters: { reads } });
    return evaluateMeasure(
      lab.measures.find(({ id }) => id === "back")!,
      run,
      setupFor(lab, scenario, { parameters: { reads } }),
    )!;
  };
  expect(back("another")).toBeGreaterThan(1);
  expect(back("session")).toBe(0);
});

it("a simulation without declared measures gets the time at which each goal is reached", () => {
  const lab = findLab("register") as Lab;
  const scenario = scenarioOf(lab, "write-then-read");
  const run = scenarioRun(lab, scenario);
  const told = run.events.find(({ recorded = [] }) =>
    recorded.some(({ type, client }) => type === "answer" && client === "R2"),
  );
  expect(
    evaluateMeasure(
      lab.measures.find(({ id }) => id === "read")!,
      run,
      setupFor(lab, scenario),
    ),
  ).toBe(told!.at);
});
