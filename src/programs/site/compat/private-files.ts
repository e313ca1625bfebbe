// Decides whether a file is private as a whole.
import { type Block, readIntendedBlocks, splitIntoLines } from "#reading/markdown/block-model";
import { findFrontMatter } from "#reading/markdown/front-matter";
import {
  isInvisible,
  isLoneTag,
  isOnlyTags,
  isPicture,
  isPreamble,
  isTaggedProperties,
  isTagList,
  startsWithTagLine,
  textOf,
} from "./block-roles";
import { withoutComments } from "./comments";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { hasRangeEnd, hasRangeMark, hasRangeStart } from "./private-ranges";
import { privateAmongTags } from "#reading/publishing/private-files";

/** Enough to finish the block of the first tag. The rest of a file need not be parsed. */
const linesBelowTag = 40;

export const listsPrivate = (tags: string): boolean => privateAmongTags.test(tags);

/** Returns the block that tags a text from below a final rule, as in many vaults. Only footnotes may follow. */
function taggedFooter(blocks: readonly Block[], lines: readonly string[]): Block | undefined {
  const shown = blocks.filter((block) => !isInvisible(block, lines));
  const [rule, last] = (shown.at(-1)?.kind === "rule" ? shown.slice(0, -1) : shown).slice(-2);
  return rule?.kind === "rule" && (isLoneTag(last, lines) || isTaggedProperties(last, lines)) ? last : undefined;
}

/** Matches a field of the front matter with its nested lines. `name` is a pattern. */
const fieldPattern = (name: string, flags = ""): RegExp =>
  new RegExp(String.raw`^["']?${name}["']?[ \t]*:[^\r\n]*(?:\r?\n(?:[ \t#-][^\r\n]*)?)*`, `im${flags}`);

/** The properties by which vaults and site generators hold a page back, with the values that do so. */
const holdingValues = [
  [
    "(?:status|visibility|access|privacy|sharing|classification|type|category|categories|tags?)",
    ["private", "confidential"],
  ],
  ["(?:draft|confidential|secret)", ["true", "yes"]],
  ["(?:published|shared)", ["false", "no"]],
] as const;

const holdingFields = (yaml: string): readonly RegExpExecArray[] =>
  holdingValues.flatMap(([name, values]) =>
    [...yaml.matchAll(fieldPattern(name, "g"))].filter(([field]) =>
      field
        .toLowerCase()
        .split(/[:,\n#]/)
        .slice(1)
        .some((value) => values.some((each) => each === value.replace(/\P{L}/gu, ""))),
    ),
  );

function holdingFieldLine(source: string): number | undefined {
  const { opening = "", yaml = "" } = findFrontMatter(source) ?? {};
  const [field] = holdingFields(yaml);
  return field && splitIntoLines(opening + yaml.slice(0, field.index)).length - 1;
}

type TagFinder = (blocks: readonly Block[], lines: readonly string[]) => Block | undefined;

/** Finds the properties around the title, or else the footer. */
const taggedFrame: TagFinder = (blocks, lines) => {
  const [first, second] = blocks.filter((block) => !isInvisible(block, lines) && !isPicture(block, lines));
  const top = first?.kind === "heading" && first.level === 1 ? second : first;
  return isTaggedProperties(top, lines) ? top : taggedFooter(blocks, lines);
};

/** Finds tags that only a title, links and properties precede, or a last line that is plainly a list of tags. */
const taggedEnd: TagFinder = (blocks, lines) => {
  const shown = blocks.filter((block) => !isInvisible(block, lines) && !isPicture(block, lines));
  const title = shown.find((block) => block.kind === "heading" && block.level === 1);
  const textStart = shown.findIndex((block) => block !== title && block.kind !== "rule" && !isPreamble(block, lines));
  const hasTagLine = (block: Block): boolean =>
    lines.slice(block.start, block.end).some((line) => isOnlyTags(line) && !hasRangeMark(line));
  const top = shown
    .slice(0, textStart < 0 ? undefined : textStart)
    .find((block) => isTaggedProperties(block, lines) || (block.kind === "paragraph" && hasTagLine(block)));
  const last = shown.at(-1);
  // Directly below a heading, tags are that section's.
  return top ?? (isTagList(last, lines) && shown.at(-2)?.kind !== "heading" ? last : undefined);
};

function tagLine(source: string, find: TagFinder): number | undefined {
  if (!hasPrivateTag(source)) return undefined;
  const { bodyOffset = 0, bodyLine = 0 } = findFrontMatter(source) ?? {};
  const body = source.slice(bodyOffset);
  const lines = splitIntoLines(body);
  if (!lines.some((line) => isOnlyTags(line) || (line.includes(":") && hasPrivateTag(line)))) return undefined;
  const block = find(readIntendedBlocks(body), lines);
  return block && bodyLine + block.start;
}

/**
 * Returns the 0-based line of the property, or of the tags at either end of the text, that make a whole file private.
 * Its author may have meant less, so publishing points it out.
 */
const outlyingTagLine = (source: string): number | undefined =>
  holdingFieldLine(source) ??
  tagLine(source, (blocks, lines) => taggedFrame(blocks, lines) ?? taggedEnd(blocks, lines));

/** A linter's comment may stand above the front matter, which no tool but this then recognises. */
const withoutLeadingComments = (source: string): string =>
  source.replace(/^(?:\s*<!--(?:(?!-->)[^])*-->)+(?=\s*---)/, "");

export const isPrivateFile = (source: string): boolean =>
  [...new Set([source, withoutLeadingComments(source)])].some(
    (text) => isDeclaredPrivate(text) || outlyingTagLine(text) !== undefined,
  );

/** A season cannot do without its settings, so an outlying tag in its text covers only that text. */
export function withoutTaggedSeasonText(source: string): string {
  if (isDeclaredPrivate(source) || outlyingTagLine(source) === undefined) return source;
  const { opening = "", yaml = "", closing = "" } = findFrontMatter(source) ?? {};
  return opening + yaml + closing;
}

/** Whether a whole file is private: by its properties, a tag in its title, or a line of tags at its top. */
function isDeclaredPrivate(source: string): boolean {
  if (!/private|publi|share/i.test(source)) return false;
  const { yaml = "", bodyOffset = 0 } = findFrontMatter(source) ?? {};
  const fieldText = (name: string): string => fieldPattern(name).exec(yaml)?.[0] ?? "";
  const tags = fieldText("tags?");
  if (listsPrivate(tags) || [tags, fieldText("title")].some(hasPrivateTag)) return true;
  if (/:\s*["']?(?:true|yes)\b/i.test(fieldText("private"))) return true;
  if (/:\s*["']?private["']?\s*$/i.test(fieldText("(?:visibility|access)"))) return true;
  // The switches of Obsidian Publish, and of the plugins that replace it.
  if (["publish", "dg-publish", "public", "share"].some((name) => /:\s*["']?(?:false|no)\b/i.test(fieldText(name))))
    return true;
  const lines = splitIntoLines(source.slice(bodyOffset).trimStart());
  const head = lines.slice(0, lines.findIndex(hasPrivateTag) + linesBelowTag);
  if (!head.some(hasPrivateTag)) return false;
  const isDecoration = (block: Block): boolean => {
    const text = textOf(block, lines);
    return (
      !hasPrivateTag(text) &&
      (block.kind === "definition" || isPicture(block, lines) || withoutComments(text).trim() === "")
    );
  };
  const [first, second] = readIntendedBlocks(head.join("\n")).filter((block) => !isDecoration(block));
  const isTitle = first?.kind === "heading" && first.level === 1;
  const top = isTitle ? second : first;
  const opensEndlessRange = top !== undefined && hasRangeStart(lines[top.start] ?? "") && !lines.some(hasRangeEnd);
  return (isTitle && hasPrivateTag(first.text)) || startsWithTagLine(top, lines) || opensEndlessRange;
}
