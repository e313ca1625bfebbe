// Reads and writes a citation in a notes file: quoted lines that end in an attribution such as "— lamport98, p. 7",
// or "— [Lamport 1998, p. 7](…/paper?id=lamport98&…)". A link to an article gives a heading, and only its URL the page.
// Formatters may join the attribution to the quotation, and users may type directly below it. If it names a known
// reading, the text before it is the quotation and the text after it belongs to the note's body.
import { allMatches, collapseWhitespace } from "#base/text";
import { safeDecodeUri } from "../model/anchor";
import { fenceCode, unfenceCode } from "../markdown/code-quotation";
import { typedFormulas } from "../markdown/quoted-formulas";
import type { Citation } from "../model/note";
import { escapeQuotation } from "./quotation-text";

interface CitedWords {
  readonly citation: Citation;
  /** The citation's length within the quoted lines, up to the page number. The rest was typed by the user. */
  readonly length: number;
}

/**
 * The folder for images, relative to a notes file. All seasons share it, so that a notes file can move to another
 * season.
 */
export const pictureFolder = "../pictures";
/** Our own markup for an area's image, or any other for a file that we named: Obsidian rewrites links. */
const picturePattern =
  /^!\[Area on p\. [^\]]*\]\(([^\s<>]+\.png)\)$|!\[(?:\[|[^\]]*\]\()(?:[^\])]*\/|<)?(n-[\w.-]+\.png)[^\])]*(?:\]\]|\))/m;

/** Returns the quoted part of a citation. For a note on a page area, that is the area's image. */
function quotationOf(lines: readonly string[]): Pick<Citation, "quotation" | "picture" | "isCode"> {
  const quotation = joinTrimmed(lines);
  const code = unfenceCode(quotation);
  if (code !== undefined) return { quotation: code, isCode: true };
  const [markup, path, name] = picturePattern.exec(quotation) ?? [];
  if (markup === undefined) return { quotation };
  return { quotation: quotation.replace(markup, "").trim(), picture: path ?? `${pictureFolder}/${name}` };
}

const attributionPattern = /^— (\S+), pp?\. ?(.*\S)[ \t]*$/;
const inlineAttributionPattern =
  /(?<=^|\s)(?:[—–]|--?)\s+(\S+),\s+pp?\.\s*([\p{L}\d]+(?:[-–][\p{L}\d]+)?)[^\S\n]*(?=\s|$)/gu;
const linkedAttributionPattern =
  /(?<=^|\s)(?:[—–]|--?)\s+\[(?:(?:\\.|[^\\\]])*?,\s+)?(pp?\.|§(?=\s))\s*((?:\\.|[^\\\]])*)\]\(<?[\w+.-]+:\/\/[\w.-]+\/paper\?id=([^&\s)>]+)([^\s)>]*)>?\)[^\S\n]*/gu;

/** A link to another paper, without a note, is a quotation that was pasted into the body. */
function parseLinkedCitation(quoted: string, words: string, readings: ReadonlySet<string>): CitedWords | undefined {
  const match = [...words.matchAll(linkedAttributionPattern)].find(
    ({ 3: id = "", 4: fields = "" }) => readings.has(safeDecodeUri(id)) || fields.includes("&note="),
  );
  if (!match) return undefined;
  const [whole, sign, label = "", id = "", fields = ""] = match;
  const place = collapseWhitespace(label.replaceAll(/\\(.)/g, "$1"));
  const linkedPage = safeDecodeUri(/&page=([^&]+)/.exec(fields)?.[1] ?? "1");
  return {
    citation: {
      reading: safeDecodeUri(id),
      ...(sign === "§" ? { page: linkedPage, heading: place } : { page: place }),
      ...quotationOf(blockQuoteLines(quoted.slice(0, match.index))),
    },
    length: endOfLine(quoted, match.index + whole.length),
  };
}

/**
 * `quoted` is a block quote as it appears in the file, and `isSeparated` is set if a blank line follows it. Returns
 * undefined if the block quote is not a citation.
 */
export function parseCitationBlock(
  quoted: string,
  isSeparated: boolean,
  readings: ReadonlySet<string>,
): CitedWords | undefined {
  // Replace the quote markers with spaces, which preserves offsets.
  const words = quoted.replaceAll(/(?<=^|\n)> ?/g, (mark) => " ".repeat(mark.length));
  const linked = words.includes("/paper?") ? parseLinkedCitation(quoted, words, readings) : undefined;
  if (linked) return linked;
  const attributions = allMatches(words, inlineAttributionPattern).findLast(({ 1: reading = "" }) =>
    readings.has(reading),
  );
  const lines = blockQuoteLines(quoted);
  const last = attributionPattern.exec(lines.at(-1) ?? "");
  const [, reading = "", page = ""] = last ?? [];
  // The page may be free text, unless a formatter has appended the user's text to the line.
  if (last && isSeparated && (!readings.has(reading) || page === attributions?.[2] || attributions === undefined)) {
    return { citation: { reading, page, ...quotationOf(lines.slice(0, -1)) }, length: quoted.length };
  }
  if (!attributions) return undefined;
  const before = quoted.slice(0, attributions.index);
  return {
    citation: {
      reading: attributions[1] ?? "",
      page: attributions[2] ?? "",
      ...quotationOf(blockQuoteLines(before)),
    },
    length: endOfLine(quoted, attributions.index + attributions[0].length),
  };
}

/** Skips a line break at the offset, if there is one. */
function endOfLine(text: string, at: number): number {
  return at + (/^\r?\n/.exec(text.slice(at))?.[0].length ?? 0);
}

/** `withPaperDetails` turns this into a link. */
export const plainAttribution = ({ reading, page }: Citation): string =>
  `— ${reading.replace(/\s+/g, "-")}, p. ${collapseWhitespace(page)}`;

export function formatCitationBlock(citation: Citation, eol: string): string {
  const { page, quotation, picture, landmark, isCode } = citation;
  const figure = /^(?:Fig(?:ure|\.)|Table|Algorithm|Listing) ?\w+/i.exec(landmark?.text ?? "")?.[0];
  const name = `Area on p. ${page.replaceAll(/[^\w-]/g, "")}${figure === undefined ? "" : `, near ${figure}`}`;
  const image = picture === undefined ? "" : `![${name}](${picture})\n\n`;
  // The blank line stops formatters from joining the attribution to the quotation.
  const words =
    quotation.trim() === ""
      ? ""
      : `${isCode ? fenceCode(quotation) : escapeQuotation(quotation.trim(), typedFormulas(citation))}\n\n`;
  return `${toBlockQuote(image + words + plainAttribution(citation), eol)}${eol}`;
}

export function toBlockQuote(text: string, eol: string): string {
  return text
    .split(/\r\n?|\n/)
    .map((line) => (line === "" ? ">" : `> ${line}`))
    .join(eol);
}

/** Returns the quoted lines without their markers, omitting all other lines. */
export function blockQuoteLines(raw: string): readonly string[] {
  return raw
    .split(/\r?\n/)
    .filter((line) => line.startsWith(">"))
    .map((line) => line.replace(/^> ?/, ""));
}

const joinTrimmed = (lines: readonly string[]): string => lines.join("\n").trim();
