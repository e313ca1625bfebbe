// The ways on from a story's caption. They sit in the corner of the card, like the main button of a turn.
import type { JSX } from "preact";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import { applyVocabulary } from "#simulator/views/presenter";
import { Button } from "../../ui/button";
import { useRevealedState } from "../player-hooks";
import type { PlayerCommand } from "../state/keys";
import { isPlaying } from "../state/playback";
import type { StateProps } from "../state/player-state";
import { yourTurn } from "../turn/entering";
import { hasNext } from "./playback";
import { nextPause, showsPoster, storyOf } from "./story";

interface StoryButtonsProps extends StateProps {
  readonly context: RenderContext;
  readonly run: (command: PlayerCommand) => void;
  /** Whether the player is part of a page that has a primary button of its own. */
  readonly isInline: boolean;
}

export const StoryButtons = (props: StoryButtonsProps): JSX.Element => (
  <>
    <Button
      variant={props.isInline || hasNext(props.state) || showsPoster(props.state) ? "link" : "primary"}
      class="your-turn"
      onClick={() => props.setState(yourTurn)}
    >
      Your turn
    </Button>
    <NextButton {...props} />
  </>
);

/**
 * Plays on to the next key step, one caption at a time. A second press jumps straight there. It never restarts the run,
 * because a user may press it once too often.
 */
function NextButton({ state, context, run, isInline }: StoryButtonsProps): JSX.Element {
  const shown = useRevealedState(state);
  if (showsPoster(state))
    return (
      <Button variant="primary" class="next" onClick={() => run("toggle")}>
        Play
      </Button>
    );
  const isEnabled = hasNext(state);
  const stop = nextPause(state);
  // Hide the title of a key step that lies beyond an unanswered question, because it would reveal the answer.
  const title = stop <= shown.length ? storyOf(state).keySteps.get(stop)?.title : undefined;
  const hint = `${applyVocabulary(title ?? (isPlaying(state) ? "Skip to the next stop" : "Play on"), context.presenter)} (N)`;
  return (
    <Button
      variant={isEnabled && !isInline ? "primary" : "secondary"}
      class="next"
      title={isEnabled ? hint : undefined}
      aria-disabled={!isEnabled}
      onClick={() => isEnabled && run("next moment")}
    >
      {isPlaying(state) ? "Skip" : "Next"}
    </Button>
  );
}
