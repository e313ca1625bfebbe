// Explains the verdict: the witness if the history is valid, otherwise the anomaly, edge by edge.
import type { JSX } from "preact";
import type { History } from "#simulator/histories/history";
import { classifyCycle } from "#simulator/histories/transactions/describe-anomaly";
import type { OrderingEdge, Verdict } from "#simulator/histories/verdict";
import {
  explainEdge,
  clientLabel,
  describeIsolationLevels,
  operationReference,
  verdictTitle,
} from "#simulator/views/history/history-text";
import { Button } from "../../ui/button";
import type { HistoryCheckRequest } from "./check-request";
import type { CheckState } from "./use-background-check";

/** An order of operations to display: the global order, or one client's view. */
interface Order {
  readonly process: string | undefined;
  readonly order: readonly number[];
}

export function witnessOrders(verdict: Verdict): readonly Order[] {
  if (verdict.type === "undecided") return [];
  if (verdict.type === "violated") {
    return verdict.prefix === undefined ? [] : [{ process: undefined, order: verdict.prefix.order }];
  }
  switch (verdict.witness.type) {
    case "order":
      return [{ process: undefined, order: verdict.witness.order }];
    case "views":
      return verdict.witness.views.map(({ process, order }) => ({ process, order }));
    case "reads":
      return verdict.witness.order ? [{ process: undefined, order: verdict.witness.order }] : [];
  }
}

interface VerdictProps {
  readonly history: History;
  readonly question: HistoryCheckRequest;
  readonly check: CheckState<Verdict> | undefined;
  readonly orders: readonly Order[];
  readonly order: Order | undefined;
  /** Whether every operation in the order has a linearization point. */
  readonly inTime: boolean;
  readonly setView: (process: string) => void;
  readonly selected: number | undefined;
  readonly select: (index: number) => void;
  readonly hover: (index: number | undefined) => void;
}

export function VerdictPane(props: VerdictProps): JSX.Element {
  const { check, question } = props;
  const done = check?.state === "done" ? check.found : undefined;
  return (
    <section class={`verdict-pane ${done?.type ?? ""}`} aria-label="Verdict">
      <p class="verdict-title" role="status">
        {done
          ? verdictTitle(done, question.specification)
          : check?.state === "cancelled"
            ? "Check cancelled."
            : check?.state === "failed"
              ? `The check failed. ${check.why}`
              : "Checking…"}
      </p>
      {check?.state === "running" && (
        <p class="search-progress">
          <progress aria-label="Judging" />
          <span>{check.searched > 0 ? `${check.searched.toLocaleString("en")} states checked` : ""}</span>
          <Button onClick={check.cancel}>Cancel</Button>
        </p>
      )}
      {(check?.state === "cancelled" || check?.state === "failed") && (
        <p>
          <Button onClick={check.again}>Check again</Button>
        </p>
      )}
      {done && <Reasons {...props} verdict={done} />}
      {describeIsolationLevels(done?.levels).map((line) => (
        <p>{line}</p>
      ))}
      {done?.type === "holds" && done.ruledOutBy && <p>{done.ruledOutBy.says}</p>}
    </section>
  );
}

function Reasons({ verdict, ...props }: VerdictProps & { readonly verdict: Verdict }): JSX.Element {
  switch (verdict.type) {
    case "undecided":
      return <p>{verdict.says}</p>;
    case "holds":
      return <Explained {...props} verdict={verdict} />;
    case "violated":
      return <Anomaly {...props} verdict={verdict} />;
  }
}

type Holds = VerdictProps & { readonly verdict: Extract<Verdict, { type: "holds" }> };
type Violated = VerdictProps & { readonly verdict: Extract<Verdict, { type: "violated" }> };

function Explained({ verdict: { witness }, orders, order, inTime, setView }: Holds): JSX.Element {
  switch (witness.type) {
    case "order": {
      const line = inTime ? " The line connects the moments at which they take effect." : "";
      return (
        <p>{`The numbers on the bars show a valid order of all ${witness.order.length.toLocaleString("en")} operations.${line}`}</p>
      );
    }
    case "reads":
      return (
        <p>
          {witness.compared === 1
            ? "One read was checked."
            : `${witness.compared.toLocaleString("en")} reads were checked.`}
          {witness.order && " The numbers on the bars show a serial order that explains every read."}
        </p>
      );
    case "views":
      return (
        <p>
          <label>
            The numbers on the bars show a valid order for{" "}
            <select value={order?.process} onChange={({ currentTarget }) => setView(currentTarget.value)}>
              {orders.map(({ process }) => (
                <option value={process} selected={process === order?.process}>
                  {clientLabel(process ?? "")}
                </option>
              ))}
            </select>
          </label>
        </p>
      );
  }
}

function Anomaly({ verdict: { anomaly, prefix }, history, ...links }: Violated): JSX.Element {
  return (
    <>
      {anomaly.gap && <p>{anomaly.gap.says}</p>}
      {anomaly.type === "cycle" && (
        <p>{`${cycleNamePrefix(anomaly.cycle)}These operations form a cycle: each one has to come before the next.`}</p>
      )}
      {anomaly.type !== "cycle" && anomaly.gap === undefined && <p>{anomaly.says}</p>}
      {anomaly.cycle.length > 0 && <Edges history={history} edges={anomaly.cycle} {...links} />}
      {anomaly.type === "no-order" && anomalyOperations(anomaly).length > 1 && (
        <ul class="reasons">
          {anomalyOperations(anomaly)
            .slice(0, 40)
            .map((index) => (
              <li>
                <Link index={index} history={history} {...links}>
                  {operationReference(history, index)}
                </Link>
              </li>
            ))}
        </ul>
      )}
      {anomaly.edges.length > 0 && anomaly.type === "cycle" && <p>This follows from the values that were read:</p>}
      {anomaly.edges.length > 0 && anomaly.type === "cycle" && (
        <Edges history={history} edges={anomaly.edges} {...links} />
      )}
      {prefix && (
        <p>
          {`There is a valid order up to the response of `}
          <Link index={prefix.blocked} history={history} {...links}>
            {operationReference(history, prefix.blocked)}
          </Link>
          {` (the numbers on the bars). No valid order explains that response.`}
        </p>
      )}
    </>
  );
}

/** Returns the operations to highlight: those that the pane's explanation of the anomaly refers to. */
export const anomalyOperations = ({ type, operations, gap }: Violated["verdict"]["anomaly"]): readonly number[] =>
  [...new Set([...(gap && type !== "cycle" ? [] : operations), ...(gap?.operations ?? [])])].sort((a, b) => a - b);

/** Returns the name of a transaction cycle as a sentence prefix. Other cycles have no name. */
const cycleNamePrefix = (cycle: readonly OrderingEdge[]): string =>
  cycle.some(({ key }) => key !== undefined) ? `${classifyCycle(cycle)}. ` : "";

type Links = Pick<VerdictProps, "history" | "selected" | "select" | "hover">;

const Edges = ({ edges, ...links }: Links & { readonly edges: readonly OrderingEdge[] }): JSX.Element => (
  <ol class="reasons">
    {edges.map((edge) => (
      <li>
        <Link index={edge.from} {...links}>
          {operationReference(links.history, edge.from)}
        </Link>
        {` ${explainEdge(links.history, edge)}`}
      </li>
    ))}
  </ol>
);

const Link = ({
  index,
  selected,
  select,
  hover,
  children,
}: Links & { readonly index: number; readonly children: string }): JSX.Element => (
  <Button
    variant="link"
    aria-pressed={index === selected}
    onClick={() => select(index)}
    onMouseEnter={() => hover(index)}
    onMouseLeave={() => hover(undefined)}
  >
    {children}
  </Button>
);
