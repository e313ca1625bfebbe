// The third act, “Invent it”. The checker attacks the user's design in a worker, until it finds no further attack.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { type Game, newGame, resumeGame, type SavedGame, saveGame, withResult } from "#simulator/lab-kit/invent/game";
import { playOutage } from "#simulator/lab-kit/invent/outage";
import { showAttack, type StagedAttack, showNaive, showOutage, showTrial } from "#simulator/lab-kit/invent/showing";
import type { Lab } from "#simulator/lab-kit/lab";
import { useSearch } from "../search/use-search";
import { attackSearchId } from "./banners";
import { Duel, type DuelOptions } from "./duel";
import { Invented } from "./invented";

export interface InventProps extends DuelOptions {
  readonly lab: Lab;
  /** Undefined until the user has begun. The player holds it, so that it survives a visit to another act. */
  readonly game: Game | undefined;
  readonly setGame: (game: Game) => void;
  /** Resumed if the player holds no game. */
  readonly savedGame: SavedGame | undefined;
  readonly setSavedGame: (saved: SavedGame | undefined) => void;
  readonly openPaper: ((location: string) => void) | undefined;
}

/** While the checker is searching, the picture stays as it was. */
function useShowing(lab: Lab, { phase, design }: Game): StagedAttack {
  const latest = useRef<StagedAttack>(undefined);
  const round = phase.kind === "round" ? phase : undefined;
  latest.current = useMemo(() => {
    if (phase.kind === "outage") return showOutage(playOutage(lab, phase.outage, design, phase.trial?.remedy));
    if (round?.trial) return showTrial(lab, round.attack, design, round.trial.repair);
    if (round) return showAttack(lab, round.attack);
    return (phase.kind !== "naive" && latest.current) || showNaive(lab);
  }, [lab, phase]);
  return latest.current;
}

export function InventAct(props: InventProps): JSX.Element {
  const { game: held, setGame, savedGame, setSavedGame, openPaper, ...options } = props;
  const { lab } = options;
  const game = useMemo(() => held ?? resumeGame(lab, savedGame), [lab, held]);
  useEffect(() => setSavedGame(saveGame(lab, game)), [game]);
  const { phase, design } = game;
  const search = useSearch(lab, "");
  const showing = useShowing(lab, game);
  const [hasRestarted, setHasRestarted] = useState(false);
  const restart = (): void => {
    setHasRestarted(true);
    setGame(newGame);
  };
  const attack = (): void =>
    search.start(attackSearchId, { design }, (result) => setGame(withResult(lab, game, result)));
  useLayoutEffect(() => (phase.kind === "searching" ? attack() : search.cancel()), [phase]);
  if (phase.kind === "survived")
    return <Invented {...options} {...{ game, openPaper, restart }} searches={phase.searches} />;
  return <Duel {...options} {...{ game, setGame, showing, search, attack }} takesFocus={hasRestarted} />;
}
