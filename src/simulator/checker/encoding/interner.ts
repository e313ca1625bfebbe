// Interns values as small integers, so that equal values get the same id and a global state needs only a few bits.
import { canonicalJson } from "#simulator/kernel/canonical";

/** The interners of one model. */
export class InternerRegistry {
  #count = 0;
  #bytes = 0;

  /** The number of interned values. */
  get count(): number {
    return this.#count;
  }
  /** The approximate memory use of the interned values. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Creates an interner. `serialize` must map equal values to the same text. */
  create<T>(serialize: (value: T) => string = canonicalJson): Interner<T> {
    return new Interner(serialize, (key) => {
      this.#count++;
      // Counts the key, about as much again for the value, one map entry and two array slots.
      this.#bytes += 4 * key.length + 64;
    });
  }
}

export class Interner<T> {
  readonly #ids = new Map<string, number>();
  readonly #values: T[] = [];

  /** `onInsert` receives the text of each new value. */
  constructor(
    readonly serialize: (value: T) => string,
    readonly onInsert: (key: string) => void,
  ) {}

  get size(): number {
    return this.#values.length;
  }

  id(value: T): number {
    const key = this.serialize(value);
    return this.#ids.get(key) ?? this.#insert(key, value);
  }

  value(id: number): T {
    if (id < 0 || id >= this.#values.length) throw new Error(`No value is interned as ${id}.`);
    return this.#values[id] as T;
  }

  #insert(key: string, value: T): number {
    const id = this.#values.push(value) - 1;
    this.#ids.set(key, id);
    this.onInsert(key);
    return id;
  }
}
