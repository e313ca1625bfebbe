// Shows one move of “Invent it”: the attack in the picture, its account, and the tray in which the user answers it.
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { newGame } from "../../../lab-kit/invent/game";
import type { Presenter } from "../../../views/presenter";
import { Button } from "../../ui/button";
import { Controls } from "../controls";
import { DiagramPane } from "../diagram-pane";
import { useRenderContext } from "../player-hooks";
import { createPlayhead } from "../playhead";
import { createVisibleRange } from "../space-time-window";
import { finishAnimation } from "../state/animation";
import { applyCommand, goTo, type PlayerCommand, useShortcuts } from "../state/keys";
import { runIndexOf } from "../state/selectors";
import { AttackColumn, AttackTail } from "./attack-account";
import { InventTray, type TrayProps } from "./tray";
import { useShowingPlayback } from "./use-showing-playback";

/** What the player around the act decides. */
export interface DuelOptions {
  readonly root: { readonly current: HTMLElement | null };
  readonly presenter: Presenter;
  readonly vocabulary: string | undefined;
  readonly speed: number;
  readonly showsLegend: boolean;
  readonly hasColumn: boolean;
  /** Whether the keys work only while the player has the focus. */
  readonly needsFocus: boolean;
}

type DuelProps = DuelOptions & Omit<TrayProps, "hasEnded" | "skip">;

/** The lines stay on screen, so an attack can play faster than a captioned story. */
const PACE = 1.4;
const commands: readonly PlayerCommand[] = ["toggle", "step", "back", "start", "end"];
const noop = (): void => undefined;
const noGestures = {};

export function Duel(props: DuelProps): JSX.Element {
  const { lab, game, setGame, showing, root, presenter, showsLegend, hasColumn } = props;
  const speed = PACE * props.speed;
  const { state, setState, hasEnded } = useShowingPlayback(showing, props.vocabulary, speed);
  const { run: recording, to: end } = showing.clip;
  const [playhead, visibleRange] = useMemo(() => [createPlayhead(), createVisibleRange()] as const, []);
  const index = runIndexOf(recording, lab.presenter).extend(recording);
  const context = useRenderContext(state, presenter, index, noGestures, undefined);
  const run = (command: PlayerCommand): void => setState((prev) => applyCommand(prev, command));
  const seek = (cursor: number): void => setState((prev) => finishAnimation(goTo(prev, cursor)));
  useShortcuts(root, props.needsFocus, (command) => commands.includes(command), run);
  // A search shows the picture on which the last run ended.
  useEffect(() => void (game.phase.kind === "searching" && seek(end)), [game.phase]);
  const account = { lab, game, showing, presenter, hasEnded, cursor: state.cursor };
  const startOver = (
    <Button variant="quiet" aria-disabled={game.phase.kind === "naive"} onClick={() => setGame(newGame)}>
      Start over
    </Button>
  );
  return (
    <>
      <div class="pictures" inert>
        <DiagramPane
          {...{ state, setState, context, playhead, speed, showsLegend }}
          namesMarks={false}
          hovered={undefined}
          take={noop}
        />
      </div>
      <div class="words invent-words">
        {!hasColumn && <AttackTail {...account} />}
        <InventTray {...props} hasEnded={hasEnded} skip={() => seek(end)} />
      </div>
      <Controls
        {...{ state, setState, context, run, playhead, visibleRange }}
        dispatch={noop}
        isInline={false}
        job={undefined}
        where={`Step ${state.cursor} of ${end}`}
      >
        {startOver}
      </Controls>
      {hasColumn && (
        <div class="player-column">
          <AttackColumn {...account} seek={seek} />
        </div>
      )}
    </>
  );
}
