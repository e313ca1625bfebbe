// Finds the steps and the marks that a passage's phrases name.
import { formatPhrase } from "#simulator/views/presenter";
import { firstMatchingSteps } from "./step-search";
import { stepSummaryOf } from "./step-summary";
import type { PlacedPhrase, ScenarioRun } from "./story";

export type NamedStep = Omit<PlacedPhrase, "state">;

/** A run from state `from` to state `to`. */
type Stretch = ScenarioRun & { readonly from: number; readonly to: number };

/** Splits a name into words, so that "S3-timer" matches "S3 timer", and "x=1" matches “x=1” in quotation marks. */
const wordsOfName = (name: string): readonly string[] => name.toLowerCase().match(/[\p{L}\p{N}=+]+/gu) ?? [name];

export const isSameName = (one: string, other: string): boolean =>
  wordsOfName(one).join(" ") === wordsOfName(other).join(" ");

/** Returns the sentence for the step that leads to a state. */
export function narrationAt(clip: Stretch, state: number): string {
  const event = clip.run.events[state - 1];
  const { presenter } = clip.lab;
  return event ? formatPhrase(stepSummaryOf(clip, event, presenter).phrase, presenter) : "";
}

function hasInOrder(words: readonly string[], wanted: readonly string[]): boolean {
  let next = 0;
  for (const word of wanted) {
    next = words.indexOf(word, next) + 1;
    if (next === 0) return false;
  }
  return wanted.length > 0;
}

/** Returns the states of a clip that a name could refer to, in order. */
function statesNamed(clip: Stretch, name: string): readonly number[] {
  const { from, to, run, scenario } = clip;
  if (name === "start") return [from];
  if (name === "end") return [to];
  const states = Array.from({ length: to - from + 1 }, (_, at) => from + at);
  const [, moment] = [...firstMatchingSteps(run, scenario.moments)].find(([id]) => isSameName(id, name)) ?? [];
  if (moment !== undefined) return states.filter((state) => state === moment + 1);
  if (/^\d+$/.test(name)) return states.filter((state) => state === Number(name));
  return states.slice(1).filter((state) => hasInOrder(wordsOfName(narrationAt(clip, state)), wordsOfName(name)));
}

/** Of several steps that fit a phrase, it takes the first that does not precede the previous phrase's. */
export function placePhrases(clip: Stretch, phrases: readonly NamedStep[]): readonly PlacedPhrase[] {
  let latest = clip.from;
  return phrases.map(({ step, marks }) => {
    const states = statesNamed(clip, step);
    const state = states.find((each) => each >= latest) ?? states[0];
    latest = state ?? latest;
    return { step, marks, state };
  });
}
