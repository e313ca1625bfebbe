// A question that the reader has only scrolled to. It is shown, but becomes their place in the session only once they
// work on it, so that a look through the discussion does not change where they continue.
import { useLayoutEffect, useState } from "preact/hooks";

const WORK = ".think-question[aria-current], .path-forward";

/** Returns the question's id, and its setter. A glance ends when `place` changes. */
export function useGlance(
  place: string,
  adopt: (id: string) => void,
): readonly [string | undefined, (id: string | undefined) => void] {
  const [id, setId] = useState<string>();
  useLayoutEffect(() => setId(undefined), [place]);
  useLayoutEffect(() => {
    if (id === undefined) return undefined;
    const onInput = ({ target }: Event): void => void (target instanceof Element && target.closest(WORK) && adopt(id));
    const listeners = new AbortController();
    const options = { signal: listeners.signal, capture: true };
    for (const type of ["pointerdown", "click", "input"]) addEventListener(type, onInput, options);
    // The forward button's shortcut works wherever the focus is.
    addEventListener(
      "keydown",
      ({ key, ctrlKey, metaKey }) => key === "Enter" && (ctrlKey || metaKey) && adopt(id),
      options,
    );
    return () => listeners.abort();
  }, [id]);
  return [id, setId];
}
