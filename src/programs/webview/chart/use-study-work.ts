// Runs a study's computation in a worker. The previous result stays available until a new one is ready.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Study } from "#simulator/lab-kit/charts/study";
import type { StudyResult, StudyTask, TaskProgress } from "#simulator/lab-kit/charts/study-task";
import { runInWorker } from "../player/code/run-in-worker";
import { firstResultOf } from "./first-results";

export interface StudyRun {
  /** The work done, from 0 to 1; undefined once the current task has ended. */
  readonly share: number | undefined;
  /** The latest complete result, the key of the task that produced it, and whether that task had ended. */
  readonly latest: { readonly result: StudyResult; readonly key: string; readonly isFinal?: true } | undefined;
  /** Whether `latest` belongs to an earlier task. */
  readonly isStale: boolean;
  /** The current task's result so far, while it still lacks some values. */
  readonly draft: StudyResult | undefined;
  readonly failed: string | undefined;
}

interface Heard extends Partial<Omit<StudyRun, "isStale">> {
  readonly scope: string;
  readonly key: string;
}

interface RunningTask {
  readonly scope: string;
  readonly since: number;
  readonly cancel: () => void;
  /** Starts the task that is waiting for this one. */
  next?: () => void;
}

/** How long a task may still run once it is out of date. Without this, a dragged slider would cancel every task. */
const graceMs = 200;

/** Computes `task` whenever it changes, or nothing if it is undefined. Results are discarded when `scope` changes. */
export function useStudyWork(study: Study, scope: string, task: StudyTask | undefined): StudyRun {
  const [heard, setHeard] = useState<Heard>({ scope, key: "" });
  const running = useRef<RunningTask | undefined>(undefined);
  const ahead = useRef<Pick<Heard, "scope" | "latest"> | undefined>(undefined);
  const key = task === undefined ? "" : canonicalJson(task);
  useLayoutEffect(() => () => running.current?.cancel(), []);
  // An ordinary effect would start the worker only after the page has been laid out and painted.
  useLayoutEffect(() => {
    const start = (): void => {
      running.current?.cancel();
      running.current = undefined;
      if (task === undefined) return;
      const record = (news: Partial<Heard>): void =>
        setHeard((before) => ({ scope, key, latest: before.scope === scope ? before.latest : undefined, ...news }));
      const cancel = runInWorker<StudyTask, TaskProgress, StudyResult>({
        lab: study.id,
        question: { ...task, ...(study.text !== undefined && { text: study.text }) },
        reusesWorker: true,
        hear: (message) => {
          if (message.kind === "progress") {
            const { share, draft, isWhole } = message.progress;
            return record(isWhole ? { share, latest: { result: draft, key } } : { share, draft });
          }
          record(
            message.kind === "done"
              ? { latest: { result: message.result, key, isFinal: true } }
              : { failed: message.why },
          );
          const next = running.current?.next;
          running.current = undefined;
          next?.();
        },
      });
      running.current = { scope, since: performance.now(), cancel };
    };
    const earlier = running.current;
    if (earlier?.scope !== scope) return start();
    const timer = setTimeout(start, earlier.since + graceMs - performance.now());
    earlier.next = () => {
      clearTimeout(timer);
      start();
    };
    return () => {
      clearTimeout(timer);
      delete earlier.next;
    };
  }, [scope, key]);
  const inScope = heard.scope === scope ? heard : undefined;
  const current = task === undefined ? {} : inScope?.key === key ? inScope : { share: 0 };
  const { share, draft, failed }: Partial<Heard> = current;
  const first = task && firstResultOf(study, task);
  // Keep what was computed ahead, because the task may change before this hook's own worker has answered.
  if (first) ahead.current = { scope, latest: { result: first, key } };
  const latest = inScope?.latest ?? (ahead.current?.scope === scope ? ahead.current.latest : undefined);
  return { share, draft, failed, latest, isStale: latest !== undefined && latest.key !== key };
}
