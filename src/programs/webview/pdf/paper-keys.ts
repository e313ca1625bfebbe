// The keyboard in a paper: Space reads on, Left and Right step through a remark, Shift+arrows select, the zoom keys
// zoom the pages, and Tab visits only the controls that are in view, in reading order.
import { commandKeyOf, isTyping, zoomOf } from "../platform/shortcuts";
import type { OpenPaper } from "./paper-actions";
import { guideTab } from "./tab-order";

export function enablePaperKeys(paper: OpenPaper): void {
  const { scroller, notes, inline } = paper.elements;
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!scroller.isConnected || scroller.closest("[inert]")) return;
    if (event.target instanceof Element && event.target.closest("dialog")) return;
    const { key, target, ctrlKey, metaKey, altKey } = event;
    if (key === "Tab") guideTab(paper, event);
    const shortcut = commandKeyOf(event);
    const zoom = zoomOf(event);
    if (zoom || shortcut === "f" || (shortcut === "a" && !isTyping(document.activeElement))) {
      // VS Code would zoom the window, which shrinks a fitted paper. It would search the hidden guide and only the
      // rendered pages, and select the controls too.
      event.preventDefault();
      event.stopPropagation();
      if (zoom) paper.viewer.zoom(zoom);
      else if (shortcut === "f") paper.find.open();
      else {
        const listing = scroller.querySelector(".whole-listing:focus-within > pre");
        getSelection()?.selectAllChildren(listing ?? scroller.querySelector(".pdfViewer") ?? scroller);
      }
      return;
    }
    if (ctrlKey || metaKey || altKey || (target !== scroller && target !== document.body)) return;
    if (key !== "Tab") paper.actions.focus();
    if (handlePagesKey(event, paper)) event.preventDefault();
  };
  document.addEventListener("keydown", onKeyDown, { capture: true });
  for (const layer of [notes, inline])
    layer.addEventListener("keydown", ({ key, target }) => {
      if (key === "Escape" && target instanceof Element && target.closest(".note")) paper.actions.focus();
    });
}

/** Returns whether the key was handled. */
function handlePagesKey(event: KeyboardEvent, { order, notes, navigation, viewer, state }: OpenPaper): boolean {
  const { key, shiftKey } = event;
  const firstLine = (): number | undefined => {
    const visible = navigation.visibleLines();
    return visible.find((line) => line >= (state.extent?.start ?? 0)) ?? visible[0];
  };
  if (notes.selection.handleKey(event, firstLine)) return true;
  // Pages that are zoomed in need these keys to scroll.
  if (state.remarks?.current && viewer.isFitted && !shiftKey && (key === "ArrowLeft" || key === "ArrowRight")) {
    state.remarks.pacing.step(key === "ArrowLeft" ? -1 : 1);
    return true;
  }
  if (key === " ") order.step(shiftKey ? -1 : 1);
  return key === " ";
}
