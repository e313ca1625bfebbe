// Says in words what a guide's stage shows: each scene's captions and verdicts, and both sides of each switch.
import { chartSeedCount, type Study } from "../../lab-kit/charts/study";
import { resolveStudySettings } from "../../lab-kit/charts/evaluate-study";
import { drawResult, openingTask, pictureDrawing } from "../../lab-kit/charts/study-drawing";
import { studyOfFinding } from "../../lab-kit/charts/study-parts";
import { framesOf } from "../../lab-kit/charts/study-picture";
import { runStudyTask } from "../../lab-kit/charts/study-task";
import type { Lab } from "../../lab-kit/lab";
import { findChallenge } from "../../lab-kit/play/challenges";
import { withCast } from "../../lab-kit/story/cast";
import { pairOfSwitch, runOfScene, clipOfScene } from "../../lab-kit/story/guide-runs";
import type { Side } from "../../lab-kit/story/pair";
import { stagedKeyframe } from "../../lab-kit/story/staged-keyframe";
import { beatLeadingTo } from "../../lab-kit/story/story";
import { violationAt } from "../../lab-kit/story/subjects";
import { beatsOf, lineOf, type Clip } from "../../lab-kit/story/clip";
import { findLab, studies } from "../../labs/index";
import { runToEnd } from "../../base/generators";
import { getOrInsert } from "../../base/maps";
import { findFigure } from "../../reading/figures/index";
import { labOf, originOfSwitch, type PlacedSwitch, type Scene, type GuideScenes } from "../../reading/scenes/scene";
import type { LabReference } from "../../reading/session/session";
import { plainText } from "../../views/draw/rich-text";
import { applyVocabulary, formatPhrase } from "../../views/presenter";
import { diagramShapes } from "../../views/diagram/diagram";

/** A guide's scenes, and its built-in simulations under its cast. */
export interface PlayedStory extends GuideScenes {
  lab(id: string | undefined): Lab | Study | undefined;
}

export function playStory(story: GuideScenes): PlayedStory {
  const labs = new Map<string, Lab | Study | undefined>();
  const load = (id: string): Lab | Study | undefined => {
    const lab = findLab(id);
    return lab ? withCast(lab, story.casts) : studies.find((study) => study.id === id);
  };
  return { ...story, lab: (id = "") => getOrInsert(labs, id, () => load(id)) };
}

/** The picture's size beside a text on a small laptop. */
const PICTURE_SIZE = { width: 450, height: 380 };

/** Returns the words in the picture at the end of a clip. */
export function labelsOf(clip: Clip): readonly string[] {
  const keyframe = stagedKeyframe(clip, beatLeadingTo(clip, clip.to), {
    presenter: clip.lab.presenter,
    size: PICTURE_SIZE,
  });
  return diagramShapes(keyframe).flatMap((shape) => (shape.kind === "text" && shape.text !== "" ? [shape.text] : []));
}

function clipLines(clip: Clip): readonly string[] {
  const { presenter } = clip.lab;
  const steps = beatsOf(clip).flatMap((beat, at) => {
    const violation = clip.staging.hidden ? undefined : violationAt(clip, beat.to, presenter)?.violation;
    const mark = beat.to === clip.staging.decision?.at ? " (the decision)" : "";
    return [
      `${at + 1}. ${lineOf(clip, beat) || "(hidden)"}${mark}`,
      ...(violation ? [`   Violated: ${formatPhrase(violation, presenter)}`] : []),
    ];
  });
  return [...steps, `Last picture: ${labelsOf(clip).join(" | ")}`];
}

/** Returns a chart's caption for each frame, and the description of its last. */
export function chartLines(host: Study, { scenario }: LabReference): readonly string[] {
  const study = studyOfFinding(host, scenario);
  const finding = study.findings.find(({ id }) => id === scenario) ?? study.findings[0];
  if (!finding) return [];
  const { picture } = finding;
  const settings = resolveStudySettings(study, finding.at);
  const earlier = picture?.next ? framesOf(picture, settings).slice(0, -1) : [];
  const task = openingTask(study, finding, settings, { seeds: chartSeedCount(study) });
  const last = drawResult(study, finding, settings, runToEnd(runStudyTask(study, task)));
  const frames = [...earlier.flatMap((data) => (picture ? [pictureDrawing(picture, data)] : [])), last];
  return [
    ...frames.map(({ headline }, at) => `${at + 1}. ${plainText(headline)}`),
    `Last picture: ${last.description}`,
  ];
}

/** Describes a scene as it is first shown, with its question open. */
export function sceneLines(story: PlayedStory, scene: Scene): readonly string[] {
  const { cue } = scene;
  if (cue.kind === "figure") return [`Drawing: ${findFigure(cue.name)?.altText ?? "unknown"}`];
  const lab = story.lab(labOf(cue));
  if (!lab) return ["This is the group's own simulation, which is not run here."];
  if (lab.kind === "study") return cue.kind === "run" ? chartLines(lab, cue.target) : [];
  if (cue.kind === "turn") {
    const { title = "unknown", hint = "", lesson = "" } = findChallenge(lab, cue.challenge) ?? {};
    return [`Goal: ${title}`, `Hint: ${hint}`, `Once won: ${lesson}`].map((line) =>
      applyVocabulary(line, lab.presenter),
    );
  }
  const clip = clipOfScene(lab, story.scenes, scene, scene.prediction !== undefined);
  return [...(runOfScene(lab, scene)?.problems ?? []), ...(clip ? clipLines(clip) : [])];
}

export function switchLines(story: PlayedStory, placed: PlacedSwitch): readonly string[] {
  const lab = story.lab(placed.rule.lab);
  if (!lab || lab.kind === "study") return ["This is the group's own simulation, which is not run here."];
  const origin = originOfSwitch(story.scenes, placed);
  if (origin.rule !== placed.rule) return [`Plays the same runs as “${origin.rule.sentence}”`];
  const pair = pairOfSwitch(lab, story.scenes, origin);
  if (!pair) return ["No run of this guide goes wrong without the rule, so the checker searches for one."];
  const side = (title: string, clip: Side): readonly string[] => [
    `${title}: ${clip.decision}`,
    ...clipLines(clip).map((line) => `  ${line}`),
  ];
  return [
    ...(pair.isOwn ? [] : [`This scene's run does not need the rule, so “${pair.kept.scenario.id}” is played.`]),
    ...side("With the rule", pair.kept),
    ...side("Without it", pair.broken),
    `${pair.harm.property === undefined ? "Stuck" : "Harm"}: ${pair.harm.headline}`,
    `Cause: ${pair.harm.cause}`,
  ];
}
