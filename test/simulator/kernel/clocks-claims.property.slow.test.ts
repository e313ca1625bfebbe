// The logical-clock properties are checked incrementally: each event is compared only with its immediate predecessors.
// This file checks them against the paper's definitions, which quantify over all pairs of events and use the
// happened-before relation reconstructed from the trace. Both must report a violation at the same step.
import { describe, expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { keyedRandom, uniformIndex, randomPurpose } from "#simulator/kernel/random";
import { Recording } from "#simulator/kernel/recording";
import type { PlannedAction } from "#simulator/kernel/timing";
import { clocks as logicalClocks } from "#simulations/index";
import type { ClocksNode, EventProperty as Claim, Message, Request } from "#simulations/protocols/clocks/state";
import { precedes, type Stamp, type TotalOrder } from "#simulations/protocols/clocks/total-order";
import { setupFor } from "#simulator/lab-kit/settings";
import { verdictsOf } from "#simulator/views/verdicts";

type Run = Recording<ClocksNode, Message, Request>;

/** An event, with the steps that precede it under → (`before`) and under the paper's bold arrow (`bold`). */
interface Judged {
  readonly step: number;
  readonly stamp: Stamp;
  readonly vector: readonly number[];
  readonly before: ReadonlySet<number>;
  readonly bold: ReadonlySet<number>;
  readonly asks: boolean;
  readonly grants: boolean;
}

function judged({ events, worlds, model }: Run): readonly Judged[] {
  const all: Judged[] = [];
  const sentAt = (packet: number): number => events.findIndex(({ sent }) => sent.some(({ id }) => id === packet));
  for (const { index, node, packet } of events) {
    const was = worlds[index]?.nodes[node!]?.state;
    const is = worlds[index + 1]?.nodes[node!]?.state;
    if (was?.kind !== "process" || is?.kind !== "process") continue;
    // Phone calls are external to the system, so they count as events only if they trigger a request.
    const asks = was.own === null && is.own !== null;
    const action = events[index]!.action;
    if (
      action.type === "crash" ||
      (action.type === "input" && action.input.type === "call") ||
      (packet?.message.type === "call" && !asks)
    )
      continue;
    const process = model.nodes.indexOf(node!);
    const previous = all.findLast(({ stamp }) => stamp.process === process);
    const sending =
      packet && packet.message.type !== "call" ? all.find(({ step }) => step === sentAt(packet.id)) : undefined;
    const causes = [previous, sending].filter((cause) => cause !== undefined);
    const past = (bold: boolean): ReadonlySet<number> =>
      new Set(causes.flatMap((cause) => [cause.step, ...(bold ? cause.bold : cause.before)]));
    all.push({
      step: index,
      stamp: { clock: is.clock, process },
      vector: is.vector,
      asks,
      grants: is.granted && !was.granted,
      before: past(false),
      bold: new Set([...past(true), ...(packet?.message.type === "call" ? told(all, packet.id) : [])]),
    });
  }
  return all;

  /** Returns the request that a phone call reported (the caller's latest before the call) and its causal past. */
  function told(earlier: readonly Judged[], fromPhone: number): readonly number[] {
    const toPhone = events[sentAt(fromPhone)]!.packet!;
    const request = earlier.findLast(
      ({ asks, stamp, step }) => asks && model.nodes[stamp.process] === toPhone.from && step < sentAt(toPhone.id),
    )!;
    return [request.step, ...request.bold];
  }
}

const less = (a: readonly number[], b: readonly number[]): boolean =>
  a.every((count, at) => count <= b[at]!) && a.some((count, at) => count < b[at]!);

const everyPair = (all: readonly Judged[], claim: (a: Judged, b: Judged) => boolean): boolean =>
  all.every((a) => all.every((b) => a === b || claim(a, b)));

const first = (a: Judged, b: Judged): boolean => b.before.has(a.step);

/** Returns the event at which a request was granted. */
const grantOf = (all: readonly Judged[], { stamp: { process }, step }: Judged): Judged | undefined =>
  all.find((event) => event.grants && event.stamp.process === process && event.step >= step);

/** Returns the first event that ⇒ does not put after all of its causes. From then on, “after” means nothing. */
const firstMisordered = (all: readonly Judged[], ordering: TotalOrder): Judged | undefined =>
  all.find((b) => all.some((a) => first(a, b) && !precedes(ordering, a.stamp, b.stamp)));

const definitions: Readonly<Record<Claim, (all: readonly Judged[], ordering: TotalOrder) => boolean>> = {
  "clock-condition": (all) => everyPair(all, (a, b) => !first(a, b) || a.stamp.clock < b.stamp.clock),
  "total-order": (all, ordering) =>
    everyPair(all, (a, b) => {
      const forth = precedes(ordering, a.stamp, b.stamp);
      const back = precedes(ordering, b.stamp, a.stamp);
      return forth !== back && (forth || !first(a, b));
    }),
  vectors: (all) => everyPair(all, (a, b) => first(a, b) === less(a.vector, b.vector)),
  order: (all) =>
    everyPair(
      all.filter(({ asks }) => asks),
      (a, b) => {
        const early = grantOf(all, a);
        const late = grantOf(all, b);
        return !first(a, b) || late === undefined || (early !== undefined && early.step < late.step);
      },
    ),
  "no-anomaly": (all, ordering) => {
    const end = firstMisordered(all, ordering)?.step ?? Infinity;
    const checked = all.filter(({ step }) => step < end);
    return everyPair(checked, (a, b) => !b.bold.has(a.step) || precedes(ordering, a.stamp, b.stamp));
  },
};

const processes = 3;

function drawnRun(seed: number): readonly [Run, TotalOrder] {
  const drawn = (what: number, nth: number, size: number): number =>
    uniformIndex(keyedRandom(seed, randomPurpose.which, what, nth), size);
  const rules = ["IR1", "IR2", "merge", "tie-break", "rule-5ii", "fifo", "by-hand"];
  // Usually at most one rule is off, because with many off every property fails early and little is compared. "by-hand"
  // is off in half the runs, because few phone calls cause an anomaly.
  const off = rules.filter((rule, nth) => drawn(0, nth, rule === "by-hand" ? 2 : rules.length) === 0);
  const ties = (["fixed", "rotating", "random"] as const)[drawn(1, 0, 3)]!;
  const parameters = {
    processes,
    events: 3,
    requests: 3,
    calls: 2,
    ties,
    latency: drawn(2, 0, 2) === 0 ? "even" : "uneven",
  };
  const setup = setupFor(logicalClocks, logicalClocks.scenarios[0]!, { parameters, off, seed });
  const plan = Array.from({ length: 24 }, (_, nth): PlannedAction<Request> => {
    const node = drawn(3, nth, processes);
    const to = `P${(node + 1 + drawn(4, nth, processes - 1)) % processes}`;
    const inputs: readonly Request[] = [
      { type: "ask" },
      { type: "act" },
      { type: "write", to },
      { type: "call", to },
      { type: "call", to },
    ];
    return {
      at: drawn(5, nth, 400),
      action: { type: "input", node: `P${node}`, input: inputs[drawn(6, nth, inputs.length)]! },
    };
  });
  const run = new Recording(
    logicalClocks.build(setup),
    { ...logicalClocks.timing(setup), plan: plan.sort((a, b) => a.at - b.at) },
    seed,
  );
  return [simulate(run, chooseBySeed, 60), { ties: off.includes("tie-break") ? "none" : ties, processes }];
}

/** Set FUZZ_RUNS for more seeds. */
const seeds = Array.from({ length: Number(process.env["FUZZ_RUNS"] ?? 120) }, (_, index) => index + 1);
const ids = Object.keys(definitions) as Claim[];

describe("incremental logical-clock properties", () => {
  const decided = seeds.flatMap((seed) => {
    const [run, ordering] = drawnRun(seed);
    const all = judged(run);
    return verdictsOf(run)
      .filter(({ property }) => ids.includes(property as Claim))
      .map(({ property, status, step }) => ({
        seed,
        all,
        ordering,
        id: property as Claim,
        decidedAt: status === "violated" ? step : undefined,
        uncheckedAt: status === "unchecked" ? step : undefined,
      }));
  });

  it.each(ids)("%s agrees with the paper's pairwise definition at every step, whichever rules are off", (id) => {
    for (const { seed, all, ordering, decidedAt } of decided.filter((one) => one.id === id)) {
      const holds = (length: number): boolean =>
        definitions[id](
          all.filter(({ step }) => step < length),
          ordering,
        );
      if (decidedAt === undefined) expect(holds(Infinity), `seed ${seed}`).toBe(true);
      else expect([holds(decidedAt - 1), holds(decidedAt)], `seed ${seed}, step ${decidedAt}`).toEqual([true, false]);
    }
  });

  it("no-anomaly is reported as no longer checked from the step at which ⇒ contradicts →", () => {
    const unviolated = decided.filter(({ id, decidedAt }) => id === "no-anomaly" && decidedAt === undefined);
    for (const { seed, all, ordering, uncheckedAt } of unviolated) {
      const misordered = firstMisordered(all, ordering);
      expect(uncheckedAt, `seed ${seed}`).toBe(misordered && misordered.step + 1);
    }
    expect(unviolated.some(({ uncheckedAt }) => uncheckedAt !== undefined)).toBe(true);
  });

  it.each(ids)("%s holds in some of the random runs and is violated in others", (id) => {
    const those = decided.filter((one) => one.id === id);
    expect(those.filter(({ decidedAt }) => decidedAt === undefined).length).toBeGreaterThan(0.1 * seeds.length);
    expect(those.filter(({ decidedAt }) => decidedAt !== undefined).length).toBeGreaterThan(0);
  });
});
