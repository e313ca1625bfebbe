// Parses Jepsen and Maelstrom logs, with lines such as `INFO jepsen.util - 0 :invoke :write 3` (jepsen.print in newer
// versions), or without the prefix, as in history.txt. Other lines are skipped.
import { parseFirstEdnValue, ednToValue } from "./edn";
import { type ParseResult, type RecordedEvent, errorAtLine, withOmission } from "./events";
import type { JsonValue } from "../history";
import { interpretEvents } from "./interpret";
import { parseEventType } from "./parse-edn";

const prefixedLine = /jepsen\.(?:util|print)(?:\s*[-:])?\s+(:?[\w-]+)\s+:([\w-]+)\s+:(\S+)\s*([^]*)$/;
/** An operation line without the logger's prefix. It may start with a line number, as in pasted text. */
const bareLine = /^(?:\s*\d+[\t:.|]?\s+(?=:?[\w-]+\s+:))?(:?[\w-]+)\s+:(invoke|ok|fail|info)\s+:(\S+)\s*([^]*)$/;
const timestamp = /(\d{4})-(\d\d)-(\d\d)[ T](\d\d):(\d\d):(\d\d)[,.](\d{3})/;
const gap = /^\s*[[(]?(?:\.{3,}|…)[\])]?$/;
const lineMax = 1_000_000;

/** Whether the text contains an operation line. */
export const isJepsenLog = (text: string): boolean =>
  /jepsen\.(?:util|print)(?:\s*[-:])?\s+:?[\w-]+\s+:\w/.test(text) ||
  /^(?:\s*\d+[\t:.|]?\s+(?=:?[\w-]+\s+:))?:?[\w-]+\s+:(?:invoke|ok|fail|info)\s+:/m.test(text);

export function parseJepsenLog(text: string): ParseResult {
  const events: RecordedEvent[] = [];
  let line = 0;
  let omission: string | undefined;
  let gapLine: number | undefined;
  for (let from = 0; from <= text.length;) {
    const next = text.indexOf("\n", from);
    const to = next < 0 ? text.length : next;
    const content = text.slice(from, Math.min(to, from + lineMax)).trimEnd();
    const match = prefixedLine.exec(content) ?? bareLine.exec(content);
    from = to + 1;
    line++;
    if (match === null) {
      if (events.length > 0 && gap.test(content)) gapLine ??= line;
      continue;
    }
    if (gapLine !== undefined)
      omission ??= `Line ${gapLine}: operations were left out here, and could change the verdict. Use the whole log.`;
    const event = parseEvent(match, line, parseTimestamp(content.slice(0, match.index)));
    if (typeof event === "string") return errorAtLine(line, event);
    events.push(event);
  }
  return withOmission(interpretEvents(events), omission);
}

/** Parses a timestamp into milliseconds, treating every month as 31 days, which is enough for ordering. */
function parseTimestamp(prefix: string): number | undefined {
  const match = timestamp.exec(prefix);
  if (match === null) return undefined;
  const [year, month, day, hour, minute, second, ms] = match.slice(1).map(Number) as [
    number,
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  return (((((year * 12 + month) * 31 + day) * 24 + hour) * 60 + minute) * 60 + second) * 1_000 + ms;
}

function parseEvent(match: RegExpExecArray, line: number, time: number | undefined): RecordedEvent | string {
  const process = match[1] ?? "";
  const type = match[2] ?? "";
  const f = match[3] ?? "";
  const rest = match[4] ?? "";
  const eventType = parseEventType(type);
  const hasName = !/^\d+$/.test(process);
  if (eventType === undefined) return `:${type} is none of :invoke, :ok, :fail and :info.`;
  // For "info" and "fail", the rest of the line is an error message.
  const value = eventType === "info" || eventType === "fail" ? null : parseValue(rest);
  if (value === undefined && !hasName)
    return `${JSON.stringify(rest.trim().slice(0, 40))} is not what a ${f} can have.`;
  return { line, process, hasName, type: eventType, f, key: undefined, value: value ?? null, time };
}

const nilOrInteger = /^(nil|-?\d{1,15})(?:\s|$)/;

/** Parses an argument or result. A bare word is rejected, because it is probably the start of a message. */
function parseValue(rest: string): JsonValue | undefined {
  const match = nilOrInteger.exec(rest);
  if (match) return match[1] === "nil" ? null : Number(match[1]);
  if (rest === "") return null;
  const first = parseFirstEdnValue(rest);
  // An integer above 2^53 is parsed as a string, but is still a value.
  const isWord = first !== undefined && typeof first.value === "string" && !/^([":]|-?\d+N?(\s|$))/.test(rest);
  return first === undefined || isWord ? undefined : ednToValue(first.value);
}
