// One prompt with the example that the model copies from, and below it how often that works.
import * as kit from "../chart-kit";
import { seededRandom } from "../language-model/corpus";
import { accuracy, answer, longestMatch, promptOf, questionCount, type Settings } from "./prompts";

interface Data {
  readonly settings: Settings;
  readonly words: readonly string[];
  /** The index of the word that the model copies, and the length of the match before it. */
  readonly match: { readonly end: number; readonly length: number } | undefined;
  readonly reply: string;
  readonly expected: string;
  /** The correct answers of the two models, in whole per cent. */
  readonly scores: Readonly<Record<Settings["looks"], number>>;
}

const scoreSeeds = 25;
const sentenceLength = 7;
const models = [
  { looks: "prompt", title: "A model that looks back at the prompt", colour: "orange" },
  { looks: "counts", title: "A model that relies on its training", colour: "blue" },
] as const;

function compute(chosen: Settings, seed: number): Data {
  const settings = { ...chosen, looks: "prompt" } as const;
  const random = seededRandom(seed);
  const prompt = promptOf(settings, random);
  const score = (looks: Settings["looks"]): number =>
    Math.round(kit.mean(Array.from({ length: scoreSeeds }, (_, run) => accuracy({ ...settings, looks }, run + 1))));
  return {
    settings,
    words: prompt.words,
    match: longestMatch(prompt.words, settings.window),
    reply: answer(settings, prompt, random),
    expected: prompt.answer,
    scores: { prompt: score("prompt"), counts: score("counts") },
  };
}

function headline({ settings, words, scores }: Data): kit.Headline {
  const score = kit.orange(`${scores.prompt} %`);
  const baseline = kit.blue(`${scores.counts} %`);
  const examples = Math.floor(words.length / sentenceLength);
  if (examples === 0)
    return kit.rich`Without examples in its prompt, the model can only guess: ${score} of its answers are right.`;
  if (settings.asked === "new")
    return kit.rich`Asked about a thing that the prompt never mentions, the model gets only ${score} right: it was copying, not learning.`;
  if (settings.window < words.length - 1)
    return kit.rich`A model that can look back only ${kit.formatCount(settings.window, "word")} cannot use the earlier examples, and gets ${score} right.`;
  return kit.rich`Given ${kit.formatCount(examples, "example")}, our toy gets ${score} right by copying from them. A model that cannot look back gets ${baseline}.`;
}

function promptMarks(data: Data, width: number, height: number, progress: number): kit.Marks {
  const { words, match, reply, expected, settings } = data;
  const rows = Math.ceil(words.length / sentenceLength);
  const pitch = Math.min((height - 72) / 9, 46);
  const font = { face: "serif", size: kit.clamp(Math.min(pitch * 0.72, width / 17), 15, 26) } as const;
  const tokens = [...words, reply];
  const spaced = (from: number, to: number): string => tokens.slice(from, to).join(" ").replace(" .", ".");
  const place = (index: number) => {
    const row = Math.floor(index / sentenceLength);
    const before = spaced(row * sentenceLength, index);
    const x = 18 + (before === "" ? 0 : kit.measureText(tokens[index] === "." ? before : `${before} `, font));
    return { x, y: 44 + (row + 0.5) * pitch, width: kit.measureText(tokens[index] ?? "", font) };
  };
  const highlight = (from: number, to: number, share: number): kit.Marks => {
    const start = place(from);
    const end = place(to);
    const box = {
      x: start.x - 3,
      y: start.y - pitch * 0.44,
      width: end.x + end.width - start.x + 6,
      height: pitch * 0.88,
    };
    return kit.rect(box, { fill: "orange", radius: 4, opacity: share });
  };
  const found = kit.phase(progress, 0.1, 0.45);
  const copied = kit.phase(progress, 0.5, 1);
  const sentenceStart = (index: number): number => index - (index % sentenceLength);
  const source = match && place(match.end);
  const last = place(words.length);
  const bend = Math.min(width - 14, Math.max(source?.x ?? 0, last.x) + font.size * 7.5);
  const isRight = reply === expected;
  const how = match && isRight ? "Copied from the prompt" : match ? "Wrong example" : "Guessed";
  return [
    kit.rect(
      { x: 0.5, y: 0.5, width: width - 1, height },
      { fill: kit.pale("ink", 0.06), stroke: kit.pale("ink", 0.2), radius: 8 },
    ),
    kit.text(
      { x: 18, y: 22 },
      settings.window < words.length ? "The prompt (the faded part is out of reach)" : "The prompt",
      {
        size: kit.clamp(width / 26, 13, 18),
        colour: "muted",
      },
    ),
    match &&
      [match.end, words.length].map((end) =>
        highlight(Math.max(end - match.length, sentenceStart(end)), end - 1, 0.2 * found),
      ),
    words.map((word, index) =>
      kit.text(place(index), word, {
        ...font,
        colour:
          index === match?.end ? "orange" : index < words.length - settings.window ? kit.pale("ink", 0.4) : "bright",
      }),
    ),
    kit.text({ ...last, x: last.x + 2 }, reply, { ...font, bold: true, colour: "orange", opacity: copied }),
    source &&
      kit.path(
        `M${source.x + source.width + 14} ${source.y}C${bend} ${source.y} ${bend} ${last.y} ${last.x + last.width + 18} ${last.y}m8 -6l-8 6l9 5`,
        { stroke: "orange", weight: 2, opacity: copied },
      ),
    kit.text({ x: 18, y: 58 + rows * pitch }, isRight ? `✓ ${how}` : `✗ ${how}. The right answer is the ${expected}.`, {
      size: kit.clamp(width / 26, 13, 18),
      colour: isRight ? "green" : "red",
      opacity: copied,
    }),
  ];
}

function scoreMarks({ scores }: Data, x: number, y: number, width: number, pitch: number): kit.Marks {
  const size = kit.clamp(width / 22, 13, pitch / 5 + 4);
  return [
    kit.text({ x, y }, `Right answers to ${kit.formatCount(scoreSeeds * questionCount, "such prompt")}`, {
      size,
      colour: "muted",
    }),
    models.map(({ looks, title, colour }, row) => {
      const top = y + 34 + row * pitch;
      const length = Math.max((width * scores[looks]) / 100, 2);
      const height = pitch - 30;
      const isInside = length > width - 80;
      return [
        kit.text({ x, y: top - 11 }, title, { colour, bold: true, size }),
        kit.rect({ x, y: top, width, height }, { fill: kit.pale("ink", 0.08), radius: 2 }),
        kit.rect({ x, y: top, width: length, height }, { fill: colour, radius: 2 }),
        kit.text({ x: x + length + (isInside ? -10 : 10), y: top + height / 2 }, `${scores[looks]} %`, {
          size: Math.min(height - 6, 24),
          bold: true,
          colour: isInside ? "paper" : colour,
          align: isInside ? "end" : "start",
        }),
      ];
    }),
  ];
}

function draw(data: Data, { width, height, progress }: kit.PictureView<Data>): kit.Marks {
  if (width >= 820 || (width >= 560 && height < 480))
    return [
      promptMarks(data, width * 0.52, height - 1, progress),
      scoreMarks(data, width * 0.55, height / 2 - 110, width * 0.45, 100),
    ];
  const pitch = kit.clamp(height / 9, 52, 80);
  const split = height - 2 * pitch - 28;
  return [promptMarks(data, width, split, progress), scoreMarks(data, 0, split + 22, width, pitch)];
}

export const promptPicture = kit.definePicture<Settings, Data>({
  seed: 2,
  isFluid: true,
  motion: { opening: 1600 },
  compute,
  headline,
  draw,
  describe: ({ words, reply, expected }) =>
    `The prompt: “${words.join(" ").replaceAll(" .", ".")}”. The model answers “${reply}”, ${reply === expected ? "which is right" : `but “${expected}” is right`}.`,
  table: ({ scores }) => ({
    columns: ["Model", "Right answers (%)"],
    rows: models.map(({ looks, title }) => [title, scores[looks]]),
  }),
});
