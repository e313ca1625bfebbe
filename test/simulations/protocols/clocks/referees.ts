// Lamport, “Time, Clocks, and the Ordering of Events”. Telephone calls are outside the system, and not part of →.
import type { ClocksTypes } from "#simulations/protocols/clocks/state";
import type { Referees, RunOf } from "../../referees/referee";
import { sentOfType, somePair } from "../../referees/relations";

type Fields = "kind" | "clock" | "vector" | "own" | "granted";
type Run = RunOf<ClocksTypes, Fields>;

interface Event {
  readonly step: Run["steps"][number];
  readonly clock: number;
  readonly vector: readonly number[];
  /** The events that happened before this one. */
  readonly past: ReadonlySet<Event>;
}

function eventsOf({ steps }: Run): readonly Event[] {
  const events: Event[] = [];
  for (const step of steps) {
    const { node, after, request, received, sent, origin } = step;
    const isEvent = [request, received, ...sent.map(({ message }) => message)].some(
      (one) => one && one.type !== "call",
    );
    if (after.kind !== "process" || !isEvent) continue;
    const causes = [events.findLast((one) => one.step.node === node), events.find((one) => one.step === origin)];
    const past = new Set(causes.flatMap((cause) => (cause ? [cause, ...cause.past] : [])));
    events.push({ step, clock: after.clock, vector: after.vector, past });
  }
  return events;
}

const processes = ({ states }: Run["moments"][number]) =>
  Object.values(states).filter((state) => state.kind === "process");

export const clocks: Referees<ClocksTypes, Fields> = {
  "clock-condition": (run) => somePair(eventsOf(run), (a, b) => a.clock >= b.clock && b.past.has(a)),
  // A run does not reveal how ties between processes are broken, so only what is wrong under any tie-break counts.
  "total-order": (run) =>
    somePair(
      eventsOf(run),
      (a, b) => (a.clock > b.clock || (a.clock === b.clock && a.step.node === b.step.node)) && b.past.has(a),
    ),
  vectors: (run) =>
    somePair(eventsOf(run), (a, b) => a.vector.every((count, at) => count <= b.vector[at]!) !== b.past.has(a)),
  exclusion: ({ moments }) => moments.some((moment) => processes(moment).filter(({ granted }) => granted).length > 1),
  order: (run) => {
    const grantOf = ({ step }: Event): number =>
      run.steps.find(
        ({ index, node, after }) =>
          index >= step.index && node === step.node && after.kind === "process" && after.granted,
      )?.index ?? Infinity;
    const requests = eventsOf(run).filter(({ step }) => sentOfType([step], "request").length > 0);
    return somePair(requests, (a, b) => b.past.has(a) && grantOf(b) < grantOf(a));
  },
  progress: ({ moments }) =>
    moments.some(
      (moment) =>
        moment.inFlight.length === 0 &&
        processes(moment).some(({ own }) => own !== null) &&
        !processes(moment).some(({ granted }) => granted),
    ),
  "no-anomaly": ({ steps }) =>
    sentOfType(steps, "request").some(
      ({ step: { received }, message }) => received?.type === "call" && message.clock < received.request.clock,
    ),
};
