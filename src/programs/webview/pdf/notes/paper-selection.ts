// Selects a paper's text by keyboard. It works on offsets in the extracted text, because the browser's own caret
// movement does not follow the reading order of a text layer.
import type { TextSpan } from "#reading/anchors/searchable-text";
import { selectedRange } from "../../notes/page-text";
import type { PaperViewer } from "../viewer";
import type { TextLayerMap } from "./text-layer-map";

export class PaperSelection {
  readonly #viewer: PaperViewer;
  readonly #textLayers: () => TextLayerMap | undefined;
  /** A selection is one DOM range, so it includes any figure that interrupts its passage. These words hide that. */
  #passedOver: readonly HTMLElement[] = [];

  constructor(viewer: PaperViewer, textLayers: () => TextLayerMap | undefined) {
    this.#viewer = viewer;
    this.#textLayers = textLayers;
  }

  select(span: TextSpan): void {
    const ranges = this.#textLayers()?.ranges(span) ?? [];
    const first = ranges[0];
    const last = ranges.at(-1);
    if (!first || !last) return;
    getSelection()?.setBaseAndExtent(first.startContainer, first.startOffset, last.endContainer, last.endOffset);
    const range = selectedRange();
    this.#passOver((range && this.#textLayers()?.wordsBesides(range, span)) ?? []);
    document.addEventListener("selectstart", this.#reset, { once: true });
    if (last.endContainer.parentElement) this.#viewer.reveal(last.endContainer.parentElement);
  }

  readonly #reset = (): void => this.#passOver([]);

  #passOver(words: readonly HTMLElement[]): void {
    for (const word of this.#passedOver) word.classList.remove("passed-over");
    for (const word of words) word.classList.add("passed-over");
    this.#passedOver = words;
  }

  /**
   * Shift+arrow selects the first word of `firstLine`. After that, arrows move the selection, Shift+arrows move its
   * end, Enter or Tab focuses its toolbar, and Escape clears it. Returns whether the key was handled.
   */
  handleKey({ key, shiftKey }: KeyboardEvent, firstLine: () => number | undefined): boolean {
    const textLayers = this.#textLayers();
    const range = selectedRange();
    if (!textLayers) return false;
    const { paper } = textLayers.passages;
    const span = range && textLayers.exactSpan(range);
    const tool = document.querySelector<HTMLElement>(".selection-bar:not([hidden]) button");
    const isArrow = key.startsWith("Arrow");
    if (!span) {
      const line = isArrow && shiftKey ? paper.lines[firstLine() ?? -1] : undefined;
      if (line)
        this.select(wordAfter(paper.text, paper.offsetOf({ page: line.page, piece: line.pieces[0], offset: 0 })));
      return line !== undefined;
    }
    if (isArrow) this.select(moveSelection(paper.text, span, key, shiftKey));
    else if (key === "Escape") getSelection()?.removeAllRanges();
    else if (tool && !shiftKey && (key === "Enter" || key === "Tab")) tool.focus();
    else return false;
    return true;
  }
}

function moveSelection(text: string, { start, end }: TextSpan, key: string, isExtending: boolean): TextSpan {
  const lineStart = (at: number): number => text.lastIndexOf("\n", at - 1) + 1;
  const lineEnd = (at: number): number => (text.includes("\n", at) ? text.indexOf("\n", at) : text.length);
  const last = wordBefore(text, end);
  const words: Readonly<Record<string, TextSpan>> = {
    ArrowRight: wordAfter(text, end),
    ArrowLeft: wordBefore(text, isExtending ? last.start : start),
    ArrowDown: isExtending ? wordBefore(text, lineEnd(wordAfter(text, end).end)) : wordAfter(text, lineEnd(end)),
    ArrowUp: isExtending ? wordBefore(text, lineStart(end)) : wordAfter(text, lineStart(lineStart(start) - 1)),
  };
  const word = words[key] ?? last;
  if (!isExtending) return word;
  return word.end > start ? { start, end: word.end } : wordAfter(text, start);
}

function wordAfter(text: string, offset: number): TextSpan {
  const { 0: word = "", index = 0 } = /\S+/.exec(text.slice(offset)) ?? {};
  return { start: offset + index, end: offset + index + word.length };
}

function wordBefore(text: string, offset: number): TextSpan {
  const before = text.slice(0, offset).trimEnd();
  return { start: Math.max(before.lastIndexOf(" "), before.lastIndexOf("\n")) + 1, end: before.length };
}
