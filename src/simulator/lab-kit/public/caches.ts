// The state outside the nodes that may be a cache: a WeakMap, a Map that starts empty, or a variable that is filled
// with an object. Caches can be hidden, so that `guard-definition.ts` can test whether a result depends on them.

/** While they are hidden, all caches are as empty as when the simulation was loaded. */
export type HideCaches = (isHidden: boolean) => void;

type AnyMap = Map<unknown, unknown> | WeakMap<object, unknown>;

export class Caches {
  #onFirstUse: ((hide: HideCaches) => void) | undefined;
  readonly #variables: HideCaches[] = [];
  /** While the caches are hidden, the empty map that replaces each one. */
  #substitutes: Map<AnyMap, AnyMap> | undefined;

  constructor(onFirstUse: (hide: HideCaches) => void) {
    this.#onFirstUse = onFirstUse;
  }

  /** Returns a test for whether the variable has come to hold something that is no cache, such as a name or a count. */
  addVariable(read: () => unknown, write: (value: unknown) => void): () => boolean {
    const empty = read();
    let content = empty;
    this.#variables.push((isHidden) => {
      if (isHidden) content = read();
      const next = isHidden ? empty : content;
      if (read() !== next) write(next);
    });
    return () => {
      const value = read();
      if (Object(value) !== value) return value !== empty;
      this.#reportUse();
      return false;
    };
  }

  addMap(map: AnyMap): void {
    const kind = map instanceof Map ? Map : WeakMap;
    const target = (): AnyMap => {
      if (!this.#substitutes) return map;
      if (!this.#substitutes.has(map)) this.#substitutes.set(map, map instanceof Map ? new Map() : new WeakMap());
      return this.#substitutes.get(map) as AnyMap;
    };
    for (const key of Reflect.ownKeys(kind.prototype)) {
      const member: unknown = Reflect.get(kind.prototype, key, map);
      if (key === "size") Reflect.defineProperty(map, key, { get: () => Reflect.get(kind.prototype, key, target()) });
      if (typeof member !== "function" || key === "constructor") continue;
      const value = (...args: unknown[]): unknown => {
        this.#reportUse();
        return Reflect.apply(member, target(), args);
      };
      Reflect.defineProperty(map, key, { value });
    }
  }

  #reportUse(): void {
    const report = this.#onFirstUse;
    this.#onFirstUse = undefined;
    report?.((isHidden) => {
      this.#substitutes = isHidden ? new Map() : undefined;
      for (const hide of this.#variables) hide(isHidden);
    });
  }
}
