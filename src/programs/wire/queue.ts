// Runs asynchronous tasks one at a time, in the order in which they were added.
import pLimit from "p-limit";
import { getOrInsert } from "#base/maps";
import { ignoring } from "./failures";

export class Queue {
  readonly #limit = pLimit(1);

  /**
   * Returns the task's own result. A failure is also logged, so the caller need not wait, and later tasks still run.
   * The next task may start before the caller resumes. A task must not wait for its own queue.
   */
  run<T>(task: () => T | PromiseLike<T>): Promise<T> {
    const result = this.#limit(task);
    result.catch(ignoring("the caller gets the error, and the queue continues"));
    return result;
  }

  /** Resolves once every task that has been added so far has ended. Never rejects. */
  settled(): Promise<void> {
    return this.#limit(() => {});
  }
}

/** A `Queue` for each key. Tasks with different keys run concurrently. */
export class KeyedQueue {
  readonly #queues = new Map<string, Queue>();

  run<T>(key: string, task: () => T | PromiseLike<T>): Promise<T> {
    return getOrInsert(this.#queues, key, () => new Queue()).run(task);
  }
}
