// An index of the simulations' descriptions, for listing them and checking links. It loads no simulation's code.
import { labDescriptions, type LabDescription } from "#simulations/descriptions";
import type { LabRegistry, Session } from "#reading/model/session";
import { exercises } from "#simulations/exercises";
import { runOfReference } from "#programs/wire/run-text";

/** The built-in simulations. */
export const builtInLabs: readonly LabDescription[] = labDescriptions;

export interface LabIndex extends LabRegistry {
  /** The workspace's simulations. */
  readonly workspace: readonly LabDescription[];
  /** The workspace's simulations, followed by the built-in ones. */
  readonly all: readonly LabDescription[];
  find(id: string): LabDescription | undefined;
  /** Returns the existing simulations that a session names, then those of the workspace that name the session. */
  forSession(session: Session): readonly LabDescription[];
}

const exerciseTitle = (id: string): string | undefined => exercises.find((each) => each.id === id)?.title;

export function indexLabs(userLabs: readonly LabDescription[]): LabIndex {
  const all = [...userLabs, ...builtInLabs];
  const find = (id: string): LabDescription | undefined => all.find((lab) => lab.id === id);
  return {
    workspace: userLabs,
    all,
    ids: [...new Set([...all, ...exercises].map(({ id }) => id))],
    find,
    forSession: (session) => {
      const referenced = session.labs.map(find).filter((lab) => lab !== undefined);
      return [...referenced, ...userLabs.filter((lab) => lab.session === session.id && !referenced.includes(lab))];
    },
    // An exercise that has not been started in this workspace has only a title.
    lab: (id) => {
      const title = exerciseTitle(id);
      return find(id) ?? (title === undefined ? undefined : { title, scenarios: [] });
    },
    exerciseTitle,
    problemOf: (reference) => {
      const result = runOfReference(reference);
      return result.kind === "refused" ? result.sentence : undefined;
    },
  };
}

/** The index of a workspace that has no simulations of its own. */
export const knownLabs: LabIndex = indexLabs([]);

/** Returns the files with a simulation's code. A workspace simulation's own code comes from the host instead. */
export function labScripts(id: string): readonly string[] {
  const lab = builtInLabs.find((each) => each.id === id);
  return [...(lab?.kind === "study" ? [] : ["engine.js"]), ...(lab ? [`labs/${id}.js`] : [])];
}
