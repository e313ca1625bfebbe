// The proof of a scene, a link or a question that shows a run, a chart or a drawing.
import { beatsOf, lineOf } from "#simulator/lab-kit/story/clip";
import { joinList } from "#base/text";
import { movesOfStep } from "#simulator/lab-kit/charts/phrase-moves";
import type { Study } from "#simulator/lab-kit/charts/study";
import type { Lab } from "#simulator/lab-kit/lab";
import type { CueRun } from "#simulator/lab-kit/story/cue-run";
import { clipOfScene, handlesOfScene, runOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { changedSettings, rulesOffLine } from "#simulator/lab-kit/story/setup-changes";
import { findFigure } from "#simulations/figures/index";
import type { Scene } from "#reading/model/scene";
import type { LabReference } from "#reading/model/session";
import { splitWords } from "#reading/words";
import type { Drawing } from "#simulator/views/chart/drawing";
import { answerFaults, claimFaults, type Evidence, giveawayFaults, numbersMissingFrom, quotedFaults } from "./claims";
import { handleProof, handleWatches } from "./handle-proof";
import { checkLabels, overlapFaults } from "#programs/proofs/label-faults";
import {
  chartFrames,
  chartPanels,
  clipPanels,
  clipPicture,
  clipWatches,
  figurePanel,
  openFinding,
  phrasePanels,
  spokenPicture,
} from "#programs/proofs/panels";
import { chartPhraseFaults, cueFaults, keepFaults, namesSettings, phraseFaults } from "#programs/proofs/phrase-faults";
import { emptyProof, error, type Fault, type Frames, type Proof, warning } from "#programs/proofs/proof";
import type { Subject } from "./subjects";
import {
  allWordsOf,
  chartTranscript,
  clipTranscript,
  labelsIn,
  mentions,
  narrationOf,
} from "#programs/proofs/transcript";
import { watchProof } from "./watch-faults";

export interface ProofContext {
  /** The guide's scenes. A link or a question is not among them. */
  readonly scenes: readonly Scene[];
  readonly scene: Scene;
  readonly subject: Subject;
  readonly frames: Frames;
}

const headlineOf = ({ headline, detail }: Scene): string => [headline, detail].filter(Boolean).join(" ");

/** `whole` is the run from its start, of which a scene may play only a part. */
function textFaults({ scenes, scene, subject }: ProofContext, shown: Evidence, whole = shown): readonly Fault[] {
  const answers = scenes[scenes.indexOf(scene) - 1]?.prediction?.answers ?? [];
  return [
    ...claimFaults(scene.claims, subject.kind === "scene" || subject.kind === "remark" ? shown : whole),
    ...answerFaults(answers, subject.kind === "scene" ? subject.answerLines : [], shown),
    ...quotedFaults(subject.quoted, whole),
  ];
}

export function figureProof(name: string, showing: ProofContext): Proof {
  const figure = findFigure(name);
  if (!figure) return emptyProof;
  const transcript = { narration: [figure.altText], captions: [], picture: labelsIn(figure.draw()).join("\n") };
  const faults = [
    ...textFaults(showing, { transcript: () => transcript }),
    ...watchProof(showing.subject, () => []).faults,
  ];
  return { panels: [figurePanel(figure, headlineOf(showing.scene))], notes: [], faults };
}

export function chartProof(study: Study, target: LabReference, showing: ProofContext): Proof {
  const { scene, subject, frames } = showing;
  const chart = openFinding(study, target, scene.from);
  const withSettings = (step: string): readonly Drawing[] => chartFrames(openFinding(study, target, scene.from, step));
  const settingSteps = (scene.phrases ?? []).map(({ step }) => step).filter(namesSettings);
  // A mistake in a setting is thrown here, even if nothing is drawn.
  for (const step of [...settingSteps, ...scene.switches.map(({ settings }) => settings)])
    openFinding(study, target, scene.from, step);
  const everyFrame = (): readonly Drawing[] => [
    ...chartFrames(chart).toReversed(),
    ...settingSteps.flatMap(withSettings),
  ];
  const shown = { chart, transcript: () => chartTranscript(chartFrames(chart)) };
  const whole = settingSteps.length === 0 ? shown : { chart, transcript: () => chartTranscript(everyFrame()) };
  const watched = watchProof(subject, () => everyFrame().map(({ watches }) => watches));
  const faults = [
    ...(scene.handles ? [error("A chart has its own controls, so “drag:” does nothing here.")] : []),
    ...textFaults(showing, shown, whole),
    ...watched.faults,
    ...(scene.phrases ? chartPhraseFaults(scene, chartFrames(chart).length) : []),
  ];
  const { picture } = chart.finding;
  const waits = scene.prediction !== undefined || target.step === 0 || scene.phrases !== undefined;
  const playsByItself = subject.kind === "scene" && picture?.next !== undefined && !picture.isGame && !waits;
  const pressed = (playsByItself ? chartFrames(chart) : [])
    .flatMap(({ next }) => next?.label ?? [])
    .filter((label) => subject.text.some((text) => text.includes(`**${label}**`)));
  const vanishing = [...new Set(pressed)].map((label) =>
    error(`The text names the button “${label}”, but the figure presses it by itself. End the cue's link with #0.`),
  );
  if (frames === "none") return { ...emptyProof, faults: [...faults, ...vanishing] };
  const all = chartFrames(chart);
  const ofPhrases = (frames === "last" ? [] : (scene.phrases ?? [])).flatMap(({ text, step }) =>
    chartPanels(
      (namesSettings(step) ? withSettings(step) : all.slice(0, (movesOfStep(step) ?? 0) + 1)).slice(-1),
      `“${text}”`,
      "last",
    ),
  );
  const lastStep =
    subject.kind === "remark" ? "end" : (scene.phrases?.at(-1)?.step ?? (scene.prediction ? "start" : "end"));
  const played = all.slice(0, (movesOfStep(lastStep) ?? 0) + 1);
  const panels = [...ofPhrases, ...chartPanels(played, headlineOf(scene), frames)];
  const notes = waits && !scene.phrases && all.length > 1 ? ["The figure waits at its first step for the reader."] : [];
  return {
    panels,
    notes: [...notes, ...watched.notes],
    faults: [...faults, ...vanishing, ...overlapFaults(panels.at(-1)?.marks)],
  };
}

export function runProof(lab: Lab, showing: ProofContext): Proof {
  const { scenes, scene, subject, frames } = showing;
  const played = runOfScene(lab, scene);
  const answered = clipOfScene(lab, scenes, scene, false);
  const asked = scene.prediction || scene.waits ? clipOfScene(lab, scenes, scene, true) : undefined;
  if (!played || !answered) return emptyProof;
  const isRemark = subject.kind === "remark";
  const panels =
    asked && scene.waits
      ? [...clipPanels(asked, "Before the answer", "last"), ...clipPanels(answered, "With the answer", "last")]
      : clipPanels(
          asked ?? answered,
          subject.kind === "question" ? "Only with the answer" : headlineOf(scene),
          isRemark && frames !== "all" ? "last" : frames,
        );
  const whole = clipTranscript(answered, 0);
  const passage = subject.text.join("\n");
  const later = narrationOf({ ...answered, to: played.run.length }, played.to);
  const words = [allWordsOf(whole), ...later].join("\n");
  const known = subject.kind === "scene" ? `${words} ${subject.introduced}` : words;
  const unshown = numbersMissingFrom(known, passage);
  const settings = changedSettings(played);
  const labels = checkLabels(asked ?? answered, passage);
  const handled = handlesOfScene(lab, scene);
  const handles = handled && handleProof(handled, scene, frames);
  const watched = watchProof(subject, () => (handled ? handleWatches(handled) : clipWatches(answered)));
  const ofPhrases = frames === "none" || frames === "last" ? [] : phrasePanels(asked ?? answered, scene);
  return {
    panels: handles?.panels ?? [...ofPhrases, ...panels],
    notes: [
      ...(handles?.notes ?? []),
      ...[rulesOffLine(played) ?? [], settings.length > 0 ? `Settings: ${settings.join("; ")}` : []].flat(),
      ...(unshown.length > 0 ? [`Numbers in the text that this run does not show: ${joinList(unshown)}.`] : []),
      ...labels.notes,
      ...watched.notes,
    ],
    faults: [
      ...cueFaults(played, scene),
      ...(handles?.faults ?? phraseFaults(asked ?? answered, isRemark)),
      ...textFaults(showing, { transcript: () => clipTranscript(answered) }, { transcript: () => whole }),
      ...numbersMissingFrom(`${known} ${passage}`, scene.headline).map((number) =>
        warning(`The headline says ${number}, which neither the run nor the text has.`),
      ),
      ...titleFaults(lab, played, "linkText" in subject ? subject.linkText : scene.headline, words),
      ...giveawayFaults(
        scene.prediction?.answers ?? [],
        asked ? [...narrationOf(asked, asked.from), spokenPicture(asked)] : [],
      ),
      ...keepFaults(answered),
      ...hidingFaults(lab, scene),
      ...labels.faults,
      ...watched.faults,
    ],
    nodes: played.run.model.nodes.map((node) => lab.presenter.word(node)),
    vocabulary: vocabularyOf(played, words),
  };
}

/** Returns the words of a run's data, which a cast may rename, and those of its narration. */
function vocabularyOf({ run }: CueRun, narration: string): readonly string[] {
  const data = JSON.stringify([run.model.nodes, run.last.nodes, run.events.map(({ sent }) => sent)]);
  return [...new Set(splitWords(`${data} ${narration}`))];
}

/** Compares a headline, or a link's text, with `words`, which are those of the whole run. */
function titleFaults({ presenter }: Lab, { run }: CueRun, title: string, words: string): readonly Fault[] {
  const [crash] = /\b(?:crash(?:es|ed)?|die[sd]|dead)\b/i.exec(title) ?? [];
  const hasCrash =
    run.events.some(({ action }) => action.type === "crash") || /\b(?:crash|down|fails|die|dead)/i.test(words);
  const absent = run.model.nodes
    .map((node) => presenter.word(node))
    .filter((name) => /^\p{Lu}./u.test(name) && mentions(title, name) && !mentions(words, name));
  return [
    ...(crash !== undefined && !hasCrash ? [`“${title}” says “${crash}”, but nothing crashes in its run.`] : []),
    ...absent.map((name) => `“${title}” names ${name}, but its run does not.`),
  ].map(warning);
}

/** Hiding anything also hides the verdicts, so each name is compared with one that matches nothing. */
function hidingFaults(lab: Lab, scene: Scene): readonly Fault[] {
  const wordsWithout = (name: string): string => {
    const clip = clipOfScene(lab, [], { ...scene, hide: [name] }, true);
    const captions = clip ? beatsOf(clip).map((beat) => lineOf(clip, beat)) : [];
    return [...labelsIn(clip && clipPicture(clip)), ...captions].join();
  };
  return (scene.hide ?? [])
    .filter((name) => name !== "verdicts" && wordsWithout(name) === wordsWithout("verdicts"))
    .map((name) => error(`“hide: ${name}” hides nothing in this picture.`));
}
