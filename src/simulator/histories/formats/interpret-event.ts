// Interprets one recorded event according to the kind of its operation.
import { keyName, type OperationKind, parseMicroOperationKind, type JsonValue } from "../history";
import { type InterpretedEvent, type RecordedEvent } from "./events";
import { asRecord, eventValue, eventKey } from "./keys";
import { isDelete, parseLogStepKind } from "./operation-names";

/**
 * Extracts an event's object, value and metadata. `keyed` means that the recorded values include their keys, and
 * `versioned` that they are [version, value] pairs.
 */
export function interpretEvent(
  event: RecordedEvent,
  kind: OperationKind,
  { keyed, versioned }: { readonly keyed: boolean; readonly versioned: boolean },
): InterpretedEvent {
  const { f, isFinal } = event;
  const key = eventKey(event, keyed);
  const payload = eventValue(event, keyed);
  const object = key === undefined ? "" : keyName(key);
  // Fast path for plain reads and writes, of which there may be millions.
  if (!versioned && !isFinal && (kind === "read" || (kind === "write" && !isDelete(f))))
    return { kind, object, value: payload };
  const [version, versionedValue] = versioned && Array.isArray(payload) ? (payload as readonly JsonValue[]) : [];
  const value = versioned ? (versionedValue ?? null) : payload;
  return {
    kind,
    object,
    value: isDelete(f) ? null : normalizeValue(kind, key, value),
    ...(typeof version === "number" ? { version } : {}),
    ...(isFinal ? { final: true } : {}),
    ...(kind === "acquire" || kind === "release" ? extractOwnership(value) : {}),
  };
}

function normalizeValue(kind: OperationKind, key: JsonValue | undefined, value: JsonValue): JsonValue {
  switch (kind) {
    case "txn":
      return key === undefined ? value : prefixKeys(key, value);
    case "log":
      return Array.isArray(value) ? value.map(normalizeLogStep) : value;
    case "acquire":
    case "release":
      return null;
    default:
      return value;
  }
}

/** Extracts a lock's owner and fencing token, if the client recorded them. */
function extractOwnership(value: JsonValue): { readonly owner?: string; readonly token?: number } {
  const { client, owner = client, fence, token = fence } = asRecord(value) ?? {};
  return {
    ...(typeof owner === "string" || typeof owner === "number" ? { owner: String(owner) } : {}),
    ...(typeof token === "number" ? { token } : {}),
  };
}

/** Prefixes a transaction's keys with the key of its independent test, to keep tests apart. */
const prefixKeys = (key: JsonValue, value: JsonValue): JsonValue =>
  (Array.isArray(value) ? (value as readonly JsonValue[]) : []).map((step: JsonValue) => {
    const [f, argument = null, ...rest] = step as readonly JsonValue[];
    return [parseMicroOperationKind(f) ?? "r", [key, argument], ...rest];
  });

/**
 * Converts `[:send "9" [0 2]]` to `["send", "9", 2, 0]`, and `[:poll {"9" [[0 2]]}]` to `["poll", [["9", [[0, 2]]]]]`.
 */
function normalizeLogStep(step: JsonValue): JsonValue {
  const [name, argument = null, sent = null] = step as readonly JsonValue[];
  if (parseLogStepKind(name) === "poll") return argument === null ? ["poll"] : ["poll", toPollEntries(argument)];
  const hasOffset = Array.isArray(sent) && sent.length === 2 && (typeof sent[0] === "number" || sent[0] === null);
  const [offset, message] = hasOffset ? (sent as readonly JsonValue[]) : [null, sent];
  return offset === null || offset === undefined
    ? ["send", argument, message ?? null]
    : ["send", argument, message ?? null, offset];
}

const toPollEntries = (argument: JsonValue): JsonValue =>
  Array.isArray(argument) ? argument : Object.entries(argument as Readonly<Record<string, JsonValue>>);
