// Writes a question's minutes into a session's file. Everything else in the file is left as it is.
import { escapeMarkdown } from "../export/text-as-markdown";
import {
  escapeMinutes,
  findMinutes,
  mergeMinutes,
  type MinutesChange,
  noMinutes,
  sharedMinutes,
  subsectionOf,
} from "./minutes";

/** Merges a change into a session's source, adding the section if need be. Applying it again changes nothing. */
export function writeMinutes(source: string, change: MinutesChange): string {
  const { question, base } = change;
  const lines = source.split(/\r?\n/);
  const section = findMinutes(lines);
  const old = subsectionOf(section, question);
  const merged = mergeMinutes(base, sharedMinutes(change), old ?? noMinutes);
  if (merged.text === (old?.text ?? "") && merged.answered === (old?.answered ?? false)) return source;
  const block =
    merged.text === "" && !merged.answered
      ? ""
      : [
          `<!-- point: ${question.id}${merged.answered ? " answered" : ""} -->`,
          `### ${old?.heading ?? escapeMarkdown(question.text)}`,
          "",
          escapeMinutes(merged.text),
        ].join("\n");
  const end = old?.end ?? section?.end ?? lines.length;
  const start = old?.start ?? end;
  const isOnlyContent =
    section?.end === end && lines.slice(section.textStart, start).every((line) => line.trim() === "");
  const parts = [
    lines.slice(0, block === "" && isOnlyContent ? section.start : start).join("\n"),
    section ? "" : "## Minutes",
    block,
    lines.slice(end).join("\n"),
  ];
  const result = `${parts
    .map((part) => part.trimEnd())
    .filter(Boolean)
    .join("\n\n")}\n`;
  return source.includes("\r\n") ? result.replaceAll("\n", "\r\n") : result;
}
