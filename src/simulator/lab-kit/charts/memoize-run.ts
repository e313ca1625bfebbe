// Caches the results of a numerical simulation's slow functions by their arguments.

/** Memoises a function for its most recent distinct arguments. */
export function memoizeRecent<A extends readonly unknown[], T>(
  of: (...args: A) => T,
  capacity = 40,
): (...args: A) => T {
  const found = new Map<string, T>();
  return (...args) => {
    const key = JSON.stringify(args);
    const before = found.get(key);
    if (before !== undefined) return before;
    const now = of(...args);
    if (found.size >= capacity) found.delete(found.keys().next().value ?? "");
    found.set(key, now);
    return now;
  };
}

/** Memoises a run by settings and seed, because one run provides all of its measures. Its results should be small. */
export const memoizeRun = <P, R>(compute: (settings: P, seed: number) => R): ((settings: P, seed: number) => R) =>
  memoizeRecent(compute, 1000);
