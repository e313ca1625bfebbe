// Reads a run as a sequence diagram: where each step lies on the time axis, and what has happened up to now.
import { clamp, type Step, sum } from "../lab-kit";
import { callsIn, type GrpcTypes, type Server, serversIn, type Status } from "./state";

type GrpcStep = Step<GrpcTypes>;

/** A call at the client, or the work on a stream at the server. `last` is undefined while it lasts. */
export interface Span {
  readonly stream: number;
  readonly first: GrpcStep;
  readonly last: GrpcStep | undefined;
}

const serverOf = (states: GrpcStep["states"]): Server | undefined => serversIn(Object.values(states))[0];
export const chargesIn = (states: GrpcStep["states"]): number => sum(serverOf(states)?.paid ?? []);
const statusesIn = (states: GrpcStep["states"]): readonly Status[] =>
  callsIn(Object.values(states)).flatMap(({ told }) => told);

/** Returns the status that a step reports to the application, if any. */
export const statusOf = ({ states, before }: GrpcStep): Status | undefined =>
  statusesIn(states)[statusesIn(before).length];

/** Returns the stream on which a step begins the server's response, if any. */
export const answeredStream = ({ sent }: GrpcStep): number | undefined =>
  sent.find(({ message }) => message.type === "HEADERS" && message.says === "answer")?.message.stream;

/** The height of a note beside a lane, in the units of `positionsOf`. */
const NOTE_HEIGHT = 2.4;

/** Places each step on the time axis, which follows the clock but shortens long waits and leaves room for notes. */
export function positionsOf(steps: readonly GrpcStep[]): readonly number[] {
  const noteEnds = new Map<string | undefined, number>();
  let position = 0;
  return steps.map((step, index) => {
    const previous = steps[index - 1];
    const isSameBurst =
      step.kind === "deliver" && previous?.kind === "deliver" && previous.node === step.node && previous.at === step.at;
    if (previous && !isSameBurst) position += clamp((step.at - previous.at) / 50, 1, 2.5);
    if (step.kind === "request" || statusOf(step) !== undefined || answeredStream(step) !== undefined) {
      position = Math.max(position, noteEnds.get(step.node) ?? 0);
      noteEnds.set(step.node, position + NOTE_HEIGHT);
    }
    return position;
  });
}

export function callSpans(steps: readonly GrpcStep[]): readonly Span[] {
  return steps
    .filter((step) => step.request?.type === "call" || step.request?.type === "again")
    .map((first) => ({
      stream: first.sent[0]?.message.stream ?? 0,
      first,
      last: steps.find((step) => step.index > first.index && statusOf(step) !== undefined),
    }));
}

export function workSpans(steps: readonly GrpcStep[]): readonly Span[] {
  const isOpen = ({ states }: GrpcStep, stream: number): boolean =>
    serverOf(states)?.streams.some(({ id }) => id === stream) === true;
  return steps.flatMap((first) => {
    const { message } = first;
    if (message?.type !== "HEADERS" || message.says !== "request" || !isOpen(first, message.stream)) return [];
    const { stream } = message;
    return { stream, first, last: steps.find((step) => step.index > first.index && !isOpen(step, stream)) };
  });
}
