// The props of the views that render *exhibits*: a simulation's tables, heat maps and charts.
import type { Palette } from "../tint";
import type { ExhibitKind, ExhibitOf } from "./exhibit";

export interface ExhibitBodyProps<K extends ExhibitKind> {
  readonly exhibit: ExhibitOf<K>;
  readonly tints: Palette;
}

/** The props of a view that renders SVG. */
export interface SvgExhibitProps<K extends ExhibitKind> extends ExhibitBodyProps<K> {
  /** In pixels. */
  readonly width: number;
  /** Applies to curves and bars. A matrix chooses its own height. */
  readonly height?: number | undefined;
  /** The text alternative. */
  readonly label: string;
}
