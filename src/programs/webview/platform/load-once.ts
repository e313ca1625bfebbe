// A cache of promises that does not keep failures.
import { getOrInsert } from "#base/maps";

/** Returns the promise at `key`, and starts it if there is none. One that rejects is tried again on the next call. */
export const loadOnce = <K extends object, V>(
  cache: WeakMap<K, Promise<V>>,
  key: K,
  load: () => Promise<V>,
): Promise<V> =>
  getOrInsert(cache, key, () =>
    load().catch((error: unknown) => {
      cache.delete(key);
      throw error;
    }),
  );
