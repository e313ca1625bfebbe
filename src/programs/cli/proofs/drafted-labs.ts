// Checks the simulations in a drafted guide's folder, as the editor checks those that it has a model draft.
import { basename, dirname } from "node:path";
import { runToEnd } from "#base/generators";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { checkDraftedLab } from "#programs/proofs/check-draft";
import { draftSourceFindings } from "#reading/guide-check/draft-sources";
import type { SourcePaper } from "#reading/guide-check/source-paper";
import {
  type DraftedLabFinding,
  type DraftedLabJob,
  type DraftedLabReport,
  unrunnable,
} from "#reading/model/drafted-lab-report";
import type { FileProblem } from "#reading/model/problem";
import { labOf, type Scene } from "#reading/model/scene";
import type { GuideFile } from "../papers/guide-file";
import { draftCommand } from "../run-isolated";
import { resultOfIsolated } from "./proofread";
import { subjectsOf } from "./subjects";

/** The input of the isolated process. */
export type DraftRequest = Omit<DraftedLabJob, "source">;

/** Runs in the isolated process. Prints the report as one line of JSON, and returns the exit code. */
export function printDraftReport(own: UserLab, { lab, scenes }: DraftRequest): number {
  console.log(`\n${JSON.stringify(runToEnd(checkDraftedLab(() => ({ ...own, id: lab }), scenes)))}`);
  return 0;
}

type Place = Pick<FileProblem, "file" | "line">;

/** The proofreader checks a scene's phrases, which may use the names of the guide's cast. */
const withoutPhrases = ({ phrases: _, keep: __, ...scene }: Scene): Scene => scene;

/** Returns the `known` problems together with the new ones. `papers` is keyed by reading. */
export async function withDraftProblems(
  known: readonly FileProblem[],
  guide: GuideFile,
  papers: ReadonlyMap<string, SourcePaper>,
  signal?: AbortSignal,
): Promise<readonly FileProblem[]> {
  const { session, source, registry, remarks, labFiles, folder } = guide;
  if (!session.drafted) return known;
  const { subjects } = subjectsOf(session, source, registry);
  const placed: readonly (Place & { readonly scene: Scene })[] = [
    ...session.scenes.map((scene, at) => ({
      scene,
      line: subjects.find((each) => each.kind === "scene" && each.scene === at)?.line ?? 0,
    })),
    ...remarks.flatMap(({ file, lines, remarks: own }) =>
      own.map(({ id, scene }) => ({ scene, file, line: lines.get(id)?.cue ?? 0 })),
    ),
  ];
  const found: FileProblem[] = [];
  for (const [lab, path] of labFiles) {
    if (dirname(path) !== folder || !placed.some(({ scene }) => labOf(scene.cue) === lab)) continue;
    const request: DraftRequest = { lab, scenes: placed.map(({ scene }) => withoutPhrases(scene)) };
    const { findings, facts } = await resultOfIsolated<DraftedLabReport>(
      draftCommand,
      path,
      request,
      unrunnable,
      signal,
    );
    const add = (some: readonly DraftedLabFinding[], places: readonly Place[]): void => {
      for (const { message, scene, isCosmetic } of some) {
        const { file, line } = places[scene ?? -1] ?? { file: basename(path), line: 0 };
        found.push({ ...(file !== undefined && { file }), line, message, severity: isCosmetic ? "warning" : "error" });
      }
    };
    add(findings, placed);
    // The rules are marked in the guide's own paper, even if it has no remarks.
    for (const [reading, paper] of papers) {
      const own = remarks.find((each) => each.reading.id === reading);
      if (!facts || (reading !== session.paper && !own?.remarks.some(({ scene }) => labOf(scene.cue) === lab)))
        continue;
      const text = own ?? { remarks: [], lines: new Map(), source: "" };
      add(
        draftSourceFindings(lab, facts, text, paper),
        placed.filter(({ file }) => file !== undefined && file === own?.file),
      );
    }
  }
  // A fault that both checks find is reported once, and as an error if either says so.
  const isSame = (old: FileProblem, { message }: FileProblem): boolean => old.message.startsWith(message);
  const kept = known.filter(
    (old) => old.severity === "error" || !found.some((each) => each.severity === "error" && isSame(old, each)),
  );
  return [...kept, ...found.filter((each) => !kept.some((old) => isSame(old, each)))];
}
