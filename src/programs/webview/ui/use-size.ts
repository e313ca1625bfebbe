// A hook that tracks an element's size.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Size } from "#simulator/views/draw/geometry";

export function useSize<E extends HTMLElement>(initial: Size): [{ current: E | null }, Size] {
  const ref = useRef<E>(null);
  const [size, setSize] = useState(initial);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return undefined;
    const measure = (): void => {
      const next = { width: element.clientWidth, height: element.clientHeight };
      if (next.width > 0) setSize((prev) => (prev.width === next.width && prev.height === next.height ? prev : next));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}
