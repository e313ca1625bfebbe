// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import type { TransactionTypes } from "./state";

export const rules: Readonly<Record<TransactionTypes["rule"], Rule<TransactionTypes>>> = {
  validate: {
    title: "Validate reads at commit",
    statement: "An optimistic transaction aborts if a row that it read has changed.",
    withoutIt: "it gets only snapshot isolation.",
    applies: ({ control }) => control === "optimistic",
    protects: "serializable",
    settings: { control: "optimistic" },
    cause: () =>
      "Each transaction decided from a row that the other then changed. They wrote different rows, so checking only the writes let both commit.",
  },
  hold: {
    title: "Hold locks until commit",
    statement: "A transaction keeps every lock to the end.",
    withoutIt: "a lock lasts for one statement.",
    applies: ({ control }) => control === "locking",
    protects: "serializable",
    settings: { control: "locking" },
    cause: () =>
      "A lock ended with its statement, so one transaction could change a row that the other had read and was still relying on.",
  },
};
