// Parses Jepsen and Knossos histories in EDN: maps such as {:process 0, :type :invoke, :f :write, :value 3}, in
// sequence or in a vector. A key is given as :key, as a tagged pair, or as a plain pair (see interpret.ts).
import { forEachEdnValue, type Edn, type EdnMap, ednToValue } from "./edn";
import { type ParseResult, type RecordedEvent } from "./events";
import { interpretEvents } from "./interpret";
import { keyName, type JsonValue } from "../history";
import { isTransaction } from "./keys";
import { findUnknownEventField } from "./omissions";

export function parseEdnHistory(text: string): ParseResult {
  const events: RecordedEvent[] = [];
  // Intern the names, because millions of events share a few processes and operations.
  const nameProcess = memoize(processName);
  const nameOperation = memoize((form) => nameOf(form) ?? "");
  const ids = new Set<string>();
  const problem = forEachEdnValue(text, (form, line) => {
    const event = parseEvent(form, line, nameProcess, nameOperation, ids);
    if (typeof event === "string") return event;
    events.push(event);
    return undefined;
  });
  return problem ?? interpretEvents(events);
}

/** Memoises `name` for scalar values. */
function memoize(name: (form: Edn) => string): (form: Edn) => string {
  const names = new Map<Edn, string>();
  return (form) => {
    const cached = names.get(form);
    if (cached !== undefined) return cached;
    const computed = name(form);
    if (typeof form !== "object") names.set(form, computed);
    return computed;
  };
}

const processName = (form: Edn): string => keyName(ednToValue(form));

export const parseEventType = (name: string | undefined): RecordedEvent["type"] | undefined =>
  name === "invoke" || name === "ok" || name === "fail" || name === "info" ? name : undefined;

type NameOfForm = (form: Edn) => string;

function parseEvent(
  form: Edn,
  line: number,
  nameProcess: NameOfForm,
  nameOperation: NameOfForm,
  seenIds: Set<string>,
): RecordedEvent | string {
  const map = asMap(form);
  if (map === undefined) return "Every operation must be a map.";
  let process: Edn | undefined;
  let type: Edn | undefined;
  let f: Edn | undefined;
  let key: Edn | undefined;
  let value: Edn | undefined;
  let time: Edn | undefined;
  let final: Edn | undefined;
  let isNumbered = false;
  let extra: Record<string, Edn> | undefined;
  for (let at = 0; at < map.keys.length; at++) {
    const field = map.values[at] as Edn;
    switch (map.keys[at]) {
      case ":process":
        process = field;
        break;
      case ":type":
        type = field;
        break;
      case ":f":
        f = field;
        break;
      case ":key":
      case ":object":
      case ":register":
        if (key !== undefined) (extra ??= {})[String(nameOf(map.keys[at]))] = field;
        key ??= field;
        break;
      case ":value":
        value = field;
        break;
      case ":time":
        time = field;
        break;
      case ":final?":
        final = field;
        break;
      case ":index":
        isNumbered = true;
        break;
      default:
        (extra ??= {})[String(nameOf(map.keys[at]))] = field;
    }
  }
  const eventType = parseEventType(nameOf(type));
  if (eventType === undefined && map.keys.includes(":valid?"))
    return "These are a test's results, not its history, which is in history.edn.";
  if (eventType === undefined)
    return `The :type of an operation is :invoke, :ok, :fail or :info, not ${nameOf(type) ?? "nothing"}.`;
  // Transaction lists in papers omit :process and :f.
  const isBare = process === undefined && Array.isArray(value) && (f === undefined || isTransaction(ednToValue(value)));
  if (!isBare && (process === undefined || process === null)) return "An operation has no :process.";
  const entry = splitKey(key, value ?? null, map.hasNestedForms);
  return {
    line,
    process: process === undefined ? "" : nameProcess(process),
    hasName: typeof process === "string",
    type: eventType,
    f: f === undefined ? "" : nameOperation(f),
    key: entry.key,
    value: entry.value,
    time: typeof time === "number" ? time : undefined,
    isFinal: final === true,
    omission: extra && findUnknownEventField({ type: eventType, line }, extra, isNumbered, seenIds),
  };
}

/**
 * Unwraps a tagged tuple such as `#jepsen.independent/tuple [key value]`. An untagged vector is left alone, because it
 * may be the arguments of a compare-and-set.
 */
function splitKey(
  key: Edn | undefined,
  value: Edn,
  hasNestedForms: boolean,
): { key: JsonValue | undefined; value: JsonValue } {
  if (!hasNestedForms)
    return { key: key === null ? undefined : (key as JsonValue | undefined), value: value as JsonValue };
  if (
    value !== null &&
    typeof value === "object" &&
    "type" in value &&
    value.type === "tagged" &&
    /tuple/i.test(value.tag)
  ) {
    const pair = ednToValue(value.value);
    if (Array.isArray(pair) && pair.length === 2) return { key: pair[0] as JsonValue, value: pair[1] as JsonValue };
  }
  return { key: key === undefined || key === null ? undefined : ednToValue(key), value: ednToValue(value) };
}

const asMap = (form: Edn): EdnMap | undefined => {
  if (form === null || typeof form !== "object" || !("type" in form)) return undefined;
  return form.type === "tagged" ? asMap(form.value) : form;
};

/** Returns a keyword without its colon. */
const nameOf = (form: Edn | undefined): string | undefined =>
  typeof form !== "string" ? undefined : form.startsWith(":") ? form.slice(1) : form;
