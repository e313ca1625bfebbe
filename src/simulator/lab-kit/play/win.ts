// The ending of a turn that has been won. The verdict, the callout and the victim's messages are all drawn from this
// one account of the run.
import { getOrInsert } from "#base/maps";
import { applyVocabulary, formatPhrase, type Presenter } from "#simulator/views/presenter";
import { explainViolation } from "../story/explain-violation";
import type { Observation, WinReport } from "../contract/contract";
import { accountText } from "../story/describe-state";
import { endingOf } from "../story/ending";
import { splitSentences } from "../story/poster";
import { violationsUpTo } from "../story/violations";
import { rulesBehindWin } from "./blocking-rule";
import { challengeOf, hasWon, movesOf, outlookOf, rewind, type Turn } from "./turn";
import type { ProtocolRule } from "../lab";

export interface Win {
  /** The turn in the state that reached the goal. */
  readonly at: Turn;
  /** The ids of the rules without which the same moves fail. */
  readonly needed: readonly string[];
  readonly report: WinReport | undefined;
  /** What people are left holding. Empty if the win wrongs no one. */
  readonly told: readonly Observation[];
}

/** Returns the state in which a win's ending is shown. A replay first lets the moves after the win take effect. */
const endOfWin = ({ wonAt = Infinity, replay }: Turn): number => Math.max(wonAt, replay?.to ?? 0);

/** Returns whether the picture at the cursor is the last frame of a win. */
export const showsWin = (turn: Turn): boolean => turn.cursor === endOfWin(turn);

function toldIn(end: Turn, report: WinReport | undefined): readonly Observation[] {
  const { presenter } = end.lab;
  if (report?.told)
    return report.told.map((one) => ({
      ...one,
      who: presenter.word(one.who),
      text: applyVocabulary(one.text, presenter),
    }));
  const ending = endingOf({ ...end, to: end.cursor });
  return ending.some(({ isWrong }) => isWrong) ? ending : [];
}

/** Keyed by the last move of the win, and then by the state that ends it. */
const wins = new WeakMap<object, Map<number, Win>>();

/** Returns the turn's win, once the cursor has reached its last frame. */
export function winOf(turn: Turn): Win | undefined {
  const goal = challengeOf(turn);
  if (!goal || !hasWon(turn) || turn.showing !== undefined || turn.cursor < endOfWin(turn)) return undefined;
  const end = rewind(turn, endOfWin(turn));
  const known = getOrInsert(wins, movesOf(end).at(-1) ?? turn, () => new Map<number, Win>());
  return getOrInsert(known, end.cursor, () => {
    const at = rewind(turn, turn.wonAt ?? 0);
    const report = goal.won?.(at);
    const needed = goal.route ? turn.setup.off : rulesBehindWin(turn);
    return { at, needed, report, told: toldIn(end, report) };
  });
}

/** A longer explanation is cut after its last sentence that fits. */
const CAUSE_LENGTH_MAX = 230;
/** A whole explanation of at least this length goes on to say what the violation was. */
const SELF_CONTAINED_LENGTH = 120;

interface Cause {
  readonly text: string;
  readonly isSelfContained?: boolean;
}

/** Explains how the absence of a rule led to the win: with this run's values if it violated the rule's invariant. */
function causeOf(rule: ProtocolRule, { at, report }: Win, presenter: Presenter): Cause {
  const explanation = explainViolation(at.run.fork(at.cursor), rule, presenter);
  // The goal's own report is about the winning step, so the values of an earlier violation would contradict it.
  const isEarlier = report !== undefined && explanation?.steps.length !== at.cursor;
  const whole = isEarlier ? "" : formatPhrase(explanation?.cause ?? [], presenter);
  const sentences = splitSentences(whole);
  const fitting = sentences.filter((_, last) => sentences.slice(0, last + 1).join(" ").length <= CAUSE_LENGTH_MAX);
  const text = fitting.join(" ");
  if (text !== "") return { text, isSelfContained: text === whole && text.length >= SELF_CONTAINED_LENGTH };
  return { text: rule.withoutIt === undefined ? "" : `${rule.statement} Without that rule, ${rule.withoutIt}` };
}

/** Says what happened: in the challenge's own words, or else in those of the violation or the situation. */
function summaryOf({ at, report }: Win, presenter: Presenter): string {
  if (report) return report.text;
  const [violation] = violationsUpTo(at).filter((one) => one.at > at.from);
  if (!violation) return accountText(outlookOf(at));
  return formatPhrase(presenter.violation(violation.property.id, at.run, violation.at), presenter);
}

/** Returns the rules that a win needed off, except any that its report has already blamed by name. */
export const unnamedRules = ({ needed, report }: Win, presenter: Presenter): readonly string[] =>
  needed.filter((id) => !applyVocabulary(report?.text ?? "", presenter).includes(`“${presenter.rule(id)}”`));

/** Returns the verdict on a win: what happened and, if it needed a rule off, how that mattered. */
export function verdictOf(win: Win, presenter: Presenter): string {
  const { at, report } = win;
  const [unnamed] = unnamedRules(win, presenter);
  const rule = at.lab.rules.find(({ id }) => id === unnamed);
  const cause = rule && causeOf(rule, win, presenter);
  const summary = cause?.isSelfContained && !report ? "" : summaryOf(win, presenter);
  return [summary, cause?.text].filter(Boolean).join(" ");
}
