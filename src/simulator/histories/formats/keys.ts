// Finds the key in a recorded value. Tests of independent objects record `[key value]`, with or without a tag.
import { type OperationKind, parseMicroOperation, type JsonValue } from "../history";
import type { RecordedEvent } from "./events";

/** Returns the fields of a JSON object, or of an EDN map that was read as pairs with keyword keys. */
export function asRecord(value: JsonValue): Readonly<Record<string, JsonValue>> | undefined {
  if (value === null || typeof value !== "object") return undefined;
  if (!Array.isArray(value)) return value as Readonly<Record<string, JsonValue>>;
  const pairs = value as readonly JsonValue[];
  const isMap =
    pairs.length > 0 &&
    pairs.every(
      (item) => Array.isArray(item) && item.length === 2 && typeof item[0] === "string" && item[0].startsWith(":"),
    );
  return isMap
    ? Object.fromEntries(
        (pairs as readonly (readonly [string, JsonValue])[]).map(([name, fieldValue]) => [name.slice(1), fieldValue]),
      )
    : undefined;
}

export const isTransaction = (value: JsonValue): boolean =>
  Array.isArray(value) && value.length > 0 && value.every((item: JsonValue) => parseMicroOperation(item) !== undefined);

/**
 * Whether every invocation's value is a [key, value] pair. Reads then have a pair too, and a compare-and-set has a key
 * followed by two values or by a pair.
 */
export function hasKeyedValues(
  events: readonly RecordedEvent[],
  kindOf: (event: RecordedEvent) => OperationKind | undefined,
): boolean {
  let hasEvidence = false;
  for (const event of events) {
    const { type, key, value } = event;
    if (type !== "invoke") continue;
    const kind = kindOf(event);
    if (key !== undefined || !Array.isArray(value) || isTransaction(value) || asRecord(value) !== undefined)
      return false;
    const [, second = null] = value as readonly JsonValue[];
    const isCas = kind === "cas";
    if (isCas && value.length === 2 && !(Array.isArray(second) && second.length === 2)) return false;
    if (value.length !== 2 && !(isCas && value.length === 3)) return false;
    hasEvidence ||=
      isCas || kind === "read" || isTransaction(second) || (kind === "transfer" && asRecord(second) !== undefined);
  }
  return hasEvidence;
}

/** Returns an event's value without its key. */
export const eventValue = ({ value }: RecordedEvent, keyed: boolean): JsonValue =>
  !keyed || !Array.isArray(value) ? value : ((value.length === 2 ? value[1] : value.slice(1)) as JsonValue);

export const eventKey = ({ key, value }: RecordedEvent, keyed: boolean): JsonValue | undefined =>
  keyed && Array.isArray(value) ? (value[0] as JsonValue) : key;
