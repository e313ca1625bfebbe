// The history that a gRPC call's invariants are judged on.
import { type Assumption, clamp, type HistoryVariables, type LocalStep } from "../lab-kit";
import {
  type Call,
  callsIn,
  clientsIn,
  type GrpcNode,
  type GrpcTypes,
  hasEnded,
  lastCall,
  requestMessageCount,
  responseMessageCount,
  serversIn,
  type Settings,
  tokenRatio,
} from "./state";

/** Adds the DATA frames that a step sends to each stream's count, and subtracts the window update that it receives. */
function countUnacknowledged(past: Readonly<Record<number, number>>, { message, sent }: LocalStep<GrpcTypes>) {
  const counts = { ...past };
  if (message?.type === "WINDOW_UPDATE" && message.stream in counts)
    counts[message.stream] = (counts[message.stream] ?? 0) - 1;
  for (const { message: frame } of sent)
    if (frame.type === "DATA") counts[frame.stream] = (counts[frame.stream] ?? 0) + 1;
  return counts;
}

/** A failed attempt of an open call costs a token, and a success earns back a fraction of one. */
function tokensEarned({ before, after, message }: LocalStep<GrpcTypes>): number {
  const was = callsIn([before]).at(-1);
  const is = callsIn([after]).at(-1);
  if (message?.type !== "HEADERS" || !was?.attempts.some(({ stream }) => stream === message.stream)) return 0;
  if (message.says === "UNAVAILABLE") return hasEnded(was) ? 0 : -1;
  return !was.told.includes("OK") && is?.told.includes("OK") ? tokenRatio : 0;
}

/**
 * Returns whether a step retries or hedges a call. Resending the streams that the server never started is a transparent
 * retry, which A6 does not throttle. Only the first copy of a GOAWAY tells which those are.
 */
function repeatsRequest({ before, message, request, sent }: LocalStep<GrpcTypes>): boolean {
  if (request || before.role !== "client") return false;
  const requests = sent.filter((frame) => frame.message.type === "HEADERS").length;
  if (message?.type !== "GOAWAY" || before.hasReconnected) return requests > 0;
  return requests > (lastCall(before)?.attempts.filter(({ stream }) => stream > message.stream).length ?? 0);
}

/**
 * Returns how many messages a stream has sent into a window that is too small for them, or 0. The server's reads count
 * as well as the client's window updates, because a duplicated frame reopens the window without making room.
 */
export function overrunIn(all: readonly GrpcNode[], { window }: Settings): number {
  const sender = clientsIn(all)[0];
  const receiver = serversIn(all)[0];
  const unread = Object.entries(sender?.sentInAll ?? {}).map(
    ([stream, sent]) => sent - (receiver?.read[Number(stream)]?.length ?? 0),
  );
  return Math.max(sender?.overrun ?? 0, ...unread.filter((count) => count > window));
}

const hasOpenCall = (state: GrpcNode): boolean => callsIn([state]).some((call) => !hasEnded(call));

export const historyVariables: HistoryVariables<GrpcTypes> = {
  due: (past, { after, timerCalls, time, settings }) => {
    if (!hasOpenCall(after)) return null;
    const change = timerCalls.findLast(({ timer }) => timer === "deadline");
    return past
      ? { ...past, isPostponed: past.isPostponed || change !== undefined }
      : { at: (time?.at ?? 0) + settings.deadline, isPostponed: change?.type !== "setTimer" };
  },
  // A paused client notices its deadline late through no fault of its own, so lateness counts only if the timer was
  // postponed. A search has no clock, but a postponed timer can only expire late.
  hasOutlived: (past, { before, after, timer, time }) => {
    if (past || before.role !== "client" || !before.due) return past;
    const { at, isPostponed } = before.due;
    return timer === "deadline" ? isPostponed || hasOpenCall(after) : isPostponed && (time?.at ?? 0) > at;
  },
  unacknowledged: (past, step) => {
    const counts = countUnacknowledged(past, step);
    for (const { message } of step.sent)
      if (message.type === "RST_STREAM" || (message.type === "DATA" && message.last)) delete counts[message.stream];
    return counts;
  },
  overrun: (past, step) => {
    const counts = step.before.role === "client" ? countUnacknowledged(step.before.unacknowledged, step) : {};
    return Math.max(past, ...Object.values(counts).filter((count) => count > step.settings.window));
  },
  sentInAll: (past, { sent, settings }) =>
    sent.reduce((counts, { message }) => {
      if (message.type !== "DATA") return counts;
      const nth = message.last ? requestMessageCount(settings) : Number(message.text.replace("part ", ""));
      return nth > settings.window ? { ...counts, [message.stream]: nth } : counts;
    }, past),
  read: (past, { message, sent, settings }) => {
    if (message?.type !== "DATA" || !sent.some((frame) => frame.message.type === "WINDOW_UPDATE")) return past;
    const texts = past[message.stream] ?? [];
    // Further reads cannot matter once the rest of the request fits into the window.
    if (texts.includes(message.text) || texts.length + settings.window >= requestMessageCount(settings)) return past;
    return { ...past, [message.stream]: [...texts, message.text] };
  },
  hasReconnected: (past, { message, settings }) => past || (settings.tokens > 0 && message?.type === "GOAWAY"),
  allowance: (past, step) => {
    const { settings } = step;
    if (settings.tokens === 0) return past;
    const tokens = clamp(Math.round((past.tokens + tokensEarned(step)) * 10) / 10, 0, settings.tokens);
    return { tokens, isExceeded: past.isExceeded || (repeatsRequest(step) && tokens <= settings.tokens / 2) };
  },
};

export const assumptions: Readonly<Record<string, Assumption<GrpcTypes>>> = {
  tcp: { that: "TCP neither loses nor duplicates a frame", excludes: ["drop", "duplicate"] },
  // Real gRPC would open a new connection, which the model does only after GOAWAY.
  connection: { that: "neither end of the connection crashes", excludes: ["crash"], invariants: [] },
};

/** Finds a call that ended with OK, although its payment was not made or part of its response is missing. */
export const findFalseSuccess = (all: readonly GrpcNode[], settings: Settings): Call | undefined =>
  callsIn(all).find(
    ({ told, payment, answers }) =>
      told[0] === "OK" && (!serversIn(all)[0]?.paid[payment] || new Set(answers).size < responseMessageCount(settings)),
  );
