// Recognises keyboard shortcuts on any keyboard layout.
export type UndoDirection = "Undo" | "Redo";

/** Returns the key in lower case. On a non-Latin layout, returns the Latin letter of that key, as VS Code does. */
export function shortcutKey({ key, keyCode }: Pick<KeyboardEvent, "key" | "keyCode">): string {
  const isOtherScript = /^\P{Script=Latin}$/u.test(key) && keyCode >= 65 && keyCode <= 90;
  return (isOtherScript ? String.fromCharCode(keyCode) : key).toLowerCase();
}

/** Whether Ctrl is held or, on macOS, where Ctrl moves the cursor, Cmd. */
function hasCommandModifier({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  const isApple = /Mac|iP/.test(navigator.platform);
  return !altKey && metaKey === isApple && ctrlKey !== isApple;
}

/** Returns the key that was pressed with Ctrl or Cmd alone. */
export const commandKeyOf = (event: KeyboardEvent): string | undefined =>
  hasCommandModifier(event) && !event.shiftKey ? shortcutKey(event) : undefined;

/** Allows Shift, which many layouts need for "+" or "=". A French layout has "à" on the unshifted 0 key. */
export function zoomOf(event: KeyboardEvent): "in" | "out" | "page-width" | undefined {
  if (!hasCommandModifier(event)) return undefined;
  const { key, code, shiftKey } = event;
  if (key === "=" || key === "+") return "in";
  if (key === "-" && !shiftKey) return "out";
  return key === "0" || (code === "Digit0" && !shiftKey) ? "page-width" : undefined;
}

export function undoDirection(event: KeyboardEvent): UndoDirection | undefined {
  const { ctrlKey, metaKey, shiftKey, altKey } = event;
  if (!(ctrlKey || metaKey) || altKey) return undefined;
  if (shortcutKey(event) === "z") return shiftKey ? "Redo" : "Undo";
  return shortcutKey(event) === "y" && !shiftKey ? "Redo" : undefined;
}

/** Whether the target of a key, or the focused element, is a field that takes text. */
export const isTyping = (target: EventTarget | null): boolean =>
  target instanceof Element &&
  target.closest("input:not([type=radio], [type=checkbox], [type=range]), textarea, [contenteditable]") !== null;

/**
 * Makes Undo and Redo work in text fields. VS Code cancels those keys, and in a custom editor it then gives the command
 * to the document instead of the page (microsoft/vscode#227849).
 */
export function enableTextUndo(): void {
  document.addEventListener("keydown", (event) => {
    const direction = undoDirection(event);
    if (direction === undefined || !isTyping(event.target)) return;
    event.preventDefault();
    event.stopPropagation();
    document.execCommand(direction);
  });
}
