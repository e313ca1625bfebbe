// The nodes, states and messages of four GPUs that share one model.
import { type NodeId, type Step, sum } from "../lab-kit";

type Vector = readonly number[];

/** One element of a vector that the GPUs are summing or gathering. */
export interface Chunk {
  readonly value: number;
  /** The ranks of the GPUs that have contributed to it. */
  readonly from: readonly number[];
}

/** The forward or backward pass of microbatch `part`, out of `of`, through one pipeline stage. */
export interface Pass {
  readonly part: number;
  readonly of: number;
  readonly isBackward: boolean;
}

export interface State {
  /** The number of steps that this GPU has begun. In a pipeline, only the first GPU counts them. */
  readonly started: number;
  /** The number of steps completed or, under tensor parallelism, of layers left behind. */
  readonly completed: number;
  /** The weights under data parallelism, and the current layer's input under tensor parallelism. */
  readonly vector: Vector;
  /** The gradient, or the current layer's output. */
  readonly chunks: readonly (Chunk | null)[];
  /** Chunks wait here until this GPU has computed its own share. */
  readonly inbox: readonly { readonly index: number; readonly chunk: Chunk }[];
  readonly isExchanging: boolean;
  /** The number of chunks taken from the inbox in the current exchange. */
  readonly received: number;
  /** The pipeline stage's passes. The first is running. */
  readonly queue: readonly Pass[];
  readonly tokens: readonly string[];
  readonly cache: readonly { readonly key: string; readonly value: string }[];
  /** For each generated token, the number of cache entries that had to be computed. */
  readonly work: Vector;
  // History variables.
  /** Whether this GPU has passed on a wrong sum as a finished one. */
  readonly hasSentWrongSum: boolean;
  /** The distinct passes that this stage has finished since it last ended a batch. */
  readonly passes: readonly Pass[];
  /** Whether it has finished every pass of a batch, and has not begun another. */
  readonly hasFinishedBatch: boolean;
}

export type Message =
  | { readonly type: "Chunk"; readonly index: number; readonly chunk: Chunk }
  | { readonly type: "Pass"; readonly pass: Pass }
  /** The phases of a step. Each is a message from a GPU to itself, so that four GPUs' phases play as one wave. */
  | { readonly type: "Load" | "Compute" | "Exchange" | "Finish" | "Generate" };

export type Request = { readonly type: "start" } | { readonly type: "batch"; readonly microbatches: number };

export type Mode = "data" | "ring" | "layers" | "pipeline" | "tensor" | "cache";

export interface TrainingTypes {
  state: State;
  message: Message;
  request: Request;
  rule: "allReduce";
  settings: { mode: Mode };
}

export const gpus: readonly NodeId[] = ["G1", "G2", "G3", "G4"];
/** How long a number takes to reach the next GPU. */
export const hopMs = 10;
export const gpuCount = gpus.length;
/** Of the two GPUs that generate text, only this one keeps a cache. */
export const cachingGpu = "G2";

/** Returns the GPU with this rank, going round the ring. */
export const gpu = (rank: number): NodeId => gpus[(rank + gpuCount) % gpuCount] ?? "";
export const gpuName = (node: NodeId): string => `GPU ${gpus.indexOf(node) + 1}`;
export const isPipelined = (mode: Mode): boolean => mode === "layers" || mode === "pipeline";
export const workersIn = (mode: Mode): readonly NodeId[] => (mode === "cache" ? gpus.slice(0, 2) : gpus);
/** An all-reduce adds for N − 1 rounds and copies for N − 1 more. An all-gather only copies. */
export const roundsIn = (mode: Mode): number => (mode === "tensor" ? 1 : 2) * (gpuCount - 1);
export const valuesOf = ({ chunks }: State): Vector => chunks.flatMap((chunk) => chunk?.value ?? []);

// The tiny models that the GPUs run, and the arithmetic on them.

export const dot = (a: Vector, b: Vector): number => sum(a.map((value, at) => value * (b[at] ?? 0)));

/** Data parallelism fits a linear model to one example per GPU, by gradient descent on the squared error. */
export const initialWeights: Vector = [2, 1, 3, 1];
export const learningRate = 0.1;
const examples: readonly { readonly input: Vector; readonly target: number }[] = [
  { input: [1, 1, 1, 2], target: 7 },
  { input: [2, 1, 3, 1], target: 13 },
  { input: [1, 1, 2, 1], target: 8 },
  { input: [3, 1, 3, 2], target: 15 },
];

/** Returns the gradient of half the squared error on one example. */
export function gradientOf(weights: Vector, example: number): Vector {
  const { input = [], target = 0 } = examples[example] ?? {};
  return input.map((x) => x * (dot(weights, input) - target));
}
export const gradientSums: Vector = initialWeights.map((_, at) =>
  sum(examples.map((_, example) => gradientOf(initialWeights, example)[at] ?? 0)),
);

/** Tensor parallelism applies two linear layers to this input. The GPU of rank i holds row i of each. */
export const layerInput: Vector = [1, 2, 0, 1];
export const layers: readonly (readonly Vector[])[] = [
  [
    [2, 0, 1, 1],
    [1, 0, 3, 0],
    [0, 1, 2, 2],
    [1, 0, 1, 1],
  ],
  [
    [1, 2, 0, 1],
    [0, 1, 1, 0],
    [2, 0, 0, 1],
    [1, 0, 2, 1],
  ],
];
/** Returns the output of a layer, counted from 0, as a single GPU would compute it. */
export const outputOf = (layer: number): Vector =>
  layers.slice(0, layer + 1).reduce((input, rows) => rows.map((weights) => dot(weights, input)), layerInput);

/** A pipeline stage's time for a whole batch, in either direction. */
export const stageMs = 40;
export const durationOf = ({ of }: Pass): number => stageMs / of;
export const layerCount = 8;
export const layerGb = 30;
export const gpuGb = 80;

export const prompt: readonly string[] = ["to", "be", "or", "not", "to"];
export const newTokens = 4;

/** Returns the cache entries of the tokens from `start` on. A token's key is its predecessor. */
export const entriesOf = (tokens: readonly string[], start: number): State["cache"] =>
  tokens.slice(start).map((value, at) => ({ key: tokens[start + at - 1] ?? "", value }));
/** One attention head, which finds an earlier occurrence of the last token and copies its successor. */
export const predict = (tokens: readonly string[], entries: State["cache"]): string =>
  entries.find(({ key }) => key === tokens.at(-1))?.value ?? ".";

// Reads the timeline of a pipelined step off the run.

interface TimedPass extends Pass {
  readonly node: NodeId;
  /** In milliseconds from the start of the step. */
  readonly from: number;
  readonly to: number;
}

interface Timing {
  readonly passes: readonly TimedPass[];
  /** The time from the request to the end of the latest pass, in milliseconds. */
  readonly took: number;
  /** The percentage of that time for which the GPUs have not been working. */
  readonly idle: number;
}

/** Returns the passes that have begun in a training step, counted from 0. An interrupted pass is drawn at its end. */
export function timingOf(steps: readonly Step<TrainingTypes>[], nth: number): Timing {
  const start = steps.filter(({ request }) => request)[nth]?.at ?? 0;
  const passes = new Map<string, TimedPass>();
  for (const { node = "", at, kind, states, before } of steps) {
    const note = (pass: Pass | undefined, offset: number): void => {
      if (!pass || before[node]?.completed !== nth) return;
      const from = at - start + offset * durationOf(pass);
      passes.set(`${node} ${pass.part} ${pass.isBackward}`, { ...pass, node, from, to: from + durationOf(pass) });
    };
    if (kind === "timer") note(before[node]?.queue[0], -1);
    if (kind === "timer" || kind === "restart" || before[node]?.queue.length === 0) note(states[node]?.queue[0], 0);
  }
  const all = [...passes.values()];
  const took = Math.max(0, ...all.map(({ to }) => to));
  const busy = sum(all.map(durationOf));
  return { passes: all, took, idle: took === 0 ? 100 : Math.round(100 - (100 * busy) / (gpuCount * took)) };
}
