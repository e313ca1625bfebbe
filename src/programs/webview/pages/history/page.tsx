// The history page: header, verdict, timeline and operation list. The panes share the hover and selection state.
import type { JSX } from "preact";
import { useCallback, useMemo, useState } from "preact/hooks";
import { invocationOrder, responseTime, type Operation } from "#simulator/histories/history";
import { type ParseHistoryResult, parseHistory } from "#simulator/histories/formats/parse-history";
import { layOutLanes, linearizationPoints } from "#simulator/views/history/history-lanes";
import { distinctKeys } from "#simulator/views/history/history-text";
import { Palette } from "#simulator/views/tint";
import type { HistoryFile, HistoryState } from "#programs/wire/history";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import { type ReadableStore, useStore } from "../../platform/store";
import { HistoryHeader } from "./header";
import { OperationListPane } from "./operation-list-pane";
import { checkAlternativeSpecifications } from "#simulator/histories/alternative-specifications";
import { AlternativeSpecifications } from "./alternative-specifications";
import { TimelinePane } from "./timeline-pane";
import { type ModelChoice, modelChoicesFor, runHistoryCheck, checkEachKey, checkRequestFor } from "./check-request";
import { useBackgroundCheck } from "./use-background-check";
import type { Viewport } from "./use-timeline-viewport";
import { anomalyOperations, witnessOrders, VerdictPane } from "./verdict-pane";
import type { Actions } from "./actions";
import type { State } from "./state";

interface PageProps {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
}

export function HistoryPage({ store, actions }: PageProps): JSX.Element | null {
  const { screen, asked } = useStore(store);
  switch (screen.kind) {
    case "loading":
      return null;
    case "failed":
      return <Alert kind="banner" text={screen.reason} />;
    case "history":
      return <ParsedHistory file={screen.file} asked={asked} actions={actions} />;
  }
}

interface HistoryProps {
  readonly file: HistoryFile;
  readonly asked: HistoryState;
  readonly actions: Actions;
}

function ParsedHistory(props: HistoryProps): JSX.Element {
  const { file } = props;
  const parsed: ParseHistoryResult = useMemo(
    () => (file.text === undefined ? { problem: file.problem ?? "" } : parseHistory(file.text)),
    [file.text, file.problem],
  );
  if (!("problem" in parsed)) return <CheckedHistory {...props} parsed={parsed} />;
  const { problem, line } = parsed;
  return (
    <div class="history">
      <h1>{file.name}</h1>
      <Alert kind="banner" text={problem} />
      {line !== undefined && (
        <p>
          <Button variant="primary" onClick={() => props.actions.showLine(line)}>{`Go to line ${line}`}</Button>
        </p>
      )}
    </div>
  );
}

/** The largest anomaly to highlight, in operations. Highlighting more would not help the user locate the problem. */
const maxHighlighted = 64;

type Readable = Exclude<ParseHistoryResult, { readonly problem: string }>;

/** Returns the requested menu entry if it applies to the history, and otherwise the first one that does. */
function selectedChoice(choices: readonly ModelChoice[], asked: HistoryState): ModelChoice | undefined {
  const applicable = choices.filter(({ possible }) => possible);
  const isRequested = ({ model, specification }: ModelChoice): boolean =>
    model === asked.model && (asked.specification === undefined || specification === asked.specification);
  return applicable.find(isRequested) ?? applicable[0];
}

const savedViewport = (saved: HistoryState): Viewport | undefined =>
  saved.perTime === undefined || saved.left === undefined ? undefined : { perTime: saved.perTime, left: saved.left };

function CheckedHistory({
  file,
  asked,
  actions: { change, showLine },
  parsed,
}: HistoryProps & { readonly parsed: Readable }): JSX.Element {
  const { history } = parsed;
  const [firstViewport] = useState(() => savedViewport(asked));
  const [hovered, setHovered] = useState<number>();
  const select = useCallback((selected: number | undefined) => change({ selected }), []);

  const choices = useMemo(() => modelChoicesFor(history), [history]);
  const keys = useMemo(() => distinctKeys(history), [history]);
  const key = asked.key !== undefined && keys.includes(asked.key) ? asked.key : undefined;
  const choice = selectedChoice(choices, asked);
  const request = useMemo(
    () => checkRequestFor(parsed, choice, asked.initial, key),
    [history, choice?.id, asked.initial, key],
  );
  const isModelInferred = choice?.model !== asked.model;
  const begin = useMemo(
    () => () => runHistoryCheck(parsed, request, isModelInferred),
    [history, request, isModelInferred],
  );
  const check = useBackgroundCheck(begin);
  const verdict = check?.state === "done" ? check.found : undefined;
  const beginKeys = useMemo(
    () =>
      verdict && request.model === "linearizable" && keys.length > 0
        ? () => checkEachKey(parsed, keys, request.specification)
        : undefined,
    [history, request.model, request.specification, verdict !== undefined],
  );
  const byKey = useBackgroundCheck(beginKeys);
  const beginOthers = useMemo(
    () =>
      verdict && key === undefined
        ? () => checkAlternativeSpecifications(history, verdict, request.specification)
        : undefined,
    [history, verdict, key],
  );
  const others = useBackgroundCheck(beginOthers);

  const [view, setView] = useState<string>();
  const orders = useMemo(() => (verdict ? witnessOrders(verdict) : []), [verdict]);
  const order = orders.find(({ process }) => process === view) ?? orders[0];
  const times = useMemo(
    () => (order && order.process === undefined ? linearizationPoints(history, order.order) : undefined),
    [history, order],
  );
  const positions = useMemo(() => (order ? new Map(order.order.map((index, at) => [index, at])) : undefined), [order]);
  const anomaly = useMemo(
    () =>
      verdict?.type === "violated" && verdict.anomaly.operations.length <= maxHighlighted
        ? { ...verdict.anomaly, operations: anomalyOperations(verdict.anomaly) }
        : undefined,
    [verdict],
  );
  const blocked = verdict?.type === "violated" ? verdict.prefix?.blocked : undefined;

  const lanes = useMemo(
    () => layOutLanes(history, ({ object }) => key === undefined || object === key),
    [history, key],
  );
  const rows = useMemo(
    () => invocationOrder(history).filter((index) => (lanes.laneOf[index] as number) >= 0),
    [history, lanes],
  );
  const tints = useMemo(() => new Palette(), [history]);
  const selected =
    asked.selected !== undefined && (lanes.laneOf[asked.selected] ?? -1) >= 0 ? asked.selected : undefined;
  const anomalous = useMemo(() => new Set(anomaly?.operations), [anomaly]);
  const saveViewport = useCallback(({ perTime, left }: Viewport): void => change({ perTime, left }), []);
  const shared = { history, lanes, tints, selected, hovered, positions, hover: setHovered, select };
  return (
    <div class="history">
      <HistoryHeader
        file={file}
        parsed={parsed}
        keys={keys}
        keyChosen={key}
        choices={choices}
        choice={choice}
        asked={asked}
        change={change}
        specification={request.specification}
        byKey={byKey?.state === "done" ? byKey.found : undefined}
      />
      <VerdictPane
        history={history}
        question={request}
        check={check}
        orders={orders}
        order={order}
        inTime={times !== undefined}
        setView={setView}
        selected={selected}
        select={select}
        hover={setHovered}
      />
      <AlternativeSpecifications
        readings={others?.state === "done" ? others.found : []}
        choices={choices}
        ask={({ model, specification }) => change({ model, specification })}
      />
      <TimelinePane
        {...shared}
        anomaly={anomaly}
        moments={times}
        blockedAt={blocked === undefined ? undefined : responseTime(history[blocked] as Operation)}
        start={firstViewport}
        onMove={saveViewport}
      />
      <OperationListPane
        {...shared}
        rows={rows}
        lines={parsed.lines}
        order={order?.order}
        anomalous={anomalous}
        showLine={showLine}
      />
    </div>
  );
}
