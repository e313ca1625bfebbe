// Measures the cost and fairness of mutual exclusion, and how often timestamps order concurrent events.
import type { Measure, Run } from "../lab-kit";
import {
  type ClocksTypes,
  eventAt,
  lowerProcessWon,
  type Message,
  type ResourceUse,
  ResourceUseCollector,
} from "./state";

type Reading = ReturnType<Measure<ClocksTypes>["track"]>;

const percent = (part: number, total: number): number | undefined => (total === 0 ? undefined : (100 * part) / total);

/** Defined only when no request is outstanding. Excludes the messages with which P0 releases its initial use. */
function messagesPerUse(): Reading {
  const kinds: readonly Message["type"][] = ["request", "acknowledgment", "release"];
  const uses = new ResourceUseCollector();
  let sent = 0;
  return ({ states }, step) => {
    if (step) uses.take(step);
    for (const { message } of step?.sent ?? []) if (kinds.includes(message.type)) sent++;
    const processStates = Object.values(states).filter((state) => state.kind === "process");
    return uses.all.length === 0 || processStates.some(({ own }) => own !== null)
      ? undefined
      : (sent - (processStates.length - 1)) / uses.all.length;
  };
}

/** Builds a measure from the count, sum and maximum of the waiting times so far. */
const waitingTimeMeasure = (of: (count: number, sum: number, longest: number) => number) => (): Reading => {
  const uses = new ResourceUseCollector();
  let count = 0;
  let sum = 0;
  let longest = 0;
  return (_, step) => {
    const use = step && uses.all[uses.take(step) ?? -1];
    if (use?.granted) {
      const wait = use.granted.at - use.askedAt;
      count = count + 1;
      sum = sum + wait;
      longest = Math.max(longest, wait);
    }
    return count === 0 ? undefined : of(count, sum, longest);
  };
};

/** The percentage of concurrent pairs of events whose timestamps differ. */
function concurrentButOrdered({ nodes: processes }: Run<ClocksTypes>): Reading {
  const counts = processes.map(() => 0);
  // For each process, maps a timestamp to the numbers of its events that have it, counting from 1.
  const stamped = processes.map(() => new Map<number, number[]>());
  let pairs = 0;
  let ordered = 0;
  return (_, step) => {
    const event = step && eventAt(step, processes);
    if (!event) return percent(ordered, pairs);
    const {
      stamp: { clock, process },
      past,
    } = event;
    for (const [other, count] of counts.entries()) {
      // Another process's events so far are concurrent with this one unless they are in its causal past.
      if (other === process) continue;
      const known = past[other] ?? 0;
      pairs += count - known;
      ordered += count - known - countAbove(stamped[other]?.get(clock) ?? [], known);
    }
    const own = (counts[process] ?? 0) + 1;
    counts[process] = own;
    const sameTimestamp = stamped[process]?.get(clock);
    if (sameTimestamp) sameTimestamp.push(own);
    else stamped[process]?.set(clock, [own]);
    return percent(ordered, pairs);
  };
}

/** Counts the elements of a sorted list that exceed `threshold`, by binary search. */
function countAbove(ascending: readonly number[], threshold: number): number {
  let from = 0;
  let to = ascending.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((ascending[middle] ?? 0) > threshold) to = middle;
    else from = middle + 1;
  }
  return ascending.length - from;
}

/** The percentage of decided ties that the lower-numbered process won. */
function tiesOfLower(): Reading {
  const uses = new ResourceUseCollector();
  const stamped = new Map<number, number[]>();
  let known = 0;
  let pairs = 0;
  let lower = 0;
  const decided = (winner: ResourceUse, loser: ResourceUse): void => {
    pairs++;
    if (lowerProcessWon([winner, loser])) lower++;
  };
  return (_, step) => {
    const nth = step && uses.take(step);
    const use = uses.all[nth ?? -1];
    if (nth === undefined || !use) return percent(lower, pairs);
    const sameTimestamp = stamped.get(use.request.clock) ?? [];
    const asked = nth >= known;
    known = uses.all.length;
    for (const other of sameTimestamp.flatMap((each) => uses.all[each] ?? [])) {
      if (other === use) continue;
      if (!other.granted) {
        if (use.granted) decided(use, other);
      } else if (asked) decided(other, use);
    }
    if (asked) stamped.set(use.request.clock, [...sameTimestamp, nth]);
    return percent(lower, pairs);
  };
}

export const measures: Readonly<Record<string, Measure<ClocksTypes>>> = {
  messages: {
    title: "Messages per use of the resource",
    unit: "messages",
    paper: {
      figure: "3(N − 1), counted from rules 1 to 4",
      source: "§ Ordering the Events Totally",
      value: ({ nodes }) => 3 * (nodes.length - 1),
      differs: "The count is lower only if redundant acknowledgments are omitted.",
    },
    track: messagesPerUse,
  },
  wait: {
    title: "Mean time from request to grant",
    unit: "ms",
    track: waitingTimeMeasure((count, sum) => sum / count),
  },
  "longest-wait": {
    title: "Longest time from request to grant",
    unit: "ms",
    track: waitingTimeMeasure((_count, _sum, longest) => longest),
  },
  "looks-ordered": {
    title: "Concurrent events with different timestamps",
    unit: "%",
    track: concurrentButOrdered,
  },
  "lower-wins": { title: "Ties won by the lower process number", unit: "%", track: tiesOfLower },
};
