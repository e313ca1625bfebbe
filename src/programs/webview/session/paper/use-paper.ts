// Gives a step the PDF of a reading.
import { useLayoutEffect } from "preact/hooks";
import type { PaperState } from "../../pdf/paper-state";
import { type ReadableStore, useStore } from "../../platform/store";
import type { PaperLoad, PathHost } from "../step-props";

interface UsedPaper extends PaperLoad {
  /** False once it is known whether the reading has a viewer. */
  readonly isLoading: boolean;
  readonly state: PaperState | undefined;
}

const noPaper: ReadableStore<undefined> = { state: undefined, subscribe: () => () => {} };

/** Renders again whenever the paper's state changes. */
export function usePaper({ papers }: PathHost, reading: string): UsedPaper {
  useLayoutEffect(() => void papers.open(reading), [reading]);
  const load = useStore(papers.loads).get(reading);
  const state = useStore<PaperState | undefined>(load?.paper?.store ?? noPaper);
  return { ...load, isLoading: !load, state };
}
