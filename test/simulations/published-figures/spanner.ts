import { historyEvents, emptyHistory } from "#simulator/kernel/client-history";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import type { Lab } from "#simulator/lab-kit/lab";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { isExternallyConsistent } from "#simulations/protocols/spanner/properties";
import { spanner as spannerLab } from "#simulations/index";
import type { Figure } from "./figure";

const lab = spannerLab as Lab;

function run(id: string, parameters: Readonly<Record<string, number>>, call?: number) {
  const found = lab.scenarios.find((one) => one.id === id);
  if (!found) throw new Error(`The lab of Spanner has no scenario ${id}.`);
  const write = (at: number, node: string, groups: string) =>
    ({ at, action: { type: "input", node, input: { type: "write", groups } } }) as const;
  const scenario =
    call === undefined ? found : { ...found, schedule: [write(100, "A1", "A"), write(100 + call, "B1", "B")] };
  return simulate(openScenario(lab, scenario, setupFor(lab, scenario, { parameters })), chooseBySeed, 200);
}

/**
 * A client commits and then telephones a friend, who starts a transaction. Returns the longest call, in whole
 * milliseconds, for which the friend's timestamp is not later when commit wait is off.
 */
export function slowestCall(epsilon: number): number {
  for (let call = 3 * epsilon; call >= 0; call--) {
    // With one replica per group, the first client gets its reply immediately.
    if (
      !isExternallyConsistent(
        historyEvents(run("no-wait", { machines: 1, epsilon }, call).last.history ?? emptyHistory),
      )
    )
      return call;
  }
  return -1;
}

/** Returns the write latency in a single-replica group, which needs no replication. */
function writeAlone(epsilon: number): number {
  const { events } = run("one-write", { machines: 1, epsilon });
  return (
    (events.find(({ recorded = [] }) => recorded.some(({ type, client }) => type === "answer" && client === "A1.1"))
      ?.at ?? NaN) - (events[0]?.at ?? NaN)
  );
}

type Leases = { readonly lease: { readonly from: number; readonly to: number } | null } | undefined;

/**
 * Returns the milliseconds from a leader's crash until its successor, which asks as early as possible, holds a lease.
 */
function leaderless(): number {
  const { events, worlds } = run("leader-dies", {});
  const leads = (index: number): boolean => (worlds[index + 1]?.nodes["A2"]?.state as Leases)?.lease !== null;
  return (
    (events.find((_, index) => leads(index))?.at ?? NaN) -
    (events.find(({ action }) => action.type === "crash")?.at ?? NaN)
  );
}

/** Returns the overlap of two leaders' leases, in milliseconds. */
function overlap(): number {
  const { nodes } = run("leader-dies", {}).last;
  const [first, second] = ["A1", "A2"].map((machine) => (nodes[machine]?.state as Leases)?.lease);
  return first && second ? Math.max(0, first.to - second.from) : NaN;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const spanner: readonly Figure[] = [
  {
    what: "The commit wait, ε = 4 ms, in ms",
    source: "Spanner, §4.2.1: at least 2ε",
    published: 8,
    ours: () => writeAlone(4),
    within: { share: 0.01 },
    differs: "A clock has to show a later time, and not the same.",
  },
  {
    what: "The slowest call that turns timestamps round without the commit wait, ε = 4 ms, in ms",
    source: "Spanner, §4.2.1: the expected wait is 2ε",
    published: 8,
    ours: () => slowestCall(4),
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  {
    what: "How long a group has no leader when its leader dies, in ms",
    source: "Spanner, §5.2: about 10 seconds",
    published: 10_000,
    ours: leaderless,
    within: { share: 0.05 },
    differs: "The leader dies soon after the beginning of its lease here, which is the worst case.",
  },
  {
    what: "How long the leases of two leaders overlap, in ms",
    source: "Spanner, §4.1.1: they are disjoint",
    published: 0,
    ours: overlap,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];
