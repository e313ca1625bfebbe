// Replays a shared run. If the simulation has changed, it replays as much as possible and describes the differences. It
// terminates without throwing for any run.
import { canonicalJson } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { nodeRef, phrase, phraseToText } from "#simulator/kernel/phrase";
import type { NetAction } from "#simulator/kernel/world";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import { actionTime } from "#simulator/kernel/timing";
import { commandPhrase, messagePhrase } from "#simulator/views/narration";
import { formatPhrase } from "#simulator/views/presenter";
import { isPossible } from "../moves/moves";
import { scenarioOfRun } from "./defaults";
import { ScriptRunner } from "./script-runner";
import type { Lab, Scenario } from "../lab";
import { type SavedRun, type RunStep, runStepsMax } from "./run";
import { compareWithChecksum } from "./run-check";
import { openScenario, validateSetup, setupFor, findScenario, switchableRules } from "../settings";

export interface Replay {
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly recording: Recording;
  /** One sentence for each way in which this differs from the shared run. */
  readonly changes: readonly string[];
  /** The saved steps that could not be replayed, one numbered line each. */
  readonly unplayed: readonly string[];
  /** A notice of where the scenario's script stopped matching the run, or empty if it matched throughout. */
  readonly misfit: readonly string[];
  /** Supplies the scenario's remaining steps, if only some of them have been played. */
  readonly rest: ScriptRunner | undefined;
}

/** Replays a run. For an unmodified scenario, plays at most `atOnce` steps and leaves the others to `Replay.rest`. */
export function replayRun(lab: Lab, run: SavedRun, atOnce = Infinity): Replay {
  const requested = findScenario(lab, run.scenario);
  const current = requested ?? lab.scenarios[0];
  if (!current) throw new Error(`${lab.title} has no scenario.`);
  const scenario = scenarioOfRun(lab, current, run);
  const changes: string[] = [];
  if (run.scenario !== undefined && !requested)
    changes.push(`There is no scenario “${run.scenario}”, so “${scenario.title}” is shown instead.`);
  const setup = possibleSetup(lab, scenario, run, changes);
  const recording = openScenario(lab, scenario, setup);
  const runner = new ScriptRunner(scenario, run.turn?.from);
  const prepared = run.steps !== undefined || runner.prepare(recording, atOnce);
  changes.push(...followSavedSteps(lab, setup, recording, runner, run));
  const unplayed = listUnplayed(lab, recording, run.steps ?? []);
  return { scenario, setup, recording, changes, unplayed, misfit: runner.misfit, rest: prepared ? undefined : runner };
}

function followSavedSteps(
  lab: Lab,
  setup: RunSetup,
  recording: Recording,
  runner: ScriptRunner,
  { steps, check }: Pick<SavedRun, "steps" | "check">,
): readonly string[] {
  const ended = steps && followSteps(lab, setup, recording, runner, steps);
  if (ended !== undefined) return [ended, describeRemainingSteps(recording.length)];
  return check === undefined ? [] : describeDifferences(recording, check);
}

/** Applies the run's settings over the scenario's. An invalid one is ignored and reported in `changes`. */
function possibleSetup(lab: Lab, scenario: Scenario, run: SavedRun, changes: string[]): RunSetup {
  const scenarioSetup = setupFor(lab, scenario);
  const accepted = Object.entries(run.parameters ?? {}).filter(([id, value]) => {
    const problems = validateSetup(lab, {
      ...scenarioSetup,
      off: [],
      parameters: { ...scenarioSetup.parameters, [id]: value },
    });
    changes.push(...problems.map((problem) => `${problem} The scenario's value is used instead.`));
    return problems.length === 0;
  });
  const off = (run.off ?? scenario.off).filter((id) => {
    const isKnown = switchableRules(lab).some((rule) => rule.id === id);
    if (!isKnown) changes.push(`${lab.title} has no rule “${id}” to switch off.`);
    return isKnown;
  });
  return {
    ...scenarioSetup,
    parameters: { ...scenarioSetup.parameters, ...Object.fromEntries(accepted) },
    off: [...new Set(off)],
    seed: run.seed ?? scenarioSetup.seed,
  };
}

/** Appends the steps. Returns an explanation for the first that is impossible, or undefined if all succeed. */
function followSteps(
  lab: Lab,
  setup: RunSetup,
  recording: Recording,
  runner: ScriptRunner,
  steps: NonNullable<SavedRun["steps"]>,
): string | undefined {
  try {
    for (const entry of steps) {
      const count = typeof entry === "number" ? entry : 1;
      for (let left = count; left > 0; left--) {
        if (recording.length >= runStepsMax) return `This run exceeds the limit of ${runStepsMax} steps.`;
        const step = typeof entry === "number" ? runner.next(recording) : validatedStep(lab, setup, recording, entry);
        if (!step) return `The run now ends at step ${recording.length}, but it was longer when it was saved.`;
        if (typeof entry !== "number") runner.interfered();
        recording.append(step);
      }
    }
    return undefined;
  } catch (error) {
    return error instanceof Error ? endSentence(error.message) : `Step ${recording.length + 1} is not possible here.`;
  }
}

/** Lists the saved steps beyond the end of a replay. */
function listUnplayed(lab: Lab, recording: Recording, steps: NonNullable<SavedRun["steps"]>): readonly string[] {
  let end = 0;
  return steps.flatMap((entry) => {
    const first = Math.max(end, recording.length) + 1;
    end += typeof entry === "number" ? entry : 1;
    if (end < first) return [];
    if (typeof entry !== "number") return [`${first}. ${describeAction(lab, entry.action, recording.last)}`];
    return [end === first ? `${first}. A step chosen by the seed` : `${first}–${end}. Steps chosen by the seed`];
  });
}

/** Describes a saved action, which may name a timer or a request that the simulation no longer has. */
function describeAction({ presenter }: Lab, action: NetAction<unknown>, world: Recording["last"]): string {
  if (action.type === "fire" && !world.timers.some(({ id }) => id === action.timer))
    return `Fire timer ${action.timer}`;
  if (action.type === "input") return `Send ${action.node} the request ${JSON.stringify(action.input)}`;
  return formatPhrase(commandPhrase(action, world, presenter), presenter);
}

/** An upper bound on times and rates, far beyond any real run in any unit. */
const magnitudeMax = 1e9;

/** Validates a step that a user chose, including the arguments that the model does not check itself. */
function validatedStep(
  lab: Lab,
  setup: RunSetup,
  recording: Recording,
  { action, at, picks }: RunStep,
): NetStep<unknown> {
  const refuse = (why: string): never => {
    throw new Error(`Step ${recording.length + 1} is not possible here: ${why}.`);
  };
  const { schedule, last, model } = recording;
  if (at !== undefined && !(at >= schedule.now)) refuse("its time is earlier than the previous step's");
  if ("packet" in action && !last.packets.some(({ id }) => id === action.packet))
    refuse(explainMissingPacket(lab, recording, action.packet));
  switch (action.type) {
    case "deliver":
    case "drop":
    case "duplicate":
    case "fire":
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "suspect":
    case "cut":
      break;
    case "delay":
      if (!(action.by > 0 && action.by < magnitudeMax)) refuse("the delay is out of range");
      break;
    case "skew":
    case "drift":
      if (!(Math.abs(action.type === "skew" ? action.by : action.rate) < magnitudeMax))
        refuse("the clock error is out of range");
      break;
    case "input": {
      const end = { lab, setup, run: recording, from: recording.length, cursor: recording.length };
      if (!isPossible(end, { kind: "request", node: action.node, request: action.input as object }))
        refuse("this cannot happen now");
      break;
    }
    default: {
      const same = canonicalJson(action);
      if (!model.enabled(last).some((possible: NetAction<unknown>) => canonicalJson(possible) === same))
        refuse("this cannot happen now");
    }
  }
  return { action, at: at ?? actionTime(schedule, action), ...(picks === undefined ? {} : { picks }) };
}

/** Explains why a message is not in flight. */
function explainMissingPacket({ presenter }: Lab, { worlds, events }: Recording, packet: number): string {
  const sent = [...(worlds[0]?.packets ?? []), ...events.flatMap((event) => event.sent)];
  const message = sent.find(({ id }) => id === packet);
  const end = events.find(
    ({ action }) => (action.type === "deliver" || action.type === "drop") && action.packet === packet,
  );
  if (!message || !end) return "this message was not sent";
  const route = phrase`from ${nodeRef(message.from)} to ${nodeRef(message.to)}`;
  const outcome = end.action.type === "drop" ? "was lost" : "had arrived";
  const what = phrase`the message ${messagePhrase(message.message, presenter)} ${route} ${outcome} in step ${end.index + 1}`;
  return phraseToText(what, (word) => presenter.word(word));
}

function describeDifferences(recording: Recording, check: string): readonly string[] {
  const difference = compareWithChecksum(recording, check);
  if (difference === undefined) return [];
  const changed = (detail: string): readonly string[] => [
    `The simulation has changed since this run was saved: ${detail}. The new run is shown.`,
  ];
  if (difference.kind === "held") return changed("the steps are the same, but a node's state differs");
  const { step, exact } = difference;
  return changed(
    step > recording.length ? "the run ends differently" : `the run diverges ${exact ? "at" : "at about"} step ${step}`,
  );
}

const describeRemainingSteps = (length: number): string =>
  length === 0
    ? "None of its steps could be replayed."
    : length === 1
      ? "Only the first step is shown."
      : `Only the first ${length} steps are shown.`;

const endSentence = (message: string): string => (/[.!?]$/.test(message) ? message : `${message}.`);
