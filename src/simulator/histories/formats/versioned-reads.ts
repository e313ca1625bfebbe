// Handles reads that return a version, timestamp or revision together with the value.
import type { History, Operation, JsonValue } from "../history";
import { valueKey } from "../specification";
import { valueWritten } from "../models/sources";
import { asRecord } from "./keys";

const valueNames = ["value", "val", "v"];

/** Strips the versions if every read is structured and no write is. */
export function withoutVersions(history: History): { readonly history: History; readonly caveat?: string } {
  const rulesOutVersions = ({ kind, status, output = null }: Operation): boolean =>
    kind === "read" ? status === "ok" && output !== null && !isStructure(output) : kind !== "write" && kind !== "cas";
  if (history.some(rulesOutVersions)) return { history };
  const values = history.map(valueWritten).filter((value) => value !== undefined && value !== null);
  if (values.some(isStructure)) return { history };
  const reads = history.flatMap(({ kind, status, output = null }) =>
    kind === "read" && status === "ok" && output !== null ? [output] : [],
  );
  if (reads.length === 0 || !reads.every(isStructure)) return { history };
  const writtenKeys = new Set(values.map((value) => valueKey(value ?? null)));
  const accessor = candidateAccessors(reads).find((candidate) =>
    reads.some((read) => writtenKeys.has(valueKey(candidate(read) ?? null))),
  );
  if (accessor === undefined) return { history };
  return {
    history: history.map((operation): Operation =>
      operation.kind === "read" && operation.status === "ok"
        ? { ...operation, output: accessor(operation.output ?? null) ?? null }
        : operation,
    ),
    caveat: "The reads return a version or a timestamp with each value. Only the values were checked.",
  };
}

const isStructure = (value: JsonValue | undefined): boolean => typeof value === "object" && value !== null;

type Accessor = (read: JsonValue) => JsonValue | undefined;

/** Returns the candidate accessors for the value: a named field of a map, or either half of a pair. */
export function candidateAccessors(reads: readonly JsonValue[]): readonly Accessor[] {
  if (reads.every((read) => asRecord(read) !== undefined)) {
    const name = valueNames.find((field) => reads.every((read) => asRecord(read)?.[field] !== undefined));
    return name === undefined ? [] : [(read) => asRecord(read)?.[name]];
  }
  const isPair = (read: JsonValue): boolean => Array.isArray(read) && read.length === 2;
  const at =
    (position: number): Accessor =>
    (read) =>
      Array.isArray(read) ? (read[position] as JsonValue) : undefined;
  return reads.every(isPair) ? [at(1), at(0)] : [];
}
