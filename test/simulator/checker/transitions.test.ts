// The transition cache survives a change of bit layout.
import { expect, it } from "vitest";
import { BitLayout } from "#simulator/checker/search/layout";
import { InnerLoops } from "#simulator/checker/search/inner-loops";
import { SuccessorRecord } from "#simulator/checker/search/successor-record";
import { allocateSearchMemory } from "#simulator/checker/search/search-memory";
import type { TransitionRule } from "#simulator/checker/encoding/transition-rule";
import { CachedExpander } from "#simulator/checker/search/cached-expander";

const narrow = BitLayout.forSizes([60, 60, 60], 1);

/** Two counters that rise by one or two, and a third that receives each increment. */
function counters() {
  const asked: string[] = [];
  const rules = [0, 1].map((field): TransitionRule => ({
    fields: [field],
    outcomes: (ids) => {
      const id = ids[field] as number;
      asked.push(`${field}:${id}`);
      return [1, 2].map((by) => ({ action: 0, changes: [[field, id + by]], sends: [[2, by]] }));
    },
  }));
  const memory = allocateSearchMemory({ statesMax: 100, bytesMax: 2 ** 20 }, { init: new Int32Array(3), rules });
  const append = (_field: number, id: number, item: number): number => id + item;
  const model = { rules, append, affectsVerdicts: () => true };
  return { asked, expander: new CachedExpander(model, new InnerLoops(memory), narrow, 0) };
}

function use(expander: CachedExpander, layout: BitLayout): void {
  expander.loops.set({ stateWords: layout.words });
  expect(expander.setLayout(layout)).toBe(true);
}

/** Returns the successors of the state `ids`. */
function after(expander: CachedExpander, layout: BitLayout, ids: readonly number[]): readonly (readonly number[])[] {
  const { stateRecords: records, checksums: sums, successors: draft } = expander.loops.regions;
  const look = new Int32Array(ids.length);
  layout.pack(Int32Array.from(ids), records, 0);
  sums[0] = layout.checksum(records, 0);
  expect(expander.expand(0, 1, 0, 1000)).toBe(1);
  const size = SuccessorRecord.state + layout.words;
  return Array.from({ length: expander.written / size }, (_, nth) => {
    layout.unpack(draft, nth * size + SuccessorRecord.state, look);
    expect(draft[nth * size + SuccessorRecord.checksum]).toBe(
      layout.checksum(draft, nth * size + SuccessorRecord.state),
    );
    return [...look];
  });
}

const next = ([a = 0, b = 0, c = 0]: readonly number[]) => [
  [a + 1, b, c + 1],
  [a + 2, b, c + 2],
  [a, b + 1, c + 1],
  [a, b + 2, c + 2],
];

it("CachedExpander evaluates a rule once per input, across bit layouts", () => {
  const { asked, expander } = counters();
  const states = Array.from({ length: 40 }, (_, at) => [at, at % 7, at % 5]);
  const all = [
    ...Array.from({ length: 40 }, (_, at) => `0:${at}`),
    ...Array.from({ length: 7 }, (_, at) => `1:${at}`),
  ].sort();
  const wide = BitLayout.forSizes([2 ** 20, 2 ** 15, 2 ** 25], 1);
  expect(wide.words).toBeGreaterThan(narrow.words);
  for (const layout of [narrow, wide]) {
    use(expander, layout);
    for (const ids of [...states, ...states]) expect(after(expander, layout, ids)).toEqual(next(ids));
    expect(asked.toSorted()).toEqual(all);
  }
});
