// A study's bottom bar. It has those of a protocol's controls that its picture can use, in the same places.
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { prefersReducedMotion } from "../platform/reduced-motion";
import { after } from "../platform/ticker";
import { UndoButtons } from "../player/frame/parts";
import type { PlayerCommand } from "../player/state/keys";
import { IconButton } from "../ui/button";
import { canStartOver, type StudyEvent, type StudyPlayback } from "./study-playback";
import { hasSteps } from "./study-state";
import type { ComputedDrawing } from "./use-drawings";

export interface TransportProps {
  readonly playback: StudyPlayback;
  readonly dispatch: (event: StudyEvent) => void;
  readonly shown: ComputedDrawing | undefined;
  /** Whether the picture's animation is unfinished. */
  readonly isMoving: boolean;
}

/** How long playback rests on a step once its animation has ended. A lesson's card takes longer to read. */
const REST_MS = { picture: 1200, lesson: 5000 };

/** Returns the event for each of the transport's commands, or undefined where it would do nothing. */
export function transportEvents({
  playback,
  shown,
  isMoving,
}: TransportProps): Partial<Record<PlayerCommand, StudyEvent | undefined>> {
  const { past, present, future, mode } = playback;
  const next = shown?.drawing?.next?.move;
  const hasStep = future.length > 0 || next !== undefined;
  const canReplay = (present.finding.picture?.next && past.length > 0) || (shown?.motion?.durationMs ?? 0) > 0;
  const play = hasStep || canReplay ? ({ kind: "play", next } as const) : undefined;
  const pause = { kind: isMoving ? "pause" : "skip" } as const;
  return {
    toggle: mode === "playing" || (isMoving && mode === "waiting") ? pause : play,
    back: past.length > 0 ? { kind: "seek", to: past.length - 1 } : undefined,
    step: hasStep ? { kind: "step", next: shown?.run.isStale ? undefined : next } : undefined,
  };
}

export function StudyTransport(props: TransportProps): JSX.Element {
  const { playback, dispatch, shown, isMoving } = props;
  const { past, present, future, mode } = playback;
  const drawing = shown?.drawing;
  const isDue = mode === "playing" && !isMoving && (!shown || (drawing !== undefined && !shown.run.isStale));
  useEffect(() => {
    if (!isDue) return undefined;
    const next = drawing?.next?.move;
    const isInstant =
      (next === undefined && future.length === 0) || (present.finding.autoplays && prefersReducedMotion());
    return after(isInstant ? 0 : REST_MS[drawing?.card ? "lesson" : "picture"], () => dispatch({ kind: "due", next }));
  }, [isDue, present]);
  const { toggle, back, step } = transportEvents(props);
  const sending = (event: StudyEvent | undefined) => ({ off: !event, press: () => event && dispatch(event) });
  const isRunning = toggle !== undefined && toggle.kind !== "play";
  const length = past.length + future.length;
  const isStepped = hasSteps(present);
  const canPlay = isStepped || present.finding.picture?.motion?.opening !== undefined;
  return (
    <div class="controls" role="group" aria-label="Transport">
      {canPlay && (
        <div class="transport">
          <IconButton
            name={isRunning ? "Pause" : "Play"}
            keys="Space"
            icon={isRunning ? "pause" : "play"}
            {...sending(toggle)}
          />
        </div>
      )}
      {isStepped && (
        <div class="timeline">
          <div class="strip-room">
            <div class="line-done" style={{ inlineSize: `${(100 * past.length) / Math.max(length, 1)}%` }} />
          </div>
          <input
            type="range"
            min={0}
            max={length}
            value={past.length}
            disabled={length === 0}
            aria-label="Position in the run"
            aria-valuetext={`Step ${past.length} of ${length}`}
            onInput={(event) => dispatch({ kind: "seek", to: event.currentTarget.valueAsNumber })}
          />
        </div>
      )}
      <div class="transport onward">
        {isStepped && (
          <span class="steps">
            <IconButton name="Back" keys="Left" icon="back" {...sending(back)} />
            <IconButton name="Step" keys="Right" icon="next" {...sending(step)} />
          </span>
        )}
        <UndoButtons
          undo={back && (() => dispatch({ kind: "undo" }))}
          startOver={canStartOver(playback) ? () => dispatch({ kind: "start over" }) : undefined}
        />
      </div>
    </div>
  );
}
