// A paper's details and citations, on layouts taken from published papers.
import { describe, expect, it } from "vitest";
import { attachAccents, findWithDetachedAccents } from "#reading/papers/text/accents";
import { bibliographiesFor, findBibliographies } from "#reading/papers/structure/bibliography";
import { citesPaper, linkInEntry } from "#reading/papers/references/cited-entry";
import { findFloats, floatWithCaptionAt } from "#reading/papers/structure/floats";
import { findHeadings } from "#reading/papers/structure/headings";
import { identifyPaper } from "#reading/papers/identity/identity";
import { buildPaperText } from "#reading/papers/text/paper-text";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { piece, prose, rows, sentence } from "#test/support/papers/pieces";

describe("identifyPaper", () => {
  const title = "The Ledger of the Lighthouse";
  const authors = ["First Author", "Second Author", "Third Author"];
  const noMetadata = { title: "paper.dvi", author: "login" };
  const titlePage = (byline: readonly TextPiece[]): TextPiece[] => [
    piece(title, 150, 740, 18),
    ...byline,
    ...prose(600),
  ];
  const plain = titlePage(rows(710, ["First Author, Second Author and Third Author", "Harbour University"], 12));

  it.each([
    ["commas", rows(710, ["First Author, Second Author, and Third Author", "Harbour University"], 12)],
    ["gaps", authors.map((name, at) => piece(name, 100 + 90 * at, 710, 12, at === 2))],
    [
      "footnote marks",
      authors.flatMap((name, at) => [
        piece(name, 100 + 72 * at, 710, 12, false),
        piece("a", 166 + 72 * at, 715, 7, at === 2),
      ]),
    ],
    [
      "the wide word gaps of a scan",
      "FIRST AUTHOR AND SECOND AUTHOR AND THIRD AUTHOR"
        .split(" ")
        .map((word, at) => piece(word, 60 + 45 * at, 710, 12, at === 7)),
    ],
    ["a line break in a name", rows(710, ["First Author, Second Author, Third", "Author"], 12)],
    ["IEEE grades", rows(710, ["First Author, Member, IEEE, Second Author, Fellow, IEEE, and Third Author"], 12)],
  ])("reads a byline with %s", (_, byline) => {
    expect(identifyPaper([titlePage(byline)], noMetadata)).toEqual({ title, authors });
  });

  it.each([
    [["The Ledger of", ". the Lighthouse"], title],
    [["' The Ledger · of", "the Lighthouse ,"], title],
    [["Ledgers & Lamps - a", "Study of .NET"], "Ledgers & Lamps - a Study of .NET"],
  ])("drops the specks of a scan from the title %j, and nothing else", (lines, expected) => {
    const page = [...lines.map((line, at) => piece(line, 150, 762 - 22 * at, 18)), ...plain.slice(1)];
    expect(identifyPaper([page], noMetadata).title).toBe(expected);
  });

  it("reads past a cover sheet, and takes the DOI from it", () => {
    const cover = [
      piece("RESEARCH-ARTICLE", 54, 740, 20),
      ...rows(700, ["Harbour Press", "Latest updates: https://dl.acm.org/doi/10.1145/1234.5678"]),
    ];
    expect(identifyPaper([cover, plain], noMetadata)).toEqual({
      title,
      authors,
      link: "https://doi.org/10.1145/1234.5678",
    });
  });

  it("takes no link from a template's placeholder", () => {
    const footer = piece("https://doi.org/10.1145/(to be assigned)", 54, 80, 8);
    expect(identifyPaper([[...plain, footer]], noMetadata).link).toBeUndefined();
  });

  it("takes the year and venue from the publisher's notice, but not from running text", () => {
    const withLine = (text: string) => identifyPaper([[...plain, piece(text, 54, 80, 8)]], noMetadata);
    expect(withLine("SOSP’03, October 19–22, 2003, Bolton Landing")).toMatchObject({ year: 2003, venue: "SOSP 2003" });
    expect(withLine("as we showed at OSDI 2004, in March 2004")).toEqual({ title, authors });
  });

  it("ignores a watermark", () => {
    const stamp = piece("Draft Copy", 200, 500, 40);
    expect(identifyPaper([[...plain, stamp], [stamp]], noMetadata)).toEqual({ title, authors });
  });

  it("falls back to plausible metadata if the page has no text", () => {
    expect(identifyPaper([], { title, author: authors.join(", ") })).toEqual({ title, authors });
    expect(identifyPaper([], { title: "Microsoft Word - draft3.doc", author: "login" })).toEqual({
      title: "",
      authors: [],
    });
  });
});

describe("bibliographies", () => {
  const heading = (text: string, y: number): TextPiece => piece(text, 54, y, 13);
  const { lines } = buildPaperText([
    [
      heading("1 Introduction", 740),
      ...prose(720),
      piece("[2] argues otherwise.", 54, 590),
      heading("2 Design", 560),
      ...prose(540),
    ],
    [
      heading("3 Results", 760),
      heading("References", 740),
      ...rows(720, ["[1] U. H¨olzle. Right. http://example.org/a-", "b/c.html, 2001.", "[2] E. Right. Also right."]),
    ],
    [heading("A Proofs", 740), ...prose(720)],
    [
      heading("Errata", 740),
      ...rows(720, ["We forgot [1]."]),
      heading("References", 690),
      ...rows(670, ["[1] F. Erratum."]),
    ],
  ]);
  const cited = (page: number, key: string): readonly string[] =>
    bibliographiesFor(findBibliographies(lines), { page, piece: 1 }).flatMap(
      ({ entries }) => entries.get(key)?.text ?? [],
    );
  const first = "[1] U. Hölzle. Right. http://example.org/a-b/c.html, 2001.";

  it("resolves a citation in the bibliography that follows it", () => {
    expect([cited(1, "1"), cited(1, "2"), cited(1, "3")]).toEqual([[first], ["[2] E. Right. Also right."], []]);
    expect([cited(4, "1"), cited(4, "2")]).toEqual([["[1] F. Erratum."], []]);
  });

  it("offers both entries for a citation between two bibliographies", () => {
    expect(cited(3, "1")).toEqual([first, "[1] F. Erratum."]);
  });

  it("lists the references once in the outline", () => {
    expect(findHeadings(lines).filter(({ title }) => title === "References")).toHaveLength(1);
  });

  it("does not take a table of contents for a bibliography", () => {
    const contents = rows(740, ["References", "1. Introduction", sentence, "2. Design"]);
    expect(findBibliographies(buildPaperText([contents]).lines)).toEqual([]);
  });

  it.each([
    [first, "http://example.org/a-b/c.html"],
    ["[3] A title. doi:10.1145/12.34.", "https://doi.org/10.1145/12.34"],
    ["[4] A title. arXiv:2104.01234, 2021.", "https://arxiv.org/abs/2104.01234"],
    ["[5] A title. 2021.", undefined],
  ])("finds the link in %s", (entry, link) => expect(linkInEntry(entry)).toBe(link));

  it.each([
    ["[7] LAMPORT, L. Paxos made simple. SIGACT News, 2001.", true],
    ["[7] L. Lamport, “Paxos Made Simple,” 2001.", true],
    ["[7] L. Lamport. Paxos made simple, fast and Byzantine. 2002.", false],
    ["[7] L. Lamport. Paxos made simple again. 2002.", false],
    ["[7] A. Other. Paxos made simple. 2001.", false],
  ])("decides whether %s cites Paxos Made Simple", (entry, expected) => {
    expect(citesPaper(entry, { title: "Paxos Made Simple", authors: ["Leslie Lamport"] })).toBe(expected);
  });
});

it("attaches TeX's accents, and finds their spellings with or without an accent in the query", () => {
  expect(attachAccents("H¨olzle, L ´eon, Pregui¸ca, Amazon´s `own'")).toBe("Hölzle, Léon, Preguiça, Amazon´s `own'");
  for (const query of ["Hölzle", "holzle"])
    expect(findWithDetachedAccents(query, "U. H¨olzle, Holzle".normalize("NFKC"))).toEqual([{ index: 3, length: 8 }]);
});

it("crops a figure without its neighbour in the other column", () => {
  const page = [
    piece("Figure 3: On the left.", 54, 660, 9),
    ...prose(630),
    piece("an axis", 330, 700, 7),
    piece("Figure 4: On the right.", 320, 560, 9),
    ...prose(530, 320),
  ];
  const [left, right] = findFloats(buildPaperText([page, [...prose(740), ...prose(740, 320)]]).lines);
  expect(left?.box.right).toBeLessThanOrEqual(right?.box.left ?? NaN);
});

it("does not take a row of a table for a caption", () => {
  const table = [piece("Table 1: Usage by kind.", 54, 660, 9), piece("Table 46.88 29.68 49.61 33.07", 54, 630, 9)];
  const floats = findFloats(
    buildPaperText([
      [...table, ...prose(590)],
      [...prose(740), ...prose(740, 320)],
    ]).lines,
  );
  expect(floats.map(({ name }) => name)).toEqual(["Table 1"]);
});

it("takes a link to a caption for one to its figure, but not a link to the column beside it or the text below", () => {
  const page = [...prose(740), ...prose(640), piece("Figure 4: On the right.", 320, 560, 9), ...prose(530, 320)];
  const floats = findFloats(buildPaperText([page, [...prose(740), ...prose(740, 320)]]).lines);
  const nameAt = (left: number, top?: number) => floatWithCaptionAt(floats, { page: 1, left, top })?.name;
  expect([nameAt(360, 572), nameAt(0, 572)]).toEqual([floats[0]!.name, floats[0]!.name]);
  expect([nameAt(54, 572), nameAt(320, 540), nameAt(320)]).toEqual([undefined, undefined, undefined]);
});

it("crops a table that is captioned below it apart from the figure underneath", () => {
  const captions = [piece("Table 1: The upper one.", 54, 520, 9), piece("Figure 2: The lower one.", 54, 400, 9)];
  const page = [...prose(740), ...captions, ...prose(370), ...[740, 620, 500, 380].flatMap((y) => prose(y, 320))];
  const [upper, lower] = findFloats(buildPaperText([page, [...prose(740), ...prose(740, 320)]]).lines);
  expect(upper?.box.bottom).toBeGreaterThan(510);
  expect(lower?.box.top).toBeLessThanOrEqual(upper?.box.bottom ?? NaN);
});
