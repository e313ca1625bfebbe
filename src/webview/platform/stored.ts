// A value in the browser's storage, which may be disabled or full, or hold data from another version.
import type * as z from "zod/mini";

export interface Stored<T> {
  readonly get: () => T | undefined;
  /** Returns false if the value could not be stored. */
  readonly set: (value: T) => boolean;
}

export function storedValue<T>(
  name: string,
  shape: z.ZodMiniType<T>,
  area: "localStorage" | "sessionStorage" = "localStorage",
): Stored<T> {
  const key = `idsrg ${name}`;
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

/** Returns localStorage, or undefined if the browser denies access to it. */
export function localStorageIfAllowed(): Storage | undefined {
  try {
    return window.localStorage;
  } catch {
    return undefined;
  }
}

/** Returns false if there is no storage, or it is full. */
export function trySetItem(storage: Storage | undefined, key: string, text: string): boolean {
  try {
    storage?.setItem(key, text);
    return storage !== undefined;
  } catch {
    return false;
  }
}
