// What each GPU does: ring collectives, a pipeline stage, and generation.
import type { Context, Definition, Handlers, NodeId, Run } from "../lab-kit";
import {
  cachingGpu,
  dot,
  durationOf,
  entriesOf,
  gpu,
  gpuCount,
  gpus,
  gradientOf,
  initialWeights,
  isPipelined,
  layerInput,
  layers,
  learningRate,
  newTokens,
  type Pass,
  predict,
  prompt,
  type Request,
  roundsIn,
  type State,
  type TrainingTypes,
  valuesOf,
  workersIn,
} from "./state";

type Here = Context<TrainingTypes>;

function passOn({ chunks }: State, index: number, here: Here): void {
  const chunk = chunks[index];
  if (chunk) here.send(gpu(gpus.indexOf(here.self) + 1), { type: "Chunk", index, chunk });
}

/** Computes this GPU's share: a gradient, or one element of a layer's output. */
function compute(state: State, here: Here): State {
  const rank = gpus.indexOf(here.self);
  const { mode } = here.settings;
  const row = layers[state.completed]?.[rank] ?? [];
  const chunks =
    mode === "tensor"
      ? gpus.map((_, at) => (at === rank ? { value: dot(row, state.vector), from: [rank] } : null))
      : gradientOf(state.vector, rank).map((value) => ({ value, from: [rank] }));
  // The GPUs exchange and sum their gradients before any update. Without the all-reduce, each applies its own at once.
  const skipsExchange = mode === "data" && !here.rules.allReduce;
  here.send(here.self, { type: skipsExchange ? "Finish" : "Exchange" });

  return { ...state, started: 1, chunks };
}

/** Takes each chunk from the inbox, adds it to this GPU's own or copies it, and passes the result round the ring. */
function drain(state: State, here: Here): State {
  const [next, ...inbox] = state.inbox;
  const { mode } = here.settings;
  if (!next || !state.isExchanging) return state;
  const { index, chunk } = next;
  const own = state.chunks[next.index];
  const received = state.received + 1;
  const isAdding = own && received < gpuCount;
  const merged = isAdding ? { value: own.value + chunk.value, from: [...chunk.from, ...own.from] } : chunk;
  const chunks = state.chunks.map((one, at) => (at === index ? merged : one));
  const after = { ...state, inbox, received, chunks, isExchanging: received < roundsIn(mode) };
  const hasMore = mode === "data" || (mode === "tensor" && state.completed + 1 < layers.length);
  if (after.isExchanging) passOn(after, index, here);
  else if (hasMore) here.send(here.self, { type: "Finish" });
  return drain(after, here);
}

/** Updates the weights with the average gradient, or moves on to the next layer. */
function finish(state: State, here: Here): State {
  const completed = state.completed + 1;
  const values = valuesOf(state);
  if (here.settings.mode === "tensor") {
    here.send(here.self, { type: "Compute" });
    return { ...state, completed, vector: values, chunks: [], received: 0 };
  }
  const step = learningRate / (state.chunks[0]?.from.length ?? 1);
  const vector = state.vector.map((weight, at) => Math.round(100 * (weight - step * (values[at] ?? 0))) / 100);
  return { ...state, completed, vector };
}

function enqueue(state: State, passes: readonly Pass[], here: Here): State {
  const [first] = state.queue.length === 0 ? passes : [];
  if (first) here.setTimer("pass", durationOf(first));
  return { ...state, queue: [...state.queue, ...passes] };
}

const split = (of: number, isBackward: boolean): readonly Pass[] =>
  Array.from({ length: of }, (_, part) => ({ part, of, isBackward }));

/** Follows GPipe's schedule, in which the backward passes begin once every forward pass has finished. */
function finishPass(state: State, here: Here): State {
  const [pass, ...rest] = state.queue;
  const rank = gpus.indexOf(here.self);
  if (!pass) return state;
  const next = rank + (pass.isBackward ? -1 : 1);
  const isLast = pass.part === pass.of - 1;
  if (next >= 0 && next < gpuCount) here.send(gpu(next), { type: "Pass", pass });
  const completed = state.completed + (pass.isBackward && isLast ? 1 : 0);
  return enqueue({ ...state, completed, queue: [] }, next === gpuCount && isLast ? split(pass.of, true) : rest, here);
}

function generate(state: State, here: Here): State {
  const { tokens, cache, work } = state;
  if (work.length === newTokens) return state;
  const fresh = entriesOf(tokens, cache.length);
  const entries = [...cache, ...fresh];
  if (work.length + 1 < newTokens) here.send(here.self, { type: "Generate" });
  return {
    ...state,
    started: 1,
    tokens: [...tokens, predict(tokens, entries)],
    cache: here.self === cachingGpu ? entries : [],
    work: [...work, fresh.length],
  };
}

function init(_: NodeId, { settings }: Run<TrainingTypes>): State {
  const vector = settings.mode === "tensor" ? layerInput : initialWeights;
  const ring = { vector, chunks: [], inbox: [], isExchanging: false, received: 0 };
  const history = { hasSentWrongSum: false, passes: [], hasFinishedBatch: false };
  return { started: 0, completed: 0, ...ring, queue: [], tokens: prompt, cache: [], work: [], ...history };
}

/** A GPU that restarts begins its interrupted pass again. */
const onStart = (state: State, here: Here): State => enqueue({ ...state, queue: [] }, state.queue, here);

/** A pipeline takes two batches, so that their timelines can be compared. */
function requests({ started, completed }: State, self: NodeId, run: Run<TrainingTypes>): readonly Request[] {
  const { mode } = run.settings;
  if (self !== gpu(0) || started > completed || started >= (mode === "pipeline" ? 2 : 1)) return [];
  return isPipelined(mode)
    ? [1, 2, 4, 8].map((microbatches) => ({ type: "batch", microbatches }))
    : [{ type: "start" }];
}

function onRequest(state: State, request: Request, here: Here): State {
  const { mode } = here.settings;
  const next = { ...state, started: state.started + 1 };
  if (request.type === "batch") return enqueue(next, split(request.microbatches, false), here);
  const type = mode === "cache" ? "Generate" : mode === "ring" ? "Compute" : "Load";
  for (const node of workersIn(mode)) here.send(node, { type });
  return next;
}

const onMessage: Definition<TrainingTypes>["onMessage"] = {
  Load: (state, _, __, here) => {
    here.send(here.self, { type: "Compute" });
    return { ...state, started: 1 };
  },
  Compute: (state, _, __, here) => compute(state, here),
  Exchange: (state, _, __, here) => {
    passOn(state, gpus.indexOf(here.self), here);
    return drain({ ...state, isExchanging: true }, here);
  },
  Chunk: (state, { index, chunk }, _, here) => drain({ ...state, inbox: [...state.inbox, { index, chunk }] }, here),
  Finish: (state, _, __, here) => finish(state, here),
  Pass: (state, { pass }, _, here) => enqueue(state, [pass], here),
  Generate: (state, _, __, here) => generate(state, here),
};

export const handlers: Handlers<TrainingTypes> = {
  init,
  volatile: ["cache"],
  onStart,
  requests,
  onRequest,
  onMessage,
  onTimer: (state, _, here) => finishPass(state, here),
};
