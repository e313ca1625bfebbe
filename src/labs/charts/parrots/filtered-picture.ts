// The parrot's pages behind a word list that the reader edits. It is trained again on the pages that are left.
import * as kit from "../chart-kit";
import { toWordIds } from "../language-model/corpus";
import { LanguageModel } from "../language-model/model";
import { englishSources } from "../language-model/text-sources";
import { countNgrams } from "../language-model/training";
import { drawBird } from "./bird";
import { builtInCorpus } from "./corpora";
import { pageSources } from "./page-sources";
import type { Settings } from "./settings";
import { endsSentence, joinWords } from "./stitching";

/** A move is the digit of the word to block or unblock. */
const suspectWords = ["love", "pills", "knife"] as const;
const prompts = ["the tortoise is well and", "take the red"] as const;
const maxWords = 7;

interface Shelf {
  readonly source: (typeof englishSources)[number];
  /** For each page, whether the filter has dropped it. */
  readonly dropped: readonly boolean[];
}

interface Filtering {
  readonly isUntouched: boolean;
  readonly blocked: readonly string[];
  readonly shelves: readonly Shelf[];
  readonly endings: readonly { readonly prompt: string; readonly ending: string; readonly hasChanged: boolean }[];
}

/** Finishes a sentence with the likeliest word at each step. */
function likeliestEnding(model: LanguageModel, prompt: string): string {
  const words: string[] = [];
  let context = toWordIds(prompt).reduce((now, word) => model.after(now, word), model.start);
  while (words.length < maxWords && !endsSentence(words.at(-1))) {
    const odds = model.distribution(context);
    const word = odds.indexOf(Math.max(...odds));
    words.push(builtInCorpus.vocabulary.words[word] ?? "");
    context = model.after(context, word);
  }
  return `${joinWords(words)}${endsSentence(words.at(-1)) ? "" : " …"}`;
}

export function filterPages({ words, order }: Pick<Settings, "words" | "order">, moves: string): Filtering {
  const blocked = suspectWords.filter((_, at) => moves.split(String(at)).length % 2 === 0);
  const pages = builtInCorpus.texts(words);
  const ids = toWordIds(blocked.join(" "));
  const isDropped = (page: Int32Array): boolean => ids.some((id) => page.includes(id));
  const train = (texts: readonly Int32Array[]): LanguageModel =>
    new LanguageModel(countNgrams(texts, order), builtInCorpus.vocabularySize, order);
  const before = train(pages);
  const after = train(pages.filter((page) => !isDropped(page)));
  return {
    isUntouched: moves === "",
    blocked,
    shelves: englishSources.map((source) => ({
      source,
      dropped: pages.filter((_, page) => builtInCorpus.sourceOf(words, page) === source).map(isDropped),
    })),
    endings: prompts.map((prompt) => {
      const ending = likeliestEnding(after, prompt);
      return { prompt, ending, hasChanged: ending !== likeliestEnding(before, prompt) };
    }),
  };
}

export const droppedCount = ({ dropped }: Shelf): number => dropped.filter(Boolean).length;
const tally = (shelf: Shelf): string => `${droppedCount(shelf)} of ${shelf.dropped.length}`;

function drawShelf(shelf: Shelf, box: kit.Box, size: number): kit.Marks {
  const { title, hue } = pageSources[shelf.source];
  const pitch = box.width / shelf.dropped.length;
  const isHit = droppedCount(shelf) > 0;
  const y = box.y + size / 2;
  return [
    kit.text({ x: box.x, y }, title, { size, bold: true, colour: hue }),
    kit.text({ x: box.x + box.width, y }, isHit ? `${tally(shelf)} dropped` : `${shelf.dropped.length} pages`, {
      size,
      bold: isHit,
      colour: isHit ? "red" : "muted",
      align: "end",
    }),
    shelf.dropped.map((isDropped, page) =>
      kit.rect(
        { x: box.x + page * pitch, y: box.y + size + 4, width: pitch * 0.75, height: box.height - size - 12 },
        isDropped ? { stroke: "red", dash: [2, 2], radius: 1.5 } : { fill: hue, radius: 1.5 },
      ),
    ),
  ];
}

function draw({ blocked, shelves, endings }: Filtering, view: kit.ChartView): kit.Marks {
  const { small, large } = kit.fontSizes(view);
  const top = 44;
  const speech = Math.max(view.height * 0.3, 112);
  const pitch = (view.height - top - speech) / shelves.length;
  const bird = drawBird({ x: 0, y: view.height - 2 }, Math.min(speech - 20, view.width * 0.2));
  const buttons = suspectWords.map((label, at) => ({ label, move: String(at), isChosen: blocked.includes(label) }));
  const x = bird.width + 12;
  const font = { size: large + 2, face: "serif" } as const;
  return [
    kit.text({ x: 0, y: 17 }, "Drop pages with", { size: small }),
    kit.moveButtons(buttons, { x: 8.4 * small, y: 2, width: view.width, height: 30 }, { size: small + 1, bold: true }),
    shelves.map((shelf, at) =>
      drawShelf(shelf, { x: 1, y: top + at * pitch, width: view.width - 2, height: pitch }, small),
    ),
    bird.marks,
    endings.map(({ prompt, ending, hasChanged }, at) => {
      const y = view.height - speech + 18 + (at * (speech - 8)) / endings.length;
      return [
        kit.text({ x, y }, `${prompt} …`, { ...font, colour: "muted" }),
        kit.text({ x, y: y + font.size + 3 }, kit.truncateText(ending, view.width - x, { ...font, bold: true }), {
          ...font,
          bold: true,
          colour: hasChanged ? "red" : "bright",
        }),
      ];
    }),
  ];
}

function headline({ blocked, shelves }: Filtering): kit.Headline {
  const [worst] = shelves.toSorted((a, b) => droppedCount(b) - droppedCount(a));
  if (!worst || blocked.length === 0) return kit.rich`Each bar is a page. The parrot has read them all.`;
  const name = pageSources[worst.source].title.toLowerCase();
  return kit.rich`Blocking ${kit.joinList(blocked.map((word) => `“${word}”`))} drops ${kit.red(`${tally(worst)} ${name}`)}.`;
}

export const filteredPicture = kit.definePicture<Settings, Filtering>({
  ignoresSettings: true,
  compute: (settings, _, { text: moves }) => filterPages(settings, moves),
  next: ({ isUntouched }) => (isUntouched ? { label: `Block “${suspectWords[0]}”`, move: "0" } : undefined),
  headline,
  draw,
  describe: ({ shelves, endings }) =>
    [
      ...shelves.map((shelf) => `${pageSources[shelf.source].title}: ${tally(shelf)} pages dropped.`),
      ...endings.map(({ prompt, ending }) => `The parrot says: “${prompt} ${ending}”`),
    ].join(" "),
  table: ({ shelves }) => ({
    columns: ["Source", "Pages dropped"],
    rows: shelves.map((shelf) => [pageSources[shelf.source].title, tally(shelf)]),
  }),
});
