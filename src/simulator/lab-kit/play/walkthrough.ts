// Walks through a scenario as a part of a lesson. The clock stops at its questions and at a few of its requests, faults
// and named steps, and its claim is the conclusion.
import { joinList } from "#base/text";
import type { RunSetup } from "#simulator/kernel/model";
import type { Prompt, PromptOption } from "../contract/contract";
import type { Lab, Scenario } from "../lab";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario } from "../settings";
import { describeEnding, endingOf } from "../story/ending";
import { splitSentences } from "../story/poster";
import { firstMatchingSteps } from "../story/step-search";
import type { ScenarioRun } from "../story/story";
import { noErrorsPropertyId } from "../user-lab";
import { isUsersStep, type LessonPart, moveAt, partAlong, stepsBetween } from "./lesson-part";
import {
  addedTo,
  highlightsIn,
  keyTitleOf,
  paragraphs,
  sentences,
  situationAt,
  stepWords,
  tellSteps,
} from "./narrator";

/** A longer scenario is cut off, and so has no claim. */
const STEPS_MAX = 400;
/** The stops between the opening and the conclusion, apart from questions. Everything else happens by itself. */
const STOPS_MAX = 3;
/** The sentences of a summary that are about the simulation's controls or scope, and not about the problem. */
const ASIDE = /^(?:Play|Choose|Compare|Crash|See|Start|Switch|Try)\b|\bleft out\b/i;

export interface Question {
  readonly ask: string;
  readonly options: readonly PromptOption[];
  readonly answer: string;
  readonly reason?: string | undefined;
}

const asOption = (answer: string): string => answer.replace(/\.$/, "");

/** Returns the scenario's questions by the step that each is about, with the answer that the step bears out. */
export function questionsIn({ run, scenario: { predictions = [] } }: ScenarioRun): ReadonlyMap<number, Question> {
  const steps = firstMatchingSteps(run, predictions);
  return new Map(
    predictions.flatMap(({ id, ask, answers }) => {
      const index = steps.get(id) ?? -1;
      const event = run.events[index];
      const before = run.worlds[index];
      const after = run.worlds[index + 1];
      const answer = event && before && after && answers.find((one) => one.holds(event, after, before));
      if (!answer) return [];
      const options = answers.map(({ text }) => ({ label: asOption(text), reply: "Here is what happens instead." }));
      return [[index, { ask, options, answer: asOption(answer.text), reason: answer.reason }] as const];
    }),
  );
}

/** Concludes a run that has no claim with what it leaves people holding, and the invariants that it has kept. */
function verdictsOn(played: ScenarioRun): string {
  const { run } = played;
  const violated = run.violations().flatMap(({ property }) => (property === noErrorsPropertyId ? [] : property));
  // The run has stopped at an exception, which the page reports.
  if (violated.length < run.violations().length) return "The simulation's code has failed, so this run shows nothing.";
  const titles = joinList(
    run.model.properties.flatMap(({ id, kind, title }) =>
      kind === "always" && id !== noErrorsPropertyId && violated.includes(id) === violated.length > 0
        ? `“${title}”`
        : [],
    ),
  );
  const verdict =
    violated.length > 0
      ? `This run has violated ${titles}.`
      : titles && `${titles} held in this run, which is only one of many that are possible.`;
  return sentences(describeEnding(endingOf({ ...played, to: run.length })), verdict);
}

/** Chooses the states to stop in: around each question, and then before well-spaced faults and requests. */
function stopsIn(played: ScenarioRun, from: number, questions: ReadonlyMap<number, Question>): readonly number[] {
  const { run } = played;
  const states = stepsBetween(from + 1, run.length).filter((at) => moveAt(played, at));
  const goesOn = (at: number): boolean => highlightsIn(played, at, run.length).length > 0;
  const merit = (at: number): number =>
    Number(keyTitleOf(played, at - 1) !== undefined && goesOn(at)) +
    (isUsersStep(played, at) ? (run.steps[at]?.action.type === "input" ? 2 : 4) : 0);
  const asked = states.filter((at) => questions.has(at) || (questions.has(at - 1) && goesOn(at)));
  const stops = new Set([from, ...asked, run.length]);
  const score = (at: number): number =>
    merit(at) + Math.log2(Math.min(...Array.from(stops, (one) => Math.abs(one - at))));
  const candidates = states.filter((at) => merit(at) > 0);
  for (let count = Math.max(1, STOPS_MAX - asked.length); count > 0; count--)
    stops.add(candidates.toSorted((a, b) => score(b) - score(a))[0] ?? from);
  return [...stops].toSorted((a, b) => a - b);
}

/** The first part of a lesson begins with the problem. A premise describes a later state, and so comes as a preview. */
function openingOf(played: ScenarioRun, from: number, isFirst: boolean): Pick<Prompt, "title" | "text"> {
  const { lab, scenario } = played;
  const title = scenario.question ?? scenario.title;
  const problem = isFirst
    ? splitSentences(lab.summary)
        .filter((one) => !ASIDE.test(one))
        .join(" ")
    : "";
  const { premise = "", watch } = scenario;
  const scene = sentences(
    premise && `*What you will see:* ${premise}`,
    addedTo(`${lab.summary} ${premise}`, watch, premise ? "" : situationAt(played, from).headline),
  );
  return problem
    ? { title: "The problem", text: paragraphs(problem, sentences(title, scene)) }
    : { title, text: scene || "Start the run, and follow the messages in the picture." };
}

/** Tells what has happened since the previous stop, in order, and then how things stand. */
function progressOf(played: ScenarioRun, previous: number, at: number, reason: string | undefined, isEnd: boolean) {
  const steps = highlightsIn(played, previous, at);
  const last = steps.findLast((index) => index !== previous || keyTitleOf(played, index)) ?? at - 1;
  const named = keyTitleOf(played, last);
  const { headline, detail } = situationAt(played, at);
  if (reason) return { title: named ?? headline ?? "So far", text: reason };
  const { what, why } = stepWords(played, last);
  const earlier = steps.filter((index) => index !== last);
  if (named !== undefined) {
    // The reader knows what their own move was.
    const told = tellSteps(
      played,
      earlier.filter((index) => index !== previous),
    );
    // A caption is told whole, since its later sentences depend on its first.
    const story = sentences(told && `*How it came about:* ${told}`, addedTo(`${named} ${told}`, what) && what);
    const text = sentences(story, addedTo(`${named} ${story}`, why, isEnd ? "" : headline));
    return { title: named, text: text || (isEnd ? "" : addedTo(named, detail) || what) };
  }
  // The outcome cannot be the title, or the steps that led to it would seem to follow it.
  const isRoutine = isEnd && !steps.includes(last);
  const story = tellSteps(played, isRoutine ? earlier : [...earlier, last]);
  const [first = "So far", ...rest] = splitSentences(sentences(story, isRoutine ? "" : addedTo(story, why), headline));
  const text = sentences(...rest) || (isEnd ? "" : addedTo(first, detail));
  return text || isEnd ? { title: first, text } : { title: "So far", text: first };
}

export interface WalkthroughStart {
  readonly lab: Lab;
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly from: number;
}

export function walkthroughOf({ lab, scenario, setup, from }: WalkthroughStart, isFirst: boolean): LessonPart {
  const run = openScenario(lab, scenario, setup);
  const isWhole = new ScriptRunner(scenario).prepare(run, from + STEPS_MAX);
  const played = { lab, scenario, setup, run };
  const questions = questionsIn(played);
  const conclusion = (isWhole && scenario.shows(run) && scenario.claim) || verdictsOn(played);
  const stops = stopsIn(played, from, questions).map((at, nth, states) => {
    const previous = states[nth - 1];
    const answered = previous === undefined ? undefined : questions.get(previous);
    const isEnd = at === run.length;
    const { title, text } =
      previous === undefined
        ? openingOf(played, from, isFirst)
        : progressOf(played, previous, at, answered?.reason, isEnd && conclusion !== "");
    const { ask, options } = questions.get(at) ?? {};
    const label = isUsersStep(played, at) || nth === 0 ? undefined : "See what happens next";
    return {
      at,
      prompt: { title, text: paragraphs(text, isEnd ? conclusion : ask), label, options, answer: answered?.answer },
    };
  });
  return partAlong(played, "Continue with one more case", stops);
}
