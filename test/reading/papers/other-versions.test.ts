// In another version of a PDF, no note is silently attached to different words or a different picture.
import { describe, expect, it } from "vitest";
import type { Pixels } from "#reading/papers/layout/compare-pictures";
import type { PdfBox } from "#reading/model/pdf-box";
import { followArea } from "#programs/webview/pdf/notes/follow-area";
import { followPassage } from "#reading/papers/quotations/follow-passage";
import { landmarkOf } from "#reading/papers/quotations/landmarks";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { describeOutcomes } from "#programs/webview/pdf/notes/version-message";
import { prose, rows } from "#test/support/papers/pieces";

describe("a passage", () => {
  const draft = [
    "Ferries cross the sound twice in every hour of daylight.",
    "After a storm, the harbour master can reopen the pier alone, and",
    "our ledger then recovers without any loss of throughput. Tides",
    "are predicted by a brass machine that stands in the town hall.",
    "Nobody has yet explained why gulls follow only the noon boat.",
  ].join("\n");
  const paperOf = (text: string) => new PassageFinder(buildPaperText([rows(700, text.split("\n"))]));

  function follow(words: string, revised: string, edited?: string) {
    const before = paperOf(draft);
    const after = paperOf(revised);
    const start = before.paper.text.indexOf(words);
    const quote = { ...before.quote({ start, end: start + words.length }), exact: edited ?? words };
    const found = followPassage(after, quote, 1, edited !== undefined);
    const span = found.kind === "lost" ? found.candidate : found.span;
    return [found.kind, span && after.plainText(span)];
  }

  it.each([
    ["set on other lines", "brass machine", "brass machine", "brass\nma-\nchine", "kept", "brass machine"],
    [
      "extended to another word",
      "harbour master can",
      "master can",
      "master cannot",
      "reworded",
      "harbour master cannot",
    ],
    [
      "replaced within its sentence",
      "a brass machine",
      "a brass machine",
      "two old sailors",
      "reworded",
      "two old sailors",
    ],
    [
      "whose claim has changed",
      "our ledger then recovers without any loss of throughput",
      "any loss of throughput. Tides",
      "any loss in the common case only. Currents",
      "reworded",
      "our ledger then recovers without any loss in the common case only",
    ],
    [
      "rewritten to the end of the text",
      "gulls follow only the noon boat",
      "gulls follow only the noon boat",
      "fog lifts at six",
      "lost",
      "fog lifts at six.",
    ],
  ])("%s", (_, words, from, to, kind, text) => expect(follow(words, draft.replace(from, to))).toEqual([kind, text]));

  it("is not called reworded if the reader has edited the quotation of this very file", () => {
    const words = "predicted by a brass machine that stands in the town hall";
    expect(follow(words, draft, words.replace("brass", "[large] brass"))).toEqual(["kept", words]);
  });
});

describe("an area", () => {
  const caption = "Figure 3: Latency of the ferry as the load grows.";
  /** A page whose figure has the bottom left corner (x, y), above its caption. */
  const pageWith = (x: number, y: number, text: string) => [
    ...[54, 320].flatMap((left) => [...prose(740, left), ...prose(200, left)]),
    ...prose(500, x === 54 ? 320 : 54),
    ...rows(y - 15, [text], 8, x),
  ];
  const area = { left: 54, bottom: 420, right: 254, top: 520 };
  const paper = buildPaperText([pageWith(54, 420, caption)]);
  const first = paper.lines;
  const citation = { area, landmark: landmarkOf(paper, 1, area), version: "1" };

  it("is sorted where its caption is in the text", () =>
    expect(citation.landmark?.start).toBe(paper.text.indexOf(caption)));

  /** Renders a bar chart whose bottom left corner is (x, y), at one pixel for each PDF unit. */
  function chart(x: number, y: number, bars: readonly number[], { left, right, top, bottom }: PdfBox): Pixels {
    const width = Math.ceil(right - left);
    const height = Math.ceil(top - bottom);
    const data = Uint8Array.from({ length: 4 * width * height }, (_, at) => {
      const across = left + ((at >> 2) % width) - x - 20;
      const up = top - Math.floor((at >> 2) / width) - y - 10;
      return across % 30 < 12 && up >= 0 && up < (bars[Math.floor(across / 30)] ?? 0) ? 0 : 255;
    });
    return { width, height, data };
  }
  const bars = [20, 45, 30, 70];
  const saved = chart(54, 420, bars, area);

  /** In the later version, the figure is in the second page's other column. */
  function follow(
    text: string,
    { drawn = bars, x = 320, ...changes } = {} as { drawn?: number[]; x?: number; version?: undefined },
  ) {
    const { lines } = buildPaperText([prose(740), pageWith(320, 350, text)]);
    const draw = async (page: number, box: PdfBox) => chart(x, 350, page === 2 ? drawn : [], box);
    return followArea(lines, { ...citation, ...changes }, 1, { saved, draw });
  }

  it("follows its caption, even if that is renumbered and edited, and the figure has shifted", async () => {
    const moved = { left: 320, bottom: 350, right: 520, top: 450 };
    expect(await follow(caption)).toEqual({ kind: "kept", page: 2, area: moved });
    const edited = "Figure 5: Mean latency of the ferry as the load grows.";
    expect(await follow(edited, { x: 329 })).toEqual({
      kind: "kept",
      page: 2,
      area: { ...moved, left: 329, right: 529 },
    });
  });

  it("needs checking if one bar of the figure differs", async () =>
    expect(await follow(caption, { drawn: [20, 45, 34, 70] })).toMatchObject({ kind: "changed", page: 2 }));

  it("is lost without its caption, unless it may have been made on this file", async () => {
    const other = "Figure 3: Rainfall in each season.";
    expect(await follow(other)).toEqual({ kind: "lost", page: 1, area });
    expect(await follow(other, { version: undefined })).toEqual({ kind: "changed", page: 1, area });
  });

  it("is never called kept without a saved picture, unless its note records no version", async () => {
    const pictures = { saved: undefined, draw: async () => saved };
    expect((await followArea(first, citation, 1, pictures)).kind).toBe("changed");
    expect((await followArea(first, { area }, 1, pictures)).kind).toBe("kept");
  });

  it("that is a whole page is kept only while the page starts with the same line", async () => {
    const pages = [["The first page starts with this line."], ["The second page starts with another."]];
    const linesOf = (texts: readonly string[][]) => buildPaperText(texts.map((page) => rows(700, page))).lines;
    const note = {
      landmark: landmarkOf(buildPaperText(pages.map((page) => rows(700, page))), 1, undefined),
      version: "1",
    };
    const pictures = { saved: undefined, draw: async () => saved };
    expect(await followArea(linesOf(pages), note, 1, pictures)).toMatchObject({ kind: "kept", page: 1 });
    expect(await followArea(linesOf(pages.toReversed()), note, 1, pictures)).toMatchObject({
      kind: "changed",
      page: 2,
    });
  });
});

it.each([
  [
    ["kept", "lost", "kept", "reworded", "changed"],
    true,
    "This is another version of the PDF: 2 notes kept, 1 reworded, 2 to check.",
  ],
  [["reworded"], false, "This may be another version of the PDF: 1 note reworded."],
  [["kept"], false, undefined],
] as const)("one message counts %j", (outcomes, isKnown, message) =>
  expect(describeOutcomes(outcomes, isKnown)).toBe(message),
);
