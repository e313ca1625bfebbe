// Finding remarks in a paper, and reporting those that have no single place in it.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { anchorProblems } from "#reading/guide-check/remark-anchors";
import { SourcePaper } from "#reading/guide-check/source-paper";
import { locateRemarks } from "#reading/remarks/locate-remarks";
import { ownRemarksOf } from "#reading/remarks/remarks-problems";
import { piece, prose, rows, sentence } from "#test/support/papers/pieces";
import { annotated, remarkOn } from "./annotated";

const paper = new SourcePaper({
  labels: [],
  pages: [
    [
      piece("1 Introduction", 54, 720, 13),
      ...prose(700),
      ...rows(580, [
        "Every harbour has a clock that nobody is allowed to recon-",
        "figure, as rule PC l demands [12] of all ports.",
      ]),
      piece("2 Leases", 54, 530, 13),
      ...prose(510),
      ...rows(390, ["A lease is a lock that expires, and so a keeper who wants to"]),
      ...rows(80, ["1 A footnote about the stay of the ferry."], 7),
    ],
    [...rows(720, ["remain in charge must renew it before the ferry comes in."]), ...prose(708)],
  ],
});

const locate = (quotation: string) => locateRemarks(annotated(`## §2\n\n${remarkOn(quotation)}`), paper.passages);
const wordsOf = (quotation: string) =>
  locate(quotation)[0]?.fragments.map((found) => found && paper.passages.plainText(found.span));

it.each([
  ["a hyphen", "allowed to reconfigure", ["allowed to reconfigure"]],
  ["a scan's spelling", "rule PC1 demands", ["rule PC l demands"]],
  ["a citation", "demands of all ports", ["demands [12] of all ports"]],
  ["a footnote and a page break", "wants to remain in charge", ["wants to remain in charge"]],
  ["the words of a footnote", "A footnote about", ["A footnote about"]],
  ["a link within the opening words", "A [lease](watch:x) is", ["A", "lease", "is"]],
  ["a later fragment that is absent", "A lease is … no such words … renew it", ["A lease is", undefined, "renew it"]],
])("copes with %s", (_, quotation, words) => {
  expect(wordsOf(quotation)).toEqual(words);
});

it("prefers the running text to a footnote that interrupts the passage", () => {
  const [found] = locate("A lease is … the ferry");
  expect([found?.firstLine, found?.lastLine].map((line) => paper.lines[line!]?.text.slice(0, 7))).toEqual([
    "A lease",
    "remain ",
  ]);
});

it.each([sentence, "words of another edition … A lease is"])("never guesses at %j", (quotation) => {
  expect(locate(quotation)).toEqual([]);
});

it.each([
  [["A lease is … expires", "must renew it"], []],
  [["No such words"], [/^5: “No such words” is not in the paper/]],
  [["The keeper lights"], [/^5: .* occurs 30 times \(p\. 1 and p\. 2\)/]],
  [["must renew it … A lease is"], [/^5: “A lease is” is in the paper, but not within a page after/]],
  [["Every harbour"], [/^5: This passage is in §1 Introduction, outside/]],
  [["must renew it", "A lease is"], [/^11: .* comes before the one on line 5/]],
  [["A lease is … comes in", "must renew it"], [/^11: .* overlaps the one on line 5/]],
])("checks the anchors %j", (quotations, messages) => {
  const { season, session } = annotated(`## §2\n\n${quotations.map((each) => remarkOn(each)).join("")}`);
  const [own] = ownRemarksOf(season, session, knownLabs);
  expect(anchorProblems(own!, own!.reading, paper).map(({ line, message }) => `${line + 1}: ${message}`)).toEqual(
    messages.map((message) => expect.stringMatching(message)),
  );
});
