// Random runs of a network model with the checker's steps: any message may arrive next, regardless of latency. A run
// depends only on its seed and the patterns (`pattern-guide.ts`).
import { ChoiceSource } from "#simulator/kernel/choice-source";
import { MutableWorld } from "#simulator/kernel/mutable-world";
import type { NetworkModel } from "#simulator/kernel/network";
import type { NodeId } from "#simulator/kernel/protocol";
import { keyedRandom, uniformIndex, randomPurpose, weightedIndex } from "#simulator/kernel/random";
import { mayExpire, mustExpire, type TimerWindow, timerWindow } from "#simulator/kernel/timer-window";
import { type TransitionContext, applyAction } from "#simulator/kernel/transition";
import { affordableCuts, canCut, isDeliverable, mayCrash, type World } from "#simulator/kernel/world";
import { PatternGuide } from "./pattern-guide";
import { PhasedScheduler } from "./phased-scheduler";
import { type ActionKind, actionKinds, type ActionWeights, sampleActionWeights } from "./action-weights";
import { type EnabledRequest, type SearchPath, type RandomAction, payloadType } from "./run-steps";

/** The number of draws before falling back to enumerating the enabled actions. */
const triesMax = 60;

/** Plays one run at a time; `start` resets it. */
export class RandomRun<S, M, I> {
  steps = 0;
  seed = 0;
  world: World<S, M>;
  readonly #mutable: MutableWorld<S, M>;
  readonly #choices = new ChoiceSource(this);
  readonly #context: TransitionContext<S, M, I>;
  /** The current index into the model's `times`. */
  #time = 0;
  /** The window of each timer, by id, if the model honours durations. */
  readonly #windows: (TimerWindow | undefined)[] = [];
  #weights: ActionWeights;
  #requestCount = 0;
  #guide: PatternGuide<S, M, I> | PhasedScheduler<S, M, I> | undefined;
  /** Caches the enabled requests of each node state. */
  readonly #requestCache = new WeakMap<object, readonly EnabledRequest<I>[]>();

  constructor(
    readonly model: NetworkModel<S, M, I>,
    readonly patterns: readonly SearchPath<M, I>[] = [],
    readonly isPhased = false,
  ) {
    const { protocol, nodeIndex, channels, lastingCuts, init, nodes } = model;
    this.#mutable = new MutableWorld<S, M>(nodeIndex, init.budget);
    this.#context = { protocol, nodeIndex, channels, lastingCuts, pick: this.#choices.pick, now: 0 };
    this.#weights = sampleActionWeights(0, nodes.length);
    this.world = init;
  }

  /** The choices made in the last step, as indices. */
  get picks(): readonly number[] {
    return this.#choices.picks;
  }

  start(seed: number): void {
    this.seed = seed;
    this.steps = 0;
    this.#requestCount = 0;
    this.#setTime(0);
    this.world = this.#mutable.load(this.model.init).world();
    this.#recordTimerWindows(0);
    this.#weights = sampleActionWeights(seed, this.model.nodes.length);
    this.#guide = this.isPhased ? new PhasedScheduler(this) : PatternGuide.forRun(this);
  }

  /** Returns the seed's next action, or undefined when the run is over. */
  choose(): RandomAction<I> | undefined {
    const action = this.#guide ? this.#guide.choose() : this.#choose(actionKinds);
    return action && !this.#respectsTimers(action) ? this.#choose(actionKinds) : action;
  }

  /** Chooses a pending delivery or timeout. */
  choosePending(): RandomAction<I> | undefined {
    return this.#choose(["deliver", "fire"]);
  }

  /** Takes a step, replaying `picks` if given. Throws without changing anything if the step is not enabled. */
  take(action: RandomAction<I>, picks?: readonly number[]): void {
    if (!this.#respectsTimers(action)) throw new Error("The durations of the timers rule this step out.");
    const { nextTimer } = this.world;
    this.#choices.beginStep(picks);
    if (action.type === "wait") this.#setTime((this.model.times ?? []).indexOf(action.until));
    else applyAction(this.#context, this.#mutable, action);
    if (action.type === "input") this.#requestCount++;
    this.world = this.#mutable.world();
    this.#recordTimerWindows(nextTimer);
    this.steps++;
  }

  /** Takes a step if it is enabled, and returns whether it was. */
  tryTake(action: RandomAction<I>, picks: readonly number[]): boolean {
    try {
      this.take(action, picks);
      return true;
    } catch {
      return false;
    }
  }

  /** Returns the step to the model's next time, if there is one. */
  wait(): RandomAction<I> | undefined {
    const until = this.model.times?.[this.#time + 1];
    return until !== undefined && this.#respectsTimers({ type: "wait", until }) ? { type: "wait", until } : undefined;
  }

  /** Returns the requests that a node would accept now. */
  enabledRequests(node: NodeId): readonly EnabledRequest<I>[] {
    const nodeState = this.world.nodes[node];
    if (!nodeState?.up) return [];
    const cached = this.#requestCache.get(nodeState);
    if (cached) return cached;
    const requests = this.model.protocol
      .inputs(nodeState.state, node)
      .map((input) => ({ node, input, type: payloadType(input) }));
    this.#requestCache.set(nodeState, requests);
    return requests;
  }

  #recordTimerWindows(firstId: number): void {
    if (this.model.timerDrift === undefined) return;
    for (const { id, after } of this.world.timers)
      if (id >= firstId) this.#windows[id] = timerWindow(this.model, this.#time, after);
  }

  #respectsTimers(action: RandomAction<I>): boolean {
    if (action.type === "fire") return mayExpire(this.#windows[action.timer], this.#time);
    return action.type !== "wait" || !this.world.timers.some(({ id }) => mustExpire(this.#windows[id], this.#time));
  }

  #setTime(time: number): void {
    this.#time = time;
    this.#context.now = this.model.times?.[time] ?? 0;
  }

  #choose(kinds: readonly ActionKind[]): RandomAction<I> | undefined {
    const { seed, steps, world, model } = this;
    const kindWeights = kinds.map((kind) => this.#weights.kinds[actionKinds.indexOf(kind)] as number);
    for (let attempt = 0; attempt < triesMax; attempt++) {
      const kind = kinds[
        weightedIndex(keyedRandom(seed, randomPurpose.which, steps, attempt), kindWeights)
      ] as ActionKind;
      const action = this.#sampleAction(
        kind,
        keyedRandom(seed, randomPurpose.packet, steps, attempt),
        keyedRandom(seed, randomPurpose.timer, steps, attempt),
      );
      if (action && this.#respectsTimers(action)) return action;
    }
    const enabled = model
      .enabled(world)
      .filter((action) => this.#respectsTimers(action))
      .filter(({ type }) => (type === "input" ? this.#mayRequest : true) && kinds.some((kind) => kind === type));
    if (enabled.length === 0) return kinds.includes("wait") ? this.wait() : undefined;
    return enabled[uniformIndex(keyedRandom(seed, randomPurpose.which, steps, triesMax), enabled.length)];
  }

  get #mayRequest(): boolean {
    return this.#requestCount < this.#weights.requestsMax;
  }

  /**
   * Returns the action of this kind that `sample` selects, provided that it is enabled and its node's weight exceeds
   * `nodeSample`. Both samples are uniform in [0, 1).
   */
  #sampleAction(kind: ActionKind, sample: number, nodeSample: number): RandomAction<I> | undefined {
    const {
      world,
      world: { packets, timers, cuts, budget },
      model: { nodes, channels },
    } = this;
    const pickFrom = <T>(list: readonly T[]): T | undefined => list[uniformIndex(sample, list.length)];
    const isNodeSelected = (node: string | undefined): node is string =>
      node !== undefined && nodeSample < this.#nodeWeight(node);
    switch (kind) {
      case "deliver": {
        const packet = packets[uniformIndex(this.#weights.deliveryBias(sample), packets.length)];
        return packet && isNodeSelected(packet.to) && isDeliverable(world, packet, channels)
          ? { type: kind, packet: packet.id }
          : undefined;
      }
      case "drop":
      case "duplicate": {
        const packet = budget[kind] > 0 ? pickFrom(packets) : undefined;
        return packet && { type: kind, packet: packet.id };
      }
      case "fire": {
        const timer = pickFrom(timers);
        return timer && isNodeSelected(timer.node) ? { type: kind, timer: timer.id } : undefined;
      }
      case "input":
        return this.#mayRequest ? this.#sampleRequest(sample, nodeSample) : undefined;
      case "crash":
      case "restart": {
        const node = pickFrom(nodes);
        const isEnabled =
          isNodeSelected(node) &&
          world.nodes[node]?.up === (kind === "crash") &&
          (kind === "restart" || (budget.crash > 0 && mayCrash(this.model, node)));
        return isEnabled ? { type: kind, node } : undefined;
      }
      case "cut": {
        const cut = pickFrom(affordableCuts(nodes, budget));
        return cut && canCut(world, cut) ? { type: kind, ...cut } : undefined;
      }
      case "heal": {
        const link = pickFrom(cuts)?.link;
        return link && { type: kind, link };
      }
      case "wait":
        return this.wait();
    }
  }

  /**
   * Samples a client request. The type is chosen before the node, because requests that few nodes accept would
   * otherwise hardly ever be made.
   */
  #sampleRequest(typeSample: number, nodeSample: number): RandomAction<I> | undefined {
    const requests = this.model.nodes.flatMap((node) => this.enabledRequests(node));
    const types = [...new Set(requests.map(({ type }) => type))];
    if (types.length === 0) return undefined;
    const type = types[uniformIndex(typeSample, types.length)];
    const candidates = requests.filter((request) => request.type === type);
    const { node, input } = candidates[
      weightedIndex(
        nodeSample,
        candidates.map((request) => this.#nodeWeight(request.node)),
      )
    ] as EnabledRequest<I>;
    return { type: "input", node, input };
  }

  #nodeWeight(node: NodeId): number {
    return this.#weights.nodes[this.model.nodeIndex.of(node)] as number;
  }
}
