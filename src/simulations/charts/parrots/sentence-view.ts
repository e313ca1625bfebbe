// Draws the parrot perched on its sentence, which is split into scraps, above the pages that the scraps come from.
import {
  type Box,
  type ChartView,
  clamp,
  group,
  isNarrow,
  line,
  type Marks,
  measureText,
  pale,
  path,
  phase,
  rect,
  ribbon,
  sum,
  target,
  text,
} from "../chart-kit";
import { drawBird } from "./bird";
import { drawPageCard } from "./page-cards";
import { hueOf, originOf } from "./page-sources";
import { clearestSeam, joinWords, type TracedScrap, withEllipsis } from "./stitching";

/** The part of a scrap that lies on one line. */
interface Strip extends Box {
  readonly scrap: number;
  readonly words: readonly string[];
  /** Whether it holds the scrap's last word. */
  readonly isEnd: boolean;
}

const maxCards = 3;
const minCardPitch = 58;
const stripGap = 5;
export const serif = (size: number) => ({ size, face: "serif" }) as const;
const widthOf = (words: readonly string[], size: number): number => measureText(joinWords(words), serif(size));

function setStrips(scraps: readonly TracedScrap[], size: number, { x: left, y: top, width }: Box): readonly Strip[] {
  const height = Math.round(size * 1.85);
  const strips: Strip[] = [];
  let x = left;
  let y = top;
  for (const [scrap, { words }] of scraps.entries())
    for (let rest = words; rest.length > 0;) {
      const all = rest;
      const count = all.findLastIndex((_, at) => x + widthOf(all.slice(0, at + 1), size) + size <= left + width) + 1;
      if (x > left && count < all.length) {
        x = left;
        y = y + height + stripGap;
        continue;
      }
      const part = all.slice(0, Math.max(count, 1));
      rest = all.slice(part.length);
      strips.push({ scrap, words: part, isEnd: rest.length === 0, x, y, width: widthOf(part, size) + size, height });
      x += widthOf(part, size) + size + stripGap;
    }
  return strips;
}

export const bottomOf = (box: Box | undefined): number => (box ? box.y + box.height : 0);

/** Sets the sentence in the largest type that fits `room`. A single line is stretched to the full width. */
function setSentence(scraps: readonly TracedScrap[], room: Box) {
  const sizes = [36, 33, 30, 27, 24, 21, 19, 17, 15].filter((size) => size <= Math.max(room.width / 20, 21));
  const size = sizes.find((each) => bottomOf(setStrips(scraps, each, room).at(-1)) <= bottomOf(room)) ?? 13;
  const strips = setStrips(scraps, size, room);
  if (strips.some(({ y }) => y !== room.y)) return { size, strips };
  const extra = (room.width + stripGap - sum(strips.map(({ width }) => width + stripGap))) / strips.length;
  return { size, strips: strips.map((one, at) => ({ ...one, x: one.x + at * extra, width: one.width + extra })) };
}

function drawStrip(strip: Strip, scraps: readonly TracedScrap[], size: number, isLit: boolean): Marks {
  const { x, y, width, height, words } = strip;
  const hue = hueOf(scraps[strip.scrap] as TracedScrap);
  const length = widthOf(words, size);
  const shared = strip.isEnd ? (scraps[strip.scrap + 1]?.overlap ?? 0) : 0;
  const underline = shared === 0 ? 0 : widthOf(words.slice(-shared), size);
  const end = x + (width + length) / 2;
  const middle = y + height / 2;
  return [
    rect(strip, { fill: pale(hue, isLit ? 0.4 : 0.28), stroke: hue, weight: 2, radius: 6 }),
    // The fixed length keeps the text inside its strip even if no font has the metrics of Times.
    text({ x: end - length, y: middle - 1 }, joinWords(words), { ...serif(size), length, colour: "bright" }),
    underline > 0 &&
      rect({ x: end - underline, y: middle + size * 0.55, width: underline, height: 2 }, { fill: "bright" }),
    x > 1 &&
      [0.2, 0.4, 0.6, 0.8].map((share) => {
        const seam = x - stripGap / 2;
        const level = y + share * height;
        const reach = size / 4;
        return line(
          { x: seam - reach, y: level + 2 },
          { x: seam + reach, y: level - 2 },
          { stroke: "bright", weight: 2 },
        );
      }),
  ];
}

interface SentenceDrawing {
  readonly marks: Marks;
  /** The free space beside the parrot, and below the pages. */
  readonly beside: Box;
  readonly below: Box;
  /** The index of the scrap that follows the selected seam. */
  readonly seam: number;
  /** The card of the scrap before that seam, if a line can lead to it from below. */
  readonly seamCard: Box | undefined;
}

/** The scraps arrive one by one as `arrival` rises from 0 to 1. */
export function drawSentence(scraps: readonly TracedScrap[], view: ChartView, arrival: number): SentenceDrawing {
  const isStacked = isNarrow(view);
  const width = view.width - 2;
  const perch = isStacked ? 112 : Math.min(view.height * 0.33, 230);
  const bird = drawBird({ x: 0, y: perch - 1 }, isStacked ? 84 : Math.min(perch - 4, width * 0.25));
  const { size, strips } = setSentence(withEllipsis(scraps), {
    x: 1,
    y: perch,
    width,
    height: isStacked ? (view.height < 440 ? 70 : 86) : width > 700 ? 78 : 100,
  });
  const seam = clamp(Number(view.selected ?? clearestSeam(scraps)), Math.min(1, scraps.length - 1), scraps.length - 1);
  const belowHeight = isStacked ? 76 : 100;
  const stripsEnd = bottomOf(strips.at(-1));
  const cardsEnd = view.height - belowHeight;
  const first = clamp(seam - 1, 0, Math.max(scraps.length - maxCards, 0));
  const quoted = scraps.slice(first, first + maxCards);
  // A low picture has its pages side by side, in smaller type.
  const isLow = isStacked && cardsEnd - stripsEnd < quoted.length * minCardPitch;
  const cards = quoted.map((_, at): Box => {
    if (isLow) {
      const pitch = (width + 6) / quoted.length;
      return {
        x: 1 + at * pitch,
        y: stripsEnd + 12,
        width: pitch - 6,
        height: Math.min(cardsEnd - stripsEnd - 6, 100),
      };
    }
    if (isStacked) {
      const pitch = Math.min((cardsEnd - stripsEnd - 10) / quoted.length, 84);
      return { x: 1, y: stripsEnd + 14 + at * pitch, width, height: pitch - 6 };
    }
    const pitch = (width + 14) / quoted.length;
    return { x: 1 + at * pitch, y: Math.min(cardsEnd - 116, stripsEnd + 90), width: pitch - 14, height: 116 };
  });
  const shownOf = (at: number): number =>
    phase(arrival, (0.85 * at) / scraps.length, (0.85 * (at + 0.8)) / scraps.length);
  const pages = quoted.map((scrap, at) => {
    const card = cards[at] as Box;
    const strip = strips.findLast((one) => one.scrap === first + at);
    const flows = (isLow || !isStacked) && strip !== undefined && bottomOf(strip) === stripsEnd;
    const marks = [
      flows && path(ribbon(strip, card), { fill: pale(hueOf(scrap), 0.13) }),
      drawPageCard(
        scrap,
        scraps[first + at + 1]?.overlap ?? 0,
        card,
        isLow ? 13 : isStacked ? 15 : card.width < 230 ? 16 : 21,
      ),
    ];
    return group(marks, { opacity: shownOf(first + at) });
  });
  const sentence = strips.map((strip) =>
    group(drawStrip(strip, scraps, size, view.pointed === String(strip.scrap)), { opacity: shownOf(strip.scrap) }),
  );
  const targets = scraps.map((scrap, at) => {
    const strip = strips.find((one) => one.scrap === at);
    return strip && target(String(at), strip, `${joinWords(scrap.words)} (${originOf(scrap)})`);
  });
  const left = bird.width + (isStacked ? 8 : width * 0.06);
  return {
    marks: [pages, sentence, bird.marks, targets],
    beside: { x: left, y: 0, width: view.width - left - 1, height: perch - 8 },
    below: { x: 1, y: bottomOf(cards.at(-1)), width, height: belowHeight },
    seam,
    seamCard: isStacked ? undefined : cards[seam - 1 - first],
  };
}
