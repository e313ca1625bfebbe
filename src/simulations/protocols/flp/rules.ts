// The rules that the user can switch off.
import type { Rule } from "../lab-kit";
import type { FlpTypes, Rules } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<FlpTypes>>> = {
  equal: {
    title: "A vote needs two matching preferences",
    section: "Ben-Or (1983); not in this paper",
    protects: "agreement",
    settings: { rounds: 2, crashes: 0 },
    statement: "A process votes for a value only if two processes prefer it, and otherwise abstains.",
    withoutIt: "it always votes for its own preference.",
    cause: causes.equal,
  },
  two: {
    title: "A decision needs two votes",
    section: "Ben-Or (1983); not in this paper",
    protects: "agreement",
    settings: { rounds: 2, crashes: 0 },
    statement: "A process decides only if two processes vote for the same value.",
    withoutIt: "one vote is enough.",
    cause: causes.two,
  },
};
