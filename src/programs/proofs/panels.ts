// Draws what a guide's stage shows as still *panels*, with the stage's own layout and captions.
import { runToEnd } from "#base/generators";
import { memoize } from "#base/maps";
import { requireStudyParameter, resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { settingsOfSteps } from "#simulator/lab-kit/charts/phrase-moves";
import { chartSeedCount, type Study, type StudyFinding, type StudySettings } from "#simulator/lab-kit/charts/study";
import { drawResult, openingTask, pictureDrawing } from "#simulator/lab-kit/charts/study-drawing";
import { studyOfFinding } from "#simulator/lab-kit/charts/study-parts";
import { framesOf } from "#simulator/lab-kit/charts/study-picture";
import { runStudyTask } from "#simulator/lab-kit/charts/study-task";
import { validateParameter } from "#simulator/lab-kit/settings";
import { beatsOf, type Clip, lineOf, restOf, stopAt } from "#simulator/lab-kit/story/clip";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { violationAt } from "#simulator/lab-kit/story/subjects";
import { figureWidth, type StaticFigure } from "#simulations/figures/figure";
import type { Scene } from "#reading/model/scene";
import type { LabReference } from "#reading/model/session";
import { type Drawing, fitChartLegibly, fitFluidChart } from "#simulator/views/chart/drawing";
import type { Watches } from "#simulator/views/diagram/board/contract";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { shapeMarks } from "#simulator/views/diagram/shape-marks";
import type { Size } from "#simulator/views/draw/geometry";
import { group, type Marks } from "#simulator/views/draw/marks";
import { plainText } from "#simulator/views/draw/rich-text";
import { formatPhrase } from "#simulator/views/presenter";
import { RunIndex } from "#simulator/views/run-index";
import type { Frames, Panel } from "./proof";

/** The picture's size beside a text on a small laptop, in pixels. */
export const pictureSize = { width: 450, height: 380 } as const;

function chooseFrames<T>(all: readonly T[], frames: Frames): readonly T[] {
  if (frames === "all" || all.length <= 1) return all;
  return frames === "first and last" ? [...all.slice(0, 1), ...all.slice(-1)] : all.slice(-1);
}

const lastPictureOf = memoize((clip: Clip): Marks => drawClip(clip, clip.to, pictureSize));

export const clipPicture = (clip: Clip, state = clip.to, space: Size = pictureSize): Marks =>
  state === clip.to && space === pictureSize ? lastPictureOf(clip) : drawClip(clip, state, space);

/** Returns what a screen reader is told about a clip's last frame. */
export const spokenPicture = (clip: Clip): string =>
  reelOf(clip, fitDiagram(pictureSize).size).keyframe(stopAt(clip, clip.to)).description;

/** Returns the picture's values at a clip's resting frame, and then at each of its stops. */
export function clipWatches(clip: Clip): readonly (Watches | undefined)[] {
  const reel = reelOf(clip, fitDiagram(pictureSize).size);
  const last = stopAt(clip, clip.to);
  const stops = [stopAt(clip, restOf(clip)), ...Array.from({ length: last + 1 }, (_, at) => last - at)];
  return [...new Set(stops)].map((stop) => reel.keyframe(stop).watches);
}

/** Draws a state exactly as the stage does, with the marks named in `lit`. */
function drawClip(clip: Clip, state: number, space: Size, lit: readonly string[] = []): Marks {
  const { size, scale } = fitDiagram(space);
  const shapes = reelOf(clip, size).frame(stopAt(clip, state), lit);
  return group(shapeMarks(shapes, new RunIndex(clip.lab.presenter).extend(clip.run).tints), { scale });
}

/** Returns the frame of each of a scene's phrases, under its words. */
export const phrasePanels = (clip: Clip, { phrases = [] }: Scene): readonly Panel[] =>
  (clip.staging.phrases ?? []).flatMap(({ state, marks }, at) =>
    state === undefined
      ? []
      : { label: `“${phrases[at]?.text}”`, marks: drawClip(clip, state, pictureSize, marks), lines: [] },
  );

/** The last panel has every caption, and an earlier one only its own. A single panel shows the resting frame. */
export function clipPanels(clip: Clip, label: string, frames: Frames): readonly Panel[] {
  const { presenter } = clip.lab;
  const steps = beatsOf(clip).map((beat, at) => {
    const violation = clip.staging.hidden ? undefined : violationAt(clip, beat.to, presenter)?.violation;
    const { decision } = clip.staging;
    const mark = beat.to === decision?.at && decision.idle === undefined ? " (the decision)" : "";
    const lines = [
      `${at + 1}. ${lineOf(clip, beat) || "(hidden)"}${mark}`,
      ...(violation ? [`   Violated: ${formatPhrase(violation, presenter)}`] : []),
    ];
    return { number: at + 1, state: beat.to, lines };
  });
  const earlier = chooseFrames(steps, frames).slice(0, -1);
  const last = frames === "last" ? restOf(clip) : clip.to;
  return [
    ...earlier.map(({ number, state, lines }) => ({ label: `Step ${number}`, marks: clipPicture(clip, state), lines })),
    { label, marks: clipPicture(clip, last), lines: steps.flatMap(({ lines }) => lines) },
  ];
}

export interface OpenFinding {
  readonly study: Study;
  readonly finding: StudyFinding;
  readonly settings: StudySettings;
}

/** `steps` may name settings, as "figure=3,show=tie" does. Throws if one of those is invalid. */
export function openFinding(
  host: Study,
  { scenario, run }: LabReference,
  ...steps: readonly (string | undefined)[]
): OpenFinding {
  const study = studyOfFinding(host, scenario);
  const finding = study.findings.find(({ id }) => id === scenario) ?? study.findings[0];
  if (!finding) throw new Error(`${study.title} has no findings.`);
  const named = Object.entries(settingsOfSteps(study, ...steps));
  const [problem] = named.flatMap(([id, value]) => validateParameter(requireStudyParameter(study, id), value));
  if (problem !== undefined) throw new Error(`In “${steps.filter(Boolean).join(",")}”: ${problem}`);
  const parameters = named.length > 0 ? Object.fromEntries(named) : (run?.["parameters"] as StudySettings | undefined);
  return { study, finding, settings: resolveStudySettings(study, { ...finding.at, ...parameters }) };
}

const charts = new Map<string, readonly Drawing[]>();

/** Returns each frame of a chart. Only a picture that is played move by move has several. */
export function chartFrames({ study, finding, settings }: OpenFinding): readonly Drawing[] {
  const key = JSON.stringify([study.id, finding.id, settings]);
  const known = charts.get(key);
  if (known) return known;
  const { picture } = finding;
  const earlier = picture?.next ? framesOf(picture, settings).map((data) => pictureDrawing(picture, data)) : [];
  const task = openingTask(study, finding, settings, { seeds: chartSeedCount(study) });
  const all = [...earlier.slice(0, -1), drawResult(study, finding, settings, runToEnd(runStudyTask(study, task)))];
  charts.set(key, all);
  return all;
}

export function chartPanels(drawings: readonly Drawing[], label: string, frames: Frames): readonly Panel[] {
  const captionOf = ({ headline, next }: Drawing, at: number): string =>
    `${at + 1}. ${plainText(headline)}${next ? ` [${next.label}]` : ""}`;
  return chooseFrames([...drawings.entries()], frames).map(([at, drawing]) => {
    const { size, scale } = drawing.isFluid
      ? fitFluidChart(pictureSize)
      : fitChartLegibly(pictureSize, drawing.isPicture === true);
    const marks = group(drawing.draw({ ...size, progress: 1 }), { scale });
    return at === drawings.length - 1
      ? { label, marks, lines: drawings.map(captionOf) }
      : { label: `Step ${at + 1}`, marks, lines: [captionOf(drawing, at)] };
  });
}

export function figurePanel(figure: StaticFigure, label: string): Panel {
  const scale = Math.min(pictureSize.width / figureWidth, pictureSize.height / figure.height);
  return { label, marks: group(figure.draw(), { scale }), lines: [`Drawing: ${figure.altText}`] };
}
