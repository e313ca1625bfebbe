// A *pair* is one run played twice, with a rule and without it. The two sides are the same up to one *decision*. The
// side with the rule finishes, and the other ends in a violation or is stuck.
import { applyVocabulary } from "#simulator/views/presenter";
import type { ProtocolRule } from "../lab";
import { ADDED_STEPS_MAX, pauseBefore, type ReplayedRun, replaySteps } from "./replay-steps";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario } from "../settings";
import { isUserLab } from "../user-lab";
import { firstDeviation } from "./conclusion";
import { leftToItself, withReplies } from "./continuations";
import {
  type EndedRun,
  endingOf,
  type JudgedObservation,
  observedAt,
  sentenceOf,
  settledAt,
  untilFinal,
  untilHarmed,
  untilObserved,
  victimsAt,
} from "./ending";
import { evidenceOfSide } from "./evidence";
import { finishedAt, type Harm, stallIn, violationIn } from "./harm";
import { changesMark, decidingMark, decisionOf, divergenceOf, firstNoticed, isPrevented } from "./divergence";
import { type ScenarioRun, type Staging, tellRun } from "./story";
import { beatsBefore, type Clip, clipOf } from "./clip";

export interface Side extends Clip {
  /** The id of the pair's rule. */
  readonly switched: string;
  /**
   * The state just after the decision; 0 if the rule shapes the system from the start. If the rule prevents the step
   * altogether, the side with the rule has the state in which that step would have been taken.
   */
  readonly decidedAt: number;
  /** The side's answer to one question, which the other side answers for the same person and moment. */
  readonly line: string;
  /** One or two observations. If the simulation has none, a sentence without a name says how the run ends. */
  readonly ending: readonly JudgedObservation[];
}

export interface Pair {
  readonly rule: ProtocolRule;
  readonly kept: Side;
  readonly broken: Side;
  readonly harm: Harm;
  /** The index of the first state in which the harm's headline is true. A client may observe the harm later. */
  readonly failsAt: number;
}

/** A guide's own words for a pair. They replace the simulation's. */
export interface PairWords {
  readonly decisions?: readonly [string, string] | undefined;
  readonly cause?: string | undefined;
}

interface Outcome {
  readonly kept: ScenarioRun;
  readonly broken: ScenarioRun;
  readonly harm: Harm;
  readonly keptEnd: number;
  /** The state of the run with the rule that corresponds to the harm's. */
  readonly same: number;
}

/** Returns undefined if the run goes no worse without the rule. The run may have the rule on or off. */
export function pairOf(shown: EndedRun, rule: ProtocolRule, { decisions, cause }: PairWords = {}): Pair | undefined {
  const others = shown.setup.off.filter((id) => id !== rule.id);
  const isKept = others.length === shown.setup.off.length;
  const outcome = isKept ? withRuleOff(shown, [...others, rule.id], rule) : withRuleOn(shown, others, rule);
  if (!outcome) return undefined;
  const { kept, broken, harm } = outcome;
  const decidedAt = decisionOf(kept, broken, { rule: rule.id, limit: harm.at, isNamed: decisions !== undefined });
  const from = startOf(outcome, decidedAt);
  const isOneSided = decidedAt > 1 && isPrevented(kept, broken, rule.id, decidedAt);
  // The mark is chosen from the pictures that the switch draws.
  const asSide = (played: ScenarioRun) => ({ ...played, switched: rule.id });
  const mark = isOneSided ? undefined : decidingMark(asSide(kept), asSide(broken), decidedAt);
  const preventedAt = isOneSided ? broken.run.events[decidedAt - 1]?.node : undefined;
  const { harmed, spared, victim } = endsOf(outcome, decidedAt);
  const side = (played: EndedRun, other: ScenarioRun, failure?: Staging["harm"]): Omit<Side, "ending" | "line"> => {
    const end = played.to;
    const idle = failure ? undefined : preventedAt;
    const at = Math.min(idle === undefined ? decidedAt : decidedAt - 1, played.run.length);
    // A picture leaves room for its whole run, so steps that were only tried out are removed.
    const length = Math.max(end, at, shown.run.length);
    const run = length < played.run.length ? played.run.fork(length) : played.run;
    // A step that leaves the mark alone may have been decided by another part of the node.
    const isUnrelated = isUserLab(played.lab) && mark !== undefined && at > 0 && !changesMark(played, at, mark);
    const clip = clipOf({ ...played, run }, Math.min(from, at || end), Math.max(end, at), {
      decision: { at, mark: isUnrelated ? undefined : mark, idle },
      harm: failure,
      ...(isUserLab(played.lab)
        ? { evidence: evidenceOfSide(played, other, idle === undefined ? at : 0, victim) }
        : { kept: [] }),
    });
    return { ...clip, switched: rule.id, decidedAt: at };
  };
  const good = side(spared, broken);
  const bad = side(harmed, kept, { at: harmed.to, isStuck: harm.property === undefined });
  const [keptEnding, brokenEnding] = endingsOf(good, bad, harm);
  const [keptLine, brokenLine] = decisions ?? contrastOf(keptEnding, brokenEnding) ?? promiseAndHarm(good, harm);
  return {
    rule,
    kept: { ...good, line: keptLine, ending: keptEnding },
    broken: { ...bad, line: brokenLine, ending: brokenEnding },
    failsAt: Math.min(harm.at, harmed.to),
    harm: { ...harm, at: harmed.to, cause: cause ?? harm.cause },
  };
}

interface Ends {
  readonly harmed: EndedRun;
  readonly spared: EndedRun;
  /** The person who gets a wrong answer, if the kit has to find the evidence. */
  readonly victim?: string | undefined;
}

/**
 * Returns both sides, each up to the state in which it rests. A built-in simulation plays on to the end that its guide
 * describes. A user's stops at the first wrong answer, because later steps often repair the state that caused it.
 */
function endsOf({ kept, broken, harm, keptEnd, same }: Outcome, decidedAt: number): Ends {
  const failed = { ...broken, to: harm.at };
  const violatedAt = broken.run.violations().find(({ property }) => property === harm.property)?.step ?? harm.at;
  const harmed = harm.property === undefined ? failed : untilFinal(untilObserved(failed), violatedAt);
  const sparedAt = Math.max(keptEnd, Math.min(decidedAt, kept.run.length));
  const settled = untilObserved({ ...kept, to: settledAt({ ...kept, to: sparedAt }, decidedAt, same) });
  const spared = untilFinal(settled, Math.max(decidedAt, same));
  if (!isUserLab(kept.lab)) return { harmed, spared };
  const noticed = untilHarmed(harmed, violatedAt);
  const victim = victimsAt(noticed, noticed.to).at(-1);
  if (victim === undefined || noticed.to === harmed.to) return { harmed, spared, victim };
  // The side with the rule stops at the same person's answer, so that the two frames can be compared.
  const answered = { ...kept, to: observedAt({ ...kept, to: same }, victim) };
  const isAnswer =
    answered.to >= decidedAt &&
    !endingOf(answered).some(({ who, isWaiting }) => isWaiting && who === kept.lab.presenter.word(victim));
  return { harmed: noticed, spared: isAnswer ? answered : spared, victim };
}

/** Falls back on the promise that one side keeps and the other breaks, unless only the latter harms a person. */
function endingsOf(kept: EndedRun, broken: EndedRun, harm: Harm): readonly [Side["ending"], Side["ending"]] {
  const good = endingOf(kept);
  const bad = endingOf(broken, harm.property === undefined);
  const isHarmed = (ending: Side["ending"]): boolean => ending.some(({ isWrong }) => isWrong);
  if (good.length > 0 && !isHarmed(good) && isHarmed(bad)) return [good, bad];
  const [promise, breach] = promiseAndHarm(kept, harm);
  return [[{ who: "", text: promise }], [{ who: "", text: breach, isWrong: true }]];
}

function promiseAndHarm({ run, lab }: EndedRun, harm: Harm): readonly [string, string] {
  const promise = run.model.properties.find(({ id }) => id === harm.property)?.title ?? "The work gets done";
  return [applyVocabulary(promise, lab.presenter), harm.headline];
}

/** Returns what the harmed person is left with on each side, if both sides say, and say something different. */
function contrastOf(kept: Side["ending"], broken: Side["ending"]): readonly [string, string] | undefined {
  const wrong = broken.findLast(({ isWrong }) => isWrong);
  const right = kept.findLast(({ who }) => who === wrong?.who);
  return wrong && right && right.text !== wrong.text ? [sentenceOf(right), sentenceOf(wrong)] : undefined;
}

/** A pair without a decision starts this many beats before its sides behave differently. */
const LEAD_IN_BEATS = 3;

/** Returns the state at which both sides start. */
function startOf({ kept, broken, harm }: Outcome, decidedAt: number): number {
  const story = tellRun(broken, { hasKeySteps: false, stops: [decidedAt - 1] });
  if (decidedAt > 0) return beatsBefore(story, decidedAt - 1, 1);
  return beatsBefore(story, Math.min(firstNoticed(kept, broken), harm.at, ...story.violations), LEAD_IN_BEATS);
}

/** Returns the state of a replay that corresponds to a state of the original. */
const stateIn = ({ spans }: ReplayedRun, state: number): number | undefined =>
  state === 0 ? 0 : spans[state - 1]?.[1];

/**
 * Plays the scenario again from its script, or from its plan and seed. Yields nothing if the script no longer fits.
 * This is the ordinary way to open a scenario, and repeats no recorded steps. Unlike `replaySteps`, it lets the changed
 * protocol's own timing order the deliveries, but it cannot follow a run in which the user has made a move.
 */
function* rescheduled({ lab, scenario, ...original }: ScenarioRun, off: readonly string[]): Generator<ReplayedRun> {
  const setup = { ...original.setup, off };
  const run = openScenario(lab, scenario, setup);
  const script = new ScriptRunner(scenario);
  script.prepare(run);
  if (script.misfit.length > 0) return;
  const spans = original.run.steps.map((_, at) => [Math.min(at, run.length), Math.min(at + 1, run.length)] as const);
  yield { lab, scenario, setup, run, spans };
}

/** Yields the ways to replay a run under other rules, the most faithful first. */
function* replaysOf(shown: EndedRun, off: readonly string[]): Generator<ReplayedRun> {
  const isOwn = firstDeviation(shown, shown.run.length) === Infinity;
  // Without a script, the scenario is its plan and its seed rather than one order of deliveries.
  if (isOwn && !shown.scenario.script) yield* rescheduled(shown, off);
  const orders = ["last", "at once"] as const;
  // A wrong answer that arrives last may find its cause already repaired.
  for (const additions of isUserLab(shown.lab) ? orders.toReversed() : orders) {
    const replay = replaySteps(shown, off, { additions });
    yield withReplies(replay, divergenceOf(shown, replay) - 1);
  }
  if (isOwn && shown.scenario.script) yield* rescheduled(shown, off);
  // A rule may do nothing but delay a reply. Without it, the request that the reply prompts comes sooner too.
  if (shown.run.events.some(({ index }) => pauseBefore(shown.run, index) !== undefined))
    yield replaySteps(shown, off, { additions: "last", keepsPauses: true });
}

function withRuleOff(shown: EndedRun, off: readonly string[], rule: ProtocolRule): Outcome | undefined {
  const failureOf = (broken: ReplayedRun): Outcome | undefined => {
    const harm = violationIn(broken, shown, rule, stateIn(broken, shown.to));
    if (!harm) return undefined;
    const same = harm.at === 0 ? 0 : broken.spans.findIndex(([, after]) => after >= harm.at) + 1 || shown.run.length;
    const reached = Math.max(shown.to, same);
    return { kept: shown, broken, harm, same, keptEnd: finishedAt(shown, reached) ?? reached };
  };
  const tried: ReplayedRun[] = [];
  for (const broken of replaysOf(shown, off)) {
    const failure = failureOf(broken);
    if (failure) return failure;
    tried.push(broken);
  }
  const broken = tried[0] && leftToItself(tried[0]);
  return broken && (failureOf(broken) ?? stuckOutcome(leftToItself(shown), broken));
}

function withRuleOn(shown: EndedRun, off: readonly string[], rule: ProtocolRule): Outcome | undefined {
  const [replay] = shown.scenario.script ? [replaySteps(shown, off, { additions: "at once" })] : replaysOf(shown, off);
  if (!replay) return undefined;
  const settled = withReplies(replay, divergenceOf(shown, replay) - 1);
  const kept = leftToItself(settled);
  const outcomeOf = (broken: ScenarioRun): Outcome | undefined => {
    const harm = violationIn(broken, kept, rule, shown.to);
    if (!harm) return undefined;
    const same = stateIn(replay, harm.at);
    const reached = shown.scenario.script ? lastReply(settled, replay) : (same ?? replay.run.length);
    // A run that never finishes stops where the other went wrong, so that the two endings can be compared.
    return { kept, broken, harm, same: same ?? reached, keptEnd: finishedAt(kept, reached) ?? same ?? reached };
  };
  const broken = leftToItself(shown);
  return outcomeOf(shown) ?? outcomeOf(broken) ?? stuckOutcome(kept, broken);
}

/** Replies that never end are routine traffic, such as heartbeats. */
const lastReply = ({ run }: ScenarioRun, replay: ScenarioRun): number =>
  run.length - replay.run.length >= ADDED_STEPS_MAX ? replay.run.length : run.length;

function stuckOutcome(kept: ScenarioRun, broken: ScenarioRun): Outcome | undefined {
  const stall = stallIn(broken, kept, divergenceOf(kept, broken));
  return stall && { kept, broken, harm: stall, same: stall.doneAt, keptEnd: stall.doneAt };
}
