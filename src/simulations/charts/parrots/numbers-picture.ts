// The parrot's sentence and its score, before and after every word of the training text is replaced by a number.
import * as kit from "../chart-kit";
import { builtInModels, renumber } from "./measures";
import { drawSentence } from "./sentence-view";
import type { Settings } from "./settings";
import { builtInStarts, scrapTable } from "./stitched-picture";
import { sentenceOf, stitch, type TracedScrap } from "./stitching";

interface Renumbering {
  readonly sentence: string;
  readonly showsNumbers: boolean;
  readonly scraps: readonly TracedScrap[];
  /** Perplexities on unseen text. The second is missing until the model has been trained on numbers. */
  readonly withWords: number;
  readonly withNumbers: number | undefined;
}

const moves = { words: "w", numbers: "n" } as const;
const score = (perplexity: number): string => perplexity.toFixed(2);

function inNumbers({ words, page, overlap }: TracedScrap): TracedScrap {
  const { corpus } = builtInModels;
  const numbers = (passage: readonly string[]): readonly string[] =>
    passage.map((word) => String(renumber(corpus.vocabulary.words.indexOf(word), corpus)));
  return {
    words: numbers(words),
    overlap,
    ...(page && { page: { ...page, before: numbers(page.before), after: numbers(page.after) } }),
  };
}

function drawScores(
  { withWords, withNumbers }: Renumbering,
  box: kit.Box,
  view: kit.PictureView<Renumbering>,
): kit.Marks {
  const { small, large } = kit.fontSizes(view);
  const isStacked = box.width < 640;
  const left = isStacked ? large * 7.4 : box.width * 0.45;
  const top = box.y + 40;
  const pitch = isStacked ? large + 8 : 34;
  const longest = Math.max(withWords, withNumbers ?? 0);
  const grown = view.previous?.withNumbers === undefined ? kit.phase(view.progress, 0.5, 1) : 1;
  const note = { size: small, colour: "muted" } as const;
  return [
    kit.text({ x: 0, y: isStacked ? box.y + 18 : top }, "Score on unseen text", {
      size: large,
      bold: true,
      colour: "bright",
    }),
    isStacked
      ? kit.text({ x: box.width, y: box.y + 18 }, "Surprise (lower is better)", { ...note, align: "end" })
      : [
          kit.text({ x: 0, y: top + 22 }, "How surprised the model is", note),
          kit.text({ x: 0, y: top + 39 }, "(lower is better)", note),
        ],
    (
      [
        ["With words", withWords, kit.pale("grey", 0.7), 1],
        ["With numbers", withNumbers, "blue", grown],
      ] as const
    ).map(([name, value, fill, share], row) => {
      const y = top + row * pitch;
      const track = { x: left, y: y - pitch * 0.36, width: box.width - left - 4 * large, height: pitch * 0.72 };
      return [
        kit.text({ x: left - 10, y }, name, { size: small + 1, align: "end" }),
        kit.rect(track, { fill: kit.pale("ink", 0.06), radius: 3 }),
        value !== undefined &&
          kit.rect({ ...track, width: (track.width * share * value) / longest }, { fill, radius: 3 }),
        kit.text({ x: left + track.width + 8, y }, value === undefined || share < 1 ? "?" : score(value), {
          size: large,
          bold: true,
          colour: row === 0 ? "bright" : "blue",
        }),
      ];
    }),
  ];
}

function draw(data: Renumbering, view: kit.PictureView<Renumbering>): kit.Marks {
  const { marks, beside, below } = drawSentence(data.scraps, view, view.progress);
  const isSmall = kit.isNarrow(view);
  const label = { size: kit.fontSizes(view).small, colour: "muted" } as const;
  const choices = [
    { label: "Words", move: moves.words, isChosen: !data.showsNumbers },
    { label: "Numbers", move: moves.numbers, isChosen: data.showsNumbers },
  ];
  const quoteTop = beside.height * (isSmall ? 0.46 : 0.62);
  const quoteFont = { size: isSmall ? 14 : beside.width < 500 ? 17 : 23, face: "serif" } as const;
  const quote = kit.paragraph(
    { x: beside.x, y: quoteTop + 1.4 * quoteFont.size },
    `“${data.sentence}”`,
    beside.width,
    quoteFont,
  );
  const buttons = { ...beside, y: isSmall ? 2 : quoteTop - 72, height: isSmall ? 29 : 40 };
  return [
    data.withNumbers !== undefined && [
      !isSmall && kit.text({ x: beside.x, y: buttons.y - 16 }, "Show the text as", label),
      kit.moveButtons(choices, buttons, { size: isSmall ? 13 : 17 }, "Show the sentence as"),
    ],
    kit.text({ x: beside.x, y: quoteTop }, "What you read", { ...label, bold: true }),
    quote.marks.slice(0, 2),
    marks,
    drawScores(data, below, view),
  ];
}

export const numbersPicture = kit.definePicture<Settings, Renumbering>({
  motion: { change: 1600 },
  compute(settings, _, { text: played }) {
    const [{ words, seed }] = builtInStarts;
    const scraps = stitch(builtInModels, settings, seed, words);
    const showsNumbers = played.endsWith(moves.numbers);
    return {
      sentence: sentenceOf(scraps),
      showsNumbers,
      scraps: showsNumbers ? scraps.map(inNumbers) : scraps,
      withWords: Math.exp(builtInModels.loss(settings)),
      withNumbers: played === "" ? undefined : builtInModels.renumberedPerplexity(settings.words, settings.order),
    };
  },
  next: ({ withNumbers }) =>
    withNumbers === undefined ? { label: "Train on numbers", move: moves.numbers } : undefined,
  headline({ withWords, withNumbers }) {
    if (withNumbers === undefined)
      return kit.rich`Trained on words, the parrot scores ${score(withWords)} on text that it has never seen.`;
    const result = score(withNumbers) === score(withWords) ? "exactly the same" : score(withNumbers);
    return kit.rich`With numbers for words, the parrot scores ${kit.blue(result)}.`;
  },
  draw,
  describe: ({ scraps, withWords, withNumbers }) =>
    `The sentence reads “${sentenceOf(scraps)}”. The model's perplexity is ${score(withWords)} with words` +
    (withNumbers === undefined ? "." : `, and ${score(withNumbers)} with numbers.`),
  table: ({ scraps }) => scrapTable(scraps),
});
