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
    const follow = (): void => {
      if (!holder()?.contains(document.activeElement)) setPassage(paper?.notes.selectedText());
    };
    follow();
    document.addEventListener("selectionchange", follow);
    return () => document.removeEventListener("selectionchange", follow);
  }, [paper]);
  return [passage, () => setPassage(undefined)];
}
