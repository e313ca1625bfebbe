// Three consistency models, each judged on all the calls so far, and only where the workload claims to provide it.
import type { Definition, Invariant, SettingsOf, Violation, ViolationReport } from "../lab-kit";
import { contradictedDots, dotsOf, isByHand } from "./dots";
import {
  backwardReads,
  type Call,
  impossibleReads,
  type OneCopyTypes,
  satisfies,
  score,
  type State,
  store,
  type Workload,
} from "./state";

type Settings = SettingsOf<OneCopyTypes>;

interface Guarantee {
  readonly title: string;
  /** The only workload that it concerns. */
  readonly workload?: Workload;
  /** Returns the reads that break it. */
  offenders(state: State): readonly Call[];
}

/** Returns the earlier call that a stale read contradicts, preferring one by the same client. */
function contradictedCall(read: Call, { calls }: State): Call {
  const newer = calls.filter(({ to, value }) => to !== null && to < read.from && (value ?? 0) > (read.value ?? 0));
  return newer.findLast(({ who }) => who === read.who) ?? newer.at(-1) ?? read;
}

export function describeStaleRead(read: Call, state: State): string {
  const { who, value } = contradictedCall(read, state);
  const earlier = who === read.who ? "having read" : `${who} ${who === "Ann" ? "wrote" : "read"}`;
  return `${read.who} reads ${score(read.value)} after ${earlier} ${score(value)}.`;
}

function invariant({ title, workload, offenders }: Guarantee): Invariant<OneCopyTypes> {
  const exercised = (settings: Settings): boolean =>
    settings.workload !== "queues" && settings.workload === (workload ?? settings.workload);
  const violated = (_: unknown, view: Violation<OneCopyTypes>): ViolationReport | undefined => {
    const state = view.stateOf(store);
    const [read] = offenders(state);
    if (!read) return undefined;
    const sentence = `${describeStaleRead(read, state)} No single copy could do that.`;
    const idOf = (call: Call): string => `call ${state.calls.indexOf(call)}`;
    if (isByHand(view))
      return {
        sentence,
        callout: { title: "No dots fit" },
        on: contradictedDots(dotsOf(state, view)).map(({ call }) => idOf(call)),
      };
    const on = [read, contradictedCall(read, state)].map(idOf);
    // Once the bars have slid into another order, the two calls may no longer conflict.
    if (state.isReordered && satisfies(state, "sequential")) return { sentence, callout: { title: "" }, on: [] };
    // The picture has its own verdict, and no room for a callout beside the read.
    return { sentence, callout: { title: "" }, on, conflict: true };
  };
  return {
    title,
    exercised,
    holds: (_, { settings, stateOf }) => !exercised(settings) || offenders(stateOf(store)).length === 0,
    violated,
  };
}

export const invariants: Definition<OneCopyTypes>["invariants"] = {
  linearizable: invariant({
    title: "Linearizability: each call takes effect at one instant between start and reply",
    offenders: ({ calls }) => impossibleReads(calls, "linearizable"),
  }),
  sequential: invariant({
    title: "Sequential consistency: one order of all calls keeps each client's own",
    offenders: ({ calls }) => impossibleReads(calls, "sequential"),
  }),
  monotonic: invariant({
    title: "Monotonic reads: Cat never reads a lower score than she has already seen",
    workload: "session",
    offenders: ({ calls }) => backwardReads(calls).filter(({ who }) => who === "Cat"),
  }),
};

/** Returns the strongest of the two models that the calls satisfy, in words. */
export function describeConsistency(state: State): string {
  if (satisfies(state, "linearizable")) return "linearizable";
  return satisfies(state, "sequential")
    ? "sequentially consistent, but not linearizable"
    : "not sequentially consistent";
}

/** Local reads give up linearizability, and readers who also move give up sequential consistency. */
export const assumptions: Required<Definition<OneCopyTypes>>["assumptions"] = ({ settings }) => ({
  primary: settings.reads === "local" && {
    that: "every read checks with London",
    excludes: ["request"],
    when: ({ request }) => request?.type === "read",
    invariants: ["linearizable"],
  },
  sticky: settings.reads === "local" && {
    that: "a reader stays with one replica",
    excludes: ["request"],
    when: ({ request }) => request?.type === "move",
    invariants: ["sequential"],
  },
});
