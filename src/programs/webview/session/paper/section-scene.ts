// Chooses the picture beside a section of the paper.
import { useMemo } from "preact/hooks";
import type { Path, PathReading, ReadStep } from "#reading/path/path";
import type { Remark, Remarks } from "#reading/remarks/remark";
import { labOf, type Scene, sceneOfRun } from "#reading/model/scene";
import type { LabReference } from "#reading/model/session";
import { openingSceneOf } from "../path-scene";
import { loadLab } from "../../player/code/lab-code";
import { useLoaded } from "../../ui/use-loaded";
import { hasPicture } from "./remark-view";
import { titleOf, withScenario } from "./section-run";

/** A guide's scene of the same run has a headline that states its point. Otherwise the headline is left empty. */
function sceneOfTarget(scenes: readonly Scene[], target: LabReference): Scene {
  const isSame = ({ cue, prediction, fault }: Scene): boolean =>
    cue.kind === "run" &&
    !prediction &&
    !fault &&
    cue.target.lab === target.lab &&
    cue.target.scenario === target.scenario;
  return (target.moment === undefined ? scenes.findLast(isSame) : undefined) ?? sceneOfRun({ target });
}

/** Returns the simulation that the plan names for a section. Its first section gets the guide's opening by default. */
function sceneOfStep(scenes: readonly Scene[], reading: PathReading, step: ReadStep): Scene | undefined {
  if (step.hasNoPicture) return undefined;
  if (step.lab) return sceneOfTarget(scenes, step.lab);
  const isFirst = step.html !== "" && step.id === reading.steps[0]?.id;
  return isFirst ? openingSceneOf(scenes, reading.id) : undefined;
}

/**
 * Returns a section's picture, with its headline. An annotated paper is drawn in its own names, so it borrows neither
 * the guide's scenes nor its cast. `unplaced` are the remarks whose passages the reader's copy lacks.
 */
export function useSectionScene(
  path: Path,
  reading: PathReading,
  step: ReadStep | undefined,
  remarks: Remarks,
  unplaced: readonly Remark[] = [],
) {
  const isAnnotated = remarks.remarks.some(hasPicture);
  const scenes = isAnnotated ? [] : path.scenes;
  // A picture of the whole section would be pages ahead of its heading, and its remarks have their own.
  const isPictured = remarks.remarks.some(
    (each) => each.step === step?.id && hasPicture(each) && !unplaced.includes(each),
  );
  const scene = useTitledScene(
    useMemo(
      () => (step && !isPictured ? sceneOfStep(scenes, reading, step) : undefined),
      [step?.id, isAnnotated, isPictured],
    ),
  );
  return { scene, names: isAnnotated ? remarks : path };
}

/** A scene without a headline gets its scenario's title. */
function useTitledScene(scene: Scene | undefined): Scene | undefined {
  const id = scene && labOf(scene.cue);
  const { value: lab } = useLoaded(async () => (id === undefined ? undefined : loadLab(id)), id);
  const target = scene?.cue.kind === "run" ? scene.cue.target : undefined;
  const headline = scene?.headline || (target ? titleOf(lab, withScenario(lab, target)) : "");
  return useMemo(() => scene && { ...scene, headline, detail: "" }, [scene, headline]);
}
