// Restores the lines and the indentation of the code in a passage.
import type { TextSpan } from "../anchors/searchable-text";
import type { PassageFinder } from "../papers/quotations/passages";
import { printedListing } from "../papers/quotations/printed-listing";

/** Returns undefined if the passage has no code. Any prose in it runs on, in paragraphs of its own. */
export function textWithListings(passages: PassageFinder, span: TextSpan): string | undefined {
  const { paper } = passages;
  const blocks: { readonly start: number; end: number; code: string | undefined }[] = [];
  // Small type at the foot of a page would count as a footnote, which `piecesOf` skips by default.
  for (const { from, to, ...position } of passages.piecesOf(span, [span])) {
    const { text = "", codeGap } = paper.pieceOf(position) ?? {};
    const words = text.slice(from, to).trim();
    if (words === "") continue;
    const end = paper.offsetOf({ ...position, offset: to });
    const code = codeGap === undefined ? undefined : (text.slice(0, from).trim() === "" ? codeGap : "") + words;
    const last = blocks.at(-1);
    if (!last || (last.code === undefined) !== (code === undefined))
      blocks.push({ start: paper.offsetOf({ ...position, offset: from }), end, code });
    else Object.assign(last, { end, code: code && last.code + code });
  }
  if (blocks.every(({ code }) => code === undefined)) {
    const printed = printedListing(passages, span);
    return printed && dedent(`\n${printed}`);
  }
  return blocks
    .map((block) => (block.code === undefined ? passages.plainText(block) : dedent(block.code)))
    .join("\n\n");
}

/** Removes the indentation that all lines share, unless the first line is only partly selected. */
function dedent(code: string): string {
  if (!code.startsWith("\n")) return code.trimStart();
  const lines = code.replace(/^\n+/, "").split("\n");
  const shared = lines.reduce((least, line) => (line === "" ? least : Math.min(least, line.search(/\S/))), Infinity);
  return lines.map((line) => line.slice(shared)).join("\n");
}
