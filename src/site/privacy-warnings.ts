// Warns of text that its author may take for private, but that is published, or would be after reformatting.
import { allBlocks, type Block, readBlocks, splitIntoLines } from "../reading/markdown/block-model";
import { findFrontMatter } from "../reading/markdown/front-matter";
import { isLeadIn } from "../reading/publishing/block-roles";
import { firstLineWithMixedEntries } from "../reading/publishing/private-fields";
import { firstLineWithheldByLayout, isDeclaredPrivate, outlyingTagLine } from "../reading/publishing/private-text";

/** The subjects of papers, such as private keys and confidential computing, are exempt. */
const saysPrivate =
  /\b(?:private(?![ -](?:information retrieval|set intersection|keys?|clouds?|blockchains?|networks?)\b)|confidential(?! computing)|(?:do not|don['’]t) (?:publish|share))\b/i;

/** Returns a block's title: that of a section, a folded part or a callout, or a label such as "Private:". */
function titleOf(block: Block, lines: readonly string[]): string {
  const first = (lines[block.start] ?? "").replace(/^(?:\s*(?:>|[-*+] ))*\s*/, "");
  if (block.kind === "heading") return block.text;
  if (block.kind === "container") return block.name === "point" ? "" : block.rest;
  if (block.kind !== "paragraph") return "";
  const isTitle = first.startsWith("[!") || (isLeadIn(block, lines) && first.split(" ").length <= 5);
  return isTitle ? first : (/^[*_(#[]*(?:private|confidential)(?: \w+)?[*_]*[:)\]]/i.exec(first)?.[0] ?? "");
}

/** Takes a published text, and the titles that it has outside its Markdown. */
export function titleWarnings(place: string, markdown: string, titles: readonly string[] = []): readonly string[] {
  const lines = splitIntoLines(markdown);
  const blocks = saysPrivate.test(markdown) ? allBlocks(readBlocks(markdown)) : [];
  return [...new Set([...titles, ...blocks.map((block) => titleOf(block, lines))])]
    .filter((title) => saysPrivate.test(title))
    .map((title) => `${place} publishes “${title}”. To withhold it, add #private to that title.`);
}

/** Warns where a tag withholds more than its author may expect. Takes a file as it was written. */
export function reachWarnings(path: string, source: string): readonly string[] {
  if (isDeclaredPrivate(source)) return [];
  const warning = (line: number | undefined, offset: number, message: string): readonly string[] =>
    line === undefined ? [] : [`${path}:${offset + line + 1}: ${message}`];
  const outlying = outlyingTagLine(source);
  if (outlying !== undefined)
    return warning(
      outlying,
      0,
      "The tag here applies to the whole file, so none of its text is published. To withhold only a part, move #private to that paragraph or heading.",
    );
  const { opening = "", yaml = "", bodyOffset = 0, bodyLine = 0 } = findFrontMatter(source) ?? {};
  return [
    ...warning(
      firstLineWithMixedEntries(yaml),
      splitIntoLines(opening).length - 1,
      "Every entry on this line is withheld, with whatever belongs to it, because one is tagged #private. To publish the others, put each entry on its own line.",
    ),
    ...warning(
      firstLineWithheldByLayout(source.slice(bodyOffset)),
      bodyLine,
      "This is withheld only because it adjoins private text, which a formatter may change. Add #private to it, or set it apart with a blank line.",
    ),
  ];
}
