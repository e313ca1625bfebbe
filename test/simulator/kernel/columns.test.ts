// Columns return what was stored, across chunk boundaries and gaps.
import { describe, expect, it } from "vitest";
import { NumberColumn, ValueColumn } from "#simulator/kernel/columns";

const kinds = [
  ["numbers", () => new NumberColumn(), 0],
  ["values", () => new ValueColumn<number>(), undefined],
] as const;

describe.each(kinds)("a column of %s", (_, make, missing) => {
  it("keeps every entry while it grows", () => {
    const column = make();
    for (let index = 0; index < 10_000; index++) column.put(index, index * 3 + 1);
    expect(Array.from({ length: 10_000 }, (_, index) => column.get(index))).toEqual(
      Array.from({ length: 10_000 }, (_, index) => index * 3 + 1),
    );
  });

  it.each([20, 4096, 9000])("returns the default value for unset entries before index %i", (gap) => {
    const column = make();
    column.put(0, 7);
    column.put(gap, 8);
    expect([column.get(0), column.get(1), column.get(gap - 1), column.get(gap)]).toEqual([7, missing, missing, 8]);
  });
});
