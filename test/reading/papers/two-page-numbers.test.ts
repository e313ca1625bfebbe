// Proceedings may print their page numbers beside those of the paper.
import { expect, it } from "vitest";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { piece, prose } from "#test/support/papers/pieces";

it("finds a page by either of its printed numbers", () => {
  const pages = [1, 2, 3, 4].map((page) => [
    ...prose(700),
    piece(`${page}`, 300, 60),
    piece(`Tides ${382 + page}`, 54, 30),
  ]);
  const { pageOf } = inferPageLabels(buildPaperText(pages), undefined);
  expect(["3", "385", "390"].map(pageOf)).toEqual([3, 3, undefined]);
});
