// Merges a burst of requests for the same work.

/** Returns a function that runs `work` in a microtask, once for all of the calls made until then. */
export function batched(work: () => void): () => void {
  let isScheduled = false;
  return () => {
    if (isScheduled) return;
    isScheduled = true;
    queueMicrotask(() => {
      isScheduled = false;
      work();
    });
  };
}
