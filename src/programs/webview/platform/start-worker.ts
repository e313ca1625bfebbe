// The only place that creates workers, so that none can fail unnoticed.

export interface RunningWorker {
  readonly worker: Worker;
  readonly stop: () => void;
}

/**
 * Runs `script` in a worker, and throws if the browser refuses to create one. Calls `onError` if the script fails to
 * start or throws an uncaught error.
 */
export function startWorker(script: string, onError: (message: string) => void): RunningWorker {
  // A webview's worker must be a single script, loaded from a blob URL.
  const url = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
  const worker = new Worker(url);
  // An event for a script that could not be loaded has no message.
  worker.addEventListener("error", ({ message }) => onError(message || "The worker could not be started."));
  const stop = (): void => {
    worker.terminate();
    URL.revokeObjectURL(url);
  };
  return { worker, stop };
}
