// The first look at a paper, on a generated PDF and on layouts taken from published papers.
import { describe, expect, it } from "vitest";
import { findWithDetachedAccents } from "#reading/papers/text/accents";
import { titleInEntry } from "#reading/papers/references/cited-entry";
import { findPaperLocation } from "#reading/papers/references/find-location";
import { firstLook, mostCited } from "#reading/papers/plans/first-look";
import { guidesByReference } from "#reading/papers/references/cited-guides";
import { identifyPaper } from "#reading/papers/identity/identity";
import { headingIn } from "#reading/papers/structure/headings";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { findMentions } from "#reading/papers/references/mentions";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { anchorPlan, findSections, isInRange } from "#reading/papers/plans/plan-anchors";
import { publicationIn } from "#reading/papers/identity/publication";
import { crossReferenceAt } from "#reading/papers/references/reference";
import { suggestPlan } from "#reading/papers/plans/suggested-plan";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { column } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { piece, prose, rows, sentence } from "#test/support/papers/pieces";
import { textOf } from "#test/support/papers/read-pdf";
import { slipway, slipwayAbstract } from "#test/support/papers/slipway";

const lookAt = (...pages: readonly (readonly TextPiece[])[]) => firstLook(buildPaperText(pages));
const heading = (text: string, y: number): TextPiece => piece(text, 54, y, 12);

it("quotes a paper's claims, places its figures and ranks its references", async () => {
  const paper = await textOf(slipway());
  const look = firstLook(paper);
  expect(look.abstract).toBe(slipwayAbstract);
  expect(look.contributions?.items).toEqual([
    "A relay that keeps a new owner up to date without adding to the latency of a write (Section 2).",
    "A comparison with two earlier methods, on three workloads that we took from production.",
  ]);
  expect(look.conclusion?.text).toBe("A shard can move without a pause.");
  expect(look.figures).toMatchObject([
    { caption: "Writes are relayed during the copy.", section: { label: "§2" }, isEvidence: false },
    { caption: "Write latency while a shard moves.", section: { label: "§3" }, isEvidence: true },
  ]);
  const { figures } = findMentions(new PassageFinder(paper));
  const mentioned = findSections(paper.lines).map((section) =>
    [...new Set(figures.filter(({ line }) => isInRange(line, section)).map(({ target }) => target.number))].join(),
  );
  expect(mentioned).toEqual(["", "", "1", "2,1", "", ""]);
  const [first, second] = look.references;
  expect(first).toMatchObject({
    title: "Freeze and copy",
    link: "https://example.org/freeze",
    citations: { length: 3 },
  });
  expect(first?.citations[1]?.sentence).toMatch(/^Our baseline .* drain\.$/);
  expect(second?.label).toBe("[2]");
  // Two or three citations say little.
  expect(mostCited(look)).toEqual([]);
  expect(publicationIn(paper.lines)).toEqual({ venue: "PVLDB", year: 2020 });
});

it("finds nothing in a scan or in plain prose", () => {
  for (const page of [[], prose(700)]) expect(lookAt(page)).toEqual({ abstract: "", figures: [], references: [] });
});

it("takes the block between the byline and the keywords for the abstract", () => {
  const page = [
    piece("Lamps", 54, 740, 18),
    piece("First Author", 54, 715),
    ...rows(690, [sentence, sentence, sentence, "General Terms: Algorithms"], 9),
    heading("1 Introduction", 600),
    ...prose(580),
  ];
  expect(lookAt(page).abstract).toBe([sentence, sentence, sentence].join(" "));
});

it.each([
  ["The contribution of the network to latency is small.", undefined],
  ["We make the following contributions:", undefined],
  ["Our main contribution is a lamp. The rest of this paper is dull.", ["Our main contribution is a lamp."]],
  [
    "We make two contributions. First, a lamp. Second, a log. Finally, it ends.",
    ["First, a lamp.", "Second, a log. Finally, it ends."],
  ],
])("quotes only stated contributions: %s", (statement, items) => {
  const page = [heading("1 Introduction", 740), piece(statement, 54, 720), heading("2 Design", 690), ...prose(670)];
  expect(lookAt(page).contributions?.items).toEqual(items);
});

describe("a figure's area", () => {
  const text = (y: number): TextPiece[] => [...prose(y), ...prose(y, 320)];
  const figuresOn = (...page: readonly TextPiece[]) => lookAt(page, text(740)).figures;

  it("is the whole row where captions share one, and never the row below", () => {
    const [left, middle, right, below] = figuresOn(
      piece("Figure 9: On the left.", 90, 652, 9),
      piece("Figure 10: In the middle.", 265, 648, 9),
      piece("Figure 11: On the right.", 450, 650, 9),
      piece("Figure 12: Underneath.", 270, 520, 9),
      ...text(490),
    );
    expect([left?.box, right?.box]).toEqual(Array(2).fill(middle?.box));
    expect(middle?.box.top).toBeGreaterThan(740);
    expect(middle?.box.bottom).toBeGreaterThan(635);
    expect([middle?.sharesRow, below?.sharesRow]).toEqual([true, false]);
    expect(below?.box.top).toBeLessThan(650);
  });

  it("is found under a subcaption, but not at a sentence about a subfigure", () => {
    const found = figuresOn(
      ...rows(660, ["(a) Read latency", "Figure 5: Reads."]),
      ...text(620),
      piece("Figure 1.b shows a lamp.", 54, 400),
    );
    expect(found.map(({ name }) => name)).toEqual(["Figure 5"]);
  });

  it("is not cut at the gutter when a row is divided elsewhere", () => {
    const [wide, narrow] = figuresOn(
      piece("Figure 1: Wide.", 200, 650, 9),
      piece("Figure 2: Narrow.", 470, 650, 9),
      ...text(620),
    );
    expect(wide).toMatchObject({ box: narrow?.box, sharesRow: true });
  });

  it("lies below an algorithm's caption, and ends before the next figure", () => {
    const code = rows(726, ["1: light the lamp", "2: note the hour", "3: wait", "4: repeat"], 9, 60);
    const [algorithm, figure] = figuresOn(
      piece("Algorithm 1 Keeping watch", 54, 740, 9),
      ...code,
      piece("Figure 1: The tower.", 54, 560, 9),
      ...prose(740, 320),
      ...text(530),
    );
    expect(algorithm).toMatchObject({ name: "Algorithm 1", caption: "Keeping watch", labels: { length: 4 } });
    expect(figure?.box.top).toBeLessThanOrEqual(algorithm!.box.bottom);
    expect(crossReferenceAt("See Algorithm 1.", 6)).toEqual({ kind: "float", name: "Algorithm 1" });
  });
});

describe("a reference", () => {
  it.each([
    ["https://example.co", "m/lamp.", "https://example.com/lamp"],
    ["https://example.org/li", "ghthouse, 2020.", "https://example.org/lighthouse"],
    ["https://example.org/lamp.", "Accessed in May.", "https://example.org/lamp"],
    ["https://example.org/lamp,", "39.html.", "https://example.org/lamp,39.html"],
    ["doi:10.1145/12.", "345678", "https://doi.org/10.1145/12.345678"],
    ["https://example.org/lamp", "room notes.html.", undefined],
  ])("has a whole link or none: %s, then %s", (first, second, link) => {
    const page = [heading("References", 740), ...rows(720, [`[1] Lamps. ${first}`, second, "[2] Tides."])];
    expect(lookAt(page).references[0]).toMatchObject({ link });
  });

  it("uses the PDF's own link", async () => {
    const to = "https://example.org/lamp_room_notes.html";
    const page = column(54, 740, [
      "References",
      "[1] Lamps. https://example.org/lamp",
      "room notes.html.",
      "[2] Tides.",
    ]);
    const paper = await textOf(makePdf([page], { links: [{ page: 1, box: [100, 725, 200, 737], to }] }));
    expect(firstLook(paper).references.map(({ link }) => link)).toEqual([to, undefined]);
  });

  it("is found by a named key in a list without a title", () => {
    const list = ["AB+97", "CD98", "EF99", "GH00"].map((key) => `[${key}] F. Author. Lamps.`);
    const look = lookAt(rows(740, ["Lamps [AB+97, CD98] are bright [AB + 97]."]), rows(740, list));
    expect(look.references[0]).toMatchObject({ label: "[AB+97]", mentions: 2 });
  });

  it("counts as mentioned where the paper names its system, and is not among the most cited if it is a web page", () => {
    const text = [
      ...Array<string>(5).fill("The manual [1] says so."),
      "Spanner [2] waits.",
      ...["commits", "replies", "rests"].map((verb) => `Then Spanner ${verb}.`),
    ];
    const look = lookAt(
      [...prose(740), ...rows(600, text)],
      rows(740, [
        "References",
        "[1] Lamp Company. The manual. https://example.org/lamps, 2020.",
        "[2] J. Corbett. Spanner: Google's globally-distributed database. In OSDI, 2012.",
        "[3] F. Author. Tides. 2019.",
      ]),
    );
    expect(mostCited(look).map(({ label, mentions }) => [label, mentions])).toEqual([["[2]", 4]]);
    const guided = [
      { title: "Spanner: Google's Globally-Distributed Database", authors: ["J. Corbett"], name: "Spanner" },
    ];
    const namesake = { title: "Spanner: Google's Other Database", authors: ["A. Nobody"], name: "Other" };
    expect([...guidesByReference(look.references, [namesake, ...guided]).values()]).toEqual(guided);
  });

  it("is never titled with the end of its list of authors", () =>
    expect(titleInEntry("[4] A. Lamp, B. Tide Jr, et al., and K. Lamps at dusk. 2019.")).not.toMatch(/^, and/));

  it.each(["// returns [2,3]", "sum([2,3])", "has value [2,3]", "q.items[2]"])("is not read into %s", (text) =>
    expect(crossReferenceAt(text, text.indexOf("2"))).toBeUndefined(),
  );

  it("is counted by author and year, and continues in the next column", () => {
    const { references } = lookAt(
      rows(740, ["Lamps (First et al., 2019; Second & Third, 2018) are bright, as First", "et al. (2019) show."]),
      [
        heading("References", 100),
        piece("First, A., Other, B., et al. Lamps without", 54, 80),
        piece("keepers. In Lights, 2019.", 330, 740),
        piece("Second, C. and Third, D. Tide tables.", 320, 720),
        piece("Harbour Office, 2018.", 330, 708),
      ],
    );
    expect(references.map(({ label, title, citations }) => [label, title, citations.length])).toEqual([
      ["First 2019", "Lamps without keepers", 2],
      ["Second 2018", "Tide tables", 1],
    ]);
  });

  it("keeps a surname's particle, and ends before the date of receipt", () => {
    const { references } = lookAt(rows(740, ["Lamps (De Prisco et al., 1997) are bright."]), [
      heading("References", 300),
      piece("De Prisco, R. and Other, B. Lamps revisited. In Lights, 1997.", 54, 280),
      piece("Second, C. Tide tables. Harbour Office, 2018.", 54, 260),
      piece("Received January 1990; Accepted March 1998", 54, 230),
    ]);
    expect(references.map(({ label, citations }) => `${label} ${citations.length}`)).toEqual([
      "De Prisco 1997 1",
      "Second 2018 0",
    ]);
  });

  it.each([
    "[1] First A. Author and Second Author. 2019. Lamps: a survey. In Lights.",
    "[1] AUTHOR, F. A., AND AUTHOR, S. Lamps: a survey. In Lights (2019).",
    "[1] F. Author and S. Author, “Lamps: a survey,” in Lights, 2019.",
    "[1] F. Author and S. Author, Lamps: a survey. Harbour Press, 2019.",
    "1. Author, F.A., Author, S.: Lamps: a survey. In: Lights (2019)",
    "[1] Lamps: a survey. https://example.org.",
  ])("has its title recognised in %s", (entry) => expect(titleInEntry(entry)).toBe("Lamps: a survey"));
});

it("joins and finds the letter-spaced words of a scan, and still anchors a plan that was stored with them", () => {
  const spaced = "t h e k e e p e r l i g h t s , then w r i t e s down";
  const { lines } = buildPaperText([
    [heading("1 Lamps", 760), ...prose(740), heading("2 THE L I G H T S", 600), piece(spaced, 54, 580)],
  ]);
  expect(lines.at(-1)?.text).toBe("the keeper lights, then writes down");
  expect(suggestPlan(lines)[1]?.title).toBe("The lights");
  expect(anchorPlan([{ number: "2", title: "The l i g h t s" }], lines)[0]?.start).toBe(11);
  expect(findWithDetachedAccents("keeper lights", spaced)).toEqual([{ index: 6, length: 23 }]);
  expect(findWithDetachedAccents("therein", "the rein")).toEqual([]);
});

it("takes no line of a bold abstract for a heading, and locates a heading that runs into its text", () => {
  const sections = ["Introduction", "Lamps", "Conclusion"].flatMap((title, at) => [
    heading(title, 640 - 170 * at),
    ...prose(620 - 170 * at),
  ]);
  const runIn = piece("3.3.2 Long Ledgers As the years went by, the keepers wrote more and", 54, 100);
  const text = buildPaperText([
    [...rows(740, ["The keeping of lamps is", "examined here, and", "found wanting."], 12), ...sections, runIn],
  ]);
  expect(findSections(text.lines).map(({ title }) => title)).toEqual(["Introduction", "Lamps", "Conclusion"]);
  expect(
    findPaperLocation({ kind: "section", number: "3.3.2" }, { outline: [], labels: undefined, text }),
  ).toMatchObject({ top: 110 });
});

it("quotes a word that a page break hyphenates", () => {
  const passages = new PassageFinder(
    buildPaperText([[piece("High through-", 54, 60)], [piece("put matters.", 54, 740)]]),
  );
  expect(passages.plainText({ start: 0, end: passages.paper.text.length })).toBe("High throughput matters.");
});

it("reads the venue, year and link on a USENIX cover", () => {
  const link = "https://www.usenix.org/conference/lamps20/presentation/author";
  const cover = rows(400, [
    "This paper is included in the Proceedings of the",
    "14th USENIX Symposium on Lamps",
    "November 4–6, 2020",
    link,
  ]);
  expect(publicationIn(buildPaperText([cover]).lines)).toEqual({
    venue: "14th USENIX Symposium on Lamps",
    year: 2020,
    link,
  });
});

const nsdi = "USENIX Symposium on Networked Systems Design and Implementation";
const osdi = "USENIX Symposium on Operating Systems Design and Implementation";
const stamp = "arXiv:2311.04934v2 [cs.CL] 25 Apr 2024";
it.each([
  ["", "USENIX Association 2022 USENIX Annual Technical Conference 557", 2022, "USENIX Annual Technical Conference"],
  ["", `650 19th ${nsdi} USENIX Association`, 2022, nsdi],
  ["", `USENIX Association 13th ${osdi} 1`, 2018, osdi],
  ["", `USENIX Association 18th ${osdi} 649`, 2024, osdi],
  ["", "EuroSys ’22, April 5–8, 2022, Rennes, France", 2022, "EuroSys 2022"],
  [stamp, "2", 2024, "arXiv"],
  [stamp, "EuroSys ’22, April 5–8, 2022, Rennes, France", 2022, "EuroSys 2022"],
  [`We spoke at the 9th ${nsdi}.`, "2", undefined, undefined],
])("reads a year and a venue from “%s” on the title page and the footer “%s”", (inside, footer, year, venue) => {
  const front = [
    piece("The Keepers of Lamps", 54, 740, 18),
    ...prose(700),
    { ...piece(inside, 54, 650), rotated: inside === stamp },
    ...prose(300),
  ];
  const second = [...prose(690), piece(footer, 54, 40, 8)];
  const found = identifyPaper([front, second], { title: "", author: "" });
  expect([found.year, found.venue]).toEqual([year, venue]);
});

it("a run-in heading ends where its font does", () => {
  const title = { ...piece("3.2.1 The Order of Lamps ", 54, 500, 10, false), font: "italic" };
  const { lines } = buildPaperText([[...prose(640), title, piece("Lighting could begin at dusk", 160, 500)]]);
  expect(headingIn(lines, lines.at(-1)!)).toBe("3.2.1 The Order of Lamps");
});
