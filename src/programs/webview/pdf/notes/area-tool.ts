// Lets the user mark a rectangle on a page: by dragging, or by moving and resizing a frame with the arrow keys.
import { htmlElement } from "../../platform/html-element";
import { announce } from "../../ui/status";
import type { PaperViewer } from "../viewer";
import { type NoteLocation, onPage } from "../../notes/note-location";

/** In pixels. A smaller drag is taken for a click. */
const sizeMin = 8;
const keyStep = 12;
const arrowKeyOffsets: Readonly<Record<string, readonly [x: number, y: number]>> = {
  ArrowLeft: [-keyStep, 0],
  ArrowRight: [keyStep, 0],
  ArrowUp: [0, -keyStep],
  ArrowDown: [0, keyStep],
};

const resizers = ["top", "right", "bottom", "left", "top left", "top right", "bottom left", "bottom right"];

function withEdgesAt(area: DOMRect, edges: string, x: number, y: number): DOMRect {
  const edge = (name: "left" | "top" | "right" | "bottom", at: number): number =>
    edges.includes(name) ? at : area[name];
  const left = edge("left", x);
  const top = edge("top", y);
  return new DOMRect(left, top, edge("right", x) - left, edge("bottom", y) - top);
}

/**
 * Starts the tool. It calls `done` with the area, or with undefined if cancelled. Aborting `stop` removes the tool.
 * With `initial`, in window coordinates, the frame starts there, and its edges can be dragged.
 */
export function selectArea(
  pagesElement: HTMLElement,
  viewer: PaperViewer,
  initial: DOMRect | undefined,
  stop: AbortSignal,
  done: (area: NoteLocation | undefined) => void,
): void {
  const ariaLabel = "Area. The arrow keys move it, Shift resizes it, Enter confirms and Escape cancels.";
  const frame = htmlElement("div", { className: "area-frame", tabIndex: 0, role: "application", ariaLabel });
  const bounds = pagesElement.getBoundingClientRect();
  // In window coordinates. The width and height are negative while dragging left or up.
  let area =
    initial ?? new DOMRect(bounds.left + bounds.width / 4, bounds.top + bounds.height / 3, bounds.width / 2, 150);
  /** Returns the frame for a position of the pointer, during a drag. */
  let dragTo: ((x: number, y: number) => DOMRect) | undefined;
  const draw = (next: DOMRect): void => {
    area = next;
    const left = area.left;
    const top = area.top;
    const width = Math.abs(area.width);
    const height = Math.abs(area.height);
    Object.assign(frame.style, { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` });
  };
  const confirm = (): void => {
    const region =
      Math.min(Math.abs(area.width), Math.abs(area.height)) < sizeMin ? undefined : viewer.map.areaAt(area);
    if (region) done(onPage(region.page, region.area));
  };
  const onPointerDown = (event: PointerEvent): void => {
    const { button, target, clientX, clientY } = event;
    if (button !== 0 || !(target instanceof Element) || !target.closest(".page, [data-edges]")) return;
    event.preventDefault();
    pagesElement.setPointerCapture(event.pointerId);
    frame.classList.add("dragging");
    const edges = target.getAttribute("data-edges");
    const from = edges ? area : new DOMRect(clientX, clientY);
    dragTo = (x, y) => withEdgesAt(from, edges ?? "bottom right", x, y);
    draw(from);
  };
  const onPointerMove = ({ clientX, clientY }: PointerEvent): void => {
    if (dragTo) draw(dragTo(clientX, clientY));
  };
  const onPointerUp = (): void => {
    if (!dragTo) return;
    dragTo = undefined;
    frame.classList.remove("dragging");
    confirm();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const [x, y] = arrowKeyOffsets[event.key] ?? [];
    const { left, top, width, height } = area;
    if (event.key === "Escape") done(undefined);
    else if (event.target !== frame) return;
    else if (event.key === "Enter") confirm();
    else if (x === undefined || y === undefined) return;
    else if (event.shiftKey) draw(new DOMRect(left, top, Math.max(keyStep, width + x), Math.max(keyStep, height + y)));
    else draw(new DOMRect(left + x, top + y, Math.abs(width), Math.abs(height)));
    event.preventDefault();
  };
  let { scrollLeft, scrollTop } = pagesElement;
  // An area that is being adjusted belongs to the page, and moves with it.
  const onScroll = (): void => {
    const { x, y, width, height } = area;
    draw(new DOMRect(x + scrollLeft - pagesElement.scrollLeft, y + scrollTop - pagesElement.scrollTop, width, height));
    ({ scrollLeft, scrollTop } = pagesElement);
  };
  if (initial) pagesElement.addEventListener("scroll", onScroll, { signal: stop });
  pagesElement.addEventListener("pointerdown", onPointerDown, { signal: stop });
  pagesElement.addEventListener("pointermove", onPointerMove, { signal: stop });
  pagesElement.addEventListener("pointerup", onPointerUp, { signal: stop });
  document.addEventListener("keydown", onKeyDown, { signal: stop });
  stop.addEventListener("abort", () => {
    if (document.activeElement === frame) pagesElement.focus({ preventScroll: true });
    frame.remove();
    pagesElement.classList.remove("selecting-area");
  });
  for (const edges of initial ? resizers : []) frame.appendChild(htmlElement("div", {})).dataset["edges"] = edges;
  frame.addEventListener("pointerdown", onPointerDown);
  draw(area);
  pagesElement.classList.add("selecting-area");
  document.body.append(frame);
  frame.focus();
  announce(
    initial
      ? "Drag a handle, or resize the frame with Shift and the arrow keys and press Enter."
      : "Drag over a figure or formula, or position the frame with the arrow keys and press Enter.",
  );
}
