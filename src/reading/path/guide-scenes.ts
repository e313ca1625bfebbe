// Chooses the scenes for the stage, and the scene to which a link leads.
import { pathAnchor } from "../model/anchor";
import { labOf, type Scene } from "../model/scene";
import type { Path } from "./path";

type StagedPath = Pick<Path, "scenes" | "picture" | "title" | "relatedIdea">;

/** Whether the page has a stage beside its text. Titles alone do not need one. */
export const hasStage = (path: StagedPath): boolean => stagedScenes(path).some(({ cue }) => cue.kind !== "title");

/**
 * Returns the scenes for the stage. A session that has none shows its picture, as a scene without a passage, and one
 * that has only titles shows it in their place.
 */
export function stagedScenes({ scenes, picture, title, relatedIdea }: StagedPath): readonly Scene[] {
  if (!picture || scenes.some(({ cue }) => cue.kind !== "title")) return scenes;
  const cue = { kind: "run", target: picture } as const;
  if (scenes.length === 0)
    return [{ id: "picture", cue, headline: relatedIdea ? relatedHeadline(relatedIdea) : title, switches: [] }];
  return scenes.map((scene) => ({ ...scene, cue, headline: title }));
}

/**
 * Returns the scene that is nearest to the anchor of a step in the guide: the one that has its id, or else the first
 * with its scenario, or else the first with its simulation.
 */
export function sceneNearStep(scenes: readonly Scene[], anchor: string): Scene | undefined {
  const subject = anchor.replace(/^section-step-[a-z]+-/, "");
  const isAbout = (name: string | undefined): boolean => name !== undefined && `${subject}-`.startsWith(`${name}-`);
  return (
    scenes.find(({ id, prediction }) => pathAnchor(prediction?.id ?? id) === anchor) ??
    scenes.find(({ cue }) => cue.kind === "run" && isAbout(`${cue.target.lab}-${cue.target.scenario}`)) ??
    scenes.find(({ cue }) => isAbout(labOf(cue)))
  );
}

/** Labels a simulation that a session's title has suggested. */
export const relatedHeadline = (idea: string): string => `A related simulation: ${idea}`;
