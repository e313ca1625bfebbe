// A link to a heading spells out the heading's words, which may be private.
import { lettersAndDigits } from "../../base/text";
import { allBlocks, fencedLines, readBlocks, readIntendedBlocks } from "../markdown/block-model";
import type { WithheldLink } from "../markdown/shading-plugin";
import { parseAnchor, safeDecodeUri, slugOf } from "../page/anchor";
import { withoutPrivateTags } from "./privacy";
import type { KnownText } from "./withheld-passages";

/** Captures the file, the headings, the bar and the label. A block's id counts as one, unless it is a note's. */
const wikiLink = /\[\[(?!\s)([^[\]|#\n]*)#(?!\^n-|page=)([^[\]|]+?)(?:(\\?\|)([^[\]]*))?\]\]/g;

/** Captures the file, session or address up to its anchor. Copy Link writes "&at=", or an address on the website. */
const upToAnchor = String.raw`(?!https?:(?!\S*/sessions/[^\s/]+/[\w-]+(?:\.html)?#)|lab:|step:|reading:)([^\s()<>#]*?)(?:#|&at=)(?!\^n-)`;

const linkTitle = String.raw`(?:\s+(?:"[^"]*"|'[^']*'))?`;

/** Captures the label, the file or session, and the fragment. So do the next two patterns. */
const markdownLink = new RegExp(
  String.raw`\[([^[\]]*)\]\(<?${upToAnchor}((?:[^()<>"]|\([^()]*\))+?)>?${linkTitle}\)`,
  "g",
);

const definition = new RegExp(
  String.raw`\[(?<=^[ \t>]*\[)(?!\^)([^[\]\n]+)\]:\s*<?${upToAnchor}([^<>"\n]+(?=>)|[^\s<>"]+)>?${linkTitle}`,
  "gm",
);

const bareLink = new RegExp(
  String.raw`()(?<![\w+.-])(?=[a-z][\w+.-]*://)${upToAnchor}([^\s()<>"]*[^\s()<>".,;:!?])`,
  "g",
);

/** Captures the label and, unless that names the definition itself, the definition's name. */
const referenceLink = /(?<!\[)\[(?!\^)([^[\]]+)\](?:\[(?!\^)([^[\]]*)\])?(?!\()/g;

/** Returns what identifies the definition of a link or footnote. */
export const labelKey = (label: string): string => label.trim().replace(/\s+/g, " ").toUpperCase();

interface Destination {
  readonly file: string;
  readonly key: string;
}

/** Returns a lookup of where a match of `referenceLink` leads, if `text` defines that as a heading or passage. */
function destinationsIn(text: string): (reference: RegExpExecArray) => Destination | undefined {
  const defined = new Map(
    [...text.matchAll(definition)].map(([, name = "", file = "", fragment = ""]) => [
      labelKey(name),
      { file, key: placeOf(fragment).key },
    ]),
  );
  return ([, label = "", name]) => defined.get(labelKey(name || label));
}

interface LinkedPlace {
  /** The letters and digits of the heading or passage. */
  readonly key: string;
  readonly isPassage: boolean;
}

function placeOf(fragment: string): LinkedPlace {
  // A copied link encodes its passage twice.
  const anchor = parseAnchor(safeDecodeUri(fragment));
  if (anchor.kind === "passage") return { key: lettersAndDigits(anchor.words), isPassage: true };
  return { key: lettersAndDigits(safeDecodeUri(fragment).replace(/^section-|--\d+$/g, "")), isPassage: false };
}

export const linkedPlaces = (text: string): readonly LinkedPlace[] =>
  /#|&at=/.test(text)
    ? [markdownLink, definition, bareLink]
        .flatMap((pattern) => [...text.matchAll(pattern)])
        .map(([, , , fragment = ""]) => placeOf(fragment))
    : [];

const plainLabel = "section";

export const hasHeadingLink = (text: string): boolean => text.includes("[[") && text.search(wikiLink) >= 0;

/**
 * Returns the letters and digits of each heading as a link may spell it: with or without its tag, or as its anchor. A
 * block's id names a place in its author's words too.
 */
export const headingKeys = (markdown: string): readonly string[] => [
  ...allBlocks(readIntendedBlocks(markdown)).flatMap((block) =>
    block.kind === "heading" ? [block.text, withoutPrivateTags(block.text)].flatMap(spellingsOf) : [],
  ),
  ...(markdown.match(/(?<=^|\s)\^[\w-]+(?=[ \t]*$)/gm) ?? []).map(lettersAndDigits),
];

const spellingsOf = (title: string): readonly string[] =>
  [title, title.replace(/^section\s+(?=\S)/i, ""), slugOf(title.replace(/\]\([^)]*\)/g, ""))].map(lettersAndDigits);

/** A heading's link may end in its tag, which the label lacks. */
function repeatsHeading(label: string, heading: string): boolean {
  const words = lettersAndDigits(label);
  const key = lettersAndDigits(heading);
  const untagged = key.replace(/(?<=.)private.*$/, "");
  // The outer levels of a nested tag remain.
  return words.includes(untagged) || (untagged !== key && words !== "" && untagged.startsWith(words));
}

/** Takes a heading's key, and the file or session that a link names. */
type HeadingTest = (key: string, file: string) => boolean;

/**
 * Removes the heading from each link to one that is withheld. A `[[` link may lead anywhere in a vault, so it keeps
 * only a heading of `published` itself. A link's definition may be in a part of `written` that is not published.
 */
export function withoutHeadingNames(published: string, isWithheld: HeadingTest, written = published): string {
  if (!hasHeadingLink(published) && linkedPlaces(written).length === 0) return published;
  const shown = new Set(headingKeys(published));
  const isShown = (heading: string): boolean => shown.has(lettersAndDigits(heading));
  const withoutWikiNames = replaceInProse(published, wikiLink, ([link, file = "", path = "", bar = "", label = ""]) => {
    const headings = path.split("#");
    if (headings.every(isShown)) return link;
    const repeats = headings.some((each) => repeatsHeading(label, each));
    return `[[${[file, repeats ? "" : label].filter(Boolean).join(bar) || plainLabel}]]`;
  });
  const isKept = (key: string, file: string): boolean => shown.has(key) || !isWithheld(key, file);
  const withoutPlace = (link: string, label: string, to: Destination | undefined): string => {
    if (!to || isKept(to.key, to.file)) return link;
    const words = repeatsHeading(label, to.key) ? plainLabel : label;
    return to.file === "" ? words : `[${words}](${to.file})`;
  };
  const withoutInline = replaceInProse(withoutWikiNames, markdownLink, ([link, label = "", file = "", fragment = ""]) =>
    withoutPlace(link, label, { file, key: placeOf(fragment).key }),
  );
  const withoutDefinitions = replaceInProse(withoutInline, definition, ([link, , file = "", fragment = ""]) =>
    isKept(placeOf(fragment).key, file) ? link : "",
  );
  const destinationOf = destinationsIn(written);
  const withoutReferences = replaceInProse(withoutDefinitions, referenceLink, (reference) =>
    withoutPlace(reference[0], reference[1] ?? "", destinationOf(reference)),
  );
  return replaceInProse(withoutReferences, bareLink, ([link, , file = "", fragment = ""]) =>
    isKept(placeOf(fragment).key, file) ? link : file,
  );
}

/** For text that leaves without the season's other files, whose headings may be private. */
export const withoutOtherFilesHeadings = (published: string): string =>
  withoutHeadingNames(published, (_, file) => /\.md$/i.test(file));

/** A link to a session other than a built-in guide, as it is typed or copied. */
const groupSession = /^session:[^/]*$|\/session\?|\/sessions\//;

/**
 * For a note's text. The headings of a notes file, and of the vault around it, are never published. A note may link to
 * any season, so a session's heading or passage stays only if it is known to be published.
 */
export const withoutHeadingsInNote = (body: string, { isWithheld, isPublished }: KnownText): string =>
  withoutHeadingNames(
    body,
    (key, file) => /^$|\.md$/i.test(file) || isWithheld(key) || (groupSession.test(file) && !isPublished(key)),
  );

/** Returns the links of a text whose heading, or whose label that repeats it, is missing from its public version. */
export function withheldLinks(written: string, published: string): readonly WithheldLink[] {
  const wiki = [...written.matchAll(wikiLink)].map(([link, file = "", path = "", , label = ""]) => {
    const from = `[[${file}`.length;
    const repeats = path.split("#").some((each) => repeatsHeading(label, each));
    return { link, from, to: repeats ? link.length - "]]".length : from + `#${path}`.length };
  });
  const labelled = [...written.matchAll(markdownLink)].flatMap(([link, label = "", , fragment = ""]) =>
    repeatsHeading(label, placeOf(fragment).key) ? { link, from: 0, to: link.length } : [],
  );
  const destinationOf = destinationsIn(written);
  const referring = [...written.matchAll(referenceLink)].flatMap((reference) => {
    const [link, label = ""] = reference;
    const destination = destinationOf(reference);
    return destination && repeatsHeading(label, destination.key) ? { link, from: 0, to: link.length } : [];
  });
  return [...wiki, ...labelled, ...referring].filter(({ link }) => !published.includes(link));
}

/** Leaves fences and code spans alone. `pattern` must be global. */
function replaceInProse(text: string, pattern: RegExp, replace: (match: RegExpExecArray) => string): string {
  const fenced = fencedLines(readBlocks(text));
  let result = "";
  let at = 0;
  for (const match of text.matchAll(pattern)) {
    const replacement = replace(match);
    if (replacement === match[0]) continue;
    const above = text.slice(0, match.index).split("\n");
    const [rest = ""] = text.slice(match.index).split("\n", 1);
    const isInSpan = (above.at(-1) ?? "").split(/`+/).length % 2 === 0 && rest.includes("`");
    if (isInSpan || fenced.has(above.length - 1)) continue;
    result += text.slice(at, match.index) + replacement;
    at = match.index + match[0].length;
  }
  return result + text.slice(at);
}
