// Finds transactions that the checker could only check in part, which would make "holds" an empty claim.
import { formatTransaction, type JsonValue, type Operation, parseMicroOperation, stepsOf } from "../history";
import { areEqual } from "../replay/order";
import { errorAtLine, type ParsedHistory } from "./events";

export function findMalformedTransaction({
  history,
  lines,
}: ParsedHistory): ReturnType<typeof errorAtLine> | undefined {
  if (!history.some(({ kind }) => kind === "txn")) return undefined;
  for (const [index, operation] of history.entries()) {
    const defect = describeDefect(operation);
    if (defect !== undefined) return errorAtLine(lines[index] ?? 1, `Operation ${index + 1} ${defect}`);
  }
  return undefined;
}

function describeDefect(operation: Operation): string | undefined {
  const { kind, input, output, status } = operation;
  if (kind !== "txn") return `is a plain ${kind} among transactions. Record it as a transaction with one step.`;
  const steps = stepsOf(operation);
  const unknown = steps.find((step) => parseMicroOperation(step) === undefined);
  if (unknown !== undefined) return `has the step ${JSON.stringify(unknown)}, which is not a read, write or append.`;
  // Some clients choose the steps only while the transaction runs, and record no input.
  if (status !== "ok" || !Array.isArray(input) || input.length === 0) return undefined;
  if (input.length === steps.length && steps.every((step, at) => answers(step, input[at]))) return undefined;
  return `asked for “${formatTransaction(input, false)}”, but its output is “${formatTransaction(output, true)}”. The output must repeat every step of the input.`;
}

/** Whether a step of the output repeats one of the input, filling in at most its value. */
function answers(outputStep: JsonValue, inputStep: JsonValue): boolean {
  const result = parseMicroOperation(outputStep);
  const request = parseMicroOperation(inputStep);
  if (!result || result.kind !== request?.kind || !areEqual(result.key, request.key)) return false;
  return request.kind === "r" || request.value === null || areEqual(result.value, request.value);
}
