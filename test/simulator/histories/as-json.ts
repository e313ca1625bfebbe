// Writes a history as JSON.
import type { History } from "#simulator/histories/history";

/** Serialises a history in the format that `parseJsonHistory` accepts. */
export const serializeHistory = (history: History): string =>
  `{"operations": [\n${history.map((operation) => `  ${JSON.stringify(operation)}`).join(",\n")}\n]}\n`;
