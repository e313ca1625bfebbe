// The player in a story: the picture and its caption. A move on the picture hands the run to the user.
import type { ComponentChildren, JSX } from "preact";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { PictureArea, type ViewProps } from "../pictures";
import { useRevealedState } from "../player-hooks";
import type { Playhead } from "../playhead";
import { DiagramPane } from "../diagram-pane";
import type { PlayerCommand } from "../state/keys";
import { hidesPicture } from "../state/player-state";
import { type CaptionProps, CaptionView } from "./caption-view";
import { useNextBeat, useStillBeat } from "./beat-timers";
import { StoryButtons } from "./story-buttons";

interface NarratedProps extends ViewProps, CaptionProps {
  /** Whether to name each kind of mark under the picture when it first appears. */
  readonly namesMarks: boolean;
  readonly showsLegend: boolean;
  readonly isInline: boolean;
  readonly notices: ComponentChildren;
  /** The run's title and verdict, unless the header has them. */
  readonly runLabel: ComponentChildren;
  readonly run: (command: PlayerCommand) => void;
  readonly speed: number;
  readonly playhead: Playhead;
  readonly take: (move: Move) => void;
  /** A description of the position, for screen readers. */
  readonly where: string;
}

export function NarratedView(props: NarratedProps): JSX.Element {
  const { state, where } = props;
  useNextBeat(props);
  // Otherwise the picture's animation ends each beat.
  useStillBeat(props, hidesPicture(state));
  return (
    <>
      <PictureArea {...props} state={useRevealedState(state)}>
        <DiagramPane {...props} />
      </PictureArea>
      <div class="words story-card">
        {props.notices}
        <CaptionView {...props} />
        <div class="outcome-offers">
          {props.runLabel}
          <StoryButtons {...props} />
        </div>
      </div>
      <p class="visually-hidden" aria-live="polite">
        {where}
      </p>
    </>
  );
}
