// Paints notes on a rendered page from that page's text alone, until the text of the whole paper has been read.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { headerFooterNumbers } from "#reading/papers/structure/page-labels";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { ignoring } from "#programs/wire/failures";
import type { Note } from "#programs/wire/reader";
import { type NoteStyle, noteStyles, setHighlights, stylesOf } from "../../notes/note-highlights";
import { quoteAt } from "../../notes/note-location";
import { extractPageText } from "../extract-text";
import type { RenderedPage } from "../viewer";
import { TextLayerMap } from "./text-layer-map";
import { citedLocation } from "./citations";

interface EarlyPage {
  readonly textLayers: TextLayerMap;
  /**
   * Every label by which a citation might refer to this page. The true one is known only once all pages have been read.
   */
  readonly names: ReadonlySet<string>;
}

export class ProvisionalHighlights {
  readonly #pdf: PDFDocumentProxy;
  readonly #notes: () => readonly Note[];
  readonly #pages = new Map<number, EarlyPage>();
  #hasEnded = false;

  constructor(pdf: PDFDocumentProxy, notes: () => readonly Note[]) {
    this.#pdf = pdf;
    this.#notes = notes;
  }

  async onPageRendered(page: RenderedPage): Promise<void> {
    const { number } = page;
    const [pieces, labels] = await Promise.all([
      extractPageText(this.#pdf, number),
      this.#pdf.getPageLabels().catch(ignoring("pages without labels are numbered", null)),
    ]);
    if (this.#hasEnded) return;
    const paper = buildPaperText(Array.from({ length: number }, (_, index) => (index === number - 1 ? pieces : [])));
    const textLayers = new TextLayerMap(new PassageFinder(paper));
    textLayers.addPage(page);
    const names = new Set([number, labels?.[number - 1], ...headerFooterNumbers(paper.lines)].map(String));
    this.#pages.set(number, { textLayers, names });
    this.repaint();
  }

  repaint(): void {
    const marks = [...this.#pages].flatMap(([number, { textLayers, names }]) =>
      this.#notes()
        .filter(({ citation }) => citation && names.has(citation.page))
        .map((note) => {
          const quote = note.citation && quoteAt(citedLocation(note.citation, number));
          const span = quote && textLayers.passages.findOnPage(quote, number);
          return { styles: stylesOf(note), ranges: span ? textLayers.ranges(span) : [] };
        }),
    );
    const rangesOf = (style: NoteStyle): readonly StaticRange[] =>
      marks.flatMap((mark) => (mark.styles.includes(style) ? mark.ranges : []));
    setHighlights(Object.fromEntries(noteStyles.map((style) => [style, rangesOf(style)])));
  }

  /** Removes the marks. */
  dispose(): void {
    this.#hasEnded = true;
    this.#pages.clear();
    this.repaint();
  }
}
