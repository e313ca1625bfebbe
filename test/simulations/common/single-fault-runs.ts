// Fault injection: replays part of a scenario, disturbs it, and checks the invariants while the schedule carries on.
import type { Recording } from "#simulator/kernel/recording";
import { Simulator } from "#simulator/kernel/simulator";
import { zeroFaultRates, type PlannedAction } from "#simulator/kernel/timing";
import { mayCrash, type NetAction, type World } from "#simulator/kernel/world";
import type { Lab } from "#simulator/lab-kit/lab";
import type { Settings } from "#simulator/lab-kit/public/any-types";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { type Stall, stallOf } from "#simulator/lab-kit/story/stall";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import type { Fault, Recovery, Workload } from "../recovery/recovery";
import { scenarioOf } from "../scenario-run";
import { isExhaustive, oneIn } from "#test/support/sample";

type Run = Recording<unknown, unknown, unknown>;
type State = World<unknown, unknown>;

export interface Outcome {
  readonly fault: Fault;
  /** How to reproduce the run. */
  readonly label: string;
  readonly violated: readonly string[];
  readonly finished: boolean;
  readonly last: State;
}

/** A run goes on for at least this many steps after a fault, because a finished run can still turn unsafe. */
const minimumSteps = 20;
/** The most steps for which a node that restarts late stays down. */
const outageSteps = 40;

interface Baseline {
  readonly run: Run;
  readonly settings: Settings;
}

/** Runs a scenario without any injected fault. */
export function baseline(lab: Lab, workload: Workload): Baseline {
  const { scenario: id, ...overrides } = typeof workload === "string" ? { scenario: workload } : workload;
  const scenario = scenarioOf(lab, id);
  const setup = setupFor(lab, scenario, { off: [], ...overrides });
  const run = openScenario(lab, scenario, setup);
  new ScriptRunner(scenario).prepare(run);
  return { run, settings: setup.parameters };
}

/** A simulation that branches off a run and checks the invariants after every further step. */
class Branch {
  readonly #simulation: Simulator<unknown, unknown, unknown>;
  readonly #violated = new Set<string>();
  world: State;

  constructor(run: Run, length: number, plan: readonly PlannedAction<unknown>[], extra: "crash" | "drop" | undefined) {
    const { model, timing, seed, steps } = run;
    const { budget } = model.init;
    const init = { ...model.init, budget: extra ? { ...budget, [extra]: budget[extra] + 1 } : budget };
    this.#simulation = new Simulator({ ...model, init }, { ...timing, faults: zeroFaultRates, plan }, seed);
    for (const step of steps.slice(0, length)) this.#simulation.take(step);
    this.world = this.#simulation.mutable.world();
  }

  take(action: NetAction<unknown>): void {
    this.#simulation.take({ action, at: this.#simulation.schedule.now });
    this.#check();
  }

  /** Takes the next scheduled step. Returns false if there is none. */
  advance(): boolean {
    const advanced = this.#simulation.advance();
    if (advanced) this.#check();
    return advanced;
  }

  /** Runs until the workload is finished, nothing is left to happen, or `limit` steps have passed. */
  settle(finished: (world: State) => boolean, limit: number): boolean {
    const { schedule, timing } = this.#simulation;
    const lastRequest = Math.max(0, ...timing.plan.map(({ at }) => at));
    for (let taken = 1; taken <= limit && this.advance(); taken++)
      if (taken >= minimumSteps && schedule.now > lastRequest && finished(this.world)) break;
    return finished(this.world);
  }

  /** History properties are checked only here, on the whole history, because they are costly and never recover. */
  violated(): readonly string[] {
    const histories = this.#simulation.model.properties.filter(
      ({ kind, checkHistory }) => kind === "always" && checkHistory,
    );
    return [...this.#violated, ...histories.filter((each) => !each.holds(this.world)).map(({ id }) => id)];
  }

  #check(): void {
    this.world = this.#simulation.mutable.world();
    for (const property of this.#simulation.model.properties)
      if (property.kind === "always" && !property.checkHistory && !property.holds(this.world))
        this.#violated.add(property.id);
  }
}

/** The run's requests and repairs, except any restart of `staysDown`. */
const planOf = ({ steps }: Run, staysDown?: string): readonly PlannedAction<unknown>[] =>
  steps.filter(
    ({ action }) =>
      action.type === "input" || action.type === "heal" || (action.type === "restart" && action.node !== staysDown),
  );

/**
 * Returns the nodes to crash after `at` steps. Between two of a node's own steps, every crash erases the same state, so
 * only the earliest and the latest are tried.
 */
function crashCandidates({ worlds, events }: Run, at: number): readonly string[] {
  const { nodes } = worlds[at]!;
  const neighbours = [events[at - 1], events[at]];
  return Object.keys(nodes).filter(
    (id) => nodes[id]?.up && (isExhaustive || neighbours.some((event) => (event?.node ?? id) === id)),
  );
}

/** Returns the messages to lose after `at` steps. No node can tell when a message was lost, so each is lost once. */
const dropCandidates = ({ worlds }: Run, at: number): State["packets"] =>
  worlds[at]!.packets.filter(({ id }) => isExhaustive || !worlds[at + 1]?.packets.some((later) => later.id === id));

/** Injects every single fault that the assumptions allow into a run. */
export function* singleFaults(lab: Lab, { run, settings }: Baseline, recovery: Recovery): Generator<Outcome> {
  const { finished, steps = 300 } = recovery;
  const excluded = (run.model.assumptions ?? []).flatMap(({ excludes, invariants }) => (invariants ? [] : excludes));
  const outcome = (branch: Branch, fault: Fault, label: string): Outcome => ({
    finished: branch.settle((world) => finished(world, settings), steps),
    fault,
    label,
    violated: branch.violated(),
    last: branch.world,
  });
  for (const at of run.worlds.keys()) {
    for (const packet of excluded.includes("drop") ? [] : dropCandidates(run, at)) {
      const branch = new Branch(run, at, planOf(run), "drop");
      branch.take({ type: "drop", packet: packet.id });
      const { term } = lab.presenter.message(packet.message);
      const label = `drop ${term} from ${packet.from} to ${packet.to} after step ${at}`;
      yield outcome(branch, { kind: "drop", packet }, label);
    }
    for (const node of crashCandidates(run, at).filter((id) => mayCrash(run.model, id))) {
      const crashed = (): Branch => {
        const branch = new Branch(run, at, planOf(run, node), "crash");
        branch.take({ type: "crash", node });
        return branch;
      };
      if (excluded.includes("crash")) continue;
      yield outcome(crashed(), { kind: "crash", node }, `crash ${node} after step ${at}`);
      for (const outage of excluded.includes("restart") ? [] : [0, outageSteps]) {
        const branch = crashed();
        let down = 0;
        while (down < outage && branch.advance()) down++;
        branch.take({ type: "restart", node });
        yield outcome(branch, { kind: "restart", node }, `crash ${node} after step ${at}, restart ${down} steps later`);
      }
    }
  }
}

interface OpeningCrash {
  readonly label: string;
  readonly finished: boolean;
  stall(): Stall | undefined;
}

/** Crashes each node throughout the scenario that a student opens, with its own settings and rules. */
export function* openingCrashes(lab: Lab, { finished, steps = 300 }: Recovery): Generator<OpeningCrash> {
  const scenario = lab.scenarios.find(({ opens }) => opens) ?? lab.scenarios[0]!;
  const setup = setupFor(lab, scenario);
  const whole = openScenario(lab, scenario, setup);
  new ScriptRunner(scenario).prepare(whole);
  for (const at of oneIn(3, [...whole.worlds.keys()], 1))
    for (const node of crashCandidates(whole, at)) {
      const run = openScenario(lab, scenario, setup);
      for (const step of whole.steps.slice(0, at)) run.append(step);
      run.append({ action: { type: "crash", node }, at: run.schedule.now });
      const isFinished = (): boolean => finished(run.last, setup.parameters);
      for (let taken = minimumSteps; taken <= steps; taken += minimumSteps) {
        run.run(at + taken);
        if (isFinished()) break;
      }
      yield {
        label: `${scenario.id}: crash ${node} after step ${at}`,
        finished: isFinished(),
        stall: () => stallOf(lab, setup, run),
      };
    }
}
