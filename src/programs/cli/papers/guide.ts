// `guide`: checks a guide against its papers and its own runs, and writes its proofs or prints its article.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { summariseCheck } from "#reading/guide-check/check-guide";
import { SourcePaper } from "#reading/guide-check/source-paper";
import type { Session } from "#reading/model/session";
import { UsageError } from "../arguments";
import { commandUsage } from "../help";
import type { OptionValues } from "../options";
import { articleText } from "../proofs/article-text";
import { withDraftProblems } from "../proofs/drafted-labs";
import { proofread, type Proofs } from "../proofs/proofread";
import { writeProofs } from "../proofs/write-proofs";
import {
  checkGuideFile,
  formatProblem,
  type GuideFile,
  readGuideFile,
  refusePrivateGuide,
  sharedCopyOf,
} from "./guide-file";
import { readPdf } from "./read-pdf";
import { SharedPapers } from "./shared-papers";

export async function guideCommand(values: OptionValues, [path]: readonly string[]): Promise<number> {
  const { pdf = [], article, json, proofs: folder, only } = values;
  if (path === undefined) throw new UsageError(`Name a session file.\n${commandUsage("guide")}`);
  const guide = await readGuideFile(path);
  if (article) {
    if (json || pdf.length > 0 || folder !== undefined || only)
      throw new UsageError("--article prints the text, so it takes no other option.");
    refusePrivateGuide(guide);
    console.log(articleText(guide.session, await proofread(guide, { frames: "last" })));
    return 0;
  }
  const proofs =
    folder === undefined ? await proofread(guide, { only, frames: "none" }) : await drawProofs(guide, folder, only);
  const given = new Map(pdf.map((option) => parsePdfOption(option, guide.session)));
  const shared = new SharedPapers();
  const papers = new Map<string, SourcePaper>();
  for (const reading of guide.session.readings) {
    const own = join(guide.folder, reading.file ?? "");
    const file = given.get(reading.id) ?? (/\.pdf$/i.test(own) && existsSync(own) ? own : undefined);
    const content = file === undefined ? sharedCopyOf(reading, guide, shared.all())?.content : await readPdf(file);
    if (content) papers.set(reading.id, new SourcePaper(content));
  }
  const inRuns = only ? proofs.problems : await withDraftProblems(proofs.problems, guide, papers);
  const check = await checkGuideFile(guide, papers, inRuns);
  const summary = summariseCheck(check);
  if (json) {
    const problems = check.problems.map(({ file, line, from = 0, severity, message }) => ({
      file,
      line: line + 1,
      column: from + 1,
      severity,
      message,
    }));
    console.log(JSON.stringify({ compared: check.compared, problems, summary }, undefined, 2));
  } else {
    console.log([...check.problems.map((problem) => formatProblem(path, problem)), summary].join("\n"));
  }
  if (papers.size === 0 && folder === undefined)
    throw new UsageError(
      "The exit code is 2, because the guide was not compared with its paper. Name the paper's file with --pdf, or add --proofs FOLDER to check only the runs.",
    );
  return check.problems.some(({ severity }) => severity === "error") ? 1 : 0;
}

/** Proofs are made to be passed on, so the guide must have nothing private. */
async function drawProofs(guide: GuideFile, folder: string, only: readonly string[] | undefined): Promise<Proofs> {
  refusePrivateGuide(guide);
  const proofs = await proofread(guide, { only, frames: only ? "all" : "first and last" });
  console.error(await writeProofs(proofs, folder));
  return proofs;
}

/** Splits "[READING=]FILE". */
function parsePdfOption(option: string, { readings, paper }: Session): readonly [string | undefined, string] {
  const named = readings.find(({ id }) => option.startsWith(`${id}=`));
  return named ? [named.id, option.slice(named.id.length + 1)] : [paper, option];
}
