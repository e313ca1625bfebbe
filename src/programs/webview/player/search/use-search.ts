// Runs one search at a time in a worker, with progress and cancellation.
import { useEffect, useRef, useState } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import { runInWorker } from "../code/run-in-worker";
import type { CheckProgress, SearchResultFor, SearchRequest } from "./run-search";
import { livenessSearchId } from "./liveness";
import { safetySearchId, goalSearchId } from "./searches";

export interface SearchController {
  /** The running search and its progress, if there is one. */
  readonly running: { readonly id: string; readonly progress: CheckProgress | undefined } | undefined;
  /** The error of the last search, if it failed. */
  readonly failed: { readonly id: string; readonly why: string } | undefined;
  /** The progress of the last search, if the user cancelled it. */
  readonly stopped: (CheckProgress & { readonly id: string }) | undefined;
  readonly start: <Q extends SearchRequest>(
    id: string,
    question: Q,
    done: (found: SearchResultFor<Q>, seconds: number) => void,
  ) => void;
  readonly cancel: () => void;
}

const noop = (): void => undefined;

const setupDependentIds: readonly (string | undefined)[] = [safetySearchId, goalSearchId, livenessSearchId];

/** `settings` identifies the current run's setup. When it changes, a search about the old one is cancelled. */
export function useSearch(lab: Lab, settings: string): SearchController {
  const [running, setRunning] = useState<SearchController["running"]>();
  const [failed, setFailed] = useState<SearchController["failed"]>();
  const [stopped, setStopped] = useState<SearchController["stopped"]>();
  const end = useRef(noop);
  const over = (): void => {
    end.current = noop;
    setRunning(undefined);
  };
  const quit = (): void => {
    end.current();
    over();
    setFailed(undefined);
    setStopped(undefined);
  };
  const cancel = (): void => {
    quit();
    if (running?.progress) setStopped({ ...running.progress, id: running.id });
  };
  useEffect(() => () => end.current(), []);
  useEffect(() => {
    if (setupDependentIds.includes(running?.id ?? stopped?.id)) quit();
  }, [settings]);

  const start: SearchController["start"] = (id, question, done) => {
    quit();
    const started = performance.now();
    setRunning({ id, progress: undefined });
    end.current = runInWorker<typeof question, CheckProgress, SearchResultFor<typeof question>>({
      lab: lab.id,
      question,
      hear: (message) => {
        if (message.kind === "progress") return setRunning({ id, progress: message.progress });
        over();
        if (message.kind === "done") done(message.result, (performance.now() - started) / 1000);
        else setFailed({ id, why: `The check ended without a result. ${message.why}` });
      },
    });
  };
  return { running, failed, stopped, start, cancel };
}
