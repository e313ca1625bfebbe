// What the processes have decided, in the order in which they did.
import type { Ending } from "../lab-kit";
import { type FlpTypes, valueName } from "./state";

export const ending: Ending<FlpTypes> = {
  observe({ steps }) {
    const decisions = steps.flatMap(({ node = "", before, states }) => {
      const value = states[node]?.decision ?? null;
      return value !== null && before[node]?.decision === null ? [{ node, value }] : [];
    });
    return decisions.map(({ node, value }) => ({
      who: node,
      text: `has decided on ${valueName(value)}`,
      isWrong: value !== decisions[0]?.value,
    }));
  },
};
