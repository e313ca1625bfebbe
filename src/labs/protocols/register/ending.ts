// What the last two reads returned.
import type { Ending, Face, NodeId } from "../lab-kit";
import { clientOf, displayValue, type RegisterTypes } from "./state";

const faces: Readonly<Record<NodeId, Face>> = { R1: "long hair", R2: "short hair", R3: "curls" };

export const ending: Ending<RegisterTypes> = {
  observe({ operations }) {
    const reads = operations.filter(({ kind, returned }) => kind === "read" && returned !== undefined).slice(-2);
    const writeOf = (value: unknown): number =>
      operations.findIndex(({ kind, input }) => kind === "write" && input === value);
    return reads.map(({ process, output, invoked }) => {
      const earlier = reads.find(({ returned = Infinity }) => returned < invoked);
      const value = typeof output === "string" ? displayValue(output) : "empty";
      return {
        who: clientOf(process),
        face: faces[process] ?? "glasses",
        text: `${earlier ? "then sees" : "sees"} “${value}”`,
        isWrong: earlier && writeOf(output) < writeOf(earlier.output),
      };
    });
  },
};
