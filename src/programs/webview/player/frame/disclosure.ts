// Decides which controls a lesson shows. It starts with one button, and adds the others when they are first of use.
import { useRef, useState } from "preact/hooks";

/** Each level adds to the one before: the transport and the picture's faults, and then every other control. */
const levels = ["opening", "lesson", "all"] as const;

export type Disclosure = (typeof levels)[number];

export const showAllLabel = "Show all controls";

/**
 * Returns the highest level that the run has needed so far, so that no control disappears from under the focus, and a
 * function that shows everything. That function is undefined once everything is shown.
 */
export function useDisclosure(needed: Disclosure): readonly [shown: Disclosure, showAll: (() => void) | undefined] {
  const [isRequested, setRequested] = useState(false);
  const highest = useRef(needed);
  if (levels.indexOf(needed) > levels.indexOf(highest.current)) highest.current = needed;
  const shown = isRequested ? "all" : highest.current;
  return [shown, shown === "all" ? undefined : () => setRequested(true)];
}
