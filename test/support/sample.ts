// A sweep over every combination of scenario, setting, size or theme would take an hour, so by default it visits a
// fixed sample. EXHAUSTIVE=1 visits them all.
export const isExhaustive = process.env["EXHAUSTIVE"] === "1";

/** Returns one item in every `stride`. Successive values of `turn` return different items, and together all of them. */
export function oneIn<T>(stride: number, items: readonly T[], turn: number): readonly T[] {
  if (isExhaustive) return items;
  const step = Math.min(stride, items.length);
  return items.filter((_, index) => index % step === turn % step);
}
