// The lesson of a simulation that declares no `firstMoves`. It walks through a scenario: the user makes its requests
// and faults, the clock also stops at its key steps and questions, and its claim is the conclusion.
import { getOrInsert } from "../../base/maps";
import { joinList } from "../../base/text";
import { deepEqual } from "../../kernel/canonical";
import type { RunSetup } from "../../kernel/model";
import { formatPhrase } from "../../views/presenter";
import type { Prompt } from "../contract/contract";
import type { Lab, Scenario } from "../lab";
import type { Route } from "../lab-play";
import { isPossible, type LabPosition, moveOf } from "../moves/moves";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario } from "../settings";
import { accountText, describeState } from "../story/describe-state";
import { splitSentences } from "../story/poster";
import { firstMatchingSteps } from "../story/step-search";
import { stepSummaryOf } from "../story/step-summary";
import { lessonStart, playSetup, stepsBefore } from "./starting-point";

type ScenarioPosition = LabPosition & { readonly scenario: Scenario };

interface Walkthrough {
  readonly route: Route;
  /** The prompts in order, each with the state that it describes. The last one is at the end of the route. */
  readonly stops: readonly { readonly at: number; readonly prompt: Prompt }[];
}

/** A longer scenario is cut off, and so has no claim. */
const STEPS_MAX = 400;
/** Any further requests and faults happen by themselves. */
const MOVES_MAX = 10;
/** A key step that is this close to the end names the conclusion, instead of having a stop of its own. */
const LAST_STEPS = 2;

/** Returns whether a step is a request or a fault. One of several cuts in a row stands for them all. */
function isUsersStep({ run }: LabPosition, index: number): boolean {
  const { type } = run.steps[index]?.action ?? {};
  if (type === "cut" || type === "heal") return run.steps[index - 1]?.action.type !== type;
  return type !== "deliver" && type !== "fire" && type !== "drift";
}

const asOption = (answer: string): string => answer.replace(/\.$/, "");

/** Returns the scenario's questions by the step that each is about, with the answer that the step bears out. */
function questionsIn({ run }: LabPosition, { predictions = [] }: Scenario) {
  const steps = firstMatchingSteps(run, predictions);
  return new Map(
    predictions.flatMap(({ id, ask, answers }) => {
      const index = steps.get(id) ?? -1;
      const event = run.events[index];
      const before = run.worlds[index];
      const after = run.worlds[index + 1];
      const answer = event && before && after && answers.find((one) => one.holds(event, after, before));
      return answer ? [[index, { ask, options: answers.map(({ text }) => asOption(text)), answer }] as const] : [];
    }),
  );
}

const paragraphs = (...texts: readonly (string | undefined)[]): string => texts.filter(Boolean).join("\n\n");

/** Says how things stand, and why. It avoids the sentences that have been `said`, and adds its own to them. */
function describeStop(
  at: ScenarioPosition,
  keyTitle: string | undefined,
  reason: string | undefined,
  said: Set<string>,
) {
  const { lab, run, cursor } = at;
  const event = run.events[cursor - 1];
  const step = event && stepSummaryOf(at, event, lab.presenter);
  const situation = describeState(at, { isAtRest: false, since: cursor });
  const what = formatPhrase(step?.phrase ?? [], lab.presenter);
  const why = reason ?? formatPhrase(step?.reason ?? [], lab.presenter);
  const news = (text: string): string => {
    const sentences = splitSentences(text).filter((sentence) => !said.has(sentence));
    for (const sentence of sentences) said.add(sentence);
    return sentences.join(" ");
  };
  const title = keyTitle ?? ((situation.source !== "generic" && news(situation.headline)) || news(what) || what);
  return { title, text: news(why) || news(accountText(situation)) || news(what) || accountText(situation) };
}

/** Concludes a run that has no words of its own with the invariants that it has kept or violated. */
function verdictsOn({ run }: LabPosition): string {
  const violated = run.violations().map(({ property }) => property);
  const titles = (isViolated: boolean): string =>
    joinList(
      run.model.properties.flatMap(({ id, kind, title }) =>
        kind === "always" && violated.includes(id) === isViolated ? `“${title}”` : [],
      ),
    );
  if (violated.length > 0) return `This run has violated ${titles(true)}.`;
  return titles(false) && `${titles(false)} held in this run, which is only one of many that are possible.`;
}

function derive(lab: Lab, scenario: Scenario, setup: RunSetup, from: number): Walkthrough {
  const run = openScenario(lab, scenario, setup);
  const isWhole = new ScriptRunner(scenario).prepare(run, from + STEPS_MAX);
  const at = (cursor: number): ScenarioPosition => ({ lab, scenario, setup, run, from, cursor });
  const end = at(run.length);
  const keySteps = firstMatchingSteps(run, scenario.moments);
  const keyTitleAt = (state: number) => scenario.moments.find(({ id }) => keySteps.get(id) === state - 1)?.title;
  const questions = questionsIn(end, scenario);
  const usersSteps = [...run.steps.keys()].filter((index) => index >= from && isUsersStep(end, index));
  const route = run.steps.map((step, index) => {
    const isStop =
      index === from ||
      usersSteps.slice(0, MOVES_MAX).includes(index) ||
      (index > from && (questions.has(index) || questions.has(index - 1))) ||
      (index > from && index < run.length - LAST_STEPS && keyTitleAt(index) !== undefined);
    const move = isStop ? moveOf(at(index), [step.action]) : undefined;
    return { step, move: move && isPossible(at(index), move) ? move : undefined, before: undefined };
  });
  const said = new Set<string>();
  const answerAt = (state: number) => questions.get(state - 1)?.answer;
  const optionAt = (state: number) => (answerAt(state) ? asOption(answerAt(state)?.text ?? "") : undefined);
  const stops = route.flatMap(({ move }, index) => {
    if (!move) return [];
    const question = questions.get(index);
    const { title, text } =
      index === from
        ? { title: scenario.question ?? scenario.title, text: scenario.watch || lab.summary || lab.title }
        : describeStop(at(index), keyTitleAt(index), answerAt(index)?.reason, said);
    const prompt: Prompt = {
      title,
      text: paragraphs(text, question?.ask),
      move,
      label: index === from || isUsersStep(end, index) ? undefined : "See what happens next",
      options: question?.options,
      answer: optionAt(index),
    };
    return { at: index, prompt };
  });
  const lastTitle = Array.from({ length: LAST_STEPS + 1 }, (_, back) => keyTitleAt(run.length - back)).find(Boolean);
  const claim = isWhole && scenario.shows(run) ? scenario.claim : "";
  const { title, text } = describeStop(end, lastTitle, answerAt(run.length)?.reason, said);
  const closing = {
    title,
    text: claim
      ? paragraphs(answerAt(run.length)?.reason, claim)
      : lab.situation(end, true)
        ? text
        : verdictsOn(end) || text,
    answer: optionAt(run.length),
  };
  return { route, stops: [...stops, { at: run.length, prompt: closing }] };
}

const starts = new WeakMap<Lab, { readonly setup: RunSetup; readonly from: number }>();
const walkthroughs = new WeakMap<Lab, Walkthrough>();

/** Returns the walkthrough that a turn without a challenge follows, if it began where that does. */
export function walkthroughOf(turn: ScenarioPosition): Walkthrough | undefined {
  const { lab, scenario } = turn;
  if (lab.play.firstMoves || lessonStart(lab).scenario.id !== scenario.id) return undefined;
  const { setup, from } = getOrInsert(starts, lab, () => {
    const usual = playSetup(lab, scenario, {});
    return { setup: usual, from: stepsBefore(lab, lessonStart(lab), usual).length };
  });
  return turn.from === from && deepEqual(turn.setup, setup)
    ? getOrInsert(walkthroughs, lab, () => derive(lab, scenario, setup, from))
    : undefined;
}
