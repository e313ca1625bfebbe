// A paper as a guide's source: its text, with the place of each section, caption and page in it.
import { bisect } from "#base/binary-search";
import { findCaptions } from "../papers/structure/captions";
import { findPaperLocation } from "../papers/references/find-location";
import type { PaperLine } from "../papers/text/lines";
import type { PaperLocation } from "../papers/references/location";
import { inferPageLabels, type PageLabels } from "../papers/structure/page-labels";
import { buildPaperText, type PaperText } from "../papers/text/paper-text";
import { PassageFinder } from "../papers/quotations/passages";
import { anchorPlan, findSections } from "../papers/plans/plan-anchors";
import type { TextPiece } from "../papers/text/text-piece";
import type { Span } from "../papers/quotations/quotations";

/** The printed text of a PDF. It includes no annotations, and so none of a reader's notes. */
export interface PaperContent {
  readonly pages: readonly (readonly TextPiece[])[];
  /** The embedded page labels, if any. */
  readonly labels: readonly string[];
}

/** A paper whose text a page has already extracted. */
interface ExtractedPaper {
  readonly passages: PassageFinder;
  readonly labels: Pick<PageLabels, "labelOf">;
}

/** Its span includes its subsections. */
export interface SourceSection extends Span {
  /** As a plan would name it: "§2.3 The Basic Protocol". */
  readonly name: string;
  readonly number: string | undefined;
  readonly title: string;
  readonly depth: number;
}

export const isInSpan = (offset: number, { start, end }: Span): boolean => offset >= start && offset < end;

/** Puts "^" before a number's exponent, or 2³⁴ would read as 234. */
const markExponents = (pieces: readonly TextPiece[]): readonly TextPiece[] =>
  pieces.map((piece, at) => {
    const base = pieces[at - 1];
    if (!base || base.endsLine || !/\d$/.test(base.text) || !/^[\w−-]/.test(piece.text)) return piece;
    const rise = (piece.y - base.y) / base.height;
    return rise > 0.2 && rise < 0.7 && piece.height < 0.9 * base.height ? { ...piece, text: `^${piece.text}` } : piece;
  });

export class SourcePaper {
  readonly text: string;
  readonly lines: readonly PaperLine[];
  readonly sections: readonly SourceSection[];
  readonly captions: ReturnType<typeof findCaptions>;
  /** `label` is the printed page number. */
  readonly pages: readonly (Span & { readonly label: string })[];
  readonly #paper: PaperText;
  readonly #labels: readonly string[];
  #passages: PassageFinder | undefined;

  constructor(source: PaperContent | ExtractedPaper) {
    const isExtracted = "passages" in source;
    const paper = isExtracted ? source.passages.paper : buildPaperText(source.pages.map(markExponents));
    const { labelOf } = isExtracted ? source.labels : inferPageLabels(paper, source.labels);
    this.#paper = paper;
    this.#passages = isExtracted ? source.passages : undefined;
    this.#labels = isExtracted ? paper.pages.map((_, index) => labelOf(index + 1)) : source.labels;
    this.text = paper.text;
    this.lines = paper.lines;
    this.captions = findCaptions(paper.lines);
    this.pages = paper.pages.map((start, index) => ({
      label: labelOf(index + 1),
      start,
      end: paper.pages[index + 1] ?? paper.text.length,
    }));
    this.sections = findSections(paper.lines).map(
      ({ heading: { number, depth }, printedNumber, title, start, end }) => ({
        name: `§${printedNumber ?? ""} ${title}`,
        number,
        title,
        depth,
        start: this.offsetOfLine(start),
        end: this.offsetOfLine(end),
      }),
    );
  }

  get passages(): PassageFinder {
    return (this.#passages ??= new PassageFinder(this.#paper));
  }

  /** Returns the end of the text for an index past the last line. */
  offsetOfLine(index: number): number {
    const line = this.lines[index];
    return line ? this.#paper.offsetOf({ page: line.page, piece: line.pieces[0], offset: 0 }) : this.text.length;
  }

  pageAt(offset: number): string {
    const index = bisect(0, this.pages.length, (at) => (this.pages[at]?.end ?? 0) > offset);
    return this.pages[index]?.label ?? "";
  }

  /** Returns the innermost section. */
  sectionAt(offset: number): SourceSection | undefined {
    return this.sections.findLast((section) => isInSpan(offset, section));
  }

  /** Returns a place's text, which for a figure or table is its whole page. Undefined if there is no such place. */
  spanOf(location: PaperLocation): Span | undefined {
    if (location.kind === "section" || location.kind === "heading") {
      const [range] = anchorPlan([location], this.lines);
      if (range) {
        const start = this.offsetOfLine(range.start);
        return { start, end: this.sectionAt(start)?.end ?? this.text.length };
      }
    }
    const found = findPaperLocation(location, { outline: [], labels: this.#labels, text: this.#paper });
    return found?.kind === "height" ? this.pages[found.page - 1] : undefined;
  }
}
