// Earlier releases wrote a remark inside a plan's note, as `[text](beside:words-of-the-paper)`.
import { collapseWhitespace, lettersAndDigits } from "#base/text";
import { readBlocks } from "../../markdown/block-model";
import { readLinks } from "../../markdown/inline-model";
import { replaceSpans, sliceOf } from "../../markdown/spans";
import { escapeMarkdown } from "../../markdown/text-as-markdown";
import { safeDecodeUri } from "../../model/anchor";
import type { PlanStep } from "../../model/session";

const prefix = "beside:";

/** A leading space, written as an entity, keeps a text such as "1. First" or "# 2" from starting another block. */
const asParagraph = (text: string): string => (readBlocks(text)[0]?.kind === "paragraph" ? text : `&#32;${text}`);

/** Moves the remarks out of a step's note, and rewrites them as a file of remarks has them. */
export function splitBesideLinks(note: string, section: string): Pick<PlanStep, "text" | "remarks"> {
  const wordsOf = (href: string): string => safeDecodeUri(href.slice(prefix.length)).replaceAll("-", " ");
  const links = (note.includes(prefix) ? readLinks(note) : []).filter(
    ({ href }) => href.startsWith(prefix) && lettersAndDigits(wordsOf(href)) !== "",
  );
  if (links.length === 0) return { text: note };
  const blocks = links.flatMap(({ href, label }) => [
    "> [](lab:none)",
    `> ${escapeMarkdown(collapseWhitespace(wordsOf(href)))}`,
    asParagraph(collapseWhitespace(sliceOf(note, label))),
  ]);
  return {
    text: collapseWhitespace(replaceSpans(note, links, () => "")),
    remarks: [`## ${escapeMarkdown(collapseWhitespace(section))}`, ...blocks].join("\n\n"),
  };
}
