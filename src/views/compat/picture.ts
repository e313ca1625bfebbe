// The older picture language, `{ nodes, parts }`. It is frozen, and kept because users' files depend on it: write new
// pictures with `draw`. This file must import nothing, because it is appended to the declarations that authors receive.

/**
 * What to draw for one state, in the older language, which cannot contain marks. To convert it to a `Board`, draw each
 * node as a `disc`, renaming `text` to `name`, `note` to `role`, `count` to `votes` and `outside` to `faint`. Replace
 * "cluster" with `ring`, "logs" and "quorums" with `grid`, "pipes" and "places" with rows, and "drawing" with `plot`.
 */
export interface Picture {
  /** The appearance of each node, keyed by its name. */
  readonly nodes?: Readonly<Record<string, NodeLook>>;
  /**
   * Laid out in a column or a row, whichever lets them be larger. Every kind places the nodes, except "logs" and
   * a "drawing" without `nodes`. A picture may have only one part that does; if it has none, a cluster is added.
   */
  readonly parts: readonly Part[];
}

/** Any name, such as "term 4". Things with the same tint share a colour: blue, orange, purple and so on. */
export type TintName = string | undefined;

export interface NodeLook {
  /** Drawn inside the node instead of its name. */
  readonly text?: string | undefined;
  /** The fill, typically for the term or value that the node holds. */
  readonly tint?: TintName;
  /** Marks the leader with a heavy rim. */
  readonly leads?: boolean | undefined;
  /** Dims a node that is not a member of the cluster. */
  readonly outside?: boolean | undefined;
  /** A few words next to the node. Defaults to its status. */
  readonly note?: string | undefined;
  /** Progress towards a quorum, drawn as one dot for each required vote. */
  readonly count?: { readonly has: number; readonly needs: number } | undefined;
}

export type Part = Cluster | Logs | Ring | Quorums | Lanes | Pipes | Places | Drawing;

/** An observation about the state, and the conclusion that follows. */
export interface Remark {
  /** The observation: "2 votes, 3 needed". */
  readonly text?: string | undefined;
  /** The conclusion. Hidden until the user has answered the scenario's questions. */
  readonly explains?: string | undefined;
  readonly tint?: TintName;
}

/** The nodes in a circle. */
export interface Cluster {
  readonly kind: "cluster";
}

/** A row of cells for each node, aligned by index. */
export interface Logs {
  readonly kind: "logs";
  readonly rows: readonly LogRow[];
  /**
   * Brackets the cells that these nodes hold at one index, counted from 1. While there is nothing to count, pass
   * `undefined` rather than omitting the field: that reserves the space, so the logs do not move.
   */
  readonly tally?: (Remark & { readonly index: number; readonly nodes: readonly string[] }) | undefined;
  readonly legend?: string;
}

export interface LogRow {
  readonly node: string;
  readonly cells: readonly LogCell[];
  /** This many leading cells are drawn as a single snapshot. */
  readonly compacted?: number | undefined;
  /** A mark before one index, such as the next entry that the leader will send. */
  readonly pointer?: { readonly index: number } | undefined;
  readonly remark?: Remark | undefined;
}

export interface LogCell {
  readonly text: string;
  /** Written beside the text where there is room. */
  readonly detail?: string | undefined;
  readonly tint?: TintName;
  /** Committed cells are filled; pending cells are dashed. */
  readonly committed?: boolean | undefined;
}

/** The nodes at their places in a circular space of identifiers. */
export interface Ring {
  readonly kind: "ring";
  /** Identifiers go from 0 to `size - 1`, clockwise from the top. */
  readonly size: number;
  readonly positions: Readonly<Record<string, number>>;
  /** Spaces the nodes evenly, which helps when their identifiers are close together. */
  readonly evenly?: boolean;
  readonly keys?: readonly { readonly at: number; readonly text: string; readonly tint?: TintName }[];
  /** Ranges of identifiers, clockwise. An arc is animated between steps as long as it keeps its id. */
  readonly arcs?: readonly {
    readonly id: string;
    readonly from: number;
    readonly to: number;
    readonly tint?: TintName;
  }[];
  readonly arrows?: readonly RingArrow[];
  readonly legend?: string | undefined;
  /** A short conclusion that replaces the legend. Hidden until the user has answered the scenario's questions. */
  readonly explains?: string | undefined;
}

export interface RingArrow {
  /** An arrow swings to its new target as long as it keeps its id. */
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** "pointer": a permanent grey link. "known": one of several candidates. "taken": a hop that was made. */
  readonly style: "pointer" | "known" | "taken";
  readonly tint?: TintName;
}

/** A column for each node and a row for each round. */
export interface Quorums {
  readonly kind: "quorums";
  readonly rounds: readonly Round[];
  /** A value that one round passes on to a later one, through a node that is in both. */
  readonly carried?: (Remark & { readonly node: string; readonly from: string; readonly to: string }) | undefined;
  /** The meanings of a hollow and a filled mark: "promised", "voted". */
  readonly legend: readonly [empty: string, full: string];
}

export interface Round {
  readonly id: string;
  readonly title: string;
  readonly note?: string | undefined;
  /** Its progress: "2 votes, 3 needed". */
  readonly tally?: string | undefined;
  readonly tint?: TintName;
  /** Drawn as one group. */
  readonly quorum: readonly string[];
  /** The participants. A mark is filled if it has a value, and hollow otherwise. */
  readonly marks: readonly { readonly node: string; readonly value?: string | undefined; readonly tint?: TintName }[];
}

/** A lane for each node, along which time runs to the right. */
export interface Lanes {
  readonly kind: "lanes";
  /** The times at the left and the right edge. */
  readonly from: number;
  readonly to: number;
  readonly unit: string;
  /** A span slides from state to state as long as it keeps its id. */
  readonly spans: readonly Span[];
  /** Lines across all lanes. */
  readonly marks: readonly {
    readonly id: string;
    readonly at: number;
    readonly text: string;
    readonly tint?: TintName;
  }[];
  readonly legend?: string;
}

export interface Span {
  readonly id: string;
  readonly node: string;
  readonly from: number;
  readonly to: number;
  readonly text?: string | undefined;
  readonly tint?: TintName;
  /** Draws the span as an arrow below the lane, for a wait that has not ended. */
  readonly pending?: boolean;
}

/** Nodes in a line, and the channels in which their messages queue. */
export interface Pipes {
  readonly kind: "pipes";
  /** From left to right. All other nodes are drawn above the line. */
  readonly line: readonly string[];
  /** Each carries messages in both directions. */
  readonly channels: readonly (readonly [string, string])[];
}

/** Boxes that group the nodes: regions, datacentres or racks. */
export interface Places {
  readonly kind: "places";
  readonly places: readonly { readonly title: string; readonly nodes: readonly string[] }[];
}

/**
 * A part of your own, drawn from simple shapes. Coordinates are pixels in a narrow panel, measured from the top left; a
 * canvas of up to 328 × 476 fits there. A larger panel stretches positions and boxes, but not text, discs or nodes.
 */
export interface Drawing {
  readonly kind: "drawing";
  /** Keep the size constant during a run. */
  readonly width: number;
  readonly height: number;
  /** The position of every node, constant during a run. Omit it if another part places the nodes. */
  readonly nodes?: Readonly<Record<string, DrawnNode>> | undefined;
  /** In painting order, beneath the nodes and messages. */
  readonly shapes: readonly DrawnShape[];
  /** What the drawing shows now, in a sentence or two for screen readers. */
  readonly description: string;
}

/** The centre of a shape. */
export interface Position {
  readonly x: number;
  readonly y: number;
}

export interface DrawnNode extends Position {
  /** Defaults to 18. */
  readonly radius?: number | undefined;
  /** The preferred direction of its note, in turns clockwise from the top. Defaults to 0.5, below the node. */
  readonly noteAt?: number | undefined;
}

export type DrawnShape = DrawnBox | DrawnDisc | DrawnText | DrawnLine | DrawnMark;

export interface Drawn {
  /** Names the thing depicted, such as "W1 region 2". A shape moves smoothly between steps if it keeps its id. */
  readonly id: string;
  readonly tint?: TintName;
  readonly opacity?: number | undefined;
  /** Hides the shape until the user has answered the scenario's questions. */
  readonly explains?: boolean | undefined;
}

export interface TextStyle {
  /** Defaults to 12, the smallest legible size. */
  readonly size?: number | undefined;
  readonly bold?: boolean | undefined;
  readonly ink?: "ink" | "muted" | "bright" | "tinted" | "inverse" | "good" | "bad" | undefined;
}

export interface DrawnSolid extends Drawn, Position, TextStyle {
  /**
   * "solid" means final, "soft" present, "dashed" pending, "wash" a highlight, "faint" an empty slot, "absent" lost and
   * "failed" wrong. Defaults to "soft" with a tint, and to "plain" without one.
   */
  readonly paint?:
    | ("solid" | "soft" | "dashed" | "wash" | "hollow" | "plain" | "absent" | "faint" | "strong" | "success" | "failed")
    | undefined;
  /** The width of the outline. */
  readonly weight?: number | undefined;
  /** Centred, and truncated to fit. */
  readonly text?: string | undefined;
  /** Strikes the shape through, to mark it as discarded. */
  readonly struck?: boolean | undefined;
  /** Makes the shape a button that offers whichever of these requests the node accepts at the time. */
  readonly click?: { readonly label: string; readonly node: string; readonly requests: readonly object[] } | undefined;
}

export interface DrawnBox extends DrawnSolid {
  readonly kind: "box";
  readonly width: number;
  readonly height: number;
  /** The radius of its corners. */
  readonly corner?: number | undefined;
}

export interface DrawnDisc extends DrawnSolid {
  readonly kind: "disc";
  readonly radius: number;
}

export interface DrawnText extends Drawn, Position, TextStyle {
  readonly kind: "text";
  readonly text: string;
  /** Which part of the text lies at `x`. Defaults to "middle". */
  readonly align?: "start" | "middle" | "end" | undefined;
  /** Wraps the text at this width. Further lines go below `y`. */
  readonly width?: number | undefined;
  /**
   * A "legend" is shown on request and in wide windows. A "summary" of the state is hidden while a caption is shown,
   * and supplies the text of a violation's callout. A "callout" explains the step, so the player adds none of its own.
   */
  readonly role?: "legend" | "summary" | "callout" | undefined;
}

export interface DrawnLine extends Drawn {
  readonly kind: "line" | "arrow";
  /** A position, the id of a box or disc, or the name of a node that this drawing places. */
  readonly from: Position | string;
  readonly to: Position | string;
  /** Curves the line by this many pixels to the right of its direction, or to the left if negative. */
  readonly bend?: number | undefined;
  readonly paint?: "line" | "faint" | "strong" | "success" | "failed" | "broken" | undefined;
  readonly weight?: number | undefined;
}

/** A green ✓ or a red ×. */
export interface DrawnMark extends Drawn, Position {
  readonly kind: "tick" | "cross";
  readonly radius?: number | undefined;
}
