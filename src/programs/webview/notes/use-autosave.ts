// The rule by which every field saves its text: notes, answers, notes on a section and minutes.
import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/** The tooltip of a field's Done button. */
export const savesItself = "Notes save themselves when you move on.";

interface Field {
  /** Whether the field holds anything that has not been saved. */
  readonly hasDraft: boolean;
  readonly save: () => void;
  /** Controls outside the root that belong to the field, so that using them does not save it. */
  readonly controls?: RefObject<HTMLElement | null>;
}

/**
 * Saves a field when the reader moves on from it, by clicking or tabbing to something else in the page. Switching
 * windows and selecting text do not count, because the reader may be fetching something to paste. A draft that was
 * merely restored stays a draft until the reader clicks or types in it, so that looking at a page changes no file.
 */
export function useAutosave(root: RefObject<HTMLElement | null>, field: Field): void {
  const latest = useRef(field);
  latest.current = field;
  useLayoutEffect(() => {
    const listeners = new AbortController();
    const listen = <Type extends keyof DocumentEventMap>(type: Type, act: (event: DocumentEventMap[Type]) => void) =>
      document.addEventListener(type, act, { capture: true, signal: listeners.signal });
    const completions = () => document.getElementById(root.current?.getAttribute("aria-controls") ?? "");
    const isInside = (target: unknown): boolean =>
      target instanceof Node &&
      [root.current, latest.current.controls?.current, completions()].some((part) => part?.contains(target));
    let isEntered = false;
    let isUsed = false;
    const leaveFor = (target: EventTarget | null): void => {
      const isSelecting = getSelection()?.isCollapsed === false && !isInside(getSelection()?.anchorNode);
      if (!isEntered || isInside(target) || isSelecting || !root.current?.checkVisibility()) return;
      if (isUsed || !latest.current.hasDraft) latest.current.save();
      isEntered = false;
      isUsed = false;
    };
    const use = ({ target }: Event): void => {
      if (isInside(target)) {
        isEntered = true;
        isUsed = true;
      }
    };
    listen("focusin", ({ target }) => void (isEntered ||= isInside(target)));
    listen("input", use);
    listen("click", use);
    // Saving renders the page, which would revert a checkbox in the middle of its click.
    listen("pointerup", ({ target }) => target instanceof HTMLInputElement && leaveFor(target));
    // A drag can open a field, and the click that ends that drag does not leave it. A key's click has no `detail`.
    let hasSeenPress = false;
    listen("pointerdown", () => void (hasSeenPress = true));
    listen("click", ({ target, detail }) => (hasSeenPress || detail === 0) && leaveFor(target));
    listen("keyup", ({ key, target }) => key === "Tab" && leaveFor(target));
    return () => listeners.abort();
  }, []);
}
