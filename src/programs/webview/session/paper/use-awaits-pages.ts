// Keeps the pane's picture from delaying the pages.
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { PaperController } from "../../pdf/paper-controller";

/**
 * Returns true from when `passage` takes the pane until the pages in view have been drawn. A simulation would otherwise
 * hold the thread while the reader looks at blank paper.
 */
export function useAwaitsPages({ viewer, state }: PaperController, step: string, passage: string): boolean {
  // The pages have yet to move to a step that was chosen elsewhere.
  const wait = useMemo(() => (state.step === step && viewer.inView.areSharp ? undefined : {}), [passage]);
  const [ended, end] = useState<object>();
  useLayoutEffect(() => {
    let isCurrent = true;
    if (wait) void viewer.inView.untilSharp().then(() => isCurrent && end(wait));
    return () => void (isCurrent = false);
  }, [wait]);
  return wait !== undefined && wait !== ended;
}
