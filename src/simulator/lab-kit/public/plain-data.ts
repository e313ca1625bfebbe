// Freezes states and messages, and rejects any that the checker could not compare.

/** Deeper than any real state, but shallow enough for the call stack. */
const depthMax = 200;

/** Frozen objects whose contents are known to be frozen too. An author may have frozen one only shallowly. */
const verified = new WeakSet<object>();

/** Freezes plain data recursively, and throws on anything else. Returns the path of a field that is NaN, if any. */
export function freezePlainData(root: unknown): string | undefined {
  const path: string[] = [];
  let notANumber: string | undefined;
  const visit = (value: unknown): void => {
    if (typeof value === "function" || typeof value === "bigint" || typeof value === "symbol")
      throwNotPlainData(typeof value);
    if (Number.isNaN(value)) notANumber ??= path.join(".");
    if (typeof value !== "object" || value === null) return;
    const wasFrozen = Object.isFrozen(value);
    if (wasFrozen && verified.has(value)) return;
    const kind: unknown = Object.getPrototypeOf(value);
    if (kind !== Object.prototype && kind !== Array.prototype && kind !== null)
      throwNotPlainData(value.constructor.name);
    if (path.length > depthMax) throw new Error(describeCycle(root) ?? `The data is over ${depthMax} levels deep.`);
    Object.freeze(value);
    for (const key of Object.keys(value)) {
      path.push(key);
      visit((value as Readonly<Record<string, unknown>>)[key]);
      path.pop();
    }
    if (wasFrozen) verified.add(value);
  };
  visit(root);
  return notANumber;
}

function throwNotPlainData(kind: string): never {
  throw new Error(`States and messages hold plain data: strings, numbers, arrays and objects. This is a ${kind}.`);
}

/** Names the field through which a value contains itself, if it does. */
export function describeCycle(root: unknown): string | undefined {
  const ancestors = new Set<unknown>();
  const finished = new Set<unknown>();
  const find = (value: unknown, path: readonly string[]): readonly string[] | undefined => {
    if (typeof value !== "object" || value === null || finished.has(value) || path.length > depthMax) return undefined;
    if (ancestors.has(value)) return path;
    ancestors.add(value);
    for (const [key, field] of Object.entries(value)) {
      const found = find(field, [...path, key]);
      if (found) return found;
    }
    finished.add(value);
    return undefined;
  };
  const path = find(root, []);
  return path && `“${path.join(".")}” refers to an object that contains it. States and messages cannot have cycles.`;
}
