// A session's file as it is once its private text has been moved, without a disk.
import type { LabRegistry, Session } from "#reading/model/session";
import { movedTextFileOf } from "#reading/publishing/audience";
import { findComments, withoutSpans } from "#reading/publishing/comments";
import { findDoubts } from "#reading/publishing/gate";
import { isPrivateFile } from "#reading/publishing/private-files";
import { movedTextBetween, withoutLines } from "#reading/season/moved-text";
import { readSeason } from "#reading/season/read-season";
import type { SessionFile } from "#reading/session/session-file";
import { hiddenPointsIn, leftoverLines } from "#programs/site/check/leftovers";
import { type Choice, reachOf } from "#programs/site/check/reach";

const registry = { lab: () => undefined, ids: [] };

/** Takes the choice with the most "qq" words and no "zz" word for each mark, and a comment within a line by itself. */
function withoutMarkedText(text: string, whole: string): string {
  const moved = movedTextBetween(whole, text);
  const [leftover] = leftoverLines(text, moved, hiddenPointsIn(moved));
  // A comment may split a tagged paragraph, so comments go first.
  const all = findDoubts(text).filter(({ kind }) => kind !== "call");
  const doubts = [...all.filter(({ kind }) => kind === "comment"), ...all];
  const doubt = doubts[0] ?? (leftover === undefined ? undefined : ({ line: leftover, kind: "repeat" } as const));
  if (!doubt) return text;
  const { choices } = reachOf(text, doubt.line, doubt.kind);
  const count = (word: string, { start, end }: Choice): number =>
    text.split("\n").slice(start, end).join().split(word).length - 1;
  const [choice = choices[0]] = choices
    .filter((each) => count("zz", each) === 0)
    .toSorted((one, other) => count("qq", other) - count("qq", one));
  const comment = findComments(text).find(({ from }) => text.slice(0, from).split("\n").length - 1 === doubt.line);
  const isInline = doubt.kind === "comment" && comment && !/comment|closing/.test(choice!.label);
  return withoutMarkedText(isInline ? withoutSpans(text, [comment]) : withoutLines(text, choice!), whole);
}

export function movedFiles(file: SessionFile): readonly SessionFile[] {
  if (isPrivateFile(file.source)) return [file];
  const source = withoutMarkedText(file.source, file.source);
  return [
    { ...file, source },
    { fileName: movedTextFileOf(file.fileName), source: movedTextBetween(file.source, source) },
  ];
}

/** Reads one session after the move. */
export const movedSession = (source: string, labs: LabRegistry = registry): Session =>
  readSeason(undefined, "club", movedFiles({ fileName: "1.md", source }), labs).season.sessions[0]!;
