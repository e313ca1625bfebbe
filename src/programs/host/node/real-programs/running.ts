/** A handle on a short-lived external program. */
export interface RunningProgram<Result> {
  /** The result. Rejects with a user-facing message on failure, timeout or cancellation. */
  readonly result: Promise<Result>;
  stop(): void;
}
