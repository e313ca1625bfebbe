// The invariants, and what their violations say.
import type { Definition } from "../lab-kit";
import { differing, hasDescended, isCorrect } from "./properties";
import { gpuName, isPipelined, type TrainingTypes } from "./state";

export const invariants: Definition<TrainingTypes>["invariants"] = {
  correct: {
    title: "Equivalence: every sum, update, output and token is a single GPU's",
    exercised: ({ mode }, { rules }) => (mode === "data" ? rules.allReduce : !isPipelined(mode)),
    holds: (states, { settings: { mode }, rules }) =>
      states.every((state) => isCorrect(state, mode) && (mode !== "data" || !rules.allReduce || hasDescended(state))),
    violated: () => "A result differs from the one that a single GPU would compute.",
  },
  identical: {
    title: "After the update, every copy of the model has the same weights",
    exercised: ({ mode }) => mode === "data",
    holds: (states, { settings }) => settings.mode !== "data" || differing(states).length === 0,
    violated: (states) => ({
      sentence: `${differing(states).map(gpuName).join(" and ")} are now training different models.`,
      callout: { title: "The copies differ" },
      on: differing(states).map((node) => `${node} same 0`),
    }),
  },
};
