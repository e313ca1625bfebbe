// The tool that proofreads a guide against its own runs, and returns a few of its sheets at a time.
import { errorMessage } from "#base/errors";
import { formatCount } from "#base/text";
import { UsageError } from "../arguments";
import { byFileAndLine, formatProblem } from "../papers/guide-file";
import { withDraftProblems } from "../proofs/drafted-labs";
import { proofread } from "../proofs/proofread";
import { rasterise } from "../proofs/rasterise";
import { sheetsOf } from "../proofs/sheets";
import { readPublicGuide } from "./public-guide";
import { type ToolContext, toolTimeoutSeconds } from "./tool-context";

interface Request {
  readonly file: string;
  readonly only?: readonly string[] | undefined;
  readonly everyStep?: boolean | undefined;
  /** The number of the first sheet to return, from 1. */
  readonly sheet?: number | undefined;
}

/** More images would crowd out the rest of the conversation. */
const sheetsMax = 6;

/** A machine without the font draws no sheets, but the guide's problems are still worth reporting. */
async function drawSheets(sheets: readonly string[]) {
  try {
    return { images: await Promise.all(sheets.map((svg) => rasterise(svg))), failure: undefined };
  } catch (error) {
    return { images: [], failure: errorMessage(error) };
  }
}

export async function proofreadGuide({ file, only, everyStep, sheet = 1 }: Request, context: ToolContext) {
  const guide = await readPublicGuide(file);
  const timeout = AbortSignal.timeout(toolTimeoutSeconds * 1000);
  const signal = AbortSignal.any([context.signal, timeout]);
  const onProgress = (): Promise<void> => context.reportProgress("Playing the guide");
  const explainTimeout = (error: unknown): never => {
    throw timeout.aborted ? new Error("No result within a minute. Pass `only`, to proofread a part.") : error;
  };
  const frames = everyStep ? "all" : "last";
  const proofs = await proofread(guide, { only, frames, signal, onProgress }).catch(explainTimeout);
  // Later sheets of the same guide need not wait for the model checker again.
  const inRuns =
    only || sheet > 1
      ? proofs.problems
      : await withDraftProblems(proofs.problems, guide, new Map(), signal).catch(explainTimeout);
  const sheets = sheetsOf(proofs);
  if (sheet > Math.max(sheets.length, 1))
    throw new UsageError(`The proofs have ${formatCount(sheets.length, "sheet")}.`);
  const { images, failure } = await drawSheets(sheets.slice(sheet - 1, sheet - 1 + sheetsMax));
  const last = sheet + images.length - 1;
  const problems = [...guide.problems, ...inRuns].toSorted(byFileAndLine);
  const { articleWords, scenes } = guide.session;
  const summary = [
    `${formatCount(problems.length, "problem")}.`,
    `The article has ${formatCount(articleWords.shared, "word")} and ${formatCount(scenes.length, "scene")}.`,
    images.length > 0 &&
      `Sheets ${sheet} to ${last} of ${sheets.length} follow. Compare each passage with its picture.`,
    failure ?? (last < sheets.length && `For more, pass sheet: ${last + 1}.`),
  ];
  const lines = problems.map((problem) => formatProblem(guide.session.fileName, problem));
  return { text: [...lines, summary.filter(Boolean).join(" ")].join("\n"), images };
}
