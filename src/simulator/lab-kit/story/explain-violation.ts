// Explains a counterexample: the failure that a user would see, its cause, and the steps that led to it.
import { deepEqual } from "#simulator/kernel/canonical";
import { type Phrase, phrase } from "#simulator/kernel/phrase";
import type { Recording } from "#simulator/kernel/recording";
import type { TraceEvent } from "#simulator/kernel/trace";
import { narrate, joinNarration } from "#simulator/views/narration";
import type { Counterexample, Presenter } from "#simulator/views/presenter";
import type { ProtocolRule } from "../lab";

export interface ViolationExplanation {
  /** The failure: "Two different decrees were chosen: α and β." */
  readonly violation: Phrase;
  /** Two or three sentences of cause and effect, with values from the run. */
  readonly cause: Phrase;
  /** The steps in order. The last one violates the property. */
  readonly steps: readonly ExplainedStep[];
}

interface ExplainedStep {
  /** Numbered from 1. */
  readonly step: number;
  readonly phrase: Phrase;
  /** Whether the rule would have changed this step. */
  readonly missed: boolean;
}

/** Returns undefined if the run does not violate the property that the rule protects. */
export function explainViolation(
  run: Recording,
  rule: ProtocolRule,
  presenter: Presenter,
): ViolationExplanation | undefined {
  const counterexample = counterexampleIn(run, rule);
  if (!counterexample) return undefined;
  const { events, worlds, missed } = counterexample;
  const cause = presenter.cause(rule.id, counterexample);
  return {
    violation: presenter.violation(rule.protects, run, events.length),
    // If the run failed in a way that the rule's explanation does not cover, use the nodes' own explanations.
    cause: cause.length > 0 ? cause : reasonsAt(missed),
    steps: events.map((event, index) => ({
      step: index + 1,
      phrase: joinNarration(narrate(event, worlds, presenter)),
      missed: missed.includes(event),
    })),
  };
}

const reasonsAt = (events: Counterexample["missed"]): Phrase =>
  events
    .flatMap(({ explanations }) => explanations)
    .filter((one, at, all) => all.findIndex((other) => deepEqual(other.phrase, one.phrase)) === at)
    .flatMap(({ phrase: reason }, at) => (at === 0 ? reason : phrase` ${reason}`));

function counterexampleIn(run: Recording, rule: ProtocolRule): Counterexample | undefined {
  const decidedAt = run.verdicts().find(({ property }) => property === rule.protects)?.decidedAt;
  const last = decidedAt === undefined ? undefined : run.worlds[decidedAt];
  if (decidedAt === undefined || !last) return undefined;
  const events = run.events.slice(0, decidedAt);
  const mentions = events.filter((event) => isMentioned(event, rule));
  return {
    events,
    worlds: run.worlds.slice(0, decidedAt + 1),
    last,
    missed: mentions.length > 0 ? mentions : events.filter((event) => isReason(event, rule)),
  };
}

/**
 * Returns whether a step's explanations cite the rule. Handlers cite a disabled rule wherever it would have applied.
 */
const isMentioned = ({ explanations }: TraceEvent, { id }: ProtocolRule): boolean =>
  explanations.some(({ phrase }) => phrase.some((part) => part.kind === "rule" && part.rule === id));

const isReason = ({ explanations }: TraceEvent, { id }: ProtocolRule): boolean =>
  explanations.some(({ rule }) => rule === id);
