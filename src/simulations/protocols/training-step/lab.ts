// One training step on four GPUs, with data, pipeline or tensor parallelism, and generation with a KV cache. The models
// are tiny, but every number is computed from them.
import { protocol } from "../lab-kit";
import { narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, hasDoneShare, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { gpuName, gpus, hopMs, isPipelined, type TrainingTypes, valuesOf, workersIn } from "./state";
import { invariants } from "./violations";

export default protocol<TrainingTypes>({
  ...handlers,
  title: "Training on four GPUs",
  summary:
    "Four GPUs train one model together, because one would be too slow or too small. They split the data, the layers, or each layer's weights.",
  simplifications: [
    "The models are linear and have 4 or 32 weights, so a chunk of the all-reduce is one number instead of millions.",
    "Pipeline stages only take time, the same forward as backward. Transfers are free, and small microbatches lose no efficiency.",
    "Tensor parallelism shows only the forward pass, with an all-gather after each layer. Megatron-LM pairs the layers, to need one all-reduce for each pair.",
    "The language model is a single attention head with exact matching.",
    "Messages are never lost or duplicated, and a GPU that restarts loses only its KV cache and its current pass. A real job would go back to a checkpoint.",
  ],
  nodes: gpus,
  displayNames: Object.fromEntries(gpus.map((node) => [node, gpuName(node)])),
  settings: {
    mode: {
      title: "Technique",
      options: {
        data: "Data parallelism",
        ring: "Ring all-reduce",
        layers: "Layers on different GPUs",
        pipeline: "Pipeline parallelism",
        tensor: "Tensor parallelism",
        cache: "Generation with a KV cache",
      },
      initial: "data",
    },
  },
  rules,
  channels: "fifo",
  latency: ({ settings }) => (isPipelined(settings.mode) ? [0, 0] : [hopMs, hopMs]),

  historyVariables,
  assumptions,
  invariants,
  reachable: {
    done: {
      title: "Every GPU finishes its share",
      holds: (_, { stateOf, settings: { mode } }) => workersIn(mode).every((node) => hasDoneShare(stateOf(node), mode)),
    },
  },

  narration,
  inspect: (state) => [
    { label: "weights or input", value: state.vector.join(", ") },
    { label: "gradient or output", value: valuesOf(state).join(", ") || "none" },
    { label: "queued passes", value: state.queue.length },
    { label: "cached tokens", value: state.cache.length, volatile: true },
  ],
  label: (message) =>
    message.type === "Chunk" ? { detail: `${message.chunk.value}`, says: `${message.chunk.value}` } : "",
  tints: gpus,
  picture,

  situation,
  play,
  featured: ["data", "all-reduce", "pipeline", "kv-cache"],
  scenarios,
  guide: `
# Splitting the data
Each GPU [computes a gradient from its own examples](data#computed), and an all-reduce sums them. On a ring,
[each GPU first finishes one of the sums](all-reduce#scattered), and the sums then travel round to the others.
# Splitting the model
With its layers on different GPUs, a model fits but [leaves them mostly idle](layers#done), until microbatches
[fill the pipeline](pipeline#full). Splitting [each layer's weights](tensor#computed) keeps every GPU busy, but needs an exchange at every layer.
# Generating text
A [KV cache](kv-cache#done) trades memory for work, by keeping each token's key and value.
`,
});
