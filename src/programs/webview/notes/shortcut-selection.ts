// Remembers the selection at the time of a keyboard shortcut. The shortcut reaches the page as a command only after a
// round trip through the extension, by which time the user may have selected something else.
import type { Note } from "#programs/wire/reader";
import { shortcutKey } from "../platform/shortcuts";
import { selectedRange } from "./page-text";

/** The second keys of the default chords, which start with Ctrl+K. */
const chordKeys: Readonly<Record<string, Note["kind"]>> = { h: "highlight", n: "note", q: "question", t: "todo" };
/** After this long the chord is assumed to have been bound to another command. */
const expiryMs = 15_000;

/** Returns a function that runs a note command on the selection as it was when the shortcut was pressed. */
export function trackShortcutSelection(): (kind: Note["kind"], compose: () => void) => void {
  let pressed: { readonly kind: Note["kind"]; readonly range: Range; readonly at: number }[] = [];
  let isInChord = false;
  const onKeyDown = (event: KeyboardEvent): void => {
    const { ctrlKey, metaKey } = event;
    const key = shortcutKey(event);
    const kind = isInChord && !ctrlKey && !metaKey ? chordKeys[key] : undefined;
    const range = currentRange();
    if (kind && range) pressed.push({ kind, range, at: performance.now() });
    isInChord = key === "k" && (ctrlKey || metaKey);
  };
  document.addEventListener("keydown", onKeyDown, { capture: true });
  return (kind, compose) => {
    const shortcut = pressed.find((each) => each.kind === kind && performance.now() - each.at < expiryMs);
    if (!shortcut) return compose();
    pressed = pressed.slice(pressed.indexOf(shortcut) + 1);
    const later = currentRange();
    select(shortcut.range);
    compose();
    // Restore the newer selection only after a highlight. Other kinds of note open an editor, which needs the focus.
    if (kind === "highlight" && later && String(later) !== String(shortcut.range)) select(later);
  };
}

const currentRange = (): Range | undefined => selectedRange()?.cloneRange();

const select = ({ startContainer, startOffset, endContainer, endOffset }: Range): void =>
  getSelection()?.setBaseAndExtent(startContainer, startOffset, endContainer, endOffset);
