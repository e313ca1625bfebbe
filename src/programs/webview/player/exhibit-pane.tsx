// Renders an exhibit (a table, heat map or chart) at its container's width, and shows the value of a hovered heat map
// cell.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { formatAmount } from "#base/format-number";
import type { Exhibit, ExhibitOf } from "#simulator/views/exhibits/exhibit";
import { svgExhibitKinds, ExhibitView } from "#simulator/views/exhibits/exhibit-view.tsx";
import { exhibitAsTable } from "#simulator/views/exhibits/exhibit-table";
import { layOutMatrix, type MatrixCell, matrixCellAt } from "#simulator/views/exhibits/matrix-view.tsx";
import { TableView } from "#simulator/views/exhibits/table-view.tsx";
import type { Palette } from "#simulator/views/tint";
import { useSize } from "../ui/use-size";

interface ExhibitPaneProps {
  readonly exhibit: Exhibit;
  readonly tints: Palette;
  /** Whether a chart or heat map also offers its data as a table. */
  readonly table?: boolean;
}

/** The maximum width in pixels. Wider charts are no easier to read. */
const widthMax = 860;

export function ExhibitPane({ exhibit, table = true, ...props }: ExhibitPaneProps): JSX.Element {
  const [ref, size] = useSize<HTMLDivElement>({ width: 560, height: 400 });
  const [hovered, setHovered] = useState<MatrixCell>();
  const width = Math.min(size.width, widthMax);
  const point = (event: PointerEvent): void => {
    const picture = event.target instanceof Element && event.target.closest("svg");
    if (exhibit.kind !== "matrix" || !picture) return;
    const { left, top } = picture.getBoundingClientRect();
    const cell = matrixCellAt(exhibit, layOutMatrix(exhibit, width), event.clientX - left, event.clientY - top);
    setHovered((prev) => (prev?.row === cell?.row && prev?.column === cell?.column ? prev : cell));
  };
  return (
    <div
      class="exhibit-pane"
      ref={ref}
      {...(exhibit.kind === "matrix" && { onPointerMove: point, onPointerLeave: () => setHovered(undefined) })}
    >
      <ExhibitView exhibit={exhibit} width={width} hovered={hovered} {...props} />
      {exhibit.kind === "matrix" && (
        <p class="exhibit-value">{hovered ? describeCell(exhibit, hovered) : "Hover over a cell to see its value."}</p>
      )}
      {table && svgExhibitKinds.has(exhibit.kind) && <ExhibitDataTable exhibit={exhibit} tints={props.tints} />}
    </div>
  );
}

/** Shows an exhibit's data as a table. It is built only when opened, because a matrix has thousands of cells. */
export function ExhibitDataTable({ exhibit, tints }: Pick<ExhibitPaneProps, "exhibit" | "tints">): JSX.Element {
  const [open, setOpen] = useState(false);
  return (
    <details class="exhibit-table" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Show as table</summary>
      {open && (
        <TableView exhibit={{ title: exhibit.title, kind: "table", ...exhibitAsTable(exhibit) }} tints={tints} />
      )}
    </details>
  );
}

function describeCell({ rows, columns, cells, unit }: ExhibitOf<"matrix">, { row, column }: MatrixCell): string {
  const value = cells[row]?.[column] ?? null;
  return `${rows[row] ?? ""}, ${columns[column] ?? ""}: ${value === null ? "nothing" : formatAmount(value, unit)}`;
}
