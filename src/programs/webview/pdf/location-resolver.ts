// Resolves references such as "§2.3" to positions in the open PDF. Its text is read once, on first use.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { ChapterExtent } from "#reading/papers/books/chapter-extent";
import { findPaperLocation } from "#reading/papers/references/find-location";
import { parsePaperLocation, splitQuotation } from "#reading/papers/references/location";
import { textAtDestination } from "#reading/papers/structure/bibliography";
import { quotedLine } from "#reading/papers/quotations/quoted-line";
import { ignoring } from "#programs/wire/failures";
import { flattenOutline, type OutlineNode } from "./bookmarks";
import { type ExtractedText, extractPaperText } from "./extract-text";

export interface PageLocation {
  /** 1-based. */
  readonly page: number;
  /** In PDF units from the bottom of the page; undefined for the whole page. */
  readonly top: number | undefined;
  /** In PDF units from the left edge. */
  readonly left: number;
  /** Set for a caption, whose figure is usually above it. */
  readonly caption: boolean;
}

/** A quotation may come late in its sentence, so the view starts this many lines above it. */
const LEAD_IN_LINES = 3;

export class LocationResolver {
  readonly #document: PDFDocumentProxy;
  readonly #outline: readonly OutlineNode[];
  readonly #chapter: ChapterExtent | undefined;
  #text: Promise<ExtractedText> | undefined;

  /** With `chapter`, only the text of those pages is read. */
  constructor(document: PDFDocumentProxy, outline: readonly OutlineNode[], chapter?: ChapterExtent) {
    this.#chapter = chapter;
    this.#document = document;
    this.#outline = flattenOutline(outline);
  }

  text(): Promise<ExtractedText> {
    return (this.#text ??= extractPaperText(this.#document, this.#chapter));
  }

  /** Returns the position of a reference, or undefined if this file does not contain it. */
  async find(name: string): Promise<PageLocation | undefined> {
    const { place, words } = splitQuotation(name);
    const quoted = words === undefined ? undefined : quotedLine(await this.text(), words);
    if (quoted)
      return { page: quoted.page, top: quoted.top + LEAD_IN_LINES * quoted.height, left: quoted.left, caption: false };
    const location = parsePaperLocation(place);
    if (!location) return undefined;
    const labels = (await this.#document.getPageLabels()) ?? undefined;
    const facts = { outline: this.#outline, labels };
    // Try the outline first, because reading the text is slow.
    const found =
      findPaperLocation(location, { ...facts, text: { lines: [], pages: [] } }) ??
      findPaperLocation(location, { ...facts, text: await this.text() });
    if (found?.kind === "height")
      return { page: found.page, top: found.top, left: found.left ?? 0, caption: found.caption === true };
    return found && this.destination(found.target);
  }

  /** Returns the text at a link's destination. */
  async textAt(target: OutlineNode["target"]): Promise<string> {
    const location = await this.destination(target);
    return location?.top === undefined
      ? ""
      : textAtDestination((await this.text()).lines, { ...location, top: location.top });
  }

  destination(target: OutlineNode["target"]): Promise<PageLocation | undefined> {
    return destinationOf(this.#document, target);
  }
}

/** Decodes a destination (ISO 32000): a page, a view mode and that mode's coordinates. */
export async function destinationOf(
  document: PDFDocumentProxy,
  target: OutlineNode["target"],
): Promise<PageLocation | undefined> {
  const explicit: readonly unknown[] | null =
    typeof target === "string" ? await document.getDestination(target) : target;
  const [page, fitMode, ...coordinates] = explicit ?? [];
  const index =
    typeof page === "number"
      ? page
      : await document
          .getPageIndex(page as Parameters<PDFDocumentProxy["getPageIndex"]>[0])
          .catch(ignoring("a place that cannot be resolved is not found"));
  if (index === undefined) return undefined;
  const { name } = (fitMode ?? {}) as { readonly name?: string };
  const [left, top] =
    name === "XYZ"
      ? coordinates
      : name === "FitH" || name === "FitBH"
        ? [0, coordinates[0]]
        : name === "FitR"
          ? [coordinates[0], coordinates[3]]
          : [];
  return {
    page: index + 1,
    top: typeof top === "number" ? top : undefined,
    left: typeof left === "number" ? left : 0,
    caption: false,
  };
}
