// The run of a question or an answer, as the `lab` fence that any note may hold.
import { parseJson } from "#base/json";
import type { Lab } from "#simulator/lab-kit/lab";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { shortRun } from "#simulator/lab-kit/runs/write-run";
import { withCast } from "#simulator/lab-kit/story/cast";
import { readSavedReply } from "#reading/ask/saved-reply";
import { stepsCitedIn } from "#reading/ask/step-citations";
import { readEmbed } from "#reading/markdown/lab-embed";
import { type QuestionTurn, splitRun } from "#reading/model/asked-question";
import { withoutMarks } from "#reading/model/inert-text";
import { Problems } from "#reading/model/problem";
import type { Casts } from "#reading/model/scene";
import type { LabTarget } from "#programs/wire/run";
import { parseRun, runOfReference, writeRunFence } from "#programs/wire/run-text";

/**
 * An answer uses the names that the guide gave to the nodes, so they are stored too. A fence has no field for them, and
 * to every other reader of fences they are a comment.
 */
const castLabel = "# cast: ";

export function writeFence(run: SavedRun, caption: string, casts: Casts): string {
  const used = Object.entries(casts).filter(([key]) => [run.lab, "colours", "pictures"].includes(key));
  const comment = used.length > 0 ? `${castLabel}${JSON.stringify(Object.fromEntries(used))}\n` : "";
  // The caption and the names may be a simulation's words, and some marks count even in a fence.
  return withoutMarks(`${writeRunFence(run, caption).slice(0, -"```\n".length)}${comment}\`\`\``);
}

/** Returns the fence for a question about a run, which then ends at the step on screen. */
export function askedFence(lab: Lab, target: LabTarget, vocabulary?: string): string {
  const { scenario, setup, recording } = replayRun(lab, target);
  const step = Math.min(target.step ?? recording.length, recording.length);
  const { from = step, moves = [] } = target.turn ?? {};
  const turn = from < step ? { from, moves: moves.filter(([, after]) => after <= step) } : undefined;
  const run = shortRun({ lab, scenario, setup, recording: recording.fork(step), step, turn });
  // A vocabulary is stored as the names that it gives.
  const { words, prose } = lab.vocabularies.slice(1).find(({ id }) => id === vocabulary) ?? {};
  const names = { ...target.casts?.[lab.id], ...prose, ...words };
  return writeFence(run, lab.title, { ...target.casts, ...(Object.keys(names).length > 0 && { [lab.id]: names }) });
}

/** Returns whether a question names a run, or one of its nodes as they are shown. "A" and "I" are words too. */
export function namesRun(question: string, lab: Lab, fence: string): boolean {
  const target = readFence(fence)?.target ?? { lab: lab.id };
  const { presenter } = withCast(lab, target.casts ?? {});
  const words = new Set(question.replace(/^A\b/, "").split(/[^\p{L}\p{N}]+/u));
  const names = replayRun(lab, target).recording.model.nodes.map((node) => presenter.word(node));
  return (
    /\b(?:this|the) (?:run|picture|animation|simulation)\b/i.test(question) ||
    names.some((name) => name !== "I" && words.has(name))
  );
}

export const fenceAtStep = (fence: string, step: number): string => fence.replace(/^at: .*$/m, `at: ${step}`);

export interface CaptionedRun {
  readonly target: LabTarget;
  readonly caption: string | undefined;
}

/** Returns undefined if the fence has been edited into something that is not a run. */
export function readFence(fence: string): CaptionedRun | undefined {
  const lines = fence.split("\n").slice(1, -1);
  const embed = readEmbed(lines.join("\n"), 0, new Problems());
  const plain = embed && runOfReference(embed.reference);
  if (plain?.kind !== "run") return undefined;
  const casts = parseJson(lines.find((line) => line.startsWith(castLabel))?.slice(castLabel.length) ?? "");
  const cast = parseRun({ ...plain.run, casts });
  return { target: cast.kind === "run" ? cast.run : plain.run, caption: embed?.caption };
}

/** Returns the fence of the run that a question is about: its own, or else the latest before it. */
export const subjectFence = (turns: readonly QuestionTurn[], index: number): string | undefined =>
  turns[index]?.run ??
  turns
    .slice(0, index)
    .flatMap(({ run, answer }) => [run, answer && splitRun(answer.text).run])
    .findLast((fence) => fence !== undefined);

/**
 * Returns the fence of the run that is shown with a turn. Once there is an answer, that is the run that it directed or
 * cites, because a run that merely was on screen would seem to illustrate it.
 */
export function shownFence(turns: readonly QuestionTurn[], index: number): string | undefined {
  const text = turns[index]?.answer?.text;
  if (text === undefined) return subjectFence(turns, index);
  return splitRun(text).run ?? (stepsCitedIn(readSavedReply(text)).length > 0 ? subjectFence(turns, index) : undefined);
}
