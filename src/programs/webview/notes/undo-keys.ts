// The keyboard shortcuts that undo and redo changes to notes, outside text fields.
import { isTyping, undoDirection } from "../platform/shortcuts";
import type { NoteUndo } from "./note-undo";

export function enableUndoKeys(undo: NoteUndo, isActive: () => boolean): void {
  document.addEventListener("keydown", (event) => {
    const direction = undoDirection(event);
    if (direction === undefined || isTyping(event.target) || !undo.can(direction) || !isActive()) return;
    event.preventDefault();
    void undo.step(direction);
  });
}
