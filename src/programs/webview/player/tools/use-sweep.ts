// Runs a sweep in the page in short slices, so that the page stays responsive, shows partial results and can stop it.
import { useEffect, useRef, useState } from "preact/hooks";
import { mapProgress } from "#base/generators";
import type { Lab } from "#simulator/lab-kit/lab";
import { runSweep, type SweepPlan, type SweepProgress } from "#simulator/lab-kit/sweeps/sweep";
import { runInSlices } from "../code/worker-messages";

export interface SweepController {
  readonly running: boolean;
  readonly progress: SweepProgress | undefined;
  /** The error message, if the sweep failed. */
  readonly problem: string | undefined;
  readonly start: (lab: Lab, plan: SweepPlan) => void;
  /** Stops the sweep and keeps the results so far. */
  readonly stop: () => void;
}

type State = Pick<SweepController, "running" | "progress" | "problem">;

export function useSweep(): SweepController {
  const [state, setState] = useState<State>({ running: false, progress: undefined, problem: undefined });
  const cancel = useRef<() => void>(undefined);
  useEffect(() => () => cancel.current?.(), []);
  const stop = (): void => {
    cancel.current?.();
    setState((prev) => ({ ...prev, running: false }));
  };
  const start = (lab: Lab, plan: SweepPlan): void => {
    cancel.current?.();
    // The last slice reports only that the sweep has ended, and not its progress.
    let progress: SweepProgress | undefined;
    const begin = () => mapProgress(runSweep(lab, plan), (latest) => (progress = latest));
    cancel.current = runInSlices(begin, (message) => {
      if (message.kind === "failed") setState({ running: false, progress: undefined, problem: message.why });
      else setState({ running: message.kind === "progress", progress, problem: undefined });
    });
    setState({ running: true, progress: undefined, problem: undefined });
  };
  return { ...state, start, stop };
}
