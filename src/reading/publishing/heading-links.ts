// A link to a heading spells out the heading's words, which may be private.
import { lettersAndDigits } from "../../base/text";
import { allBlocks, fencedLines, readBlocks, readIntendedBlocks } from "../markdown/block-model";
import type { WithheldLink } from "../markdown/shading-plugin";
import { parseAnchor, safeDecodeUri, slugOf } from "../page/anchor";
import { withoutPrivateTags } from "./privacy";
import type { WithheldTest } from "./withheld-passages";

/** Captures the file, the headings, the bar and the label. A block's id and a PDF's page are not headings. */
const wikiLink = /\[\[(?!\s)([^[\]|#\n]*)#(?!\^|page=)([^[\]|]+?)(?:(\\?\|)([^[\]]*))?\]\]/g;

/** Captures the file, session or address up to its anchor. Copy Link writes "&at=", or an address on the website. */
const upToAnchor = String.raw`(?!https?:(?!\S*/sessions/[^\s/]+/[\w-]+(?:\.html)?#)|lab:|step:|reading:)([^\s()<>#]*?)(?:#|&at=)(?!\^)`;

/** Captures the label, the file or session, and the fragment. */
const markdownLink = new RegExp(String.raw`\[([^[\]]*)\]\(<?${upToAnchor}([^()<>"]+?)>?(?:\s+"[^"]*")?\)`, "g");

/** Captures any opening of a link's definition, the file or session, and the fragment. A bare address matches too. */
const bareLink = new RegExp(
  String.raw`(^ {0,3}\[(?!\^)[^[\]\n]+\]:\s*<?|(?<![\w+.-])(?=[a-z][\w+.-]*://))${upToAnchor}([^\s()<>"]*[^\s()<>".,;:!?])`,
  "gm",
);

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
    ? [...text.matchAll(markdownLink), ...text.matchAll(bareLink)].map(([, , , fragment = ""]) => placeOf(fragment))
    : [];

const plainLabel = "section";

export const hasHeadingLink = (text: string): boolean => text.includes("[[") && text.search(wikiLink) >= 0;

/** Returns the letters and digits of each heading as a link may spell it: with or without its tag, or as its anchor. */
export const headingKeys = (markdown: string): readonly string[] =>
  allBlocks(readIntendedBlocks(markdown)).flatMap((block) =>
    block.kind === "heading" ? [block.text, withoutPrivateTags(block.text)].flatMap(spellingsOf) : [],
  );

const spellingsOf = (title: string): readonly string[] =>
  [title, slugOf(title.replace(/\]\([^)]*\)/g, ""))].map(lettersAndDigits);

/** A heading's link may end in its tag, which the label lacks. */
const repeatsHeading = (label: string, heading: string): boolean =>
  lettersAndDigits(label).includes(lettersAndDigits(heading).replace(/(?<=.)private$/, ""));

/** Takes a heading's key, and the file or session that a link names. */
type HeadingTest = (key: string, file: string) => boolean;

/**
 * Removes the heading from each link to one that is withheld. A `[[` link may lead anywhere in a vault, so it keeps
 * only a heading of `published` itself.
 */
export function withoutHeadingNames(published: string, isWithheld: HeadingTest = () => false): string {
  if (!hasHeadingLink(published) && linkedPlaces(published).length === 0) return published;
  const shown = new Set(headingKeys(published));
  const isShown = (heading: string): boolean => shown.has(lettersAndDigits(heading));
  const withoutWikiNames = replaceInProse(published, wikiLink, ([link, file = "", path = "", bar = "", label = ""]) => {
    const headings = path.split("#");
    if (headings.every(isShown)) return link;
    const repeats = headings.some((each) => repeatsHeading(label, each));
    return `[[${[file, repeats ? "" : label].filter(Boolean).join(bar) || plainLabel}]]`;
  });
  const isKept = (key: string, file: string): boolean => shown.has(key) || !isWithheld(key, file);
  const relabelled = replaceInProse(withoutWikiNames, markdownLink, ([link, label = "", file = "", fragment = ""]) => {
    const { key } = placeOf(fragment);
    if (isKept(key, file)) return link;
    const words = repeatsHeading(label, key) ? plainLabel : label;
    return file === "" ? words : `[${words}](${file})`;
  });
  return replaceInProse(relabelled, bareLink, ([link, opening = "", file = "", fragment = ""]) =>
    isKept(placeOf(fragment).key, file) ? link : opening + (file || "#top"),
  );
}

/** For text that leaves without the season's other files, whose headings may be private. */
export const withoutOtherFilesHeadings = (published: string): string =>
  withoutHeadingNames(published, (_, file) => /\.md$/i.test(file));

/** For a note's text. The headings of a notes file, and of the vault around it, are never published. */
export const withoutHeadingsInNote = (body: string, isWithheld: WithheldTest): string =>
  withoutHeadingNames(body, (key, file) => /^$|\.md$/i.test(file) || isWithheld(key));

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
  return [...wiki, ...labelled].filter(({ link }) => !published.includes(link));
}

/** Leaves fences and code spans alone. `pattern` must be global. */
function replaceInProse(text: string, pattern: RegExp, replace: (match: RegExpExecArray) => string): string {
  const fenced = fencedLines(readBlocks(text));
  let result = "";
  let at = 0;
  for (const match of text.matchAll(pattern)) {
    const above = text.slice(0, match.index).split("\n");
    const [rest = ""] = text.slice(match.index).split("\n", 1);
    const isInSpan = (above.at(-1) ?? "").split(/`+/).length % 2 === 0 && rest.includes("`");
    if (isInSpan || fenced.has(above.length - 1)) continue;
    result += text.slice(at, match.index) + replace(match);
    at = match.index + match[0].length;
  }
  return result + text.slice(at);
}
