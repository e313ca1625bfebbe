// Shows a chart at the size of its container, plays its animation once, and overlays controls on its interactive marks.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { ParameterValue } from "#simulator/kernel/model";
import type { StudySettings } from "#simulator/lab-kit/charts/study";
import { fitChart, type fitChartLegibly, fitFluidChart } from "#simulator/views/chart/drawing";
import { MarksView } from "#simulator/views/draw/marks-view.tsx";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import { Alert } from "../ui/alert";
import { useProgress } from "../platform/ticker";
import { useSize } from "../ui/use-size";
import { ChartSlider, ChartTargets } from "./chart-overlays";
import type { ComputedDrawing } from "./use-drawings";

interface CanvasProps {
  readonly computed: ComputedDrawing;
  readonly isPicture: boolean;
  readonly settings: StudySettings;
  readonly change: (parameter: string, value: ParameterValue) => void;
  /** Chooses the size of the layout. */
  readonly fit?: typeof fitChartLegibly;
  readonly play?: (move: string) => void;
  /** Ends any animation at once. */
  readonly skipsMotion?: boolean;
  readonly isPaused?: boolean;
  /** Called when an animation starts or ends. */
  readonly reportMotion?: (isMoving: boolean) => void;
  /** Called when the reader moves the picture's cursor, with whether it is now short of its last stop. */
  readonly reportCursor?: (isRewound: boolean) => void;
}

export function ChartCanvas(props: CanvasProps): JSX.Element {
  const { computed, isPicture, settings, change, play, skipsMotion, reportMotion, fit = fitChart } = props;
  const { drawing, run, motion } = computed;
  const { isStale } = run;
  const [ref, space] = useSize<HTMLDivElement>({ width: 328, height: 480 });
  const [progress, finish] = useProgress(motion?.key, motion?.durationMs ?? 0, props.isPaused ? 0 : 1);
  const isMoving = progress < 1;
  useLayoutEffect(() => {
    const isHidden = isMoving && progress > 0 && ref.current?.checkVisibility({ visibilityProperty: true }) === false;
    if (skipsMotion || isHidden) finish();
  }, [skipsMotion, progress, motion?.key]);
  useLayoutEffect(() => reportMotion?.(isMoving), [isMoving]);
  const [pointed, setPointed] = useState<string>();
  const [selected, setSelected] = useState<string>();
  const [cursor, setCursor] = useState<ParameterValue>();
  // Clear the selection, because the same ids refer to different marks in new data.
  useEffect(() => setSelected(undefined), [motion?.key]);
  const { size, scale } = drawing?.isFluid ? fitFluidChart(space) : fit(space, isPicture);
  const marks = useMemo(
    () => drawing?.draw({ ...size, progress, pointed, selected, cursor }),
    [drawing, size.width, size.height, progress, pointed, selected, cursor],
  );
  const indent = Math.max(Math.floor((space.width - size.width * scale) / 2), 0);
  const placed = useMemo(() => placeMarks(marks, indent, 0, scale), [marks, indent, scale]);
  return (
    <div
      class={["study-picture", isPicture && "is-picture", isStale && "stale", isMoving && "moving"]
        .filter(Boolean)
        .join(" ")}
      aria-busy={run.failed === undefined && (!run.latest || isStale)}
      data-moved={cursor === undefined ? undefined : ""}
      style={{ "--indent": `${indent}px` }}
      ref={ref}
      onPointerDown={finish}
      onKeyDown={finish}
    >
      {drawing && <MarksView marks={marks} size={size} scale={scale} label={drawing.description} />}
      {placed
        .filter((mark) => mark.kind === "slider")
        .map((mark) => (
          <ChartSlider
            key={mark.label}
            mark={mark}
            value={(mark.parameter === undefined ? undefined : settings[mark.parameter]) ?? mark.value}
            change={({ value, move }) => {
              if (move !== undefined) play?.(move);
              else if (mark.parameter !== undefined) change(mark.parameter, value);
              else {
                setCursor(value);
                props.reportCursor?.(value !== mark.stops.at(-1)?.value);
              }
            }}
          />
        ))}
      <ChartTargets
        targets={placed.filter((mark) => mark.kind === "target")}
        selected={selected}
        point={setPointed}
        press={({ id, move, sets }) => {
          if (move !== undefined) play?.(move);
          else if (sets) for (const [parameter, value] of Object.entries(sets)) change(parameter, value);
          else setSelected(id);
        }}
      />
      {run.share !== undefined && (
        <progress class="study-progress" aria-label="Computing" value={run.share > 0 ? run.share : undefined} />
      )}
      {!drawing && run.failed === undefined && <p class="hint study-waiting">Computing…</p>}
      <Alert kind="problem" text={run.failed} />
    </div>
  );
}
