// Renders an *exhibit* (a table, a heat map or a chart) as a figure with a title and a caption.
import type { JSX } from "preact";
import type { Palette } from "../tint";
import { ChartView } from "./chart-view";
import type { Exhibit } from "./exhibit";
import { describeExhibit } from "./exhibit-table";
import { type MatrixCell, MatrixView } from "./matrix-view";
import { TableView } from "./table-view";

interface ExhibitProps {
  readonly exhibit: Exhibit;
  readonly tints: Palette;
  /** In pixels. */
  readonly width: number;
  readonly height?: number | undefined;
  /** The matrix cell under the pointer. */
  readonly hovered?: MatrixCell | undefined;
  /** Omits the caption, when the surrounding view already shows it. */
  readonly bare?: boolean;
}

export function ExhibitView({ bare = false, ...props }: ExhibitProps): JSX.Element {
  const { exhibit } = props;
  return (
    <figure class={`exhibit ${exhibit.kind}`} aria-label={exhibit.title}>
      {!bare && (
        <figcaption>
          <b>{exhibit.title}</b>
          {exhibit.says !== undefined && <span>{exhibit.says}</span>}
        </figcaption>
      )}
      <ExhibitBody {...props} />
    </figure>
  );
}

/** The kinds that are rendered as SVG instead of HTML. */
export const svgExhibitKinds: ReadonlySet<Exhibit["kind"]> = new Set(["matrix", "bars", "curves"]);

/** Renders an exhibit without its caption. */
export function ExhibitBody({ exhibit, hovered, ...props }: Omit<ExhibitProps, "bare">): JSX.Element {
  const label = describeExhibit(exhibit);
  switch (exhibit.kind) {
    case "table":
      return <TableView exhibit={exhibit} {...props} />;
    case "matrix":
      return <MatrixView exhibit={exhibit} label={label} hovered={hovered} {...props} />;
    case "bars":
    case "curves":
      return <ChartView exhibit={exhibit} label={label} {...props} />;
  }
}
