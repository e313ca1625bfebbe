// Plays a scenario or a saved run with the user's moves, and says how it ends. The terminal and assistants share it.
import { formatCount, joinList } from "#base/text";
import { simulate } from "#simulator/kernel/step-choosers";
import { historyOf } from "#simulator/lab-kit/client-anomalies";
import { findMove } from "#simulator/lab-kit/direct/find-move";
import { MoveError } from "#simulator/lab-kit/direct/patterns";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { moveName } from "#simulator/lab-kit/moves/move-names";
import { moveOf } from "#simulator/lab-kit/moves/moves";
import { restoreTurn } from "#simulator/lab-kit/play/saved-turn";
import { type TurnStart, takeOver } from "#simulator/lab-kit/play/start";
import { act, advance, isAtRest, isCutShort, outlookOf, truncate, type Turn, wake } from "#simulator/lab-kit/play/turn";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { type Stall, stallAfterTakeover, stallOf } from "#simulator/lab-kit/story/stall";
import {
  openScenario,
  setupFor,
  type SetupOverrides,
  switchableRules,
  withParameters,
} from "#simulator/lab-kit/settings";
import { pairOf } from "#simulator/lab-kit/story/pair";
import { conclusionAt } from "#simulator/lab-kit/story/conclusion";
import { accountText, describeState } from "#simulator/lab-kit/story/describe-state";
import { UsageError } from "./arguments";
import type { Injection } from "./injection";

export interface PlayedRun extends Omit<TurnStart, "cursor"> {
  /** Set if the user took over. */
  readonly turn?: Turn;
  /** How the run departs from its script, or from what was saved. */
  readonly notices: readonly string[];
  readonly atStepLimit: boolean;
  readonly stall: Stall | undefined;
}

interface Steering {
  readonly injections: readonly Injection[];
  /** The length of the run. Defaults to the scenario's or, after a move, to however long the outcome takes. */
  readonly steps: number | undefined;
}

/** Plays up to a step, even through mere heartbeats, unless nothing more can happen. */
function playUntil(start: Turn, step: number): Turn {
  let turn = start;
  while (turn.cursor < step && !isAtRest(wake(turn))) turn = advance(wake(turn));
  return turn;
}

function makeMove(turn: Turn, name: string): Turn {
  try {
    return act(turn, findMove(turn, name));
  } catch (error) {
    throw error instanceof MoveError ? new UsageError(error.message) : error;
  }
}

function playTurn(start: Turn, { injections, steps }: Steering, notices: readonly string[]): PlayedRun {
  let turn = start;
  for (const { afterStep, action } of injections.toSorted((a, b) => a.afterStep - b.afterStep)) {
    turn = playUntil(turn, afterStep);
    turn = makeMove(turn, action);
  }
  while (turn.cursor < (steps ?? Infinity) && !isAtRest(turn)) turn = advance(turn);
  const outcome = isAtRest(turn) && !isCutShort(turn) ? outlookOf(turn).headline : undefined;
  turn = truncate(playUntil(turn, steps ?? 0));
  const { lab, scenario, setup, run } = turn;
  const hasSettled = outcome === outlookOf(turn).headline || (isAtRest(turn) && !isCutShort(turn));
  // Some node may be left waiting in a system that works, so the simulation's own view of the situation decides.
  const own = lab.situation(turn, true);
  const mayBeStalled = hasSettled && (!own || own.tone === "warning" || own.tone === "bad");
  const stall = mayBeStalled ? stallAfterTakeover(lab, setup, run) : undefined;
  return { lab, scenario, setup, run, turn, notices, atStepLimit: !hasSettled, stall };
}

const firstStepOf = ({ injections }: Steering): number => Math.min(...injections.map(({ afterStep }) => afterStep));

const unsteered: Steering = { injections: [], steps: undefined };

/** Returns the failing run that the pane shows when one more rule is switched off in a scenario, if there is one. */
function switchedRun(lab: Lab, scenario: Scenario, overrides: SetupOverrides): TurnStart | undefined {
  const { off = [] } = overrides;
  const [rule, another] = switchableRules(lab).filter(({ id }) => off.includes(id) && !scenario.off.includes(id));
  if (!rule || another) return undefined;
  const shown = playAsWritten(lab, scenario, { ...overrides, off: off.filter((id) => id !== rule.id) }, unsteered);
  const { broken, harm } = pairOf({ ...shown, to: shown.run.length }, rule) ?? {};
  if (!broken || harm?.property === undefined) return undefined;
  return { lab, scenario, setup: broken.setup, run: broken.run.fork(broken.to), cursor: broken.to };
}

/**
 * If the run ends before a move's step, the move is made at the end. A run without a rule goes on as it does in the
 * pane, if the scenario alone stops short of the failure.
 */
export function playScenario(lab: Lab, scenario: Scenario, overrides: SetupOverrides, steering: Steering): PlayedRun {
  const played = playAsWritten(lab, scenario, overrides, steering);
  const isSteered = steering.injections.length > 0 || steering.steps !== undefined;
  if (isSteered && played.notices.length === 0) return played;
  const whole = isSteered ? playAsWritten(lab, scenario, overrides, unsteered) : played;
  const switched = whole.run.violations().length === 0 ? switchedRun(lab, scenario, overrides) : undefined;
  return switched ? playRecorded(switched, steering, []) : played;
}

function playAsWritten(lab: Lab, scenario: Scenario, overrides: SetupOverrides, steering: Steering): PlayedRun {
  const setup = setupFor(lab, scenario, overrides);
  const run = openScenario(lab, scenario, withParameters(lab, setup, overrides.parameters));
  const script = new ScriptRunner(scenario);
  const isSteered = steering.injections.length > 0;
  simulate(run, () => script.next(run), isSteered ? firstStepOf(steering) : (steering.steps ?? scenario.steps));
  const position = { lab, scenario, setup, run, cursor: run.length };
  if (isSteered) return playTurn(takeOver(position, Object.keys(overrides.parameters ?? {})), steering, script.misfit);
  const atStepLimit = script.next(run) !== undefined;
  const isInScript = atStepLimit && run.length < (scenario.script?.length ?? 0);
  const stall = isInScript || conclusionAt(position) !== undefined ? undefined : stallOf(lab, setup, run);
  return { ...position, notices: script.misfit, atStepLimit, stall };
}

/** Replays a saved run. A move replaces the rest of it, and a greater length continues it as free play. */
export function playSaved(lab: Lab, saved: SavedRun, steering: Steering): PlayedRun {
  const { scenario, setup, recording: run, changes: notices } = replayRun(lab, saved);
  return playRecorded({ lab, scenario, setup, run }, steering, notices, saved.turn);
}

function playRecorded(
  { lab, scenario, setup, run }: Omit<TurnStart, "cursor">,
  steering: Steering,
  notices: readonly string[],
  turn?: SavedRun["turn"],
): PlayedRun {
  const isSteered = steering.injections.length > 0;
  const length = isSteered ? firstStepOf(steering) : (steering.steps ?? run.length);
  const position = { lab, scenario, setup, run, cursor: Math.min(length, run.length) };
  const rest = isSteered ? steering : { ...steering, steps: length };
  if (turn && turn.from <= length) return playTurn(restoreTurn(position, turn), rest, notices);
  if (isSteered || length > run.length) return playTurn(takeOver(position), rest, notices);
  return { ...position, run: run.fork(length), notices, atStepLimit: length < run.length, stall: undefined };
}

/** Returns the moves to try next: those that end a stall, or else the one that the panel would offer. */
export function nextInjections(played: PlayedRun): readonly Injection[] {
  const { run, stall, turn } = played;
  if (stall?.next.kind !== "act") {
    const offer = turn && outlookOf(turn).offer;
    return offer ? [{ afterStep: run.length, action: moveName(turn, offer) }] : [];
  }
  // A request can be named only once the repairs before it have been made.
  const ahead = run.fork(run.length);
  return stall.next.actions.flatMap((action) => {
    const at = { ...played, run: ahead, from: run.length, cursor: ahead.length };
    const move = moveOf(at, [action]);
    ahead.append({ action, at: ahead.schedule.now });
    return move ? [{ afterStep: at.cursor, action: moveName(at, move) }] : [];
  });
}

/** Says how the run ends, in the panel's words. */
export function outcomeLines(played: PlayedRun): readonly string[] {
  const { run, scenario, turn, stall, atStepLimit } = played;
  if (stall && !turn) {
    const verdict = stall.isEndless ? "The run makes no more progress." : "The run stops unfinished.";
    return [`${verdict} ${stall.waiting}`, stall.explanation];
  }
  const end = { ...played, from: run.length, cursor: run.length };
  const account = turn ? outlookOf(turn) : describeState(end, { scenario, isAtRest: !atStepLimit });
  // The verdicts that follow already report a scenario's violations and goals.
  if (!turn) return account.source === "conclusion" || account.source === "situation" ? [accountText(account)] : [];
  const unanswered = historyOf(run.last).filter(({ returned }) => returned === undefined);
  const kinds = [...new Set(unanswered.map(({ kind }) => kind))];
  const counts = kinds.map((kind) => formatCount(unanswered.filter((one) => one.kind === kind).length, kind));
  return [accountText(account), ...(counts.length > 0 ? [`Unanswered: ${joinList(counts)}.`] : [])];
}
