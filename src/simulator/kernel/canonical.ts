// Canonical serialisation: values with equal content give equal text, whatever the order of their keys.

/** Returns JSON with sorted keys, for comparing and hashing states, actions and traces. It is not meant for display. */
export function canonicalJson(value: unknown): string {
  if (typeof value === "string") return quote(value);
  if (typeof value === "number" && Number.isFinite(value)) return `${value}`;
  if (value === null || typeof value !== "object") return JSON.stringify(value) ?? "null";
  // Hot path of the checker: concatenates strings directly instead of joining arrays.
  let text = "";
  let separator = "";
  if (Array.isArray(value)) {
    for (const child of value) {
      text += separator + canonicalJson(child);
      separator = ",";
    }
    return `[${text}]`;
  }
  for (const key of sortKeys(Object.keys(value))) {
    const child = (value as Readonly<Record<string, unknown>>)[key];
    if (child === undefined) continue;
    text += `${separator}${quote(key)}:${canonicalJson(child)}`;
    separator = ",";
  }
  return `{${text}}`;
}

/** Cache of quoted strings: keys, node names and message types recur in every state. */
const quoteCache = new Map<string, string>();
const quoteCacheMax = 4096;
const cachedLengthMax = 32;

function quote(text: string): string {
  const cached = quoteCache.get(text);
  if (cached !== undefined) return cached;
  const quoted = JSON.stringify(text);
  if (text.length <= cachedLengthMax && quoteCache.size < quoteCacheMax) quoteCache.set(text, quoted);
  return quoted;
}

/** Sorts in place. Insertion sort is faster than `Array.sort` for the few keys of a typical record. */
function sortKeys(keys: string[]): string[] {
  if (keys.length > 16) return keys.sort();
  for (let end = 1; end < keys.length; end++) {
    const key = keys[end] as string;
    let at = end;
    for (; at > 0 && (keys[at - 1] as string) > key; at--) keys[at] = keys[at - 1] as string;
    keys[at] = key;
  }
  return keys;
}

/** Whether two values have the same `canonicalJson`, without serialising them. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if ((typeof a === "string" && typeof b === "string") || (Number.isFinite(a) && Number.isFinite(b))) return false;
  if (
    typeof a !== "object" ||
    typeof b !== "object" ||
    a === null ||
    b === null ||
    Array.isArray(a) !== Array.isArray(b)
  )
    return canonicalJson(a) === canonicalJson(b);
  const one = a as Readonly<Record<string, unknown>>;
  const other = b as Readonly<Record<string, unknown>>;
  for (const key in one) if (!deepEqual(one[key], other[key])) return false;
  for (const key in other) if (one[key] === undefined && other[key] !== undefined) return false;
  return true;
}

/** An incremental 64-bit hash of text (two 32-bit FNV-1a lanes), the same on every engine. It is not cryptographic. */
export class TextHash {
  #low = 0x811c9dc5;
  #high = 0xcbf29ce4;

  add(text: string): this {
    for (let index = 0; index < text.length; index++) {
      const unit = text.charCodeAt(index);
      this.#low = Math.imul(this.#low ^ unit, 0x01000193);
      this.#high = Math.imul(this.#high ^ ((unit << 7) | (unit >>> 9)) ^ this.#low, 0x01000193);
    }
    return this;
  }

  digest(): string {
    return [this.#high, this.#low].map((lane) => (lane >>> 0).toString(16).padStart(8, "0")).join("");
  }
}
