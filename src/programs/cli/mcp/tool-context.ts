// Runs long work for an assistant, with progress notifications, cancellation and a time limit.
import type { ServerContext } from "@modelcontextprotocol/server";

const sliceMs = 50;
const reportIntervalMs = 1000;
/** The time limit of a tool. Assistants do not wait much longer than this. */
export const toolTimeoutSeconds = 60;

/** One call of a tool. All its searches share the deadline and the progress counter. */
export interface ToolContext {
  readonly signal: AbortSignal;
  /** On the clock of `performance.now()`. */
  readonly deadline: number;
  /** Throttled, so it can be called often. */
  reportProgress(message: string): Promise<void>;
}

export function toolContext({ mcpReq: { _meta: meta, notify, signal } }: ServerContext): ToolContext {
  const progressToken = meta?.progressToken;
  let lastReport = performance.now();
  // The protocol requires progress to increase with every notification.
  let progress = 0;
  return {
    signal,
    deadline: lastReport + toolTimeoutSeconds * 1000,
    async reportProgress(message) {
      if (progressToken === undefined || performance.now() - lastReport < reportIntervalMs) return;
      lastReport = performance.now();
      await notify({ method: "notifications/progress", params: { progressToken, progress: ++progress, message } });
    },
  };
}

/** Runs a generator in slices and returns its result. Throws at the call's deadline, or when it is cancelled. */
export async function runInSlices<P, T>(
  work: Generator<P, T, void>,
  { signal, deadline, reportProgress }: ToolContext,
  describeProgress: (progress: P) => string,
): Promise<T> {
  let sliceStart = -Infinity;
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
    const now = performance.now();
    if (now - sliceStart < sliceMs) continue;
    if (now > deadline) throw new Error("No result within a minute. Try smaller settings or fewer seeds.");
    await reportProgress(describeProgress(step.value));
    // Yield to the event loop, so that a cancellation can arrive.
    await new Promise((resolve) => setImmediate(resolve));
    if (signal.aborted) throw new Error("Cancelled.");
    sliceStart = performance.now();
  }
}
