// A scenario's prediction questions. The cursor is the position in the run that is being shown. While a question is
// unanswered, the step that it asks about and all later steps are hidden.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Recording } from "#simulator/kernel/recording";
import type { Prediction } from "#simulator/lab-kit/lab";
import { firstMatchingSteps } from "#simulator/lab-kit/story/step-search";
import { pause } from "../state/playback";
import { type PlayerState, storyIn, withStory } from "../state/player-state";
import { scriptedSteps } from "../state/scripted";

type AnyPrediction = Prediction<unknown, unknown, unknown>;

export interface PredictionQuestion {
  readonly prediction: AnyPrediction;
  /** The index of the event that the question asks about. */
  readonly event: number;
}

export const predictionsOf = ({ scenario }: PlayerState): readonly AnyPrediction[] =>
  scenario.predictions ?? noPredictions;
const noPredictions: readonly AnyPrediction[] = [];

/** Returns the next unanswered question at or after the cursor. */
function nextQuestion(state: PlayerState, recording: Recording): PredictionQuestion | undefined {
  const story = storyIn(state);
  if (!story?.asking) return undefined;
  const eventIndexes = firstMatchingSteps(recording, predictionsOf(state));
  const open = predictionsOf(state).flatMap((prediction): readonly PredictionQuestion[] => {
    const event = eventIndexes.get(prediction.id);
    return event === undefined ||
      event < state.cursor ||
      event >= scriptedSteps(state) ||
      story.answers.has(prediction.id)
      ? []
      : [{ prediction, event }];
  });
  return open.sort((a, b) => a.event - b.event)[0];
}

/** Returns the number of steps that can be shown without revealing an answer. */
export const revealableSteps = (state: PlayerState, recording: Recording): number =>
  Math.min(nextQuestion(state, recording)?.event ?? Infinity, recording.length);

/** Returns the unanswered question about the step that follows the cursor. */
export function questionAt(state: PlayerState, recording: Recording): PredictionQuestion | undefined {
  const next = nextQuestion(state, recording);
  return next?.event === state.cursor ? next : undefined;
}

/**
 * If every answer names exactly one node, and no two name the same one, maps each node to the index of its answer.
 * Otherwise returns undefined.
 */
export function answersByNode(
  { answers }: Pick<AnyPrediction, "answers">,
  nodes: readonly NodeId[],
): ReadonlyMap<NodeId, number> | undefined {
  const spaced = (text: string): string => ` ${text.replaceAll(/[^\p{L}\p{N}]+/gu, " ")} `;
  const byNode = new Map(
    answers.flatMap(({ text }, index) => {
      const [node, ...others] = nodes.filter((name) => spaced(text).includes(spaced(name)));
      return node === undefined || others.length > 0 ? [] : [[node, index] as const];
    }),
  );
  return byNode.size === answers.length ? byNode : undefined;
}

export interface AnsweredQuestion {
  readonly prediction: AnyPrediction;
  /** The index of the user's answer, or undefined if the user asked to be shown the answer. */
  readonly chosen: number | undefined;
  readonly correct: number;
}

/** Returns the answered question about the step just before the cursor, if there is one. */
export function answeredQuestionAt(state: PlayerState, recording: Recording): AnsweredQuestion | undefined {
  const story = storyIn(state);
  if (!story?.asking) return undefined;
  const at = state.cursor - 1;
  const eventIndexes = firstMatchingSteps(recording, predictionsOf(state));
  const prediction = predictionsOf(state).find(({ id }) => eventIndexes.get(id) === at && story.answers.has(id));
  return (
    prediction && {
      prediction,
      chosen: story.answers.get(prediction.id),
      correct: correctAnswerIndex(prediction, recording, at),
    }
  );
}

/** Returns the index of the correct answer for the event at `at`, or -1 if no answer matches. */
function correctAnswerIndex(prediction: AnyPrediction, recording: Recording, at: number): number {
  const event = recording.events[at];
  const after = recording.worlds[at + 1];
  const before = recording.worlds[at];
  return event && after && before ? prediction.answers.findIndex((answer) => answer.holds(event, after, before)) : -1;
}

/** Records the user's answer (undefined for "show me") and reveals the step. */
export function submitAnswer(state: PlayerState, recording: Recording, choice: number | undefined): PlayerState {
  const question = questionAt(state, recording);
  if (!question) return state;
  const answers = new Map([...(storyIn(state)?.answers ?? []), [question.prediction.id, choice]]);
  return {
    ...pause(withStory(state, { answers })),
    cursor: question.event + 1,
    selected: { kind: "event", event: question.event, isAutomatic: true },
    notice: undefined,
  };
}

/** Turns questions on or off and clears the answers. */
export const setQuestionsEnabled = (state: PlayerState, asking: boolean): PlayerState =>
  pause(withStory(state, { asking, answers: new Map() }));
