// Listens for the meeting's keys before a simulation or the editor can take them.
import { useLayoutEffect, useRef } from "preact/hooks";

/** Returns what a key does, if anything. `isLineEmpty` is set if the bottom line has the focus and no text. */
type KeyMap = (event: KeyboardEvent, isLineEmpty: boolean) => (() => void) | undefined;

/** A map that `isFirst` can take a key from the others. */
export function useKeys(keyMap: KeyMap, isFirst = false): void {
  const latest = useRef(keyMap);
  latest.current = keyMap;
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { target, altKey, ctrlKey, metaKey, defaultPrevented } = event;
      // A simulation beside the meeting has keys of its own.
      if (target instanceof Element && target.closest(".simulation-beside")) return;
      const isLineEmpty = target instanceof HTMLTextAreaElement && target.id === "meeting-line" && target.value === "";
      const act = altKey || defaultPrevented ? undefined : latest.current(event, isLineEmpty && !ctrlKey && !metaKey);
      if (!act) return;
      event.preventDefault();
      event.stopPropagation();
      act();
    };
    const scope: GlobalEventHandlers = isFirst ? window : document;
    scope.addEventListener("keydown", onKey, true);
    return () => scope.removeEventListener("keydown", onKey, true);
  }, []);
}
