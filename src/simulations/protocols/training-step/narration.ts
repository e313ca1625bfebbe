// Narrates each step. While the GPUs keep in lockstep, the last step of a wave sums up what all of them have done.
import { formatCount, type Narration, type NodeId, type Step, sum } from "../lab-kit";
import {
  cachingGpu,
  gpu,
  gpuCount,
  gpuName,
  gpus,
  layerCount,
  layers,
  type Message,
  type Mode,
  newTokens,
  type Pass,
  prompt,
  roundsIn,
  type State,
  type TrainingTypes,
  valuesOf,
  workersIn,
} from "./state";

type TrainingStep = Step<TrainingTypes>;

const nameOf = ({ part, of, isBackward }: Pass): string =>
  `${isBackward ? "backward" : "forward"} pass${of > 1 ? ` for microbatch ${part + 1}` : ""}`;

function describeDelivery(message: Message, node: NodeId, before: State, after: State): string {
  const name = gpuName(node);
  switch (message.type) {
    case "Load":
      return `${name} loads its share.`;
    case "Compute":
      return `${name} computes ${valuesOf(after).join(", ")}.`;
    case "Exchange":
      return `${name} sends its first number to its neighbour.`;
    case "Chunk": {
      const own = before.chunks[message.index]?.value;
      const { value } = message.chunk;
      if (!before.isExchanging) return `${name} sets ${value} aside until it is ready to exchange.`;
      const isAdded = own !== undefined && after.received < gpuCount;
      return isAdded ? `${name} adds ${value} to its ${own}, making ${own + value}.` : `${name} receives ${value}.`;
    }
    case "Finish":
      return `${name} now has ${after.vector.join(", ")}.`;
    case "Pass":
      return `${name} ${before.queue.length === 0 ? "starts" : "queues"} its part of the ${nameOf(message.pass)}.`;
    case "Generate":
      return `${name} processes ${formatCount(after.work.at(-1) ?? 0, "token")}, and writes “${after.tokens.at(-1)}”.`;
  }
}

const describePassEnd = (node: NodeId, [pass]: readonly Pass[]): string =>
  `${gpuName(node)} finishes its part of the ${pass ? nameOf(pass) : "step"}.`;

function describePipeline({ node = "", request, timer, states, before, stateOf }: TrainingStep): string | undefined {
  if (request?.type === "batch") {
    if (request.microbatches > 1) return `The batch is split into ${request.microbatches} microbatches.`;
    return `The model is too large for one GPU, so each holds ${layerCount / gpuCount} of its ${layerCount} layers. A batch enters GPU 1.`;
  }
  const isFull = (all: TrainingStep["states"]): boolean => Object.values(all).every(({ queue }) => queue.length > 0);
  if (isFull(states) && !isFull(before)) return "All four GPUs now have work, each on a different microbatch.";
  const { queue = [], completed = 0 } = before[node] ?? {};
  const [pass] = queue;
  if (timer === undefined || !pass) return undefined;
  if (node === gpu(0) && stateOf(node).completed > completed)
    return pass.of > 1
      ? "The step is over. The GPUs did the same work as for a whole batch, but overlapped it."
      : "The step is over, and only one GPU was ever working at a time.";
  const turns = node === gpu(-1) && !pass.isBackward && pass.part === pass.of - 1;
  return turns ? "The forward pass ends at GPU 4, which starts the backward pass." : describePassEnd(node, queue);
}

function describeGeneration({ stateOf }: TrainingStep): string | undefined {
  const { tokens, work } = stateOf(cachingGpu);
  const all = stateOf(gpu(0)).work;
  const token = tokens.at(-1);
  const length = tokens.length - 1;
  if (work.length === 1)
    return `To predict “${token}”, the model computes a key and a value for all ${prompt.length} tokens of the prompt. This is prefill.`;
  if (work.length === newTokens)
    return `Both have written the same text, but one has computed ${sum(all)} entries and the other ${sum(work)}.`;
  if (work.at(-1) !== 1) return undefined;
  if (work.length === 2)
    return `Predicting “${token}” needs those keys and values again. One GPU recomputes them, and the other has kept them.`;
  return `For “${token}”, the GPU without a cache processes all ${length} tokens again, and the other only the newest one.`;
}

function describeLayer(type: Message["type"], state: State): string {
  if (type === "Load") return "A layer is a matrix of weights. Each GPU holds only one of its four rows.";
  if (type === "Compute") return "Each GPU multiplies the input by its own row, and gets a quarter of the output.";
  if (type === "Finish") return "That output becomes the input of the next layer.";
  if (state.received < roundsIn("tensor")) return "Each GPU passes a piece of the output to its neighbour.";
  if (state.completed + 1 < layers.length) return "Every GPU now has the whole output.";
  return `Every GPU has the result: ${valuesOf(state).join(", ")}.`;
}

function describeAllReduce(type: Message["type"], { received }: State, mode: Mode): string {
  if (type === "Load") return "Every GPU has a full copy of the model, and takes a quarter of the batch.";
  if (type === "Finish")
    return `Each GPU updates its copy of the model with ${received > 0 ? "the same average" : "its own"} gradient.`;
  if (type === "Compute")
    return mode === "ring"
      ? "Each GPU has four numbers, and all of them need the sum at each position."
      : "From its own data, each GPU computes a different gradient: a correction for every weight.";
  if (received === 0) return "Each GPU sends one number to its neighbour.";
  if (received === 1) return "Each adds the number that it receives to its own, and passes the partial sum on.";
  if (received < gpuCount - 1) return `Each adds again, so the partial sums now cover ${received + 1} GPUs.`;
  if (received === gpuCount - 1) return "Each GPU now holds one finished sum.";
  if (received === roundsIn(mode)) return "Every GPU has all four sums.";
  return `The finished sums travel on round the ring, until each GPU has ${received - gpuCount + 2} of them.`;
}

const progressOf = ({ started, completed, chunks, isExchanging, received, inbox, work }: State): string =>
  [started, completed, chunks.length, isExchanging, received, inbox.length, work.length].join();

function describeWave(step: TrainingStep, mode: Mode): string | undefined {
  const { message, inFlight, stateOf } = step;
  const isInStep = new Set(workersIn(mode).map((node) => progressOf(stateOf(node)))).size === 1;
  const isLoading = inFlight.some((one) => one.message.type === "Load");
  if (!message || !isInStep || isLoading) return undefined;
  if (mode === "cache") return describeGeneration(step);
  const state = stateOf(gpu(0));
  return mode === "tensor" ? describeLayer(message.type, state) : describeAllReduce(message.type, state, mode);
}

const openings: Readonly<Partial<Record<Mode, string>>> = {
  data: `A batch of ${gpus.length} examples arrives.`,
  ring: "An all-reduce begins.",
  tensor: "An input arrives.",
  cache: `The prompt is “${prompt.join(" ")}”.`,
};

export const narration: Narration<TrainingTypes> = {
  request: (request) => {
    if (request.type === "start") return { command: "Start the GPUs", event: "The GPUs start." };
    const batch = request.microbatches > 1 ? `${request.microbatches} microbatches` : "a whole batch";
    return { command: `Train on ${batch}`, event: `A training step on ${batch} begins.` };
  },
  requested: () => "The GPUs start.",
  delivered: (message, _, { self, before, after }) => describeDelivery(message, self, before, after),
  timeout: (_, self) => ({ command: `Let ${gpuName(self)} finish its pass`, event: describePassEnd(self, []) }),
  expired: (_, { self, before }) => describePassEnd(self, before.queue),
  sending: () => "",
  summary: (step, { settings: { mode } }) => {
    const opening = openings[mode];
    const sentence = opening === undefined ? describePipeline(step) : step.request ? opening : describeWave(step, mode);
    return sentence === undefined ? undefined : { sentence };
  },
};
