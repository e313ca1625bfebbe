// Runs a long computation in the simulation's worker, so that the page stays responsive. If no worker can be started,
// runs it in the page in time slices.
import { loadWorkHandler, loadWorkerSource } from "./lab-code";
import { type RunningWorker, startWorker } from "../../platform/start-worker";
import { runInSlices, type WorkerMessage, type WorkHandler } from "./worker-messages";

interface Work<Q, P, R> {
  /** The id of the simulation. */
  readonly lab: string;
  readonly question: Q;
  readonly hear: (message: WorkerMessage<P, R>) => void;
  /** Keeps the worker once it is done, so that the next request finds its code compiled and its caches full. */
  readonly reusesWorker?: boolean;
}

/** The single worker that is kept for reuse between requests. */
let idle: { readonly lab: string; readonly running: RunningWorker } | undefined;

/** Starts the work, and returns a function that cancels it immediately. */
export function runInWorker<Q, P, R>(work: Work<Q, P, R>): () => void {
  let end = (): void => undefined;
  let ended = false;
  const inPage = async (): Promise<void> => {
    try {
      const begin = (await loadWorkHandler(work.lab)) as WorkHandler<Q, P, R>;
      if (!ended) end = runInSlices(() => begin(work.question), work.hear);
    } catch (error) {
      if (!ended) work.hear({ kind: "failed", why: (error as Error).message });
    }
  };
  loadWorkerSource(work.lab)
    .then((script) => {
      if (!ended) end = inWorker(script, work, () => void inPage());
    })
    .catch(inPage);
  return () => {
    ended = true;
    end();
  };
}

function inWorker<Q, P, R>(script: string, work: Work<Q, P, R>, onStartFailure: () => void): () => void {
  const { lab, question, hear, reusesWorker = false } = work;
  const kept = reusesWorker && idle?.lab === lab ? idle.running : undefined;
  if (kept) idle = undefined;
  // The worker reports its own errors as messages, so an uncaught one means that it failed to start.
  const running =
    kept ??
    startWorker(script, () => {
      running.stop();
      onStartFailure();
    });
  let isDone = false;
  const listen = ({ data }: MessageEvent<WorkerMessage<P, R>>): void => {
    if (data.kind !== "progress") {
      isDone = true;
      running.worker.removeEventListener("message", listen);
      (reusesWorker ? idle?.running : running)?.stop();
      if (reusesWorker) idle = { lab, running };
    }
    hear(data);
  };
  running.worker.addEventListener("message", listen);
  running.worker.postMessage(question);
  return () => {
    running.worker.removeEventListener("message", listen);
    if (!isDone) running.stop();
  };
}
