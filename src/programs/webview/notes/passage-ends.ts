// Two buttons at the ends of a passage. Dragging one, or pressing the arrow keys on it, moves that end by whole words.
// They appear only on request, because they lie where a selection of the same words would start, and stay for as long
// as they or the note's card have the focus.
import { expandToWords, type TextSpan } from "#reading/anchors/searchable-text";
import { unspacedScriptPattern } from "#reading/anchors/match-ignoring-spacing";
import { htmlElement } from "../platform/html-element";
import { toLiveRange } from "./page-text";
import { announce } from "../ui/status";
import { focusAndReveal } from "./note-focus";
import { setHighlights } from "./note-highlights";
import type { PassageText } from "./note-slots";

type End = keyof TextSpan;

export interface AdjustablePassage {
  readonly id: string;
  readonly text: PassageText;
  readonly span: TextSpan;
  readonly save: (span: TextSpan) => void;
}

const wordPattern = new RegExp(`${unspacedScriptPattern.source}|(?:(?!${unspacedScriptPattern.source})\\S)+`, "gu");
/** How far to look for the next word, in characters. */
const wordReach = 300;

export class PassageEnds {
  readonly #buttons: Readonly<Record<End, HTMLElement>> = { start: this.#create("start"), end: this.#create("end") };
  readonly #layer = htmlElement("aside", { ariaLabel: "Ends of the passage" }, this.#buttons.start, this.#buttons.end);
  readonly #passageOf: (id: string) => AdjustablePassage | undefined;
  /** The passage, and its span including changes that have not been saved. */
  #current: { readonly passage: AdjustablePassage; readonly span: TextSpan } | undefined;

  /** `passageOf` returns undefined for a note that cannot be adjusted. */
  constructor(passageOf: (id: string) => AdjustablePassage | undefined) {
    this.#passageOf = passageOf;
    document.addEventListener("focusin", ({ target }) => this.#follow(target));
    document.addEventListener("focusout", ({ relatedTarget }) => {
      // Removing a focused card fires this in the middle of rendering.
      if (!relatedTarget) queueMicrotask(() => this.#follow(document.activeElement));
    });
    document.addEventListener("scroll", () => this.#position(), { capture: true, passive: true });
  }

  /** Shows the ends of a note's passage, and focuses the last. */
  adjust(id: string): void {
    this.#show(id);
    this.#buttons.end.focus({ preventScroll: true });
    announce("The arrow keys move this end, Shift+Tab goes to the other, Enter saves and Escape cancels.");
  }

  /** Repositions the buttons after a change to the notes or the layout. */
  refresh(): void {
    if (this.#current && !this.#isChanged()) this.#show(this.#current.passage.id);
    else this.#position();
  }

  #isChanged(): boolean {
    return this.#current?.span !== this.#current?.passage.span;
  }

  #follow(focused: EventTarget | null): void {
    if (focused instanceof Node && this.#layer.contains(focused)) return;
    this.#save();
    const id = focused instanceof Element ? focused.closest<HTMLElement>("[data-note]")?.dataset["note"] : undefined;
    this.#show(id === this.#current?.passage.id ? id : undefined);
  }

  #show(id: string | undefined): void {
    const passage = id === undefined ? undefined : this.#passageOf(id);
    this.#current = passage && { passage, span: passage.span };
    if (!passage) {
      this.#layer.remove();
      // A button that is removed during a drag gets no event for the end of it.
      document.body.classList.remove("adjusting-passage");
    } else if (!this.#layer.isConnected) {
      document.body.append(this.#layer);
    }
    this.#position();
  }

  #save(): void {
    const current = this.#current;
    if (!current || !this.#isChanged()) return;
    this.#revert();
    const { passage, span } = current;
    if (span.start !== passage.span.start || span.end !== passage.span.end) passage.save(span);
  }

  #revert(): void {
    this.#current &&= { ...this.#current, span: this.#current.passage.span };
    setHighlights({ pointed: [] });
  }

  #finish(shouldSave: boolean): void {
    const id = this.#current?.passage.id ?? "";
    if (shouldSave) this.#save();
    else this.#revert();
    focusAndReveal(`[data-note="${CSS.escape(id)}"] [data-adjust]`);
    this.refresh();
  }

  /** Ignores a move that would leave the passage empty. */
  #move(end: End, offset: number | undefined): void {
    if (!this.#current || offset === undefined) return;
    const { passage } = this.#current;
    const span = { ...this.#current.span, [end]: offset };
    if (span.start >= span.end) return;
    this.#current = { passage, span };
    setHighlights({ pointed: passage.text.ranges(span) });
    this.#position();
  }

  #position(): void {
    if (!this.#current) return;
    const ranges = this.#current.passage.text.ranges(this.#current.span);
    for (const end of ["start", "end"] as const) {
      const range = ranges.at(end === "start" ? 0 : -1);
      const boxes = range ? [...toLiveRange(range).getClientRects()].filter(({ width }) => width > 0) : [];
      const { left = 0, right = 0, top = 0, height = 0 } = boxes.at(end === "start" ? 0 : -1) ?? {};
      const holder = range?.[`${end}Container`].parentElement;
      // The text may have been scrolled out of its pane.
      const isVisible = holder && document.elementsFromPoint((left + right) / 2, top + height / 2).includes(holder);
      const button = this.#buttons[end];
      button.classList.toggle("out-of-view", !isVisible);
      Object.assign(button.style, {
        left: `${end === "start" ? left : right}px`,
        top: `${top}px`,
        height: `${height}px`,
      });
    }
  }

  #create(end: End): HTMLElement {
    const name = `${end === "start" ? "Start" : "End"} of the passage`;
    const button = htmlElement("button", { type: "button", className: `passage-end at-${end}`, ariaLabel: name });
    /** How far below the middle of the line the button was grabbed, in pixels. */
    let grabOffset = 0;
    button.addEventListener("pointerdown", (event) => {
      event.preventDefault();
      const { top, height } = button.getBoundingClientRect();
      grabOffset = event.clientY - top - height / 2;
      button.setPointerCapture(event.pointerId);
      button.classList.add("dragging");
      document.body.classList.add("adjusting-passage");
    });
    button.addEventListener("pointermove", ({ clientX, clientY }) => {
      if (this.#current && button.matches(".dragging"))
        this.#move(end, wordAtPoint(this.#current.passage.text, clientX, clientY - grabOffset, end)?.[end]);
    });
    button.addEventListener("lostpointercapture", () => {
      button.classList.remove("dragging");
      document.body.classList.remove("adjusting-passage");
      this.#finish(true);
    });
    button.addEventListener("keydown", (event) => {
      if (event.key === "ArrowLeft" || event.key === "ArrowRight") this.#step(end, event.key === "ArrowRight");
      else if (event.key === "Enter" || event.key === "Escape") {
        this.#finish(event.key === "Enter");
        this.#show(undefined);
      } else return;
      event.preventDefault();
      event.stopPropagation();
    });
    return button;
  }

  #step(end: End, isForwards: boolean): void {
    if (!this.#current) return;
    const { passage, span } = this.#current;
    const from = Math.max(0, span[end] - wordReach);
    const words = [...passage.text.searched.text.slice(from, span[end] + wordReach).matchAll(wordPattern)].map(
      ({ 0: word, index }) => ({ word, offset: from + index + (end === "end" ? word.length : 0) }),
    );
    const next = isForwards
      ? words.find(({ offset }) => offset > span[end])
      : words.findLast(({ offset }) => offset < span[end]);
    this.#move(end, next?.offset);
    if (next?.offset !== this.#current.span[end]) return;
    const range = passage.text.ranges(this.#current.span).at(end === "start" ? 0 : -1);
    range?.[`${end}Container`].parentElement?.scrollIntoView({ block: "nearest", behavior: "instant" });
    announce(`${end === "start" ? "Starts" : "Ends"} with “${next.word}”.`);
  }
}

/** Returns the word next to the caret position under the pointer, on the side towards the passage. */
function wordAtPoint(text: PassageText, x: number, y: number, end: End): TextSpan | undefined {
  const range = document.caretRangeFromPoint(x, y);
  const node = range?.startContainer;
  if (!range || !(node instanceof Text)) return undefined;
  if (end === "start") range.setEnd(node, Math.min(node.length, range.startOffset + 1));
  else range.setStart(node, Math.max(0, range.startOffset - 1));
  const span = text.span(range);
  return span && expandToWords(text.searched.text, span);
}
