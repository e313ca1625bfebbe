// Runs a long check in short time slices, so that the page stays responsive. The check reports progress, can be
// cancelled, and restarts when the check request changes.
import { useEffect, useRef, useState } from "preact/hooks";
import type { CheckProgress } from "#simulator/histories/verdict";
import { runInSlices } from "../../player/code/worker-messages";

export type CheckState<T> =
  | { readonly state: "running"; readonly searched: number; readonly cancel: () => void }
  | { readonly state: "done"; readonly found: T }
  | { readonly state: "cancelled"; readonly again: () => void }
  | { readonly state: "failed"; readonly why: string; readonly again: () => void };

/**
 * Runs the generator that `begin` creates, and restarts when the identity of `begin` changes. Idle while it is
 * undefined.
 */
export function useBackgroundCheck<T>(
  begin: (() => Generator<CheckProgress, T, void>) | undefined,
): CheckState<T> | undefined {
  const [checkState, setCheckState] = useState<CheckState<T>>();
  const [attempt, setAttempt] = useState(0);
  const activeBegin = useRef(begin);
  useEffect(() => {
    activeBegin.current = begin;
    if (begin === undefined) {
      setCheckState(undefined);
      return undefined;
    }
    const retry = (): void => setAttempt((prev) => prev + 1);
    const cancel = (): void => {
      stop();
      setCheckState({ state: "cancelled", again: retry });
    };
    const stop = runInSlices(begin, (message) => {
      if (message.kind === "done") setCheckState({ state: "done", found: message.result });
      else if (message.kind === "failed") setCheckState({ state: "failed", why: message.why, again: retry });
      else setCheckState({ state: "running", searched: message.progress.statesChecked, cancel });
    });
    setCheckState({ state: "running", searched: 0, cancel });
    return stop;
  }, [begin, attempt]);
  // Never return the result of a previous `begin`.
  return activeBegin.current === begin ? checkState : undefined;
}
