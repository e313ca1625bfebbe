// A gRPC call, after “gRPC over HTTP2”, RFC 9113 (HTTP/2) and gRPC's proposal A6 (client retries). The client library
// comes first: it sends a call's request, and retries or hedges it.
import { clamp, type Handlers } from "../lab-kit";
import { why } from "./reasons";
import {
  type Attempt,
  type Call,
  type Client,
  client,
  type GrpcNode,
  type GrpcTypes,
  hasEnded,
  type Here,
  lastCall,
  type Message,
  requestMessageCount,
  responseMessageCount,
  server,
  type Server,
  type Status,
  type Stream,
  tokenRatio,
} from "./state";

const withLastCall = (state: Client, call: Call): Client => ({ ...state, calls: [...state.calls.slice(0, -1), call] });
const withAttempt = (call: Call, changed: Attempt): Call => ({
  ...call,
  attempts: call.attempts.map((attempt) => (attempt.stream === changed.stream ? changed : attempt)),
});

/** Sends as many messages as the stream's flow-control window allows (RFC 9113, §5.2). */
function sendWithinWindow(state: Client, call: Call, attempt: Attempt, here: Here): Client {
  const { window: room } = here.settings;
  const size = requestMessageCount(here.settings);
  const { stream, unsent, unread } = attempt;
  // Of the unsent messages, only as many go out now as the receiver's window has room for. Without the rule, all do.
  const free = room - unread;
  const now = here.rules.window ? clamp(free, 0, unsent) : unsent;

  for (let at = 1; at <= now; at++) {
    const nth = size - unsent + at;
    here.send(server, {
      type: "DATA",
      stream,
      text: size === 1 ? `pay ${call.payment + 1}` : `part ${nth}`,
      last: nth === size,
    });
  }
  why.fillsWindow(attempt, now, here);
  return withLastCall(state, withAttempt(call, { ...attempt, unsent: unsent - now, unread: unread + now }));
}

/** Starts an attempt on a new stream. A call's first attempt also starts its deadline. */
function startAttempt(state: Client, call: Call, here: Here, isFirst = false): Client {
  const { hedge, attempts, deadline } = here.settings;
  const attempt: Attempt = {
    stream: state.nextStream,
    unsent: requestMessageCount(here.settings),
    unread: 0,
    headers: false,
    ...(!here.rules.neverResume && call.answers.length > 0 && { repeats: call.answers.length }),
  };
  here.send(server, { type: "HEADERS", stream: attempt.stream, says: "request", payment: call.payment });
  // One deadline covers all of a call's attempts, so only the first starts the timer. Without the rule, each restarts
  // it.
  if (isFirst || !here.rules.oneDeadline) here.setTimer("deadline", deadline);

  if (hedge > 0 && call.made < attempts) here.setTimer("copy", hedge);
  const next = { ...state, nextStream: state.nextStream + 2 };
  return sendWithinWindow(next, { ...call, attempts: [...call.attempts, attempt] }, attempt, here);
}

function startCall(state: Client, payment: number, here: Here): Client {
  const call: Call = { payment, made: 1, attempts: [], answers: [], told: [] };
  return startAttempt({ ...state, calls: [...state.calls, call] }, call, here, true);
}

function stopHedging(here: Here): void {
  if (here.settings.hedge > 0) here.clearTimer("copy");
}

/** Ends the call for the client, regardless of the server's state. */
function endCall(before: Client, call: Call, status: Status, here: Here): Client {
  // For the caller, the first outcome is final: a call that has ended ignores any later status.
  if (hasEnded(call) && here.rules.status) return before;

  if (status !== "OK" && status !== "UNAVAILABLE")
    for (const { stream } of call.attempts) here.send(server, { type: "RST_STREAM", stream });
  here.clearTimer("deadline");
  stopHedging(here);
  why.ends(call, status, here);
  return withLastCall(status === "OK" ? afterSuccess(before, here) : before, { ...call, told: [...call.told, status] });
}

/** Rounds to tenths, so that floating-point error does not make equal states differ. */
const afterSuccess = (state: Client, { settings }: Here): Client =>
  state.tokens === null
    ? state
    : { ...state, tokens: Math.min(settings.tokens, Math.round((state.tokens + tokenRatio) * 10) / 10) };
const afterFailure = (state: Client): Client =>
  state.tokens === null ? state : { ...state, tokens: Math.max(0, state.tokens - 1) };

/** Retries stop when half the tokens or fewer remain (A6, “Throttling Retry Attempts and Hedged RPCs”). */
const isThrottled = ({ tokens }: Client, { settings }: Here): boolean =>
  tokens !== null && tokens <= settings.tokens / 2;

/** Under two of the proposals, a call may be retried although its response has begun. */
function retriesMidway({ answers }: Call, { rules, settings }: Here): boolean {
  // [neverResume] A response that breaks off ends the call. Under the proposal, the retry resumes it.
  if (!rules.neverResume) return true;
  // Any part of a response ends the retries. Under the proposal, it takes half of the messages.
  return !rules.commitEarly && answers.length < responseMessageCount(settings) / 2;
}

/**
 * Handles a failed attempt. Every failure costs a token, but only a call whose response has not begun is retried (A6).
 */
function onAttemptFailed(before: Client, call: Call, attempt: Attempt, here: Here): Client {
  if (hasEnded(call)) return endCall(before, call, "UNAVAILABLE", here);
  const state = afterFailure(before);
  // Once the response's headers have arrived, a failed call ends instead of being retried.
  if (attempt.headers && here.rules.commit && !retriesMidway(call, here))
    return endCall(state, call, "UNAVAILABLE", here);

  const others = call.attempts.filter(({ stream }) => stream !== attempt.stream);
  const hasAttemptsLeft = call.made < here.settings.attempts;
  const lacksTokens = hasAttemptsLeft && isThrottled(state, here);
  // Every failure costs a token. Once half of the tokens are gone, the client stops retrying.
  const isStopped = here.rules.throttle && lacksTokens;
  const mayRetry = hasAttemptsLeft && !isStopped;

  if (mayRetry) {
    const after = startAttempt(state, { ...call, made: call.made + 1, attempts: others }, here);
    if (lacksTokens) why.throttles(state, here);
    else if (!attempt.headers || !here.rules.commit) why.retries(call, attempt, here);
    why.keepsDeadline(here);
    return after;
  }
  if (lacksTokens) why.throttles(state, here);
  return others.length > 0
    ? withLastCall(state, { ...call, attempts: others })
    : endCall(state, call, "UNAVAILABLE", here);
}

/** Sends the next hedged request, unless throttled (A6, “Hedging Policy”). */
function sendHedge(state: Client, call: Call, here: Here): Client {
  const lacksTokens = isThrottled(state, here);
  // No hedged request is sent once half of the tokens are gone.
  if (lacksTokens && here.rules.throttle) {
    why.throttles(state, here);
    return state;
  }
  const after = startAttempt(state, { ...call, made: call.made + 1 }, here);
  if (lacksTokens) why.throttles(state, here);
  else why.hedges(here);
  return after;
}

/** Commits the call to the attempt whose response has begun, and cancels the others. */
function commit(state: Client, call: Call, attempt: Attempt, here: Here): Client {
  // A response beats every other attempt. Under the proposal, the earlier ones stay open.
  const spared = here.rules.eitherWins ? [] : call.attempts.filter(({ stream }) => stream < attempt.stream);

  const others = call.attempts.filter((one) => one.stream !== attempt.stream && !spared.includes(one));
  const answered = { ...attempt, headers: true };
  stopHedging(here);
  if (spared.length > 0) why.awaitsOriginal(here);
  else if (others.length > 0 && here.rules.firstToBegin) why.commits(attempt, others, here);
  // To cancel the other attempts, the client resets their streams. The proposal is to ignore them instead.
  const otherStreams = here.rules.cancelLosers ? others.map(({ stream }) => stream) : [];

  // The first response to begin wins. Under the proposal, every stream goes on until one of them ends.
  if (!here.rules.firstToBegin) return withLastCall(state, withAttempt(call, answered));

  // As soon as a response begins on one stream, the client cancels the others, and keeps only the answered attempt.
  // Without the rule, every attempt stays open.
  if (!here.rules.first) return withLastCall(state, withAttempt(call, answered));
  for (const stream of otherStreams) here.send(server, { type: "RST_STREAM", stream });
  return withLastCall(state, { ...call, attempts: [...spared, answered] });
}

/**
 * Handles GOAWAY. Streams that the server never started are resent without counting as attempts (RFC 9113, §6.8; A6,
 * “Transparent Retries”).
 */
function reconnect(state: Client, call: Call | undefined, lastStream: number, here: Here): Client {
  here.send(server, { type: "SETTINGS", stream: 0 });
  if (!call || hasEnded(call)) return state;
  // GOAWAY names the last stream that the server started, so only later ones are resent. Without the rule, all are.
  const toResend = here.rules.last ? call.attempts.filter(({ stream }) => stream > lastStream) : call.attempts;

  const begun = call.attempts.filter((attempt) => !toResend.includes(attempt));
  why.reconnects(toResend, lastStream, here);
  const waiting = withLastCall(state, { ...call, attempts: begun });
  return toResend.reduce((now) => startAttempt(now, lastCall(now) ?? call, here), waiting);
}

function onClientFrame(state: Client, message: Message, here: Here): Client {
  const call = lastCall(state);
  if (message.type === "GOAWAY") return reconnect(state, call, message.stream, here);
  const attempt = call?.attempts.find(({ stream }) => stream === message.stream);
  if (!call || !attempt) return state;
  switch (message.type) {
    case "HEADERS":
      switch (message.says) {
        case "request":
          return state;
        case "answer":
          return commit(state, call, attempt, here);
        case "UNAVAILABLE":
          return onAttemptFailed(state, call, attempt, here);
        default:
          return endCall(state, call, message.says, here);
      }
    case "DATA":
      if (attempt.repeats) return withLastCall(state, withAttempt(call, { ...attempt, repeats: attempt.repeats - 1 }));
      return hasEnded(call) ? state : withLastCall(state, { ...call, answers: [...call.answers, message.text] });
    case "WINDOW_UPDATE":
      return hasEnded(call) ? state : sendWithinWindow(state, call, { ...attempt, unread: attempt.unread - 1 }, here);
    case "RST_STREAM":
    case "SETTINGS":
      return state;
  }
}

// The payment server: handles frames, makes payments and responds.

const charge = (paid: Server["paid"], payment: number): Server["paid"] =>
  paid.map((count, at) => (at === payment ? count + 1 : count));

/** Makes the payment for a complete request. With payment IDs, a duplicate only repeats the response. */
function pay(state: Server, open: Stream, here: Here): Server {
  const times = state.paid[open.payment] ?? 0;
  // [rememberIds] An ID stays on record after the response. Under the proposal, it is forgotten.
  const isOnRecord = here.rules.rememberIds && (open.wasPaid ?? times > 0);
  // Every attempt at a payment carries the same ID, and a payment whose ID is on record is not charged again.
  const isDuplicate = here.rules.number ? isOnRecord : false;
  const paid = isDuplicate ? state.paid : charge(state.paid, open.payment);

  here.send(client, { type: "HEADERS", stream: open.id, says: "answer", payment: open.payment });
  if (here.rules.rememberIds) why.pays(open, times, isDuplicate, here);
  return answer({ ...state, paid }, open, here);
}

/** Sends the next message of the response, followed by the trailers if it is the last. */
function answer(state: Server, open: Stream, here: Here): Server {
  const size = responseMessageCount(here.settings);
  const sent = open.sent + 1;
  here.send(client, {
    type: "DATA",
    stream: open.id,
    text: size === 1 ? "paid" : `line ${sent}`,
    last: false,
  });
  const rest = state.streams.filter(({ id }) => id !== open.id);
  if (sent < size) {
    here.setTimer(`work ${open.id}`, 20);
    return { ...state, streams: [...rest, { ...open, sent }] };
  }
  here.send(client, { type: "HEADERS", stream: open.id, says: "OK", payment: open.payment });
  return { ...state, streams: rest };
}

function onWorkTimer(state: Server, timer: string, here: Here): Server {
  const open = state.streams.find(({ id }) => timer === `work ${id}`);
  if (!open) return state;
  return open.sent === 0 ? pay(state, open, here) : answer(state, open, here);
}

/** Fails the oldest open call. */
function failOldestCall(state: Server, here: Here): Server {
  const [open, ...rest] = state.streams;
  if (!open) return state;
  here.clearTimer(`work ${open.id}`);
  here.send(client, { type: "HEADERS", stream: open.id, says: "UNAVAILABLE", payment: open.payment });
  why.fails(here);
  return { ...state, streams: rest };
}

/** Sends GOAWAY: open streams are finished, but the connection accepts no new ones (RFC 9113, §6.8). */
function sendGoaway(state: Server, here: Here): Server {
  here.send(client, { type: "GOAWAY", stream: state.lastStream });
  why.leaves(state, here);
  return { ...state, connection: "closed" };
}

function onServerFrame(state: Server, message: Message, here: Here): Server {
  const { stream: id } = message;
  const open = state.streams.find((one) => one.id === id);
  switch (message.type) {
    case "SETTINGS":
      return { ...state, connection: "second" };
    case "HEADERS": {
      if (state.connection === "closed") {
        why.refusesStream(here);
        return state;
      }
      const { payment } = message;
      if (!here.rules.rememberIds && state.streams.some((one) => one.payment === payment)) {
        here.send(client, { type: "HEADERS", stream: id, says: "UNAVAILABLE", payment });
        return state;
      }
      return {
        ...state,
        streams: [...state.streams, { id, payment, received: 0, sent: 0 }],
        lastStream: here.settings.leaves ? id : 0,
      };
    }
    case "DATA": {
      if (!open) return state;
      // The proposal looks the ID up now, instead of when the card is charged.
      const lookup = message.last && !here.rules.checkAtCharge && { wasPaid: (state.paid[open.payment] ?? 0) > 0 };
      const streams = state.streams.map((one) =>
        one.id === id ? { ...open, received: open.received + 1, ...lookup } : one,
      );
      // Looking up an earlier payment takes negligible time.
      const takes =
        here.rules.number && here.rules.rememberIds && (state.paid[open.payment] ?? 0) > 0
          ? 1
          : here.settings.work + (id === 1 ? here.settings.busy : 0);
      if (message.last) here.setTimer(`work ${id}`, takes);
      else here.send(client, { type: "WINDOW_UPDATE", stream: id });
      return { ...state, streams };
    }
    case "RST_STREAM":
      if (!open) return state;
      here.clearTimer(`work ${id}`);
      why.cancels(here);
      return { ...state, streams: state.streams.filter((one) => one.id !== id) };
    case "WINDOW_UPDATE":
    case "GOAWAY":
      return state;
  }
}

// Both nodes: initial states, available requests and dispatch.

const receive = (state: GrpcNode, message: Message, _: string, here: Here): GrpcNode =>
  state.role === "client" ? onClientFrame(state, message, here) : onServerFrame(state, message, here);

export const handlers: Handlers<GrpcTypes> = {
  init: (self, { settings }) =>
    self === client
      ? {
          role: "client",
          calls: [],
          nextStream: 1,
          tokens: settings.tokens > 0 ? settings.tokens : null,
          unacknowledged: {},
          overrun: 0,
          sentInAll: {},
          hasReconnected: false,
          allowance: { tokens: settings.tokens, isExceeded: false },
          due: null,
          hasOutlived: false,
        }
      : {
          role: "server",
          streams: [],
          paid: Array.from({ length: settings.calls }, () => 0),
          connection: "first",
          lastStream: 0,
          read: {},
        },
  requests: (state, _, { settings }) => {
    if (state.role === "server") {
      return [
        ...(state.streams.length > 0 ? [{ type: "fail" } as const] : []),
        ...(settings.leaves && state.connection === "first" ? [{ type: "leave" } as const] : []),
      ];
    }
    const call = lastCall(state);
    if (call && !hasEnded(call)) return [{ type: "cancel" }];
    return [
      ...(state.calls.length < settings.calls && (call === undefined || call.payment + 1 < settings.calls)
        ? [{ type: "call" } as const]
        : []),
      ...(call && call.told[0] !== "OK" && state.calls.length < 2 * settings.calls ? [{ type: "again" } as const] : []),
    ];
  },
  onRequest: (state, { type }, here) => {
    if (state.role === "server") return type === "leave" ? sendGoaway(state, here) : failOldestCall(state, here);
    const call = lastCall(state);
    switch (type) {
      case "call":
        return startCall(state, (call?.payment ?? -1) + 1, here);
      case "again":
        return startCall(state, call?.payment ?? 0, here);
      case "cancel":
        return call ? endCall(state, call, "CANCELLED", here) : state;
      case "fail":
      case "leave":
        return state;
    }
  },
  onTimer: (state, timer, here) => {
    if (state.role === "server") return onWorkTimer(state, timer, here);
    const call = lastCall(state);
    if (!call || hasEnded(call)) return state;
    if (timer === "copy") return sendHedge(state, call, here);
    why.keepsDeadline(here);
    return endCall(state, call, "DEADLINE_EXCEEDED", here);
  },
  onMessage: {
    HEADERS: receive,
    DATA: receive,
    RST_STREAM: receive,
    WINDOW_UPDATE: receive,
    GOAWAY: receive,
    SETTINGS: receive,
  },
};
