// Plants mistakes in a correct guide, and checks it against the text of a generated PDF.
import { getDocument } from "pdfjs-dist/legacy/build/pdf.mjs";
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { checkGuide, summariseCheck } from "#reading/guide-check/check-guide";
import { findDrawingLabels } from "#reading/guide-check/drawing-labels";
import { findQuantities } from "#reading/guide-check/quantities";
import { QuotationFinder } from "#reading/papers/quotations/quotations";
import { SourcePaper } from "#reading/guide-check/source-paper";
import { renderPage } from "#reading/page/page";
import { parseSession } from "#reading/session/parse-session";
import { readSeason } from "#reading/season/read-season";
import { readPaperContent } from "#programs/wire/paper-content";
import { ferryGuide, ferryPdf, ferryTitle } from "#test/support/papers/ferry";
import { preprint } from "#test/support/papers/set-paper";

const read = async (pdf: Buffer) =>
  new SourcePaper(await readPaperContent(await getDocument({ data: new Uint8Array(pdf), verbosity: 0 }).promise));
const ferry = await read(ferryPdf());

const check = (source: string, paper = ferry) =>
  checkGuide(source, parseSession(source, "1-ferry.md", knownLabs).session, new Map([["ferry", paper]]), knownLabs);
const messages = (source: string) => check(source).problems.map(({ severity, message }) => `${severity}: ${message}`);

describe("the guide check", () => {
  it("passes a correct guide in two editions, and says what it looked up", async () => {
    expect(check(ferryGuide, await read(ferryPdf(preprint))).problems).toEqual([]);
    expect(summariseCheck(check(ferryGuide))).toBe(
      "0 errors, 0 warnings. Looked up 5 references, 2 quotations, 4 numbers, 0 years and 4 plan steps. This check does not prove the explanations right, and cannot notice a reversed claim.",
    );
  });

  it("takes a cue's headline for the guide's own words, and any other block quote for the paper's", () => {
    const words = "Oslo asks all the others to vote";
    expect(messages(`${ferryGuide}\n> [${words}](lab:paxos/one-leader "from: 0")\n`)).toEqual([]);
    expect(messages(`${ferryGuide}\n> ${words} (§2.1)\n`)).toEqual([expect.stringMatching(/^error: The quotation/)]);
  });

  it.each([
    ["entry” (§2.1)", "entry” (§2.7)", /^error: §2.7 was not found/],
    ["entry” (§2.1)", "entry” (§3)", /^warning: .* not found in §3. It first appears in §2.1 Sealing/],
    ["32 ms (§3)", "32 ms (§1)", /^warning: “32 ms” was not found in §1/],
    ["(Figure 1)", "(Figure 2)", /^error: Figure 2 was not found/],
    ["figure: Figure 1", "figure: Table 1", /^error: Table 1 was not found/],
    ["never accepts", "rarely accepts", /^error: The quotation/],
    ["never accepts", "accepts", /^error: The quotation/],
    ["matters more", "matters less", /^error: The quotation/],
    ["64 MB", "128 MB", /^warning: “128 MB” was not found/],
    ["64 MB", "64 GB", /^warning: “64 GB” was not found/],
    ["64 MB", "32 MB", /^warning: “32 MB” was not found/],
    ["64 MB", "17 entries", /^warning: “17” was not found/],
    ["12 s", "five seconds", /^warning: “five seconds” was not found/],
    ["about 1,800", "1,800", /^warning: “1,800” was not found/],
    ["about 1,800", "about 2,500", /^warning: “2,500” was not found/],
    ["§3 Evaluation", "§5 Evaluation", /^error: .* is §3 Evaluation/],
    ["      - skim:", '      - read: "§2.2 Recovery"\n      - skim:', /^error: “§2.2 Recovery” was not found/],
    ['      - skim: "§3 Evaluation"\n', "", /^warning: The plan leaves out §3 Evaluation\./],
    ["12 s (§2.1).", "12 s. An entry holds 64 MB.", /^warning: “64 MB” was not found in §2.1, which has “64 KB”/],
    ["12 s (§2.1).", "32 ms.", /^warning: “32 ms” was not found in §2.1. It first appears in §3/],
    ["figure: Figure 1", 'table: ["Of | Time", "Lease | 32 ms"]\n    caption: "From §2.1."', /“32 ms” .* in §2.1/],
  ])("catches %j changed to %j", (right, wrong, message) => {
    expect(messages(ferryGuide.replace(right, wrong))).toEqual([expect.stringMatching(message)]);
  });

  it.each([
    ["“[A] sealed segment … accepts another entry” (§2).", /^error: .* leaves out the paper's “never”/],
    ["“A sealed segment never accepts another entry” (p. 134).", /^error: .* It first appears on p. 133/],
    ["See Section 9.", /^error: §9 /],
    ["See p. 90.", /^error: This PDF has no p. 90/],
    ["See [the chart](reading:ferry#Figure-4).", /^error: Figure 4 /],
    ["> The log never outlives\n> its harbours. (§4)", /^error: The quotation/],
    ["It is “a log without any leader”.", /^warning: .* looks like a quotation/],
    ["The log is available 99.9% of the time (§3).", /^warning: “99.9%”/],
    ["It says that 'a sealed segment's entries may change' (§2.1).", /^error: The quotation “a sealed segment's e/],
    ["The proof is on page 90.", /^error: This PDF has no p. 90/],
    ["See pp. 133–190.", /^error: This PDF has no p. 190/],
    ["Links carry 600 MB/s (§3).", /^warning: “600 MB” was not found in §3, which has “600 Mbit”/],
    ["| Northern route | 0.66 | §3 |", /^warning: “0.66” is not in the paper's row for “Northern route”/],
    ["It takes 23 ms (§3), so a batch would take 46 ms.", /^warning: “23 ms”/],
    ["Segments are small, so one holds 23 MB (§2).", /^warning: “23 MB”/],
    ["It takes 23 ms.[^aside]\n\n[^aside]: That is quick.", /^warning: “23 ms”/],
    ["A lease lasts 1,200 ms (§2.1).", /^warning: “1,200 ms”/],
    ["The slowest take under 1.3 s (§3).", /^warning: “1.3 s”/],
    ["The southern route takes 43 days (§3).", /^warning: “43 days” was not found/],
    ['> [Quick](a.png "alt: A bar of 23 ms.")', /^warning: “23 ms” was not found in the paper/],
    ['> [Quick](reading:ferry#Figure-1 "alt: It ends at 12 days.")', /^warning: “12 days” was not found/],
    ["| Latency | 23 ms | §3 |", /^warning: “23 ms”/],
  ])("catches %j", (text, message) => {
    expect(messages(`${ferryGuide}\n${text}\n`)).toEqual([expect.stringMatching(message)]);
  });

  it.each([
    "> The log outlives\n> its harbours. (§4)",
    "“[A] sealed segment never … another entry” (§2).",
    '- **"Sealing can always be undone."** It cannot (§2.1).',
    "Suppose that 40 offices write. Each waits 75 ms.",
    "That is 378 ms less, by our calculation (§3).",
    "The log is available 99.5% of the time (§3).",
    "It holds 175 billion rows in 340 million files (§3).",
    "At 108, the lease ends.",
    '> [Quick](a.png "alt: Bars of 410 ms and 32 ms.")',
    '> [Quick](a.png "alt: A gap of 378 ms.")\n\nThat is 378 ms less, by our calculation (§3).',
    '> [Quick](a.png "alt: A bar of 23 ms.")\n\nSuppose that an office is near.',
    "A lease lasts 12,000 ms (§2.1).",
    "A lease lasts 12 s (§1 to §3).",
    'Another log takes 99 ms.[^other]\n\n[^other]: Somebody, "A Log That Scales" (2013).',
    "Delivery reaches 99.99%, and the slowest 0.2% take under 1.5 s (§3).",
    "| Northern route | 0.81 | 27,000 | §3 |",
    "Latency falls to 32 ms (§3), so a batch takes about 96 ms.",
    "If a lease lasted 90 s, a failover would take 95 s (§2.1).",
    "Another log takes 99 ms.[^other]\n\n[^other]: See [the study](https://example.org/77).",
    "Ferry takes 32 ms (§3), against 99 ms in [a later study](https://example.org/77).",
    "It says that 'a sealed segment never accepts another entry' (§2.1).",
    "The offices' clerks and the harbours' masters of the '90s kept the authors' log (§2).",
    "The cache evicts page 90.",
    'Somebody et al., "A Log That Scales" (2013, section 4.4).',
    "Another log took 99 ms (Other paper, §8).",
    "[A later study](https://example.org/77) measured 99 ms.",
    "In 2019, 3 offices used SHA-256, `limit = 500` and $2^{40}$.",
    "```\nFigure 9 took 77 ms\n```\n<!-- §12 -->",
    "The simulation counts steps.\n\n| Rule | Steps |\n|---|---|\n| Sealing (§2.1) | 14 |",
  ])("accepts %j", (text) => {
    expect(messages(`${ferryGuide}\n${text}\n`)).toEqual([]);
  });

  it.each([
    [2011, 2014, 2018, []],
    [2001, 2014, 2018, ["warning: This PDF is dated 2011."]],
    [2011, 2004, 2018, ["warning: 2004 is earlier than the paper."]],
    [2011, 2014, 2012, ["warning: 2012 is earlier than the entry before it."]],
  ])("checks a paper of %i with developments in %i and %i", (year, first, second, expected) => {
    const years = `    year: ${year}\n    since: [{ year: ${first}, text: A }, { year: ${second}, text: B }]\n`;
    expect(messages(ferryGuide.replace("    plan:", `${years}    plan:`))).toEqual(expected);
  });

  it("takes a number without a unit from a table that names the unit, and from an axis only if a figure is cited", () => {
    const distant = `Table 1 gives each length (days). ${"The crossings are long. ".repeat(80)}`;
    const printed = [distant, "Figure 1: Percent of crossings", "10", "20", "30", "40", "Northern 17 58"];
    const pieces = printed.map((text, at) => ({
      text,
      endsLine: true,
      x: 60,
      y: 700 - 12 * at,
      width: 90,
      height: 10,
    }));
    const paper = new SourcePaper({ pages: [pieces.map((piece) => ({ ...piece, font: "f" }))], labels: [] });
    const front = ferryGuide.slice(0, ferryGuide.indexOf("    plan:"));
    const isFound = (text: string): boolean =>
      !check(`${front}---\n\n${text}\n`, paper).problems.some(({ message }) => message.includes("was not found"));
    const texts = ["It is 17%.", "It is 58 days.", "It is 17 ms.", "It is about 30%.", "It is about 30% (Figure 1)."];
    expect(texts.map(isFound)).toEqual([true, true, false, false, true]);
  });

  it("looks up each number of a drawing once, at the first scene that shows it, but not its axis or an example", () => {
    const labels = (step: number, ...texts: readonly string[]): string =>
      `<g data-step="${step}">${texts.map((text) => `<text>${text}</text>`).join("")}</g>`;
    const svg = `<svg>${labels(1, "0", "5,000", "10,000", "15,000", "410 ms", "72,000")}${labels(2, "75 ms")}${labels(3, "<tspan>9</tspan>9 ms")}</svg>`;
    const scene = (step: number, text: string): string => `\n> [Bars](bars.svg#${step} "alt: Bars")\n\n${text}\n`;
    const source = ferryGuide + scene(1, "Look.") + scene(2, "Suppose that it rains.") + scene(3, "Look again.");
    const { session } = parseSession(source, "1-ferry.md", knownLabs);
    const { problems } = checkGuide(
      source,
      session,
      new Map([["ferry", ferry]]),
      knownLabs,
      new Map([["bars.svg", svg]]),
    );
    expect(problems.map(({ line, message }) => `${source.split("\n")[line]} ${message}`)).toEqual([
      expect.stringMatching(/svg#1.* In “bars.svg”, “72,000” was not found/),
      expect.stringMatching(/svg#3.* In “bars.svg”, “99 ms” was not found/),
    ]);
  });

  it("places a drawing's labels by their styles, groups and lines, unless they are rotated", () => {
    const svg = `<?xml version="1.0"?><svg viewBox="-10 0 450 380" font-size="20"><style>.note { font: bold 10px Arial }</style>
      <g transform="translate(100, 50)" text-anchor="end"><text x="5" y="7">A &amp; B<tspan x="5" dy="1em">C</tspan></text></g>
      <!-- <text>F</text> --><g transform="scale(2)"/><text class="note" y="9" dominant-baseline="middle">&#68;</text><text transform="rotate(90)">E</text></svg>`;
    expect(findDrawingLabels(svg)).toEqual([
      { text: "A & B", placement: { x: 115, y: 50, size: 20, bold: false, align: "end" } },
      { text: "C", placement: { x: 115, y: 70, size: 20, bold: false, align: "end" } },
      { text: "D", placement: { x: 10, y: 9, size: 10, bold: true, align: "start" } },
      { text: "E", placement: undefined },
    ]);
  });

  it.each([
    ["title", "Ferry: A Shared Log for Remote Islands", 2011],
    ["year", ferryTitle, 2013],
  ])("says once that a PDF is another reading, which differs in its %s", (_, title, year) => {
    const other = `  - { id: early, role: related, kind: paper, title: "${ferryTitle}", authors: [], year: 2011 }\n`;
    const source = ferryGuide
      .replace(`"${ferryTitle}"`, `"${title}"\n    year: ${year}`)
      .replace("check:", `${other}check:`)
      .replace("(§2.1)", "(§9)");
    expect(messages(source)).toEqual(["error: This PDF is the reading “early”, so “ferry” was not compared with it."]);
  });

  it("underlines the mistake itself, in fields and text, with Windows line endings too", () => {
    const lines = ferryGuide.replace("64 MB", "65 MB").replace("(Figure 1)", "(Figure 2)").split("\n");
    const { problems } = check(lines.join("\r\n"));
    expect(problems.map(({ line, from, to }) => lines[line]?.slice(from, to))).toEqual(["65 MB", "Figure 2"]);
  });

  it.each([
    ["a new leader can… accept any writes", undefined],
    ["A new leader can", undefined],
    ["ew leader cannot accept", undefined],
    ["a new leader … accept any writes", "cannot"],
    ["a follower that is… receiving heartbeats", "not"],
    ["The lease [is] renewed", "isn't"],
    ["[is] renewed at once", "isn't"],
    ["The lease [is not] renewed", "faithful"],
    ["[a] new leader cannot accept any write[s]", "faithful"],
    ["accept any writes. … The lease", "faithful"],
    ["A follower that is not … heartbeats starts an election", "faithful"],
  ])("judges the quotation %j", (quotation, verdict) => {
    const [found] = new QuotationFinder(
      "A new leader cannot accept any writes. A follower that is not\nreceiving heartbeats starts an election2. The lease isn't renewed at once.",
    ).occurrencesOf(quotation);
    expect(found && (found.hiddenNegation ?? "faithful")).toBe(verdict);
  });

  it("finds a quotation that a footnote interrupts, but not one that drops words", () => {
    const finder = new QuotationFinder(
      "A sealed segment does\n1 This footnote ends the left column.\nnot accept entries.\n",
    );
    expect(finder.find("segment does not accept entries")).toEqual([9]);
    expect(finder.find("segment does accept entries")).toEqual([]);
  });

  it("keeps an exponent apart from its base", () => {
    const base = { text: "It addresses 2", endsLine: false, x: 60, y: 400, width: 60, height: 10, font: "f" };
    const pages = [[base, { ...base, text: "34", x: 120, y: 403.6, height: 7 }]];
    expect(new SourcePaper({ pages, labels: [] }).text).toContain("2^34");
  });

  it("reads ranges, scales and TeX's thousands", () => {
    const found = findQuantities("150–300ms, 1.1 million, 10K, M = 200, 000");
    expect(found.map(({ value, unit = "" }) => value + unit)).toEqual(["150ms", "300ms", "1100000", "10000", "200000"]);
  });
});

it("a draft is labelled until its mark is removed", () => {
  const page = (source: string): string => {
    const { season } = readSeason(undefined, "mine", [{ fileName: "1-ferry.md", source }], knownLabs);
    return renderPage(season, season.sessions[0]!, [], knownLabs);
  };
  expect(page(ferryGuide)).toContain("Drafted by an assistant");
  expect(page(ferryGuide.replace("drafted: assistant\n", ""))).not.toMatch(/drafted/i);
});
