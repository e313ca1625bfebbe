// The horizontal offset of a virtualised diagram. It follows the user's scrolling and jumps when the position of
// interest changes. The offset is computed before rendering, which avoids a second render and forced layout.
import { useLayoutEffect, useRef, useState } from "preact/hooks";

/** Tracks the offset. Whenever `positionKey` changes, `follow` maps the current offset to the new one. */
export function useScrollOffset(
  ref: { readonly current: HTMLElement | null },
  positionKey: string,
  follow: (offset: number) => number,
): { readonly offset: number; readonly onScroll: () => void } {
  const memory = useRef({ offset: 0, place: "" });
  const [, draw] = useState(0);
  if (memory.current.place !== positionKey)
    memory.current = { offset: Math.max(Math.round(follow(memory.current.offset)), 0), place: positionKey };
  const { offset } = memory.current;
  useLayoutEffect(() => {
    const element = ref.current;
    if (element) element.scrollLeft = offset;
  }, [offset, positionKey]);
  const onScroll = (): void => {
    const actualOffset = ref.current?.scrollLeft ?? 0;
    if (Math.abs(actualOffset - memory.current.offset) < 1) return;
    memory.current = { ...memory.current, offset: actualOffset };
    draw(actualOffset);
  };
  return { offset, onScroll };
}
