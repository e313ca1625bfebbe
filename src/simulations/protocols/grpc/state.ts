// The states and frames of gRPC calls to a payment service. Sources: gRPC's “gRPC over HTTP2” and “Core concepts”, and
// proposal A6 (client retries). The client node models both the gRPC library and the application that calls it.
import { type Context, type Step, sum } from "../lab-kit";

type CallKind = "unary" | "server" | "client" | "both";
export type Status = "OK" | "CANCELLED" | "DEADLINE_EXCEEDED" | "UNAVAILABLE";

/** One attempt at a call, on its own stream. */
export interface Attempt {
  readonly stream: number;
  /** The number of messages not yet sent, and of sent messages that still occupy the window. */
  readonly unsent: number;
  readonly unread: number;
  /** Whether the response headers have arrived. */
  readonly headers: boolean;
  /** Under one proposal, the number of response messages to discard because the application already has them. */
  readonly repeats?: number;
}

/** One call made by the application. */
export interface Call {
  readonly payment: number;
  /** The number of attempts counted against the policy's limit, including the first. */
  readonly made: number;
  /** The attempts that are still open. */
  readonly attempts: readonly Attempt[];
  /** The messages and statuses delivered to the application, in order. */
  readonly answers: readonly string[];
  readonly told: readonly Status[];
}
export interface Client {
  readonly role: "client";
  readonly calls: readonly Call[];
  readonly nextStream: number;
  /** The remaining retry tokens, or null if throttling is off. */
  readonly tokens: number | null;
  // History variables.
  /** For each stream that is still sending, the messages for which no window update has arrived. */
  readonly unacknowledged: Readonly<Record<number, number>>;
  /** The most that a stream has had, if that was more than the window allows, and otherwise 0. */
  readonly overrun: number;
  /** For each stream that has sent more messages in all than the window holds, how many. */
  readonly sentInAll: Readonly<Record<number, number>>;
  /** With throttling, whether a GOAWAY has arrived. */
  readonly hasReconnected: boolean;
  /** The tokens that A6 leaves the client, and whether it has repeated a request with half of them or fewer. */
  readonly allowance: { readonly tokens: number; readonly isExceeded: boolean };
  /** When the open call is due, and whether its timer has stopped counting down to that time. */
  readonly due: { readonly at: number; readonly isPostponed: boolean } | null;
  /** Whether a call has been open after it was due. */
  readonly hasOutlived: boolean;
}

export interface Stream {
  readonly id: number;
  readonly payment: number;
  readonly received: number;
  readonly sent: number;
  /** Under one proposal, whether the payment had been made when the request arrived. */
  readonly wasPaid?: boolean;
}
export interface Server {
  readonly role: "server";
  readonly streams: readonly Stream[];
  /** How many times each payment has been made, indexed by payment ID. */
  readonly paid: readonly number[];
  /** "closed" from GOAWAY until the client reconnects; no streams are accepted meanwhile. */
  readonly connection: "first" | "closed" | "second";
  /**
   * The last stream started. Tracked only if the server can send GOAWAY, since it would otherwise needlessly multiply
   * states.
   */
  readonly lastStream: number;
  /** A history variable: for each stream, the distinct messages for which the server has sent a window update. */
  readonly read: Readonly<Record<number, readonly string[]>>;
}
export type GrpcNode = Client | Server;

export type Message =
  /** Request headers, response headers ("answer"), or trailers, which carry a status and end the stream. */
  | {
      readonly type: "HEADERS";
      readonly stream: number;
      readonly says: "request" | "answer" | Status;
      readonly payment: number;
    }
  | { readonly type: "DATA"; readonly stream: number; readonly text: string; readonly last: boolean }
  | { readonly type: "RST_STREAM" | "WINDOW_UPDATE"; readonly stream: number }
  /** `stream` is the last one that the server has started, or 0. */
  | { readonly type: "GOAWAY"; readonly stream: number }
  /** Opens a connection. */
  | { readonly type: "SETTINGS"; readonly stream: 0 };
/**
 * User actions, not RPC requests. The client can make the next payment ("call"), retry the last one ("again") or cancel
 * it. The server can fail its oldest call, or send GOAWAY ("leave").
 */
export type Request = { readonly type: "call" | "again" | "cancel" | "fail" | "leave" };

/** The parameters that the user can change. Each is described under `settings` in the main file, lab.ts. */
export type Settings = {
  readonly kind: CallKind;
  readonly calls: number;
  readonly attempts: number;
  readonly window: number;
  /** How long the server works before it responds, in milliseconds. */
  readonly work: number;
  readonly deadline: number;
  /** The hedging delay in milliseconds, or 0 to retry only after a failure. */
  readonly hedge: number;
  /** The extra delay of the first stream at the server, in milliseconds. */
  readonly busy: number;
  /** The maximum number of retry tokens, or 0 for no throttling. */
  readonly tokens: number;
  /** Whether the server may close the connection with GOAWAY. */
  readonly leaves: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "number" | "commit" | "first" | "throttle" | "last" | "status" | "window" | "oneDeadline";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals =
  | "cancelLosers"
  | "checkAtCharge"
  | "rememberIds"
  | "commitEarly"
  | "neverResume"
  | "firstToBegin"
  | "eitherWins";
export interface GrpcTypes {
  readonly state: GrpcNode;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules | Proposals;
  readonly settings: Settings;
}
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<GrpcTypes>;

export const client = "Client";
export const server = "Server";

/** The tokens earned per success, as in A6's example. */
export const tokenRatio = 0.1;

/** The number of messages in a request and in a response. */
export const requestMessageCount = ({ kind }: Settings): number => (kind === "client" || kind === "both" ? 3 : 1);
export const responseMessageCount = ({ kind }: Settings): number => (kind === "server" || kind === "both" ? 3 : 1);

export const clientsIn = (states: readonly GrpcNode[]): readonly Client[] =>
  states.flatMap((state) => (state.role === "client" ? [state] : []));
export const callsIn = (states: readonly GrpcNode[]): readonly Call[] =>
  clientsIn(states).flatMap(({ calls }) => calls);
export const serversIn = (states: readonly GrpcNode[]): readonly Server[] =>
  states.flatMap((state) => (state.role === "server" ? [state] : []));

export const lastCall = ({ calls }: Client): Call | undefined => calls.at(-1);
export const hasEnded = ({ told }: Call): boolean => told.length > 0;

// Queries on a run: what has happened up to now.

type GrpcStep = Step<GrpcTypes>;

/** A call at the client, or the work on a stream at the server. `last` is undefined while it lasts. */
export interface Span {
  readonly stream: number;
  readonly first: GrpcStep;
  readonly last: GrpcStep | undefined;
}

const serverOf = (states: GrpcStep["states"]): Server | undefined => serversIn(Object.values(states))[0];
export const chargesIn = (states: GrpcStep["states"]): number => sum(serverOf(states)?.paid ?? []);
export const statusesIn = (states: GrpcStep["states"]): readonly Status[] =>
  callsIn(Object.values(states)).flatMap(({ told }) => told);

/** Returns the status that a step reports to the application, if any. */
export const statusOf = ({ states, before }: GrpcStep): Status | undefined =>
  statusesIn(states)[statusesIn(before).length];

/** Returns the stream on which a step begins the server's response, if any. */
export const answeredStream = ({ sent }: GrpcStep): number | undefined =>
  sent.find(({ message }) => message.type === "HEADERS" && message.says === "answer")?.message.stream;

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
