// Guesses a paper's title, authors, year and venue from its first pages. The PDF's metadata is only a fallback, because
// it often holds a file name or a login instead.
import { authorsIn, isProse, namesIn } from "./byline";
import { dominantTextStyle, groupIntoLines, joinLines, type PaperLine } from "../text/lines";
import { type Publication, publicationOf } from "./publication";
import type { TextPiece } from "../text/text-piece";

export interface PaperIdentity extends Publication {
  /** Empty if none was found. */
  readonly title: string;
  readonly authors: readonly string[];
  /** Set only if the details come from the user's bibliography. */
  readonly citekey?: string | undefined;
}

interface PdfMetadata {
  readonly title: string;
  readonly author: string;
}

/** How many pages `identifyPaper` needs: a cover sheet, its blank back, the title page and the page after that. */
export const identityPages = 4;
const titleLengthMax = 250;
const authorsMax = 60;
/** A page with fewer lines of prose may be a cover sheet. */
const proseLinesMin = 8;
const coverPattern =
  /this paper is included in|open access (?:to the proceedings|support)|latest updates:|citable link|terms of use|to cite this version|see discussions, stats|stable url|recommended citation/i;

export function identifyPaper(pages: readonly (readonly TextPiece[])[], metadata: PdfMetadata): PaperIdentity {
  const lines = pages.slice(0, identityPages).map((pieces, index) => groupIntoLines(pieces, index + 1));
  const readings = lines.slice(0, identityPages - 1).map((page, index) => {
    // Text that the next page has in the same place is a watermark or a running head.
    const own = page.filter(
      (line) => !lines[index + 1]?.some(({ text, top }) => text === line.text && Math.abs(top - line.top) < 2),
    );
    const isCover = coverPattern.test(joinLines(page));
    return {
      ...readTitlePage(own, pages[index] ?? []),
      isCover,
      hasProse: page.filter(isProse).length >= proseLinesMin,
    };
  });
  // The title page is no later than the first page of running text.
  const start = readings.findIndex(({ isCover, hasProse }) => hasProse && !isCover);
  const candidates = readings.slice(0, start < 0 ? undefined : start + 1);
  const complete = candidates.filter(({ authors }) => authors.length > 0);
  const best = complete.find(({ isCover }) => !isCover) ?? complete[0] ?? candidates.find(({ title }) => title !== "");
  const stored = /\.\w{2,4}$|^untitled|^Microsoft Word|[/\\]\S/i.test(metadata.title) ? "" : metadata.title.trim();
  // The metadata may spell a title that is printed in capitals.
  const title = !best || best.title === stored.toUpperCase() ? stored : best.title;
  const sideways = (pages[0] ?? []).flatMap(({ rotated, text }) => (rotated ? text : [])).join("");
  return {
    title: title.slice(0, titleLengthMax),
    authors: (best?.authors.length ? best.authors : namesIn(metadata.author)).slice(0, authorsMax),
    ...publicationOf(lines.slice(0, best ? readings.indexOf(best) + 1 : 1).flat(), lines, sideways),
  };
}

function readTitlePage(
  page: readonly PaperLine[],
  pieces: readonly TextPiece[],
): Pick<PaperIdentity, "title" | "authors"> {
  const title = titleLines(page);
  const last = title.at(-1);
  if (!last) return { title: "", authors: [] };
  const below = page.slice(page.indexOf(last) + 1).filter(({ top }) => top < last.top);
  return {
    title: joinLines(title)
      .replaceAll(speckPattern, " ")
      .trim()
      .replace(/(?:[\s*∗†‡⋆✩]| \?)+$/, ""),
    authors: authorsIn(below, pieces),
  };
}

/** Matches the marks that OCR makes of dust on a scan: punctuation that no title has between two spaces. */
const speckPattern = /(?:^| )(?:[.,'`‘’"·•_~^]{1,2} )+| [.,'`‘·•_~^]{1,2}$/g;

/** Fonts without a character map yield strings of symbols. */
const isLegible = (text: string): boolean =>
  /\p{L}{3}/u.test(text) && text.replaceAll(/[\p{L} ]/gu, "").length < 0.3 * text.length;
/** Matches large text that is not the title: a journal's masthead, or the first heading with its drop capital. */
const notTitlePattern =
  /^(?:.{0,6}introduction$|arXiv:|journal of |proceedings of |(?:ACM|IEEE\S*) transactions |technical report)/i;

/** The title is the largest text in the upper part of the page. */
function titleLines(page: readonly PaperLine[]): readonly PaperLine[] {
  const highest = Math.max(...page.map(({ top }) => top));
  const candidates = page.filter(
    ({ text, top }) => top > highest / 2 && isLegible(text) && !notTitlePattern.test(text),
  );
  const size = Math.max(...candidates.map(({ height }) => height));
  const first = candidates.find(({ height }) => height > 0.95 * size);
  if (!first) return [];
  if (size < 1.05 * dominantTextStyle(page).height) {
    // In a typescript, the title lies between a dated header, if any, and the byline.
    const start = page.slice(0, 4).findLastIndex(({ text }) => /\b(?:19|20)\d\d\b/.test(text)) + 1;
    const top = page.slice(start, start + 4);
    const byline = top.findIndex(({ text }, index) => index > 0 && namesIn(text).length > 0);
    return top.slice(0, Math.max(byline, 0));
  }
  const title = [first];
  for (const line of page.slice(page.indexOf(first) + 1)) {
    const last = title.at(-1) ?? first;
    // A subtitle may be set smaller.
    const isSmaller = line.height < (last.text.endsWith(":") ? 0.65 : 0.9) * size;
    if (isSmaller || line.top >= last.top || last.top - line.top > 2 * size) break;
    title.push(line);
  }
  return title;
}
