// Lets a picture report the values of the state that it shows, for the margin of a paper.
import { createContext } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import type { Watches } from "#simulator/views/diagram/board/contract";

export const WatchContext = createContext<((watches: Watches | undefined) => void) | undefined>(undefined);

/** Reports the values for as long as the calling component shows them. */
export function useWatches(watches: Watches | undefined): void {
  const report = useContext(WatchContext);
  useLayoutEffect(() => {
    report?.(watches);
    return () => report?.(undefined);
  }, [report, watches]);
}
