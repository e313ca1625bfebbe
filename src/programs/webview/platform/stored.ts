// A value in the browser's storage, which may be disabled or full, or hold data from another version.
import type * as z from "zod/mini";
import type { BrowserKey, ValueName } from "#programs/wire/stored-keys";

export interface Stored<T> {
  readonly get: () => T | undefined;
  /** Returns false if the value could not be stored. */
  readonly set: (value: T) => boolean;
}

/** The subset of `Storage` in use. */
export interface BrowserStorage {
  getItem(key: BrowserKey): string | null;
  setItem(key: BrowserKey, text: string): void;
  removeItem(key: BrowserKey): void;
}

/** Lists the keys in a storage. On a website these include other sites' keys, so filter them by prefix. */
export const keysIn = (storage: BrowserStorage | undefined) => Object.keys(storage ?? {}) as BrowserKey[];

const keyOf = (name: ValueName): BrowserKey => `idsrg ${name}`;

export function storedValue<T>(
  name: ValueName,
  shape: z.ZodMiniType<T>,
  area: "localStorage" | "sessionStorage" = "localStorage",
): Stored<T> {
  const key = keyOf(name);
  return {
    get: () => {
      try {
        return shape.parse(JSON.parse(window[area].getItem(key) ?? ""));
      } catch {
        return undefined;
      }
    },
    set: (value) => {
      try {
        window[area].setItem(key, JSON.stringify(value));
        return true;
      } catch {
        return false;
      }
    },
  };
}

/** Returns the rest of each name in localStorage that starts with `prefix`. */
export const storedNames = (prefix: ValueName): readonly string[] =>
  keysIn(localStorageIfAllowed())
    .filter((key) => key.startsWith(keyOf(prefix)))
    .map((key) => key.slice(keyOf(prefix).length));

/** Returns localStorage, or undefined if the browser denies access to it. */
export function localStorageIfAllowed(): BrowserStorage | undefined {
  try {
    return window.localStorage;
  } catch {
    return undefined;
  }
}

/** Returns false if there is no storage, or it is full. */
export function trySetItem(storage: BrowserStorage | undefined, key: BrowserKey, text: string): boolean {
  try {
    storage?.setItem(key, text);
    return storage !== undefined;
  } catch {
    return false;
  }
}
