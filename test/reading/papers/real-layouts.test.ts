// Layouts taken from published papers: numbering styles, lines that only look like headings, and floats.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { findPaperLocation } from "#reading/papers/references/find-location";
import { findHeadings } from "#reading/papers/structure/headings";
import type { PaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { findLocationMentions, parsePaperLocation } from "#reading/papers/references/location";
import { crossReferenceAt } from "#reading/papers/references/reference";
import { column, ledger } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { textOf } from "#test/support/papers/read-pdf";

const fixture = (name: string): Promise<PaperText> =>
  textOf(readFileSync(join(import.meta.dirname, `../../support/papers/made/${name}.pdf`)));

function lineAt(text: PaperText, name: string): string | undefined {
  const found = findPaperLocation(parsePaperLocation(name) ?? expect.fail(name), {
    outline: [],
    labels: undefined,
    text,
  });
  if (found?.kind !== "height") return undefined;
  return text.lines.find(({ page, top, left }) => page === found.page && top === found.top && left === found.left)
    ?.text;
}

let paper: PaperText;
beforeAll(async () => {
  paper = await textOf(ledger());
});

describe("references in published layouts", () => {
  it("recognises Roman numerals, letters and lists of figures", () => {
    const text = "See §IV.B, §IV.E.1, §3.A, §VI. Table II, Figures 7 and 8, Theorem IV.1 and § Values.";
    expect(findLocationMentions(text).map(({ place }) => place)).toEqual([
      "§IV.B",
      "§IV.E.1",
      "§3.A",
      "§VI",
      "Table II",
      "Figure 7",
      "Figure 8",
      "Theorem IV.1",
    ]);
  });

  it.each([
    ["§II", "II. THE LEDGER"],
    ["§II.B", "B. Corrections"],
    ["§2.B", "B. Corrections"],
    ["Table 1", expect.stringMatching(/^TABLE I\b/)],
    ["§III.B", undefined],
  ])("resolves %s in a paper with Roman numerals", async (name, line) => {
    expect(lineAt(await fixture("roman-sections"), name)).toEqual(line);
  });

  it("resolves lettered subsections in an embedded outline", () => {
    const titles = ["IV. Design", "A. Keys", "B. Joins", "V. Results", "A. Load", "B. Paths"];
    const facts = { outline: titles.map((title) => ({ title, target: title })), labels: undefined, text: paper };
    const targets = ["§IV.B", "§V", "§V.B"].map((name) =>
      findPaperLocation(parsePaperLocation(name) ?? expect.fail(name), facts),
    );
    expect(targets).toMatchObject([{ target: "B. Joins" }, { target: "V. Results" }, { target: "B. Paths" }]);
  });

  it("does not mistake a postal address for a heading", async () => {
    expect(lineAt(await fixture("address-as-heading"), "§2")).toBe("2. Keeping the Ledger");
  });

  it("finds a caption that directly follows a drawing's label", async () => {
    expect(lineAt(await fixture("caption-after-drawing"), "Figure 1")).toBe("Fig. 1. Who keeps the lamp");
  });
});

it("an outline omits dates, labels, list items and bibliography entries", async () => {
  const prose = "The keeper lights the lamp at dusk and writes down the hour in the ledger.";
  const section = (y: number, title: string, ...lines: readonly string[]) => [
    ...column(72, y, [title], 10, "Times-Bold"),
    ...column(72, y - 20, [prose, ...lines, prose]),
  ];
  const page = [
    ...column(250, 760, ["1 January 2004"], 12),
    ...section(720, "1 Introduction", "1. A keeper sends a request to the", "2. The office replies to the keeper"),
    ...column(200, 630, ["2 Reply Immediately"], 7, "Times-Bold"),
    ...section(600, "2 The Ledger"),
    ...section(540, "2.1 2P-Entries"),
    ...section(480, "3 Conclusion"),
    ...column(72, 420, ["References"], 10, "Times-Bold"),
    ...column(72, 400, ["4. KEEPER, A. Lamps"], 10, "Times-Bold"),
  ];
  expect(findHeadings((await textOf(makePdf([page]))).lines).map(({ title }) => title)).toEqual([
    "1 Introduction",
    "2 The Ledger",
    "2.1 2P-Entries",
    "3 Conclusion",
    "References",
  ]);
});

describe("figures in a paper", () => {
  it("bounds the drawing and caption, but not the surrounding text", () => {
    const [{ name, box } = expect.fail("no figure")] = new PassageFinder(paper).floats;
    expect(name).toBe("Figure 8");
    expect([box.left > 300, box.left <= 320, box.top >= 660, box.bottom < 550, box.bottom > 535]).not.toContain(false);
  });

  it("omits the figure from a sentence that flows around it, and finds that sentence again", async () => {
    for (const [text, from, to, sentence] of [
      [paper, "always identifies", "the entry that", "always identifies the entry that"],
      [await fixture("sentence-around-figure"), "which names", "the one that", "which names the one that"],
    ] as const) {
      const passages = new PassageFinder(text);
      const span = { start: text.text.indexOf(from), end: text.text.indexOf(to) + to.length };
      const quote = passages.quote(span);
      expect(passages.plainText(span)).toBe(sentence);
      expect(quote.exact.replaceAll(/\s+/g, " ")).toBe(sentence);
      expect(passages.findOnPage({ ...quote, exact: sentence }, 1)).toEqual(span);
    }
  });

  it("allows quoting the figure's own text", () => {
    const start = paper.text.indexOf("The tower seen");
    expect(new PassageFinder(paper).plainText({ start, end: start + 14 })).toBe("The tower seen");
  });
});

describe("cross-references", () => {
  it.each([
    ["as Fig.\n|2 shows", { kind: "float", name: "Figure 2" }],
    ["in Tab|le IV", { kind: "float", name: "Table 4" }],
    ["others [3, |5–7] agree", { kind: "citation", keys: ["5", "3", "6", "7"] }],
    ["others |[3, 5–7] agree", { kind: "citation", keys: ["3", "5", "6", "7"] }],
    ["others [3, 5–|7] agree", { kind: "citation", keys: ["7", "3", "5", "6"] }],
    ["others [3,\n14, 15|] agree", { kind: "citation", keys: ["15", "3", "14"] }],
    ["(Keeper 2019, 20|21)", { kind: "citation", keys: ["keeper 2021", "keeper 2019"] }],
    ["see [La|m78]", { kind: "citation", keys: ["Lam78"] }],
    ["log[in|dex]", undefined],
    ["log[|1] and", undefined],
    ["reads [1 |2]", undefined],
    ["within [0, |1]", undefined],
    ["see [|4, pp. 10, 12]", { kind: "citation", keys: ["4"] }],
    ["in Sec|tion\n3.", { kind: "section", place: "§3" }],
    ["(§5.|5)", { kind: "section", place: "§5.5" }],
    ["Sections 3 and |4.1 show", { kind: "section", place: "§4.1" }],
    ["Sec|tion 3 of [12]", undefined],
    ["Sec|tion In brief", undefined],
    ["[12] and el|sewhere", undefined],
  ])("detects the reference, if any, at the | in %j", (text, reference) => {
    expect(crossReferenceAt(text.replace("|", ""), text.indexOf("|"))).toEqual(reference);
  });
});
