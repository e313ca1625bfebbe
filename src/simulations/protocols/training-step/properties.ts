// Splitting the work must not change the result.
import type { Assumption, HistoryVariables, LocalStep } from "../lab-kit";
import {
  entriesOf,
  gpuCount,
  gpus,
  gradientSums,
  initialWeights,
  isPipelined,
  layers,
  learningRate,
  type Mode,
  newTokens,
  outputOf,
  type Pass,
  predict,
  prompt,
  roundsIn,
  type State,
  type TrainingTypes,
} from "./state";

/** Returns whether a GPU has done all of its part in the latest step of `steps`. */
export function isDone({ completed, received, work }: State, mode: Mode, steps = 1): boolean {
  if (mode === "cache") return work.length === newTokens;
  if (mode === "ring") return received === roundsIn(mode);
  if (mode === "tensor") return completed === layers.length - 1 && received === roundsIn(mode);
  return completed >= steps;
}

/** One step can take several chunks from the inbox, so a wrong sum may be passed on and overwritten within it. */
function sendsWrongSum({ after, message, sent, settings: { mode } }: LocalStep<TrainingTypes>): boolean {
  if (mode === "tensor") return false;
  const chunks = sent.flatMap((one) => (one.message.type === "Chunk" ? one.message : []));
  // An exchange opens with the GPU's own number. Each later chunk goes out in the round that produced it.
  const forwarded = chunks.slice(message?.type === "Exchange" ? 1 : 0);
  const firstRound = Math.min(after.received, roundsIn(mode) - 1) - forwarded.length + 1;
  return forwarded.some(
    ({ index, chunk }, at) => firstRound + at >= gpuCount - 1 && chunk.value !== gradientSums[index],
  );
}

function passesAfter({ before: { passes, queue }, kind }: LocalStep<TrainingTypes>): readonly Pass[] {
  const pass = kind === "timer" ? queue[0] : undefined;
  if (!pass) return passes;
  const isOther = ({ part, isBackward }: Pass): boolean => part !== pass.part || isBackward !== pass.isBackward;
  return [...passes.filter((one) => one.of === pass.of && isOther(one)), pass];
}
const isWholeBatch = (passes: readonly Pass[]): boolean => passes.length / 2 === passes[0]?.of;

export const historyVariables: HistoryVariables<TrainingTypes> = {
  hasSentWrongSum: (past, step) => past || sendsWrongSum(step),
  passes: (_, step) => (step.after.completed > step.before.completed ? [] : passesAfter(step)),
  hasFinishedBatch: (past, step) =>
    isWholeBatch(passesAfter(step)) || (past && step.after.queue.every(({ isBackward }) => isBackward)),
};

/** Unlike `isDone`, does not trust the GPU's counters, which a lost or duplicated message can mislead. */
export const hasDoneShare = (state: State, mode: Mode): boolean =>
  isPipelined(mode) ? state.hasFinishedBatch : isDone(state, mode) && isCorrect(state, mode);

export function isCorrect({ chunks, completed, received, tokens, hasSentWrongSum }: State, mode: Mode): boolean {
  if (hasSentWrongSum) return false;
  const isOver = received >= roundsIn(mode);
  if (mode === "tensor")
    return chunks.every((chunk, at) => (chunk ? chunk.value === outputOf(completed)[at] : !isOver));
  if (mode !== "cache")
    return chunks.every(
      (chunk, at) => (!isOver && (chunk?.from.length ?? 0) < gpuCount) || chunk?.value === gradientSums[at],
    );
  const earlier = tokens.slice(0, -1);
  return tokens.length === prompt.length || tokens.at(-1) === predict(earlier, entriesOf(earlier, 0));
}

export const differing = (states: readonly State[]): readonly string[] => {
  const updated = gpus.filter((_, rank) => (states[rank]?.completed ?? 0) > 0);
  const modelOf = (node = ""): string => `${states[gpus.indexOf(node)]?.vector.join()}`;
  const other = updated.find((node) => modelOf(node) !== modelOf(updated[0]));
  return other === undefined ? [] : [...updated.slice(0, 1), other];
};

export const assumptions: Readonly<Record<string, Assumption<TrainingTypes>>> = {
  reliable: { that: "no message is lost or duplicated", excludes: ["drop", "duplicate"] },
};

/** Whether the weights are the initial ones or, after the update, one step of gradient descent on the whole batch. */
export const hasDescended = ({ vector, completed }: State): boolean =>
  initialWeights.every((weight, at) => {
    const expected = weight - (completed > 0 ? (learningRate * (gradientSums[at] ?? 0)) / gpuCount : 0);
    // Weights are rounded to two decimal places.
    return Math.abs((vector[at] ?? NaN) - expected) <= 0.005;
  });
