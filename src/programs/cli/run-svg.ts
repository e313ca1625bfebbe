// `run --svg`: writes the diagram of one step, or the scenario's title image ("poster"), to an SVG file.
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { type PosterOptions, posterSvgOfRun } from "#simulator/lab-kit/story/poster-svg";
import { beatKeyframe } from "#simulator/lab-kit/story/keyframes";
import type { Story } from "#simulator/lab-kit/story/story";
import { RunIndex } from "#simulator/views/run-index";
import type { Size } from "#simulator/views/draw/geometry";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { diagramToSvg } from "#simulator/views/diagram/diagram-file";
import type { Palette } from "#simulator/views/tint";
import { parseCount, UsageError } from "./arguments";
import type { OptionValues } from "./options";
import { withUserPath, findUserLab } from "./user-lab";
import { writeOutput } from "./shards";

const DEFAULT_SIZE = { width: 832, height: 552 };
const SIDE_MIN = 120;
const SIDE_MAX = 8000;
/** How many steps are laid out in advance to fix the order of colours. */
const TINT_STEPS = 200;

export type SvgValues = Pick<OptionValues, "svg" | "step" | "poster" | "size" | "theme">;

interface SvgRequest extends PosterOptions {
  readonly file: string;
  /** Undefined for the end of the run. */
  readonly step: number | "poster" | undefined;
}

/** Returns undefined if no SVG was requested. */
export function parseSvgRequest(
  { svg, step, poster, size, theme }: SvgValues,
  defaultSize: Size = DEFAULT_SIZE,
): SvgRequest | undefined {
  const cursor = parseCount("step", step);
  if (svg === undefined) {
    if (cursor !== undefined)
      throw new UsageError("--step chooses the step that --svg FILE draws. To limit the length of a run, use --steps.");
    const [unused] = Object.entries({ poster, size, theme }).find(([, value]) => value !== undefined) ?? [];
    if (unused !== undefined) throw new UsageError(`--${unused} applies to a picture, so it needs --svg FILE.`);
    return undefined;
  }
  if (/\.(?:png|jpe?g|gif|webp|pdf)$/i.test(svg))
    throw new UsageError(`--svg writes only SVG, so give "${svg}" the extension .svg.`);
  if (poster && cursor !== undefined) throw new UsageError("--poster chooses its own step, so it cannot take --step.");
  if (theme !== undefined && theme !== "light" && theme !== "dark")
    throw new UsageError(`--theme takes light or dark, not "${theme}".`);
  return {
    file: svg,
    step: poster ? "poster" : cursor,
    size: size === undefined ? defaultSize : parseSize(size),
    theme: theme ?? "light",
  };
}

function parseSize(text: string): Size {
  const [, width = 0, height = 0] = /^\s*(\d+)\s*[x×]\s*(\d+)\s*$/i.exec(text)?.map(Number) ?? [];
  if (Math.min(width, height) < SIDE_MIN || Math.max(width, height) > SIDE_MAX)
    throw new UsageError(
      `--size takes a width and a height from ${SIDE_MIN} to ${SIDE_MAX} pixels, such as 1200x630, not "${text}".`,
    );
  return { width, height };
}

export function writeSvg(story: Story, { file, step = story.run.length, ...options }: SvgRequest): void {
  const svg =
    step === "poster" ? posterSvgOfRun(story, { ...options, showsQuestion: true }) : stepSvg(story, step, options);
  // After an error in the user's code, a default diagram is drawn instead. Report the error rather than succeed with
  // that.
  const error = findUserLab(story.lab.id)?.thrown();
  if (error) throw withUserPath(story.lab.id, error);
  writeOutput(svg, file);
}

function stepSvg(story: Story, step: number, options: PosterOptions): string {
  const { lab, scenario, run } = story;
  if (step > run.length)
    throw new UsageError(`This run ends at step ${run.length}, so --step takes 0 to ${run.length}, not ${step}.`);
  const beat = step === 0 ? undefined : { from: step - 1, to: step };
  const framing = { presenter: lab.presenter, showsLegend: true, showsAll: true };
  const title = `${lab.title}: ${scenario.title}, step ${step}`;
  return diagramToSvg((size) => beatKeyframe(story, beat, { ...framing, size }), {
    ...options,
    tints: tintsOf(story),
    title,
  });
}

/** Assigns colours in the order of the run, so that a value has the same colour in the files of different steps. */
function tintsOf(source: Story): Palette {
  const { tints } = new RunIndex(source.lab.presenter).extend(source.run);
  for (let cursor = 0; cursor <= Math.min(source.run.length, TINT_STEPS); cursor++)
    for (const { tint } of diagramShapes(diagramOfRun({ ...source, cursor }, DEFAULT_SIZE))) tints.of(tint);
  return tints;
}

/** Splits the output of a user's simulation: the document goes to `file`, and any earlier logging is printed. */
export function relaySvg(output: string, file: string): void {
  const start = output.lastIndexOf("<svg xmlns=");
  writeOutput(start < 0 ? output : output.slice(0, start), undefined);
  if (start >= 0) writeOutput(output.slice(start), file);
}
