// Finds the blocks that repeat a private question, by its words or by its id. They count as tagged.
import { lettersAndDigits } from "#base/text";
import { allBlocks, type Block, linesOfBlock } from "#reading/markdown/block-model";
import { readLinks, readReferences, shownWords } from "#reading/markdown/inline-model";
import type { References } from "#reading/markdown/inline-parser";
import { isLeadIn, textOf } from "./block-roles";
import { withoutCommentMarks, withoutComments } from "./comments";
import { withoutPrivateTags } from "#reading/publishing/privacy";

/** A question with fewer letters may occur in other text by chance, so it counts only as a whole title or item. */
const distinctiveLengthMin = 20;

const keyOf = (text: string): string => lettersAndDigits(shownWords(withoutCommentMarks(withoutPrivateTags(text))));

/** A label such as "Q2:" or "Jo asked:" may precede a question, and its asker or its status may follow. */
const withoutLabels = (title: string): string =>
  title
    .replace(/^[^\p{L}\p{N}]*(?:[^:?]{1,24}:|(?:Q(?:uestion)? ?)?\d+[.)]?\s)/iu, "")
    .replace(/\?[^?]*$|\([^()]*\)\W*$/, "");

function titleOf(block: Block, lines: readonly string[]): string | undefined {
  if (block.kind === "heading") return block.text;
  if (block.kind === "container") return block.rest;
  return isLeadIn(block, lines) ? textOf(block, lines) : undefined;
}

/** Returns a line of each block that quotes one of `questions`, or a sentence that it asks. */
export function linesQuoting(
  questions: readonly string[],
  lines: readonly string[],
  blocks: readonly Block[],
): readonly number[] {
  if (questions.length === 0) return [];
  const texts = questions.flatMap((text) => [text, withoutComments(text)]);
  const keys = new Set(texts.map(keyOf));
  const sentences = texts.flatMap((text) => text.split(/(?<=[.!?])\s+/).filter((each) => each.endsWith("?")));
  const distinctive = [...keys, ...sentences.map(keyOf)].filter(({ length }) => length >= distinctiveLengthMin);
  const quotes = (text: string): boolean => {
    const letters = keyOf(text);
    return distinctive.some((key) => letters.includes(key));
  };
  const repeats = (title: string): boolean =>
    keys.has(keyOf(title)) || (keyOf(withoutLabels(title)) !== "" && keys.has(keyOf(withoutLabels(title))));
  return allBlocks(blocks).flatMap((block) => {
    if (block.kind === "fence") return linesOfBlock(block).filter((at) => quotes(lines[at] ?? ""));
    const title = block.kind === "item" ? lines[block.start] : titleOf(block, lines);
    const text = block.children.length === 0 && block.kind !== "comment" ? textOf(block, lines) : (title ?? "");
    return quotes(text) || (title !== undefined && repeats(title)) ? block.start : [];
  });
}

/** An id that could be an ordinary word counts only in a link or after "point:". */
function idsIn(text: string, references: References): readonly string[] {
  const hrefs = readLinks(text, references).map(({ href }) => href.replace(/^#/, "point:"));
  const words = [text.replaceAll("-->", " "), ...hrefs].join(" ");
  return words.match(/(?<=point:\s*|[?&]id=)[\w.-]*[\w-]|\w+[.-][\w.-]*\w/gi) ?? [];
}

/** Returns the first line of each title or comment that names one of `ids`, and of the heading below such a comment. */
export function linesNaming(
  ids: ReadonlySet<string | undefined>,
  lines: readonly string[],
  blocks: readonly Block[],
): readonly number[] {
  if (ids.size === 0) return [];
  const references = readReferences(lines.join("\n"));
  return allBlocks(blocks).flatMap((block, at, all) => {
    if (block.kind === "container" && block.name === "point") return [];
    const title = block.kind === "comment" ? textOf(block, lines) : titleOf(block, lines);
    if (!idsIn(title ?? "", references).some((id) => ids.has(id))) return [];
    const next = all[at + 1];
    return block.kind === "comment" && next?.kind === "heading" ? [block.start, next.start] : block.start;
  });
}
