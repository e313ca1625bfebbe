// Stages an attack, or its replay against a repair, as a clip with one line for each beat and an ending.
import type { Beat } from "#simulator/views/diagram/beats";
import { applyVocabulary, formatPhrase } from "#simulator/views/presenter";
import { sharePredicate } from "#simulator/views/shared-subject";
import type { Lab } from "../lab";
import { beatsBefore, beatsOf, type Clip, clipOf, lineOf } from "../story/clip";
import { decisionOf } from "../story/divergence";
import { endingOf, type JudgedObservation, sentenceOf, untilObserved } from "../story/ending";
import { isFault } from "../story/generic-situation";
import { stepSummaryOf } from "../story/step-summary";
import type { ScenarioRun, Staging } from "../story/story";
import { type Attack, playSteps, type Rematch, rematch, violatedAt } from "./attack";
import { type Design, flawsOf, gameSetup, offIn, type Repair } from "./design";
import { goodOutcome } from "./good-outcome";
import type { PlayedOutage } from "./outage";

export interface ShownLine {
  /** The state that the line leads to. */
  readonly at: number;
  readonly kind: "effect" | "fault" | "repair";
  readonly text: string;
}

export interface StagedAttack {
  readonly clip: Clip;
  /** The state from which to play. The user has already seen the steps before it. */
  readonly start: number;
  readonly lines: readonly ShownLine[];
  /** What went wrong. Undefined if nothing did. */
  readonly harm: string | undefined;
  /** What went right, if there is more to say than that the attack failed. */
  readonly success?: string | undefined;
  /** What people are left holding. */
  readonly ending: readonly JudgedObservation[];
}

/** Every step of a shortest run matters, so steps share a beat only if one sentence tells them all. */
function wholeClip(played: ScenarioRun, to: number, staging: Staging): Clip {
  const clip = clipOf({ ...played, run: played.run.fork(to) }, 0, to, { ...staging, live: true });
  const phrases = clip.run.events.map((event) => stepSummaryOf(clip, event, clip.lab.presenter).phrase);
  const stops = phrases.flatMap((phrase, at) => (sharePredicate(phrase, phrases[at + 1] ?? []) ? [] : at + 1));
  return { ...clip, cuts: [...new Set([...clip.cuts, ...stops])].toSorted((a, b) => a - b), lapses: [] };
}

/** Returns what a beat has told a person. The narration is about the nodes, and may not mention it. */
function newsIn(clip: Clip, { from, to }: Beat): readonly string[] {
  const isAnswered = clip.run.events
    .slice(from, to)
    .some(({ recorded }) => recorded?.some(({ type }) => type === "answer"));
  if (!isAnswered || to === clip.to) return [];
  const told = (state: number): readonly string[] =>
    endingOf({ ...clip, to: state }).flatMap((one) => (one.face && !one.isWaiting ? `${sentenceOf(one)}.` : []));
  const before = told(from);
  return told(to)
    .filter((sentence) => !before.includes(sentence))
    .slice(-1);
}

const linesOf = (clip: Clip): readonly ShownLine[] =>
  beatsOf(clip).map((beat) => ({
    at: beat.to,
    kind: clip.run.steps.slice(beat.from, beat.to).some(({ action }) => isFault(action)) ? "fault" : "effect",
    text: [lineOf(clip, beat), ...newsIn(clip, beat)].join(" "),
  }));

/** Shows the naive design before anything has happened. */
export function showNaive(lab: Lab): StagedAttack {
  const setup = { ...gameSetup(lab, flawsOf(lab)[0]?.rule.broken), off: offIn(lab, []) };
  return { clip: wholeClip(playSteps(lab, setup, []), 0, {}), start: 0, lines: [], harm: undefined, ending: [] };
}

/** A violation may come before it harms a person, so the run goes on until it does. */
function showHarm(played: ScenarioRun, property: string): StagedAttack {
  const { presenter } = played.lab;
  const violation = { ...played, to: violatedAt(played.run, property) ?? played.run.length };
  const observed = untilObserved(violation);
  const ending = endingOf(observed);
  const hasVictim = ending.some(({ isWrong }) => isWrong);
  const end = hasVictim ? observed : violation;
  const clip = wholeClip(end, end.to, { harm: { at: end.to, isStuck: false } });
  const harm = formatPhrase(presenter.violation(property, played.run, violation.to), presenter);
  return {
    clip,
    start: 0,
    lines: linesOf(clip),
    harm: applyVocabulary(harm, presenter),
    ending: hasVictim ? ending : [],
  };
}

export const showAttack = (lab: Lab, { setup, steps, property }: Attack): StagedAttack =>
  showHarm(playSteps(lab, setup, steps), property);

/** A replay starts this many beats before the step that matters. */
const LEAD_IN_BEATS = 2;

/** Returns the state after the step that a repair changes. One that only makes a step impossible has none. */
function changedState({ original, replay }: Rematch, { rule }: Repair): number | undefined {
  // A step that is also narrated differently is preferred.
  return [false, true]
    .map((isNamed) => decisionOf(replay, original, { rule: rule.id, limit: original.run.length, isNamed }))
    .find((at) => replay.spans[at - 1]?.[1] === at);
}

function showFoiled(result: Rematch, repair: Repair): StagedAttack {
  const outcome = goodOutcome(result.replay);
  const changedAt = changedState(result, repair);
  const decision = changedAt === undefined ? undefined : { at: changedAt, mark: undefined };
  // The picture must not mark a lemma that another missing rule violates.
  const clip = wholeClip(outcome, outcome.to, { decision, harm: { at: Infinity, isStuck: false } });
  const lines = linesOf(clip).map((line): ShownLine => (line.at === changedAt ? { ...line, kind: "repair" } : line));
  const start = beatsBefore(clip, changedAt ?? 0, LEAD_IN_BEATS);
  return { clip, start, lines, harm: undefined, ending: endingOf(outcome) };
}

/** Shows the same attack against the design with one more repair. */
export function showTrial(lab: Lab, attack: Attack, design: Design, repair: Repair): StagedAttack {
  const result = rematch(lab, attack, design, repair);
  if (result.isStopped) return showFoiled(result, repair);
  const shown = showHarm(result.replay, attack.property);
  const violation = violatedAt(shown.clip.run, attack.property) ?? shown.clip.to;
  return { ...shown, start: beatsBefore(shown.clip, violation, LEAD_IN_BEATS) };
}

/** Shows an outage. Its verdict already says who is left waiting, so it has no separate ending. */
export function showOutage({ turn, verdict, followedUpAt }: PlayedOutage): StagedAttack {
  const { lab, scenario, setup, run, from, cursor } = turn;
  const clip = wholeClip({ lab, scenario, setup, run }, cursor, {});
  const shown = { clip, start: followedUpAt ?? from, lines: linesOf(clip), ending: [] };
  return verdict?.isHarmful === false
    ? { ...shown, harm: undefined, success: verdict.text }
    : { ...shown, harm: verdict?.text ?? "The run ends without an answer." };
}

/** Returns the verdict on a run. It is good only if nobody is left with a wrong answer, or without one. */
export function resultOf({ harm, success, ending }: StagedAttack): {
  readonly tone: "bad" | "plain" | "good";
  readonly text: string;
} {
  if (harm !== undefined) return { tone: "bad", text: harm };
  if (ending.some(({ isMishap }) => isMishap))
    return { tone: "plain", text: "The attack fails, but another problem remains." };
  return { tone: ending.some(({ isWaiting }) => isWaiting) ? "plain" : "good", text: success ?? "The attack fails." };
}
