// Holds the game of “Invent it” in the player, so that the user's design survives a visit to another act.
import { useEffect, useState } from "preact/hooks";
import type { Game } from "#simulator/lab-kit/invent/game";
import type { Lab } from "#simulator/lab-kit/lab";
import { onWinsPooled, storedInvention } from "../../platform/wins";

interface GameHolder {
  readonly game: Game | undefined;
  readonly setGame: (game: Game) => void;
  readonly hasInvented: boolean;
}

/** A game belongs to one version of a simulation. The first render has no tick, because the build prerenders it. */
export function useGame(lab: Lab): GameHolder {
  const [held, setHeld] = useState<{ readonly lab: Lab; readonly game: Game }>();
  const [hasInvented, setHasInvented] = useState(false);
  // The act stores a win in an effect of its own, which runs before this one.
  useEffect(() => {
    const read = (): void => setHasInvented(storedInvention(lab.id).get() !== undefined);
    read();
    return onWinsPooled(read);
  }, [lab, held]);
  return { game: held?.lab === lab ? held.game : undefined, setGame: (game) => setHeld({ lab, game }), hasInvented };
}
