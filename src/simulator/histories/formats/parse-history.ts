// Detects a history's format from its content and parses it.
import type { Operation } from "../history";
import { guessInitialValues } from "../initial-values";
import { type ParsedHistory, unknownFormat, errorAtLine, withOmission } from "./events";
import { findMalformedTransaction } from "./malformed-transactions";
import { findShortenedValue } from "./omissions";
import { parseEdnHistory } from "./parse-edn";
import { parseJsonHistory } from "./parse-json";
import { isJepsenLog, parseJepsenLog } from "./parse-log";
import { transactionsInReport } from "./quoted-transactions";
import { withWritesAsCompareAndSets } from "./write-results";

type Format = "edn" | "json" | "log";
export type ParseHistoryResult =
  | (ParsedHistory & { readonly format: Format })
  | { readonly problem: string; readonly line?: number };

const parsers = { edn: parseEdnHistory, json: parseJsonHistory, log: parseJepsenLog } as const;

export function parseHistory(text: string): ParseHistoryResult {
  const normalized = normalizeLines(text.startsWith("\uFEFF") ? text.slice(1) : text);
  if (normalized.trim() === "") return { problem: "This file is empty." };
  if (
    normalized.startsWith("\u001F\uFFFD") ||
    normalized.startsWith("PK\u0003\u0004") ||
    normalized.startsWith("\u001F\u008B")
  )
    return { problem: "This file is compressed. Unpack it first." };
  if (normalized.includes("\0"))
    return { problem: "This is not a text file. A history is an EDN or JSON file or a Jepsen log." };
  const report = transactionsInReport(normalized);
  const format = report === undefined ? detectFormat(normalized) : "edn";
  if (format === undefined) return unknownFormat;
  const parsed = parsers[format](report ?? normalized);
  if ("problem" in parsed) return parsed;
  const damaged = normalized.includes("\uFFFD") ? parsed.history.findIndex(hasLostCharacter) : -1;
  if (damaged >= 0) return errorAtLine(parsed.lines[damaged] ?? 1, lostCharacter);
  const guess = parsed.origin === undefined && !parsed.lacksCalls && guessInitialValues(parsed.history);
  const whole = withOmission({ ...parsed, ...guess }, findShortenedValue(parsed, normalized));
  return findMalformedTransaction(parsed) ?? { ...withWritesAsCompareAndSets(whole), format };
}

const hasLostCharacter = (operation: Operation): boolean => JSON.stringify(operation).includes("\uFFFD");
const lostCharacter =
  "A character was lost in a change of encoding (\uFFFD), so different values may look equal. Record the history again as UTF-8.";

/** Normalises line endings and removes a surrounding Markdown code fence, preserving line numbers. */
function normalizeLines(text: string): string {
  const lines = text.includes("\r") ? text.replaceAll(/\r\n?/g, "\n") : text;
  return /^\s*(?:```|~~~)/.test(lines) ? lines.replaceAll(/^[ \t]*(?:```|~~~).*$/gm, "") : lines;
}

/**
 * Tells JSON from EDN by the opening characters. An EDN map starts with a :keyword, and may follow a tag or a comment.
 */
function detectFormat(text: string): Format | undefined {
  // Skip the search for log lines if the text starts with a map, because it takes longer than parsing.
  if (!/^[\s,]*(?:[[(]\s*)?\{/.test(text) && isJepsenLog(text)) return "log";
  if (/^\s*(?:\{\s*["}]|\[[\s[]*(?:\{\s*["}]|[\]"\dtfn-]|$))/.test(text)) return "json";
  return /^[\s,]*(?:;|#|[[({])/.test(text) ? "edn" : undefined;
}
