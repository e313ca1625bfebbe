// Plays one subject of a guide, and returns its *proof*: the panels that a reader sees, and what is wrong with them.
import { errorMessage } from "../../base/errors";
import { getOrInsert } from "../../base/maps";
import type { Study } from "../../lab-kit/charts/study";
import type { Lab } from "../../lab-kit/lab";
import { findChallenge } from "../../lab-kit/play/challenges";
import { startChallenge } from "../../lab-kit/play/start";
import { withCast } from "../../lab-kit/story/cast";
import { clipOf } from "../../lab-kit/story/clip";
import { clipOfScene, pairOfSwitch, runOfScene } from "../../lab-kit/story/guide-runs";
import { findLab, studies } from "../../labs/index";
import { findFigure } from "../../reading/figures/index";
import { type GuideScenes, originOfSwitch, type PlacedSwitch, type Scene } from "../../reading/scenes/scene";
import type { Problem } from "../../reading/session/problem";
import { applyVocabulary } from "../../views/presenter";
import { chartFrames, chartPanels, clipPanels, figurePanel, type Frames, openFinding, type Panel } from "./panels";
import type { Subject } from "./subjects";

export type Fault = Pick<Problem, "severity" | "message">;

export interface Proof {
  readonly panels: readonly Panel[];
  /** Further facts about the run. */
  readonly notes: readonly string[];
  readonly faults: readonly Fault[];
}

/** A guide's scenes, and its simulations under its cast. */
export interface PlayedGuide extends GuideScenes {
  lab(id: string | undefined): Lab | Study | undefined;
}

/** `own` is a group's own simulation, under the id that the guide uses. */
export function playGuide(guide: GuideScenes, own?: Lab): PlayedGuide {
  const labs = new Map<string, Lab | Study | undefined>();
  const load = (id: string): Lab | Study | undefined => {
    const lab = id === own?.id ? own : findLab(id);
    return lab ? withCast(lab, guide.casts) : studies.find((study) => study.id === id);
  };
  return { ...guide, lab: (id = "") => getOrInsert(labs, id, () => load(id)) };
}

const error = (message: string): Fault => ({ severity: "error", message });
const empty: Proof = { panels: [], notes: [], faults: [] };

export function proofOf(guide: PlayedGuide, subject: Subject, frames: Frames): Proof {
  try {
    return play(guide, subject, frames);
  } catch (thrown) {
    return { ...empty, faults: [error(errorMessage(thrown))] };
  }
}

function play(guide: PlayedGuide, subject: Subject, frames: Frames): Proof {
  const lab = guide.lab(subject.lab);
  switch (subject.kind) {
    case "scene": {
      const scene = guide.scenes[subject.scene];
      return scene ? sceneProof(guide, lab, scene, frames) : empty;
    }
    case "switch": {
      const scene = guide.scenes[subject.scene];
      const rule = scene?.switches[subject.rule];
      return scene && rule && lab && lab.kind !== "study" ? switchProof(guide, lab, { scene, rule }, frames) : empty;
    }
    case "link":
    case "question": {
      const scene = { id: "", cue: { kind: "run", target: subject.target }, headline: "", switches: [] } as const;
      return sceneProof(guide, lab, scene, frames);
    }
    case "proposal":
      return empty;
  }
}

function sceneProof(guide: PlayedGuide, lab: Lab | Study | undefined, scene: Scene, frames: Frames): Proof {
  const { cue, prediction } = scene;
  const label = [scene.headline, scene.detail].filter(Boolean).join(" ");
  if (cue.kind === "figure") {
    const figure = findFigure(cue.name);
    return { ...empty, panels: figure ? [figurePanel(figure, label)] : [] };
  }
  if (!lab) return empty;
  if (lab.kind === "study") {
    if (cue.kind !== "run") return empty;
    const all = chartFrames(openFinding(lab, cue.target));
    return { ...empty, panels: chartPanels(prediction ? all.slice(0, 1) : all, label, frames) };
  }
  if (cue.kind === "turn") return turnProof(lab, cue.challenge, label);
  const clip = clipOfScene(lab, guide.scenes, scene, prediction !== undefined);
  const faults = (runOfScene(lab, scene)?.problems ?? []).map(error);
  return { ...empty, faults, panels: clip ? clipPanels(clip, label, frames) : [] };
}

function turnProof(lab: Lab, id: string, label: string): Proof {
  const { title, hint, lesson } = findChallenge(lab, id) ?? {};
  const turn = startChallenge(lab, id);
  const notes = [`Goal: ${title}`, `Hint: ${hint}`, `Once won: ${lesson}`];
  return {
    panels: clipPanels(clipOf(turn, turn.cursor, turn.cursor), label, "last"),
    notes: notes.map((note) => applyVocabulary(note, lab.presenter)),
    faults: [],
  };
}

function switchProof({ scenes }: PlayedGuide, lab: Lab, placed: PlacedSwitch, frames: Frames): Proof {
  const origin = originOfSwitch(scenes, placed);
  if (origin.rule !== placed.rule) return { ...empty, notes: [`Plays the same runs as “${origin.rule.sentence}”`] };
  const pair = pairOfSwitch(lab, scenes, origin);
  if (!pair)
    return { ...empty, notes: ["No run of this guide goes wrong without the rule, so the checker searches for one."] };
  const { kept, broken, harm, isOwn } = pair;
  const shown = frames === "all" ? frames : "last";
  return {
    panels: [
      ...clipPanels(kept, `With the rule: ${kept.decision}`, shown),
      ...clipPanels(broken, `Without it: ${broken.decision}`, shown),
    ],
    notes: [
      ...(isOwn ? [] : [`This scene's run does not need the rule, so “${kept.scenario.id}” is played.`]),
      `${harm.property === undefined ? "Stuck" : "Harm"}: ${harm.headline}`,
      `Cause: ${harm.cause}`,
    ],
    faults: [],
  };
}
