// Lets Escape close what the pane shows.
import { isTyping } from "../platform/shortcuts";

/** Escape first belongs to a field, a menu or a selection. Returns the function that stops listening. */
export function onFreeEscape(act: () => void): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  let isFree = false;
  // Other listeners close those, so look for them before any has run.
  const inspect = ({ key, target }: KeyboardEvent): void => {
    isFree =
      key === "Escape" &&
      !isTyping(target) &&
      getSelection()?.isCollapsed !== false &&
      document.querySelector(":popover-open") === null;
  };
  addEventListener("keydown", inspect, { capture: true, signal });
  addEventListener("keydown", ({ defaultPrevented }) => isFree && !defaultPrevented && act(), { signal });
  return () => listeners.abort();
}
