// The ways into free play: at the simulation's starting point, at a challenge's, or in the middle of any run.
import { deepEqual } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { type Recording, RunError } from "#simulator/kernel/recording";
import type { Lab } from "../lab";
import { clampParameters, openScenario, setupFor, type SetupOverrides } from "../settings";
import type { LabChallenge } from "../lab-play";
import { isPossible, offeredRequests } from "../moves/moves";
import { isUserLab } from "../user-lab";
import { playOpening } from "./opening";
import { following, hintedState, routeOf } from "./route";
import { lessonStart, playSetup, playValues, type StartingPoint, startingPoint, stepsBefore } from "./starting-point";
import { challengeOf, extendTo, type Turn } from "./turn";
import { changedCounts } from "./turn-settings";
import { challengesIn, findChallenge, goalChallengeOf } from "./challenges";

/** A state of a scenario's run. */
export type TurnStart = Pick<Turn, "lab" | "scenario" | "setup" | "run" | "cursor">;

/** Returns whether a challenge can be won along the way: it shares the turn's starting point and its design. */
function meetsTerms(position: TurnStart, challenge: LabChallenge, chosen: LabChallenge | undefined): boolean {
  const { lab, scenario, setup } = position;
  const { from, parameters } = challenge;
  const hasNoEffect = (id: string): boolean => {
    const parameter = lab.parameters.find((one) => one.id === id);
    const bothValues = [setup.parameters, { ...setup.parameters, ...parameters }];
    return bothValues.every((values) => parameter?.applies?.(values) === false);
  };
  return (
    (from ?? lab.play.from) === (chosen?.from ?? lab.play.from) &&
    scenario.id === startingPoint(lab, from).scenario.id &&
    challenge.applies?.(setup.parameters) !== false &&
    Object.entries(parameters).every(([id, value]) => setup.parameters[id] === value || hasNoEffect(id))
  );
}

/** Begins a turn at a position, on that very recording and with its settings. */
export function beginTurn({ lab, scenario, setup, run, cursor }: TurnStart, challenge?: string): Turn {
  const start = { lab, scenario, setup, run, cursor, from: cursor, length: cursor, wokenAt: cursor };
  const all = challengesIn(lab, scenario);
  const chosen = all.find(({ id }) => id === challenge);
  const eligible = all.filter(
    (one) => one === chosen || (!one.manual && meetsTerms(start, one, chosen) && !one.reached(start)),
  );
  return extendTo({ ...start, challenge, eligible, journal: [], won: [], showing: undefined }, cursor);
}

/** Replays a route with the checker's limits raised to those of free play, as far as it still reaches its goal. */
function withoutLimits(position: TurnStart, challenge: LabChallenge): TurnStart {
  const { lab, setup, run } = position;
  const end = { ...position, cursor: challenge.route?.length ?? 0 };
  const bounds = lab.parameters.filter(({ id }) => lab.bounds?.includes(id));
  const usual = { ...Object.fromEntries(bounds.map(({ id, initial }) => [id, initial])), ...lab.play.values(setup) };
  const limits = Object.entries(usual).filter(
    ([id, value]) => typeof value === "number" && value > Number(setup.parameters[id]) && end.cursor <= run.length,
  );
  return limits.reduce((kept, [id, value]) => {
    const lifted = replayWith(kept, { [id]: value });
    return lifted && challenge.reached({ ...lifted, from: 0 }) ? lifted : kept;
  }, end);
}

/** Begins a challenge on a copy of a run that follows its route, at the latest hint up to the cursor. */
export function beginRoute(position: TurnStart, given: LabChallenge): Turn {
  const end = withoutLimits(position, given);
  const route = end.run === position.run ? (given.route ?? []) : routeOf({ ...end, from: 0 });
  const challenge = { ...given, parameters: end.setup.parameters, ...following(route) };
  const cursor = hintedState(route, position.cursor);
  const turn = beginTurn({ ...end, run: end.run.fork(cursor), cursor });
  return { ...turn, challenge: challenge.id, eligible: [challenge] };
}

/** Returns the values that were typed rather than picked, each with the settings that go with it. */
const typedValues = ({ parameters }: Lab, values: RunSetup["parameters"]) =>
  parameters.flatMap((one) => {
    const text = values[one.id];
    const isTyped =
      one.kind === "choice" && typeof text === "string" && one.options.every(({ value }) => value !== text);
    return isTyped ? { id: one.id, text, implied: one.typed?.implies?.(text) } : [];
  });

function withImpliedSettings(lab: Lab, changes: SetupOverrides): SetupOverrides {
  const { parameters = {} } = changes;
  return {
    ...changes,
    parameters: typedValues(lab, parameters).reduce((all, one) => ({ ...one.implied, ...all }), parameters),
  };
}

function playTo(lab: Lab, { scenario, step }: StartingPoint, overrides: SetupOverrides): TurnStart {
  const setup = playSetup(lab, scenario, overrides);
  // The scenario's steps would overwrite a state that the user has typed.
  const isTyped = typedValues(lab, setup.parameters).some(({ id, text }) => text !== scenario.parameters[id]);
  const run = stepsBefore(lab, { scenario, step: isTyped ? "0" : step }, setup);
  return { lab, scenario, setup, run, cursor: run.length };
}

export const startLesson = (lab: Lab): Turn => beginTurn(playTo(lab, lessonStart(lab), {}));

/** Starts free play at the simulation's own starting point, or at another "scenario#step". */
export const startTurn = (lab: Lab, overrides: SetupOverrides = {}, from?: string): Turn =>
  beginTurn(playTo(lab, startingPoint(lab, from), overrides));

/** Starts a challenge where its opening ends, with its settings and rules. `won` carries over earlier wins. */
export function startChallenge(lab: Lab, id: string, won: readonly string[] = [], changes: SetupOverrides = {}): Turn {
  const challenge = findChallenge(lab, id);
  if (!challenge) throw new Error(`${lab.title} has no challenge “${id}”.`);
  const { from, parameters, off, opening } = challenge;
  const overrides = { ...(off && { off }), ...changes, parameters: { ...parameters, ...changes.parameters } };
  const start = { ...beginTurn(playTo(lab, startingPoint(lab, from), overrides), id), won };
  return opening ? playOpening(start, opening) : start;
}

/** Returns the wins that carry over. A goal that “Show me” has reached can still be won in passing. */
const ownWins = ({ won, wasShown, journal }: Turn): readonly string[] =>
  won.filter((id) => !(wasShown && journal.some((entry) => entry.kind === "goal" && entry.id === id)));

/** Starts another challenge, with the wins and the counts of the `previous` turn. */
export function switchChallenge(previous: Turn, id: string): Turn {
  const { lab } = previous;
  return startChallenge(lab, id, ownWins(previous), {
    parameters: { ...changedCounts(previous), ...findChallenge(lab, id)?.parameters },
  });
}

/** Goes back to the start of the turn's route, and keeps the wins. */
export const restartRoute = (turn: Turn, challenge: LabChallenge): Turn => ({
  ...beginRoute({ ...turn, cursor: 0 }, challenge),
  won: turn.won,
});

/** Omits the settings that another one has capped, so that they rise with it, as members do with servers. */
function uncappedParameters({ lab, scenario, setup }: TurnStart): RunSetup["parameters"] {
  const usual = setupFor(lab, scenario).parameters;
  const isCapped = ([id, value]: readonly [string, unknown]): boolean =>
    value !== usual[id] && value === clampParameters(lab.parameters, { ...setup.parameters, [id]: usual[id] ?? 0 })[id];
  return Object.fromEntries(Object.entries(setup.parameters).filter((entry) => !isCapped(entry)));
}

/** Returns the settings that differ from those of the scenario and of free play, which must be the user's. */
function chosenParameters(position: TurnStart): RunSetup["parameters"] {
  const { lab, scenario, setup } = position;
  const usual = setupFor(lab, scenario).parameters;
  const values = playValues(lab, setup);
  const isChosen = ([id, value]: readonly [string, unknown]): boolean =>
    value !== values[id] && (value !== usual[id] || lab.play.settings?.includes(id) === true);
  return Object.fromEntries(Object.entries(uncappedParameters(position)).filter(isChosen));
}

/**
 * Starts again, keeping the wins. A challenge outlasts a change of settings or rules, unless it has a route. With
 * `keepsStart`, free play restarts where the user took over, even in the scenario that has the usual starting point.
 */
export function startOver(turn: Turn, asked?: SetupOverrides, keepsStart = false): Turn {
  const { lab, scenario, setup, from } = turn;
  const won = ownWins(turn);
  const changes = asked && withImpliedSettings(lab, asked);
  const goal = goalChallengeOf(lab, scenario)?.id;
  // A goal outlasts a change, since trying it again without a rule is part of the exercise.
  if (goal !== undefined && turn.challenge === goal) {
    const overrides = { ...setup, ...changes, parameters: { ...setup.parameters, ...changes?.parameters } };
    return { ...beginTurn(playTo(lab, { scenario, step: String(from) }, overrides), goal), won };
  }
  const challenge = challengeOf(turn);
  if (challenge?.route) {
    if (!changes) return restartRoute(turn, challenge);
    // Free play keeps the settings that the user can see, but not the checker's bounds.
    const shown = Object.entries(setup.parameters).filter(([id]) => lab.play.settings?.includes(id));
    const parameters = { ...Object.fromEntries(shown), ...changes?.parameters };
    return { ...startTurn(lab, { off: setup.off, ...changes, parameters }), won };
  }
  if (challenge) {
    const parameters = { ...chosenParameters(turn), ...changes?.parameters };
    return startChallenge(lab, challenge.id, won, { ...setup, ...changes, parameters });
  }
  const usual = lessonStart(lab);
  // In any other scenario, go back to where the user took over, with exactly the settings that applied there. A user's
  // simulation may have used up its requests by then, so it goes back to step 0.
  const isUsual = usual.scenario.id === scenario.id && !keepsStart;
  const step = isUsual ? usual.step : String(isUserLab(lab) && !keepsStart ? 0 : from);
  const kept = isUsual ? chosenParameters(turn) : uncappedParameters(turn);
  const parameters = { ...kept, ...changes?.parameters };
  return { ...beginTurn(playTo(lab, { scenario, step }, { ...setup, ...changes, parameters })), won };
}

/** Replays the steps up to the cursor with other settings. Returns undefined if any of them would go differently. */
function replayWith(position: TurnStart, values: RunSetup["parameters"]): TurnStart | undefined {
  const setup = { ...position.setup, parameters: { ...position.setup.parameters, ...values } };
  const original = position.run;
  const run = openScenario(position.lab, position.scenario, setup);
  if (!deepEqual(run.model.nodes, original.model.nodes)) return undefined;
  const effects = ({ events }: Recording, index: number) => [events[index]?.node, events[index]?.sent];
  try {
    for (const [cursor, step] of original.steps.slice(0, position.cursor).entries()) {
      const { action } = step;
      const at = { lab: position.lab, setup, run, from: cursor, cursor };
      if (
        action.type === "input" &&
        !isPossible(at, { kind: "request", node: action.node, request: action.input as object })
      )
        return undefined;
      if (action.type !== "fire") run.append(step);
      else {
        // The other settings may arm further timers, which shifts the ids of the rest.
        const fired = original.worlds[cursor]?.timers.find(({ id }) => id === action.timer);
        const twin = run.last.timers.find(({ node, timer }) => node === fired?.node && timer === fired.timer);
        if (!twin) return undefined;
        run.append({ ...step, action: { ...action, timer: twin.id } });
      }
      if (!deepEqual(effects(run, cursor), effects(original, cursor))) return undefined;
    }
  } catch (error) {
    if (error instanceof RunError) return undefined;
    throw error;
  }
  return { ...position, setup, run };
}

/** If a user's simulation has no request left to make at the cursor, returns the state before its last one. */
export function stateWithRequests(position: TurnStart): number {
  const { lab, run, cursor } = position;
  const at = { ...position, from: cursor };
  if (!isUserLab(lab) || run.model.nodes.some((node) => offeredRequests(at, node).length > 0)) return cursor;
  const last = run.steps.slice(0, cursor).findLastIndex(({ action }) => action.type === "input");
  return last < 0 ? cursor : last;
}

/**
 * Hands a run over to the user at its cursor, on a copy of the recording. The values of free play apply, except to
 * settings that the user has changed or that `fixed` names, and except where they would rewrite the past.
 */
export function takeOver(position: TurnStart, fixed: readonly string[] = []): Turn {
  const { lab, scenario, setup, run, cursor } = position;
  const usual = setupFor(lab, scenario).parameters;
  const values = Object.entries(lab.play.values(setup)).filter(
    ([id, value]) => value !== usual[id] && setup.parameters[id] === usual[id] && !fixed.includes(id),
  );
  const lifted =
    (values.length > 1 ? replayWith(position, Object.fromEntries(values)) : undefined) ??
    values.reduce((kept, [id, value]) => replayWith(kept, { [id]: value }) ?? kept, position);
  return beginTurn(lifted === position ? { ...position, run: run.fork(cursor) } : lifted);
}
