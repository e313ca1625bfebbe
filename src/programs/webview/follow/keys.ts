// The keys that move through a text.

type Key = Pick<KeyboardEvent, "key" | "ctrlKey" | "metaKey" | "shiftKey" | "repeat">;

export const isFindKey = ({ key, ctrlKey, metaKey, shiftKey }: Key): boolean =>
  key === "F3" || ((ctrlKey || metaKey) && !shiftKey && key.toLowerCase() === "f");

/** Whether the browser scrolls for a key. Space presses a button instead. */
export const isScrollKey = ({ key }: Key, isOnButton: boolean): boolean =>
  key === " " ? !isOnButton : /^(?:(?:Page|Arrow)(?:Up|Down)|Home|End)$/.test(key);

/** Returns the direction in which a key turns the page. A held key just scrolls. */
export function pagingDirection({ key, shiftKey, repeat }: Key, isOnButton: boolean): 1 | -1 | undefined {
  if (repeat) return undefined;
  if (key === " ") return isOnButton ? undefined : shiftKey ? -1 : 1;
  return shiftKey ? undefined : key === "PageDown" ? 1 : key === "PageUp" ? -1 : undefined;
}
