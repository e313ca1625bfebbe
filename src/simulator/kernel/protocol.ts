// A protocol is a pure function from one node's state and an event to its new state and effects.
import type { ClientEvent } from "./client-history";
import type { TimerDuration } from "./duration";
import type { Explanation, Phrase } from "./phrase";
import type { Choose } from "./model";

export type NodeId = string;

export type NodeEvent<M, I> =
  /** `initial` is set at the start of the run, and absent on a restart. */
  | { readonly type: "start"; readonly initial?: true }
  | { readonly type: "message"; readonly from: NodeId; readonly message: M }
  | { readonly type: "timer"; readonly timer: string }
  /** A client's request, or a click by the user. */
  | { readonly type: "input"; readonly input: I };

export type SendEffect<M> = {
  readonly type: "send";
  readonly to: NodeId;
  readonly message: M;
  /** Marks a retransmission, which is skipped if this many identical messages are already in flight on its channel. */
  readonly limit?: number;
};

export type Effect<M> =
  | SendEffect<M>
  /** Arms a timer; arming it again replaces it. `after` is measured by the node's own clock. */
  | { readonly type: "setTimer"; readonly timer: string; readonly after: TimerDuration }
  | { readonly type: "clearTimer"; readonly timer: string }
  /** Appends an invocation or a response to the world's client history. */
  | { readonly type: "record"; readonly event: ClientEvent }
  /**
   * Explains the handler's decision for the narration. It changes nothing, and the sentence is built only on demand.
   */
  | ({ readonly type: "explain"; say(): Phrase } & Omit<Explanation, "phrase">)
  /** Names a rule that the handler applies, without a sentence. It changes nothing. */
  | { readonly type: "cite"; readonly rule: string };

export interface NodeEnv {
  readonly self: NodeId;
  /** Every other node, in the order of the model. */
  readonly peers: readonly NodeId[];
  readonly pick: Choose;
  /** The reading of this node's own clock. */
  readonly now: number;
  /** For history variables only. Undefined in a search, where `now` is the true time. */
  readonly trueTime?: TrueTime | undefined;
}

/** The true time of a step, and how many times faster than it the acting node's clock runs. */
export interface TrueTime {
  readonly at: number;
  readonly rate: number;
}

/** The node's new state, followed by its effects. `return [state]` ignores the event. */
export type HandlerResult<S, M> = readonly [S, ...Effect<M>[]];

export interface Protocol<S, M, I> {
  init(self: NodeId, nodes: readonly NodeId[]): S;
  on(state: S, event: NodeEvent<M, I>, env: NodeEnv): HandlerResult<S, M>;
  /** Returns the requests that the node accepts now. They become the user's buttons and the checker's choices. */
  inputs(state: S, self: NodeId): readonly I[];
  /** Returns the state that survives a crash. Without this method, all state is persistent. */
  recover?(before: S, self: NodeId, nodes: readonly NodeId[]): S;
  /** Returns the messages that a perfect failure detector sends when the node crashes. By default there are none. */
  detected?(self: NodeId, before: S): readonly SendEffect<M>[];
  /** Updates the node's history variables after its clock has jumped or changed speed. It now reads `now`. */
  clockChanged?(state: S, self: NodeId, now: number, trueTime: TrueTime): S;
  /** Returns a state without its history variables, which record the run but have no effect on it. */
  withoutHistory?(state: S): S;
}

/** Picks something from each effect that has it. This runs several times for every step, so it copies no list. */
function pickFromEffects<S, M, T>(
  result: HandlerResult<S, M>,
  pick: (effect: Effect<M>) => T | undefined,
): readonly T[] {
  const picked: T[] = [];
  for (let at = 1; at < result.length; at++) {
    const one = pick(result[at] as Effect<M>);
    if (one !== undefined) picked.push(one);
  }
  return picked;
}

/** Returns the client invocations and responses among a handler's effects. */
export const clientEventsOf = <S, M>(result: HandlerResult<S, M>): readonly ClientEvent[] =>
  pickFromEffects(result, (effect) => (effect.type === "record" ? effect.event : undefined));

/** Returns the rules that a handler names, with or without an explanation. */
export const citedRulesOf = <S, M>(result: HandlerResult<S, M>): readonly string[] =>
  pickFromEffects(result, (effect) => (effect.type === "explain" || effect.type === "cite" ? effect.rule : undefined));

/** Returns the explanations among a handler's effects. */
export const explanationsOf = <S, M>(result: HandlerResult<S, M>): readonly Explanation[] =>
  pickFromEffects(result, (effect) => {
    if (effect.type !== "explain") return undefined;
    const { section, rule } = effect;
    return { section, phrase: effect.say(), ...(rule !== undefined && { rule }) };
  });
