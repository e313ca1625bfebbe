// Keeps a simulation from storing state outside its nodes, where the checker could neither see nor restore it. Objects
// that outlive a call are frozen, and variables are compared with their first values after each call. Possible
// caches are the exception (`caches.ts`).
import { isObject } from "#base/json";
import type { Caches } from "./caches";

/** A name, and where it is written: the index of a file in the compiled script, and a line. */
export type NameSite = readonly [name: string, file: number, line: number];

interface Variable {
  readonly site: NameSite;
  readonly read: () => unknown;
  /** Undefined if no function assigns to the variable. */
  readonly write: ((value: unknown) => void) | undefined;
}

interface Watch {
  readonly site: NameSite;
  hasChanged(): boolean;
}

export const mutationAdvice =
  "States, messages and values outside the nodes must not be mutated. Keep all state in the nodes, and return a new one, such as { ...state, done: true }.";

function rejectMutation(): never {
  throw new TypeError(mutationAdvice);
}

/** The methods that change an object even if it is frozen. */
const mutatorName = /^(?:set.*|add|delete|clear|next|getOrInsert.*)$/;
/** Cached results come and go, so only the latest ones' variables are watched. */
const laterWatchesMax = 64;
/** A longer typed array is compared proportionally less often. */
const elementsPerCall = 64;

export class OuterState {
  /** Whether the variables that are now being declared may outlive the call. The compiled code reads this. */
  isRecording = false;
  #variables: Variable[] = [];
  readonly #sealed = new WeakSet<object>();
  #watches: readonly Watch[] = [];
  #laterWatches: readonly Watch[] = [];
  #functionsSealed = 0;
  readonly #caches: Caches;

  constructor(caches: Caches) {
    this.#caches = caches;
  }

  /** The compiler inserts a call for each variable that a closure captures (`compiler/outer-variables.ts`). */
  add(site: NameSite, read: Variable["read"], write?: Variable["write"]): void {
    this.#variables.push({ site, read, write });
  }

  /** Leaves one of the engine's own objects alone. */
  exempt(value: object): void {
    this.#sealed.add(value);
  }

  /** Runs the simulation's files, and seals everything that they leave behind. */
  load<T>(run: () => T): T {
    const [result, variables] = this.#record(run);
    this.#watches = this.#sealVariables(variables, this.#caches);
    this.#seal(result);
    return result;
  }

  /** Computes a value that will be cached, and seals it. */
  keep<T>(compute: () => T): T {
    const [result, variables] = this.#record(compute);
    const before = this.#functionsSealed;
    this.#seal(result);
    // Only a closure or an instance can reach the variables again.
    if (this.#functionsSealed > before)
      this.#laterWatches = [...this.#laterWatches, ...this.#sealVariables(variables)].slice(-laterWatchesMax);
    return result;
  }

  /** Returns a variable that has changed since it was sealed. */
  findChange(): NameSite | undefined {
    for (const watch of this.#watches) if (watch.hasChanged()) return watch.site;
    for (const watch of this.#laterWatches) if (watch.hasChanged()) return watch.site;
    return undefined;
  }

  #record<T>(run: () => T): readonly [T, readonly Variable[]] {
    const { isRecording } = this;
    const enclosing = this.#variables;
    [this.isRecording, this.#variables] = [true, []];
    try {
      return [run(), this.#variables];
    } finally {
      [this.isRecording, this.#variables] = [isRecording, enclosing];
    }
  }

  /** Variables that are still empty are added to `caches`, if it is given. */
  #sealVariables(variables: readonly Variable[], caches?: Caches): readonly Watch[] {
    const watches: Watch[] = [];
    for (const { site, read, write } of variables) {
      let first: unknown;
      try {
        first = read();
      } catch {
        // Its function returned before the declaration.
        continue;
      }
      const isEmpty = first === undefined || first === null;
      if (write && isEmpty && caches) watches.push({ site, hasChanged: caches.addVariable(read, write) });
      else if (write) watches.push({ site, hasChanged: () => !Object.is(read(), first) });
      // Filling an empty collection rules out a check, but freezing it would also keep the simulation from playing.
      if (caches && isEmptyCollection(first)) watches.push({ site, hasChanged: () => !isEmptyCollection(first) });
      else this.#seal(first, (hasChanged) => watches.push({ site, hasChanged }));
    }
    return watches;
  }

  /** `watch` receives a test for each object that cannot be frozen. */
  #seal(root: unknown, watch?: (hasChanged: () => boolean) => void): void {
    const pending = [root];
    while (pending.length > 0) {
      const value = pending.pop();
      if (Object(value) !== value || this.#sealed.has(value as object)) continue;
      const object = value as object;
      this.#sealed.add(object);
      const kind = Object.prototype.toString.call(object).slice("[object ".length, -1);
      if (object instanceof RegExp) {
        const { lastIndex } = object;
        watch?.(() => object.lastIndex !== lastIndex);
      } else if (ArrayBuffer.isView(object)) {
        if (watch && "length" in object) watch(elementWatch(object as Uint8Array));
      } else if (object instanceof WeakMap || (object instanceof Map && object.size === 0)) {
        this.#caches.addMap(object);
        Object.freeze(object);
      } else if (isOwnObject(object, kind)) {
        if (kind === "Function" || (kind === "Object" && object.constructor !== Object)) this.#functionsSealed++;
        if (object instanceof Map || object instanceof Set) for (const entry of object) pending.push(entry);
        for (const field of Object.values(Object.getOwnPropertyDescriptors(object))) pending.push(field.value);
        if (!["Object", "Array", "Function"].includes(kind)) disableMutators(object);
        Object.freeze(object);
      }
    }
  }
}

function isEmptyCollection(value: unknown): boolean {
  if (value instanceof Set) return value.size === 0;
  if (Array.isArray(value)) return value.length === 0;
  return isObject(value) && value.constructor === Object && Reflect.ownKeys(value).length === 0;
}

/** Excludes the platform's functions and namespaces, and `here` and the views, which belong to the engine. */
function isOwnObject(object: object, kind: string): boolean {
  if (kind === "Function") return !Function.prototype.toString.call(object).includes("[native code]");
  if (kind === "Object") return object !== Object.prototype && !("isLendable" in Object(object.constructor));
  return /^(?:Array|Date|Map|(?:Weak)?Set|Generator|.*Iterator.*)$/.test(kind) && object !== Array.prototype;
}

function disableMutators(object: object): void {
  for (const name of Object.getOwnPropertyNames(Object.getPrototypeOf(object)).concat("next"))
    if (mutatorName.test(name) && name in object) Reflect.defineProperty(object, name, { value: rejectMutation });
}

function elementWatch(array: Uint8Array): () => boolean {
  const first = array.slice();
  const period = Math.ceil(array.length / elementsPerCall);
  let calls = 0;
  return () => ++calls % period === 0 && first.some((element, at) => !Object.is(element, array[at]));
}
