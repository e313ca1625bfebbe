// Each random run gets its own probabilities (“swarm testing”, Groce et al., 2012). One run loses many messages and
// duplicates none, while another has a slow node or few requests. Runs with identical probabilities would all miss the
// same bugs.
import { keyedRandom, uniformIndex, randomPurpose } from "#simulator/kernel/random";

export const actionKinds = [
  "deliver",
  "fire",
  "input",
  "restart",
  "heal",
  "wait",
  "crash",
  "drop",
  "duplicate",
  "cut",
] as const;
export type ActionKind = (typeof actionKinds)[number];

/** A kind of step, or a node, is up to 2 ** `weightExponentMax` times less likely than another. */
const weightExponentMax = 5;
/** A run has between 1 and 2 ** `requestExponentMax` requests. */
const requestExponentMax = 6;

/**
 * Delivery orders: uniform, biased towards old messages, or increasingly biased towards new ones so that the protocol
 * makes progress.
 */
const deliveryBiases: readonly ((sample: number) => number)[] = [
  (sample) => sample,
  (sample) => sample * sample,
  (sample) => Math.sqrt(sample),
  (sample) => Math.sqrt(Math.sqrt(sample)),
  (sample) => Math.sqrt(Math.sqrt(Math.sqrt(sample))),
];

export interface ActionWeights {
  /** Weights by kind of step, in the order of `actionKinds`. */
  readonly kinds: readonly number[];
  /** Weights by node. */
  readonly nodes: readonly number[];
  /** Maps a draw in [0, 1) to a relative position among the in-flight messages, also in [0, 1). */
  readonly deliveryBias: (sample: number) => number;
  /** The maximum number of requests. */
  readonly requestsMax: number;
}

export function sampleActionWeights(seed: number, nodes: number): ActionWeights {
  const draw = (key: number): number => keyedRandom(seed, randomPurpose.fault, key);
  const sampleWeight = (key: number): number => 2 ** -Math.floor(draw(key) * (weightExponentMax + 1));
  return {
    kinds: actionKinds.map((_, at) => sampleWeight(at)),
    nodes: Array.from({ length: nodes }, (_, at) => sampleWeight(actionKinds.length + at)),
    deliveryBias: deliveryBiases[
      uniformIndex(keyedRandom(seed, randomPurpose.packet, 0), deliveryBiases.length)
    ] as (typeof deliveryBiases)[number],
    requestsMax: Math.round(2 ** (draw(actionKinds.length + nodes) * requestExponentMax)),
  };
}
