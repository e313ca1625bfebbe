// Encodes a world (a network's global state) as a tuple of integer fields (`packed.ts`): one per node, one per channel
// and one for the fault state. The client history follows if a property inspects it, and then the time if the model
// declares `times`.
import { historyEvents, emptyHistory, appendEvent } from "#simulator/kernel/client-history";
import type { NetworkModel } from "#simulator/kernel/network";
import type { Packet, Timer, World } from "#simulator/kernel/world";
import { ChannelCodec, emptyChannelId } from "./channel";
import { HistoryInterner } from "./client-histories";
import type { InternerRegistry } from "./interner";
import { LocalStateTable } from "./node-states";
import { FaultTransitions } from "./network-faults";

export class NetworkEncoding<S, M, I> {
  readonly locals: LocalStateTable<S, M, I>;
  readonly faults: FaultTransitions;
  /** The number of nodes. */
  readonly nodeCount: number;
  /** The index of the fault state's field, which follows the last channel. */
  readonly faultField: number;
  /** The field and the interner of the client history, if any property inspects it. */
  readonly history: { readonly field: number; readonly histories: HistoryInterner } | undefined;
  /** The field that holds an index into the model's `times`, if it has any. */
  readonly timeField: number | undefined;
  /** The total number of fields. */
  readonly fieldCount: number;
  /** Indexed by receiver, then by sender. */
  readonly #channels: readonly ChannelCodec[];

  constructor(
    readonly model: NetworkModel<S, M, I>,
    interners: InternerRegistry,
  ) {
    const { nodes, channels } = model;
    this.nodeCount = nodes.length;
    this.faultField = this.nodeCount + this.nodeCount ** 2;
    const hasHistory = model.properties.some(({ checkHistory }) => checkHistory !== undefined);
    this.history = hasHistory ? { field: this.faultField + 1, histories: new HistoryInterner(interners) } : undefined;
    const fieldsBeforeTime = this.faultField + (hasHistory ? 2 : 1);
    this.timeField = model.times && fieldsBeforeTime;
    this.fieldCount = fieldsBeforeTime + (model.times ? 1 : 0);
    this.locals = new LocalStateTable(model, interners, this.history?.histories);
    this.#channels = nodes.flatMap(() => nodes.map(() => new ChannelCodec(channels, interners.create(JSON.stringify))));
    this.faults = new FaultTransitions(nodes, interners.create(), (action) => this.locals.code(action));
    for (const channel of this.#channels) channel.intern([]);
  }

  /** Returns the field of a channel. A node's own field has the node's index. */
  channelField(from: number, to: number): number {
    return this.nodeCount + to * this.nodeCount + from;
  }

  channel(field: number): ChannelCodec {
    return this.#channels[field - this.nodeCount] as ChannelCodec;
  }

  /** Whether no message is in flight. */
  isAtRest(ids: Int32Array): boolean {
    for (let field = this.nodeCount; field < this.faultField; field++) if (ids[field] !== emptyChannelId) return false;
    return true;
  }

  /** Whether a message from or to this node can still arrive. */
  hasMessagesInFlight(node: number, ids: Int32Array): boolean {
    return this.model.nodes.some(
      (_, other) => this.#canDeliver(node, other, ids) || this.#canDeliver(other, node, ids),
    );
  }

  /** Whether delivering `message` would overtake another deliverable message that `order` ranks lower. */
  overtakes(message: M, order: (message: M) => number, ids: Int32Array): boolean {
    const rank = order(message);
    const isEarlier = (envelope: number): boolean => order(this.locals.envelopes.value(envelope).message) < rank;
    return this.model.nodes.some((_, to) =>
      this.model.nodes.some((__, from) => {
        const field = this.channelField(from, to);
        return (
          this.#canDeliver(from, to, ids) &&
          this.channel(field)
            .contents(ids[field] as number)
            .some(isEarlier)
        );
      }),
    );
  }

  #canDeliver(from: number, to: number, ids: Int32Array): boolean {
    const { cut } = this.faults.optionsIn(ids[this.faultField] as number);
    return (
      ids[this.channelField(from, to)] !== emptyChannelId &&
      this.locals.state(to, ids[to] as number).up &&
      cut[to]?.[from] !== true
    );
  }

  /** Returns the number of ids in each field. */
  sizes(): readonly number[] {
    return [
      ...this.locals.states.map(({ size }) => size),
      ...this.#channels.map(({ interner }) => interner.size),
      this.faults.interner.size,
      ...(this.history ? [this.history.histories.interner.size] : []),
      ...(this.model.times ? [this.model.times.length] : []),
    ];
  }

  /** Encodes the model's initial world. */
  encode(): Int32Array {
    const { nodes, init } = this.model;
    const packets = init.packets.map(({ from, to, message }) => ({
      from: nodes.indexOf(from),
      to: nodes.indexOf(to),
      envelope: this.locals.envelopes.id({ from, to, message }),
    }));
    return Int32Array.from([
      ...nodes.map((node, at) => {
        const initial = init.nodes[node];
        if (!initial) throw new Error(`The model's first world has no node ${node}.`);
        const timers = init.timers.filter((timer) => timer.node === node).map((timer) => this.locals.timer(timer, 0));
        return this.locals.intern(at, { node, up: initial.up, state: initial.state, timers });
      }),
      ...nodes.flatMap((_, to) =>
        nodes.map((__, from) =>
          this.channel(this.channelField(from, to)).intern(
            packets.flatMap((packet) => (packet.from === from && packet.to === to ? [packet.envelope] : [])),
          ),
        ),
      ),
      this.faults.interner.id({ cuts: init.cuts, budget: init.budget }),
      ...(this.history ? [this.history.histories.intern(historyEvents(init.history ?? emptyHistory))] : []),
      ...(this.timeField === undefined ? [] : [0]),
    ]);
  }

  /** Decodes a world, giving its packets and timers new ids. */
  decode(ids: Int32Array): World<S, M> {
    const { nodes } = this.model;
    const localStates = nodes.map((_, at) => this.locals.state(at, ids[at] as number));
    const messages = this.#channels.flatMap((channel, at) => channel.contents(ids[this.nodeCount + at] as number));
    const packets = messages.map((message, id): Packet<M> => ({ id, ...this.locals.envelopes.value(message) }));
    const timers = localStates
      .flatMap(({ node, timers: armed }) => armed.map(({ timer, after }) => ({ timer, after, node })))
      .map((timer, id): Timer => ({ id, ...timer }));
    return {
      nodes: Object.fromEntries(localStates.map(({ node, up, state }) => [node, { up, state }])),
      packets,
      nextPacket: packets.length,
      timers,
      nextTimer: timers.length,
      ...this.faults.interner.value(ids[this.faultField] as number),
      ...(this.history && {
        history: this.history.histories.contents(ids[this.history.field] as number).reduce(appendEvent, emptyHistory),
      }),
    };
  }
}
