// Interns the messages in flight from one node to another. Interning the whole network would need as many ids as there
// are global states, whereas one channel has few distinct contents, and a delivery does not depend on the other
// channels.
import type { ChannelSemantics } from "#simulator/kernel/world";
import type { Interner } from "./interner";

/** Message ids, with repetitions: in sending order for a FIFO channel, otherwise sorted. */
type Contents = readonly number[];

/** A deliverable message, and the id of the channel without it. */
interface Delivery {
  readonly message: number;
  readonly rest: number;
}

/** The id of the empty channel, which is interned first. */
export const emptyChannelId = 0;

/** Passing this item to `ChannelCodec.add` empties the channel, as when a connection breaks or a partition ends. */
export const discardAllItem = 0;

/** The highest `SendEffect.limit` that an item can encode. */
const limitMax = 15;

/** Encodes a message and its retransmission limit, if any, as an item for `ChannelCodec.add`. */
export const encodeSend = (message: number, limit = 0): number => (message + 1) * (limitMax + 1) + limit;

export class ChannelCodec {
  readonly #deliveries: (readonly Delivery[])[] = [];

  constructor(
    readonly order: ChannelSemantics,
    readonly interner: Interner<Contents>,
  ) {}

  contents(id: number): Contents {
    return this.interner.value(id);
  }

  /** Returns each distinct message that may be delivered next: the head of a FIFO channel, otherwise any message. */
  deliverable(id: number): readonly Delivery[] {
    return (this.#deliveries[id] ??= this.contents(id).flatMap((message, at, all) => {
      const firstIndex = this.order !== "any" ? 0 : all.indexOf(message);
      return firstIndex === at ? [{ message, rest: this.without(id, at) }] : [];
    }));
  }

  add(id: number, item: number): number {
    if (item === discardAllItem) return emptyChannelId;
    const message = Math.floor(item / (limitMax + 1)) - 1;
    const limit = item % (limitMax + 1);
    const contents = this.contents(id);
    const isFull = limit > 0 && contents.filter((other) => other === message).length >= limit;
    return isFull ? id : this.intern([...contents, message]);
  }

  /** Returns the id of the channel without the message at this index. */
  without(id: number, index: number): number {
    return this.interner.id(this.contents(id).toSpliced(index, 1));
  }

  intern(messages: Contents): number {
    return this.interner.id(this.order !== "any" ? messages : messages.toSorted((a, b) => a - b));
  }
}
