// Finds and compiles the group's own simulations, each a NAME.lab.ts. Nothing is executed here.
import { join } from "node:path";
import { withoutDraftMark } from "#simulator/lab-kit/draft-mark";
import { isSourceError, SourceError } from "#simulator/lab-kit/source-error";
import { labDescriptions, labSummaries } from "#simulations/descriptions";
import { exercises, isExercise } from "#simulations/exercises";
import type { LabRegistry } from "#reading/model/session";
import { uneditedFlag } from "#reading/remarks/simulation-id";
import { runOfReference } from "#programs/wire/run-text";
import type { SiteLab } from "../content";
import { listFolder, readText, readTexts } from "../files";
import { isOwnCode, refuseOutsideLink } from "./own-code";

const extension = ".lab.ts";

export interface UserLabSource {
  readonly description: SiteLab;
  readonly folder: string;
}

export const shippedLabs: readonly SiteLab[] = labDescriptions.map((lab) => ({
  ...lab,
  paper: "",
  summary: "",
  ...labSummaries[lab.id],
}));

export function createLabRegistry(labs: readonly SiteLab[]): LabRegistry {
  const all = [...labs, ...exercises.map((exercise) => ({ ...exercise, scenarios: [] }))];
  return {
    lab: (id) => all.find((lab) => lab.id === id),
    ids: [...new Set(all.map(({ id }) => id))],
    problemOf: (reference) => {
      const result = runOfReference(reference);
      return result.kind === "refused" ? result.sentence : undefined;
    },
  };
}

/** As in the editor, a shipped simulation or an earlier folder wins when two have the same id. */
export async function findUserLabs(folders: readonly string[]): Promise<readonly UserLabSource[]> {
  const found = new Map<string, UserLabSource>();
  for (const folder of folders) {
    for (const name of await listFolder(folder)) {
      const id = name.slice(0, -extension.length);
      const isTaken = found.has(id) || shippedLabs.some((lab) => lab.id === id);
      if (name.endsWith(extension) && /^[\w-]+$/.test(id) && !isTaken)
        found.set(id, { folder, description: await describeFile(folder, id) });
    }
  }
  return [...found.values()];
}

/** A draft with a syntax error must not block publication, so errors surface only when a file is compiled. */
async function describeFile(folder: string, id: string): Promise<SiteLab> {
  const { extractDescription } = await import("#simulator/lab-kit/compiler/compiling");
  const text = (await readText(join(folder, id + extension))) ?? "";
  try {
    return {
      kind: "lab",
      id,
      ...extractDescription(id + extension, text, id),
      ...uneditedFlag(id, withoutDraftMark(text)),
    };
  } catch {
    return { kind: "lab", id, title: id, session: "", paper: "", summary: "", scenarios: [], partial: true };
  }
}

interface CompiledLab {
  /** Exports the compiled simulation as text. */
  readonly module: string;
  /** Whether it runs directly, rather than in the sandbox. */
  readonly isTrusted: boolean;
  /** The text of each file that went into it, by its path. */
  readonly sources: ReadonlyMap<string, string>;
}

/** Rejects with the file and line of any error. */
export async function compileUserLab(
  { folder, description: { id } }: UserLabSource,
  mayUseAnswers: boolean,
): Promise<CompiledLab> {
  const { compileSimulation } = await import("#simulator/lab-kit/compiler/compiling");
  const compiler = compileSimulation(id + extension);
  try {
    let step = compiler.next();
    while (!step.done) {
      refuseOutsideLink(folder, step.value);
      step = compiler.next(await readText(join(folder, step.value)));
    }
    const { code, paths, isDraft } = step.value;
    const answer = paths.find((path) => path.endsWith(extension) && isExercise(path.slice(0, -extension.length)));
    if (answer !== undefined && !mayUseAnswers)
      throw new SourceError(`It imports ${answer}, an exercise answer. Add "answers" to "publish" in season.md.`);
    const isTrusted = isOwnCode(folder, step.value);
    const compiled = { lab: id, version: 1, code, isTrusted, ...(isDraft && { isDraft }) };
    const module = `export default ${JSON.stringify(compiled)};\n`;
    return { module, isTrusted, sources: await readTexts(paths.map((path) => join(folder, path))) };
  } catch (error) {
    if (!isSourceError(error)) throw error;
    const { reason, place = { path: id + extension, line: 1 } } = error;
    throw new Error(`${join(folder, place.path)}:${place.line}: ${reason}`, { cause: error });
  }
}
