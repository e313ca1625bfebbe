// A scene in which the reader takes a turn.
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { getOrInsert } from "#base/maps";
import type { Lab } from "#simulator/lab-kit/lab";
import { findChallenge } from "#simulator/lab-kit/play/challenges";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { PlayerView } from "../player/player-view";
import { openTurn } from "../player/state/opening";
import { type PlayerState, turnIn, undoSnapshot } from "../player/state/player-state";
import { Frame } from "./frame";
import type { StageProps } from "./showing";
import { runForLink } from "../player/share/share";
import { useHandover } from "./handover";

interface TurnProps extends StageProps {
  readonly lab: Lab;
  readonly challenge: string;
}

/** By challenge, so that the reader's moves survive a look at another scene. */
const turns = new WeakMap<Lab, Map<string, PlayerState>>();

export const TurnScene = (props: TurnProps): JSX.Element =>
  findChallenge(props.lab, props.challenge) ? (
    <Turn {...props} />
  ) : (
    <Frame kind="waiting" headline={`${props.lab.title} has no challenge “${props.challenge}”.`} />
  );

function Turn({ lab, challenge, showing: { scene }, won }: TurnProps): JSX.Element {
  const kept = getOrInsert(turns, lab, () => new Map<string, PlayerState>());
  const [state, setState] = useState(() => kept.get(challenge) ?? openTurn(startChallenge(lab, challenge)));
  useEffect(() => void kept.set(challenge, undoSnapshot(state)), [state]);
  useHandover({ lab: lab.id, target: () => runForLink(state), isInteractive: true });
  const isWon = turnIn(state)?.wonAt !== undefined;
  useEffect(() => void (isWon && won()), [isWon]);
  return (
    <Frame kind="turn" headline={scene.headline}>
      <PlayerView {...{ state, setState }} fit="inline" />
    </Frame>
  );
}
