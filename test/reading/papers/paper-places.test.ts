// References are resolved in any edition of a paper, through its outline or its printed text.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { findPaperLocation } from "#reading/papers/references/find-location";
import { findHeadings } from "#reading/papers/structure/headings";
import { inferPageLabels, printedPageOffset } from "#reading/papers/structure/page-labels";
import type { PaperText } from "#reading/papers/text/paper-text";
import { findLocationMentions, parsePaperLocation } from "#reading/papers/references/location";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { textOf } from "#test/support/papers/read-pdf";
import { journal, preprint, setPaper } from "#test/support/papers/set-paper";

let printed: PaperText | undefined;
let posted: PaperText | undefined;

beforeAll(async () => {
  [printed, posted] = await Promise.all([
    textOf(makePdf(setPaper(island, journal))),
    textOf(makePdf(setPaper(island, preprint), preprint)),
  ]);
});

/** Returns the text of the line that a reference resolves to. */
function lineAt(text: PaperText | undefined, name: string): string | undefined {
  const place = parsePaperLocation(name);
  const found = text && place && findPaperLocation(place, { outline: [], labels: undefined, text });
  if (found?.kind !== "height") return undefined;
  return found.top === undefined
    ? `page ${found.page}`
    : text?.lines.find(({ page, top }) => page === found.page && top === found.top)?.text;
}

describe("references to locations in a paper", () => {
  it("extracts section, table, figure and page references from a sentence", () => {
    const said = findLocationMentions(
      "It is exact (§2.3, Table 4), see Figure 1 and pp. 133–135; in 1998 section 2 of step 3 had p. 7.",
    );
    expect(said.map(({ place }) => place)).toEqual(["§2.3", "Table 4", "Figure 1", "pp. 133", "p. 7"]);
  });

  it.each([
    ["§2.3", { kind: "section", number: "2.3" }],
    ["§2.3 step 1", { kind: "section", number: "2.3" }],
    ["§ Logical Clocks", { kind: "heading", title: "Logical Clocks" }],
    ["Fig. 2", { kind: "caption", of: "figure", number: "2" }],
    ["Table 4", { kind: "caption", of: "table", number: "4" }],
    ["p. 558", { kind: "page", page: "558" }],
    ["step 3", undefined],
  ])("parses %s", (text, place) => expect(parsePaperLocation(text)).toEqual(place));

  it.each(["printed", "posted"] as const)("resolves sections, captions and headings in the %s edition", (edition) => {
    const text = edition === "printed" ? printed : posted;
    expect(
      ["§1", "§2", "§2.3", "§3", "Figure 1", "Table 4", "§ Related Work", "§ Related Work, rule 2"].map((name) =>
        lineAt(text, name),
      ),
    ).toEqual([
      "1 Introduction",
      "2 The Single Lock",
      "2.3 The Basic Protocol",
      "3 Many Locks",
      "Figure 1: Two offices and the ferry between them.",
      "Table 4: Locks held at noon.",
      "4 Related Work",
      "4 Related Work",
    ]);
    expect(lineAt(text, "§7")).toBeUndefined();
    expect(lineAt(text, "Figure 9")).toBeUndefined();
  });

  it("resolves a printed page number to its PDF page", () => {
    expect(printed && printedPageOffset(printed.lines, printed.pages.length)).toBe(132);
    expect(lineAt(printed, "p. 134")).toBe("page 2");
    expect(lineAt(posted, "p. 2")).toBe("page 2");
  });

  it("resolves a heading that starts in lower case, but not a sentence that does", async () => {
    const text = await textOf(
      readFileSync(join(import.meta.dirname, "../../support/papers/made/lower-case-heading.pdf")),
    );
    expect(lineAt(text, "§2")).toBe("2. eLedger Design");
  });

  it("resolves sections through the embedded outline, if there is one", () => {
    const outline = [
      { title: "2.2 Sequencers", target: "a" },
      { title: "2.3. The Basic Protocol", target: "b" },
      { title: "IV. Related Work", target: "c" },
    ];
    const facts = { outline, labels: undefined, text: { lines: [], pages: [] } };
    const find = (name: string): unknown =>
      findPaperLocation(parsePaperLocation(name) ?? { kind: "page", page: "" }, facts);
    expect([find("§2.3"), find("§4"), find("§5")]).toEqual([
      { kind: "target", target: "b" },
      { kind: "target", target: "c" },
      undefined,
    ]);
  });
});

describe("inferPageLabels", () => {
  const lines = (numbers: readonly (number | undefined)[]): PaperText["lines"] =>
    numbers.map((number, index) => ({
      page: index + 1,
      text: number === undefined ? "A cover" : String(number),
      top: 40,
      left: 300,
      right: 310,
      pieces: [0, 0],
      height: 9,
      font: "foot",
    }));

  it("uses printed page numbers, and gives the cover a Roman numeral", () => {
    const { labelOf: nameOf, pageOf } = inferPageLabels(
      { lines: lines([undefined, 1, 2, 3]), pages: [0, 1, 2, 3] },
      undefined,
    );
    expect([1, 2, 4].map(nameOf)).toEqual(["i", "1", "3"]);
    expect(["i", "1", "3", "9"].map(pageOf)).toEqual([1, 2, 4, undefined]);
    expect(pageOf("0"), "as the release before called the cover").toBe(1);
  });

  it("numbers pages sequentially if the PDF's labels are empty", () => {
    const { labelOf: nameOf, pageOf } = inferPageLabels({ lines: [], pages: [0, 9] }, ["", ""]);
    expect([nameOf(2), pageOf("2")]).toEqual(["2", 2]);
  });
});

describe("findHeadings", () => {
  it.each(["printed", "posted"] as const)("builds the outline of the %s edition", (edition) => {
    const found = findHeadings((edition === "printed" ? printed : posted)?.lines ?? []);
    expect(found.map(({ line, depth }) => `${depth} ${line.text}`)).toEqual([
      "1 1 Introduction",
      "1 2 The Single Lock",
      "2 2.1 Leases",
      "2 2.2 Sequencers",
      "2 2.3 The Basic Protocol",
      "1 3 Many Locks",
      "1 4 Related Work",
    ]);
  });

  it("recognises unnumbered headings by their font", () => {
    const line = (text: string, font: string): PaperText["lines"][number] => ({
      page: 1,
      text,
      top: 0,
      left: 0,
      right: 300,
      pieces: [0, 0],
      height: 10,
      font,
    });
    const titles = ["Introduction", "The Partial Ordering", "Logical Clocks", "Conclusion"];
    const lines = titles.flatMap((title) => [
      line(title, "bold"),
      line("What happened before what is a question of messages, and of nothing else.", "body"),
    ]);
    expect(findHeadings(lines).map(({ line: { text } }) => text)).toEqual(titles);
    expect(findHeadings(lines.filter(({ font }) => font === "body"))).toEqual([]);
  });
});

describe("extracted paper text", () => {
  it("rejoins hyphenated words", () => {
    expect(printed?.text).toContain("Every ferry acknowledges the outstanding requests before");
    expect(printed?.text.replaceAll(/\s+/g, " ")).not.toMatch(/\p{L}- \p{Ll}/u);
  });

  it("maps offsets to text pieces and back", () => {
    const text = printed as PaperText;
    for (let place = 0; place < text.text.length - 1; place += 7) {
      const letter = text.characterAt(place);
      expect(letter && text.offsetOf(letter), text.text.slice(place, place + 20)).toBe(place);
    }
  });
});
