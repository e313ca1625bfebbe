// Plays the run that a guide's cue names: a scenario up to one of its moments, perhaps followed by a fault.
import { actionTime } from "#simulator/kernel/timing";
import type { NetAction } from "#simulator/kernel/world";
import type { Lab } from "../lab";
import { worldAt } from "../lab-play";
import { actionsOf, type LabPosition } from "../moves/moves";
import { allMoves, playFaults } from "../moves/offers";
import { replayRun } from "../runs/replay";
import type { SavedRun } from "../runs/run";
import { openingScenario } from "../settings";
import { firstMatchingSteps } from "./step-search";
import type { ScenarioRun } from "./story";

interface Fault {
  readonly type: "crash" | "drop" | "duplicate" | "cut";
  readonly node?: string | undefined;
  /** Words from the label of the message to drop or repeat. A crash also loses the node's messages that have them. */
  readonly message?: string | undefined;
}

/** A position is a moment's id or a number of steps. */
export interface CueOptions {
  /** The position at which playing starts. */
  readonly from?: string | undefined;
  readonly fault?: Fault | undefined;
  /** The position at which playing ends. Steps are counted from the fault, or else from the start of playing. */
  readonly until?: string | undefined;
  /** Makes the target, or the state just after the fault, the one in which a question waits. The run then goes on. */
  readonly waits?: true | undefined;
  /** Moves the target to the scenario's next question. Playing ends there if it is "asked", and otherwise starts. */
  readonly ownQuestion?: "asked" | "answered" | undefined;
}

export interface CueRun extends ScenarioRun {
  /** Undefined if the cue leaves it open. */
  readonly from: number | undefined;
  readonly to: number;
  /** The state in which the run waits for a question's answer, if it does. */
  readonly waitsAt?: number;
  /** One sentence for each part of the cue that the run does not have. */
  readonly problems: readonly string[];
}

/** A run that has not ended this many steps after a fault is treated as endless, like one with heartbeats. */
const ENDLESS_STEPS = 150;
/** The number of steps shown after the fault in an endless run. */
const AFTERMATH_STEPS = 48;

const stepCount = (position = ""): number | undefined => (/^\d+$/.test(position) ? Number(position) : undefined);

/** `target` names the state at which playing ends or, with a fault, the state in which that strikes. */
export function playCue(lab: Lab, target: SavedRun, options: CueOptions): CueRun {
  const { from, fault, until, waits, ownQuestion } = options;
  const isBare = [target.scenario, target.steps, target.moment].every((part) => part === undefined);
  const replay = replayRun(lab, isBare ? { ...target, scenario: openingScenario(lab)?.id } : target);
  const { scenario, setup, recording } = replay;
  const problems = [...replay.changes];
  const stateAt = (position: string | undefined, run = recording, origin = 0): number | undefined => {
    if (position === undefined) return undefined;
    const steps = stepCount(position);
    const event = firstMatchingSteps(run, scenario.moments).get(position);
    if (steps !== undefined) return Math.min(origin + steps, run.length);
    if (event === undefined) problems.push(`The moment “${position}” does not occur in “${scenario.title}”.`);
    return event === undefined ? undefined : event + 1;
  };
  const cursor = stateAt(target.moment ?? target.step?.toString());
  const played = { lab, scenario, setup, run: recording, from: stateAt(from), problems };
  const at = cursor ?? 0;
  if (ownQuestion) {
    const questions = [...firstMatchingSteps(recording, scenario.predictions ?? []).values()];
    const question = Math.min(...questions.filter((event) => event >= at));
    const asked = Number.isFinite(question) ? question : at;
    const end = stateAt(until, recording, asked) ?? Math.min(question + 1, recording.length);
    return ownQuestion === "asked" ? { ...played, to: asked } : { ...played, from: asked, to: end };
  }
  if (waits && !fault)
    return { ...played, waitsAt: at, to: Math.max(stateAt(until, recording, at) ?? recording.length, at) };
  if (!fault) return { ...played, to: stateAt(until, recording, played.from) ?? cursor ?? recording.length };
  const run = recording.fork(at);
  const actions = faultActions({ lab, setup, run, from: at, cursor: at }, fault);
  if (actions.length === 0) return { ...played, to: at, problems: [...problems, "This fault cannot happen here."] };
  for (const action of actions) run.append({ action, at: actionTime(run.schedule, action) });
  const struck = run.length;
  const limit = struck + Math.min(stepCount(until) ?? ENDLESS_STEPS, 10 * ENDLESS_STEPS);
  run.run(limit);
  const to = stateAt(until, run, struck) ?? (run.length < limit ? run.length : struck + AFTERMATH_STEPS);
  return waits ? { ...played, run, waitsAt: struck, to } : { ...played, run, from: played.from ?? at, to };
}

/** Returns the question that the scenario itself asks in the state where a cue's run ends, with its answers. */
export function scenarioQuestionAt({ scenario: { predictions = [] }, run, to }: CueRun) {
  const prediction = predictions.find(({ id }) => firstMatchingSteps(run, predictions).get(id) === to);
  const event = run.events[to];
  const before = run.worlds[to];
  const after = run.worlds[to + 1];
  if (!prediction || !event || !before || !after) return undefined;
  const options = prediction.answers.map((answer) => ({
    text: answer.text,
    why: answer.reason,
    isRight: answer.holds(event, after, before),
  }));
  return { ask: prediction.ask, options };
}

/** Returns the actions of the first move that fits the fault's description, or none. */
function faultActions(position: LabPosition, { type, node, message }: Fault): readonly NetAction<unknown>[] {
  const { presenter } = position.lab;
  const { packets } = worldAt(position);
  const named = packets.filter((packet) => {
    const { term, detail, says = "" } = presenter.message(packet.message);
    return `${term} ${detail} ${says}`.toLowerCase().includes(message?.toLowerCase() ?? "");
  });
  const involves = (...nodes: readonly string[]): boolean =>
    node === undefined || nodes.some((id) => id === node || presenter.word(id) === node);
  const fits = (action: NetAction<unknown> | undefined): boolean => {
    if (action?.type !== type) return false;
    if ("node" in action) return involves(action.node);
    if ("link" in action) return involves(...action.link);
    return named.some(({ id, from, to }) => id === action.packet && involves(from, to));
  };
  const at = { ...position, faults: playFaults };
  const actions = allMoves(at)
    .filter(({ kind }) => kind === type || (kind === "isolate" && type === "cut"))
    .map((move) => actionsOf(at, move))
    .find(([first]) => fits(first));
  const lost = type === "crash" && message !== undefined ? named.filter(({ from }) => involves(from)) : [];
  return actions ? [...actions, ...lost.map(({ id }) => ({ type: "drop", packet: id }) as const)] : [];
}
