// A turn that tries something out, on a page that supplies the question and the answer. Its run is not saved.
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { PlayerView } from "./player-view";
import type { PlayerState } from "./state/player-state";

interface TrialProps {
  readonly open: () => PlayerState;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export function TrialPlayer({ open, children }: TrialProps): JSX.Element {
  const [state, setState] = useState(open);
  return <PlayerView {...{ state, setState, children }} fit="inline" isSealed />;
}
