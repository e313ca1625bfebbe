// Keyboard navigation in the diagram: a single tab stop, with the arrow keys moving between items. In a story, Left and
// Right still control the run, so that the user can step while a message is focused and see what happens to it.
import { useLayoutEffect, useRef, useState } from "preact/hooks";

const KEYBOARD_HELP =
  "Press Up or Down to move between items, Page Up or Page Down to switch between messages, nodes and links, Enter to act, and Shift+Enter for every action.";

interface StageKeys {
  readonly stop: string | undefined;
  /** Whether the keyboard, rather than a click, has put the focus on an item. */
  readonly hasKeyboard: boolean;
  /** The attributes of the element around the items. */
  readonly keys: {
    readonly "aria-description": string;
    readonly onFocusIn: (event: FocusEvent) => void;
    readonly onFocusOut: () => void;
    readonly onKeyDown: (event: KeyboardEvent) => void;
  };
}

const verticalKeys: Readonly<Record<string, string>> = { ArrowRight: "ArrowDown", ArrowLeft: "ArrowUp" };

/** Returns the index of the item that `key` moves to, or undefined for other keys. Items have the form "kind name". */
export function itemAfterKey(key: string, items: readonly string[], at: number): number | undefined {
  const kinds = items.map((item) => item.split(" ", 1)[0]);
  const count = items.length;
  switch (key) {
    case "ArrowDown":
      return (at + 1) % count;
    case "ArrowUp":
      return (at - 1 + count) % count;
    case "PageDown": {
      const next = kinds.findIndex((kind, other) => other > at && kind !== kinds[at]);
      return next < 0 ? 0 : next;
    }
    case "PageUp": {
      const before = kinds.findLastIndex((kind, other) => other < at && kind !== kinds[at]);
      return kinds.indexOf(kinds[before < 0 ? count - 1 : before]);
    }
    default:
      return undefined;
  }
}

const focusableItems = (stage: HTMLElement | null): readonly HTMLElement[] => [
  ...(stage?.querySelectorAll<HTMLElement>("[data-thing]") ?? []),
];

export function useDiagramKeyNavigation(
  ref: { readonly current: HTMLElement | null },
  takesEveryArrow = false,
): StageKeys {
  const [hasKeyboard, setHasKeyboard] = useState(false);
  const [stop, setStop] = useState<string>();
  const hadFocus = useRef(false);
  hadFocus.current =
    ref.current?.contains(document.activeElement) === true &&
    document.activeElement instanceof HTMLElement &&
    document.activeElement.dataset["thing"] !== undefined;
  useLayoutEffect(() => {
    // If the focused item has gone, such as a delivered message, keep focus within the diagram.
    if (hadFocus.current && !ref.current?.contains(document.activeElement))
      focusableItems(ref.current)
        .find(({ tabIndex }) => tabIndex === 0)
        ?.focus();
  });
  const keys: StageKeys["keys"] = {
    "aria-description": KEYBOARD_HELP,
    onFocusIn: ({ target }) => {
      if (!(target instanceof HTMLElement)) return;
      setStop(target.dataset["thing"]);
      setHasKeyboard(target.matches(":focus-visible"));
    },
    onFocusOut: () => setHasKeyboard(false),
    onKeyDown: (event) => {
      if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
      const items = focusableItems(ref.current);
      const next = itemAfterKey(
        (takesEveryArrow && hasKeyboard && verticalKeys[event.key]) || event.key,
        items.map(({ dataset }) => dataset["thing"] ?? ""),
        items.findIndex((item) => item === event.target),
      );
      if (next === undefined) return;
      items[next]?.focus();
      event.preventDefault();
    },
  };
  return { stop, hasKeyboard, keys };
}
