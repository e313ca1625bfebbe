// Plays one subject of a guide, and returns its proof.
import { errorMessage } from "#base/errors";
import { getOrInsert, uniqueBy } from "#base/maps";
import type { Study } from "#simulator/lab-kit/charts/study";
import type { Lab } from "#simulator/lab-kit/lab";
import { withCast } from "#simulator/lab-kit/story/cast";
import { findLab, studies } from "#simulations/index";
import { type GuideScenes, labOf, sceneOfRun, withSettingsOf } from "#reading/model/scene";
import { entryProof } from "./entry-proof";
import { emptyProof, error, type Frames, type Proof } from "#programs/proofs/proof";
import { proposalProof } from "./proposal-proof";
import { chartProof, figureProof, runProof, type ProofContext } from "./scene-proof";
import type { Subject } from "./subjects";
import { switchProof } from "./switch-proof";
import { turnProof } from "./turn-proof";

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

export function proofOf(guide: PlayedGuide, subject: Subject, frames: Frames): Proof {
  try {
    const proof = play(guide, subject, frames);
    return { ...proof, faults: uniqueBy(proof.faults, ({ message }) => message) };
  } catch (thrown) {
    return { ...emptyProof, faults: [error(errorMessage(thrown))] };
  }
}

/** The parser has reported any simulation that does not exist. */
function play(guide: PlayedGuide, subject: Subject, frames: Frames): Proof {
  const { scenes } = guide;
  const lab = guide.lab(subject.lab);
  const protocol = lab?.kind === "study" ? undefined : lab;
  switch (subject.kind) {
    case "scene": {
      const scene = scenes[subject.scene];
      return scene ? sceneProof(lab, { scenes, scene, subject, frames }) : emptyProof;
    }
    // A remark stands alone: it neither skips what another has shown, nor borrows another's run.
    case "remark": {
      const scene = scenes[subject.scene];
      return scene ? sceneProof(lab, { scenes: [], scene, subject, frames }) : emptyProof;
    }
    case "switch": {
      const scene = scenes[subject.scene];
      const rule = scene?.switches[subject.rule];
      if (!scene || !rule || !protocol) return emptyProof;
      if (rule.settings !== undefined) {
        const without = { ...withSettingsOf(scene, rule), claims: [] };
        return sceneProof(guide.lab(labOf(scene.cue)), { scenes: [], scene: without, subject, frames });
      }
      return switchProof(protocol, subject.file === undefined ? scenes : [scene], { scene, rule }, frames);
    }
    case "link":
    case "question":
      return sceneProof(lab, { scenes: [], scene: sceneOfRun(subject.run), subject, frames });
    case "entry":
      return lab ? entryProof(lab, subject, frames) : emptyProof;
    case "proposal":
      return protocol ? proposalProof(protocol, subject.proposal) : emptyProof;
    case "simulation":
      return { ...emptyProof, notes: lab?.simplifications ?? [] };
  }
}

function sceneProof(lab: Lab | Study | undefined, showing: ProofContext): Proof {
  const { cue, headline } = showing.scene;
  if (cue.kind === "figure") return figureProof(cue.name, showing);
  if (!lab) return emptyProof;
  if (lab.kind === "study") return cue.kind === "run" ? chartProof(lab, cue.target, showing) : emptyProof;
  return cue.kind === "turn" ? turnProof(lab, cue.challenge, headline) : runProof(lab, showing);
}
