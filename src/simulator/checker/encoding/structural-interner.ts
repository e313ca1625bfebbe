// Hash-conses state values, so that structurally equal values get the same id. A compound value is keyed by the ids of
// its children. Children that are already interned are recognised by identity, so adding one element to a long list is
// cheap.

/** The nesting limit: deeper than any real state, but shallow enough for the call stack. */
const depthMax = 200;

const rejectMutation = (): never => {
  throw new TypeError("States are immutable. Return a new state instead of changing this one.");
};
/** Sets and maps cannot be frozen, so their mutating methods are replaced. */
const frozenMethods = {
  add: rejectMutation,
  set: rejectMutation,
  delete: rejectMutation,
  clear: rejectMutation,
} as const;

export class StructuralInterner {
  readonly #values: unknown[] = [];
  /** The ids of primitives, and of canonical instances of compound values. */
  readonly #idsByIdentity = new Map<unknown, number>();
  readonly #idsBySignature = new Map<string, number>();
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the canonical, immutable instance of a value. */
  value(id: number): unknown {
    return this.#values[id];
  }

  id(value: unknown, depth = 0): number {
    const identicalId = this.#idsByIdentity.get(value);
    if (identicalId !== undefined) return identicalId;
    if (typeof value === "function" || typeof value === "symbol")
      throw new Error(`A state may contain only plain data, but this one contains a ${typeof value}.`);
    if (typeof value !== "object" || value === null) return this.#add(value, 48);
    if (depth > depthMax) throw new Error(`A state is nested more than ${depthMax} levels deep, or contains itself.`);
    const signature = this.#signature(value, depth + 1);
    const equalId = this.#idsBySignature.get(signature);
    if (equalId !== undefined) return equalId;
    const id = this.#add(this.#canonicalCopy(value), 3 * signature.length + 160);
    this.#idsBySignature.set(signature, id);
    return id;
  }

  #add(value: unknown, bytes: number): number {
    this.#bytes += bytes;
    this.#idsByIdentity.set(value, this.#values.length);
    return this.#values.push(value) - 1;
  }

  #signature(value: object, depth: number): string {
    const id = (child: unknown): number => this.id(child, depth);
    if (Array.isArray(value)) {
      let signature = "[";
      for (const child of value) signature += `${id(child)},`;
      return signature;
    }
    if (value instanceof Set)
      return `s${Array.from(value, id)
        .sort((a, b) => a - b)
        .join()}`;
    if (value instanceof Map)
      return `m${Array.from(value, ([key, child]) => `${id(key)}:${id(child)}`)
        .sort()
        .join()}`;
    let signature = "{";
    for (const [key, child] of definedEntries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      signature += `${id(key)}:${id(child)},`;
    return signature;
  }

  /** Returns an immutable copy built from the canonical instances of the value's children. */
  #canonicalCopy(value: object): unknown {
    const canonical = (child: unknown): unknown => this.value(this.id(child));
    if (Array.isArray(value)) return Object.freeze(Array.from(value, canonical));
    if (value instanceof Set) return Object.assign(new Set(Array.from(value, canonical)), frozenMethods);
    if (value instanceof Map)
      return Object.assign(
        new Map(Array.from(value, ([key, child]) => [canonical(key), canonical(child)])),
        frozenMethods,
      );
    return Object.freeze(Object.fromEntries(definedEntries(value).map(([key, child]) => [key, canonical(child)])));
  }
}

/** Returns a record's entries, omitting undefined values. Throws for class instances. */
export function definedEntries(record: object): (readonly [string, unknown])[] {
  const prototype: unknown = Object.getPrototypeOf(record);
  if (prototype !== Object.prototype && prototype !== null) {
    throw new Error(
      `A state may contain records, lists, sets and maps, but this one contains a ${record.constructor.name}.`,
    );
  }
  return Object.entries(record).filter(([, child]) => child !== undefined);
}
