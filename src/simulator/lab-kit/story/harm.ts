// Finds what goes wrong in a run without a rule that does not go wrong in the same run with it.
import { deepEqual } from "#simulator/kernel/canonical";
import { applyVocabulary, formatPhrase } from "#simulator/views/presenter";
import { explainViolation } from "./explain-violation";
import type { ProtocolRule } from "../lab";
import { isIdle } from "#simulator/views/diagram/beats";
import { valuesAt } from "./divergence";
import { splitSentences } from "./poster";
import type { ScenarioRun } from "./story";

export interface Harm {
  /** The id of the violated invariant; undefined if the run is stuck. */
  readonly property: string | undefined;
  /** The state that shows it. */
  readonly at: number;
  readonly headline: string;
  /** The simulation's own explanation. May be empty. */
  readonly cause: string;
}

/** The characters that fit in a caption. */
const CAUSE_LENGTH_MAX = 150;

/** A violation is followed for at most this many steps, unless the system is faulty from its first step. */
const AFTERMATH_STEPS = 16;

/** Returns the last state up to `limit` that a client or the picture shows, while a property stays violated. */
function aftermathEnd(played: ScenarioRun, id: string, first: number, limit: number): number {
  const { run } = played;
  const property = run.model.properties.find((each) => each.id === id);
  let end = first;
  for (const event of run.events.slice(first, limit)) {
    // A verdict on the client history is permanent, and slow to compute again.
    if (!property?.checkHistory && property?.holds(run.worlds[event.index + 1] ?? run.last)) break;
    const isSeen = event.recorded || !deepEqual([...valuesAt(played, end)], [...valuesAt(played, event.index + 1)]);
    if (isSeen) end = event.index + 1;
  }
  return end;
}

/**
 * Chooses the violation of the property that the rule protects, or else the first. If the run goes on to violate a
 * property that is listed earlier, and so matters more, it chooses that one. A client often sees the harm only later,
 * so the run is followed towards state `end`, where the text's example ends.
 */
export function violationIn(broken: ScenarioRun, kept: ScenarioRun, rule: ProtocolRule, end = 0): Harm | undefined {
  const { lab, run } = broken;
  const anyway = kept.run.violations().map(({ property }) => property);
  const violations = run.violations().filter(({ property }) => !anyway.includes(property));
  const first =
    violations.find(({ property }) => property === rule.protects) ?? violations.toSorted((a, b) => a.step - b.step)[0];
  if (!first) return undefined;
  const isLemma = (id: string): boolean => run.model.properties.some((each) => each.id === id && each.isLemma);
  const weightier = isLemma(first.property) ? violations : violations.slice(0, violations.indexOf(first));
  const { property, step } = weightier.find((each) => each.step > first.step && !isLemma(each.property)) ?? first;
  const at = aftermathEnd(broken, property, step, step <= 1 ? end : Math.min(end, step + AFTERMATH_STEPS));
  const { presenter } = lab;
  const callout = presenter.callout?.(property, run, step, at);
  const say = (text: string): string => applyVocabulary(text, presenter);
  const explained = formatPhrase(explainViolation(run, rule, presenter)?.cause ?? [], presenter);
  const causes = [explained, say(callout?.text ?? ""), splitSentences(explained)[0] ?? ""];
  return {
    property,
    at,
    headline: callout?.title ? say(callout.title) : formatPhrase(presenter.violation(property, run, step), presenter),
    cause: causes.find(({ length }) => length > 0 && length <= CAUSE_LENGTH_MAX) ?? "",
  };
}

const waitAt = ({ lab, setup, run }: ScenarioRun, cursor: number) => {
  const outlook = lab.situation({ run, setup, from: 0, cursor }, true);
  return outlook?.isUnfinished ? outlook : undefined;
};

/** Returns the first state from `since` on in which the simulation reports no unfinished work. */
export function finishedAt(played: ScenarioRun, since: number): number | undefined {
  for (let cursor = since; cursor <= played.run.length; cursor++) if (!waitAt(played, cursor)) return cursor;
  return undefined;
}

/** The steps that are shown of a run that only repeats itself. */
const REPEATED_STEPS = 24;

interface Stall extends Harm {
  /** The state in which the run with the rule has done what the other never does. */
  readonly doneAt: number;
}

/** Compares two runs that were both left to themselves after parting in state `since`. */
export function stallIn(broken: ScenarioRun, kept: ScenarioRun, since: number): Stall | undefined {
  const { run, lab } = broken;
  const say = (text = ""): string => applyVocabulary(text, lab.presenter);
  const wait = finishedAt(broken, Math.max(since, run.length - REPEATED_STEPS)) === undefined;
  const outlook = wait ? waitAt(broken, run.length) : undefined;
  const [missed] = (run.model.progress?.goals ?? []).flatMap((goal) => {
    const reachedAt = kept.run.worlds.findIndex((world, at) => at >= since && goal.holds(world));
    const isMissed = reachedAt >= 0 && !run.worlds.slice(since).some((world) => goal.holds(world));
    return isMissed ? [{ goal, reachedAt }] : [];
  });
  const doneAt = missed?.reachedAt ?? (outlook && finishedAt(kept, since));
  if (doneAt === undefined || (!missed && waitAt(kept, kept.run.length))) return undefined;
  const lastChange = run.events.findLastIndex((event) => !isIdle(run, event)) + 1;
  return {
    property: undefined,
    at: Math.max(since, Math.min(lastChange, doneAt + REPEATED_STEPS)),
    doneAt,
    headline: say(outlook?.headline ?? `This never happens: “${missed?.goal.title}”`),
    cause: splitSentences(say(outlook?.detail))[0] ?? "",
  };
}
