// The strip of controls under a picture that moves in steps: play or pause, and a slider.
import type { ComponentChildren, JSX } from "preact";
import { IconButton } from "../ui/button";

interface TransportProps {
  /** The number of steps that have been played, of `last`. */
  readonly position: number;
  readonly last: number;
  /** The positions that get a tick. */
  readonly ticks: readonly number[];
  /** Tells a screen reader what the last step did. */
  readonly description: string;
  readonly isPlaying: boolean;
  readonly toggle: () => void;
  readonly seek: (position: number) => void;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

const names = { pause: "Pause", replay: "Replay", play: "Play" } as const;

export function Transport(props: TransportProps): JSX.Element {
  const { position, last, ticks, description, isPlaying, toggle, seek, children } = props;
  const icon = isPlaying ? "pause" : position === last ? "replay" : "play";
  return (
    <div class="stage-controls">
      {last > 0 && (
        <>
          <IconButton name={names[icon]} icon={icon} press={toggle} />
          <div class="stage-steps" style={{ "--played": position / last }}>
            {[...new Set(ticks)].map((tick) => (
              <i key={tick} class={tick <= position ? "played" : undefined} style={{ "--at": tick / last }} />
            ))}
            <input
              type="range"
              aria-label="Position in the run"
              aria-valuetext={`Step ${position} of ${last}. ${description}`}
              {...{ min: 0, max: last, value: position }}
              onInput={({ currentTarget }) => seek(currentTarget.valueAsNumber)}
            />
          </div>
        </>
      )}
      {children}
    </div>
  );
}
