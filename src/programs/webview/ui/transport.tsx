// The row of controls under every picture of a guide. A picture omits the parts that it has no use for, and the others
// keep their places.
import type { ComponentChildren, JSX } from "preact";
import { Icon } from "#simulator/views/icon.tsx";
import { Button, IconButton } from "./button";

export interface Timeline {
  readonly position: number;
  readonly last: number;
  /** The positions that get a tick. Defaults to all. */
  readonly marked?: readonly number[] | undefined;
  /** Describes the position to a screen reader. */
  readonly caption?: string;
  readonly seek: (position: number) => void;
}

/** A button without `press` is disabled. */
interface Command {
  readonly press: (() => void) | undefined;
}

export interface TransportProps {
  readonly play?: (Command & { readonly action: keyof typeof actionNames }) | undefined;
  readonly back?: Command | undefined;
  readonly timeline?: Timeline | undefined;
  /** `label` names a step that the reader takes as a part of the story, such as “Pay”. */
  readonly forward?: (Command & { readonly label?: string }) | undefined;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

const actionNames = { play: "Play", pause: "Pause", replay: "Replay" } as const;

const pressing = ({ press }: Command) => ({ off: !press, press: () => press?.() });

export const Transport = ({ play, back, timeline, forward, children }: TransportProps): JSX.Element => (
  <div class="stage-controls">
    {play && <IconButton name={actionNames[play.action]} icon={play.action} {...pressing(play)} />}
    {back && <IconButton name="Step back" icon="back" {...pressing(back)} />}
    {timeline ? <Slider {...timeline} /> : <span class="stage-gap" />}
    {forward?.label === undefined ? (
      forward && <IconButton name="Step forward" icon="next" {...pressing(forward)} />
    ) : (
      <Button class="stage-forward" title={forward.label} aria-disabled={!forward.press} onClick={forward.press}>
        <span>{forward.label}</span>
        <Icon name="next" />
      </Button>
    )}
    {children}
  </div>
);

function Slider({ position, last, marked, caption = "", seek }: Timeline): JSX.Element {
  const ticks = new Set(marked ?? Array(last + 1).keys());
  const shareOf = (step: number): number => step / Math.max(last, 1);
  return (
    <div class="stage-steps" style={{ "--played": shareOf(position) }}>
      {[...ticks].map((tick) => (
        <i key={tick} class={tick <= position ? "played" : undefined} style={{ "--at": shareOf(tick) }} />
      ))}
      <input
        type="range"
        aria-label="Position in the run"
        aria-valuetext={`Step ${position} of ${last}. ${caption}`}
        {...{ min: 0, max: last, value: position }}
        onInput={({ currentTarget }) => seek(currentTarget.valueAsNumber)}
      />
    </div>
  );
}
