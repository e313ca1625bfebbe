// Finds what a parser could not take into account: fields that it does not know, and values that were shortened for
// display. Either could change any verdict, so each is returned as the reason why the history is undecided.
import { isObject } from "#base/json";
import type { JsonValue } from "../history";
import type { ParsedHistory, RecordedEvent } from "./events";
import { findField, normalizeFieldName } from "./json-fields";

/** Fields that only label an operation, say where or how it was sent, or repeat its times. */
const annotations: ReadonlySet<string> = new Set(
  [
    "id opid requestid index seq line about title description note notes comment debug metadata $schema",
    "node server host replica endpoint latency duration elapsed subvia pollms",
  ].flatMap((names) => names.split(" ")),
);

/** The names under which an operation may give its register or key. */
export const keyFields = ["object", "key", "register"];
export const errorFields = ["error", "err", "exception"];

export const isBlank = (value: unknown): boolean => value === undefined || value === null || value === "";

const describeField = (name: string, line: number | undefined): string =>
  `${line === undefined ? "The" : `Line ${line}: the`} field “${name}” is not understood, and could change the verdict. Rename it, or remove it if it does not matter.`;

/** Describes the first field of `data` that is neither `known` nor an annotation. */
export function findUnknownField(data: unknown, known: readonly string[], line?: number): string | undefined {
  if (!isObject(data)) return undefined;
  const name = Object.keys(data).find(
    (each) => !known.includes(each) && !isBlank(data[each]) && !annotations.has(normalizeFieldName(each)),
  );
  return name === undefined ? undefined : describeField(name, line);
}

/** Describes an `id` that is among the `seen` ones, and so may name a register instead of an operation, or adds it. */
export function findRepeatedId(data: unknown, seen: Set<string>, line: number): string | undefined {
  const id = findField(data, "id");
  if (isBlank(id)) return undefined;
  const key = JSON.stringify(id);
  if (seen.has(key)) return describeField("id", line);
  seen.add(key);
  return undefined;
}

const failureName = /err|exception|fail|time(?:d)?out|unknown|indeterminate|abort|cancel/;

function mayReportFailure(field: string, value: unknown): boolean {
  const name = normalizeFieldName(field).replace(/\?$/, "");
  if (failureName.test(name)) return Boolean(value);
  return (
    /^(?:ok|success|status|outcome)$/.test(name) &&
    !isBlank(value) &&
    !/^:?(?:true|ok|success|200)$/i.test(String(value))
  );
}

/**
 * Judges the fields of a Jepsen event other than its standard ones. Those of a failure only explain it. Jepsen numbers
 * its own events, and its clients annotate their responses freely, so a numbered response is doubted only for a field
 * that may report a failure. `seenIds` holds the ids of the earlier invocations.
 */
export function findUnknownEventField(
  { type, line }: Pick<RecordedEvent, "type" | "line">,
  extra: Readonly<Record<string, unknown>>,
  isNumbered: boolean,
  seenIds: Set<string>,
): string | undefined {
  if (type === "fail" || type === "info") return undefined;
  const error = errorFields.find((name) => extra[name]);
  if (error !== undefined) return describeErrorInSuccess(error, line);
  if (type === "invoke") return findUnknownField(extra, errorFields, line) ?? findRepeatedId(extra, seenIds, line);
  if (!isNumbered) return findUnknownField(extra, errorFields, line);
  const failure = Object.keys(extra).find((name) => mayReportFailure(name, extra[name]));
  return failure === undefined ? undefined : describeErrorInSuccess(failure, line);
}

export const describeErrorInSuccess = (field: string, line: number): string =>
  `Line ${line}: the operation is marked as a success, but has the field “${field}”. Mark it as fail or info, or remove the field.`;

const ellipsis = /\.\.\.|…/;

/** Whether a list has an ellipsis in place of some elements, perhaps joined to a number as in `[1 2...]`. */
const hasGap = (value: JsonValue | undefined): boolean =>
  Array.isArray(value) &&
  value.some((item: JsonValue) => (typeof item === "string" ? /^[\d-]*(?:\.{3,}|…)\d*$/.test(item) : hasGap(item)));

/** Describes the first value that was shortened. An ellipsis within a text is real if the clients wrote some. */
export function findShortenedValue({ history, lines }: ParsedHistory, text: string): string | undefined {
  if (!ellipsis.test(text)) return undefined;
  const hasEllipsis = (value: JsonValue | undefined): boolean => ellipsis.test(JSON.stringify(value ?? null));
  const isWritten = history.some(({ input }) => hasEllipsis(input));
  const index = history.findIndex(
    ({ input, output }) => hasGap(input) || hasGap(output) || (!isWritten && hasEllipsis(output)),
  );
  return index < 0
    ? undefined
    : `Line ${lines[index] ?? 1}: a value was shortened with “...”, and what is missing could change the verdict. Use the full value.`;
}
