// Extracts Lamport's events and the uses of the resource from a run.
import type { Trace } from "../lab-kit";
import { type ClocksStep, type ClocksTypes, type Message, processesIn } from "./history-variables";
import type { Stamp } from "./total-order";

export type ClocksRun = Trace<ClocksTypes>;

/** An event in the paper's sense. Not every step is one: a telephone call, for example, is not. */
export interface ClocksEvent {
  readonly step: number;
  readonly stamp: Stamp;
  /**
   * For each process, the number of its events that happened before this one, including this one. Counts suffice
   * because a process's events are totally ordered.
   */
  readonly past: readonly number[];
  readonly asks: boolean;
  /** The message received and its sender's index, which is −1 for the telephone. */
  readonly received: { readonly from: number; readonly message: Message } | undefined;
}

/** Returns the state of the acting process before and after a step. */
function statesAround({ node = "", before: earlier, states }: ClocksStep) {
  const [before, after] = [earlier[node], states[node]];
  return before?.kind === "process" && after?.kind === "process" ? { node, before, after } : undefined;
}

/** Returns the event at a step, or undefined if the step is not an event. */
export function eventAt(step: ClocksStep, processes: readonly string[]): ClocksEvent | undefined {
  const { node, before, after } = statesAround(step) ?? {};
  const process = processes.indexOf(node ?? "");
  const past = after?.history.past.events;
  if (!before || !past || past[process] === before.history.past.events[process]) return undefined;
  const { envelope } = step;
  return {
    step: step.index,
    stamp: { clock: after.clock, process },
    past,
    asks: before.own === null && after.own !== null,
    received: envelope && { from: processes.indexOf(envelope.from), message: envelope.message },
  };
}

/** Returns the events of each process, in order. */
export function eventsOf(run: ClocksRun): readonly (readonly ClocksEvent[])[] {
  const processes = processesIn(run).map(({ id }) => id);
  const all = run.steps.flatMap((step) => eventAt(step, processes) ?? []);
  return processes.map((_, process) => all.filter(({ stamp }) => stamp.process === process));
}

/** Whether a → b. */
export const happenedBefore = (a: ClocksEvent, b: ClocksEvent): boolean =>
  a !== b && (a.past[a.stamp.process] ?? 0) <= (b.past[a.stamp.process] ?? 0);

export interface ResourceUse {
  readonly request: Stamp;
  readonly askedAt: number;
  /** The time and step of the grant; undefined while the request waits. */
  readonly granted?: { readonly at: number; readonly step: number };
}

/** Collects the uses of the resource in order of request. P0's initial use was never requested and is omitted. */
export class ResourceUseCollector {
  readonly all: ResourceUse[] = [];
  /** For each node, the index of its pending use. */
  readonly #waiting = new Map<string, number>();

  /** Processes the next step, and returns the index of any use that it requested or granted. */
  take(step: ClocksStep): number | undefined {
    const { at, index } = step;
    const { node, before: earlier, after } = statesAround(step) ?? {};
    if (node === undefined || !earlier || !after?.own) return undefined;
    const isRequest = earlier.own === null;
    if (isRequest) this.#waiting.set(node, this.all.push({ request: after.own, askedAt: at }) - 1);
    const nth = this.#waiting.get(node);
    const grants = !earlier.granted && after.granted;
    const use = nth === undefined ? undefined : this.all[nth];
    if (nth !== undefined && use && grants) this.all[nth] = { ...use, granted: { at, step: index } };
    return isRequest || grants ? nth : undefined;
  }
}

export function resourceUses(run: ClocksRun): readonly ResourceUse[] {
  const found = new ResourceUseCollector();
  for (const step of run.steps) found.take(step);
  return found.all;
}

/** Sorts uses in order of grant, with pending requests last. */
export const sortByGrant = (all: readonly ResourceUse[]): readonly ResourceUse[] =>
  all.toSorted((a, b) => (a.granted?.step ?? Infinity) - (b.granted?.step ?? Infinity));

/** Returns the pairs of requests with equal timestamps in which at least one was granted, winner first. */
export function tiedRequests(run: ClocksRun): readonly (readonly [winner: ResourceUse, loser: ResourceUse])[] {
  const grants = sortByGrant(resourceUses(run));
  return grants.flatMap((winner, at) =>
    (winner.granted ? grants.slice(at + 1) : [])
      .filter(({ request }) => request.clock === winner.request.clock)
      .map((loser) => [winner, loser] as const),
  );
}

export const lowerProcessWon = ([winner, loser]: readonly [ResourceUse, ResourceUse]): boolean =>
  winner.request.process < loser.request.process;
