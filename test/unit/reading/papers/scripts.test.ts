// Superscripts and subscripts survive in a quotation, and the passage is still found by the text that the PDF yields.
import { expect, it } from "vitest";
import { citedQuote } from "../../../../src/reading/notes/note";
import { PassageFinder } from "../../../../src/reading/papers/passages";
import { textWithScripts } from "../../../../src/reading/papers/scripts";
import { textOf } from "../../../papers/read-pdf";
import { paperWithScripts } from "../../../papers/scripts";

it.each([
  ["there are 2^{|C|} choices", "there are 2^(|C|) choices"],
  ["it takes O(n^{14}) time", "it takes O(n¹⁴) time"],
  ["about 10^{-3} of them", "about 10⁻³ of them"],
  ["then T_{1} follows T_{j} at once", "then T₁ follows T_j at once"],
  ["in round r_{k+1} it stops", "in round r_(k+1) it stops"],
  ["on the 2^{nd} day", "on the 2nd day"],
  ["the C~{OBRA} verifier", "the COBRA verifier"],
])("quotes %s as %s", async (source, quotation) => {
  const passages = new PassageFinder(await textOf(paperWithScripts(source)));
  const { text } = passages.paper;
  const span = { start: text.indexOf(source.split(" ")[0]!, text.indexOf("Hence")), end: text.indexOf(" here.") };
  expect(textWithScripts(passages, span)).toBe(quotation);
  // Anchors hold this text, and so it must stay as earlier releases extracted it.
  const { exact: printed, ...around } = passages.quote(span);
  expect(printed).toBe(source.replaceAll(/[\^_~{}]/g, ""));
  const stored = [
    { reading: "", page: "1", quotation: printed, around },
    { reading: "", page: "1", quotation, around: { ...around, printed } },
  ];
  expect(stored.map((citation) => passages.findOnPage(citedQuote(citation), 1))).toEqual([span, span]);
});
