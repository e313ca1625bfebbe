// How a note cites its place in a paper, and finds it again in the rendered pages or in another version of the PDF.
import { describe, expect, it, vi } from "vitest";
import type { Citation } from "#reading/model/note";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { onPage } from "#programs/webview/notes/note-location";
import { citedLocation, withCode, withQuotation } from "#programs/webview/pdf/notes/citations";
import { PaperVersion } from "#programs/webview/pdf/notes/paper-version";
import { sectionCitations } from "#programs/webview/pdf/notes/section-notes";
import { TextLayerMap } from "#programs/webview/pdf/notes/text-layer-map";
import type { Note } from "#programs/wire/note";
import { piece, rows } from "#test/support/papers/pieces";
import { openPage } from "../page";

const heading = (text: string, y: number, depth = 2) => ({ ...piece(text, 54, y, 14), heading: depth });
const pages = [
  [
    heading("Harbours", 740, 1),
    ...rows(700, ["Ferries cross the sound twice", "in every hour of daylight."]),
    heading("Tides", 500),
    ...rows(470, ["A brass machine predicts them."]),
  ],
  [...rows(700, ["It stands in the town hall."]), heading("Gulls", 600), ...rows(570, ["They follow the noon boat."])],
];
const passages = new PassageFinder(buildPaperText(pages));
const { text } = passages.paper;
const spanOf = (words: string) => ({ start: text.indexOf(words), end: text.indexOf(words) + words.length });
const areaBelow = (top: number) => ({ left: 50, right: 200, top, bottom: top - 40 });

/** The pages are numbered from 11. */
function open(fingerprint = "new") {
  const textLayers = new TextLayerMap(passages);
  const labels = {
    labelOf: (page: number) => `${page + 10}`,
    pageOf: (label: string) => (["11", "12"].includes(label) ? Number(label) - 10 : undefined),
  };
  const onFollowed = vi.fn();
  const version = new PaperVersion({ fingerprint, textLayers, labels } as never, { reading: "p" } as never, onFollowed);
  const cite = (words: string): Citation => version.citationAt(textLayers.passageAt(spanOf(words)));
  return { textLayers, version, onFollowed, cite };
}

describe("a citation", () => {
  it("names the printed page and the file, and quotes on one line", () => {
    const { cite, version } = open();
    expect(cite("twice\nin every")).toMatchObject({ reading: "p", page: "11", quotation: "twice in every" });
    expect(cite("noon boat")).toMatchObject({ page: "12", version: "new", around: { start: text.indexOf("noon") } });
    const area = areaBelow(560);
    expect(version.citationAt(onPage(2, area))).toMatchObject({ page: "12", quotation: "", area, version: "new" });
  });

  it("does not claim this file for words that it lacks", () => {
    const quote = { exact: "a steam\nlaunch", prefix: "", suffix: "", start: 0 };
    const { quotation, version } = open().version.citationAt({ kind: "passage", page: 2, quote });
    expect([quotation, version]).toEqual(["a steam launch", undefined]);
  });

  it.each([
    ["Tides", "Tides"],
    ["brass machine", "Tides"],
    ["town hall", "Tides"],
    ["noon boat", "Gulls"],
  ])("of %j in an article is under the heading %j", (words, expected) => {
    const { cite, version } = open();
    expect([cite(words).heading, version.headingOf(cite(words))]).toEqual([expected, expected]);
  });

  it.each([
    ["a picture just above the next heading", onPage(2, areaBelow(680)), "Tides"],
    ["a picture below a heading", onPage(2, areaBelow(595)), "Gulls"],
    ["a picture after the last line", onPage(2, areaBelow(100)), "Gulls"],
    ["a whole page", onPage(2), "Tides"],
  ])("of %s is under the heading before it", (_, location, expected) => {
    const { version } = open();
    const citation = version.citationAt(location);
    expect([citation.heading, version.headingOf(citation)]).toEqual([expected, expected]);
  });

  it("has no heading once its words are gone", () =>
    expect(open().version.headingOf({ reading: "p", page: "12", quotation: "a steam launch" })).toBeUndefined());

  it("stays attached by the printed words, whatever it shows", () => {
    const citation = open().cite("brass machine");
    const reworded = withQuotation(withQuotation(citation, "engine"), "device");
    const code = withCode(reworded, "a\nb");
    expect([reworded, code]).toMatchObject([{ quotation: "device" }, { quotation: "a\nb", isCode: true }]);
    for (const each of [reworded, code])
      expect(citedLocation(each, 1)).toMatchObject({ quote: { exact: "brass machine" } });
    expect(withQuotation(citation, "brass  machine")).toBe(citation);
  });

  it("is of an area if it has one, and of a page if it quotes nothing", () => {
    const cited = (change: Partial<Citation>) =>
      citedLocation({ reading: "p", page: "", quotation: "x", ...change }, 2);
    expect([{}, { area: areaBelow(9) }, { quotation: " " }].map(cited)).toMatchObject(
      ["passage", "area", "page"].map((kind) => ({ kind, page: 2 })),
    );
  });
});

it("a note on a section is shown at its heading, or on the first page if this edition lacks it", () => {
  const { textLayers, version } = open();
  const at = (title: string) => passages.paper.lines.findIndex((line) => line.text === title);
  const sections = [
    { step: "read:p/tides", linkedNote: undefined, start: at("Tides") },
    { step: "read:p/gulls", linkedNote: "n-1", start: at("Gulls") },
    { step: "read:p/fog", linkedNote: undefined, start: undefined },
  ];
  const cite = sectionCitations(sections, "p", textLayers, version);
  const shown = (note: Partial<Note>) => cite(note) && `${cite(note)?.page} ${cite(note)?.quotation}`;
  const answers = ["read:p/tides", "read:p/fog", "read:p/gone", "read:other/tides", undefined];
  expect(answers.map((step) => shown({ answers: step }))).toEqual(["11 Tides", "11 ", "11 ", undefined, undefined]);
  expect([shown({ id: "n-1" }), shown({ id: "n-2" })]).toEqual(["12 Gulls", undefined]);
});

it("a note on a section covers both lines of a heading that wraps, and no other text", () => {
  const lines = [heading("Harbours", 740, 1), heading("Tides of the", 600), heading("northern sound", 584)];
  const paper = buildPaperText([[...lines, ...rows(560, ["A brass machine predicts them."])]]);
  const sections = [{ step: "tides", linkedNote: undefined, start: 1 }];
  const version = { citationAt: (location: unknown) => location };
  const cite = sectionCitations(sections, "p", new TextLayerMap(new PassageFinder(paper)), version as never);
  expect(cite({ answers: "tides" })).toMatchObject({ quote: { exact: "Tides of the\nnorthern sound" } });
});

describe("in another version of the PDF", () => {
  const old = open("old");
  const kept = old.cite("noon boat");
  const gone = { reading: "p", page: "11", quotation: "Zebras vex quick jumping wolves", version: "old" };
  const lostArea = { reading: "p", page: "12", quotation: "", area: areaBelow(300), version: "old" };
  const notesOf = (...citations: readonly Citation[]) =>
    citations.map((citation, at) => ({ id: `${at}`, citation }) as Note);
  const stubIdlePage = () => openPage("", { requestIdleCallback: (work: () => void) => work() });

  it("a passage knows that it comes from another file", () =>
    expect([old, open()].map(({ version }) => version.locationOf(kept))).toMatchObject([
      { page: 2, isSameFile: true },
      { page: 2, isSameFile: false },
    ]));

  it("an area is looked for once, and stays where it was made until then", async () => {
    const { version, onFollowed } = open();
    expect(version.locationOf(lostArea)).toEqual(onPage(2, lostArea.area));
    expect(await version.finalLocationOf(lostArea)).toEqual(onPage(2, lostArea.area, { kind: "lost" }));
    expect([version.headingOf(lostArea), onFollowed.mock.calls.length]).toEqual([undefined, 1]);
  });

  it("nothing is looked for if the note is from this file, quotes words or names no file", async () => {
    const { version, onFollowed } = open();
    for (const citation of [{ ...lostArea, version: "new" }, kept, { ...lostArea, version: undefined }])
      expect(await version.finalLocationOf(citation)).not.toHaveProperty("doubt");
    expect(onFollowed).not.toHaveBeenCalled();
  });

  it("the reader hears once for each version what became of their own earlier notes", async () => {
    stubIdlePage();
    const { version, cite } = open();
    const others = [{ citation: gone, author: "mei" }, {}, { citation: cite("Gulls") }] as Note[];
    expect(await version.report(others)).toBeUndefined();
    const notes = [...others, ...notesOf(kept, gone, lostArea)];
    expect(await version.report(notes)).toMatchObject({
      message: "This is another version of the PDF: 1 note kept, 2 to check.",
      first: { id: "1" },
    });
    expect(await version.report(notes)).toBeUndefined();
    expect(await open("newer").version.report(notes)).toBeDefined();
  });

  it("notes that name no file are reported only if one is missing", async () => {
    stubIdlePage();
    const [one, other] = notesOf({ ...kept, version: undefined }, { ...gone, version: undefined });
    expect(await open("a").version.report([one!])).toBeUndefined();
    expect((await open("b").version.report([one!, other!]))?.message).toMatch(/^This may be/);
  });
});

describe("the rendered pages", () => {
  class Word {
    isConnected = true;
    readonly firstChild = this;
    constructor(readonly textContent: string) {}
    get length(): number {
      return this.textContent.length;
    }
    contains(other: unknown): boolean {
      return other === this;
    }
  }
  function rendered(...numbers: readonly number[]) {
    openPage("", { Text: Word, StaticRange: Object });
    let end = 0;
    const range = {
      selectNodeContents() {},
      setEnd: (_: Word, at: number) => (end = at),
      toString: () => "x".repeat(end),
    };
    vi.stubGlobal("document", { createRange: () => range });
    const map = new TextLayerMap(passages);
    const words = pages.map((pieces) => pieces.map((each) => new Word(each.text)));
    const elements = words.map((own) => ({
      parentNode: {} as object | null,
      contains: (word: Word) => own.includes(word),
    }));
    const add = (number: number) =>
      map.addPage({ number, element: elements[number - 1], words: words[number - 1] } as never);
    numbers.forEach(add);
    const ends = (phrase: string) =>
      map
        .ranges(spanOf(phrase))
        .map(({ startContainer, startOffset, endContainer, endOffset }) => [
          startContainer.textContent?.slice(startOffset),
          endContainer.textContent?.slice(0, endOffset),
        ]);
    return { map, words, elements, add, ends };
  }

  it("have one range each for a passage, for as long as they are rendered", () => {
    const { map, ends, add, elements } = rendered(2);
    const across = "them.\nIt stands";
    const second = ["It stands in the town hall.", "It stands"];
    expect(ends(across)).toEqual([second]);
    expect(map.ranges(spanOf(across))).toBe(map.ranges(spanOf(across)));
    add(1);
    expect(ends(across)).toEqual([["them.", "A brass machine predicts them."], second]);
    expect(ends("twice\nin every")).toEqual([["twice", "in every"]]);
    elements[0]!.parentNode = null;
    add(2);
    expect(ends(across)).toEqual([second]);
  });

  it("turn a selection into characters or whole words, in reading order", () => {
    const { map, words, elements } = rendered(2, 1);
    const [startContainer, endContainer] = [words[0]![4]!, words[1]![0]!];
    const touched: unknown[] = [...elements, startContainer, endContainer];
    const intersectsNode = (node: unknown) => touched.includes(node);
    const range = { startContainer, startOffset: 27, endContainer, endOffset: 5, intersectsNode } as never;
    expect([map.exactSpan(range), map.span(range)]).toEqual([spanOf("em.\nIt st"), spanOf("them.\nIt stands")]);
    expect(map.characterAt(words[1]![2] as never, 3)).toEqual({ page: 2, piece: 2, offset: 3 });
    startContainer.isConnected = false;
    expect(map.exactSpan(range)).toEqual(spanOf("It st"));
  });

  it("stand in a neighbour for a piece without an element", () => {
    const { map, words } = rendered(2);
    const found = [1, 0, 2].map((piece) => {
      const near = map.elementNear(2, 1)?.textContent;
      words[1]![piece]!.isConnected = false;
      return near;
    });
    expect(found).toEqual(["Gulls", "It stands in the town hall.", "They follow the noon boat."]);
  });
});
