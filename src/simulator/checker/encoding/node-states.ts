// Interns the local states of nodes and caches their transitions, so that a handler runs once per local state and
// event, however many global states contain that local state.
import type { Choose } from "#simulator/kernel/model";
import type { NetworkModel } from "#simulator/kernel/network";
import type { NetAction, Timer } from "#simulator/kernel/world";
import { type Effect, type NodeEvent, type NodeId, clientEventsOf, type SendEffect } from "#simulator/kernel/protocol";
import { mayExpire, type TimerWindow, timerWindow } from "#simulator/kernel/timer-window";
import { encodeSend } from "./channel";
import type { HistoryInterner } from "./client-histories";
import type { Interner, InternerRegistry } from "./interner";
import { enumerateChoices } from "./enumerate-choices";

/** A node as the search sees it, with timers identified by name. */
interface LocalState<S> {
  readonly node: NodeId;
  readonly up: boolean;
  readonly state: S;
  readonly timers: readonly LocalTimer[];
}

interface LocalTimer extends Omit<Timer, "id" | "node"> {
  /** Present only if the search honours durations. */
  readonly window?: TimerWindow;
}

/** A message in flight, identified by content. */
export interface Envelope<M> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: M;
}

/** An action that refers to messages and timers by content, not by their ids in a particular run. */
export type LocalAction<M, I> =
  /** `nth` is the index among equal messages in the channel. It can be above 0 only in an ordered channel. */
  | { readonly type: "deliver" | "drop" | "duplicate"; readonly envelope: Envelope<M>; readonly nth: number }
  | { readonly type: "fire"; readonly node: NodeId; readonly timer: string }
  /** Advances the time. */
  | { readonly type: "wait"; readonly until: number }
  | Extract<NetAction<I>, { readonly type: "crash" | "restart" | "cut" | "heal" | "input" }>;

export interface SearchAction<M, I> {
  readonly action: LocalAction<M, I>;
  readonly picks: readonly number[];
}

/** One cached result of running a node's handler. */
export interface LocalTransition {
  /** The code of the action. */
  readonly code: number;
  /** The id of the node's new state. */
  readonly local: number;
  /** The receiver and the channel item of each message sent. */
  readonly sends: readonly (readonly [to: number, item: number])[];
  /** The ids of the client events, if histories are inspected. */
  readonly events: readonly number[];
}

export class LocalStateTable<S, M, I> {
  /** One interner per node. */
  readonly states: readonly Interner<LocalState<S>>[];
  readonly envelopes: Interner<Envelope<M>>;
  /** For each step that sets timers, the actions that would fire those timers. */
  readonly postponed = new Map<SearchAction<M, I>, readonly SearchAction<M, I>[]>();
  readonly #actions: SearchAction<M, I>[] = [];
  /** Indexed by time and node, then by local state. */
  readonly #spontaneous: (readonly LocalTransition[])[][] = [];
  readonly #deliveries: (readonly LocalTransition[])[][][] = [];

  /** `histories` is required only if a property inspects the client history. */
  constructor(
    readonly model: NetworkModel<S, M, I>,
    interners: InternerRegistry,
    readonly histories?: HistoryInterner,
  ) {
    this.states = model.nodes.map(() => interners.create<LocalState<S>>());
    this.envelopes = interners.create<Envelope<M>>();
  }

  /** Assigns a code to an action. */
  code(action: LocalAction<M, I>, picks: readonly number[] = [], postponed: readonly LocalAction<M, I>[] = []): number {
    const step = { action, picks };
    if (postponed.length > 0)
      this.postponed.set(
        step,
        postponed.map((timeout) => ({ action: timeout, picks: [] })),
      );
    return this.#actions.push(step) - 1;
  }
  action(code: number): SearchAction<M, I> {
    return this.#actions[code] as SearchAction<M, I>;
  }

  /** Returns a node's transitions on receiving a message: one per combination of random choices, none if it is down. */
  deliveries(node: number, localId: number, envelope: number, time = 0): readonly LocalTransition[] {
    const byEnvelope = ((this.#deliveries[time * this.states.length + node] ??= [])[localId] ??= []);
    return (byEnvelope[envelope] ??= this.#computeDeliveries(node, localId, envelope, time));
  }

  /** Returns the transitions that need no message: timeouts, client requests and a restart. */
  spontaneous(node: number, localId: number, time = 0): readonly LocalTransition[] {
    return ((this.#spontaneous[time * this.states.length + node] ??= [])[localId] ??= this.#computeSpontaneous(
      node,
      localId,
      time,
    ));
  }

  /** Returns the transition that crashes a node, or undefined if the node is already down. */
  crash(nodeIndex: number, localId: number): LocalTransition | undefined {
    const { node, up, state } = this.state(nodeIndex, localId);
    if (!up) return undefined;
    const { protocol, nodes } = this.model;
    const recovered = protocol.recover ? protocol.recover(state, node, nodes) : state;
    return {
      code: this.code({ type: "crash", node }),
      local: this.intern(nodeIndex, { node, up: false, state: recovered, timers: [] }),
      sends: (protocol.detected?.(node, state) ?? []).map((effect) => this.#send(node, effect)),
      events: [],
    };
  }

  state(node: number, localId: number): LocalState<S> {
    return (this.states[node] as Interner<LocalState<S>>).value(localId);
  }

  /** Returns the local form of a timer that is set at `time`, an index into the model's `times`. */
  timer({ timer, after }: LocalTimer, time: number): LocalTimer {
    const window = timerWindow(this.model, time, after);
    return window ? { timer, after, window } : { timer, after };
  }

  intern(node: number, state: LocalState<S>): number {
    return (this.states[node] as Interner<LocalState<S>>).id(state);
  }

  #computeDeliveries(nodeIndex: number, localId: number, envelope: number, time: number): readonly LocalTransition[] {
    const before = this.state(nodeIndex, localId);
    if (!before.up) return [];
    const { from, message } = this.envelopes.value(envelope);
    return this.#runHandler(
      nodeIndex,
      time,
      before,
      { type: "message", from, message },
      { type: "deliver", envelope: this.envelopes.value(envelope), nth: 0 },
    );
  }

  #computeSpontaneous(nodeIndex: number, localId: number, time: number): readonly LocalTransition[] {
    const before = this.state(nodeIndex, localId);
    const { node, up, state, timers } = before;
    if (!up)
      return this.#runHandler(nodeIndex, time, { ...before, up: true }, { type: "start" }, { type: "restart", node });
    return [
      ...timers
        .filter(({ window }) => mayExpire(window, time))
        .flatMap(({ timer }) =>
          this.#runHandler(
            nodeIndex,
            time,
            { ...before, timers: timers.filter((other) => other.timer !== timer) },
            { type: "timer", timer },
            { type: "fire", node, timer },
          ),
        ),
      ...this.model.protocol
        .inputs(state, node)
        .flatMap((input) =>
          this.#runHandler(nodeIndex, time, before, { type: "input", input }, { type: "input", node, input }),
        ),
    ];
  }

  #runHandler(
    nodeIndex: number,
    time: number,
    before: LocalState<S>,
    event: NodeEvent<M, I>,
    action: LocalAction<M, I>,
  ): readonly LocalTransition[] {
    const { node } = before;
    const peers = this.model.nodes.filter((id) => id !== node);
    const now = this.model.times?.[time] ?? 0;
    const handle = (pick: Choose) => this.model.protocol.on(before.state, event, { self: node, peers, pick, now });
    return enumerateChoices(handle).map(({ result: [state, ...effects], picks }): LocalTransition => ({
      code: this.code(
        action,
        picks,
        effects.flatMap((effect) =>
          effect.type === "setTimer" ? [{ type: "fire", node, timer: effect.timer } as const] : [],
        ),
      ),
      local: this.intern(nodeIndex, {
        node,
        up: true,
        state,
        timers: effects.reduce((timers, effect) => this.#timersAfter(timers, effect, time), before.timers),
      }),
      sends: effects.flatMap((effect) => (effect.type === "send" ? [this.#send(node, effect)] : [])),
      events: this.histories
        ? clientEventsOf([state, ...effects]).map((event) => this.histories?.events.id(event) ?? 0)
        : [],
    }));
  }

  #send(from: NodeId, { to, message, limit }: SendEffect<M>): readonly [to: number, item: number] {
    if (limit !== undefined && this.model.copies === undefined)
      throw new Error("A protocol that retransmits must declare `copies`.");
    return [this.model.nodes.indexOf(to), encodeSend(this.envelopes.id({ from, to, message }), limit)];
  }

  #timersAfter(timers: readonly LocalTimer[], effect: Effect<M>, time: number): readonly LocalTimer[] {
    if (effect.type !== "setTimer" && effect.type !== "clearTimer") return timers;
    const others = timers.filter(({ timer }) => timer !== effect.timer);
    return effect.type === "clearTimer"
      ? others
      : [...others, this.timer(effect, time)].sort((a, b) => (a.timer < b.timer ? -1 : 1));
  }
}
