// The picture of a simulation that has neither `picture` nor `status`: a card for each node with a row for each field.
// A list is a row of cells, and whatever the last step changed is highlighted.
import { deepEqual } from "#simulator/kernel/canonical";
import type { CellMark, GridRow, Mark } from "#simulator/views/diagram/board/contract";
import { draw } from "#simulator/views/diagram/board/draw";
import { formatCompact } from "../default-presenter";
import type { AnyLab } from "./any-types";

type Fields = Readonly<Record<string, unknown>>;

/** More nodes would not fit side by side, and are drawn in a circle. Further fields and older entries are left out. */
const nodesMax = 5;
const fieldsMax = 8;
const slotsMax = 4;
/** How far ahead to look for the longest that a list becomes. */
const inspectedWorldsMax = 200;

/** `hidden`: the fields to omit. */
export const fieldsPicture =
  (hidden: readonly string[]): NonNullable<AnyLab["picture"]> =>
  (world, { run, cursor }) => {
    const { nodes } = run.model;
    const stateIn = (at: typeof world | undefined, node: string): Fields => (at?.nodes[node]?.state ?? {}) as Fields;
    const states = [...run.worlds.slice(0, inspectedWorldsMax), world].flatMap((at) =>
      nodes.map((node) => stateIn(at, node)),
    );
    const fields = [...new Set(states.flatMap(Object.keys))].filter((field) => !hidden.includes(field));
    if (nodes.length > nodesMax || fields.length === 0) return undefined;
    const previous = run.worlds[cursor - 1] ?? world;
    const rows = fields.slice(0, fieldsMax).map((field): GridRow => {
      const lengths = states.flatMap(({ [field]: value }) => (Array.isArray(value) ? value.length : []));
      const slots = lengths.length === 0 ? 0 : Math.min(slotsMax, Math.max(1, ...lengths));
      return {
        head: draw.label(`field ${field}`, field),
        size: "small",
        cells: nodes.map((node) =>
          valueMark(`${node} ${field}`, stateIn(world, node)[field], stateIn(previous, node)[field], slots),
        ),
      };
    });
    const describe = (node: string): string =>
      `${node}: ${fields.map((field) => `${field} ${formatCompact(stateIn(world, node)[field])}`).join(", ")}.`;
    return draw.board(draw.grid(rows, { heads: nodes.map((node) => draw.server(node)) }), {
      description: nodes.map(describe).join(" "),
    });
  };

/** `slots` is the number of cells of a list, and 0 for any other value. */
function valueMark(id: string, value: unknown, before: unknown, slots: number): Mark {
  if (slots === 0) return valueCell(id, value, before);
  const [list, old] = [value, before].map((one): readonly unknown[] => (Array.isArray(one) ? one : [one ?? undefined]));
  const skipped = Math.max(0, (list?.length ?? 0) - slots);
  const cells = Array.from({ length: slots }, (_, slot) =>
    skipped > 0 && slot === 0
      ? draw.cell(`${id} 0`, { text: `+${skipped + 1}`, size: "tiny", state: "context", faint: true })
      : { ...valueCell(`${id} ${slot}`, list?.[slot + skipped], old?.[slot + skipped]), width: 1 / slots },
  );
  return draw.row(cells, { gap: "tight" });
}

function valueCell(id: string, value: unknown, before: unknown): CellMark {
  if (value === undefined) return draw.cell(id, { size: "small", state: "empty" });
  const text = formatCompact(value);
  const isChanged = !deepEqual(value, before);
  const short = text.split(",")[0];
  return draw.cell(id, { text, short, size: "small", state: "context", tint: isChanged ? "changed" : undefined });
}
