// The rule that can be switched off.
import type { Definition } from "../lab-kit";
import type { ShardTypes } from "./state";

export const rules: NonNullable<Definition<ShardTypes>["rules"]> = {
  rebalance: {
    title: "Move keys when servers join",
    statement: "Each server hands over the keys that now belong elsewhere.",
    withoutIt: "it keeps them.",
    applies: ({ mode }) => mode !== "tail",
    protects: "placed",
    cause: () =>
      "The router began to hash keys over more servers, but the keys stayed where the old rule had put them.",
  },
};
