// Calls one node's handlers directly, to reach the late, repeated and misdirected messages that runs seldom produce.
//
// Name each test after its rule, so that a failure says what broke. Test each message both delayed and duplicated, each
// limit from both sides, and each quorum one vote short. Use clusters of four and five nodes, because with three, any
// single reply completes a majority.
import { deepEqual } from "#simulator/kernel/canonical";
import type { ClientEvent } from "#simulator/kernel/client-history";
import type { TimerDuration } from "#simulator/kernel/duration";
import type { HandlerResult, NodeEvent, NodeId } from "#simulator/kernel/protocol";
import type { Lab } from "#simulator/lab-kit/lab";
import { type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";

/** A node's state, with the effects of the step that led to it. Each method returns the node after one more step. */
export interface LoneNode<S, M, I> {
  readonly state: S;
  readonly sent: readonly (M & { readonly to: NodeId })[];
  /** The timers that the step set, and those that it cleared. */
  readonly timers: Readonly<Record<string, TimerDuration | "cleared">>;
  readonly recorded: readonly ClientEvent[];
  /** Whether the step changed only history variables and timers, and sent and recorded nothing. */
  readonly isIgnored: boolean;
  readonly requests: readonly I[];
  /** Replaces fields of the state. */
  having(fields: Partial<S>): LoneNode<S, M, I>;
  /** Sets the true time. */
  at(now: number): LoneNode<S, M, I>;
  receive(from: NodeId, message: M): LoneNode<S, M, I>;
  request(input: I): LoneNode<S, M, I>;
  fire(timer: string): LoneNode<S, M, I>;
  restart(): LoneNode<S, M, I>;
}

/** The overrides apply to the first scenario's settings. Every random choice takes its first option. */
export function loneNode<S, M, I>(lab: Lab<S, M, I>, self: NodeId, overrides: SetupOverrides): LoneNode<S, M, I> {
  const { protocol, nodes } = lab.build(setupFor(lab, lab.scenarios[0]!, overrides));
  const peers = nodes.filter((id) => id !== self);
  const essence = (state: S): S => protocol.withoutHistory?.(state) ?? state;
  function nodeOf(now: number, [state, ...effects]: HandlerResult<S, M>, previous = state): LoneNode<S, M, I> {
    const handle = (event: NodeEvent<M, I>, before = state): LoneNode<S, M, I> =>
      nodeOf(now, protocol.on(before, event, { self, peers, now, pick: (options) => options[0]! }), state);
    const timers: Record<string, TimerDuration | "cleared"> = {};
    for (const effect of effects) {
      if (effect.type === "setTimer") timers[effect.timer] = effect.after;
      if (effect.type === "clearTimer") timers[effect.timer] = "cleared";
    }
    return {
      state,
      sent: effects.flatMap((effect) => (effect.type === "send" ? [{ ...effect.message, to: effect.to }] : [])),
      timers,
      recorded: effects.flatMap((effect) => (effect.type === "record" ? [effect.event] : [])),
      isIgnored:
        !effects.some(({ type }) => type === "send" || type === "record") &&
        deepEqual(essence(previous), essence(state)),
      requests: protocol.inputs(state, self),
      having: (fields) => nodeOf(now, [{ ...state, ...fields }]),
      at: (later) => nodeOf(later, [state]),
      receive: (from, message) => handle({ type: "message", from, message }),
      request: (input) => handle({ type: "input", input }),
      fire: (timer) => handle({ type: "timer", timer }),
      restart: () => handle({ type: "start" }, protocol.recover?.(state, self, nodes) ?? state),
    };
  }
  return nodeOf(0, [protocol.init(self, nodes)]);
}
