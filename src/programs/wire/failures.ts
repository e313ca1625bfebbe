// Leaves a trace of the failures that the code ignores on purpose.
import { errorMessage } from "#base/errors";

let log: ((line: string) => void) | undefined;

/** Sends the trace to the output channel in the host, and to the console in a page. */
export function traceIgnoredFailures(to: (line: string) => void): void {
  log = to;
}

/** Returns a rejection handler that logs why the failure does not matter, and continues with `fallback`. */
export function ignoring(reason: string): (error: unknown) => undefined;
export function ignoring<const T>(reason: string, fallback: T): (error: unknown) => T;
export function ignoring<T>(reason: string, fallback?: T): (error: unknown) => T | undefined {
  return (error) => {
    log?.(`Ignored, because ${reason}: ${errorMessage(error)}`);
    return fallback;
  };
}
