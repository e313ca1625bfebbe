// When a drag starts or ends on blank paper, or crosses a seam, Chromium may select nothing or a whole page. This keeps
// both ends of the selection in the text. Footnotes are shown out of the file's order, so a drag neither enters nor
// leaves them.
type Caret = readonly [node: Node, offset: number];

/** A point of the window. `target` is the element there, if an event has already found it. */
interface Pointer {
  readonly x: number;
  readonly y: number;
  readonly target?: EventTarget | null;
}

const spanSelector = ".textLayer span:not(.markedContent, .left-out)";
const paperSelector = ".pdfViewer, .page, .textLayer, .textLayer *, .canvasWrapper, .canvasWrapper *";

export function steadySelection(pages: HTMLElement): void {
  let drag: (Pointer & { readonly anchor: Caret; focus?: Caret | undefined }) | undefined;
  const correct = (): void => {
    const selection = getSelection();
    const focus = drag && (drag.focus ??= caretNear(pages, drag, reachFrom(drag.anchor)) ?? drag.anchor);
    if (!drag || !selection || !focus) return;
    if (
      selection.anchorNode !== drag.anchor[0] ||
      selection.focusNode !== focus[0] ||
      selection.focusOffset !== focus[1]
    )
      selection.setBaseAndExtent(...drag.anchor, ...focus);
  };
  pages.addEventListener("mousedown", ({ clientX: x, clientY: y, detail, shiftKey, button, target }) => {
    const isPlain = button === 0 && detail === 1 && !shiftKey;
    const isOnPaper = target instanceof Element && target.matches(paperSelector);
    const anchor = isPlain && isOnPaper ? caretNear(pages, { x, y, target }) : undefined;
    drag = anchor && { anchor, x, y };
  });
  document.addEventListener("mousemove", ({ clientX: x, clientY: y, buttons, target }) => {
    drag = drag && buttons === 1 ? { anchor: drag.anchor, x, y, target } : undefined;
    correct();
  });
  pages.addEventListener("scroll", () => void (drag &&= { anchor: drag.anchor, x: drag.x, y: drag.y }), {
    passive: true,
  });
  document.addEventListener("selectionchange", correct);
  document.addEventListener("selectionchange", () => {
    const { anchorNode, focusNode } = getSelection() ?? {};
    pages.classList.toggle("selecting-footnotes", [anchorNode, focusNode].some(isInFootnote));
  });
  // The browser would take the new selection under the pointer for one that is being dragged elsewhere.
  pages.addEventListener("dragstart", (event) => drag && event.preventDefault());
  document.addEventListener(
    "mouseup",
    () => {
      correct();
      drag = undefined;
    },
    { capture: true },
  );
}

/** Restores a selection that has an end in `parent`, after a change that may move its nodes. */
export function keepingSelection(parent: Element, change: () => void): void {
  const selection = getSelection();
  const { anchorNode, anchorOffset = 0, focusNode, focusOffset = 0 } = selection ?? {};
  const isInside = anchorNode && focusNode && [anchorNode, focusNode].some((node) => parent.contains(node));
  change();
  if (isInside && (selection?.anchorNode !== anchorNode || selection.focusNode !== focusNode))
    selection?.setBaseAndExtent(anchorNode, anchorOffset, focusNode, focusOffset);
}

const isInFootnote = (node: Node | null | undefined): boolean =>
  Boolean(node?.parentElement?.closest(".footnote-text"));

/** Returns a test for the spans in which a drag may end. */
function reachFrom([anchor]: Caret): (span: Element) => boolean {
  if (!isInFootnote(anchor)) return (span) => !isInFootnote(span);
  const spans = [...(anchor.parentElement?.closest(".page")?.querySelectorAll(spanSelector) ?? [])];
  const from = spans.findIndex((span) => span.contains(anchor));
  return (span) => {
    const to = isInFootnote(span) ? spans.indexOf(span) : -1;
    return to >= 0 && spans.slice(Math.min(from, to), Math.max(from, to)).every(isInFootnote);
  };
}

/** Returns the caret at a point of the window or, on blank paper, at the nearer end of the nearest text. */
function caretNear(
  pages: HTMLElement,
  { x, y, target = document.elementFromPoint(x, y) }: Pointer,
  isAllowed: (span: Element) => boolean = () => true,
): Caret | undefined {
  const under = target instanceof Element ? target.closest(spanSelector) : null;
  const caret = under && isAllowed(under) ? document.caretRangeFromPoint(x, y) : null;
  if (caret?.startContainer instanceof Text) return [caret.startContainer, caret.startOffset];
  const page = nearest([...pages.querySelectorAll(".page:has(.textLayer)")], byLine(x, y));
  const spans = [...(page?.querySelectorAll(`${spanSelector}:not(:has(span))`) ?? [])].filter(isAllowed);
  const span = nearest(page?.matches(".cut") ? spans : columnAt(spans, x, y), byLine(x, y));
  if (!(span?.firstChild instanceof Text)) return undefined;
  const { left, top, bottom, width } = span.getBoundingClientRect();
  const isBefore = y < top || (y <= bottom && x < left + width / 2);
  return [span.firstChild, isBefore ? 0 : span.firstChild.length];
}

/** A few lines' worth of spans, even if each holds one word. */
const NEIGHBOURS = 20;

/** Returns the spans around the one nearest to a point, which leaves out a second column at the same height. */
function columnAt(spans: readonly Element[], x: number, y: number): readonly Element[] {
  const closest = nearest(spans, (box) => gap(x, box.left, box.right) + gap(y, box.top, box.bottom));
  const at = closest ? spans.indexOf(closest) : 0;
  return spans.slice(Math.max(at - NEIGHBOURS, 0), at + NEIGHBOURS + 1);
}

const gap = (at: number, start: number, end: number): number => Math.max(start - at, at - end, 0);

/** A distance in which the line matters more than the position in it. */
const byLine =
  (x: number, y: number) =>
  ({ left, right, top, bottom }: DOMRect): number =>
    gap(y, top, bottom) + (y > bottom ? -right : y < top ? left : gap(x, left, right)) / 100;

function nearest(elements: readonly Element[], distanceTo: (box: DOMRect) => number): Element | undefined {
  const distances = elements.map((element) => distanceTo(element.getBoundingClientRect()));
  return elements[distances.indexOf(Math.min(...distances))];
}
