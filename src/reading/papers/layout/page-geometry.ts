// Measures where a paper's text lies on its pages, so that a viewer can crop the margins and follow the columns.
// All lengths are in PDF units, with y increasing upwards.
import { articlePage, articleSlice } from "./article-page";
import { dominantTextStyle, linesByPage, type PaperLine } from "../text/lines";
import { pagesRead, type PaperText } from "../text/paper-text";
import { marginMin } from "./stack";

export interface PaperGeometry {
  /** The font size of the running text. */
  readonly textSize: number;
  /** The width of a page without its margins. */
  readonly width: number;
  /** The width of one column with its margins; undefined if the paper is set in one column. */
  readonly columnWidth?: number | undefined;
  /** For each page, the centre line of its text, which runs between its columns. */
  readonly middles: readonly number[];
  /** Set for a saved article, whose pages join into one sheet. */
  readonly isArticle?: boolean | undefined;
}

export interface PagePoint {
  readonly page: number;
  readonly left: number;
  readonly top: number;
}

/** The margin that a cropped page keeps. */
const croppedMargin = 14;
/** What a column needs beyond half of the page's width, so that it has a margin on the gutter's side too. */
const innerMargin = 9;
/** A line that starts within this distance of the centre line, or beyond it, is in the right column. */
const gutterReach = 24;
/** A page needs this many lines of running text to be measured. */
const linesMin = 12;

const quantile = (values: readonly number[], share: number): number =>
  values.toSorted((one, other) => one - other)[Math.floor(share * values.length)] ?? 0;

/** Returns undefined for a document with too little running text, such as slides or a scan. */
export function measurePaper(paper: PaperText): PaperGeometry | undefined {
  if (paper.lines[0]?.isInArticle) return articleGeometry(paper);
  const lines = paper.lines.filter((line) => !isInMargin(line, paper));
  const textSize = dominantTextStyle(lines).height;
  const body = lines.filter(({ height, text }) => Math.abs(height - textSize) < 0.12 * textSize && text.length > 24);
  const extents = [...linesByPage(body)]
    .filter(([, own]) => own.length >= linesMin)
    .map(([page, own]) => ({ page, ...extentOf(own) }));
  if (extents.length === 0 || extents.length < pagesRead(paper).length / 3) return undefined;
  const textWidth = quantile(
    extents.map(({ width }) => width),
    0.7,
  );
  const full = extents.filter(({ width }) => Math.abs(width - textWidth) <= croppedMargin);
  // Left-hand and right-hand pages have different margins, and those of a scan vary from page to page.
  const middleOf = (page: number): number => {
    const candidates = [
      full.filter((each) => each.page === page),
      full.filter((each) => each.page % 2 === page % 2),
      full,
    ];
    return quantile(candidates.find(({ length }) => length > 0)?.map(({ middle }) => middle) ?? [], 0.5);
  };
  const middles = paper.pages.map((_, index) => middleOf(index + 1));
  const width = textWidth + 2 * croppedMargin;
  const hasColumns =
    body.filter(({ page, left }) => left > (middles[page - 1] ?? 0) - gutterReach).length > body.length / 4;
  return { textSize, width, columnWidth: hasColumns ? width / 2 + innerMargin : undefined, middles };
}

function articleGeometry({ pages }: PaperText): PaperGeometry {
  const { left, right } = articleSlice(0);
  const middles = pages.map(() => (left + right) / 2);
  return { isArticle: true, textSize: articlePage.textSize / 2, width: right - left + 2 * marginMin, middles };
}

/** Whether a line is a running header or a page number. */
const isInMargin = ({ page, pieces: [first, last] }: PaperLine, paper: PaperText): boolean =>
  Array.from({ length: last - first + 1 }, (_, at) => paper.pieceOf({ page, piece: first + at })).every(
    (piece) => !piece?.text.trim(),
  );

function extentOf(lines: readonly PaperLine[]): { readonly width: number; readonly middle: number } {
  const left = quantile(
    lines.map((line) => line.left),
    0.05,
  );
  const right = quantile(
    lines.map((line) => line.right),
    0.95,
  );
  return { width: right - left, middle: (left + right) / 2 };
}
