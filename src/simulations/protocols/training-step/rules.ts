// The rule that can be switched off.
import type { Definition } from "../lab-kit";
import type { TrainingTypes } from "./state";

export const rules: NonNullable<Definition<TrainingTypes>["rules"]> = {
  allReduce: {
    title: "Sum the gradients before updating",
    statement: "Under data parallelism, each GPU applies the average of all gradients.",
    withoutIt: "it applies only its own.",
    applies: ({ mode }) => mode === "data",
    protects: "identical",
    cause: () => "The GPUs saw different examples, so their gradients differed. Each applied only its own.",
  },
};
