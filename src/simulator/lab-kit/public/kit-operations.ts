// Queries on clients' operations, for explaining counterexamples. They are documented in `contract-node.ts`.
import { checkHistory } from "#simulator/histories/check-model";
import type { History } from "#simulator/histories/history";
import type { ConsistencyModel, Operation, Value } from "../contract/contract";

export function operationValue({ kind, input, output }: Operation): Value | undefined {
  if (kind === "read") return output;
  if (kind !== "cas") return input;
  return output === false ? undefined : (input as readonly Value[])[1];
}

export function findStaleRead(
  operations: readonly Operation[],
  matches: (read: Operation, newer: Operation) => boolean = () => true,
): { readonly read: Operation; readonly newer: Operation } | undefined {
  const writtenAt = (value: Value | undefined): number =>
    operations.find((one) => one.kind !== "read" && operationValue(one) === value)?.invoked ?? -1;
  for (const read of operations) {
    if (read.kind !== "read" || read.returned === undefined) continue;
    const newer = operations.findLast(
      (one) =>
        (one.returned ?? Infinity) < read.invoked &&
        typeof operationValue(one) === "string" &&
        operationValue(one) !== read.output &&
        writtenAt(operationValue(one)) > writtenAt(read.output) &&
        matches(read, one),
    );
    if (newer) return { read, newer };
  }
  return undefined;
}

export function findAnomaly(operations: readonly Operation[], model: ConsistencyModel): readonly Operation[] {
  const verdict = checkHistory(operations as History, model);
  return verdict.type === "violated" ? (verdict.anomaly?.operations ?? []).flatMap((at) => operations[at] ?? []) : [];
}
