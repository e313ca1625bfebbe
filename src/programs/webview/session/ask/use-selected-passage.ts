// Follows the text that is selected in a paper.
import { useEffect, useState } from "preact/hooks";
import type { Passage } from "../../notes/note-location";
import type { PaperController } from "../../pdf/paper-controller";

/**
 * A control may take the selection along with the focus, so the passage is remembered while the focus is in `holder`.
 * Also returns a function that forgets it.
 */
export function useSelectedPassage(
  paper: PaperController | undefined,
  holder: () => Element | null | undefined,
): readonly [Passage | undefined, () => void] {
  const [passage, setPassage] = useState<Passage>();
  useEffect(() => {
    const unmounted = new AbortController();
    const { signal } = unmounted;
    const update = (): void => {
      if (!holder()?.contains(document.activeElement)) setPassage(paper?.notes.selectedText());
    };
    // Quoting a passage searches the whole paper, which is too slow for every move of a drag.
    const follow = (): void => {
      if (!document.body.matches(":active")) return update();
      for (const type of ["pointerup", "pointercancel"]) addEventListener(type, update, { once: true, signal });
    };
    update();
    document.addEventListener("selectionchange", follow, { signal });
    return () => unmounted.abort();
  }, [paper]);
  return [passage, () => setPassage(undefined)];
}
