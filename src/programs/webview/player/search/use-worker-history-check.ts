// Checks long histories in the simulation's worker, because ten thousand operations take longer than a frame. The page
// sends new events and shows the verdicts received so far.
import { useEffect } from "preact/hooks";
import { bisect } from "#base/binary-search";
import { errorMessage } from "#base/errors";
import { eventCount, historyEventsFrom, emptyHistory } from "#simulator/kernel/client-history";
import type { Recording } from "#simulator/kernel/recording";
import { loadWorkerSource } from "../code/lab-code";
import { startWorker } from "../../platform/start-worker";
import type { WorkerMessage } from "../code/worker-messages";
import { pause } from "../state/playback";
import { type PlayerState, recordingOf, type SetState } from "../state/player-state";
import { workerVerdictsOf } from "./worker-verdicts";
import { type HistoryUpdate, type HistoryVerdicts, historyUpdateHandler } from "./incremental-history-checker";

/** The interval between updates to the worker, in milliseconds. */
const updateMs = 100;

/** Keeps a worker checking the current run's history for as long as that run is shown and its history is long. */
export function useWorkerHistoryCheck(state: PlayerState, setState: SetState): void {
  const recording = recordingOf(state);
  const isLong = workerVerdictsOf(recording) !== undefined;
  useEffect(() => {
    const verdicts = workerVerdictsOf(recording);
    if (!verdicts) return undefined;
    const hear = ({ decided }: HistoryVerdicts): void => {
      verdicts.awaited = false;
      const newVerdicts = Object.entries(decided).filter(([id]) => verdicts.decidedAt.get(id) === undefined);
      for (const [id, count] of newVerdicts) verdicts.decidedAt.set(id, stateAfter(recording, count));
      if (newVerdicts.length > 0) setState((prev) => ({ ...prev }));
    };
    const rewind = (): void => {
      verdicts.sent = 0;
      verdicts.awaited = false;
    };
    const fail = (error: unknown): void => {
      const text = `The history could not be checked, so violations may be missing. ${errorMessage(error)}`;
      setState((prev) => ({ ...pause(prev), notice: { text } }));
    };
    rewind();
    const worker = startHistoryWorker(state, { hear, rewind, fail });
    const timer = setInterval(() => {
      // Send only new events: a frame is too short to revisit all of them.
      const events = verdicts.awaited ? [] : historyEventsFrom(recording.history, verdicts.sent);
      if (events.length === 0) return;
      const update: HistoryUpdate = { ...(verdicts.sent === 0 && { setup: state.setup }), events };
      verdicts.awaited = worker.tell(update);
      if (verdicts.awaited) verdicts.sent += events.length;
    }, updateMs);
    return () => {
      clearInterval(timer);
      worker.end();
    };
  }, [recording, isLong]);
}

interface Listener {
  readonly hear: (verdicts: HistoryVerdicts) => void;
  /** The checker was replaced, so the history must be sent again from its start. */
  readonly rewind: () => void;
  /** Called if the check also fails when the page runs it instead of the worker. */
  readonly fail: (error: unknown) => void;
}

/** Starts the worker. `tell` returns false until it has loaded. If it fails in any way, the page does the checking. */
function startHistoryWorker(
  { lab }: PlayerState,
  { hear, rewind, fail }: Listener,
): { readonly tell: (update: HistoryUpdate) => boolean; readonly end: () => void } {
  let post: ((update: HistoryUpdate) => void) | undefined;
  let stop: (() => void) | undefined;
  let isEnded = false;
  const inPage = (): void => {
    stop?.();
    if (isEnded) return;
    const check = historyUpdateHandler(lab);
    post = (update) => void Promise.resolve(update).then(check).then(hear, fail);
    rewind();
  };
  const inWorker = (script: string): void => {
    if (isEnded) return;
    const running = startWorker(script, inPage);
    running.worker.addEventListener("message", ({ data }: MessageEvent<WorkerMessage<never, HistoryVerdicts>>) => {
      if (data.kind === "done") hear(data.result);
      else if (data.kind === "failed") inPage();
    });
    post = (update) => running.worker.postMessage(update);
    stop = running.stop;
  };
  loadWorkerSource(lab.id).then(inWorker).catch(inPage);
  return {
    tell: (update) => {
      post?.(update);
      return post !== undefined;
    },
    end: () => {
      isEnded = true;
      stop?.();
    },
  };
}

/** Returns the index of the first state whose history has `count` events. */
function stateAfter({ worlds }: Recording, count: number): number {
  return bisect(0, worlds.length - 1, (at) => eventCount(worlds[at]?.history ?? emptyHistory) >= count);
}
