// Parallelism and caching must not change the result. The expected values were worked out from the models' inputs,
// without their code.
import type { TrainingTypes } from "#simulations/protocols/training-step/state";
import type { Referees, RunOf } from "../../referees/referee";
import { same } from "../../referees/relations";

type Fields = "vector" | "chunks" | "received" | "isExchanging" | "completed" | "tokens";

/** The four examples' inputs, weighted by their residuals of 1, 2, 2 and 3. */
const gradientSum = [16, 8, 20, 12];
/** The weights 2, 1, 3 and 1, less a tenth of the mean gradient. */
const updatedWeights = [1.6, 0.8, 2.5, 0.7];
/** The input, followed by each layer's output. */
const activations = [
  [1, 2, 0, 1],
  [3, 1, 4, 2],
  [7, 5, 8, 13],
];
const text = "to be or not to be or not to";

const splitsLayers = ({ initial }: RunOf<TrainingTypes, Fields>): boolean =>
  same(initial["G1"]!.vector, activations[0]);

export const trainingStep: Referees<TrainingTypes, Fields> = {
  identical: (run) => {
    const updates = run.steps.filter(({ received }) => received?.type === "Finish");
    return !splitsLayers(run) && updates.some(({ after }) => !same(after.vector, updates[0]!.after.vector));
  },
  correct: (run) =>
    run.everHeld.some(({ state: { vector, chunks, received, isExchanging, completed, tokens } }) => {
      const expected = splitsLayers(run) ? activations[completed + 1] : gradientSum;
      const values = chunks.map((chunk) => chunk?.value);
      if (!splitsLayers(run) && completed > 0 && received > 0 && !same(vector, updatedWeights)) return true;
      return !text.startsWith(tokens.join(" ")) || (received > 0 && !isExchanging && !same(values, expected));
    }),
};
