// A link to a heading spells out the heading's words, which may be private.
import { lettersAndDigits } from "#base/text";
import { allBlocks, readIntendedBlocks } from "#reading/markdown/block-model";
import {
  type Inline,
  isLink,
  readInlines,
  readReferences,
  shownWords,
  writeLink,
} from "#reading/markdown/inline-model";
import { replaceSpans, sliceOf } from "#reading/markdown/spans";
import { findWikiLinks, type WikiLink, writeWikiLink } from "#reading/markdown/wiki-links";
import { parseAnchor, safeDecodeUri, slugOf } from "#reading/model/anchor";
import { withoutPrivateTags } from "#reading/publishing/privacy";

/** Captures a vault link's file and its headings. A block's id counts as one, unless it is a note's. */
const wikiTarget = /^(?!\s)([^#]*)#(?!\^n-|page=)([^]+)$/;

/** Captures the file, session or address, and its anchor. Copy Link writes "&at=", or an address on the website. */
const anchoredHref =
  /^(?!https?:(?!\S*(?:\/sessions\/[^\s/]+\/[\w-]+(?:\.html)?|\.md)#)|lab:|step:|reading:)([^#]*?)(?:#|&at=)(?!\^n-|%5En-)([^]+)$/;

export interface LinkedPlace {
  /** The destination up to its anchor. */
  readonly file: string;
  /** The letters and digits of the heading or passage. */
  readonly key: string;
  /** Only a heading's anchor, or a passage's, is in its author's words. Our own name a screen, a run or a page. */
  readonly kind: "heading" | "passage" | "own";
  /** The letters and digits of the link's label. */
  readonly label: string;
}

const ownAnchor = /^(?:\/|lab:|page=|section-(?:step|plan)-|(?:section-)?(?:own-text|minutes|discussion|about|top)$)/i;

function placeAt(href: string, label: string): LinkedPlace | undefined {
  const [, file, encoded = ""] = anchoredHref.exec(href) ?? [];
  if (file === undefined) return undefined;
  // A copied link encodes its passage twice.
  const fragment = safeDecodeUri(encoded);
  const anchor = parseAnchor(fragment);
  const place = { file, label: lettersAndDigits(shownWords(label)) };
  if (anchor.kind === "passage") return { ...place, key: lettersAndDigits(anchor.words), kind: "passage" };
  const key = lettersAndDigits(fragment.replace(/^section-|--\d+$/g, ""));
  return { ...place, key, kind: ownAnchor.test(fragment) ? "own" : "heading" };
}

const placeOf = (inline: Inline, text: string): LinkedPlace | undefined =>
  "href" in inline ? placeAt(inline.href, isLink(inline) ? sliceOf(text, inline.label) : "") : undefined;

/** Captures a link's address and its label. A page shows HTML as text, and so shows both. */
const htmlLink = /<a\s[^<>]*?href\s*=\s*["']?([^"'\s<>]*)[^<>]*>([^]{0,500}?)<\/a>/gi;

const mayNamePlace = (text: string): boolean => /[#&]/.test(text);

export const linkedPlaces = (text: string): readonly LinkedPlace[] =>
  mayNamePlace(text)
    ? [
        ...readInlines(text).flatMap((inline) => placeOf(inline, text) ?? []),
        ...[...text.matchAll(htmlLink)].flatMap(([, href = "", label = ""]) => placeAt(href, label) ?? []),
      ]
    : [];

/** A link to a session other than a built-in guide, as it is typed or copied. */
const groupSession = /^session:[^/]*$|\/session\?|\/sessions\//;

const isMarkdownFile = (file: string): boolean => /\.md$/i.test(file) && !/^https?:/i.test(file);

/**
 * Returns a test for the links within a season whose anchor is not known to be public. Tools spell anchors in too many
 * ways to recognise the private ones, so an anchor passes only if its words are among those that are published.
 */
export function unpublishedAnchorTest(published: readonly string[]): HeadingTest {
  let words: string | undefined;
  const wordsOf = (text: string): string => [...headingKeys(text), lettersAndDigits(withoutPlaces(text))].join(" ");
  return ({ file, key, kind }) =>
    kind === "heading" &&
    (file === "" || isMarkdownFile(file) || groupSession.test(file)) &&
    !(words ??= published.map(wordsOf).join(" ")).includes(key);
}

/** A link's own copy of some words does not make them public. */
export const withoutPlaces = (text: string): string =>
  replaceSpans(text, readInlines(text), (inline) => placeOf(inline, text) && "").replace(htmlLink, "");

const plainLabel = "section";

export const hasHeadingLink = (text: string): boolean =>
  findWikiLinks(text).some(({ target }) => wikiTarget.test(target));

/**
 * Returns the letters and digits of each heading as a link may spell it: with or without its tag, or as its anchor. A
 * block's id names a place in its author's words too.
 */
export function headingKeys(markdown: string): readonly string[] {
  const references = readReferences(markdown);
  const titles = allBlocks(readIntendedBlocks(markdown)).flatMap((block) =>
    block.kind === "heading" ? [block.text, shownWords(block.text, references)] : [],
  );
  return [
    ...titles.flatMap((title) => [title, withoutPrivateTags(title), bareTitle(title)]).flatMap(spellingsOf),
    ...(markdown.match(/(?<=^|\s)\^[\w-]+(?=[ \t]*$)/gm) ?? []),
  ].map(lettersAndDigits);
}

const bareTitle = (title: string): string => withoutPrivateTags(title).replace(/<[^<>]*>|\{#[^{}]*\}/g, "");

const spellingsOf = (title: string): readonly string[] => [
  title,
  title.replace(/^section\s+(?=\S)/i, ""),
  slugOf(title),
];

/** A heading's link may end in its tag, which the label lacks. */
function repeatsHeading(label: string, heading: string): boolean {
  const words = lettersAndDigits(shownWords(label));
  const key = lettersAndDigits(heading);
  const untagged = key.replace(/(?<=.)private.*$/, "");
  // The outer levels of a nested tag remain.
  return (
    [words, lettersAndDigits(label)].some((each) => each.includes(untagged)) ||
    (untagged !== key && words !== "" && untagged.startsWith(words))
  );
}

type HeadingTest = (place: LinkedPlace) => boolean;

/**
 * Removes the heading from each link to one that is withheld. A `[[` link may lead anywhere in a vault, so it keeps
 * only a heading of `published` itself. A link's definition may be in a part of `written` that is not published.
 * Whatever its anchor, a link loses a label that repeats one of the `headings` which `published` lacks.
 */
export function withoutHeadingNames(
  published: string,
  isWithheld: HeadingTest,
  written = published,
  headings: readonly string[] = [],
): string {
  if (!mayNamePlace(written)) return published;
  const references = readReferences(written);
  let shown: ReadonlySet<string> | undefined;
  const isShown = (key: string): boolean => (shown ??= new Set(headingKeys(published))).has(key);
  const hasHiddenLabel = ({ label }: LinkedPlace): boolean =>
    headings.some((key) => labelRepeats(label, key) && !isShown(key));
  const isHidden = (place: LinkedPlace | undefined): place is LinkedPlace =>
    place !== undefined && !isShown(place.key) && (isWithheld(place) || hasHiddenLabel(place));
  const labelFor = (label: string, place: LinkedPlace): string =>
    repeatsHeading(label, place.key) || hasHiddenLabel(place) ? plainLabel : label;
  const redacted = (inline: Inline, text: string): string | undefined => {
    if (inline.kind === "wiki") return withoutWikiHeadings(inline, isShown);
    const place = placeOf(inline, text);
    if (!isHidden(place)) return undefined;
    if (inline.kind === "definition") return "";
    if (!isLink(inline)) return text[inline.from] === "<" ? `<${place.file}>` : place.file;
    const words = labelFor(sliceOf(text, inline.label), place);
    return place.file === "" ? words : (inline.kind === "picture" ? "!" : "") + writeLink(words, place.file);
  };
  // A label that remains may hold another link.
  const redact = (text: string): string => {
    const next = replaceSpans(text, readInlines(text, { references }), (inline) => redacted(inline, text));
    return next === text ? text : redact(next);
  };
  return redact(
    published.replace(htmlLink, (link, href: string, label: string) => {
      const place = placeAt(href, label);
      return isHidden(place) ? labelFor(label, place) : link;
    }),
  );
}

/** A table of contents may add a number to a heading's words. Both arguments are letters and digits. */
export const labelRepeats = (label: string, heading: string): boolean =>
  heading !== "" && (heading.length < 8 ? label.replace(/^\d+|\d+$/g, "") === heading : label.includes(heading));

function withoutWikiHeadings(link: WikiLink, isShown: (key: string) => boolean): string | undefined {
  const [, file = "", path] = wikiTarget.exec(link.target) ?? [];
  const headings = path?.split("#") ?? [];
  if (headings.map(lettersAndDigits).every(isShown)) return undefined;
  const label = headings.some((each) => repeatsHeading(link.label, each)) ? "" : link.label;
  return writeWikiLink({ ...link, target: file, label: file + label === "" ? plainLabel : label });
}
