// Renders a scene into the stage. The stage's code is loaded when the first scene is shown.
import { h, type JSX } from "preact";
import { escapeProse } from "#reading/markdown/escape";
import { renderAnswers } from "#reading/scenes/render-prediction";
import { type Casts, castsFor, labOf, type GuideScenes } from "#reading/model/scene";
import { htmlElement } from "../platform/html-element";
import { importWithRetry } from "../platform/import-with-retry";
import { loadLab } from "../player/code/lab-code";
import type { StageProps } from "../stage/showing";
import type * as Stage from "../stage/stage-view";
import { ignoring } from "#programs/wire/failures";
import type { Question } from "./questions";

let loaded: typeof Stage | undefined;

/** Rejects with a user-facing message. Printing does not wait for a task, so a loaded bundle is not imported again. */
const loadStage = async (): Promise<typeof Stage> =>
  (loaded ??= await importWithRetry(() => import("../stage/stage-view")));

/** The size of a scene in print and in exports. */
const stillSize = { width: 640, height: 440 };

/** Draws a protocol's scene as the stage ends it: with the guide's cast, and without giving an answer away. */
export async function stillOfCue(figure: HTMLElement, story: GuideScenes): Promise<JSX.Element | undefined> {
  const scene = story.scenes.find(({ id }) => id === figure.dataset["cue"]);
  const lab = scene?.cue.kind === "run" ? await loadLab(scene.cue.target.lab) : undefined;
  if (!scene || !lab || lab.kind === "study") return undefined;
  return h((await loadStage()).SceneStill, { lab, scene, casts: castsFor(story, scene.reading), ...stillSize });
}

/** How long a scene may stay on the stage while the next one is loaded and computed. */
const PATIENCE_MS = 2500;

/** `isCurrent` returns false once another scene has been asked for. */
export async function drawStage(stage: HTMLElement, props: StageProps, isCurrent: () => boolean): Promise<void> {
  const { scene, crossedOut } = props.showing;
  const cover = stage.querySelector(".scene-cover");
  const lab = labOf(scene.cue);
  // The simulation loads alongside the stage, which reports a failure.
  if (cover && lab !== undefined) loadLab(lab).catch(ignoring("the stage reports it"));
  const { prepareScene, renderStage } = await loadStage();
  // Whatever is on the stage stays until its replacement can be drawn, so that no figure opens as an empty panel.
  if (!crossedOut && stage.hasChildNodes()) {
    const limit = cover && lab !== undefined ? [] : [new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))];
    await Promise.race([prepareScene(scene, props), ...limit]);
  }
  if (!isCurrent()) return;
  cover?.remove();
  renderStage(stage, props);
}

/** Adds the question and the answers of a prediction that leaves them to its scenario, which has to be run. */
export async function addOwnQuestion({ element, asked: { scene } }: Question, casts: Casts): Promise<void> {
  const list = element.querySelector("ul:empty");
  if (!list || scene.ownQuestion !== "asked") return;
  const question = await (await loadStage()).ownQuestion(scene, casts);
  if (!question || list.hasChildNodes()) return;
  const answers = question.options.map(({ isRight }, choice) => ({ choice, isRight }));
  const texts = question.options.map(({ text, why = "" }) => [escapeProse(text), escapeProse(why)] as const);
  list.innerHTML = renderAnswers(answers, texts);
  list.before(htmlElement("p", {}, htmlElement("strong", {}, question.ask)));
}
