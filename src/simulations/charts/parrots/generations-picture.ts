// A line of parrots, each of which reads only what the one before it wrote. Each row shows the nurses in that text.
import * as kit from "../chart-kit";
import { applyTemperature } from "../language-model/generation";
import { drawBird } from "./bird";
import { percentShe } from "./completions";
import type { Settings } from "./settings";

const parrots = 5;
const nurses = 20;

interface Generations {
  /** The percentage of nurses who are “he”: in the clinic's letters, and then in each parrot's output. */
  readonly men: readonly number[];
  readonly temperature: number;
}

/** Follows the expected shares, as if each parrot wrote so much that chance played no part. */
export function generations(settings: Settings): Generations {
  const men = [100 - percentShe({ ...settings, temperature: 1 })];
  for (let parrot = 0; parrot < parrots; parrot++) {
    const read = (men.at(-1) ?? 0) / 100;
    const [he = 0, she = 0] = applyTemperature(Float64Array.of(read, 1 - read), settings.temperature);
    men.push((100 * he) / (he + she));
  }
  return { men, temperature: settings.temperature };
}

const nameOf = (generation: number): string => (generation === 0 ? "The clinic’s letters" : `Parrot ${generation}`);
const perHundred = (percent: number): string => (percent < 0.5 ? "under 1" : String(Math.round(percent)));

/** Draws a nurse 20 units wide and 30 high, standing on the origin. */
const drawNurse = (foot: kit.Point, scale: number, isMan: boolean): kit.Marks =>
  kit.group(
    [
      kit.path("M-9 0q0-15 9-15t9 15z", { fill: isMan ? "blue" : kit.pale("orange", 0.55) }),
      kit.circle({ x: 0, y: -22 }, 6, { fill: isMan ? "blue" : kit.pale("orange", 0.55) }),
      kit.path("M0-10v7M-3.5-6.5h7", { stroke: "paper", weight: 2 }),
    ],
    { ...foot, scale },
  );

function draw({ men }: Generations, view: kit.ChartView): kit.Marks {
  const { small } = kit.fontSizes(view);
  const pitch = Math.min(view.height / men.length, 90);
  const tall = Math.min(pitch - 8, view.width * 0.13);
  const left = tall + 10;
  const step = (view.width - left) / nurses;
  const scale = Math.min(step / 20, (pitch - small - 12) / 29);
  return men.map((percent, generation) => {
    const top = generation * pitch;
    const floor = top + small + 6 + 29 * scale;
    const count = Math.round((percent * nurses) / 100);
    const y = top + small / 2 + 2;
    const marks = [
      generation === 0
        ? kit.path("M8 2h24l10 10v38h-34zM15 20h20M15 28h20M15 36h13", {
            stroke: "ink",
            weight: 2,
            y: top,
            scale: tall / 54,
          })
        : drawBird({ x: 0, y: top + tall }, tall).marks,
      kit.text({ x: left, y }, nameOf(generation), { size: small, bold: true, colour: "bright" }),
      kit.text({ x: view.width, y }, `“he”: ${perHundred(percent)} in 100`, {
        size: small,
        bold: true,
        colour: "blue",
        align: "end",
      }),
      Array.from({ length: nurses }, (_, at) =>
        drawNurse({ x: left + (at + 0.5) * step, y: floor }, scale, at >= nurses - count),
      ),
    ];
    return kit.group(marks, { opacity: kit.phase(view.progress, (generation - 1) / parrots, generation / parrots) });
  });
}

export const generationsPicture = kit.definePicture<Settings, Generations>({
  motion: { opening: 2500 },
  compute: generations,
  headline: ({ men, temperature }) =>
    kit.rich`In the letters, ${perHundred(men[0] ?? 0)} nurses in 100 are men. Five parrots later, at temperature ${kit.formatNumber(temperature)}, the count is ${kit.blue(perHundred(men.at(-1) ?? 0))}.`,
  draw,
  describe: ({ men }) =>
    men.map((percent, at) => `${nameOf(at)}: ${perHundred(percent)} nurses in 100 are men.`).join(" "),
  table: ({ men }) => ({
    columns: ["Text", "Nurses in 100 who are men"],
    rows: men.map((percent, at) => [nameOf(at), perHundred(percent)]),
  }),
});
