// Linearizability (Herlihy and Wing), sequential consistency (Lamport) and monotonic reads (Terry et al.).
import type { Operation } from "#simulator/histories/history";
import type { OneCopyTypes } from "#simulations/protocols/one-copy/state";
import { finishedBefore, hasLegalOrder } from "../../referees/operations";
import type { Referees, RunOf } from "../../referees/referee";
import { somePair } from "../../referees/relations";

type Run = RunOf<OneCopyTypes, "calls">;

/** Times each call by the steps in which it appeared and returned, and not by the times that it records itself. */
const operationsOf = ({ steps }: Run): readonly Operation[] =>
  (steps.at(-1)?.after.calls ?? []).map(({ who, value }, nth): Operation => {
    const invoked = 2 * steps.findIndex(({ after }) => nth < after.calls.length);
    const end = steps.findIndex(({ after }) => typeof after.calls[nth]?.to === "number");
    // The register starts at null, which stands for the score of 0.
    const score = value === 0 ? null : value;
    const isWrite = who === "Ann";
    const call = {
      process: who,
      object: "score",
      kind: isWrite ? "write" : "read",
      input: isWrite ? score : null,
      invoked,
    } as const;
    if (end < 0) return { ...call, status: "info" };
    return { ...call, returned: 2 * end + 1, output: isWrite ? null : score, status: "ok" };
  });

export const oneCopy: Referees<OneCopyTypes, "calls"> = {
  linearizable: (run) => !hasLegalOrder(operationsOf(run), finishedBefore),
  sequential: (run) => !hasLegalOrder(operationsOf(run), (a, b) => a.process === b.process && finishedBefore(a, b)),
  monotonic: (run) =>
    somePair(
      operationsOf(run).filter(({ process, status }) => process === "Cat" && status === "ok"),
      (a, b) => finishedBefore(a, b) && Number(b.output) < Number(a.output),
    ),
};
