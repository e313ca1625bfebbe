// Tells a run to a lesson's reader. Unlike the account, it picks out the few steps that matter.
import { withFullStop } from "#base/text";
import { formatPhrase } from "#simulator/views/presenter";
import { asPictured } from "../moves/moves";
import { describeState } from "../story/describe-state";
import { splitSentences } from "../story/poster";
import { firstMatchingSteps } from "../story/step-search";
import { stepSummaryOf } from "../story/step-summary";
import type { ScenarioRun } from "../story/story";
import { isUsersStep, stepsBetween } from "./lesson-part";

type Texts = readonly (string | undefined)[];

const HIGHLIGHTS_MAX = 3;
const STORY_LENGTH_MAX = 200;
/** A sentence repeats a text that has all its names and numbers, and this share of its words. */
const REPEATED_SHARE = 0.55;

export const paragraphs = (...texts: Texts): string => texts.filter(Boolean).join("\n\n");
export const sentences = (...texts: Texts): string =>
  texts.flatMap((text) => (text?.trim() ? withFullStop(text.trim()) : [])).join(" ");

/** Returns the names, the numbers, and the stems of the longer words. */
const termsOf = (text: string): readonly string[] =>
  (text.replace(/\b(?:The|Its?)\b/g, "").match(/[\p{Lu}\d][\p{L}\d]*|\bnot?\b|\p{Ll}{3,}/gu) ?? [])
    .filter((word) => !/^(?:the|and|has|have|that|its|each|both|will|from|with|for|are)$/.test(word))
    .map((word) => (/^\p{Ll}/u.test(word) ? word.replace(/s$/, "").slice(0, 4) : word));

/** Returns the sentences of the texts that add something to those before them, and to what has been `said`. */
export function addedTo(said: string, ...texts: Texts): string {
  const known = new Set(termsOf(said));
  const added = splitSentences(sentences(...texts)).filter((sentence) => {
    const terms = termsOf(sentence);
    const fresh = terms.filter((term) => !known.has(term));
    for (const term of fresh) known.add(term);
    return (
      fresh.some((term) => /^(?:[\p{Lu}\d]|not?$)/u.test(term)) || fresh.length > (1 - REPEATED_SHARE) * terms.length
    );
  });
  return added.join(" ");
}

/** Returns what a step does and, if the simulation gives a reason, why. */
export function stepWords(played: ScenarioRun, index: number): { readonly what: string; readonly why: string } {
  const event = played.run.events[index];
  if (!event) return { what: "", why: "" };
  const presenter = event.action.type === "deliver" ? played.lab.presenter : asPictured(played.lab.presenter);
  const { phrase, reason = [], usual } = stepSummaryOf(played, event, presenter);
  const isExplained = !usual || event.explanations.length > 0;
  return { what: formatPhrase(phrase, presenter), why: isExplained ? formatPhrase(reason, presenter) : "" };
}

/** Returns the title of a step, if its scenario names it. */
export function keyTitleOf({ run, scenario }: ScenarioRun, index: number): string | undefined {
  const steps = firstMatchingSteps(run, scenario.moments);
  return scenario.moments.find(({ id }) => steps.get(id) === index)?.title;
}

/** Returns the last few requests, faults and named steps between two states. */
export const highlightsIn = (played: ScenarioRun, from: number, to: number): readonly number[] =>
  stepsBetween(from, to)
    .filter((index) => isUsersStep(played, index) || keyTitleOf(played, index) !== undefined)
    .slice(-HIGHLIGHTS_MAX);

/** Tells some steps, or as many of the last ones as make a short paragraph. */
export function tellSteps(played: ScenarioRun, steps: readonly number[]): string {
  const story = sentences(...new Set(steps.map((index) => stepWords(played, index).what)));
  return story.length > STORY_LENGTH_MAX && steps.length > 1 ? tellSteps(played, steps.slice(1)) : story;
}

/** Returns how things stand in a state, if the simulation has words for that. */
export function situationAt(played: ScenarioRun, cursor: number): { headline?: string; detail?: string | undefined } {
  const account = describeState({ ...played, from: 0, cursor }, { isAtRest: false, since: cursor });
  return account.source === "generic" ? {} : account;
}
