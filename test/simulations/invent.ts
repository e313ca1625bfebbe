// Plays “Invent it” with every possible choice of cards.
import { runToEnd } from "#base/generators";
import { getOrInsert } from "#base/maps";
import {
  challenge,
  designOf,
  endOutage,
  type Game,
  newGame,
  tryRepair,
  withResult,
} from "#simulator/lab-kit/invent/game";
import { type AttackResult, searchAttack } from "#simulator/lab-kit/invent/search-attack";
import type { Lab } from "#simulator/lab-kit/lab";

/** Returns the checker's answer to a design. `statesMax` limits the searches that are expected to find nothing. */
export const checkerOf = (lab: Lab, statesMax: number): ((game: Game) => AttackResult) => {
  const results = new Map<string, AttackResult>();
  return ({ design }) =>
    getOrInsert(results, design.toSorted().join(), () => runToEnd(searchAttack(lab, { design, statesMax })));
};

/**
 * Yields the game after each attack or search, once for each design and set of beaten repairs. A beaten repair
 * of a flaw that has since been mended makes no difference, so it does not count.
 */
export function* walkGames(lab: Lab, answer: (game: Game) => AttackResult): Generator<Game> {
  const seen = new Set<string>();
  const pending = [newGame];
  for (let next = pending.pop(); next; next = pending.pop()) {
    const challenged = challenge(lab, next);
    if (challenged.phase.kind === "outage") {
      if (!seen.has(`outage ${challenged.design.toSorted()}`)) yield challenged;
      seen.add(`outage ${challenged.design.toSorted()}`);
      pending.push(endOutage(challenged));
      continue;
    }
    const game = withResult(lab, challenged, answer(challenged));
    const repairs = game.phase.kind === "round" ? game.phase.flaw.repairs : [];
    const open = repairs.filter(({ id }) => !game.beaten.includes(id));
    const key = [game.design.toSorted(), open.map(({ id }) => id)].join(" | ");
    if (seen.has(key)) continue;
    seen.add(key);
    yield game;
    const tried = open.map((repair) => tryRepair(lab, game, repair));
    pending.push(...tried.filter((one) => designOf(lab, one) !== game.design));
  }
}
