// The history as a virtualised list, with one sentence per operation.
import type { JSX } from "preact";
import type { History, Operation } from "#simulator/histories/history";
import { operationTint } from "./history-bars-view";
import { clientLabel, describeOperation } from "./history-text";
import { TintSwatch } from "../tint-swatch";
import type { Palette } from "../tint";

interface ListProps {
  readonly history: History;
  /** The history index of each row. */
  readonly rows: readonly number[];
  readonly from: number;
  readonly to: number;
  readonly rowHeight: number;
  readonly tints: Palette;
  readonly idPrefix: string;
  readonly selected: number | undefined;
  readonly hovered: number | undefined;
  readonly anomalous: ReadonlySet<number>;
  readonly positions: ReadonlyMap<number, number> | undefined;
  readonly hover: (index: number | undefined) => void;
  readonly select: (index: number) => void;
}

export const HistoryListView = (props: ListProps): JSX.Element => (
  <>
    {props.rows.slice(props.from, props.to).map((index, at) => (
      <Row key={index} index={index} row={props.from + at} props={props} />
    ))}
  </>
);

function Row({
  index,
  row,
  props,
}: {
  readonly index: number;
  readonly row: number;
  readonly props: ListProps;
}): JSX.Element {
  const operation = props.history[index] as Operation;
  const tint = operationTint(operation, props.tints);
  const position = props.positions?.get(index);
  const names = [
    "operation",
    operation.status,
    index === props.selected && "selected",
    index === props.hovered && "lit",
    props.anomalous.has(index) && "wrong",
  ];
  return (
    <div
      role="option"
      id={`${props.idPrefix}-${index}`}
      class={names.filter(Boolean).join(" ")}
      aria-selected={index === props.selected}
      aria-posinset={row + 1}
      aria-setsize={props.rows.length}
      style={{ top: `${row * props.rowHeight}px`, height: `${props.rowHeight}px` }}
      onMouseEnter={() => props.hover(index)}
      onMouseLeave={() => props.hover(undefined)}
      onClick={() => props.select(index)}
    >
      <span class="number">{index + 1}</span>
      <span class="what">
        {tint && <TintSwatch tint={tint} />}
        <b>{clientLabel(operation.process)}</b> {describeOperation(operation)}
      </span>
      <span class="when">{`${operation.invoked}–${operation.returned ?? "…"}`}</span>
      <span class="order">
        {props.anomalous.has(index)
          ? "part of the anomaly"
          : position === undefined
            ? ""
            : `takes effect ${ordinal(position + 1)}`}
      </span>
    </div>
  );
}

function ordinal(count: number): string {
  const tens = count % 100;
  const ones = count % 10;
  const end = tens >= 11 && tens <= 13 ? "th" : ones === 1 ? "st" : ones === 2 ? "nd" : ones === 3 ? "rd" : "th";
  return `${count.toLocaleString("en")}${end}`;
}
