// What a side panel does when it is a drawer over the text, for a protocol and a chart alike.
import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";
import type { SidePlace } from "../frame/side-place";

/** Only the top layer lets the drawer out of the pane, which clips its contents. It must not hide the focus there. */
export function useDrawer(panel: RefObject<HTMLElement | null>, place: SidePlace, dismiss: () => void): void {
  useLayoutEffect(() => {
    if (place !== "drawer") return undefined;
    panel.current?.showPopover();
    const onFocusIn = ({ target }: FocusEvent): void => {
      if (target instanceof Element && !target.closest(".session-pane")) dismiss();
    };
    addEventListener("focusin", onFocusIn);
    return () => removeEventListener("focusin", onFocusIn);
  }, [place]);
}
