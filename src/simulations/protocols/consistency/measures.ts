// The costs and benefits of a read policy: latency, staleness and replication lag.
import type { ClientEvent, Measure, Step } from "../lab-kit";
import type { StoreTypes, StoreWorld } from "./state";

type StoreMeasure = Measure<StoreTypes>;
type Call = Extract<ClientEvent, { readonly type: "call" }>;

const copiesIn = (world: StoreWorld) =>
  Object.values(world.states).flatMap((state) => (state.role === "replica" ? [state.copy] : []));

/**
 * Builds a measure that averages over completed operations, and is undefined before the first. `call` returns a number
 * for each invocation, which `answer` receives as `since`.
 */
function meanOf(
  metadata: Pick<StoreMeasure, "title" | "unit">,
  isIncluded: (call: Call) => boolean,
  begin: () => {
    readonly step: (world: StoreWorld) => void;
    readonly call: (event: Step<StoreTypes>) => number;
    readonly answer: (event: Step<StoreTypes>, call: Call, since: number, output: unknown) => number;
  },
): StoreMeasure {
  return {
    ...metadata,
    track: () => {
      const { step, call, answer } = begin();
      const open = new Map<string, { readonly call: Call; readonly since: number }>();
      let sum = 0;
      let count = 0;
      return (world, event) => {
        if (!event) return undefined;
        step(world);
        for (const recorded of event.recorded) {
          if (recorded.type === "call") open.set(recorded.client, { call: recorded, since: call(event) });
          const invocation = open.get(recorded.client);
          if (recorded.type !== "answer" || !invocation) continue;
          const found = answer(event, invocation.call, invocation.since, recorded.output);
          if (isIncluded(invocation.call)) {
            sum = sum + found;
            count = count + 1;
          }
        }
        return count === 0 ? undefined : sum / count;
      };
    },
  };
}

interface Timed {
  readonly at: number;
}
const latencyTracker = () => ({
  step: () => {},
  call: ({ at }: Timed) => at,
  answer: ({ at }: Timed, _: Call, since: number) => at - since,
});

/** Tracks the version number with which each value first appeared. */
function versionTracker() {
  const firstVersionOf = new Map<unknown, number>([[null, 0]]);
  return {
    step: (world: StoreWorld) => {
      for (const { value, number } of copiesIn(world))
        if (!firstVersionOf.has(value)) firstVersionOf.set(value, number);
    },
    numberOf: (value: unknown) => firstVersionOf.get(value) ?? 0,
  };
}

/** A read is stale if any client had been told of a later version before the read began. */
function stalenessTracker() {
  const { step, numberOf } = versionTracker();
  let latestReported = 0;
  return {
    step,
    call: () => latestReported,
    answer: (_: unknown, { kind, input }: Call, since: number, output: unknown) => {
      const number = numberOf(kind === "read" ? output : kind === "write" ? input : null);
      latestReported = Math.max(latestReported, number);
      return number < since ? 100 : 0;
    },
  };
}

/**
 * Counts regressions by version number. Clients cannot see these numbers, so a history does not reveal a regression
 * between two writers' versions.
 */
function regressionTracker() {
  const { step, numberOf } = versionTracker();
  const latest = new Map<string, number>();
  return {
    step,
    call: () => 0,
    answer: (_: unknown, { client, kind }: Call, __: number, output: unknown) => {
      const number = numberOf(output);
      const before = latest.get(client) ?? 0;
      if (kind === "read") latest.set(client, Math.max(number, before));
      return number < before ? 100 : 0;
    },
  };
}

export const measures: Readonly<Record<string, StoreMeasure>> = {
  old: meanOf({ title: "Stale reads", unit: "%" }, ({ kind }) => kind === "read", stalenessTracker),
  back: meanOf({ title: "Reads that went back in time", unit: "%" }, ({ kind }) => kind === "read", regressionTracker),
  "read-wait": meanOf({ title: "Mean read latency", unit: "ms" }, ({ kind }) => kind === "read", latencyTracker),
  "write-wait": meanOf({ title: "Mean write latency", unit: "ms" }, ({ kind }) => kind !== "read", latencyTracker),
  lag: {
    title: "Lag of the slowest replica",
    unit: "changes",
    track: () => (world) => {
      const numbers = copiesIn(world).map(({ number }) => number);
      return numbers.length > 0 ? Math.max(...numbers) - Math.min(...numbers) : undefined;
    },
  },
};
