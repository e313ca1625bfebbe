// Plans the parts that follow a lesson's first, which shows the normal case. Unless an author has written it all,
// a rule's danger comes next, and then a scenario that asks a question, or else a second rule.
import { memoize } from "#base/maps";
import type { Lab, ProtocolRule } from "../lab";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario, rulesInUse, setupFor } from "../settings";
import type { EndedRun } from "../story/ending";
import { type Pair, pairOf } from "../story/pair";
import { isUserLab, noErrorsPropertyId } from "../user-lab";
import { decisionQuestion } from "./decision-question";
import { type LessonPart, moveAt } from "./lesson-part";
import { paragraphs, sentences, stepWords } from "./narrator";
import { promiseOf, ruleParts } from "./rule-parts";
import { lessonStart } from "./starting-point";
import { questionsIn, walkthroughOf } from "./walkthrough";

/** An author's lesson with more steps than this stands alone. */
const SHORT_LESSON_STEPS = 4;
/** A longer scenario would be tedious to watch. */
const SCENARIO_STEPS_MAX = 60;
/** These limit the search for a danger, so that it causes no noticeable pause. */
const RULES_MAX = 4;
const RUNS_PER_RULE = 6;

/** Work that yields after each run that it has played. */
type Planning<Result> = Generator<void, Result, void>;

const isFeatured = ({ lab, scenario }: EndedRun): boolean => lab.featured?.includes(scenario.id) ?? true;

/** Returns the runs of the scenarios that are short enough, the featured ones first. */
function* shortRuns(lab: Lab): Planning<readonly EndedRun[]> {
  const runs: EndedRun[] = [];
  for (const scenario of lab.scenarios.filter(({ goal }) => !goal)) {
    const setup = setupFor(lab, scenario);
    const run = openScenario(lab, scenario, setup);
    const isWhole = new ScriptRunner(scenario).prepare(run, SCENARIO_STEPS_MAX);
    if (isWhole && run.length > 0) runs.push({ lab, scenario, setup, run, to: run.length });
    yield;
  }
  return runs.toSorted((a, b) => Number(isFeatured(b)) - Number(isFeatured(a)));
}

/** Returns the runs in which a rule may make the difference: those that lack it, and harmless ones that cite it. */
function runsToTry(runs: readonly EndedRun[], rule: ProtocolRule): readonly EndedRun[] {
  const usable = runs.filter(({ lab, setup }) => rulesInUse(lab, setup).includes(rule));
  const harmless = usable.filter(({ run }) => run.violations().length === 0);
  const citing = harmless.filter(({ run }) =>
    run.events.some(
      ({ cited, explanations }) => cited?.includes(rule.id) || explanations.some((one) => one.rule === rule.id),
    ),
  );
  return [...usable.filter(({ setup }) => setup.off.includes(rule.id)), ...new Set([...citing, ...harmless])];
}

/** Prefers a pair that asks a question, explains itself, harms a person, is short, and has an early rule. */
function meritOf(pair: Pair): number {
  const { kept, broken, harm, rule } = pair;
  const question = decisionQuestion(pair);
  const merits = [
    question?.reason,
    stepWords(kept, kept.decidedAt - 1).why,
    harm.cause,
    broken.ending.some(({ who }) => who !== ""),
    isFeatured(kept),
  ];
  return (question ? 4 : 0) + merits.filter(Boolean).length - broken.to / 20 - 0.8 * kept.lab.rules.indexOf(rule);
}

const isPlayable = ({ kept, broken, harm }: Pair): boolean =>
  harm.property !== noErrorsPropertyId &&
  [kept, broken].every((side) => side.to > 0 && moveAt(side, 0)) &&
  kept.run.violations().every(({ step }) => step > kept.to);

/** Returns the first pair that asks a question about a rule, or else the first that shows its harm. */
function* dangerOf(rule: ProtocolRule, runs: readonly EndedRun[]): Planning<Pair | undefined> {
  let plain: Pair | undefined;
  for (const run of runsToTry(runs, rule).slice(0, RUNS_PER_RULE)) {
    const pair = pairOf(run, rule);
    yield;
    if (!pair || !isPlayable(pair)) continue;
    if (decisionQuestion(pair) || isUserLab(run.lab)) return pair;
    plain ??= pair;
  }
  return plain;
}

/** Returns the best danger first. A user's simulation may run in a slow sandbox, so its first two finds have to do. */
function* dangersIn(lab: Lab, runs: readonly EndedRun[]): Planning<readonly Pair[]> {
  const found: Pair[] = [];
  for (const rule of lab.rules.filter(({ notInPaper }) => !notInPaper).slice(0, RULES_MAX)) {
    const danger = isUserLab(lab) && found.length >= 2 ? undefined : yield* dangerOf(rule, runs);
    if (danger) found.push(danger);
  }
  return found.toSorted((a, b) => meritOf(b) - meritOf(a));
}

/** Adds to a lesson's last words the rules that it has shown to be needed. */
function withSummary(part: LessonPart, pairs: readonly Pair[]): LessonPart {
  const morals = pairs.map((pair) => {
    const promise = promiseOf(pair);
    const isStated = promise !== undefined && pairs.find((one) => promiseOf(one) === promise) !== pair;
    return isStated
      ? `It also needs “${pair.rule.title}”`
      : promise && `The promise “${promise}” depends on the rule “${pair.rule.title}”`;
  });
  const summary = sentences(...morals);
  const stops = part.stops.map(({ at, prompt }) => ({
    at,
    prompt:
      prompt.move || !summary ? prompt : { ...prompt, text: paragraphs(prompt.text, `**To sum up.** ${summary}`) },
  }));
  return { ...part, stops };
}

function* planParts(lab: Lab): Planning<readonly LessonPart[]> {
  if ((lab.play.firstMoves?.length ?? 0) > SHORT_LESSON_STEPS) return [];
  const runs = yield* shortRuns(lab);
  const [first, ...dangers] = yield* dangersIn(lab, runs);
  const shown = new Set([lessonStart(lab).scenario, first?.kept.scenario]);
  const others = runs.filter((one) => !shown.has(one.scenario) && moveAt(one, 0));
  const asking = others.find((one) => questionsIn(one).size > 0);
  const second = asking
    ? undefined
    : dangers.find((one) => isUserLab(lab) || (decisionQuestion(one) && one.kept.scenario !== first?.kept.scenario));
  const another = second ? undefined : (asking ?? others.find((one) => isFeatured(one) && one.scenario.claim !== ""));
  const pairs = [first, second].filter((pair) => pair !== undefined);
  const parts = [
    ...pairs.flatMap((pair) => ruleParts(pair, pair === first)),
    ...(another ? [walkthroughOf({ ...another, from: 0 }, false)] : []),
  ];
  return parts.map((part) => (part === parts.at(-1) && !another ? withSummary(part, pairs) : part));
}

const plannerOf = memoize((lab: Lab) => {
  const work = planParts(lab);
  let parts: readonly LessonPart[] | undefined;
  return (): readonly LessonPart[] | undefined => {
    const step = work.next();
    if (step.done) parts ??= step.value ?? [];
    return parts;
  };
});

/** Plans a little further, so that a page can do so between its frames. Returns the later parts once it has them. */
export const planAhead = (lab: Lab): readonly LessonPart[] | undefined => plannerOf(lab)();

/** Returns the parts after the first, and does whatever planning is left. */
export function laterParts(lab: Lab): readonly LessonPart[] {
  let parts = planAhead(lab);
  while (!parts) parts = planAhead(lab);
  return parts;
}
