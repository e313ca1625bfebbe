// Guides a random run by a *pattern*: a counterexample from a smaller configuration. A counterexample in a larger
// configuration needs more steps, but its requests, faults and waits mostly come in the same order. So do many of its
// messages, except that they go to several nodes instead of one.
import { deepEqual } from "#simulator/kernel/canonical";
import type { NetworkModel } from "#simulator/kernel/network";
import type { NodeId } from "#simulator/kernel/protocol";
import { keyedRandom, uniformIndex, randomPurpose } from "#simulator/kernel/random";
import { isDeliverable, type NetAction, type World } from "#simulator/kernel/world";
import type { Envelope } from "../encoding/node-states";
import { resolveSearchAction } from "../search/replay-path";
import {
  similarMessageAction,
  type EnabledRequest,
  type SearchPath,
  type RandomAction,
  payloadType,
} from "./run-steps";

/** The share of runs that ignore the patterns. */
const unguidedShare = 0.25;
/**
 * Each run picks one of these as the probability that the pattern's next step precedes other pending events. At 0, all
 * pending events go first.
 */
const followProbabilities = [1, 1, 0.8, 0.5, 0.25, 0.1, 0] as const;
/** One delivery in the pattern becomes between 1 and 2 ** `fanOutExponentMax` deliveries in the run. */
const fanOutExponentMax = 2;

/** Keys of the random draws, per run and per step. */
const drawKeys = {
  isGuided: 1,
  pattern: 2,
  imitatesMessages: 3,
  followProbability: 4,
  nodes: 5,
  followsNow: 6,
  packet: 7,
} as const;

/** The run whose steps a guide chooses. */
export interface GuidedRun<S, M, I> {
  readonly model: NetworkModel<S, M, I>;
  readonly patterns: readonly SearchPath<M, I>[];
  readonly seed: number;
  readonly steps: number;
  readonly world: World<S, M>;
  /** Returns the requests that a node would accept now. */
  enabledRequests(node: NodeId): readonly EnabledRequest<I>[];
  /** Chooses a pending delivery or timeout. */
  choosePending(): RandomAction<I> | undefined;
  /** Returns the step to the model's next time, if there is one. */
  wait(): RandomAction<I> | undefined;
}

export class PatternGuide<S, M, I> {
  /** The index of the pattern's next step, and the number of deliveries already made for that step. */
  #patternIndex = 0;
  #deliveryCount = 0;
  readonly #pattern: SearchPath<M, I>;
  readonly #followProbability: number;
  readonly #fanOut: number;

  private constructor(
    readonly run: GuidedRun<S, M, I>,
    pattern: SearchPath<M, I>,
  ) {
    // Half of the runs do not imitate deliveries and timeouts.
    this.#pattern =
      this.#draw(drawKeys.imitatesMessages) < 0.5
        ? pattern
        : pattern.filter(({ action: { type } }) => type !== "deliver" && type !== "fire");
    this.#followProbability = followProbabilities[
      uniformIndex(this.#draw(drawKeys.followProbability), followProbabilities.length)
    ] as number;
    this.#fanOut = Math.round(2 ** (this.#draw(drawKeys.nodes) * fanOutExponentMax));
  }

  /** Picks a pattern by the run's seed and returns its guide, or undefined if the run is to be unguided. */
  static forRun<S, M, I>(run: GuidedRun<S, M, I>): PatternGuide<S, M, I> | undefined {
    const { seed, patterns } = run;
    const pattern = patterns[uniformIndex(keyedRandom(seed, randomPurpose.clock, drawKeys.pattern), patterns.length)];
    return pattern && keyedRandom(seed, randomPurpose.clock, drawKeys.isGuided) >= unguidedShare
      ? new PatternGuide(run, pattern)
      : undefined;
  }

  /** Chooses the run's next action. Returns undefined once the pattern is exhausted and no events are pending. */
  choose(): RandomAction<I> | undefined {
    const followsPattern = this.#draw(drawKeys.followsNow, this.run.steps) < this.#followProbability;
    return (followsPattern ? this.#nextStep() : undefined) ?? this.run.choosePending() ?? this.#skipToEnabledStep();
  }

  #draw(key: number, step = 0): number {
    return keyedRandom(this.run.seed, randomPurpose.clock, key, step);
  }

  /** Returns the pattern's next step if it is enabled. */
  #nextStep(): RandomAction<I> | undefined {
    const step = this.#pattern[this.#patternIndex]?.action;
    const action = step && this.#similarAction(step);
    if (action?.type === "deliver" && ++this.#deliveryCount < this.#fanOut) return action;
    // Advance if the pattern's step has been taken, or has had some deliveries and no further message matches.
    const isStepFinished = action !== undefined || this.#deliveryCount > 0;
    if (!isStepFinished) return undefined;
    this.#patternIndex++;
    this.#deliveryCount = 0;
    return action ?? this.#nextStep();
  }

  /** Skips pattern steps that can no longer become enabled. */
  #skipToEnabledStep(): RandomAction<I> | undefined {
    for (; this.#patternIndex < this.#pattern.length; this.#patternIndex++) {
      const action = this.#nextStep();
      if (action) return action;
    }
    return undefined;
  }

  #similarAction(step: SearchPath<M, I>[number]["action"]): RandomAction<I> | undefined {
    const {
      run,
      run: { world, model },
    } = this;
    switch (step.type) {
      case "wait":
        return run.wait();
      case "deliver":
        return this.#similarDelivery(step.envelope);
      case "drop":
      case "duplicate":
        return world.budget[step.type] > 0 ? similarMessageAction(world, step) : undefined;
      case "fire":
        return resolveSearchAction(world, step);
      case "input": {
        const requests = run.enabledRequests(step.node);
        const request =
          requests.find(({ input }) => deepEqual(input, step.input)) ??
          requests.find(({ type }) => type === payloadType(step.input));
        return request && { type: "input", node: request.node, input: request.input };
      }
      case "crash":
      case "restart":
      case "cut":
      case "heal":
        return model.enabled(world).find((action) => deepEqual(action, step));
    }
  }

  /** Delivers a message of the same type on the same channel, or failing that with the same sender or receiver. */
  #similarDelivery({ from, to, message }: Envelope<M>): NetAction<I> | undefined {
    const {
      world,
      model: { channels },
      steps,
    } = this.run;
    const candidates = world.packets.filter(
      (packet) =>
        (packet.from === from || packet.to === to) &&
        payloadType(packet.message) === payloadType(message) &&
        isDeliverable(world, packet, channels),
    );
    const packet =
      candidates.find((other) => other.from === from && other.to === to) ??
      candidates[uniformIndex(this.#draw(drawKeys.packet, steps), candidates.length)];
    return packet && { type: "deliver", packet: packet.id };
  }
}
