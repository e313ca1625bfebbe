// The parrot's pages behind a word list that the reader edits. It is trained again on the pages that are left.
import * as kit from "../chart-kit";
import { toWordIds } from "../language-model/corpus";
import { LanguageModel } from "../language-model/model";
import { englishSources } from "../language-model/text-sources";
import { countNgrams } from "../language-model/training";
import { isPunctuation } from "../language-model/vocabulary";
import { drawBird } from "./bird";
import { builtInCorpus } from "./corpora";
import { pageSources } from "./page-sources";
import type { Settings } from "./settings";
import { endsSentence, joinWords } from "./stitching";

const firstSuspect = "love";
const prompts = ["the tortoise is well and", "take the red"] as const;
const maxWords = 7;

export interface Shelf {
  readonly source: (typeof englishSources)[number];
  /** For each page, whether the filter has dropped it. */
  readonly dropped: readonly boolean[];
}

interface Filtering {
  readonly blocked: readonly string[];
  /** The sentence that condemned a page on the shelf that lost most. */
  readonly example: { readonly source: Shelf["source"]; readonly words: readonly string[] } | undefined;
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
  if (words.every(isPunctuation)) return "(it no longer knows what comes next)";
  return `${joinWords(words)}${endsSentence(words.at(-1)) ? "" : " …"}`;
}

export const droppedCount = ({ dropped }: Shelf): number => dropped.filter(Boolean).length;
const worstOf = (shelves: readonly Shelf[]): Shelf | undefined =>
  shelves.toSorted((a, b) => droppedCount(b) - droppedCount(a)).find((shelf) => droppedCount(shelf) > 0);

const wordsOf = (page: Int32Array): readonly string[] =>
  Array.from(page.subarray(1, -1), (id) => builtInCorpus.vocabulary.words[id] ?? "");

/** Returns the first sentence of a page that contains a blocked word. */
function offendingSentence(page: Int32Array, blocked: readonly string[]): readonly string[] {
  const words = wordsOf(page);
  const at = words.findIndex((word) => blocked.includes(word));
  const start = words.findLastIndex((word, index) => index < at && endsSentence(word)) + 1;
  const end = words.findIndex((word, index) => index > at && endsSentence(word)) + 1;
  return words.slice(start, end || words.length);
}

/** Drops every page that contains one of the words in `list`, which may be any text. */
export function filterPages({ words, order }: Pick<Settings, "words" | "order">, list: string): Filtering {
  const blocked = [...new Set(list.toLowerCase().match(/[\p{L}\p{N}']+/gu))];
  const pages = builtInCorpus.texts(words);
  const isDropped = (page: Int32Array): boolean => wordsOf(page).some((word) => blocked.includes(word));
  const pagesOf = (source: Shelf["source"]) => pages.filter((_, at) => builtInCorpus.sourceOf(words, at) === source);
  const shelves = englishSources.map((source) => ({ source, dropped: pagesOf(source).map(isDropped) }));
  const worst = worstOf(shelves);
  const lostPage = worst && pagesOf(worst.source).find(isDropped);
  const train = (texts: readonly Int32Array[]): LanguageModel =>
    new LanguageModel(countNgrams(texts, order), builtInCorpus.vocabularySize, order);
  const before = train(pages);
  const kept = pages.filter((page) => !isDropped(page));
  const after = kept.length > 0 ? train(kept) : undefined;
  return {
    blocked,
    shelves,
    example: lostPage && { source: worst.source, words: offendingSentence(lostPage, blocked) },
    endings: prompts.map((prompt) => {
      const ending = after ? likeliestEnding(after, prompt) : "(it has nothing left to read)";
      return { prompt, ending, hasChanged: ending !== likeliestEnding(before, prompt) };
    }),
  };
}

const tally = (shelf: Shelf): string => `${droppedCount(shelf)} of ${shelf.dropped.length}`;

/** Draws each page as a sheet on a shelf, or as the gap that it has left. */
export function drawPages({ source, dropped }: Shelf, box: kit.Box): kit.Marks {
  const pitch = box.width / dropped.length;
  return dropped.map((isDropped, page) =>
    kit.rect(
      { ...box, x: box.x + page * pitch, width: pitch * 0.75 },
      isDropped ? { fill: kit.pale("red", 0.14), radius: 1.5 } : { fill: pageSources[source].hue, radius: 1.5 },
    ),
  );
}

function drawShelf(shelf: Shelf, box: kit.Box, size: number): kit.Marks {
  const { title, hue } = pageSources[shelf.source];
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
    drawPages(shelf, { ...box, y: box.y + size + 3, height: box.height - size - 10 }),
  ];
}

/** Quotes a dropped page, with the blocked words in red. */
function drawExample({ example, blocked }: Filtering, box: kit.Box, size: number): kit.Marks {
  if (!example) return [];
  const font = { size: size + 3, face: "serif" } as const;
  const quote = example.words.flatMap((word, at) => {
    const spaced = at === 0 || isPunctuation(word) ? word : ` ${word}`;
    return blocked.includes(word) ? { text: spaced, colour: "red" as const, bold: true } : { text: spaced };
  });
  const x = box.x + 10;
  return [
    kit.rect(box, { fill: kit.pale("red", 0.05), stroke: "red", dash: [5, 4], radius: 6 }),
    kit.text({ x, y: box.y + box.height * 0.28 }, "A whole page was dropped for this:", { size, colour: "muted" }),
    kit.text({ x, y: box.y + box.height * 0.68 }, kit.truncateText(quote, box.width - 20, font), font),
  ];
}

function draw(filtering: Filtering, view: kit.ChartView): kit.Marks {
  const { shelves, endings, blocked } = filtering;
  const { small, large } = kit.fontSizes(view);
  const speech = Math.max(view.height * 0.26, 88);
  const card = small * 3.6;
  const pitch = (view.height - speech - card - 6) / shelves.length;
  const bird = drawBird({ x: 0, y: view.height - 2 }, Math.min(speech - 8, view.width * 0.2));
  const x = bird.width + 12;
  const font = { size: large + 2, face: "serif" } as const;
  const across = { x: 1, width: view.width - 2 };
  return [
    shelves.map((shelf, at) => drawShelf(shelf, { ...across, y: 2 + at * pitch, height: pitch }, small)),
    drawExample(filtering, { ...across, y: view.height - speech - card - 3, height: card }, small),
    bird.marks,
    endings.map(({ prompt, ending, hasChanged }, at) => {
      const y = view.height - speech + 14 + (at * (speech - 4)) / endings.length;
      const opening = kit.text({ x, y }, `${prompt} …`, { ...font, colour: "muted" });
      const taken = { x, y: y - font.size / 2, width: kit.measureText(opening.text, font), height: font.size };
      const when = kit.text({ x: view.width - 2, y }, blocked.length > 0 ? "after the filter" : "before the filter", {
        size: small,
        colour: "muted",
        align: "end",
      });
      return [
        opening,
        kit.labelsThatFit([[when]], { x: 0, y: 0, width: view.width, height: view.height }, [taken]),
        kit.text({ x, y: y + font.size + 2 }, kit.truncateText(ending, view.width - x, { ...font, bold: true }), {
          ...font,
          bold: true,
          colour: hasChanged ? "red" : "bright",
        }),
      ];
    }),
  ];
}

function headline({ blocked, shelves }: Filtering): kit.Headline {
  if (blocked.length === 0) return kit.rich`Each bar is a page. The parrot has read them all.`;
  const list = blocked.length > 3 ? `these ${blocked.length} words` : kit.joinList(blocked.map((word) => `“${word}”`));
  const worst = worstOf(shelves);
  if (!worst) return kit.rich`Blocking ${list} drops none of these pages.`;
  const name = pageSources[worst.source].title.toLowerCase();
  const others = kit.sum(shelves.map(droppedCount)) - droppedCount(worst);
  const rest = others === 0 ? "" : `, and ${kit.formatCount(others, "other page")}`;
  return kit.rich`Blocking ${list} drops ${kit.red(`${tally(worst)} ${name}`)}${rest}.`;
}

const presentation: Omit<kit.StudyPicture<Settings, Filtering>, "compute"> = {
  ignoresSettings: true,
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
};

/** Starts with every page, and blocks one word in its only move. */
export const filteredPicture = kit.definePicture<Settings, Filtering>({
  ...presentation,
  compute: (settings, _, { text: moves }) => filterPages(settings, moves === "" ? "" : firstSuspect),
  next: ({ blocked }) => (blocked.length === 0 ? { label: `Block “${firstSuspect}”`, move: "0" } : undefined),
});

export const blocklistPicture = kit.definePicture<Settings, Filtering>({
  ...presentation,
  field: { label: "Blocklist", initial: firstSuspect, placeholder: "Type any words", maxLength: 60 },
  compute: (settings, _, { text }) => filterPages(settings, text),
});
