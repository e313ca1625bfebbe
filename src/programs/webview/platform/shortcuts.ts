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

/** Returns the digit that was typed, or whose key was pressed: a French layout has signs on the unshifted keys. */
export function digitOf({ key, code, shiftKey }: KeyboardEvent): number | undefined {
  const digit = /^\d$/.exec(key)?.[0] ?? (shiftKey ? undefined : /^Digit(\d)$/.exec(code)?.[1]);
  return digit === undefined ? undefined : Number(digit);
}

/** Allows Shift, which many layouts need for "+" or "=". */
export function zoomOf(event: KeyboardEvent): "in" | "out" | "page-width" | undefined {
  if (!hasCommandModifier(event)) return undefined;
  const { key, shiftKey } = event;
  if (key === "=" || key === "+") return "in";
  if (key === "-" && !shiftKey) return "out";
  return digitOf(event) === 0 ? "page-width" : undefined;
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

/** Safari ends a composition before it reports the key that did so, and marks that key only with this code. */
const inputMethodKeyCode = 229;

/** Hides from the page the keys that an input method uses, such as Enter to accept a word and Escape to cancel. */
export function ignoreComposingKeys(): void {
  const hide = (event: KeyboardEvent): void => {
    if (event.isComposing || event.keyCode === inputMethodKeyCode) event.stopImmediatePropagation();
  };
  window.addEventListener("keydown", hide, { capture: true });
}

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
