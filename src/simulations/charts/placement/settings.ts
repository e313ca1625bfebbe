// The chart's settings, and the policy that they select.
import {
  ageLimitPolicy,
  type Feature,
  learningPolicy,
  oraclePolicy,
  perTypeAgePolicy,
  type PlacementPolicy,
} from "./policies";

export const policies = {
  age: "One age limit",
  curves: "Age limit per type",
  learned: "Learner",
  oracle: "Oracle (knows the future)",
} as const;
const features: readonly Feature[] = ["age", "type", "owner", "reads"];
export const omittedFeatureTitles = {
  all: "None",
  age: "Age",
  type: "Type",
  owner: "Owner's audience",
  reads: "Last week's reads",
} as const;

export type Settings = {
  readonly policy: keyof typeof policies;
  readonly days: number;
  readonly without: keyof typeof omittedFeatureTitles;
  readonly creators: number;
  readonly revivals: number;
  readonly newcomers: boolean;
  readonly since: number;
};

export function policyOf({ policy, days, without: hidden }: Settings): PlacementPolicy {
  switch (policy) {
    case "age":
      return ageLimitPolicy(days);
    case "curves":
      return perTypeAgePolicy;
    case "learned":
      return learningPolicy(features.filter((feature) => feature !== hidden));
    case "oracle":
      return oraclePolicy;
  }
}
