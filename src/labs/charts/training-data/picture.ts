// Text generated with and without duplicates in the training text, with the passages copied word for word.
import * as kit from "../chart-kit";
import { vocabulary } from "../language-model/corpus";
import { endMarker } from "../language-model/vocabulary";
import { minCopiedWords, sampleText, type Settings, shareCopied } from "./memorisation";

interface Sample {
  readonly repeated: Settings["repeated"];
  /** The text from shortly before its first copied passage. */
  readonly words: readonly { readonly word: string; readonly isCopied: boolean }[];
  /** The mean share of the output that is copied, in whole per cent. */
  readonly share: number;
}

interface Data {
  readonly copies: number;
  readonly samples: readonly [kept: Sample, dropped: Sample];
}

const shareSeeds = 20;
const leadIn = 14;
const titles = { kept: "Duplicates kept", dropped: "Duplicates removed" } as const;
const colours = { kept: "orange", dropped: "blue" } as const;

function dataFor(settings: Settings, seed: number, seeds: number): Data {
  const sampleOf = (repeated: Settings["repeated"]): Sample => {
    const { words, copied } = sampleText({ ...settings, repeated }, seed);
    const all = Array.from(words, (id, at) => ({
      id,
      word: vocabulary.words[id] ?? "",
      isCopied: copied[at] === true,
    }));
    const shares = Array.from({ length: seeds }, (_, run) => shareCopied({ ...settings, repeated }, run + 1));
    return {
      repeated,
      words: all.slice(Math.max(copied.indexOf(true) - leadIn, 0)).filter(({ id }) => id > endMarker),
      share: Math.round(kit.mean(shares)),
    };
  };
  return { copies: settings.copies, samples: [sampleOf("kept"), sampleOf("dropped")] };
}

function headline({ copies, samples: [kept, dropped] }: Data): kit.Headline {
  const before = kit.orange(`${kept.share} %`);
  const after = kit.blue(`${dropped.share} %`);
  return copies > 1
    ? kit.rich`Trained on ${String(copies)} copies of one notice, a model recites ${before} of its output word for word. Without the duplicates, it recites ${after}.`
    : kit.rich`With no duplicates in its training text, ${before} of what the model writes is copied word for word.`;
}

const spaced = (word: string): string => (/^[.,?]$/.test(word) ? word : ` ${word}`);

function card({ repeated, words, share }: Sample, box: kit.Box, size: number): kit.Marks {
  const colour = colours[repeated];
  const font = { face: "serif", size } as const;
  const pitch = size * 1.38;
  const spans = words.slice(0, 240).map(({ word, isCopied }, at): kit.Span => ({
    text: at === 0 ? word : spaced(word),
    colour: isCopied ? colour : "muted",
  }));
  const rows = kit.wrapText(spans, box.width - 28, font).slice(0, Math.floor((box.height - 48) / pitch));
  return [
    kit.rect(box, { fill: kit.pale("ink", 0.06), stroke: kit.pale("ink", 0.2), radius: 8 }),
    kit.text({ x: box.x + 14, y: box.y + 22 }, titles[repeated], { size: 15, bold: true, colour }),
    kit.text({ x: box.x + box.width - 14, y: box.y + 22 }, `${share} % copied`, {
      size: 17,
      bold: true,
      colour,
      align: "end",
    }),
    rows.map((row, at) => kit.text({ x: box.x + 14, y: box.y + 42 + (at + 0.5) * pitch }, row, font)),
  ];
}

function draw({ samples }: Data, view: kit.PictureView<Data>): kit.Marks {
  const width = view.width - 2;
  const height = view.height - 26;
  const boxAt = (index: number): kit.Box =>
    width >= 820
      ? { x: 1 + (index * (width + 16)) / 2, y: 1, width: (width - 16) / 2, height }
      : { x: 1, y: 1 + (index * (height + 12)) / 2, width, height: (height - 12) / 2 };
  return [
    samples.map((sample, index) => card(sample, boxAt(index), kit.isNarrow(view) ? 15 : width >= 820 ? 22 : 19)),
    kit.text({ x: 0, y: view.height - 9 }, `In colour: ${minCopiedWords} or more words copied in a row`, {
      colour: "muted",
    }),
  ];
}

export const copiedPassagePicture = kit.definePicture<Settings, Data>({
  compute: (settings, seed) => dataFor(settings, seed, 2),
  *refine(_, settings, seed) {
    yield { data: dataFor(settings, seed, shareSeeds), share: 1 };
  },
  headline,
  draw,
  describe: ({ samples }) =>
    samples
      .map(({ repeated, words, share }) => {
        const start = words.slice(0, 60).map(({ word }) => spaced(word));
        return `${titles[repeated]}, ${share} % copied: “${start.join("").trim()}…”`;
      })
      .join(" "),
  table: ({ samples }) => ({
    columns: ["Training text", "Output copied word for word (%)"],
    rows: samples.map(({ repeated, share }) => [titles[repeated], share]),
  }),
});
