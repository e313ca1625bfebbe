// The controls that lie over a chart's target and slider marks, for the pointer, the keyboard and screen readers.
import type { JSX, TargetedKeyboardEvent, TargetedPointerEvent } from "preact";
import { useState } from "preact/hooks";
import { clamp } from "#base/numbers";
import type { ParameterValue } from "#simulator/kernel/model";
import type { SliderMark, TargetMark } from "#simulator/views/draw/marks";
import { boxStyle } from "../platform/html-element";
import { useUniqueId } from "../ui/use-unique-id";

interface TargetsProps {
  readonly targets: readonly TargetMark[];
  readonly selected: string | undefined;
  readonly point: (id: string | undefined) => void;
  readonly press: (target: TargetMark) => void;
}

const arrowSteps: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
  Home: -Infinity,
  End: Infinity,
};

function ChoiceGroup({
  name,
  targets,
  press,
}: Pick<TargetsProps, "targets" | "press"> & { readonly name: string }): JSX.Element {
  const id = useUniqueId();
  return (
    <div class="chart-targets" role="radiogroup" aria-label={name}>
      {targets.map((target) => (
        <input
          key={target.id}
          type="radio"
          name={id}
          style={boxStyle(target)}
          aria-label={target.label}
          checked={target.choice?.isChosen}
          onChange={() => press(target)}
        />
      ))}
    </div>
  );
}

export function ChartTargets({ targets, ...props }: TargetsProps): JSX.Element {
  const inGroup = (name: string | undefined) => targets.filter(({ choice }) => choice?.group === name);
  return (
    <>
      {[...new Set(targets.flatMap(({ choice }) => choice?.group ?? []))].map((name) => (
        <ChoiceGroup key={name} name={name} targets={inGroup(name)} press={props.press} />
      ))}
      <TargetToolbar {...props} targets={inGroup(undefined)} />
    </>
  );
}

/** The targets share one tab stop, and the arrow keys move between them. */
function TargetToolbar({ targets, selected, point, press }: TargetsProps): JSX.Element | null {
  const [focused, setFocused] = useState(0);
  const stop = Math.min(focused, targets.length - 1);
  const move = (event: TargetedKeyboardEvent<HTMLDivElement>): void => {
    const step = arrowSteps[event.key];
    if (step === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    event.currentTarget.querySelectorAll("button")[clamp(stop + step, 0, targets.length - 1)]?.focus();
  };
  return targets.length === 0 ? null : (
    <div class="chart-targets" role="toolbar" aria-label="Parts of the picture" onKeyDown={move}>
      {targets.map((target, at) => (
        <button
          key={target.id}
          type="button"
          style={boxStyle(target)}
          tabIndex={at === stop ? 0 : -1}
          aria-label={target.label}
          aria-pressed={target.move === undefined && !target.sets ? target.id === selected : undefined}
          onClick={() => press(target)}
          onPointerEnter={() => point(target.id)}
          onPointerLeave={() => point(undefined)}
          onFocus={() => {
            setFocused(at);
            point(target.id);
          }}
          onBlur={() => point(undefined)}
        />
      ))}
    </div>
  );
}

interface SliderProps {
  readonly mark: SliderMark;
  /** The setting's current value, which may be newer than the one drawn. */
  readonly value: ParameterValue;
  readonly change: (stop: SliderMark["stops"][number]) => void;
}

/** Returns the index of the smallest number. */
const indexOfLeast = (numbers: readonly number[]): number => numbers.indexOf(Math.min(...numbers));

/** The pointer drags anywhere in the mark's area. A native input serves the keyboard and screen readers. */
export function ChartSlider({ mark, value, change }: SliderProps): JSX.Element {
  const { stops, track, grip, label, isUpright } = mark;
  const index = indexOfLeast(
    stops.map((stop) =>
      typeof value === "number" ? Math.abs(Number(stop.value) - value) : Number(stop.value !== value),
    ),
  );
  const choose = (at: number): void => {
    const chosen = stops[at];
    if (chosen !== undefined && chosen.value !== value) change(chosen);
  };
  const drag = ({ currentTarget, pointerId, clientX, clientY }: TargetedPointerEvent<HTMLDivElement>): void => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { left, top } = currentTarget.getBoundingClientRect();
    const position = isUpright ? mark.y + clientY - top : mark.x + clientX - left;
    choose(indexOfLeast(stops.map((stop) => Math.abs(stop.x - position))));
  };
  const grab = (event: TargetedPointerEvent<HTMLDivElement>): void => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    drag(event);
  };
  const offsetOf = (at: number): string => `${(stops.at(at)?.x ?? 0) - mark.x}px`;
  return (
    <div
      class={isUpright ? "chart-slider upright" : "chart-slider"}
      style={boxStyle(mark)}
      onPointerDown={grab}
      onPointerMove={drag}
    >
      {track !== undefined && grip !== undefined && (
        <div
          class="handle-grip"
          aria-hidden="true"
          style={{ top: `${track - mark.y}px`, "--at": offsetOf(index), "--share": index / (stops.length - 1) }}
        >
          {grip}
        </div>
      )}
      {track !== undefined && grip === undefined && (
        <div
          class="axis-track"
          style={{ top: `${track - mark.y}px`, "--from": offsetOf(0), "--to": offsetOf(-1), "--at": offsetOf(index) }}
        >
          <div class="axis-handle" />
        </div>
      )}
      <input
        type="range"
        min={0}
        max={stops.length - 1}
        value={index}
        aria-label={label}
        aria-valuetext={stops[index]?.text}
        onInput={(event) => choose(event.currentTarget.valueAsNumber)}
      />
    </div>
  );
}
