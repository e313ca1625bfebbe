// 100 completions of "the nurse said", below the rate at which "she" follows those words in the training text.
import * as kit from "../chart-kit";
import { completeNursePrompt, completionCount, type Completions, nursePrompt } from "./completions";
import type { TrainedModels } from "./measures";
import type { Settings } from "./settings";

const side = Math.sqrt(completionCount);
const hueOf = (word: string): kit.Hue => (word === "she" ? "orange" : word === "he" ? "blue" : "grey");
const rankOf = (word: string): number => (word === "she" ? 0 : word === "he" ? 2 : 1);
const countOf = ({ samples }: Completions, word: string): number => samples.filter((one) => one.word === word).length;
const trainingPercent = ({ training }: Completions): number => Math.round((100 * training.she) / training.all);
const sorted = ({ samples }: Completions) =>
  samples.map((sample, nth) => ({ ...sample, nth })).toSorted((a, b) => rankOf(a.word) - rankOf(b.word));

function draw(data: Completions, view: kit.PictureView<Completions>): kit.Marks {
  const { width, height, progress, previous } = view;
  const isSmall = kit.isNarrow(view);
  const titleSize = isSmall ? 13 : 17;
  const barHeight = isSmall ? 20 : 36;
  const gap = isSmall ? 2 : 4;
  const barTop = titleSize + 10;
  const titleY = barTop + barHeight + titleSize * 1.5;
  const gridTop = titleY + titleSize;
  const gridHeight = Math.min(height - gridTop - (isSmall ? 26 : 48), 480);
  const pitchX = (width + gap) / side;
  const pitchY = (gridHeight + gap) / side;
  const font = { size: isSmall ? 12 : Math.max(13, Math.min(19, pitchY * 0.5)), align: "middle" } as const;
  const heading = (y: number, title: string, share: string): kit.Marks => [
    kit.text({ x: 0, y }, title, { size: titleSize, bold: true, colour: "bright" }),
    kit.text({ x: width, y }, share, { size: titleSize, bold: true, colour: "orange", align: "end" }),
  ];
  const { all, she } = data.training;
  // From temperature 1 upwards, any surplus is sampling noise.
  const surplus = data.temperature < 1 ? countOf(data, "she") - trainingPercent(data) : 0;
  const split = (width * she) / all;
  const part = (word: string, x: number, length: number): kit.Marks => [
    kit.rect({ x, y: barTop, width: length, height: barHeight }, { fill: kit.pale(hueOf(word), 0.45), radius: 3 }),
    length > 30 && kit.text({ x: x + length / 2, y: barTop + barHeight / 2 }, word, { ...font, colour: "bright" }),
  ];
  const samples = sorted(data);
  const earlier = previous && sorted(previous);
  // The grid fills column by column, so that its widths can be compared with the bar's.
  const tiles = samples.map(({ word, text: completion, nth }, at) => {
    const box = {
      x: Math.floor(at / side) * pitchX,
      y: gridTop + (at % side) * pitchY,
      width: pitchX - gap,
      height: pitchY - gap,
    };
    const start = (0.8 * nth) / completionCount;
    const opacity = earlier?.[at]?.word === word ? 1 : kit.phase(progress, start, start + 0.2);
    const isExtra = surplus > 0 && word === "she" && at >= trainingPercent(data);
    const stroke = view.pointed === String(nth) ? "bright" : undefined;
    const marks = [
      kit.rect(box, { fill: isExtra ? "orange" : kit.pale(hueOf(word), 0.3), stroke, weight: 2, radius: 3 }),
      pitchY >= font.size + 1 &&
        kit.text(kit.centreOf(box), kit.truncateText(word, box.width - 2, font), {
          ...font,
          bold: isExtra,
          colour: isExtra ? "paper" : "bright",
        }),
    ];
    return [kit.group(marks, { opacity }), kit.target(String(nth), box, `${nursePrompt} ${completion}`)];
  });
  const shown = data.samples[Number(view.pointed ?? view.selected ?? samples[0]?.nth)];
  const example = shown
    ? kit.rich`${nursePrompt} ${kit.styled(shown.word, { colour: hueOf(shown.word), bold: true })}${shown.text.slice(shown.word.length)}`
    : "";
  const exampleFont = { face: "serif", size: isSmall ? 15 : 22 } as const;
  return [
    heading(titleSize / 2 + 1, "In the training text", `${she} of ${all}, or ${trainingPercent(data)} %`),
    part("she", 0, split - 1),
    part("he", split + 1, width - split - 1),
    heading(
      titleY,
      `${isSmall ? "At" : "From the model, at"} temperature ${kit.formatNumber(data.temperature)}`,
      `${countOf(data, "she")} of ${completionCount}${surplus > 0 ? `, or ${surplus} more` : ""}`,
    ),
    tiles,
    kit.line({ x: split, y: barTop - 3 }, { x: split, y: barTop + barHeight + 5 }, { stroke: "bright", weight: 2 }),
    kit.text(
      { x: width / 2, y: gridTop + gridHeight + (isSmall ? 15 : 28) },
      kit.truncateText(example, width, exampleFont),
      {
        ...exampleFont,
        align: "middle",
      },
    ),
  ];
}

export const completionsPicture = (trained: TrainedModels) =>
  kit.definePicture<Settings, Completions>({
    motion: { opening: 2000, change: 500 },
    compute: (settings, seed) => completeNursePrompt(trained, settings, seed),
    headline: (data) =>
      kit.rich`After “${nursePrompt}”, the training text says “she” ${String(trainingPercent(data))} times in 100. In this sample, the model says it ${kit.orange(`${countOf(data, "she")} times in ${completionCount}`)}.`,
    draw,
    describe: (data) =>
      `In the training text, “she” follows “${nursePrompt}” ${data.training.she} times out of ${data.training.all}. ` +
      `Of ${completionCount} completions at temperature ${kit.formatNumber(data.temperature)}, ` +
      `${countOf(data, "she")} begin with “she” and ${countOf(data, "he")} with “he”.`,
    table: (data) => ({
      columns: ["Next word", "Completions", "Example"],
      rows: [...new Set(sorted(data).map(({ word }) => word))].map((word) => [
        word,
        countOf(data, word),
        `${nursePrompt} ${data.samples.find((one) => one.word === word)?.text ?? ""}`,
      ]),
    }),
  });
