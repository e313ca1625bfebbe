// The clients that have taken the lock, in order, and whether each still holds it.
import type { Ending } from "../lab-kit";
import { faceOf, type LockRecipeTypes } from "./state";

export const ending: Ending<LockRecipeTypes> = {
  observe({ steps, stateOf }) {
    const takers = steps.flatMap(({ node = "", before, states }) =>
      states[node]?.phase === "holding" && before[node]?.phase !== "holding" ? [node] : [],
    );
    const holders = takers.filter((client) => stateOf(client).phase === "holding");
    return takers.slice(-2).map((who) => {
      const person = { who, face: faceOf(who) };
      if (!holders.includes(who)) return { ...person, text: "has given up the lock" };
      return who === holders[0]
        ? { ...person, text: "holds the lock" }
        : { ...person, text: "holds the same lock", isWrong: true };
    });
  },
};
