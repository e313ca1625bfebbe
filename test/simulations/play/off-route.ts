// Attempts at a simulation's goals that leave the planned route: with a stepper at one end or a rule off, and with
// random moves before the solution takes over.
import { Dice } from "#simulator/kernel/dice";
import type { Lab } from "#simulator/lab-kit/lab";
import { demonstrate } from "#simulator/lab-kit/play/show-me";
import { startChallenge, startOver } from "#simulator/lab-kit/play/start";
import { act, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { isSmallCount, settingsOnOffer } from "#simulator/lab-kit/play/turn-settings";
import { rulesInUse, type SetupOverrides } from "#simulator/lab-kit/settings";
import { randomMove } from "./random-session";

export interface Variant {
  /** The goal as it opens. */
  readonly usual: Turn;
  readonly changes: SetupOverrides;
}

const SOLUTION_STEPS_MAX = 120;

function variantsOf(usual: Turn): readonly Variant[] {
  const { lab, setup } = usual;
  const ends = settingsOnOffer(usual)
    .filter(isSmallCount)
    .flatMap(({ id, min, max, most }) =>
      [min, Math.min(max, most?.(setup.parameters) ?? max)]
        .filter((value) => value !== setup.parameters[id])
        .map((value) => ({ parameters: { [id]: value } })),
    );
  const rules = rulesInUse(lab, setup).filter(({ id }) => !setup.off.includes(id));
  return [...ends, ...rules.map(({ id }) => ({ off: [...setup.off, id] }))].map((changes) => ({ usual, changes }));
}

/** Returns each stepper's ends and each rule, for one of the goals that offer it. The seed chooses which. */
export function offRouteVariants(lab: Lab, seed: number): readonly Variant[] {
  const all = lab.play.challenges.flatMap(({ id }) => variantsOf(startChallenge(lab, id)));
  const keyOf = ({ changes }: Variant): string => changes.off?.at(-1) ?? JSON.stringify(changes);
  return [...new Set(all.map(keyOf))].map((key, at) => {
    const offering = all.filter((variant) => keyOf(variant) === key);
    return offering[(seed + at) % offering.length]!;
  });
}

export const startVariant = ({ usual, changes }: Variant): Turn => startOver(usual, changes);

/** Makes up to three random moves, and then follows the solution as far as it goes. */
export function wander(start: Turn, seed: number): Turn {
  const dice = new Dice(seed);
  let turn = start;
  for (let left = dice.below(4); left > 0 && turn.wonAt === undefined; left--) {
    const move = randomMove(turn, dice);
    turn = settle(move ? act(turn, move) : turn, dice.pick([0, 3, 20]));
  }
  if (turn.wonAt !== undefined) return turn;
  return { ...demonstrate({ ...turn, showing: turn.challenge }, SOLUTION_STEPS_MAX), showing: undefined };
}
