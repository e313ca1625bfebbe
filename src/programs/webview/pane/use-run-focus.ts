// Moves the keyboard's focus into the pane and out again.
import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useSelected } from "../platform/store";
import type { Pane } from "./pane";
import type { PaneRun } from "./state";

/** Focuses a run that the reader has asked for, so that its keys work, and returns the focus when it is hidden. */
export function useRunFocus(pane: Pane, shown: PaneRun | undefined): RefObject<HTMLElement | null> {
  const root = useRef<HTMLElement>(null);
  const opener = useRef<Element | null>(null);
  const request = useSelected(pane.store, ({ focusRequest }) => focusRequest);
  const find = (selector: string) => root.current?.querySelector<HTMLElement>(selector);
  const hadFocus = find(".simulation-beside")?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (!shown || !request) return;
    if (!hadFocus) opener.current = document.activeElement;
    (find(".player") ?? find(".simulation-beside"))?.focus({ preventScroll: true });
  }, [request]);
  useLayoutEffect(() => {
    // A reader who has scrolled on needs Space for the text, and not for a button.
    if (shown || !hadFocus || !request) return;
    if (opener.current instanceof HTMLElement) opener.current.focus({ preventScroll: true });
    if (document.activeElement === document.body) find(".pane-switch")?.focus({ preventScroll: true });
  }, [shown?.id]);
  return root;
}
