// Recognises the roles that Markdown has no syntax for, such as a caption or a line of tags.
import { memoize } from "#base/maps";
import type { Block } from "#reading/markdown/block-model";
import { type Inline, isLink, markupOf, readInlines, readReferences } from "#reading/markdown/inline-model";
import { blankSpans, replaceSpans, sliceOf, type Span } from "#reading/markdown/spans";
import { isStill } from "#reading/model/scene";
import { parseCue } from "#reading/scenes/scene-syntax";
import { withoutComments } from "./comments";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { hasRangeMark, hasRangeStart } from "./private-ranges";

/** Generous, because minutes that are written by hand may give any status. */
export const opensPointMinutes = (line: string): boolean => /^\s*<!--\s*point:(?:(?!-->).)*-->\s*$/is.test(line);

export const textOf = ({ start, end }: Block, lines: readonly string[]): string => lines.slice(start, end).join("\n");

/** Matches a tag, or Obsidian's id of a block. A link's "#place" is neither. */
const tagOrId = /(?<=^|[\s*_])(?:#[\p{L}\p{N}/-]+|\[\[private(?:\|[^\]]*)?\]\]|\^[\w-]+$)/giu;

const referencesIn = memoize((lines: readonly string[]) => readReferences(lines.join("\n")));

/** Returns the inlines of an excerpt of `lines`, which may define its links. */
const inlinesOf = (excerpt: string, lines: readonly string[]): readonly Inline[] =>
  readInlines(excerpt, { references: excerpt.includes("[") ? referencesIn(lines) : undefined });

/** Stand for the parts of a paragraph whose spelling must not decide its role. */
const pictureMark = "\ufffc";
const linkMark = "\u2063";

/** Returns a paragraph on one line, without comments and tags, and with marks for pictures and around labels. */
export function proseOf(block: Block | undefined, lines: readonly string[]): string {
  if (block?.kind !== "paragraph") return "";
  const text = withoutComments(textOf(block, lines).trim());
  const marks = inlinesOf(text, lines).flatMap((inline): readonly (Span & { readonly mark: string })[] => {
    if (inline.kind === "link") return markupOf(inline).map((span) => ({ ...span, mark: linkMark }));
    const isShown = inline.kind === "picture" || (inline.kind === "wiki" && inline.isEmbed);
    return isShown ? [{ ...inline, mark: pictureMark }] : [];
  });
  return replaceSpans(text, marks, ({ mark }) => mark)
    .replace(tagOrId, "")
    .replace(/\s+/g, " ")
    .trim();
}

export const isOnlyTags = (text: string): boolean =>
  hasPrivateTag(text) &&
  !/[\p{L}\p{N}]/u.test(
    text.replace(
      /#[\p{L}\p{N}_/-]+|\[\[private(?:\|[^\]]*)?\]\]|(?:private|public)::\s*\w+|^\W*tags?::?|\^[\w-]+\s*$/giu,
      "",
    ),
  );

/** Such a line tags a heading directly below it. */
export const isTagLine = (line: string): boolean => isOnlyTags(line) && !hasRangeMark(line);

/** Whether a block consists of tags alone, "#private" among them. Such a block is about its surroundings. */
export const isLoneTag = (block: Block | undefined, lines: readonly string[]): boolean =>
  (block?.kind === "paragraph" || block?.kind === "comment") && isOnlyTags(textOf(block, lines));

/** Whether a block is a vault's list of tags, "#private" among them, as opposed to that tag alone. */
export const isTagList = (block: Block | undefined, lines: readonly string[]): boolean =>
  block?.kind === "paragraph" && isLoneTag(block, lines) && /#.*#|^\W*tags?:/is.test(textOf(block, lines));

/** Text may follow directly below the line of tags. The start of a range is about the text below it alone. */
export const startsWithTagLine = (block: Block | undefined, lines: readonly string[]): boolean =>
  !hasRangeStart(lines[block?.start ?? 0] ?? "") &&
  (isLoneTag(block, lines) || (block?.kind === "paragraph" && isOnlyTags(lines[block.start] ?? "")));

const field = /^[\s*_<>+-]*(?:[\p{L} ]{1,24}[*_]*:|[\d :./-]+$)/u;
const tagsField = /^[\s*_>+-]*(?:tags?|status|visibility|access|privacy)[*_]*:/i;

/** Returns a block's lines, with a mark for each link that is no tag. Omits the blank ones, and a callout's title. */
function entriesOf(block: Block, lines: readonly string[]): readonly string[] {
  const text = textOf(block, lines);
  const links = inlinesOf(text, lines).filter((inline) => inline.kind === "wiki" || isLink(inline));
  return replaceSpans(text, links, (link) => (hasPrivateTag(sliceOf(text, link)) ? " #private " : linkMark))
    .split("\n")
    .filter((line) => !/^[\s>]*(?:$|\\?\[!)/.test(line));
}

const mayListProperties = (block: Block, lines: readonly string[]): boolean =>
  block.kind === "paragraph" ||
  block.kind === "list" ||
  (block.kind === "quote" && /^[\s>]*\\?\[!/.test(lines[block.start] ?? ""));

const tagOrDirection = /#[\p{L}\p{N}_/-]+|\b(?:back(?: to)?|up|prev(?:ious)?|next)\b/giu;

/** Whether a block holds only properties, tags and links to other pages, as the top of a vault's page does. */
export function isPreamble(block: Block, lines: readonly string[]): boolean {
  if (!mayListProperties(block, lines)) return false;
  return entriesOf(block, lines).every(
    (entry) => field.test(entry) || !/[\p{L}\p{N}]/u.test(entry.replace(tagOrDirection, "")),
  );
}

/** Whether a block lists properties, as a vault's templates do ("Created: …", "Tags: …"), and tags them as private. */
export function isTaggedProperties(block: Block | undefined, lines: readonly string[]): boolean {
  if (!block || !mayListProperties(block, lines) || !hasPrivateTag(textOf(block, lines))) return false;
  const own = entriesOf(block, lines);
  return own.some((line) => tagsField.test(line) && hasPrivateTag(line)) && own.every((line) => field.test(line));
}

/** Whether a block tags the heading that it follows. */
export const opensWithTags = (block: Block | undefined, lines: readonly string[]): boolean =>
  startsWithTagLine(block, lines) || isTaggedProperties(block, lines);

/** Whether a line is a comment of tags. Such a comment tags a heading below it. */
export const isTagComment = (line: string): boolean =>
  /^\s*(?:<!--|%%)/.test(line) && isOnlyTags(line) && !hasRangeMark(line);

export const endsWithTagComment = (block: Block | undefined, lines: readonly string[]): boolean =>
  (block?.kind === "paragraph" || block?.kind === "comment") && isTagComment(lines[block.end - 1] ?? "");

/** Whether a block has no words of its own at its place: a comment, a definition, or the id of the block above. */
export const isInvisible = (block: Block, lines: readonly string[]): boolean =>
  block.kind === "comment" || block.kind === "definition" || /^\^[\w-]+$/.test(textOf(block, lines).trim());

/** Whether a heading is underlined with dashes. Its author may have meant a paragraph with a rule below it. */
export const isDashedHeading = (block: Block): boolean =>
  block.kind === "heading" && block.level === 2 && block.end - block.start > 1;

/** Whether a paragraph holds only images or embedded files. */
export function isPicture(block: Block | undefined, lines: readonly string[]): boolean {
  // HTML or a list of attributes may centre a picture, or give its size.
  const prose = proseOf(block, lines).replace(/<\/?[a-z]+(?:\s[^<>]*)?\/?>|\{[^{}]*\}/gi, "");
  return prose.includes(pictureMark) && [...prose].every((sign) => ` \\${pictureMark}${linkMark}`.includes(sign));
}

/** Whether a paragraph is all in italics, or starts as "Table 2:" does. */
export const isCaption = (block: Block | undefined, lines: readonly string[]): boolean =>
  /^([*_])(?!\1)[^*_]+\1$|^[*_]*(?:fig(?:ure|\.)|table|listing|caption|source) ?\d*[*_]*[:.]/i.test(
    proseOf(block, lines),
  );

/** Whether a paragraph only announces what follows: it ends in a colon, or is all in bold. */
export const isLeadIn = (block: Block, lines: readonly string[]): boolean =>
  /[:：][*_= ]*$|^(\*\*|__)(?:(?!\1).)+\1$/.test(proseOf(block, lines));

export const isPoint = (block: Block): boolean => block.kind === "container" && block.name === "point";

/** Whether a quotation starts a scene, or would without its tags. */
export function isCue(block: Block | undefined, lines: readonly string[]): boolean {
  if (block?.kind !== "quote") return false;
  const text = withoutComments(textOf(block, lines).replace(/^\s*>/gm, "").trim());
  const link = inlinesOf(text, lines).find(isLink);
  if (link?.kind !== "link" || blankSpans(text, [link]).replace(tagOrId, "").trim() !== "") return false;
  const cue = parseCue(link.href);
  return cue !== undefined && (!isStill(cue) || link.title.includes("alt:"));
}
