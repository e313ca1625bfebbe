/**
 * Awaits the most recent asynchronous read. Reads can finish out of order, so if one is superseded, its callers wait
 * for the replacement.
 */
export async function awaitLatest<T>(reading: () => Promise<T> | undefined): Promise<T | undefined> {
  for (;;) {
    const awaited = reading();
    const result = await awaited;
    if (reading() === awaited) return result;
  }
}

/** Delivers the results of asynchronous reads, dropping any that is older than one already delivered. */
export class LatestOnlyDelivery {
  #lastRequested = 0;
  #lastDelivered = 0;
  #lastInvalidated = 0;

  /** Marks the pending reads as stale, because the receiver has learnt of a change that they may have missed. */
  invalidate(): void {
    this.#lastInvalidated = this.#lastRequested;
  }

  async deliver<T>(read: () => Promise<T>, deliver: (result: T) => void): Promise<void> {
    const sequence = ++this.#lastRequested;
    const result = await read();
    if (sequence < this.#lastDelivered) return;
    if (sequence <= this.#lastInvalidated)
      return sequence === this.#lastRequested ? this.deliver(read, deliver) : undefined;
    this.#lastDelivered = sequence;
    deliver(result);
  }
}
