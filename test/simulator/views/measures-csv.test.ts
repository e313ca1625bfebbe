// A simulation chooses the headings of its measures, and a spreadsheet must show them as text.
import { expect, it } from "vitest";
import { formatCsv } from "#base/csv";

it("keeps a heading from being a formula, and leaves signed values alone", () => {
  expect(formatCsv([["=A1", "@SUM(A1) (ms)", "+5%", "-1e-7", -3]])).toBe("'=A1,'@SUM(A1) (ms),+5%,-1e-7,-3\r\n");
});
