// Copies the user's selection in the paper.
import { textWithListings } from "#reading/articles/listing-text";
import { joinLines } from "#reading/papers/text/lines";
import { normalizeGlyphs } from "#reading/papers/text/text-piece";
import { selectedRange } from "../../notes/page-text";
import type { TextLayerMap } from "./text-layer-map";

/**
 * Makes Copy yield running text, without line breaks, hyphenation or the figures that interrupt a sentence. Code
 * keeps its lines.
 */
export function installPlainTextCopy(pagesElement: HTMLElement, textLayers: () => TextLayerMap | undefined): void {
  const onCopy = (event: ClipboardEvent): void => {
    const range = selectedRange();
    if (!range || !pagesElement.querySelector(".pdfViewer")?.contains(range.commonAncestorContainer)) return;
    // Select All covers the pages that have not been rendered too.
    const isAll = range.startContainer === range.endContainer && range.startContainer.parentNode === pagesElement;
    const span = isAll
      ? { start: 0, end: textLayers()?.passages.paper.text.length ?? 0 }
      : textLayers()?.exactSpan(range);
    // Until the paper's text has been extracted, fall back to the selection's own text.
    const lines = String(getSelection()).split("\n");
    const passages = textLayers()?.passages;
    const text =
      (span && passages && (textWithListings(passages, span) ?? passages.plainText(span))) ??
      joinLines(lines.map((line) => ({ text: normalizeGlyphs(line) })));
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
    // pdf.js would overwrite the clipboard in its own listener.
    event.stopPropagation();
  };
  document.addEventListener("copy", onCopy, { capture: true });
}
