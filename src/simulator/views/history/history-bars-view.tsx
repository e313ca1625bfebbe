// Renders the visible part of a history, with a lane for each client and a bar for each operation. A bar's outline and
// pattern show its outcome, and its colour and marker show its value.
import type { JSX } from "preact";
import { roundToTenth } from "#base/numbers";
import type { History, Operation } from "#simulator/histories/history";
import type { Anomaly, OrderingEdge } from "#simulator/histories/verdict";
import { valueWritten } from "#simulator/histories/models/sources";
import { valueKey } from "#simulator/histories/specification";
import {
  placeArrowLabels,
  type OperationBar,
  layOutBar,
  lanesHeight,
  layOutArrows,
  layOutBars,
  type LaneScale,
  timeTicks,
  type VisibleArea,
  timeToX,
  laneToY,
} from "./history-bars";
import { type LaneLayout, laneTitle } from "./history-lanes";
import { describeOperation, clientLabel } from "./history-text";
import { markerPath, type PaletteEntry, type Palette } from "../tint";

interface BarsProps {
  readonly history: History;
  readonly lanes: LaneLayout;
  readonly scale: LaneScale;
  readonly visibleArea: VisibleArea;
  readonly tints: Palette;
  readonly label: string;
  readonly selected?: number | undefined;
  readonly hovered?: number | undefined;
  readonly anomaly?: Anomaly | undefined;
  /** Each operation's linearization point, and its position in the linearization. */
  readonly moments?: ReadonlyMap<number, number> | undefined;
  readonly positions?: ReadonlyMap<number, number> | undefined;
  /** The time of the first response that cannot be linearized. */
  readonly blockedAt?: number | undefined;
  readonly hover?: (index: number | undefined) => void;
  readonly select?: (index: number) => void;
}

export function HistoryBarsView(props: BarsProps): JSX.Element {
  const { history, lanes, scale, visibleArea, anomaly, selected, hovered } = props;
  const marked = new Set([...(anomaly?.operations ?? []), ...[selected, hovered].filter((one) => one !== undefined)]);
  const { bars, collapsed } = layOutBars(history, lanes, scale, visibleArea, marked);
  const width = visibleArea.right - visibleArea.left;
  const height = lanesHeight(lanes, scale);
  return (
    <svg
      class={anomaly ? "history-bars has-anomaly" : "history-bars"}
      width={width}
      height={height}
      viewBox={`${visibleArea.left} 0 ${width} ${height}`}
      role="img"
      aria-label={props.label}
    >
      <Patterns />
      {timeTicks(lanes, scale, visibleArea).map(({ x, text }) => (
        <g class="tick">
          <path d={`M${x} ${scale.top - 6}V${height}`} />
          <text x={x} y={scale.top - 12}>
            {text}
          </text>
        </g>
      ))}
      {lanes.lanes.map((_, at) => (
        <path class="lane" d={`M${visibleArea.left} ${laneToY(scale, at)}H${visibleArea.right}`} />
      ))}
      <UnexplainedArea {...props} />
      <GapMarker {...props} />
      <LinearizationPath {...props} />
      {collapsed.map(({ y, status, xs }) => (
        <path
          class={`grain ${status}`}
          d={xs.map((x) => `M${x} ${y - scale.barHeight / 2}v${scale.barHeight}`).join("")}
        />
      ))}
      {bars.map((bar) => (
        <BarView key={bar.index} bar={bar} props={props} />
      ))}
      {anomaly && <Arrows {...props} anomaly={anomaly} others={bars.filter(({ text }) => text !== undefined)} />}
    </svg>
  );
}

/** Patterns that work without colour: hatching for failed operations, and dots for indeterminate ones. */
const Patterns = (): JSX.Element => (
  <defs>
    <pattern id="failed" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <path class="hatch" d="M0 0V6" />
    </pattern>
    <pattern id="unknown" width="5" height="5" patternUnits="userSpaceOnUse">
      <circle class="dots" cx="1.5" cy="1.5" r="1" />
    </pattern>
    <pattern id="beyond" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <path class="hatch" d="M0 0V9" />
    </pattern>
  </defs>
);

/** Hatches the area after the response that cannot be linearized. */
function UnexplainedArea({ lanes, scale, visibleArea, blockedAt }: BarsProps): JSX.Element | null {
  if (blockedAt === undefined) return null;
  const x = timeToX(lanes, scale, blockedAt);
  if (x > visibleArea.right) return null;
  const from = Math.max(x, visibleArea.left);
  const height = lanesHeight(lanes, scale);
  return (
    <g class="beyond">
      <rect x={from} y={scale.top - 6} width={visibleArea.right - from} height={height - scale.top + 6} />
      {x >= visibleArea.left && <path d={`M${x} ${scale.top - 6}V${height}`} />}
    </g>
  );
}

/** Marks the interval in which no operation could have restored the value that the read returned. */
function GapMarker({ lanes, scale, visibleArea, anomaly }: BarsProps): JSX.Element | null {
  const gap = anomaly?.gap;
  if (gap === undefined) return null;
  const from = timeToX(lanes, scale, gap.from);
  const until = timeToX(lanes, scale, gap.until);
  if (from > visibleArea.right || until < visibleArea.left) return null;
  const y = scale.top - 3;
  const height = lanesHeight(lanes, scale);
  return (
    <g class="gap">
      <title>No operation in between explains this value</title>
      <path d={`M${from} ${y - 4}V${height}M${until} ${y - 4}V${height}`} />
      <path class="span" d={`M${from} ${y}H${until}`} />
    </g>
  );
}

/** Connects the linearization points in order. */
function LinearizationPath({ lanes, scale, visibleArea, moments }: BarsProps): JSX.Element | null {
  if (moments === undefined) return null;
  const points: string[] = [];
  let before: string | undefined;
  for (const [index, time] of moments) {
    const x = timeToX(lanes, scale, time);
    const lane = lanes.laneOf[index] as number;
    if (lane < 0) continue;
    const point = `${roundToTenth(x)} ${laneToY(scale, lane)}`;
    if (x >= visibleArea.left && x <= visibleArea.right) {
      if (points.length === 0 && before !== undefined) points.push(before);
      points.push(point);
    } else if (points.length > 0) {
      points.push(point);
      break;
    }
    before = point;
    // With more points, the path would be illegible.
    if (points.length > 1_500) return null;
  }
  return points.length > 1 ? <path class="witness" d={`M${points.join("L")}`} /> : null;
}

/** Returns the colour of the value that an operation wrote or read. */
export function operationTint(operation: Operation, tints: Palette): PaletteEntry | undefined {
  const { kind, input, output, status, object } = operation;
  const value =
    kind === "read" ? (status === "ok" ? output : undefined) : kind === "append" ? input : valueWritten(operation);
  return value === undefined || value === null ? undefined : tints.of(`${object}@${valueKey(value)}`);
}

function BarView({
  bar: { index, x, y, width, text },
  props,
}: {
  readonly bar: OperationBar;
  readonly props: BarsProps;
}): JSX.Element {
  const { history, scale, tints, anomaly, selected, hovered, hover, select } = props;
  const operation = history[index] as Operation;
  const tint = operationTint(operation, tints);
  const number = (anomaly?.operations.indexOf(index) ?? -1) + 1;
  const names = [
    "bar",
    operation.status,
    operation.kind === "read" || operation.output === false ? "finds" : "sets",
    tint?.className,
    index === selected && "selected",
    index === hovered && "lit",
    number > 0 && "wrong",
  ]
    .filter(Boolean)
    .join(" ");
  const top = y - scale.barHeight / 2;
  const half = scale.barHeight / 2;
  const shape = (name: string): JSX.Element =>
    operation.status === "info" ? (
      <path class={name} d={openEnd(x, top, width, scale.barHeight)} />
    ) : (
      <rect class={name} x={x} y={top} width={width} height={scale.barHeight} rx="3" />
    );
  const moment = props.moments?.get(index);
  const position = props.positions?.get(index);
  const at = moment === undefined ? undefined : timeToX(props.lanes, scale, moment);
  return (
    <g
      class={names}
      onMouseEnter={hover && (() => hover(index))}
      onMouseLeave={hover && (() => hover(undefined))}
      onClick={select && (() => select(index))}
    >
      <title>{`${index + 1}. ${clientLabel(operation.process)} ${describeOperation(operation)}`}</title>
      {shape("ground")}
      {shape("body")}
      {width >= 16 && tint && <path class="mark" d={markerPath(tint.shape, x + 9, y, 4)} />}
      {text !== undefined && (
        <text class="words" x={x + (tint ? 16 : 6)} y={y + 4}>
          {text}
        </text>
      )}
      {at !== undefined && <path class="moment" d={momentPath(at, top, scale.barHeight)} />}
      {position !== undefined && width >= 22 && (
        <text class="place" x={at === undefined ? x + 2 : at + 6} y={top - 1}>
          {position + 1}
        </text>
      )}
      {number > 0 && (
        <g class="badge-mark">
          <circle cx={x} cy={y - half} r="8" />
          <text x={x} y={y - half + 4}>
            {number}
          </text>
        </g>
      )}
    </g>
  );
}

/** A diamond above the bar, and a vertical line with a gap for the bar's label. */
const momentPath = (x: number, top: number, height: number): string =>
  `M${x} ${top - 3}v7M${x} ${top + height - 4}v7M${x} ${top - 7}l3.5 3.5l-3.5 3.5l-3.5 -3.5z`;

/** The outline of an indeterminate operation, with a jagged right edge. */
function openEnd(x: number, top: number, width: number, height: number): string {
  const tooth = Math.min(4, width / 3);
  const right = x + width;
  const quarter = height / 4;
  return (
    `M${right} ${top}H${x + 2}q-2 0 -2 2V${top + height - 2}q0 2 2 2H${right}` +
    `l${-tooth} ${-quarter}l${tooth} ${-quarter}l${-tooth} ${-quarter}l${tooth} ${-quarter}z`
  );
}

function Arrows({
  history,
  lanes,
  scale,
  anomaly,
  visibleArea,
  others,
}: BarsProps & { readonly anomaly: Anomaly; readonly others: readonly OperationBar[] }): JSX.Element {
  const shown = anomaly.operations
    .filter((index) => (lanes.laneOf[index] ?? -1) >= 0)
    .map((index) => layOutBar(history, lanes, scale, index));
  const isVisible = (index: number): boolean =>
    shown.some((bar) => bar.index === index && bar.x < visibleArea.right && bar.x + bar.width > visibleArea.left);
  const isNearby = ({ from, to }: OrderingEdge): boolean => isVisible(from) || isVisible(to);
  const cycle = layOutArrows(history, lanes, scale, anomaly.cycle.filter(isNearby));
  // Skip edges that duplicate one in the cycle.
  const isLed = ({ from, to }: OrderingEdge): boolean =>
    anomaly.cycle.some((edge) => (edge.from === from && edge.to === to) || (edge.from === to && edge.to === from));
  const anomalyArrows = layOutArrows(
    history,
    lanes,
    scale,
    anomaly.edges.filter((edge) => isNearby(edge) && !isLed(edge)),
  );
  return (
    <g class="arrows">
      {[...anomalyArrows, ...cycle].map((arrow) => (
        <g class={cycle.includes(arrow) ? "round" : "known"}>
          <path class="line" d={arrow.path} />
          <path class="head" d={arrow.head} />
        </g>
      ))}
      {placeArrowLabels([...cycle, ...anomalyArrows], [...shown, ...others], scale).map(({ what, x, y }) => (
        <text class="reason" x={x} y={y + 4}>
          {what}
        </text>
      ))}
    </g>
  );
}

/** The lane labels, which stay fixed while the history scrolls. */
export const LaneNames = ({
  lanes,
  scale,
  width,
}: Pick<BarsProps, "lanes" | "scale"> & { readonly width: number }): JSX.Element => (
  <svg class="lane-names" width={width} height={lanesHeight(lanes, scale)} aria-hidden="true">
    {lanes.lanes.map((lane, at) => (
      <text x={width - 8} y={laneToY(scale, at) + 4}>
        <title>{lane.processes.join(", ")}</title>
        {laneTitle(lane)}
      </text>
    ))}
  </svg>
);
