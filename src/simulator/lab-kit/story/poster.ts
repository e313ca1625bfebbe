// Chooses a scenario's *poster*: the still image and the question that are shown before it is played.
import { getOrInsert } from "#base/maps";
import type { Recording } from "#simulator/kernel/recording";
import type { ProtocolRule, Scenario } from "../lab";
import { isUserLab } from "../user-lab";
import { diagramOfRun } from "./diagram-of-run";
import { type Framing, posterKeyframe } from "./keyframes";
import type { Keyframe } from "#simulator/views/diagram/keyframe";
import { firstMatchingSteps } from "./step-search";
import type { Story } from "./story";

export const splitSentences = (text: string): readonly string[] => text.split(/(?<=[.?!]) (?=\p{Lu})/u);

/** Returns the question that a scenario answers. */
export function scenarioQuestion({ question, predictions, watch }: Scenario): string {
  const sentences = splitSentences(watch);
  return question ?? predictions?.[0]?.ask ?? sentences.find((one) => one.endsWith("?")) ?? sentences[0] ?? "";
}

/** Returns the state at the scenario's first prediction, or 0 if it has none. */
function askedAt({ run, scenario }: Story): number {
  const [first = 0] = scenario.predictions ? firstMatchingSteps(run, scenario.predictions).values() : [];
  return first;
}

/** In a user's simulation, returns the state after the first step that cites the earliest rule that any step cites. */
function firstDecision({ lab, run }: Story): number | undefined {
  if (!isUserLab(lab)) return undefined;
  const citing = ({ id }: ProtocolRule): number =>
    run.events.findIndex(({ explanations }) => explanations.some(({ rule }) => rule === id)) + 1;
  return lab.rules.map(citing).find((state) => state > 0);
}

/**
 * Returns the poster's state: the scenario's choice, but never one that reveals the answer to a prediction. It
 * defaults to the state at the prediction, or to the one in which a rule first decides, or else to the named step with
 * the most coloured shapes.
 */
export function posterCursor(story: Story): number {
  const { run, scenario } = story;
  const asked = askedAt(story);
  const [named] = [...story.keySteps].find(([, { id }]) => id === scenario.poster) ?? [];
  const chosen = typeof scenario.poster === "number" ? Math.min(scenario.poster, run.length) : named;
  return asked > 0
    ? Math.min(asked, chosen ?? asked)
    : (chosen ?? firstDecision(story) ?? getOrInsert(richestStates, run, () => richestKeyState(story)));
}

export function posterOf(story: Story, framing: Framing): Keyframe {
  const cursor = posterCursor(story);
  const asked = askedAt(story);
  return posterKeyframe(story, cursor, { ...framing, asking: asked > 0 && cursor === asked, asked: undefined });
}

const richestStates = new WeakMap<Recording, number>();
/** The size at which candidate steps are laid out. Only their shapes are counted, so any size will do. */
const TRIAL_SIZE = { width: 620, height: 540 };
/** The number of named steps to consider, counting back from the last. */
const CANDIDATES_MAX = 4;

function richestKeyState(story: Story): number {
  const candidates = [...story.keySteps.keys()].toSorted((a, b) => b - a).slice(0, CANDIDATES_MAX);
  const scores = candidates.map((cursor) => {
    const { ground, bodies } = diagramOfRun({ ...story, cursor }, TRIAL_SIZE);
    return [...ground, ...bodies].filter(({ tint }) => tint !== undefined).length;
  });
  return candidates[scores.indexOf(Math.max(...scores))] ?? story.run.length;
}
