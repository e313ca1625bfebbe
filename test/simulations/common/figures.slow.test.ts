// Each simulated value is within its stated tolerance of the published value.
import { describe, expect, it } from "vitest";
import { isWithin } from "../published-figures/figure";
import { figures } from "../published-figures/index";
import { testedRows } from "../selection";

describe.each(testedRows(Object.entries(figures)))("published figures for %s", (_, all) => {
  it.each(all.map((figure) => [figure.what, figure] as const))("%s", (__, figure) => {
    const ours = figure.ours();
    expect({ ours, published: figure.published, isWithin: isWithin(figure, ours) }).toMatchObject({ isWithin: true });
  });
});
