// Parses JSON without rounding 64-bit ids to doubles, which would make different ids equal.
import { parseJson } from "#base/json";

/** A string, with its value if it names a numeric field; or a number. */
const token = /("[^"\\]*(?:\\.[^"\\]*)*")(?:(\s*:\s*)(-?\d[\d.eE+-]*))?|-?\d[\d.eE+-]*/g;
/** These fields must stay numbers. Rounding a timestamp can create a tie, but never reverses an order. */
const orderedField = /^"(?:invoked|returned|time|call|return|(?:start|end)[_-]?(?:time)?|begin|finish|version)"$/i;

const exact = (number: string): string =>
  /^-?\d+$/.test(number) && !Number.isSafeInteger(Number(number)) ? `"${number}"` : number;

/** Like `parseJson`, but integers beyond 2^53 become strings, as they do in EDN. */
export function parseExactJson(text: string, fallback?: unknown): unknown {
  if (!/\d{16}/.test(text)) return parseJson(text, fallback);
  const quoted = text.replaceAll(token, (match, name?: string, colon?: string, number?: string) => {
    if (name === undefined) return exact(match);
    return number === undefined || orderedField.test(name) ? match : `${name}${colon}${exact(number)}`;
  });
  return parseJson(quoted, fallback);
}
