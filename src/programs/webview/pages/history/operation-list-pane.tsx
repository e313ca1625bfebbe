// A virtualized list of the operations, with keyboard navigation.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { clamp } from "#base/numbers";
import type { Operation } from "#simulator/histories/history";
import { HistoryListView } from "#simulator/views/history/history-list-view.tsx";
import { clientLabel, describeOperation } from "#simulator/views/history/history-text";
import { Button } from "../../ui/button";
import type { PaneProps } from "./timeline-pane";

interface ListPaneProps extends PaneProps {
  readonly rows: readonly number[];
  readonly lines: readonly number[];
  readonly order: readonly number[] | undefined;
  readonly anomalous: ReadonlySet<number>;
  readonly showLine: (line: number) => void;
}

const rowHeight = 24;
const overscanRows = 10;

export function OperationListPane(props: ListPaneProps): JSX.Element {
  const { history, lanes, selected, select, order, lines } = props;
  const ref = useRef<HTMLDivElement>(null);
  const [view, setView] = useState({ top: 0, height: 400 });
  const [byEffect, setByEffect] = useState(false);
  const rows = useMemo(
    () => (byEffect && order ? order.filter((index) => (lanes.laneOf[index] as number) >= 0) : props.rows),
    [byEffect, order, lanes, props.rows],
  );
  const at = selected === undefined ? -1 : rows.indexOf(selected);
  useLayoutEffect(() => {
    const list = ref.current;
    if (!list) return;
    if (at >= 0 && at * rowHeight < list.scrollTop) list.scrollTop = at * rowHeight;
    else if (at >= 0 && (at + 1) * rowHeight > list.scrollTop + list.clientHeight)
      list.scrollTop = (at + 1) * rowHeight - list.clientHeight;
    setView({ top: list.scrollTop, height: list.clientHeight });
  }, [at, rows]);
  const from = Math.max(Math.floor(view.top / rowHeight) - overscanRows, 0);
  const to = Math.min(Math.ceil((view.top + view.height) / rowHeight) + overscanRows, rows.length);
  const onKeyDown = (event: KeyboardEvent): void => {
    const page = Math.max(Math.floor(view.height / rowHeight) - 1, 1);
    const steps: Readonly<Record<string, number>> = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: page,
      PageUp: -page,
      Home: -rows.length,
      End: rows.length,
    };
    const by = steps[event.key];
    if (event.key === "Escape") select(undefined);
    else if (by === undefined) return;
    else select(rows[clamp(at < 0 ? (by > 1 ? by - 1 : 0) : at + by, 0, rows.length - 1)]);
    event.preventDefault();
  };
  const picked = selected === undefined ? undefined : history[selected];
  const active =
    selected !== undefined && at >= from && at < to ? { "aria-activedescendant": `operation-${selected}` } : {};
  return (
    <section class="list-pane" aria-label="Operations">
      <div class="list-head">
        <p id="picked">
          {picked && selected !== undefined
            ? describeRow(selected, picked)
            : "Select an operation in the list or in the timeline."}
        </p>
        {selected !== undefined && lines[selected] !== undefined && (
          <Button
            variant="link"
            onClick={() => props.showLine(lines[selected] as number)}
          >{`Line ${lines[selected]}`}</Button>
        )}
        {order && (
          <label>
            <input
              type="checkbox"
              checked={byEffect}
              onChange={({ currentTarget }) => setByEffect(currentTarget.checked)}
            />{" "}
            Sort by order of effect
          </label>
        )}
      </div>
      <div
        class="operations"
        ref={ref}
        role="listbox"
        tabIndex={0}
        {...active}
        aria-label={byEffect ? "Operations by order of effect" : "Operations by call time"}
        onKeyDown={onKeyDown}
        onScroll={({ currentTarget: list }) => setView({ top: list.scrollTop, height: list.clientHeight })}
      >
        <div role="presentation" style={{ height: `${rows.length * rowHeight}px` }}>
          <HistoryListView {...props} rows={rows} from={from} to={to} rowHeight={rowHeight} idPrefix="operation" />
        </div>
      </div>
    </section>
  );
}

function describeRow(index: number, operation: Operation): string {
  const { invoked, returned, status } = operation;
  const time =
    returned === undefined
      ? `Called at ${invoked}, never returned.`
      : status === "info"
        ? `Called at ${invoked}, timed out at ${returned}.`
        : `Called at ${invoked}, returned at ${returned}.`;
  return `Operation ${index + 1}: ${clientLabel(operation.process)} ${describeOperation(operation)}. ${time}`;
}
