// Shows one move of “Invent it”: the attack as a clip, its account, and the tray in which the user answers it.
import type { JSX } from "preact";
import { useContext, useEffect, useMemo, useRef } from "preact/hooks";
import { newGame } from "#simulator/lab-kit/invent/game";
import type { StagedAttack } from "#simulator/lab-kit/invent/showing";
import type { Presenter } from "#simulator/views/presenter";
import { IconButton } from "../../ui/button";
import { ClipControls } from "../clip/clip-controls";
import { ClipPicture } from "../clip/clip-picture";
import { ClipPlayback, hasReached, usePlaying } from "../clip/clip-playback";
import { Card } from "../card";
import { TextColumn } from "../frame/text-column";
import { type PlayerCommand, useShortcuts } from "../state/keys";
import { AttackColumn, AttackInText, AttackLine, AttackTail } from "./attack-account";
import { InventTray, type TrayProps } from "./tray";
import { UndoButtons } from "../frame/parts";

/** What the player around the act decides. */
export interface DuelOptions {
  readonly root: { readonly current: HTMLElement | null };
  readonly presenter: Presenter;
  readonly speed: number;
  readonly hasColumn: boolean;
  /** Whether the keys work only while the player has the focus. */
  readonly needsFocus: boolean;
}

type DuelProps = DuelOptions & Omit<TrayProps, "hasEnded" | "skip">;

/** Unlike `useClipPlayback`, plays even with reduced motion, because the tray introduces an attack until it ends. */
function useAttackPlayback(showing: StagedAttack, speed: number) {
  const { clip, start } = showing;
  const playback = useMemo(() => new ClipPlayback(clip, start, { isUnhurried: true }), [showing]);
  playback.speed = speed;
  const status = usePlaying(playback);
  // An attack that has ended once still counts as ended if the user goes back.
  const ended = useRef<StagedAttack>(undefined);
  if (hasReached(status, clip.to)) ended.current = showing;
  return { playback, status, hasEnded: ended.current === showing };
}

export function Duel(props: DuelProps): JSX.Element {
  const { lab, game, setGame, showing, root, presenter, hasColumn } = props;
  const { from, to } = showing.clip;
  const { playback, status, hasEnded } = useAttackPlayback(showing, props.speed);
  const cursor = status.state;
  const skip = (): void => playback.jumpTo(to);
  const commands: Partial<Record<PlayerCommand, () => void>> = {
    toggle: () => playback.toggle(),
    step: () => playback.step(1),
    back: () => playback.step(-1),
    start: () => playback.jumpTo(from),
    end: skip,
  };
  useShortcuts(
    root,
    props.needsFocus,
    (command) => command in commands,
    (command) => commands[command]?.(),
  );
  // A search shows the picture on which the last run ended.
  useEffect(() => void (game.phase.kind === "searching" && skip()), [game.phase]);
  const isInText = useContext(TextColumn) !== undefined;
  const account = { lab, game, showing, presenter, hasEnded, cursor };
  return (
    <>
      <div class="pictures">
        <ClipPicture {...{ playback, presenter }} />
      </div>
      <Card heading="Invent it" narration={<AttackLine {...account} />}>
        {!hasColumn && (isInText ? <AttackInText {...account} /> : <AttackTail {...account} />)}
        <InventTray {...props} {...{ hasEnded, skip }} />
      </Card>
      <div class="controls" role="group" aria-label="Transport">
        <ClipControls {...{ playback, presenter }}>
          <span class="steps">
            <IconButton name="Back" keys="Left" icon="back" press={() => playback.step(-1)} off={cursor === from} />
            <IconButton name="Step" keys="Right" icon="next" press={() => playback.step(1)} off={cursor === to} />
          </span>
          <UndoButtons undo={undefined} startOver={game.phase.kind === "naive" ? undefined : () => setGame(newGame)} />
        </ClipControls>
      </div>
      {hasColumn && (
        <div class="player-column">
          <AttackColumn {...account} seek={(state) => playback.jumpTo(state)} />
        </div>
      )}
    </>
  );
}
