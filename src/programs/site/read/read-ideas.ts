// Reads the built-in ideas, and those that projects add in `sessions/ideas.yaml`.
import { join, resolve } from "node:path";
import { type Idea, ideasFileName, mergeIdeas } from "#reading/ideas/idea";
import { readIdeas } from "#reading/ideas/read-ideas";
import { doubtsInYaml } from "#reading/publishing/gate";
import { type Doubt, lineDoubt } from "../check/doubts";
import { readText } from "../files";
import { createLabRegistry, findUserLabs, shippedLabs } from "./read-labs";

export interface IdeaCatalogue {
  readonly ideas: readonly Idea[];
  /** Those of them that the projects supplied. */
  readonly own: readonly Idea[];
  readonly doubts: readonly Doubt[];
  /** Each has the form "FILE:LINE: message". */
  readonly problems: readonly string[];
}

/** `folder` is a project's `sessions`. */
export async function ideaDoubts(folder: string): Promise<readonly Doubt[]> {
  const file = { folder, fileName: ideasFileName, source: (await readText(join(folder, ideasFileName))) ?? "" };
  return doubtsInYaml(file.source).map(({ line, kind }) => lineDoubt(file, line, kind));
}

export async function readIdeaCatalogue(installation: string, projects: readonly string[]): Promise<IdeaCatalogue> {
  const labs = await findUserLabs(projects.map((project) => join(project, "labs")));
  const registry = createLabRegistry([...shippedLabs, ...labs.map(({ description }) => description)]);
  let catalogue: IdeaCatalogue = { ideas: [], own: [], doubts: [], problems: [] };
  for (const root of new Set([installation, ...projects].map((each) => resolve(each)))) {
    const path = join(root, "sessions", ideasFileName);
    const isBuiltIn = root === resolve(installation);
    const source = (await readText(path)) ?? "";
    const { ideas, problems } = readIdeas(source, registry, catalogue.ideas);
    const doubts = isBuiltIn ? [] : await ideaDoubts(join(root, "sessions"));
    catalogue = {
      ideas: mergeIdeas([catalogue.ideas, ideas]),
      own: isBuiltIn ? [] : [...catalogue.own, ...ideas],
      doubts: [...catalogue.doubts, ...doubts],
      problems: [...catalogue.problems, ...problems.map(({ line, message }) => `${path}:${line + 1}: ${message}`)],
    };
  }
  return catalogue;
}
