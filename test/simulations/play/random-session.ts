// Plays a simulation as a restless user might: from any scenario, with random settings, rules and moves.
import type { ParameterValue } from "#simulator/kernel/model";
import type { Lab, Parameter } from "#simulator/lab-kit/lab";
import { allMoves, playSettings } from "#simulator/lab-kit/moves/offers";
import { startTurn, takeOver } from "#simulator/lab-kit/play/start";
import { startingPoint } from "#simulator/lab-kit/play/starting-point";
import { act, advance, isAtRest, outlookOf, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { clampParameters, setupFor } from "#simulator/lab-kit/settings";
import { Dice } from "#simulator/kernel/dice";

/** Larger networks make the test slow without testing other sentences. */
const NODES_MAX = 16;
const MOVES = 8;

function randomValue(parameter: Parameter, usual: ParameterValue, dice: Dice): ParameterValue {
  if (parameter.kind === "switch") return !usual;
  if (parameter.kind === "choice") return dice.pick(parameter.options).value;
  const step = parameter.kind === "number" ? parameter.step : 1;
  const max = Math.min(parameter.max, 2 * Number(usual) + 2 * step);
  return Math.min(max, parameter.min + step * dice.below((max - parameter.min) / step + 1));
}

/** Seeds take turns: the usual start, other settings, a rule off, and the middle of any scenario. */
/** Returns where to try faults. Spanner opens without replicas, which would leave its Paxos groups untested. */
export const fullStart = ({ id }: Lab): string | undefined => (id === "spanner" ? "two-groups#0" : undefined);

function randomStart(lab: Lab, dice: Dice): Turn {
  const kind = dice.seed % 4;
  if (kind === 3) {
    const { id } = dice.pick(lab.scenarios.filter((one) => lab.build(setupFor(lab, one)).nodes.length <= NODES_MAX));
    const { scenario, setup, recording: run } = replayRun(lab, { lab: lab.id, scenario: id }, 100);
    return takeOver({ lab, scenario, setup, run, cursor: dice.below(run.length + 1) });
  }
  const usual = setupFor(lab, startingPoint(lab, fullStart(lab)).scenario);
  const changed = playSettings(lab).filter(() => kind > 0 && dice.below(2 * kind) === 0);
  const values = changed.map((one) => [one.id, randomValue(one, usual.parameters[one.id]!, dice)] as const);
  const clamped = clampParameters(lab.parameters, { ...usual.parameters, ...Object.fromEntries(values) });
  const overrides = {
    parameters: Object.fromEntries(changed.map(({ id }) => [id, clamped[id]!])),
    ...(kind === 2 && lab.rules.length > 0 && { off: [dice.pick(lab.rules).id] }),
  };
  return startTurn(lab, overrides, fullStart(lab));
}

/** Picks the kind of move first, so that the many links and messages do not crowd out the rest. */
export function randomMove(turn: Turn, dice: Dice): Move | undefined {
  const moves = allMoves(turn);
  const { offer } = outlookOf(turn);
  if (offer && dice.below(5) === 0) return offer;
  const kinds = [...new Set(moves.map(({ kind }) => kind))];
  const kind = kinds.includes("request") && dice.below(3) === 0 ? "request" : dice.pick(kinds);
  return dice.pick(moves.filter((move) => move.kind === kind));
}

/** Makes a few moves, some of them without waiting, and lets the run come to rest. */
export function randomSession(lab: Lab, seed: number, start?: Turn): Turn {
  const dice = new Dice(seed);
  let turn = start ?? randomStart(lab, dice);
  for (let made = 1; made <= MOVES; made++) {
    const move = randomMove(turn, dice);
    if (move) turn = act(turn, move);
    const patience = made === MOVES ? Infinity : dice.pick([0, 3, 10, 60, 60]);
    for (let step = 0; step < patience && !isAtRest(turn); step++) turn = advance(turn);
  }
  return turn;
}
