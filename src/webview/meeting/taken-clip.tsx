// A clip that the reader has taken over: the player, from the state that the picture showed.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { PlayerView } from "../player/player-view";
import { Button } from "../ui/button";
import type { Takeover } from "../player/clip/clip-picture";
import { beginTakeover } from "../player/clip/takeover";

interface TakenProps {
  readonly takeover: Takeover;
  readonly leave: () => void;
}

export function TakenClip({ takeover, leave }: TakenProps): JSX.Element {
  const [state, setState] = useState(() => beginTakeover(takeover));
  const back = useRef<HTMLSpanElement>(null);
  // The button that began the turn has gone, and the focus with it.
  useLayoutEffect(() => back.current?.closest<HTMLElement>(".player")?.focus({ preventScroll: true }), []);
  const goBack = (): void => {
    const stage = back.current?.closest(".stage-frame")?.parentElement;
    leave();
    requestAnimationFrame(() => stage?.querySelector<HTMLElement>(".your-turn")?.focus({ preventScroll: true }));
  };
  return (
    <PlayerView {...{ state, setState }} isSealed fit="inline">
      <span ref={back}>
        <Button variant="link" onClick={goBack}>
          Stop trying
        </Button>
      </span>
    </PlayerView>
  );
}
