// Names pages and annotations for screen readers. Left to itself, pdf.js would load its messages and a number format
// before the first page, and then search everything that is ever added to the pages for more to translate.
import { GenericL10n } from "pdfjs-dist/web/pdf_viewer.mjs";
import type { PageView } from "./page-view";

/** Takes the place of the viewer's translator, which it only ever pauses and resumes. */
export const noTranslator = { pause: (): void => {}, resume: (): void => {} } as GenericL10n;

export function namePage({ id, div }: PageView): void {
  div.ariaLabel = `Page ${id}`;
}

const translated = new WeakSet<Element>();

/** Lets pdf.js describe a page's sticky notes and date its comments, if it has any. */
export function nameAnnotations({ div }: PageView): void {
  const layer = div.querySelector<HTMLElement>(".annotationLayer");
  if (!layer?.querySelector(".textAnnotation, .popupAnnotation") || translated.has(layer)) return;
  translated.add(layer);
  void new GenericL10n("").translate(layer);
}
