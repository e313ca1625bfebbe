// Loads a built-in simulation, which is written against the same contract as a user's file.
import type { Lab } from "../lab";
import type { ProposalResults } from "../check-results";
import { withResult } from "../proposal-result";
import type { AnyDefinition } from "./any-types";
import type { CallGuard } from "./call-guard";
import type { Definition, RequestOf, Types } from "../contract/contract";
import { labFromDefinition } from "./definition-lab";
import { type ProtocolSource, withRuleSources } from "./rule-source";

/**
 * Built-in code runs unguarded, for speed and so that its exceptions fail tests. A test also compiles each built-in
 * simulation as a user's file, which subjects it to every guard.
 */
const directCalls: CallGuard = {
  catchesErrors: false,
  freeze: (value) => value,
  run: (call) => call(),
  make: (_, call) => call(),
  attempt: (call) => call(),
};

type LabOf<T extends Types> = Lab<T["state"], T["message"], RequestOf<T>>;

/**
 * Builds a `Lab` from the default export of `protocols/ID/lab.ts`, and that of `proposal-results/ID.ts`. The
 * build supplies `source`.
 */
export function builtInLab<T extends Types>(
  id: string,
  definition: Definition<T>,
  results: ProposalResults = {},
  source: ProtocolSource = { rules: {} },
): LabOf<T> {
  const lab = labFromDefinition(definition as unknown as AnyDefinition, id, directCalls, {}) as LabOf<T>;
  return {
    ...withRuleSources(lab, source),
    proposals: lab.proposals.map((one) => withResult(one, results[one.id])),
  };
}
