// One short story for each idea.
import { type Moment, type Planned, request, type Scenario, type Snapshot, sum } from "../lab-kit";
import {
  cachingGpu,
  gpu,
  gpuCount,
  gradientSums,
  layers,
  newTokens,
  outputOf,
  type Request,
  roundsIn,
  stageMs,
  type State,
  timingOf,
  type TrainingTypes,
  valuesOf,
} from "./state";

type KeyStep = Moment<TrainingTypes>;

const start: readonly Planned<Request>[] = [request(0, gpu(0), { type: "start" })];
const batch = (at: number, microbatches: number): Planned<Request> =>
  request(at, gpu(0), { type: "batch", microbatches });

/** Returns a key step that is about the whole picture, and so highlights nothing. */
const key = (title: string, when: KeyStep["when"], meanwhile?: string): KeyStep => ({
  title,
  when,
  subjects: { shapes: [] },
  ...(meanwhile && { meanwhile }),
});
const all =
  (holds: (state: State) => boolean) =>
  ({ states }: Snapshot<TrainingTypes>): boolean =>
    Object.values(states).every(holds);
const hasComputed = ({ chunks }: State): boolean => chunks.length > 0;
const hasGathered = ({ received }: State): boolean => received === roundsIn("tensor");

export const scenarios: Readonly<Record<string, Scenario<TrainingTypes>>> = {
  data: {
    title: "Data parallelism",
    question: "How do four GPUs train one model?",
    premise: "Each GPU has a copy of the model, but learns from a different part of the batch.",
    watch: "Each row is one GPU, and the model has only four weights.",
    poster: "computed",
    steps: 41,
    schedule: start,
    moments: {
      computed: key("Four different gradients", all(hasComputed)),
      summed: key(
        "The same sums everywhere",
        all(({ received }) => received === roundsIn("data")),
        "The copies would drift apart if each used its own gradient, so the GPUs add them up in an all-reduce.",
      ),
    },
    claim: "Each GPU processed a quarter of the data, and all four copies of the model are still identical.",
    shows: (run) =>
      all(({ completed, vector }) => completed === 1 && vector.join() === run.stateOf(gpu(0)).vector.join())(run),
    tryNext: { text: "Skip the all-reduce", breakRule: "allReduce" },
  },
  "all-reduce": {
    title: "Ring all-reduce",
    question: "How can every GPU get the sum without a central server?",
    premise: "The GPUs pass partial sums round a ring. Each coloured slice is one GPU's contribution.",
    watch: "Each coloured slice will be one GPU's contribution to the number below it.",
    poster: "scattered",
    settings: { mode: "ring" },
    schedule: start,
    moments: {
      scattered: key(
        "Halfway",
        all(({ received }) => received >= gpuCount - 1),
      ),
    },
    claim: "Every link was busy in every round, and each GPU sent less than twice its own data.",
    shows: (run) =>
      run.steps.filter(({ message }) => message?.type === "Chunk").length < 2 * gpuCount * gradientSums.length &&
      all((state) => valuesOf(state).join() === gradientSums.join())(run),
  },
  layers: {
    title: "Model parallelism",
    question: "What if the model does not fit on one GPU?",
    watch: "A timeline will show when each GPU is working.",
    poster: "done",
    settings: { mode: "layers" },
    schedule: [batch(0, 1)],
    moments: {
      entered: key("The batch enters", ({ kind }) => kind === "request"),
      turned: key(
        "The forward pass is over",
        ({ stateOf }) => stateOf(gpu(-1)).queue[0]?.isBackward === true,
        "The batch moves forward through the layers, and each GPU must wait for the one before it.",
      ),
      done: key(
        "Mostly idle",
        all(({ completed }) => completed === 1),
        "The gradients flow back through the same layers, again one GPU at a time.",
      ),
    },
    claim: "Splitting the layers makes the model fit, but makes it no faster.",
    shows: ({ steps }) => timingOf(steps, 0).idle === 100 - 100 / gpuCount,
    tryNext: { text: "Fill the idle time", scenario: "pipeline" },
  },
  pipeline: {
    title: "Pipeline parallelism",
    question: "How can four GPUs in a chain all work at once?",
    premise:
      "Each GPU holds a quarter of the layers. The timelines show a step on a whole batch, and one on microbatches.",
    watch: "Each lane will show when one GPU is working.",
    poster: "done",
    steps: 120,
    settings: { mode: "pipeline" },
    schedule: [batch(0, 1), batch(2 * gpuCount * stageMs + 10, 4)],
    moments: {
      whole: key(
        "One GPU at a time",
        all(({ completed }) => completed === 1),
        "Each GPU holds a quarter of the layers. A batch goes forward through them, and its gradients come back.",
      ),
      split: key("Microbatches", ({ request: asked }) => asked?.type === "batch" && asked.microbatches > 1),
      full: key(
        "The pipeline is full",
        all(({ queue }) => queue.length > 0),
        "GPU 1 hands on each microbatch and starts the next at once.",
      ),
      done: key(
        "The bubble",
        all(({ completed }) => completed === 2),
        "GPUs now wait only while the pipeline fills and drains. That idle time is the bubble.",
      ),
    },
    claim: "The same work took less than half the time, and more microbatches would shrink the bubble further.",
    shows: ({ steps, stateOf }) =>
      stateOf(gpu(0)).completed === 2 && 2 * timingOf(steps, 1).took < timingOf(steps, 0).took,
  },
  tensor: {
    title: "Tensor parallelism",
    question: "How can four GPUs share a single layer?",
    watch: "Each row is one GPU, and the model has two layers.",
    poster: "computed",
    steps: 60,
    settings: { mode: "tensor" },
    schedule: start,
    moments: {
      computed: key("A quarter each", all(hasComputed)),
      gathered: key(
        "The whole output",
        all(hasGathered),
        "The next layer needs the whole output, so the GPUs stop to exchange their pieces.",
      ),
      again: key(
        "The next layer",
        all((state) => state.completed === 1 && hasComputed(state)),
      ),
      done: key(
        "The result",
        all((state) => state.completed === 1 && hasGathered(state)),
        "They have to exchange pieces again, as they would after every layer.",
      ),
    },
    claim:
      "Each GPU held a quarter of the weights and did a quarter of the work, but all had to communicate at every layer.",
    shows: all((state) => valuesOf(state).join() === outputOf(layers.length - 1).join()),
  },
  "kv-cache": {
    title: "The KV cache",
    question: "Why does a language model need memory for every token?",
    premise: "Two GPUs continue the same text. One recomputes every token's key and value, and the other keeps them.",
    watch: "Two GPUs will continue the same text, and each row is the work for one new token.",
    poster: "done",
    settings: { mode: "cache" },
    schedule: start,
    moments: { done: key("The same text", ({ stateOf }) => stateOf(cachingGpu).work.length === newTokens) },
    claim:
      "The cache gives the same text for far less work, but it grows with every token and has to stay in GPU memory.",
    shows: ({ stateOf }) => {
      const plain = stateOf(gpu(0));
      const cached = stateOf(cachingGpu);
      return plain.tokens.join() === cached.tokens.join() && 2 * sum(cached.work) < sum(plain.work);
    },
  },
};
