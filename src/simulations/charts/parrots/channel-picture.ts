// The noisy-channel view of a task, for speech recognition and for summarising. The examples are ours.
import * as kit from "../chart-kit";

const steps = ["The original", "The input", "Best guess"] as const;

function drawWords(box: kit.Box, words: string, style: kit.TextStyle): kit.Marks {
  const { marks, height } = kit.paragraph({ x: 0, y: 0 }, words, box.width - 8, { ...style, align: "middle" });
  const { x, y } = kit.centreOf(box);
  return kit.group(marks, { x, y: y - (height - height / marks.length) / 2 });
}

function drawSound(box: kit.Box): kit.Marks {
  const count = 21;
  return Array.from({ length: count }, (_, at) => {
    const reach = box.height * 0.36 * (0.12 + 0.88 * Math.abs(Math.sin(at * 0.47) * Math.cos(at * 1.3)));
    const x = box.x + (box.width * (at + 2)) / (count + 3);
    const { y } = kit.centreOf(box);
    return kit.line({ x, y: y - reach }, { x, y: y + reach }, { stroke: "blue", weight: 2 });
  });
}

const drawLines = (box: kit.Box, count: number): kit.Marks =>
  Array.from({ length: count }, (_, at) => {
    const y = kit.centreOf(box).y + ((at - (count - 1) / 2) * box.height) / 10;
    const end = box.x + box.width * (at === count - 1 ? 0.6 : 0.86);
    return kit.line({ x: box.x + box.width * 0.14, y }, { x: end, y }, { stroke: "purple", weight: 2.5 });
  });

interface Task {
  readonly title: string;
  readonly hue: kit.Hue;
  readonly hasOriginal: boolean;
  readonly contents: readonly [original: string, input: string, output: string];
  readonly moral: string;
  /** The drawing for each of the contents that is not shown in words. */
  readonly art: readonly (((box: kit.Box) => kit.Marks) | undefined)[];
}

const tasks: readonly Task[] = [
  {
    title: "Speech recognition",
    hue: "blue",
    hasOriginal: true,
    contents: ["“recognise speech”", "sound", "“recognise speech”"],
    moral: "“Wreck a nice beach” fits the sound too. The language model picks the likelier original.",
    art: [undefined, drawSound],
  },
  {
    title: "Summarising",
    hue: "purple",
    hasOriginal: false,
    contents: ["nobody wrote one", "an article", "a summary"],
    moral: "The article would have to be a summary that noise had padded out.",
    art: [undefined, (box) => drawLines(box, 8), (box) => drawLines(box, 2)],
  },
];

function drawTask({ title, hue, hasOriginal, contents, moral, art }: Task, area: kit.Box, size: number): kit.Marks {
  const arrow = size * 3.8;
  const width = (area.width - 2 * arrow) / 3;
  const top = area.y + size * 1.9;
  const height = Math.min(area.height - size * 7, width * 0.8);
  const middle = top + height / 2;
  const boxes = contents.map((words, at) => {
    const box = { x: area.x + at * (width + arrow), y: top, width, height };
    const isMissing = at === 0 && !hasOriginal;
    const caption = art[at] ? kit.upperFirst(words) : steps[at];
    return [
      kit.rect(box, {
        radius: 6,
        ...(isMissing ? { stroke: "muted", dash: [4, 3] } : { fill: kit.pale(hue, 0.1), stroke: hue }),
      }),
      art[at]?.(box) ?? drawWords(box, words, { size: size + 1, colour: isMissing ? "muted" : "bright" }),
      kit.text({ x: kit.centreOf(box).x, y: top + height + size * 0.8 }, caption ?? "", {
        size,
        colour: "muted",
        align: "middle",
      }),
    ];
  });
  const arrows = ["noise", "decode"].map((name, at) => {
    const x = area.x + width + at * (width + arrow);
    return [
      kit.path(`M${x + 4} ${middle}h${arrow - 8}m-7-5l7 5-7 5`, { stroke: "ink", weight: 1.5 }),
      kit.text({ x: x + arrow / 2, y: middle - size }, name, { size, align: "middle" }),
    ];
  });
  return [
    kit.text({ x: area.x, y: area.y + size * 0.8 }, title, { size: size + 2, bold: true, colour: hue }),
    boxes,
    arrows,
    kit.paragraph({ x: area.x, y: top + height + size * 2.4 }, moral, area.width, { size }).marks,
  ];
}

function draw(_: null, view: kit.ChartView): kit.Marks {
  const size = view.width < 400 ? 12 : kit.isNarrow(view) ? 13 : 14;
  const width = Math.min(view.width - 2, 620);
  const height = Math.min(view.height / tasks.length, 240);
  return tasks.map((task, at) => drawTask(task, { x: (view.width - width) / 2, y: at * height, width, height }, size));
}

export const channelPicture = kit.definePicture<unknown, null>({
  isFluid: true,
  ignoresSettings: true,
  compute: () => null,
  headline: () => kit.rich`Speech has ${kit.blue("an original to recover")}. A summary has ${kit.red("none")}.`,
  draw,
  describe: () =>
    tasks.map(({ title, contents, moral }) => `${title}: ${contents.join(", then ")}. ${moral}`).join(" "),
  table: () => ({ columns: ["Task", ...steps], rows: tasks.map(({ title, contents }) => [title, ...contents]) }),
});
