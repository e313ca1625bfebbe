// Draws the training page on which a scrap of generated text occurs. The words that it shares with its neighbours'
// pages are underlined.
import { type Box, type Font, type Marks, measureText, pale, rect, text, truncateText } from "../chart-kit";
import { isPunctuation } from "../language-model/vocabulary";
import { hueOf, originOf } from "./page-sources";
import type { TracedScrap } from "./stitching";

interface QuotedWord {
  readonly word: string;
  readonly isScrap?: boolean;
  readonly isShared?: boolean;
}
type PlacedWord = QuotedWord & { readonly x: number; readonly row: number; readonly width: number };

function setWords(words: readonly QuotedWord[], width: number, font: Font): readonly PlacedWord[] {
  let x = 0;
  let row = 0;
  return words.map((quoted, at) => {
    const own = measureText(quoted.word, font);
    if (at > 0 && !isPunctuation(quoted.word)) {
      x += measureText(" ", font);
      if (x + own + 4 > width) {
        x = 0;
        row = row + 1;
      }
    }
    x += own;
    return { ...quoted, x: x - own, row, width: own };
  });
}

/** Quotes as much of the scrap's sentence as fits, giving up the words furthest from a seam first. */
function quote(
  { words, page, overlap }: TracedScrap,
  nextOverlap: number,
  fits: (words: readonly QuotedWord[]) => boolean,
): readonly QuotedWord[] {
  const { before = [], after = [] } = page ?? {};
  const start = before.length;
  const end = before.length + words.length;
  const all = [...before, ...words, ...after].map((word, at) => ({
    word,
    isScrap: at >= start && at < end,
    isShared: (at >= start - overlap && at < start) || (at >= end - nextOverlap && at < end),
  }));
  let from = 0;
  let to = all.length;
  const gap = [{ word: "…" }];
  const excerpt = () => [...(from > 0 ? gap : []), ...all.slice(from, to), ...(to < all.length ? gap : [])];
  while (!fits(excerpt()) && to - from > 1) {
    const spareBefore = start - overlap - from;
    const spareAfter = to - end;
    if (spareBefore > 0 || spareAfter > 0 ? spareBefore >= spareAfter : overlap === 0) from++;
    else to--;
  }
  return excerpt();
}

export function drawPageCard(scrap: TracedScrap, nextOverlap: number, box: Box, size: number): Marks {
  const hue = hueOf(scrap);
  const font = { face: "serif", size } as const;
  const padding = size * 0.7;
  const pitch = size * 1.5;
  const top = box.y + size * 2.35;
  const width = box.width - 2 * padding;
  const rows = Math.max(1, Math.floor((box.y + box.height - top + pitch * 0.5) / pitch));
  const fits = (words: readonly QuotedWord[]): boolean => (setWords(words, width, font).at(-1)?.row ?? 0) < rows;
  const placed = setWords(quote(scrap, nextOverlap, fits), width, font).filter(({ row }) => row < rows);
  const half = size * 0.6;
  /** Returns a box behind each word of a kind, which reaches the next word if that is of the same kind. */
  const bands = (kind: "isScrap" | "isShared"): readonly Box[] =>
    placed.flatMap((word, at) => {
      const next = placed[at + 1];
      const length = next?.[kind] && next.row === word.row ? next.x - word.x + 0.5 : word.width;
      const x = box.x + padding + word.x;
      const y = top + word.row * pitch - half;
      return word[kind] ? [{ x, y, width: length, height: 2 * half }] : [];
    });
  return [
    rect(box, { fill: "paper", stroke: pale(hue, 0.7), weight: 1.5, radius: 6 }),
    text(
      { x: box.x + padding, y: box.y + size * 0.9 },
      truncateText(originOf(scrap), width, { size: 13, bold: true }),
      {
        colour: hue,
        bold: true,
        size: 13,
      },
    ),
    bands("isScrap").map((band) => rect(band, { fill: pale(hue, 0.3) })),
    bands("isShared").map((band) => rect({ ...band, y: band.y + band.height, height: 2 }, { fill: "bright" })),
    placed.map(({ word, x, row, width: length, isScrap, isShared }) =>
      text({ x: box.x + padding + x, y: top + row * pitch }, word, {
        ...font,
        length,
        colour: isScrap || isShared ? "bright" : "muted",
      }),
    ),
  ];
}
