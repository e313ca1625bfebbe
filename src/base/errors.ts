// Describes thrown values.

export const errorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Returns the message with its stack, for a log. */
export function errorTrace(error: unknown): string {
  const message = errorMessage(error);
  const stack = error instanceof Error ? (error.stack ?? "") : "";
  // Only V8 starts a stack with the message.
  return stack.includes(message) ? stack : `${message}\n${stack}`.trim();
}
