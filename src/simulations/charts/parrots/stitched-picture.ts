// The parrot finishes a sentence from a start that the reader picks.
import {
  type Box,
  type ChartView,
  circle,
  clamp,
  definePicture,
  fontSizes,
  group,
  isNarrow,
  line,
  type Marks,
  measureText,
  moveButtons,
  phase,
  plainText,
  rect,
  rich,
  spellNumber,
  text,
  truncateText,
  upperFirst,
} from "../chart-kit";
import { isPunctuation } from "../language-model/vocabulary";
import type { TrainedModels } from "./measures";
import { originOf } from "./page-sources";
import { drawSentence } from "./sentence-view";
import type { Settings } from "./settings";
import { joinWords, sentenceOf, stitch, type TracedScrap } from "./stitching";

interface Start {
  readonly words: readonly string[];
  /** The seed of its first ending. */
  readonly seed: number;
}

export interface Stitching {
  readonly starts: readonly string[];
  readonly chosen: number;
  /** The most words of context that the model uses. */
  readonly context: number;
  readonly scraps: readonly TracedScrap[];
}

/** The seeds were picked for sentences that cross from one kind of page to another. Later endings are not picked. */
export const builtInStarts = [
  { words: ["nobody", "may"], seed: 90 },
  { words: ["the", "tortoise"], seed: 1 },
  { words: ["put", "the", "cake"], seed: 5 },
  { words: ["the", "cat"], seed: 12 },
] as const satisfies readonly Start[];

/** Returns the first two words of some sentences of a user's text. */
export function startsIn({ corpus }: TrainedModels): readonly Start[] {
  const [page = []] = corpus.texts(1);
  const words = Array.from(page, (id) => corpus.vocabulary.words[id] ?? "").slice(1, -1);
  const openings = words.flatMap((_, at) => {
    const pair = words.slice(at, at + 2);
    return isPunctuation(words[at - 1] ?? ".") && !pair.some(isPunctuation) ? [pair.join(" ")] : [];
  });
  const distinct = [...new Set(openings)].slice(0, builtInStarts.length);
  return distinct.map((opening) => ({ words: opening.split(" "), seed: 1 }));
}

/** A move is the digit of a start, or this. */
const anotherEnding = "+";

/** Returns a heading and a sentence about the words that link two neighbouring scraps. */
function describeSeam(left: TracedScrap, right: TracedScrap, context: number): readonly [string, string] {
  const missing = [left, right].find(({ page }) => !page);
  if (missing) return ["A pure guess", `“${joinWords(missing.words)}” is on no page.`];
  const shared = left.words.slice(left.words.length - right.overlap);
  if (shared.length === 0) return ["A pure guess", "These pages share no word at the seam."];
  if (shared.length < context - 1)
    return [
      `It fell back on ${spellNumber(shared.length)} of its ${spellNumber(context)} words`,
      `Shorter contexts count too: here, “${joinWords(shared)}”.`,
    ];
  const count =
    shared.length === 1 ? "One shared word is" : `${upperFirst(spellNumber(shared.length))} shared words are`;
  return [`${count} enough`, `At “${joinWords(shared)}”, it slips onto another page.`];
}

function drawCallout(lines: readonly [string, string], space: Box, card: Box | undefined, view: ChartView): Marks {
  const { large } = fontSizes(view);
  const font = { size: large - 1, colour: "paper", align: "middle" } as const;
  const titleFont = { ...font, size: large + 1, bold: true };
  const width = Math.min(Math.max(measureText(lines[0], titleFont), measureText(lines[1], font)) + 48, space.width);
  const anchor = card ? card.x + card.width / 2 : space.width / 2;
  const height = large * 3.7;
  const x = clamp(anchor - width / 2, space.x, space.x + space.width - width);
  const y = space.y + (card ? 28 : 14);
  return [
    card && [
      line({ x: anchor, y: space.y }, { x: anchor, y }, { stroke: "bright", weight: 2 }),
      circle({ x: anchor, y: space.y }, 4, { fill: "bright" }),
    ],
    rect({ x, y, width, height }, { fill: "bright", radius: 7 }),
    text({ x: x + width / 2, y: y + height * 0.33 }, lines[0], titleFont),
    text({ x: x + width / 2, y: y + height * 0.7 }, truncateText(lines[1], width - 12, font), font),
  ];
}

function draw({ starts, chosen, context, scraps }: Stitching, view: ChartView): Marks {
  const { marks, beside, below, seam, seamCard } = drawSentence(scraps, view, view.progress);
  const left = scraps[seam - 1];
  const right = scraps[seam];
  const isSmall = isNarrow(view);
  const font = { size: isSmall ? 14 : beside.width < 420 ? 17 : 21, face: "serif" } as const;
  const choices = starts.map((start, at) => ({
    label: `${plainText(truncateText(start, beside.width / 2 - 2.4 * font.size, font))} …`,
    move: String(at),
    isChosen: at === chosen,
  }));
  const pitch = isSmall ? 34 : Math.min((beside.height - 30) / 3, 54);
  const top = beside.height - 3 * pitch;
  const row = (index: number): Box => ({ ...beside, y: top + index * pitch, height: pitch - (isSmall ? 5 : 10) });
  const again = { label: "Another ending", move: anotherEnding };
  return [
    !isSmall && text({ x: beside.x, y: top - 16 }, "Pick a start", { size: 15, colour: "muted" }),
    moveButtons(choices.slice(0, 2), row(0), font, "Pick a start"),
    moveButtons(choices.slice(2), row(1), font, "Pick a start"),
    moveButtons([again], { ...row(2), height: Math.min(row(2).height, 34) }, { size: isSmall ? 13 : 15, bold: true }),
    marks,
    left &&
      right &&
      group(drawCallout(describeSeam(left, right, context), below, seamCard, view), {
        opacity: phase(view.progress, 0.85, 1),
      }),
  ];
}

export const scrapTable = (scraps: readonly TracedScrap[]) => ({
  columns: ["Scrap", "Longest match"],
  rows: scraps.map((scrap) => [joinWords(scrap.words), originOf(scrap)]),
});

export const stitchedPicture = (trained: TrainedModels, starts: readonly Start[]) =>
  definePicture<Settings, Stitching>({
    motion: { opening: 2400, change: 1400 },
    compute(settings, seed, { text: moves }) {
      const [, digit = "0", endings = ""] = /(\d)?(\+*)$/.exec(moves) ?? [];
      const start = starts[Number(digit)] ?? { words: [], seed: 1 };
      return {
        starts: starts.map(({ words }) => joinWords(words)),
        chosen: Number(digit),
        context: settings.order - 1,
        scraps: stitch(trained, settings, start.seed + seed - 1 + endings.length, start.words),
      };
    },
    // Every move is optional, so the picture is finished from the start.
    next: () => undefined,
    isUnscripted: true,
    headline: ({ scraps }) =>
      scraps.length === 1
        ? rich`This time, the parrot has repeated a sentence from its training text.`
        : rich`The parrot never read this sentence. It stitched it together from ${spellNumber(scraps.length)} scraps.`,
    draw,
    describe: ({ scraps }) =>
      `The model wrote: “${sentenceOf(scraps)}” ` +
      scraps.map((scrap) => `“${joinWords(scrap.words)}”: ${originOf(scrap)}.`).join(" "),
    table: ({ scraps }) => scrapTable(scraps),
  });
