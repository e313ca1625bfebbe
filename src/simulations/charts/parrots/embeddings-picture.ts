// The simplest word vectors: how often each word stands next to a few others in the built-in corpus.
import * as kit from "../chart-kit";
import { builtInCorpus } from "./corpora";

const pairs = [
  { hue: "blue", words: ["monday", "friday"] },
  { hue: "orange", words: ["butter", "flour"] },
  { hue: "purple", words: ["nurse", "surgeon"] },
] as const;

const corpusWords = 16_000;
const columnsPerPair = 2;

export interface Embeddings {
  readonly neighbours: readonly string[];
  readonly rows: readonly { readonly word: string; readonly hue: kit.Hue; readonly counts: readonly number[] }[];
}

/** Returns the word on either side of each occurrence. */
function neighboursOf(word: string): readonly string[] {
  const { words } = builtInCorpus.vocabulary;
  const id = words.indexOf(word);
  return builtInCorpus
    .texts(corpusWords)
    .flatMap((page) => [...page].flatMap((each, at) => (each === id ? [page[at - 1], page[at + 1]] : [])))
    .map((each) => words[each ?? 0] ?? "")
    .filter((each) => /\w/.test(each));
}

const countIn = (list: readonly string[], word: string): number => list.filter((each) => each === word).length;

const commonest = (list: readonly string[]): readonly string[] =>
  [...new Set(list)].toSorted((a, b) => countIn(list, b) - countIn(list, a));

export function embeddings(): Embeddings {
  const neighbours = pairs.reduce<readonly string[]>((chosen, { words }) => {
    const fresh = commonest(words.flatMap(neighboursOf)).filter((word) => !chosen.includes(word));
    return [...chosen, ...fresh.slice(0, columnsPerPair)];
  }, []);
  const rows = pairs.flatMap(({ hue, words }) =>
    words.map((word) => {
      const seen = neighboursOf(word);
      return { word, hue, counts: neighbours.map((each) => countIn(seen, each)) };
    }),
  );
  return { neighbours, rows };
}

function cosine(one: readonly number[], other: readonly number[]): number {
  return kit.sum(one.map((count, at) => count * (other[at] ?? 0))) / (Math.hypot(...one) * Math.hypot(...other));
}

/** Returns, for each word, the other word whose vector points most nearly the same way. */
export const nearestWords = ({ rows }: Embeddings): readonly string[] =>
  rows.map(
    (row) =>
      rows
        .filter((other) => other !== row)
        .toSorted((a, b) => cosine(row.counts, b.counts) - cosine(row.counts, a.counts))[0]?.word ?? "",
  );

function draw({ neighbours, rows }: Embeddings, view: kit.ChartView): kit.Marks {
  const size = view.width < 400 ? 12 : 14;
  const width = Math.min(view.width, 600);
  const left = size * 5.4;
  const top = size * 3.8;
  const across = (width - left) / neighbours.length;
  const down = Math.min((view.height - top) / (rows.length + 0.6), 52);
  const middleOf = (column: number): number => left + (column + 0.5) * across;
  const marks = [
    kit.text({ x: (left + width) / 2, y: size * 0.8 }, "Times seen next to the word…", { size, align: "middle" }),
    neighbours.map((word, at) =>
      kit.text({ x: middleOf(at), y: top - size }, word, { size, bold: true, colour: "bright", align: "middle" }),
    ),
    rows.map(({ word, hue, counts }, row) => {
      const y = top + (row + 0.3 * Math.floor(row / 2)) * down;
      const middle = y + down / 2 - 1;
      return [
        kit.text({ x: 1, y: middle }, word, { size: size + 2, bold: true, colour: hue }),
        counts.map((count, at) => [
          kit.rect(
            { x: left + at * across + 1, y, width: across - 2, height: down - 3 },
            { fill: kit.pale(hue, 0.05 + (0.45 * count) / Math.max(...counts)), radius: 4 },
          ),
          kit.text({ x: middleOf(at), y: middle }, String(count), {
            size: size + 1,
            colour: count > 0 ? "bright" : "muted",
            align: "middle",
          }),
        ]),
      ];
    }),
  ];
  return kit.group(marks, { x: (view.width - width) / 2 });
}

export const embeddingsPicture = kit.definePicture<unknown, Embeddings>({
  isFluid: true,
  ignoresSettings: true,
  compute: embeddings,
  headline: () => kit.rich`Words that keep the same company get ${kit.strong("similar rows of numbers")}.`,
  draw,
  describe(data) {
    const nearest = nearestWords(data);
    const likenesses = data.rows.map(({ word }, at) => `“${word}” is most like “${nearest[at] ?? ""}”`);
    return `Each word has a row of counts, one for each neighbouring word. By those, ${kit.joinList(likenesses)}.`;
  },
  table: ({ neighbours, rows }) => ({
    columns: ["Word", ...neighbours],
    rows: rows.map(({ word, counts }) => [word, ...counts]),
  }),
});
