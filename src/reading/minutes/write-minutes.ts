// Writes minutes into a session's file, or into a file of their own. Everything else in the file is left as it is.
import { escapeMarkdown } from "../markdown/text-as-markdown";
import {
  asStored,
  escapeMinutes,
  findMinutes,
  mergeMinutes,
  type MinutedQuestion,
  type MinutesChange,
  noMinutes,
  subsectionOf,
} from "./minutes";
import { endingInBlankLine, keepingLineEndings, withLineFeeds } from "../lossless";
import { isFloorQuestionId, isSharedQuestionId, sharedQuestionHeading } from "../model/point-header";
import { lineOffsets } from "../markdown/spans";

/** Merges a change into a session's source, adding the section if need be. Applying it again changes nothing. */
export const writeMinutes = (file: string, change: MinutesChange): string =>
  keepingLineEndings(file, (source) => withMinutes(source, change));

const headingOf = ({ id, text }: MinutedQuestion): string =>
  isSharedQuestionId(id) ? sharedQuestionHeading : escapeMarkdown(text);

function withMinutes(source: string, change: MinutesChange): string {
  const { question, base } = change;
  const lines = source.split("\n");
  const section = findMinutes(lines);
  const old = subsectionOf(section, question);
  const merged = mergeMinutes(base, asStored(change), old ?? noMinutes);
  // The heading is the only record of a question from the floor.
  const isKept = isFloorQuestionId(question.id);
  const current = old ?? (isKept ? undefined : noMinutes);
  if (merged.text === current?.text && merged.answered === current.answered) return source;
  const block =
    merged.text === "" && !merged.answered && !isKept
      ? ""
      : [
          `<!-- point: ${question.id}${merged.answered ? " answered" : ""} -->`,
          `### ${old?.heading ?? headingOf(question)}`,
          "",
          escapeMinutes(merged.text),
        ].join("\n");
  const end = old?.end ?? section?.end ?? lines.length;
  const start = old?.start ?? end;
  const isOnlyContent =
    section?.end === end && lines.slice(section.textStart, start).every((line) => line.trim() === "");
  const offsets = lineOffsets(lines);
  const above = source.slice(0, offsets[block === "" && isOnlyContent ? section.start : start]);
  const below = source.slice(offsets[end]);
  if (block === "") return below === "" ? above.replace(/\n\n$/, "\n") : above + below;
  return `${endingInBlankLine(above)}${section ? "" : "## Minutes\n\n"}${block.trimEnd()}\n${below && "\n"}${below}`;
}

/**
 * Separates a file's "## Minutes" from the rest of it. The minutes are empty unless they end the file, because what
 * follows them may be minutes too, and would no longer look like it.
 */
export function splitMinutes(file: string): { readonly minutes: string; readonly rest: string } {
  let minutes = "";
  const rest = keepingLineEndings(file, (source) => {
    const lines = source.split("\n");
    const section = findMinutes(lines);
    if (!section || !lines[section.start]?.startsWith("## ") || section.end < lines.length) return source;
    minutes = `${lines.slice(section.start, section.end).join("\n").trimEnd()}\n`;
    return lines.toSpliced(section.start, section.end - section.start).join("\n");
  });
  return { minutes, rest };
}

/** Merges a whole section of minutes into a file, which then has one section. Applying it again changes nothing. */
export function withMinutesSection(file: string, minutes: string): string {
  const lines = withLineFeeds(minutes).split("\n");
  const section = findMinutes(lines);
  if (!section) return file;
  const textOf = (start: number, end: number): string => lines.slice(start, end).join("\n").trim();
  const opening = textOf(section.textStart, section.subsections[0]?.start ?? section.end);
  return keepingLineEndings(file, (source) => {
    if (!findMinutes(source.split("\n"))) return `${endingInBlankLine(source)}${lines.join("\n")}`;
    return section.subsections.reduce(
      (text, { point: id, heading = "", start, end, ...entry }) => {
        const question = id !== undefined && { id, text: heading };
        return question && subsectionOf(findMinutes(text.split("\n")), question)
          ? withMinutes(text, { ...entry, question, base: noMinutes })
          : withPassage(text, textOf(start, end), "end");
      },
      withPassage(source, opening, "textStart"),
    );
  });
}

/** Inserts text at one end of the minutes, unless they have it already. */
function withPassage(source: string, passage: string, place: "textStart" | "end"): string {
  const lines = source.split("\n");
  const section = findMinutes(lines);
  if (!section || passage === "" || `${source}\n`.includes(`\n${passage}\n`)) return source;
  const below = lines.slice(section[place]).join("\n").replace(/^\n+/, "");
  return `${endingInBlankLine(lines.slice(0, section[place]).join("\n"))}${passage}\n${below && "\n"}${below}`;
}
