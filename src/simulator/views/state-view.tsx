// Shows each node's persistent and volatile state, with the last step's changes in the editor's diff colours.
import type { JSX } from "preact";
import { type NodeStatus, nodeStatus, type World } from "#simulator/kernel/world";
import type { NodeId } from "#simulator/kernel/protocol";
import { TintSwatch } from "./tint-swatch";
import type { RenderContext } from "./phrase-view";
import type { NodeSummary, StateField } from "./presenter";
import { diffValues } from "./value-diff";

interface StateProps {
  readonly nodes: readonly NodeId[];
  readonly world: World;
  readonly before: World | undefined;
  readonly context: RenderContext;
}

interface LineChange {
  readonly line: StateField;
  /** The previous value if the field changed; empty if the field is new. */
  readonly old?: string;
  readonly gone: boolean;
}

/** Pairs each field with its previous value. Removed fields come last. */
export function fieldChanges(now: readonly StateField[], past: readonly StateField[]): readonly LineChange[] {
  const same = (a: StateField, b: StateField): boolean => a.label === b.label && a.kept === b.kept;
  return [
    ...now.map((line): LineChange => {
      const old = past.find((other) => same(other, line))?.value ?? "";
      return old === line.value ? { line, gone: false } : { line, old, gone: false };
    }),
    ...past
      .filter((line) => !now.some((other) => same(other, line)))
      .map((line): LineChange => ({ line, old: line.value, gone: true })),
  ];
}

export const StateView = ({ nodes, world, before, context }: StateProps): JSX.Element => (
  <div class="state-grid">
    {nodes.map((id) => {
      const held = world.nodes[id];
      const now = context.presenter.node(held?.state, id);
      const earlier = before?.nodes[id];
      const past = earlier ? context.presenter.node(earlier.state, id) : now;
      return <NodeTable key={id} id={id} status={nodeStatus(world, id)} now={now} past={past} context={context} />;
    })}
  </div>
);

/** Returns the heading for persistent or volatile state, which a simulation may rename. */
function storageHeading(storage: StateField["kept"], { presenter }: RenderContext): string {
  const word = presenter.word(storage);
  if (word !== storage) return word;
  return storage === "disk" ? "On disk" : "In memory";
}

interface TableProps {
  readonly id: NodeId;
  readonly status: NodeStatus;
  readonly now: NodeSummary;
  readonly past: NodeSummary;
  readonly context: RenderContext;
}

function NodeTable({ id, status, now, past, context }: TableProps): JSX.Element {
  const changes = fieldChanges(now.lines, past.lines);
  const part = (storage: StateField["kept"]): readonly LineChange[] =>
    changes.filter(({ line }) => line.kept === storage);
  return (
    <table
      class={["node-state", status === "down" && "down", context.highlights?.nodes.has(id) && "lit"]
        .filter(Boolean)
        .join(" ")}
      onMouseEnter={() => context.gestures?.hover?.({ kind: "node", node: id })}
      onMouseLeave={() => context.gestures?.hover?.(undefined)}
    >
      <caption>
        <b>{context.presenter.word(id)}</b> <span class="quiet">{status === "up" ? now.status : status}</span>
      </caption>
      {(["disk", "memory"] as const).map((storage) =>
        part(storage).length === 0 ? null : (
          <tbody>
            <tr class="place">
              <th colSpan={2} scope="rowgroup">
                {storageHeading(storage, context)}
              </th>
            </tr>
            {part(storage).map((change) => (
              <ChangeRow change={change} context={context} />
            ))}
          </tbody>
        ),
      )}
    </table>
  );
}

function ChangeRow({
  change: { line, old, gone },
  context,
}: {
  readonly change: LineChange;
  readonly context: RenderContext;
}): JSX.Element {
  const tint = context.tints.of(line.tint);
  const isHighlighted = line.tint !== undefined && context.highlights?.tint === line.tint;
  return (
    <tr class={[old !== undefined && "changed", isHighlighted && "lit"].filter(Boolean).join(" ")}>
      <th scope="row">{context.presenter.word(line.label)}</th>
      <td>
        {old === undefined ? (
          <Value line={line} tint={tint} />
        ) : (
          <>
            {tint && <TintSwatch tint={tint} />}
            {diffValues(old, gone ? "" : line.value).map(({ kind, text }) =>
              kind === "same" ? text : kind === "gone" ? <del>{text}</del> : <ins class={tint?.className}>{text}</ins>,
            )}
          </>
        )}
      </td>
    </tr>
  );
}

const Value = ({
  line,
  tint,
}: {
  readonly line: StateField;
  readonly tint: ReturnType<RenderContext["tints"]["of"]> | undefined;
}): JSX.Element => (
  <span class={`value ${tint?.className ?? ""}`}>
    {tint && <TintSwatch tint={tint} />}
    {line.value === "" ? "–" : line.value}
  </span>
);
