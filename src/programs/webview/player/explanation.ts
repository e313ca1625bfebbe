// Explanations of violations caused by a rule that is off: the effect and its cause.
import type { Recording } from "#simulator/kernel/recording";
import { explainViolation, type ViolationExplanation } from "#simulator/lab-kit/story/explain-violation";
import type { ProtocolRule } from "#simulator/lab-kit/lab";
import type { Presenter } from "#simulator/views/presenter";
import { type PlayerState, recordingOf } from "./state/player-state";
import { knownVerdicts } from "./search/worker-verdicts";

export interface RuleExplanation extends ViolationExplanation {
  readonly rule: ProtocolRule;
}

const cache = new WeakMap<Recording, { readonly by: Presenter; readonly all: readonly RuleExplanation[] }>();

/** Returns an explanation for each rule that is off and whose property this run violates. */
export function explanationsOf(state: PlayerState, presenter: Presenter): readonly RuleExplanation[] {
  const recording = recordingOf(state);
  // Ignore violations that are hidden behind an unanswered question.
  const broken = new Set(
    knownVerdicts(recording).flatMap(({ property, decidedAt = Infinity }) =>
      decidedAt <= state.length ? [property] : [],
    ),
  );
  const off = state.lab.rules.filter(({ id, protects }) => state.setup.off.includes(id) && broken.has(protects));
  if (off.length === 0) return noExplanations;
  const cached = cache.get(recording);
  if (cached?.by === presenter && cached.all.length === off.length) return cached.all;
  const all = off.flatMap((rule): readonly RuleExplanation[] => {
    const explanation = explainViolation(recording, rule, presenter);
    return explanation ? [{ rule, ...explanation }] : [];
  });
  cache.set(recording, { by: presenter, all });
  return all;
}

const noExplanations: readonly RuleExplanation[] = [];

/** Returns the explanation of the violation at the current step, if there is one. */
export const explanationAtCursor = (state: PlayerState, presenter: Presenter): RuleExplanation | undefined =>
  explanationsOf(state, presenter).find(({ steps }) => steps.length === state.cursor);
