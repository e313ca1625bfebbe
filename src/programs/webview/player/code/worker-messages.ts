// The progress and result messages of a long computation, and the loops that send them from a worker or a page.
import { errorMessage } from "#base/errors";

export type WorkerMessage<P, R> =
  | { readonly kind: "progress"; readonly progress: P }
  | { readonly kind: "done"; readonly result: R }
  | { readonly kind: "failed"; readonly why: string };

/** Starts a computation that yields progress and returns its result. */
export type WorkHandler<Q, P, R> = (question: Q) => Generator<P, R, void>;

/** Runs `work`, turning an exception into a "failed" message. */
function catchAsFailure<P, R>(work: () => WorkerMessage<P, R>): WorkerMessage<P, R> {
  try {
    return work();
  } catch (error) {
    return { kind: "failed", why: errorMessage(error) };
  }
}

/** The interval between progress messages, in milliseconds. */
const progressIntervalMs = 100;

/**
 * Serves requests in a worker, posting progress and then the result. The page starts and terminates the worker.
 * `isUrgent` selects progress values to post immediately, the first time that one occurs in a request.
 */
export function serveWork<Q, P, R>(begin: WorkHandler<Q, P, R>, isUrgent?: (progress: P) => boolean): void {
  const post: (message: WorkerMessage<P, R>) => void = postMessage;
  addEventListener("message", ({ data }: MessageEvent<Q>) =>
    post(
      catchAsFailure(() => {
        const work = begin(data);
        let lastPostedAt = performance.now();
        let wasUrgent = false;
        for (;;) {
          const step = work.next();
          if (step.done) return { kind: "done", result: step.value };
          const isDue: boolean = !wasUrgent && isUrgent?.(step.value) === true;
          if (!isDue && performance.now() - lastPostedAt < progressIntervalMs) continue;
          wasUrgent ||= isDue;
          lastPostedAt = performance.now();
          post({ kind: "progress", progress: step.value });
        }
      }),
    ),
  );
}

/** The duration of a slice in milliseconds, short enough that frames are barely delayed. */
const sliceMs = 12;

/** Runs a computation in the page, in time slices that each end with a message. Returns a function that cancels it. */
export function runInSlices<P, R>(
  begin: () => Generator<P, R, void>,
  hear: (message: WorkerMessage<P, R>) => void,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const slice = (work: Generator<P, R, void>): WorkerMessage<P, R> => {
    const until = performance.now() + sliceMs;
    for (;;) {
      const step = work.next();
      if (step.done) return { kind: "done", result: step.value };
      if (performance.now() < until) continue;
      timer = setTimeout(() => hear(catchAsFailure(() => slice(work))));
      return { kind: "progress", progress: step.value };
    }
  };
  timer = setTimeout(() => hear(catchAsFailure(() => slice(begin()))));
  return () => clearTimeout(timer);
}
