// The elements that Preact does not render, because pdf.js and the notes view own them.
import { htmlElement } from "../platform/html-element";

export interface PaperElements {
  /** The scroll container. Its first child receives the pages. */
  readonly scroller: HTMLDivElement;
  /** The layer of marks and buttons over the pages. */
  readonly marks: HTMLElement;
  /** The layer of note cards and pins, which covers both the pages and the margin. */
  readonly notes: HTMLElement;
  /** The layer of the cards that sit in gaps between paragraphs. It scrolls with the pages. */
  readonly inline: HTMLElement;
}

export function createPaperElements(): PaperElements {
  const marks = htmlElement("div", { className: "marks" });
  const inline = htmlElement("div", { className: "inline-notes" });
  const scroller = htmlElement(
    "div",
    { className: "sheets", role: "region", ariaLabel: "Pages of the paper", tabIndex: 0 },
    htmlElement("div", { className: "pdfViewer" }),
    marks,
    inline,
  );
  const notes = htmlElement("div", { className: "notes-column", role: "region", ariaLabel: "Notes on the paper" });
  return { scroller, marks, notes, inline };
}
