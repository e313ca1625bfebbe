// Explains an impossible read in plain terms: which write produced the value, what overwrote it, and why nothing could
// restore it. Once an operation has certainly left another value, the object can only hold that value or one that the
// concurrent operations produce from it. A read of anything else is invalid, whatever happened earlier.
import type { StaleReadGap } from "../verdict";
import { formatTime, type History, type Operation, responseTime, type JsonValue } from "../history";
import { valueRead, valueWritten } from "../models/sources";
import { valueKey } from "../specification";

/** Limits on the candidate overwriters to try, latest first, and on the total number of operations visited. */
const candidatesMax = 200;
const workMax = 100_000;

/**
 * Explains why the read `blocked` is stale, or returns undefined if no simple explanation exists. `indices` holds the
 * object's operations that were invoked before `blocked` returned, in invocation order. The argument uses the
 * `preferred` operations if it can.
 */
export function findStaleReadGap(
  history: History,
  indices: readonly number[],
  blocked: number,
  preferred: readonly number[] = [],
): StaleReadGap | undefined {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const value = valueRead(operationAt(blocked));
  if (value === undefined) return undefined;
  const until = responseTime(operationAt(blocked));
  if (indices.some((index) => operationAt(index).kind === "append"))
    return findMissingAppend(history, indices, blocked, value);
  const overwriter = findOverwriter({ history, indices, work: { left: workMax } }, blocked, 2, preferred);
  if (overwriter === undefined) return undefined;
  const key = valueKey(value);
  const writes = indices.filter(
    (index) =>
      index !== blocked &&
      valueWritten(operationAt(index)) !== undefined &&
      valueKey(valueWritten(operationAt(index)) ?? null) === key,
  );
  const explanation = describeGap(history, { value, writes, overwriter, blocked });
  return {
    writes: writes.filter((write) => explanation.operations.includes(write)),
    replacedBy: overwriter.index,
    from: operationAt(overwriter.index).invoked,
    until,
    ...explanation,
  };
}

interface GapSearch {
  readonly history: History;
  readonly indices: readonly number[];
  readonly work: { left: number };
}

/**
 * An operation after which the value read can never reappear. `earlierWrites` maps each concurrent write that is known
 * to precede it to the read that proves this.
 */
interface Overwriter {
  readonly index: number;
  readonly earlierWrites: ReadonlyMap<number, number>;
}

/**
 * Finds an `Overwriter` for the read `blocked`. `depth` limits the recursion that proves that a concurrent write came
 * earlier.
 */
function findOverwriter(
  { history, indices, work }: GapSearch,
  blocked: number,
  depth: number,
  preferred: readonly number[] = [],
): Overwriter | undefined {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const key = valueKey(valueRead(operationAt(blocked)) ?? null);
  const candidates = [...indices, ...preferred]
    .filter((index) => responseTime(operationAt(index)) < operationAt(blocked).invoked)
    .toReversed()
    .slice(0, candidatesMax);
  for (const overwriter of candidates) {
    work.left -= indices.length;
    if (work.left < 0) return undefined;
    const valueAfter = valueWritten(operationAt(overwriter)) ?? valueRead(operationAt(overwriter));
    if (valueAfter === undefined || valueKey(valueAfter) === key) continue;
    const concurrent = indices.filter(
      (index) =>
        index !== overwriter &&
        index !== blocked &&
        responseTime(operationAt(index)) >= operationAt(overwriter).invoked &&
        operationAt(index).invoked <= responseTime(operationAt(blocked)),
    );
    const earlierWrites = new Map<number, number>();
    if (!producibleValues(history, concurrent, valueAfter).has(key)) return { index: overwriter, earlierWrites };
    if (depth === 0) continue;
    for (const write of concurrent) {
      const reader =
        valueWritten(operationAt(write)) === undefined
          ? undefined
          : findWitnessRead({ history, indices, work }, write, overwriter, depth - 1);
      if (reader !== undefined) earlierWrites.set(write, reader);
    }
    const canReturn = (restored?: number): boolean =>
      producibleValues(
        history,
        concurrent.filter((index) => index === restored || !earlierWrites.has(index)),
        valueAfter,
      ).has(key);
    if (canReturn()) continue;
    for (const write of earlierWrites.keys()) if (!canReturn(write)) earlierWrites.delete(write);
    return { index: overwriter, earlierWrites };
  }
  return undefined;
}

/**
 * Finds a read that proves that `write` took effect before `overwriter` was invoked, because no other write explains
 * its value.
 */
function findWitnessRead(
  { history, indices, work }: GapSearch,
  write: number,
  overwriter: number,
  depth: number,
): number | undefined {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const key = valueKey(valueWritten(operationAt(write)) ?? null);
  const others = indices.filter((index) => index !== write);
  return others.find((index) => {
    const value = valueRead(operationAt(index));
    if (
      value === undefined ||
      valueKey(value) !== key ||
      responseTime(operationAt(index)) >= operationAt(overwriter).invoked ||
      responseTime(operationAt(index)) < operationAt(write).invoked
    )
      return false;
    return findOverwriter({ history, indices: others, work }, index, depth) !== undefined;
  });
}

/** Returns the `valueKey` of every value that the `concurrent` operations can produce, starting from `first`. */
function producibleValues(history: History, concurrent: readonly number[], first: JsonValue): ReadonlySet<string> {
  const keys = new Set([valueKey(first)]);
  for (let size = 0; size !== keys.size;) {
    size = keys.size;
    for (const index of concurrent) {
      const operation = history[index] as Operation;
      const written = valueWritten(operation);
      if (written === undefined) continue;
      if (operation.kind === "write" || keys.has(valueKey((operation.input as readonly JsonValue[])[0] ?? null)))
        keys.add(valueKey(written));
    }
  }
  return keys;
}

interface GapEvidence {
  readonly value: JsonValue;
  readonly writes: readonly number[];
  readonly overwriter: Overwriter;
  readonly blocked: number;
}

function describeGap(
  history: History,
  { value, writes, overwriter: { index: overwriter, earlierWrites }, blocked }: GapEvidence,
): Pick<StaleReadGap, "says" | "operations"> {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const mentioned = new Set<number>();
  const mention = (index: number): string => {
    mentioned.add(index);
    return `operation ${index + 1}`;
  };
  const stale = JSON.stringify(value);
  const replacement = operationAt(overwriter);
  const isEarlier = (index: number): boolean =>
    responseTime(operationAt(index)) < replacement.invoked || earlierWrites.has(index);
  const earlier = writes.findLast(isEarlier);
  const concurrent = writes.findLast((index) => !isEarlier(index));
  const written = valueWritten(replacement);
  const newer = JSON.stringify(written === undefined ? valueRead(replacement) : written);
  const source = written === undefined ? `as ${mention(overwriter)} found` : mention(overwriter);
  const time = formatTime(responseTime(replacement));
  const origin = earlier === undefined ? `the initial value ${stale}` : `${stale} (${mention(earlier)})`;
  const change =
    earlier === undefined && concurrent !== undefined
      ? `the value was ${newer} (${source}) by time ${time}`
      : `${origin} had been replaced by ${newer} (${source}) by time ${time}`;
  const parts = [
    `Stale read: ${change}, but ${mention(blocked)}, which began at ${formatTime(operationAt(blocked).invoked)}, found ${stale}.`,
    ...[...earlierWrites].map(
      ([write, witness]) =>
        `The write of ${mention(write)} came earlier, because ${mention(witness)} had already seen it.`,
    ),
  ];
  if (concurrent !== undefined) {
    const expected = JSON.stringify((operationAt(concurrent).input as readonly JsonValue[])[0]);
    parts.push(`The compare-and-set of ${mention(concurrent)} writes ${stale}, but needs ${expected}, which was gone.`);
  }
  parts.push(
    `From the call of operation ${overwriter + 1} to the response of operation ${blocked + 1} nothing could have set ${stale} again.`,
  );
  return { says: parts.join(" "), operations: [...mentioned].sort((a, b) => a - b) };
}

/** Finds an acknowledged append that the read is missing, although no write could have erased it. */
function findMissingAppend(
  history: History,
  indices: readonly number[],
  blocked: number,
  value: JsonValue,
): StaleReadGap | undefined {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const until = responseTime(operationAt(blocked));
  const candidates = indices
    .filter((index) => responseTime(operationAt(index)) < operationAt(blocked).invoked)
    .toReversed()
    .slice(0, candidatesMax);
  const contains = (fragment: JsonValue): boolean =>
    typeof value === "string"
      ? typeof fragment !== "string" || value.includes(fragment)
      : Array.isArray(value)
        ? value.some((element: JsonValue) => valueKey(element) === valueKey(fragment))
        : value !== null;
  for (const append of candidates) {
    if (operationAt(append).kind !== "append" || contains(operationAt(append).input)) continue;
    const from = operationAt(append).invoked;
    const isErased = indices.some(
      (index) =>
        operationAt(index).kind !== "read" &&
        operationAt(index).kind !== "append" &&
        responseTime(operationAt(index)) >= from &&
        operationAt(index).invoked <= until,
    );
    if (isErased) continue;
    const says =
      `Stale read: operation ${append + 1} had appended ${JSON.stringify(operationAt(append).input)} by time ${formatTime(responseTime(operationAt(append)))}, ` +
      `but operation ${blocked + 1}, which began at ${formatTime(operationAt(blocked).invoked)}, did not find it. ` +
      `From the call of operation ${append + 1} to the response of operation ${blocked + 1} nothing could have replaced the whole value.`;
    return {
      writes: [append],
      replacedBy: append,
      from,
      until,
      says,
      operations: [append, blocked].sort((a, b) => a - b),
    };
  }
  return undefined;
}
