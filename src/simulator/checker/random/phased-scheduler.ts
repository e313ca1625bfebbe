// Schedules a random run as a series of phases. Each phase may isolate a node or hold back some types of message, and
// delivers the rest promptly, so that the protocol gets far before the stale messages return. With uniformly random
// steps, most runs do little but time out.
import { getOrInsert } from "#base/maps";
import { keyedRandom, randomPurpose, uniformIndex, weightedIndex } from "#simulator/kernel/random";
import { isDeliverable, mayCrash, type Packet } from "#simulator/kernel/world";
import type { GuidedRun } from "./pattern-guide";
import { payloadType, type RandomAction } from "./run-steps";

/** Each run picks one value from each list. Weights are relative to that of a delivery. */
const options = {
  lateShare: [0.05, 0.15, 0.3, 0.4],
  heldTypeShare: [0, 0.15, 0.3],
  isolationShare: [0, 0.5, 0.9],
  timerWeight: [0.01, 0.03, 0.1],
  requestWeight: [0.0001, 0.0001, 0.05, 0.3, 1],
  crashWeight: [0, 0.005, 0.05, 0.2],
  restartWeight: [0.05, 4, 4],
  duplicateShare: [0, 0.05, 0.3],
  phaseEndWeight: [0.01, 0.03, 0.1],
  /** A message is held back for up to this many phases. */
  heldPhases: [3, 8, 30],
} as const;
/** Each use of a timer or a request makes the next one in the same phase this much less likely. */
const decay = 0.15;
const dropShare = 0.2;
const cutWeight = 0.002;
const healWeight = 0.05;
const waitWeight = 0.03;

interface Candidate<I> {
  readonly action: RandomAction<I>;
  readonly weight: number;
  /** The name under which its uses are counted. */
  readonly key?: string;
}

export class PhasedScheduler<S, M, I> {
  readonly #picked = new Map<string, number>();
  /** The phase from which each message may be delivered, by packet id. */
  readonly #duePhases = new Map<number, number>();
  readonly #heldTypes = new Map<string, boolean>();
  readonly #uses = new Map<string, number>();
  #phase = 0;
  #isolated: string | undefined;
  /** Crashes favour this node, because one that has just acted has something to forget. */
  #lastReceiver: string | undefined;
  #draws = 0;

  constructor(readonly run: GuidedRun<S, M, I>) {
    this.#beginPhase();
  }

  /** Returns the next action, or undefined once only faults are left. */
  choose(): RandomAction<I> | undefined {
    for (let skipped = 0; ; skipped++) {
      const work = [...this.#deliveries(), ...this.#localSteps()];
      // By now, every message is due.
      if (skipped > this.#option("heldPhases"))
        return work[
          weightedIndex(
            this.#draw(),
            work.map(({ weight }) => weight),
          )
        ]?.action;
      const candidates = [...work, ...this.#faults()];
      const weights = candidates.map(({ weight, key = "" }) => weight * (this.#uses.get(key) ?? 1));
      const endWeight = this.#option("phaseEndWeight");
      const chosen = candidates[weightedIndex(this.#draw(), [...weights, endWeight])];
      if (chosen) return this.#take(chosen);
      this.#beginPhase();
    }
  }

  #take({ action, key }: Candidate<I>): RandomAction<I> {
    if (key !== undefined) this.#uses.set(key, (this.#uses.get(key) ?? 1) * decay);
    if (action.type !== "deliver") return action;
    const { budget, packets } = this.run.world;
    if (budget.duplicate > 0 && this.#draw() < this.#option("duplicateShare")) return { ...action, type: "duplicate" };
    if (budget.drop > 0 && this.#draw() < dropShare * this.#option("lateShare")) return { ...action, type: "drop" };
    this.#lastReceiver = packets.find(({ id }) => id === action.packet)?.to;
    return action;
  }

  #beginPhase(): void {
    this.#phase++;
    this.#uses.clear();
    this.#heldTypes.clear();
    this.#isolated = this.#draw() < this.#option("isolationShare") ? this.#pick(this.run.model.nodes) : undefined;
  }

  #deliveries(): readonly Candidate<I>[] {
    const { world, model } = this.run;
    const due = world.packets.filter(
      (packet) => this.#duePhase(packet) <= this.#phase && isDeliverable(world, packet, model.channels),
    );
    return due.length === 0 ? [] : [{ action: { type: "deliver", packet: this.#pick(due).id }, weight: due.length }];
  }

  #duePhase({ id, from, to, message }: Packet<M>): number {
    return getOrInsert(this.#duePhases, id, () => {
      const isHeld =
        from === this.#isolated ||
        to === this.#isolated ||
        this.#draw() < this.#option("lateShare") ||
        getOrInsert(this.#heldTypes, payloadType(message), () => this.#draw() < this.#option("heldTypeShare"));
      return this.#phase + (isHeld ? 1 + uniformIndex(this.#draw(), this.#option("heldPhases")) : 0);
    });
  }

  /** Returns the timeouts, requests and repairs that are enabled, and the step to the model's next time. */
  #localSteps(): readonly Candidate<I>[] {
    const { run } = this;
    const steps: Candidate<I>[] = [];
    for (const { id, timer } of run.world.timers)
      steps.push({ action: { type: "fire", timer: id }, weight: this.#option("timerWeight", timer), key: timer });
    for (const node of run.model.nodes) {
      if (!run.world.nodes[node]?.up)
        steps.push({ action: { type: "restart", node }, weight: this.#option("restartWeight") });
      for (const { input, type } of run.enabledRequests(node))
        steps.push({
          action: { type: "input", node, input },
          weight: this.#option("requestWeight", type),
          key: node + type,
        });
    }
    for (const { link } of run.world.cuts) steps.push({ action: { type: "heal", link }, weight: healWeight });
    const wait = run.wait();
    return wait ? [...steps, { action: wait, weight: waitWeight }] : steps;
  }

  #faults(): readonly Candidate<I>[] {
    const { world, model } = this.run;
    const faults: Candidate<I>[] = [];
    const node = (this.#draw() < 0.75 ? this.#lastReceiver : undefined) ?? this.#pick(model.nodes);
    if (world.budget.crash > 0 && world.nodes[node]?.up && mayCrash(model, node))
      faults.push({
        action: { type: "crash", node },
        weight: this.#lastReceiver ? this.#option("crashWeight") : 0,
        key: "crash",
      });
    // An ordinary cut only delays messages, which the phases do anyway.
    if (model.lastingCuts && world.budget.cut + world.budget.oneWayCut > 0)
      for (const action of model.enabled(world)) if (action.type === "cut") faults.push({ action, weight: cutWeight });
    return faults;
  }

  /** Returns this run's value of an option, which may differ between timers or types of request. */
  #option(name: keyof typeof options, subject = ""): number {
    return getOrInsert(this.#picked, name + subject, () => this.#pick<number>(options[name]));
  }

  #pick<T>(list: readonly T[]): T {
    return list[uniformIndex(this.#draw(), list.length)] as T;
  }

  #draw(): number {
    return keyedRandom(this.run.seed, randomPurpose.which, this.#draws++, -1);
  }
}
