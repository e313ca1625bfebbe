// Browser-style Back and Forward within a page.
import { describe, expect, it } from "vitest";
import { recordJump, type PageHistory, noHistory, stepHistory } from "#programs/webview/platform/page-history";

const at = (block: number): { readonly block: number; readonly offset: number } => ({ block, offset: 0 });

describe("page history", () => {
  it("steps back to the origin of each jump, and forward again", () => {
    const two = recordJump(recordJump(noHistory, at(1)), at(5));
    const once = stepHistory(two, "back", at(9));
    expect(once?.to).toEqual(at(5));
    const twice = stepHistory(once?.history ?? noHistory, "back", at(5));
    expect(twice?.to).toEqual(at(1));
    expect(stepHistory(twice?.history ?? noHistory, "back", at(1))).toBeUndefined();
    const forward = stepHistory(twice?.history ?? noHistory, "forward", at(1));
    expect(forward?.to).toEqual(at(5));
    expect(stepHistory(forward?.history ?? noHistory, "forward", at(5))?.to).toEqual(at(9));
  });

  it("reports when Back leaves this panel, even after Back and Forward", () => {
    const inside = recordJump(recordJump(noHistory, at(1), true), at(5));
    const once = stepHistory(inside, "back", at(9));
    expect(once).toMatchObject({ to: at(5), beyond: false });
    const twice = stepHistory(once?.history ?? noHistory, "back", at(5));
    expect(twice).toMatchObject({ to: at(1), beyond: true });
    const again = stepHistory(twice?.history ?? noHistory, "forward", at(1));
    expect(again).toMatchObject({ to: at(5), beyond: false });
    expect(stepHistory(again?.history ?? noHistory, "back", at(5))?.beyond).toBe(true);
    expect(
      recordJump(recordJump(noHistory, at(1), true), at(1)).back,
      "what it was sent to is no second jump",
    ).toHaveLength(1);
  });

  it("clears the forward history on a new jump", () => {
    const back = stepHistory(recordJump(noHistory, at(1)), "back", at(9));
    expect(stepHistory(recordJump(back?.history ?? noHistory, at(1)), "forward", at(3))).toBeUndefined();
  });

  it("merges consecutive jumps from one position, and keeps at most 50 entries", () => {
    expect(recordJump(recordJump(noHistory, at(1)), at(1)).back).toEqual([at(1)]);
    const many = Array.from({ length: 80 }, (_, block) => at(block)).reduce<PageHistory<ReturnType<typeof at>>>(
      (jumps, from) => recordJump(jumps, from),
      noHistory,
    );
    expect(many.back).toHaveLength(50);
    expect(many.back.at(-1)).toEqual(at(79));
  });
});
