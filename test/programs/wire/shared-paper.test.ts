// A PDF has one shared copy, so that withdrawing it leaves none behind.
import { expect, it } from "vitest";
import { type SharedPaper, sharedPaperId } from "#programs/wire/shared-paper";

const paperAt = (pdf: string) => ({ id: "tides", title: "Tides", pdf }) as SharedPaper;

it.each([
  ["c:\\papers\\tides.pdf", "C:\\Papers\\tides.pdf", "tides"],
  ["c:\\papers\\tides.pdf", "D:\\papers\\tides.pdf", "tides-2"],
  ["/papers/tides.pdf", "/Papers/tides.pdf", "tides-2"],
])("after sharing %s, shares %s as %s", (first, second, id) => {
  expect(sharedPaperId(paperAt(second), [paperAt(first)])).toBe(id);
});
