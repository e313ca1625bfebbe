// The picture of a scene with handles, and the grips with which a setting is dragged in it.
import type { JSX, TargetedPointerEvent } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";
import type { ParameterValue } from "#simulator/kernel/model";
import type { HandledRun } from "#simulator/lab-kit/handles/handled-run";
import { gripText, type HandleRow } from "#simulator/lab-kit/handles/handle-marks";
import { type GripPlace, restingPicture } from "#simulator/lab-kit/handles/resting-picture";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { distance } from "#simulator/views/draw/geometry";
import { AnimatedShapes } from "../player/animated-shapes";
import { runIndexOf } from "../player/state/selectors";
import { useWatches } from "../player/watches";
import { useSize } from "../ui/use-size";

interface PictureProps {
  readonly played: HandledRun;
  readonly rows: readonly HandleRow[];
  readonly move: (handle: number, value: ParameterValue) => void;
  /** Receives the places of the grips, in pixels, whenever they change. */
  readonly placed: (grips: readonly GripPlace[]) => void;
}

export function HandlePicture({ played, rows, move, placed }: PictureProps): JSX.Element {
  const { run, lab } = played;
  const [ref, pane] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const { size, scale } = fitDiagram(pane);
  const picture = useMemo(() => (pane.width > 0 ? restingPicture(played, size) : undefined), [played, pane]);
  useWatches(picture?.watches);
  const shapes = useMemo(() => (picture ? diagramShapes(picture) : []), [picture]);
  const grips = (picture?.grips ?? []).map((grip) => ({ ...grip, x: grip.x * scale, y: grip.y * scale }));
  // Reporting the places renders the scene again, and most moves leave them as they were.
  useLayoutEffect(() => void (grips.length > 0 && placed(grips)), [JSON.stringify(grips)]);
  return (
    <div class="stage-picture" ref={ref}>
      {picture && (
        <svg class="scene" viewBox={`0 0 ${size.width} ${size.height}`} role="img" aria-label={picture.description}>
          <AnimatedShapes shapes={shapes} tints={runIndexOf(run, lab.presenter).extend(run).tints} />
        </svg>
      )}
      {rows.map((row, handle) => {
        const { track, value } = row;
        const places = grips.filter((grip) => grip.setting === track.handle.moves && track.stops.includes(grip.value));
        const text = gripText(row, played);
        return <Grip key={handle} {...{ places, value, text }} move={(next) => move(handle, next)} />;
      })}
    </div>
  );
}

interface GripProps {
  readonly places: readonly GripPlace[];
  readonly value: ParameterValue;
  readonly text: string;
  readonly move: (value: ParameterValue) => void;
}

/** Only a pointer needs this grip, because the keyboard has the setting's strip. */
function Grip({ places, value, text, move }: GripProps): JSX.Element | null {
  const place = places.find((each) => each.value === value);
  const follow = ({ currentTarget, pointerId, clientX, clientY }: TargetedPointerEvent<HTMLElement>): void => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { left, top } = (currentTarget.parentElement ?? currentTarget).getBoundingClientRect();
    const pointer = { x: clientX - left, y: clientY - top };
    const [nearest] = places.toSorted((a, b) => distance(a, pointer) - distance(b, pointer));
    if (nearest && nearest.value !== value) move(nearest.value);
  };
  return place ? (
    <div
      class="handle-grip"
      aria-hidden="true"
      style={{ left: `${place.x}px`, top: `${place.y}px` }}
      onPointerDown={({ currentTarget, pointerId, button }) =>
        button === 0 && currentTarget.setPointerCapture(pointerId)
      }
      onPointerMove={follow}
    >
      {place.text ?? text}
    </div>
  ) : null;
}
