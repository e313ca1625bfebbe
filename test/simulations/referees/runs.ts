// The runs that referees are shown: scenarios, random play from them, and variations on each rule's counterexample.
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { clockFaultActions } from "#simulator/kernel/clocks";
import type { RunSetup } from "#simulator/kernel/model";
import { keyedRandom, randomPurpose, uniformIndex } from "#simulator/kernel/random";
import type { Recording } from "#simulator/kernel/recording";
import { actionTime } from "#simulator/kernel/timing";
import { allLinks, isCut, isRunning, type NetAction, type World, zeroFaultBudget } from "#simulator/kernel/world";
import {
  ablationRequest,
  earlyRandomSearchRound,
  interpretAblation,
  searchSafety,
} from "#simulator/lab-kit/checks/ablation";
import type { Lab, LabProposal, Scenario } from "#simulator/lab-kit/lab";
import { offeredRequests } from "#simulator/lab-kit/moves/moves";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { clampParameters, openScenario, setupFor } from "#simulator/lab-kit/settings";
import { same } from "./relations";

export interface PlayedRun {
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly recording: Recording;
}

type Action = NetAction<unknown>;

/** The most steps taken from a scenario, played at random, and played after a variation. */
const scenarioSteps = 120;
const randomSteps = 60;
const closingSteps = 10;

class Dice {
  #rolls = 0;
  constructor(readonly seed: number) {}
  roll(): number {
    return keyedRandom(this.seed, randomPurpose.which, this.#rolls++);
  }
  below(size: number): number {
    return uniformIndex(this.roll(), size);
  }
  pick<T>(options: readonly T[]): T | undefined {
    return options[this.below(options.length)];
  }
}

const take = (recording: Recording, action: Action): void =>
  recording.append({ action, at: actionTime(recording.schedule, action) });

function playScenario(lab: Lab, scenario: Scenario, setup: RunSetup, length: number): PlayedRun {
  const recording = openScenario(lab, scenario, setup);
  new ScriptRunner(scenario).prepare(recording, length);
  return { scenario, setup, recording };
}

/** Returns one fault, as its actions. Like a user's, it is not limited by the fault budget. */
function randomFault({ model, last: world }: Recording, dice: Dice): readonly Action[] {
  const node = dice.pick(model.nodes.filter((id) => isRunning(world, id)));
  const packet = dice.pick(world.packets)?.id;
  if (node === undefined) return [];
  const cuts = allLinks(model.nodes)
    .filter((link) => link.includes(node) && !isCut(world, ...link))
    .map((link): Action => ({ type: "cut", link }));
  const faults: readonly (readonly (Action | undefined)[])[] = [
    [{ type: "crash", node }],
    [
      { type: "crash", node },
      { type: "restart", node },
    ],
    [{ type: "pause", node }],
    cuts,
    [dice.pick(cuts)],
    ...(packet === undefined ? [] : (["drop", "drop", "duplicate"] as const).map((type) => [{ type, packet }])),
    ...(model.hasTimers || model.readsClocks ? [[dice.pick(clockFaultActions(node, 1, model.readsClocks))]] : []),
  ];
  return dice.pick(faults)!.filter((action) => action !== undefined);
}

/** Returns a request, a repair, or a delivery or timeout out of turn. */
function randomMove(
  lab: Lab,
  { setup, recording: run }: PlayedRun,
  dice: Dice,
  isHeld: (action: Action) => boolean,
): Action | undefined {
  const position = { lab, setup, run, from: 0, cursor: run.length };
  const node = dice.pick(run.model.nodes)!;
  const offered = dice.roll() < 0.25 ? dice.pick(offeredRequests(position, node)) : undefined;
  if (offered) return { type: "input", node, input: offered };
  const enabled = run.model.enabled({ ...run.last, budget: zeroFaultBudget }).filter((action) => !isHeld(action));
  // Choosing the type first keeps the many deliveries from crowding out the requests.
  const type = dice.pick([...new Set(enabled.map((action) => action.type))]);
  return dice.pick(enabled.filter((action) => action.type === type));
}

/**
 * Continues a run. Each run has its own rates, because some violations need a calm network and others a hostile one.
 * In half of the runs, one node receives nothing for a while.
 */
function playOn(lab: Lab, played: PlayedRun, dice: Dice): PlayedRun {
  const { recording } = played;
  const faultRate = lab.presenter.alone ? 0 : dice.pick([0, 0.03, 0.06, 0.12])!;
  const moveRate = dice.pick([0.1, 0.25, 0.6])!;
  const deaf = dice.pick(recording.model.nodes);
  const deafTurns = dice.roll() < 0.5 ? dice.below(randomSteps) : 0;
  for (let turn = 0; turn < randomSteps; turn++) {
    const isHeld = (action: Action): boolean =>
      turn < deafTurns &&
      action.type === "deliver" &&
      recording.last.packets.some(({ id, to }) => id === action.packet && to === deaf);
    const roll = dice.roll();
    const due = roll < faultRate + moveRate ? undefined : recording.nextEvent();
    if (due && !isHeld(due.action)) recording.append(due);
    else
      for (const action of roll < faultRate ? randomFault(recording, dice) : [randomMove(lab, played, dice, isHeld)])
        if (action) take(recording, action);
  }
  return played;
}

const scenarioRuns = (lab: Lab): readonly PlayedRun[] =>
  lab.scenarios.map((scenario) => playScenario(lab, scenario, setupFor(lab, scenario), scenarioSteps));

/**
 * Plays at random from a point in a scenario. Unless `off` is given, successive seeds keep the scenario's rules, switch
 * every rule on, and switch each off in turn. Half of the runs also change a switch or a choice.
 */
function randomRun(lab: Lab, seed: number, off?: readonly string[]): PlayedRun {
  const dice = new Dice(seed);
  const scenario = dice.pick(lab.scenarios)!;
  const ruleSets = [scenario.off, [], ...lab.rules.map(({ id }) => [id])];
  const usual = setupFor(lab, scenario, { off: off ?? ruleSets[seed % ruleSets.length]! });
  const changes = lab.parameters.flatMap((parameter): RunSetup["parameters"][] => {
    if (parameter.kind === "switch") return [{ [parameter.id]: !usual.parameters[parameter.id] }];
    return parameter.kind === "choice" ? [{ [parameter.id]: dice.pick(parameter.options)!.value }] : [];
  });
  const parameters = clampParameters(lab.parameters, {
    ...usual.parameters,
    ...(dice.roll() < 0.5 && dice.pick(changes)),
  });
  const length = Math.round(dice.roll() ** 2 * Math.min(scenario.steps, scenarioSteps / 2));
  return playOn(lab, playScenario(lab, scenario, { ...usual, parameters }, length), dice);
}

/** Returns the checker's counterexample for each rule that protects an invariant. */
function counterexamples(lab: Lab, statesMax: number): readonly PlayedRun[] {
  return lab.rules.flatMap((rule) => {
    const request = {
      ...ablationRequest(lab, rule, { ...defaultSearchBounds, statesMax }),
      huntAfter: earlyRandomSearchRound,
    };
    if (!lab.build(request.setup).properties.some(({ id, kind }) => id === rule.protects && kind === "always"))
      return [];
    const { setup, run } = interpretAblation(lab, rule, request, runToEnd(searchSafety(lab, request)));
    return run ? [{ scenario: lab.scenarios[0]!, setup, recording: run }] : [];
  });
}

/** Identifies an action without the ids of messages and timers, which an inserted fault may change. */
function describe({ packets, timers }: World, action: Action): unknown {
  if ("packet" in action) return { ...packets.find(({ id }) => id === action.packet), id: action.type };
  if (action.type === "fire") return { ...timers.find(({ id }) => id === action.timer), id: action.type, after: 0 };
  return action;
}

/** One crash, restart or pause, to be inserted after some number of steps. */
interface Insertion {
  readonly length: number;
  readonly faults: readonly Action[];
}

const insertionsUpTo = ({ worlds, model }: Recording, end: number): readonly Insertion[] =>
  worlds.slice(0, end).flatMap((world, length) =>
    model.nodes
      .filter((node) => isRunning(world, node))
      .flatMap((node) =>
        ([["crash"], ["crash", "restart"], ["pause"]] as const).map((types) => ({
          length,
          faults: types.map((type) => ({ type, node })),
        })),
      ),
  );

/** Inserts the faults, repeats as many of the original steps up to `end` as remain possible, and lets the run go on. */
function withInsertion(original: PlayedRun, { length, faults }: Insertion, end: number): PlayedRun {
  const { steps, worlds, model } = original.recording;
  const recording = original.recording.fork(length);
  for (const fault of faults) take(recording, fault);
  for (let index = length; index < end; index++) {
    const step = steps[index]!;
    const world = recording.last;
    const wanted = describe(worlds[index]!, step.action);
    const action = model
      .enabled({ ...world, budget: { ...zeroFaultBudget, [step.action.type]: 1 } })
      .find((one) => one.type === step.action.type && same(describe(world, one), wanted));
    if (action) recording.append({ action, at: Math.max(step.at, recording.schedule.now) });
  }
  return drain({ ...original, recording });
}

function drain(played: PlayedRun): PlayedRun {
  const { recording } = played;
  for (let left = closingSteps, due; left > 0 && (due = recording.nextEvent()); left--) recording.append(due);
  return played;
}

/** Yields a run and, if it has a violation, up to `count` variations in which a fault may erase the evidence. */
function* withVariations(lab: Lab, played: PlayedRun, count: number): Generator<PlayedRun> {
  yield played;
  const ends = played.recording.violations().map(({ step }) => step);
  if (ends.length === 0 || lab.presenter.alone) return;
  const end = Math.max(...ends);
  const dice = new Dice(played.recording.length);
  const insertions = [...insertionsUpTo(played.recording, end)];
  // Late insertions come first, because they are the most likely to leave the violation in place.
  for (let left = count; left > 0 && insertions.length > 0; left--)
    yield withInsertion(played, insertions.splice(-1 - Math.floor(dice.roll() ** 3 * insertions.length), 1)[0]!, end);
}

/**
 * Yields every kind of run. Their number grows in proportion to `effort`. Most of the random runs are played
 * only while `needsMore` holds.
 */
export function* runsOf(lab: Lab, effort: number, needsMore: () => boolean): Generator<PlayedRun> {
  for (const played of scenarioRuns(lab)) yield* withVariations(lab, played, 4 * effort);
  for (const played of counterexamples(lab, 20_000 * effort)) yield* withVariations(lab, played, 12 * effort);
  for (let seed = 0; seed < (needsMore() ? 320 : 16) * effort; seed++)
    yield* withVariations(lab, randomRun(lab, seed), 2);
}

/** Yields random runs with every rule on, in which only a bug can violate an invariant. */
export function* runsWithEveryRule(lab: Lab, effort: number): Generator<PlayedRun> {
  for (const scenario of lab.scenarios)
    yield playScenario(lab, scenario, setupFor(lab, scenario, { off: [] }), scenarioSteps);
  for (let seed = 0; seed < 30 * effort; seed++) yield randomRun(lab, seed, []);
}

/** Yields a proposal's stored run with its closing steps, and random runs with the proposal adopted. */
export function* runsWithProposal(lab: Lab, { id, scenario }: LabProposal): Generator<PlayedRun> {
  if (scenario) yield drain(playScenario(lab, scenario, setupFor(lab, scenario), scenario.steps));
  for (let seed = 0; seed < 4; seed++) yield randomRun(lab, seed, [id]);
}
