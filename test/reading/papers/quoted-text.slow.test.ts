// A quotation keeps symbols and simple scripts, and a picture of anything else.
// Its passage is still found by the text that the PDF yields.
import { getDocument } from "pdfjs-dist/legacy/build/pdf.mjs";
import { expect, it } from "vitest";
import { citedQuote } from "#reading/model/note";
import { findText } from "#reading/papers/quotations/find-text";
import { matchGlyphs } from "#reading/papers/formulas/formulas";
import { isScanned } from "#reading/papers/layout/page-layout";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { quotationOf } from "#reading/papers/quotations/quoted-text";
import { meaningOf } from "#reading/papers/formulas/tex-glyphs";
import { extractPaperText } from "#programs/webview/pdf/extract-text";
import { readFormulas } from "#programs/webview/pdf/read-formulas";
import { notEqual, paperWithFormula } from "#test/support/papers/formulas";
import { piece, prose, sentence } from "#test/support/papers/pieces";
import { textOf } from "#test/support/papers/read-pdf";
import { paperWithScripts } from "#test/support/papers/scripts";

it.each([
  ["there are 2^{|C|} choices", "there are 2^(|C|) choices"],
  ["it takes O(n^{14}) time", "it takes O(n¹⁴) time"],
  ["about 10^{-3} of them", "about 10⁻³ of them"],
  ["then T_{1} follows T_{j} at once", "then T₁ follows T_j at once"],
  ["in round r_{k+1} it stops", "in round r_(k+1) it stops"],
  ["then R_{un f iltered} grows", "then R_(unfiltered) grows"],
  ["about 2^{n log n} of them", "about 2^(n log n) of them"],
  ["on the 2^{nd} day", "on the 2nd day"],
  ["the C~{OBRA} verifier", "the COBRA verifier"],
])("quotes %s as %s", async (source, quotation) => {
  const passages = new PassageFinder(await textOf(paperWithScripts(source)));
  const { text } = passages.paper;
  const span = { start: text.indexOf(source.split(" ")[0]!, text.indexOf("Hence")), end: text.indexOf(" here.") };
  expect(quotationOf(passages, span).text).toBe(quotation);
  expect(quotationOf(passages, span).areas).toHaveLength(/2nd|COBRA/.test(quotation) ? 0 : 1);
  // Anchors hold this text, and so it must stay as earlier releases extracted it.
  const { exact: printed, ...around } = passages.quote(span);
  expect(printed).toBe(source.replaceAll(/[\^_~{}]/g, ""));
  const stored = [
    { reading: "", page: "1", quotation: printed, around },
    { reading: "", page: "1", quotation, around: { ...around, printed } },
  ];
  expect(stored.map((citation) => passages.findOnPage(citedQuote(citation), 1))).toEqual([span, span]);
});

async function open(formula: string, lines?: string, hasSmallPrint?: boolean) {
  const data = new Uint8Array(paperWithFormula(formula, lines, hasSmallPrint));
  const task = getDocument({ data, fontExtraProperties: true, verbosity: 0 });
  const pdf = await task.promise;
  const passages = new PassageFinder(await extractPaperText(pdf));
  const { text } = passages.paper;
  const span = { start: text.indexOf("Hence"), end: text.indexOf("here.") + "here.".length };
  await readFormulas(pdf, passages, span);
  await task.destroy();
  return { passages, span };
}

const stacked = "/R 7 Tf 0 4 Td (n+1) Tj 3.7 -7.5 Td (2) Tj 9 3.5 Td";
const greek = String.raw`/Mi 10 Tf (\013\010\016) Tj`;

it.each([
  ["ticket ≠ turn", notEqual, ""],
  ["B ∉ ℬ", String.raw`(B ) Tj /Sy 10 Tf [(\0152) -300 (B)] TJ`, ""],
  ["κϵν", greek, ""],
  ["ℓ ⪯ k", String.raw`/Mi 10 Tf (\012) Tj /Sy 10 Tf [-300 (\003)] TJ /R 10 Tf ( k) Tj`, ""],
  ["f(u[?] v)", String.raw`(f\() Tj /House 10 Tf (\001\002) Tj [-300 (\003)] TJ /R 10 Tf (\)) Tj`, ""],
  ["a [?] b", String.raw`(a ) Tj /Sy 10 Tf (\005) Tj /R 10 Tf ( b) Tj`, ""],
  ["x, α", String.raw`/Win 10 Tf (x,) Tj [-300 (\013)] TJ`, ""],
  ["a + b [?] c", "(a ) Tj /Num 10 Tf (+) Tj /R 10 Tf ( b ) Tj /Num 10 Tf (<) Tj /R 10 Tf ( c) Tj", ""],
  // Some programs size their type by the text matrix, and pdf.js then makes one piece of a letter and its script.
  [
    "2C_(i+1) to the store",
    "(2) Tj /R 1 Tf 10 0 0 10 105 676 Tm (C) Tj 7 0 0 7 111.7 674.5 Tm (i+1) Tj 10 0 0 10 124 676 Tm (to the store) Tj 1 0 0 1 170 676 Tm",
    "",
  ],
  ["x_(i)y", "(x) Tj /R 7 Tf 5 -1.5 Td (i) Tj /R 10 Tf 2.2 1.5 Td (y) Tj", ""],
  ["max_size", "(max) Tj 21.5 0 Td (size) Tj", "117.9 676.2 m 121.3 676.2 l S"],
  ["p = _ or q", "(p =) Tj 24 0 Td (or q) Tj", "116 676.2 m 121 676.2 l S"],
  ["2·r", "(2) Tj /R 8 Tf 5 3 Td (.) Tj /R 10 Tf 2.2 -3 Td (r) Tj", ""],
  ["r²·s", "(r) Tj /R 8 Tf 3.4 3 Td (2.) Tj /R 10 Tf 6.2 -3 Td (s) Tj", ""],
  ["it is underlined", "(it is underlined) Tj", "100 674.8 m 160 674.8 l S"],
])("recovers %s from the fonts and positions", async (quotation, formula, lines) => {
  const { passages, span } = await open(formula, lines);
  const { text, areas } = quotationOf(passages, span);
  expect(text).toBe(`Hence ${quotation} here.`);
  if (quotation.includes("[?]")) expect(areas).toHaveLength(1);
});

// TeX pulls the second half of a sign back by a sixth of an em.
it.each([
  ["↪", "/Mi 10 Tf (,) Tj /Sy 10 Tf [167 (!)] TJ"],
  ["↪", String.raw`/He 10 Tf (\002) Tj /Sy 10 Tf [167 (!)] TJ`],
  ["↩", "/Sy 10 Tf ( ) Tj /Mi 10 Tf [167 (-)] TJ"],
  ["⋈", "/Mi 10 Tf [(.) 167 (/)] TJ"],
  ["⊨", "/Sy 10 Tf (j) Tj /R 10 Tf [167 (=)] TJ"],
  ["⊭", String.raw`/Sy 10 Tf (\015j) Tj /R 10 Tf [167 (=)] TJ`],
  ["⟹", String.raw`(=) Tj /Sy 10 Tf [167 (\051)] TJ`],
  ["⟸", String.raw`/Sy 10 Tf (\050) Tj /R 10 Tf [167 (=)] TJ`],
  ["⟺", String.raw`/Sy 10 Tf [(\050) 167 (\051)] TJ`],
  ["⟶", String.raw`/Sy 10 Tf [(\001) 167 (!)] TJ`],
  ["⟵", String.raw`/Sy 10 Tf [( ) 167 (\001)] TJ`],
  ["⟷", "/Sy 10 Tf [( ) 167 (!)] TJ"],
  ["↦", "/Sy 10 Tf [(7) 500 (!)] TJ"],
  ["⟼", String.raw`/Sy 10 Tf [(7) 500 (\001) 167 (!)] TJ`],
  ["|x|=", "/Sy 10 Tf (j) Tj /R 10 Tf (x) Tj /Sy 10 Tf (j) Tj /R 10 Tf (=) Tj"],
])("joins the halves of a sign only if they overlap: %s", async (sign, glyphs) => {
  const { passages, span } = await open(`[(a) -278] TJ ${glyphs} /R 10 Tf [-278 (b)] TJ`);
  expect(quotationOf(passages, span)).toMatchObject({ text: `Hence a ${sign} b here.`, areas: [{ page: 1 }] });
});

it.each([
  ["a fraction", stacked, "q 1 0 0 1 100 678.5 cm 0 0 m 11 0 l S Q"],
  ["a binomial, which has no bar", stacked, ""],
  ["a fraction of words", "0 7 Td (table size) Tj 8 -14 Td (items) Tj 31 7 Td", "100 678.5 m 138 678.5 l S"],
  ["a tower of powers", "(2) Tj /R 7 Tf 5 3.6 Td (2) Tj /R 5 Tf 3.5 3 Td (n) Tj 3 -6.6 Td", ""],
  ["a subscript under a power", "(x) Tj /R 7 Tf 5 4 Td (2) Tj 0 -6.5 Td (i) Tj 4 2.5 Td", ""],
  [
    "a power of a tall bracket",
    String.raw`0 14 Td (\() Tj 5 -14 Td (u) Tj 6 14 Td (\)) Tj /R 7 Tf 4 -3 Td (-1) Tj 7 -11 Td`,
    "",
  ],
  ["a mark above a sign", "(f) Tj /R 5 Tf 6 5 Td (def) Tj /R 10 Tf 0 -5 Td (= 1) Tj", ""],
  ["a vector", String.raw`/Mi 10 Tf (\176) Tj /R 10 Tf 0 0 Td (q) Tj`, ""],
  ["letters that are drawn from right to left", "12 0 Td (t) Tj -6 0 Td (x) Tj -6 0 Td (e) Tj 15 0 Td", ""],
  [
    "a word whose subscript stands slightly apart, and has one of its own",
    "(count) Tj /R 7 Tf 23.5 -1.5 Td (p) Tj /R 5 Tf 3.5 -1 Td (t) Tj 2 2.5 Td",
    "",
  ],
  ["a formula that a stray right-to-left mark has rearranged", String.raw`/He 10 Tf (B\(n,\0011/np\)) Tj`, ""],
  ["an operator that is drawn after its operands", "(i) Tj 14 0 Td (0) Tj -8 0 Td (=) Tj 14 0 Td", ""],
  [
    "a formula that is drawn after the page's prose",
    "24 0 Td",
    "BT /R 10 Tf 72 300 Td (Notes) Tj 28 376 Td (n > 2) Tj ET",
  ],
  ["an overline", "(x + y) Tj", "100 682.5 m 105 682.5 l S"],
])("keeps a picture of the whole line with %s", async (_, formula, lines) => {
  const { passages, span } = await open(formula, lines);
  const { text, areas } = quotationOf(passages, span);
  expect(text).toBe("Hence [formula] here.");
  expect(areas.map(({ pieces }) => Math.round(Math.min(...pieces.map(({ x }) => x))))).toEqual([72]);
  expect(passages.findOnPage(passages.quote(span), 1)).toEqual(span);
});

it.each([
  ["is typeset", "", "x_i = y"],
  ["is an image", "q 600 0 0 780 0 0 cm BI /W 1 /H 1 /BPC 8 /CS /G /F /AHx ID ff> EI Q", "[formula]"],
])("in a paper whose sizes vary, trusts a formula or not, given that its page %s", async (_, lines, quotation) => {
  const { passages, span } = await open("(x) Tj /R 7 Tf 5 -1.5 Td (i) Tj /R 10 Tf 5 1.5 Td (= y) Tj", lines, true);
  expect(isScanned(passages.paper.lines)).toBe(true);
  const { text, areas } = quotationOf(passages, span);
  expect(text).toBe(`Hence ${quotation} here.`);
  const pictured = areas.flatMap(({ pieces }) => pieces.map(({ x }) => Math.round(x)));
  expect(pictured).toContain(72);
});

it.each([
  ["a łquorumž of nodesÐany two", "a “quorum” of nodes—any two", 0],
  ["a łquorumž for readświte", "a “quorum” for readświte", 1],
  ["by Michał and Jaś", "by Michał and Jaś", 0],
])("quotes the extracted %s as %s, with %i pictures", (extracted, quotation, pictures) => {
  const passages = new PassageFinder(buildPaperText([[...prose(720), piece(extracted, 72, 600), ...prose(588)]]));
  const start = passages.paper.text.indexOf(extracted);
  const { text, areas } = quotationOf(passages, { start, end: start + extracted.length });
  expect([text, areas.length]).toEqual([quotation, pictures]);
});

it.each([
  ["if n ≥ 3f + 1 then", 1],
  ["whenever x = y holds", 1],
  ["within a delay of δ at most", 1],
  ["a quorum of ⌈n/2⌉ nodes", 1],
  ["the next state s′ differs", 1],
  ["it is written in C++ and Go", 0],
  ["Paxos (1998) has 2 phases", 0],
  ["the island of Παξοί itself", 0],
])("keeps the printed lines of “%s” in %i pictures", (words, pictures) => {
  const passages = new PassageFinder(buildPaperText([[...prose(720), piece(words, 72, 600), ...prose(588)]]));
  const start = passages.paper.text.indexOf(words);
  const { text, areas } = quotationOf(passages, { start, end: start + words.length });
  expect([text, areas.length]).toEqual([words, pictures]);
});

it("pictures every line of a passage from edge to edge, although the selection starts and ends within them", () => {
  const lines = [piece("First comes this and then", 72, 600), piece("a \ufffd b, which is all there is", 72, 588)];
  const passages = new PassageFinder(buildPaperText([[...prose(720), ...lines, ...prose(576)]]));
  const { text } = passages.paper;
  const { areas } = quotationOf(passages, { start: text.indexOf("this and"), end: text.indexOf(" is all") });
  expect(areas).toMatchObject([
    {
      pieces: expect.arrayContaining(
        lines.map(({ x, y, width }) => expect.objectContaining({ x, y, width: expect.closeTo(width) })),
      ),
    },
  ]);
});

it("keeps MathTime's signs, but not those that another font only seems to have", async () => {
  const { passages, span } = await open("(w ) Tj /Mt 10 Tf (=[+]) Tj");
  expect(quotationOf(passages, span)).toMatchObject({ text: "Hence w =[+] here." });
  const font = {
    name: "MathematicalPi-One",
    isType3: false,
    glyphNames: new Map([
      [59, "semicolon"],
      [61, "equal"],
    ]),
    widths: {},
  };
  expect(meaningOf({ code: 61, text: "=", isMapped: true }, font)).toBe("\ufffd");
});

it("places a piece's glyphs by where it is, and not by a later piece with the same text", () => {
  const paper = buildPaperText([[piece("x", 100, 700), piece("y", 100, 680), piece("x", 100, 600)]]);
  const glyphs = [
    { text: "y", y: 680 },
    { text: "x", y: 600 },
  ].map(({ text, y }) => ({ text, meaning: text, isJoined: false, place: { x: 100, y, width: 5, size: 10 } }));
  const { places } = matchGlyphs({ glyphs, bars: [], isImage: false }, paper, 1);
  expect([0, 2, 4].map((at) => places.get(at)?.y)).toEqual([undefined, 680, 600]);
});

it("keeps a picture of a displayed formula that is drawn last, but not of the other column's", () => {
  const text = [...prose(720), ...prose(570), ...prose(720, 320), ...prose(570, 320)];
  const quote = (x: number) => {
    const passages = new PassageFinder(buildPaperText([[...text, piece("a = b + c", x, 590)]]));
    const start = 10 * (sentence.length + 1) - "hour.\n".length;
    return quotationOf(passages, { start: start - 20, end: start + 16 }).text;
  };
  expect(quote(150)).toBe("and writes down the hour. [formula] The keeper");
  expect(quote(420)).toBe("and writes down the hour. The keeper");
});

it("keeps a picture of a displayed formula, however simple, and its number as text", () => {
  const display = [piece("a = b + c", 150, 590, 10, false), piece(" ", 190, 590, 10, false), piece("(3)", 293, 590)];
  const passages = new PassageFinder(buildPaperText([[...prose(720), ...display, ...prose(570)]]));
  const start = passages.paper.text.indexOf("hour.\na =");
  expect(quotationOf(passages, { start, end: start + 30 }).text).toBe("hour. [formula] (3) The keeper");
});

it("keeps a picture of a whole numbered equation, although the selection stops within it", () => {
  const display = [piece("a = b + c ", 150, 590, 10, false), piece("(3)", 293, 590)];
  const passages = new PassageFinder(buildPaperText([[...prose(720), ...display, ...prose(570)]]));
  const start = passages.paper.text.indexOf("a = b");
  const pieces = quotationOf(passages, { start, end: start + "a = b".length }).areas.flatMap((area) => area.pieces);
  expect(Math.max(...pieces.map(({ x, width }) => x + width))).toBeCloseTo(305.6);
});

it("copies and finds a recovered symbol, and anchors it by the text that the PDF yields", async () => {
  const { passages, span } = await open(`${notEqual} ( for ) Tj ${greek}`);
  expect(passages.plainText(span)).toBe("Hence ticket ≠ turn for κϵν here.");
  expect(passages.quote(span).exact).toBe("Hence ticket = turn for κ ν here.");
  expect(["t ≠ t", "κεν", "≤"].map((query) => findText(passages, query).length)).toEqual([1, 1, 0]);
});

it.each([
  ["ABCDEF+CMSY10", "infinity", "1", 49, "∞"],
  ["CMSY10", undefined, "b", 98, "⌊"],
  ["CMSY10", undefined, "{", 123, "{"],
  ["CMMI10", undefined, "=", 61, "/"],
  ["CMEX10", undefined, "X", 88, "∑"],
  ["CMR10", "ff", "↵", 11, "ff"],
  ["MSBM10", "N", "N", 78, "ℕ"],
  ["MTSYN", "D", "D", 68, "\ufffd"],
  ["MacmillanSAM", "six", "6", 1, "\ufffd"],
  ["MacmillanSAM", "questiondown", "¿", 2, "\ufffd"],
  ["AdvP4C4E74", "onequarter", "¼", 188, "\ufffd"],
  ["LinLibertineT", "emdash", "Ð", 22, "—"],
  ["LinLibertineT", "lslash", "ł", 170, "ł"],
  ["Times-Roman", "six", "6", 54, "6"],
])("reads %s's glyph %s, which the file calls %s", (name, glyphName, text, code, meaning) =>
  expect(
    meaningOf(
      { code, text, isMapped: true },
      { name, isType3: false, glyphNames: new Map(glyphName ? [[code, glyphName]] : []), widths: {} },
    ),
  ).toBe(meaning),
);

it.each([
  [",aeot2\f", "2\f", "2fi"],
  ["\u000f2f", "62", "\u0338\ufffd"],
  [":;<aeuv", "u;v:<", "u\ufffdv\ufffd<"],
  [",.:;aeuv", "u;v:", "u;v:"],
  ["0123456", "62", "62"],
  ["\u0002\u0007\u000b\u0011\u0017\u001d!&(+,", "(", "\ufffd"],
  [String.fromCharCode(...Array(128).keys()), "(a", "(a"],
])("tells from the glyphs %j of a bitmap font what %j means", (used, shown, meaning) => {
  const widths = Object.fromEntries([...used].map((each) => [each.charCodeAt(0), 50]));
  const font = { name: "Type3", isType3: true, glyphNames: new Map(), widths };
  expect([...shown].map((text) => meaningOf({ code: text.charCodeAt(0), text, isMapped: false }, font)).join("")).toBe(
    meaning,
  );
});
