// The browser selects within one printed line. This extends a double click to the whole of a hyphenated word, and a
// triple click to the sentence.
import { expandToWords } from "#reading/anchors/searchable-text";
import { sentenceAround } from "#reading/papers/quotations/sentence-around";
import { selectedRange } from "../notes/page-text";
import type { PaperParts } from "./paper-parts";

export function selectByClicks(paper: PaperParts): void {
  const { scroller } = paper.elements;
  let pressed: { readonly x: number; readonly y: number } | undefined;
  scroller.addEventListener("mousedown", ({ clientX: x, clientY: y }) => void (pressed = { x, y }));
  scroller.addEventListener("mouseup", ({ detail, clientX: x, clientY: y, button }) => {
    const { textLayers } = paper.state.content ?? {};
    const range = selectedRange();
    // A drag after the second or third click has selected what the reader wants.
    const isDrag = !pressed || Math.hypot(x - pressed.x, y - pressed.y) > dragMin;
    const caret = detail < 2 || button !== 0 || isDrag ? null : document.caretRangeFromPoint(x, y);
    const clicked = caret && textLayers?.characterAt(caret.startContainer, caret.startOffset);
    const selected = clicked && range && textLayers?.exactSpan(range);
    if (!textLayers || !clicked || !selected) return;
    const { passages } = textLayers;
    const span =
      detail === 2
        ? expandToWords(passages.paper.text, selected)
        : sentenceAround(passages, passages.paper.offsetOf(clicked));
    if (span && (span.start !== selected.start || span.end !== selected.end)) paper.notes.selection.select(span);
  });
}

/** In pixels. */
const dragMin = 4;
