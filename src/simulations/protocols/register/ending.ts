// What the last two reads returned.
import type { Ending } from "../lab-kit";
import { clientOf, displayValue, faceOf, type RegisterTypes } from "./state";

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
        face: faceOf(process),
        text: `${earlier ? "then sees" : "sees"} “${value}”`,
        isWrong: earlier && writeOf(output) < writeOf(earlier.output),
      };
    });
  },
};
