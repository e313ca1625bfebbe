// Escapes HTML in exported Markdown. Other programs would treat "<draft>" as a tag, whereas our pages show it as typed.
import { allBlocks, linesOfBlock, readBlocks, splitIntoLines } from "../markdown/block-model";

/**
 * Escapes every "<" that could start HTML, except for the line breaks, superscripts and subscripts that we support.
 * Code and formulas are unchanged. Comments are hidden in a session but are ordinary text in a note.
 */
export function escapeRawHtml(markdown: string, source: "session" | "note"): string {
  if (!markdown.includes("<")) return markdown;
  const opening = new RegExp(
    String.raw`(?<!\\)<(?=[a-z/${source === "note" ? "!?" : ""}])(?!/?(?:br|sup|sub)\s*/?>)`,
    "gi",
  );
  const blocks = allBlocks(readBlocks(markdown));
  const verbatim = new Set(blocks.filter(({ kind }) => kind === "fence" || kind === "formula").flatMap(linesOfBlock));
  const escapeLine = (line: string): string =>
    line
      .split(/(`+[^`]+`+|\$[^$]+\$|<(?:https?:|mailto:)[^>\s]*>)/)
      .map((part, at) => (at % 2 === 1 ? part : part.replace(opening, "\\<")))
      .join("");
  return splitIntoLines(markdown)
    .map((line, at) => (verbatim.has(at) ? line : escapeLine(line)))
    .join("\n");
}
