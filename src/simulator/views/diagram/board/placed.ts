// A tree of marks that has been laid out.
import type { Rect } from "../../draw/geometry";
import type { Mark, MessageCard, RouteStyle } from "./contract";
import type { Projection } from "./field-layout";
import type { Metrics } from "./metrics";
import { preorder } from "./tree";

export interface Placed<M extends Mark = Mark> {
  readonly mark: M;
  readonly rect: Rect;
  readonly children: readonly Placed[];
  /** How its parent uses it, if that changes how it is drawn. */
  readonly use?: "column head" | "row head" | "pin" | "span" | undefined;
  /** The default style of the arrows that start or end at the mark, or inside it. */
  readonly routing?: RouteStyle | undefined;
  /** For the head of a column or a lane: the whole card. */
  readonly card?: { readonly rect: Rect; readonly isLit: boolean } | undefined;
  /** Maps coordinates to pixels, for a plot, a ring or lanes. */
  readonly projection?: Projection;
  /** Replaces the board's metrics for the mark and its children. */
  readonly metrics?: Metrics;
  /** For logs: the parts that are not marks. */
  readonly furniture?: LogsFurniture;
  /** For the head of a log, whose `rect` is its whole row: the room for its disc and for its role. */
  readonly logHead?: { readonly disc: Rect; readonly role: Rect };
}

export const allPlaced = (placed: Placed): readonly Placed[] => preorder(placed, ({ children }) => children);

export interface PlacedCard {
  readonly card: MessageCard;
  readonly rect: Rect;
  /** The room for its own words, before its first cell. */
  readonly words: Rect;
  /** Whether the row that it rests against is above it (-1) or below it (1). */
  readonly facing: number;
}

/** The parts of a set of logs that are not marks. */
export interface LogsFurniture {
  /** The margin through which messages travel. It spans the middles of the first and last logs. */
  readonly gutter: Rect;
  /** The height of the middle of each row, by the id of its head. */
  readonly levels: ReadonlyMap<string, number>;
  readonly litColumns: readonly { readonly id: string; readonly rect: Rect }[];
  readonly cards: readonly PlacedCard[];
  readonly legend: Rect | undefined;
}
