// A *board* is a diagram without pixel coordinates: a tree of elements (*marks*) that is laid out automatically. This
// file must import nothing, because it is appended to the type declarations that authors receive.

/**
 * The layout depends only on the shape of the tree, never on text or state. Return the same tree at every step, with
 * empty or unused cells for whatever is still to come, and nothing will move. Pins, arrows, capsules, dividers and
 * comparisons take no room, so they may come and go.
 */
export interface Board<Message = unknown> {
  readonly kind: "board";
  readonly root: Mark;
  /** What the picture shows now, in a sentence or two for screen readers. */
  readonly description: string;
  /** Arrows that stay on screen. Messages get their own arrows. */
  readonly arrows?: MarkList<BoardArrow>;
  readonly capsules?: MarkList<BoardCapsule>;
  readonly dividers?: MarkList<BoardDivider>;
  readonly comparisons?: MarkList<BoardComparison>;
  /** The callout, if the board has no `callout` mark to hold it. It is placed where it covers least. */
  readonly focus?: BoardFocus | undefined;
  /** Lets the reader drag a setting in the picture itself, in a scene that has a handle on it. */
  readonly grips?: MarkList<BoardGrip>;
  readonly watches?: Watches | undefined;
  /** Nodes that the picture leaves out, along with their messages. Every other node needs a mark with its id. */
  readonly omits?: readonly string[];
  /**
   * How a message travels. By default it goes from node to node, with the text and tint from `label`. `id` is the id
   * of its envelope.
   */
  message?(message: Message, from: string, to: string, id: number): BoardMessage | undefined;
}

/** A value of the pictured state, in at most two lines of about ten characters. */
export interface Watch {
  readonly text: string;
  readonly tone?: "good" | "bad" | undefined;
}

/** The values that a remark's `watch:` links can put in a paper's margin, by name. */
export type Watches = Readonly<Record<string, Watch | undefined>>;

/** Where the grip of a setting's handle stands when the setting has this value. */
export interface BoardGrip {
  readonly setting: string;
  readonly value: string | number | boolean;
  /** The id of a mark. */
  readonly on: string;
  /** A point of that mark, from [0, 0] at its top left to [1, 1] at its bottom right. Defaults to its middle. */
  readonly at?: readonly [number, number] | undefined;
  /** Replaces the setting's name and value on the grip, where those would cover too much. */
  readonly text?: string | undefined;
}

/** A list that may contain `false` and `undefined`, so that you can write `condition && item`. */
export type MarkList<T> = readonly (T | false | undefined)[];

export type Mark =
  | GroupMark
  | GridMark
  | LogsMark
  | NodeMark
  | CellMark
  | LabelMark
  | QuorumMark
  | TimeBarMark
  | PlotMark
  | RingMark
  | LanesMark
  | PropMark
  | CalloutMark
  | { readonly kind: "space"; readonly size?: number | undefined };

export type IconName =
  | ("person" | "server" | "crown" | "mask" | "shop" | "padlock" | "open padlock" | "key" | "ticket" | "flag")
  | ("cart" | "coin" | "card" | "parcel" | "document" | "envelope" | "photo" | "broken photo" | "camera")
  | ("bell" | "eye" | "sleep" | "telephone" | "clock" | "broom" | "tick" | "cross" | "shield");

/** The contents of a cell, a label, a span of time or a message. */
export interface MarkContent {
  readonly text?: string | undefined;
  /** Any name. Marks with the same tint share a colour. */
  readonly tint?: string | undefined;
  readonly icon?: IconName | undefined;
  /** One or two characters, written on the icon or, without an icon, in a small disc. */
  readonly badge?: string | undefined;
}

/** Makes a mark a button that offers whichever of these requests the node accepts at the time. */
export interface BoardClick {
  readonly label: string;
  readonly node: string | readonly string[];
  readonly requests: readonly object[];
  /** The text of a button in the row below a turn's picture. In an unused cell, the button takes the cell's place. */
  readonly prompt?: string;
  /** In a turn, a click makes no request, but passes the mark's id as `view.focus` until the next step. */
  readonly selects?: boolean;
}

export interface GroupMark {
  readonly kind: "row" | "column";
  readonly marks: readonly Mark[];
  /** Lets arrows and the callout refer to the group. */
  readonly id?: string | undefined;
  /** Turns the group into an enclosure. An empty title draws only the outline. */
  readonly title?: string | undefined;
  /** Encloses only the marks with these ids. The others keep their places, outside the outline. */
  readonly members?: readonly string[] | undefined;
  readonly tint?: string | undefined;
  /** "tight" leaves no room for arrows between the marks, and "wide" leaves room for a named message. */
  readonly gap?: "tight" | "wide" | undefined;
  /** In a wide, low panel, a column becomes a row and a row a column. All such groups on a board change together. */
  readonly transposes?: boolean | undefined;
  readonly click?: BoardClick | undefined;
}

/** Marks in aligned rows and columns: a column for each node and a row for each round, or a set of logs. */
export interface GridMark {
  readonly kind: "grid";
  /** The heads of the columns. A server's card extends down its whole column. */
  readonly heads?: readonly Mark[] | undefined;
  /** A mark in place of a row, such as a space or the callout, spans all columns. */
  readonly rows: readonly (GridRow | Mark)[];
  /** The ids of the heads whose columns are highlighted, such as the node that two quorums share. */
  readonly lit?: readonly string[] | undefined;
}

export interface GridRow {
  /** Stands to the left of the row: a label, a person or a cell. */
  readonly head?: Mark | undefined;
  /** One for each column. `false` and `undefined` leave a place empty. */
  readonly cells: MarkList<Mark>;
  /** Fixes the row's height to that of a cell of this size. Its cells may then come and go. */
  readonly size?: CellSize | undefined;
}

/**
 * Replicas drawn as their logs, one above the other. Messages travel through the left margin, and those that
 * matter rest on cards between the logs. It fills the picture, and leaves out any words for which it has no room.
 */
export interface LogsMark {
  readonly kind: "logs";
  readonly rows: readonly LogsRow[];
  /** A label above each column. */
  readonly heads?: readonly LabelMark[] | undefined;
  /** The ids of the heads whose columns are highlighted. */
  readonly lit?: readonly string[] | undefined;
  /** A label above the rows' statuses. */
  readonly summary?: LabelMark | undefined;
  /** A person above the logs, and marks that share the rest of that row, such as the replies received. */
  readonly client?: { readonly head: NodeMark; readonly marks: readonly Mark[] } | undefined;
  /** They take no room, so list the most important first. A card is left out if its gap is full. */
  readonly cards?: MarkList<MessageCard> | undefined;
  /** Widens the margin through which the messages travel, for a user who has to catch them. */
  readonly wideMargin?: boolean | undefined;
  /** Says what the states of cells mean. */
  readonly legend?: readonly { readonly state: CellState; readonly text: string }[] | undefined;
}

export interface LogsRow {
  /** A disc, whose role is written beside it. It wears a crown if it leads. */
  readonly head: NodeMark;
  /** A few words below the role, such as the term. */
  readonly note?: LabelMark | undefined;
  /** One for each column. "tiny" cells may become as narrow as two characters. */
  readonly cells: readonly CellMark[];
  /** Ends the row with whatever the node's next decision rests on: a cell, a label or a quorum. */
  readonly status?: Mark | undefined;
}

/** A message, with what it says about each column in that column, so that it lies against what it is compared with. */
export interface MessageCard extends Pick<CellMark, "id" | "text" | "short" | "detail" | "tint"> {
  /** The ids of the heads of its sender and its receivers. The sender may be the client. */
  readonly from: string;
  readonly to: readonly string[];
  /** A card rests beside its sender while it is "sent", by the cut if "blocked", and else at its first receiver. */
  readonly state: "sent" | "blocked" | "delivered" | "superseded";
  /** One for each column. `false` and `undefined` leave a place empty. */
  readonly cells?: MarkList<CellMark> | undefined;
  /** Lies against the receiver's status. The card then spans the row, with its verdict inside. */
  readonly status?: CellMark | undefined;
  /** Written after the card: what the receiver made of it. */
  readonly verdict?: LabelMark | undefined;
}

export interface NodeMark extends Omit<MarkContent, "text"> {
  /** A disc is a compact server without contents, suitable for a ring. */
  readonly kind: "person" | "server" | "store" | "disc";
  /** A node of the simulation, or any other name for someone who only appears in the picture. */
  readonly id: string;
  /** If this is a second mark for some node: that node's name, so that the mark is shown as down when it is. */
  readonly node?: string | undefined;
  /** Defaults to the id. */
  readonly name?: string | undefined;
  /** A few words that say what the node is, or what it is doing. */
  readonly role?: string | undefined;
  /** Draws the leader's heavy rim. Add `icon: "crown"` for a crown. */
  readonly leads?: boolean | undefined;
  /** The node's state. A person shows it on a screen. */
  readonly holds?: Mark | undefined;
  /** A card puts its name beside a row and above anything else. A person's name goes beside or below the figure. */
  readonly nameAt?: "beside" | "above" | "below" | undefined;
  /** Replaces a person's figure. */
  readonly figure?: IconName | undefined;
  /** Draws a person as a face, like the owner of a phone. */
  readonly face?: Face | undefined;
  readonly mood?: Mood | undefined;
  /** For a disc: the timer whose remaining time is drawn as a rim, or true for the next one to expire. */
  readonly timer?: string | true | undefined;
  /** For a disc: multiplies its size. */
  readonly size?: number | undefined;
  /** For a disc: progress towards a quorum, drawn as one dot for each required vote. */
  readonly votes?: { readonly has: number; readonly needs: number } | undefined;
  /** Dims a node that is not a member, or not needed. */
  readonly faint?: boolean | undefined;
  /** Makes a person or server that is not a simulated node clickable. Nodes offer their own actions. */
  readonly click?: BoardClick | undefined;
}

/**
 * "final" is solid, "pending" dashed, "context" tinted, "empty" hollow, "discarded" struck through, "wrong" red and
 * "selected" black, or white in a dark theme. "unused" only reserves the space.
 */
export type CellState = "final" | "pending" | "context" | "empty" | "discarded" | "wrong" | "selected" | "unused";

/** "small" holds one line of text, "narrow" suits a long log, and "tiny" holds one or two characters. */
export type CellSize = "tiny" | "small" | "narrow" | "medium" | "large";

export interface CellMark extends MarkContent {
  readonly kind: "cell";
  /** A cell with the id of a node stands for that node. */
  readonly id: string;
  /** Defaults to "final". */
  readonly state?: CellState | undefined;
  /** Replaces the text where that would be cut short. */
  readonly short?: string | undefined;
  /** A second line, which is left out if there is no room. */
  readonly detail?: string | undefined;
  /**
   * The value that this one overwrote, struck out on a tag at the cell's edge. The tag takes no room, so it goes on
   * whichever side is free of text, and is left out if none is. Its id is "ID replaced".
   */
  readonly replaced?: string | { readonly text: string; readonly tint?: string | undefined } | undefined;
  /** A column heading, written above the node that holds the cell. */
  readonly heading?: string | undefined;
  /** Defaults to "medium". */
  readonly size?: CellSize | undefined;
  /** Multiplies the width of its size. */
  readonly width?: number | undefined;
  /** A rack has its text at the top, and leaves room for cells to be pinned over it. "wrong" puts out its lights. */
  readonly shape?: "box" | "pill" | "disc" | "cylinder" | "rack" | undefined;
  /** Fills the cell with a picture, inside a rim of its tint. Its badge goes on a corner. */
  readonly pixels?: Pixels | undefined;
  /** Goes on its corner: a green ✓, a red × for a harm, or a green shield for a refusal that protects. */
  readonly sign?: "success" | "failure" | "refusal" | undefined;
  /** Dims a cell that does not matter now. */
  readonly faint?: boolean | undefined;
  readonly click?: BoardClick | undefined;
}

/** Text without a box. */
export interface LabelMark extends MarkContent {
  readonly kind: "label";
  readonly id: string;
  /** Replaces a text that does not fit. */
  readonly short?: string | undefined;
  /** Smaller words below the text. A label with a detail, even an empty one, is a bold heading with room for both. */
  readonly detail?: string | undefined;
  /** "good" is green with a ✓ or its icon, and "bad", for a harm, is red with a ×. Untinted text is otherwise grey. */
  readonly tone?: "strong" | "good" | "bad" | undefined;
  /** Defaults to "middle", and to "start" at the head of a row. */
  readonly align?: "start" | "middle" | "end" | undefined;
  /** Multiplies the label's default width. */
  readonly width?: number | undefined;
}

/** A capsule with one dot for each required vote. It is dashed until the quorum is complete. */
export interface QuorumMark {
  readonly kind: "quorum";
  /** Its dots have the ids "ID 0", "ID 1" and so on, so that a message can end at one. */
  readonly id: string;
  readonly needs: number;
  /** The voters' names. Votes beyond `needs` add dots. */
  readonly votes: readonly (string | (MarkContent & { readonly state?: CellState | undefined }))[];
  readonly tint?: string | undefined;
  /** Written below. Defaults to “2 votes, 3 needed”. */
  readonly text?: string | undefined;
  /** Only reserves the space. */
  readonly unused?: boolean | undefined;
}

/** A quorum of cells in one row. It encloses only these cells, and narrows to a line where it passes others. */
export interface BoardCapsule {
  readonly id: string;
  readonly cells: readonly string[];
  readonly tint?: string | undefined;
  /** Draws the capsule faintly, until the quorum is complete. */
  readonly pending?: boolean | undefined;
}

/** Intervals on a fixed scale, in one or more lanes. */
export interface TimeBarMark {
  readonly kind: "time bar";
  readonly id: string;
  readonly from: number;
  readonly to: number;
  readonly heading?: string | undefined;
  /** Draws a line labelled “now”. */
  readonly now?: number | undefined;
  /** If there are several lanes, the first is taller. */
  readonly lanes: readonly (readonly BoardSpan[])[];
}

export interface BoardSpan extends MarkContent, Pick<CellMark, "id" | "state" | "detail" | "short"> {
  readonly from: number;
  readonly to: number;
}

/** The values at the two ends of an axis, or of a mark that is stretched along it. */
export type Extent = readonly [from: number, to: number];

/**
 * A mark at a position in a plot, a ring or lanes. A pinned cell is as wide as its text. A pinned label moves aside, or
 * is left out, if it would cover other text.
 */
export interface Pin {
  readonly kind: "pin";
  readonly x: number | Extent;
  readonly y: number | Extent;
  readonly mark: Mark;
  /** Puts the left ("start") or right ("end") edge of a cell or a prop at `x`, instead of its middle. */
  readonly edge?: "start" | "end" | undefined;
}

/** A line through positions in a plot, a ring or lanes. It is drawn beneath the pins. */
export interface Stroke {
  readonly kind: "stroke";
  readonly id: string;
  /** A single point draws nothing, but gives arrows and messages a place to end. */
  readonly points: readonly (readonly [x: number, y: number])[];
  readonly tint?: string | undefined;
  /** "area" fills the shape with a translucent tint. */
  readonly style?: "faint" | "thin" | "thick" | "strong" | "dashed" | "wrong" | "area" | undefined;
  /** Rounds the corners, or in a ring follows the circle. */
  readonly smooth?: boolean | undefined;
  readonly arrow?: boolean | undefined;
  /** Draws an upright line over the pins instead, such as the present moment. It breaks off at any text. */
  readonly over?: boolean | undefined;
}

export interface Tick {
  readonly at: number;
  readonly text: string;
}

/** What a plot, a ring and lanes have in common. */
export interface PinBoard {
  readonly id: string;
  readonly items: readonly (Pin | Stroke)[];
  /** The preferred size, in the pixels of a 600 × 520 picture. It stretches or shrinks to fit. */
  readonly width?: number | undefined;
  readonly height?: number | undefined;
}

/** Marks and lines at coordinates of your own: a chart, a map, a tree. */
export interface PlotMark extends PinBoard {
  readonly kind: "plot";
  /** The values at the left and right edges, and at the top and bottom. Both default to [0, 1]. */
  readonly x?: Extent | undefined;
  readonly y?: Extent | undefined;
  /** Gives both axes one scale, so that a drawing is not stretched. */
  readonly keepsShape?: boolean | undefined;
  readonly xTicks?: readonly Tick[] | undefined;
  readonly yTicks?: readonly Tick[] | undefined;
}

/** A plot in which x is in turns, clockwise from the top, and y is 0 at the centre and 1 on the ring. */
export interface RingMark extends PinBoard {
  readonly kind: "ring";
  /** Draws the circle. Without it, the ring widens into an ellipse to fill its room. */
  readonly track?: boolean | undefined;
  /** The largest y that must fit. Defaults to 1. */
  readonly reach?: number | undefined;
}

/** A plot in which x is time and y is the number of a lane, counted from 0. Fractions lie between the lanes. */
export interface LanesMark extends PinBoard {
  readonly kind: "lanes";
  /** A node or label at the start of each lane. A space leaves its lane without a line. */
  readonly heads: readonly Mark[];
  /** The relative thickness of each lane. By default they are equal. */
  readonly sizes?: readonly number[] | undefined;
  readonly time: Extent;
  /** Leaves out the lanes' lines, for lanes that are filled with spans of time. */
  readonly bare?: boolean | undefined;
  /** Time runs downwards instead of to the right. */
  readonly down?: boolean | undefined;
  /** Extends each server's card along its lane, in place of a line. */
  readonly cards?: boolean | undefined;
  readonly ticks?: readonly Tick[] | undefined;
  /** The time at which messages leave and reach the lanes by default. These points have the ids "HEAD now". */
  readonly now?: number | undefined;
}

/**
 * A *prop* is a thing that a story is about, drawn as itself. It goes wherever a cell can. A prop with the id of a node
 * stands for that node. Screen readers are told what each prop shows.
 */
export type PropMark = IllustrationMark | PhoneMark | MessageMark | PhotoMark | FolderMark | StatementMark | SignMark;

export interface Prop {
  readonly id: string;
  readonly tint?: string | undefined;
  /** The preferred size, in the pixels of a 600 × 520 picture. */
  readonly width?: number | undefined;
  readonly height?: number | undefined;
}

export type Face = "long hair" | "short hair" | "bun" | "curls" | "glasses";
export type Mood = "calm" | "glad" | "sad" | "shocked";

/** The person whose phone or message it is. */
export interface Owner {
  readonly name?: string | undefined;
  readonly face?: Face | undefined;
  /** Defaults to "calm". */
  readonly mood?: Mood | undefined;
}

/** A green ✓, a ×, a grey ?, a spinner, a green = and a red ≠. A `wrong` notice is marked in red. */
export type Sign = "success" | "failure" | "unknown" | "waiting" | "agrees" | "disagrees";

/** Something that a person has been told. */
export interface Notice {
  readonly text: string;
  /** Smaller words, which are left out if there is no room. */
  readonly detail?: string | undefined;
  readonly sign?: Sign | undefined;
  /** Stands in for a sign. */
  readonly icon?: IconName | undefined;
  /** Turns it red, because it is untrue or should never have been shown. */
  readonly wrong?: boolean | undefined;
}

/** A picture of one byte for each pixel, row by row. Its bytes must not change once it has been drawn. */
export interface Pixels {
  readonly width: number;
  readonly height: number;
  /** Indices into `palette`. */
  readonly bytes: Uint8Array;
  /** Up to 256 colours, each as 0xRRGGBB. */
  readonly palette: readonly number[];
  /** What it shows, for screen readers: "the moon". */
  readonly subject?: string | undefined;
}

export interface Photo {
  readonly of: "party" | "hills" | "sea" | "tree" | Pixels;
  /**
   * "pending" is faint and "wrong" has a red rim. "missing" leaves a red gap, "unknown" a grey one, and "empty" a
   * blank.
   */
  readonly state?: "pending" | "wrong" | "missing" | "unknown" | "empty" | undefined;
}

export interface Folder {
  readonly name: string;
  readonly photo?: Photo | undefined;
}

/** One large notice, a list of messages with the latest last, up to three photos, or some folders. */
export type Screen =
  | Notice
  | { readonly messages: readonly Notice[] }
  | { readonly photos: readonly Photo[] }
  | { readonly folders: readonly Folder[] };

/** A phone, under its owner's face and name. Show on it only what the run has told that person. */
export interface PhoneMark extends Prop, Owner {
  readonly kind: "phone";
  readonly screen: Screen;
  /** Heads the screen, if there is room. */
  readonly title?: string | undefined;
  /** A line at the foot of the screen. An empty one keeps the room, and `short` replaces one that does not fit. */
  readonly status?: (Notice & { readonly short?: string | undefined }) | undefined;
  /** Draws a button with these words in place of the status. */
  readonly button?: string | undefined;
  /** In free play, the button of its `prompt` takes the place of the status. */
  readonly click?: BoardClick | undefined;
  /** Draws a page of a book instead, for what somebody could see but has not been sent. */
  readonly page?: boolean | undefined;
  /** Turns the whole phone red. */
  readonly wrong?: boolean | undefined;
  /** Dims the phone, to mark a person who is inactive in this run. */
  readonly faint?: boolean | undefined;
  /** How far its spinners have gone round, in turns. */
  readonly spin?: number | undefined;
}

/** A speech bubble, beside its owner's face and name if it has them. */
export interface MessageMark extends Prop, Owner, Notice {
  readonly kind: "message";
  /** Replaces the text where that would not fit on one line. */
  readonly short?: string | undefined;
  readonly click?: BoardClick | undefined;
}

export interface PhotoMark extends Prop, Photo {
  readonly kind: "photo";
}

export interface FolderMark extends Prop, Folder {
  readonly kind: "folder";
}

export interface StatementEntry {
  readonly id: string;
  readonly text: string;
  readonly amount: string;
  /** An "old" entry is grey, and is left out if there is no room. Defaults to "new". */
  readonly state?: "old" | "new" | "right" | "wrong" | "unknown" | undefined;
}

/** A bank statement, with the latest entry last. */
export interface StatementMark extends Prop {
  readonly kind: "statement";
  readonly title: string;
  readonly entries: readonly StatementEntry[];
  readonly balance: string;
}

export type IllustrationHue =
  | "blue"
  | "orange"
  | "purple"
  | "teal"
  | "yellow"
  | "red"
  | "green"
  | "grey"
  | "faint"
  | "muted"
  | "ink"
  | "paper";

export interface IllustrationLook {
  /** Parts with the same key move smoothly from step to step. It defaults to the part's index. */
  readonly key?: string | undefined;
  /** A colour of the theme. */
  readonly hue?: IllustrationHue | undefined;
  readonly opacity?: number | undefined;
}

/** SVG path data, which is scaled and then moved to (`x`, `y`). With neither a colour nor a tint, it is grey. */
export interface IllustrationPath extends IllustrationLook {
  /** Mixes only this share of the hue into the background. */
  readonly share?: number | undefined;
  readonly d: string;
  readonly x?: number | undefined;
  readonly y?: number | undefined;
  readonly scale?: number | undefined;
  /** The same in every theme. */
  readonly colour?: `#${string}` | undefined;
  readonly tint?: string | undefined;
  /** Draws a line of this width instead of filling the path. */
  readonly weight?: number | undefined;
  readonly dotted?: boolean | undefined;
}

/** Words centred on a point. They keep a legible size when the illustration shrinks. */
export interface IllustrationWords extends IllustrationLook {
  /** In the units of the illustration. They are never drawn smaller than 12 pixels. */
  readonly size?: number | undefined;
  /** Replaces the text where staying legible would make it over a quarter larger than `size`. It may be empty. */
  readonly short?: string | undefined;
  /** Sets them in the regular weight instead of bold. */
  readonly light?: boolean | undefined;
  readonly align?: "start" | "middle" | "end" | undefined;
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly tint?: string | undefined;
  readonly tone?: "bad" | undefined;
}

/** A face centred on a point. */
export interface IllustrationFace {
  readonly key?: string | undefined;
  readonly face: Face;
  readonly mood?: Mood | undefined;
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

export type IllustrationPart = IllustrationPath | IllustrationWords | IllustrationFace;

/** A drawing of your own, for a thing that no other prop shows. It is scaled to fit its place. */
export interface IllustrationMark extends Prop {
  readonly kind: "illustration";
  /** The width and height of the area that the parts' coordinates span. */
  readonly across: number;
  readonly down: number;
  /** Puts it behind the other marks, where messages may cross it. */
  readonly backdrop?: boolean | undefined;
  /** From back to front. */
  readonly parts: MarkList<IllustrationPart>;
  /** A sentence for screen readers. */
  readonly description: string;
  /** Replaces `parts` while a guide's question is open, if they could give its answer away. */
  readonly concealed?: MarkList<IllustrationPart> | undefined;
}

/** A sign or an icon on its own, such as the ≠ between two props. With neither, it only keeps its place. */
export interface SignMark extends Prop, Pick<Notice, "sign" | "icon"> {
  readonly kind: "sign";
}

/**
 * Reserves space for the callout. In a narrow panel, it moves out of a row to the bottom. Without a focus, the player
 * may use it for the title of one of the scenario's `moments`.
 */
export interface CalloutMark {
  readonly kind: "callout";
  readonly focus: BoardFocus | undefined;
}

/** What to highlight at one of a scenario's `moments`. Omitted fields are derived from the run. */
export interface Subjects {
  /** The nodes that are ringed, unless one of `shapes` is in the picture. */
  readonly nodes?: readonly string[];
  /** The ids of marks in the picture, such as "S2 cell 3". They are ringed and pointed at; `[]` rings none. */
  readonly shapes?: readonly string[];
}

/** A callout. It is hidden until the scenario's questions are answered. */
export interface BoardFocus {
  /** The ids of marks, capsules or arrows. The callout points at the first. */
  readonly on: readonly string[];
  readonly title: string;
  readonly text?: string | undefined;
}

/**
 * - "around": level and upright lines that avoid other marks. The default.
 * - "straight": the default in a plot and in lanes.
 * - "bow": a curve that keeps to the right. The default in a ring.
 * - "rim": clockwise along a ring.
 * - "fan": down or up, across just before the target's row, and into the target. The default between a grid's rows.
 * - "elbow": down or up to the target's row, and across into its side.
 * - "flow": an S-shaped curve from one row to another.
 * - "arch": over the top. The default between the heads of a grid.
 * - "side": a curve to the left of both marks. The default between the heads of logs.
 */
export type RouteStyle = "around" | "straight" | "bow" | "rim" | "fan" | "elbow" | "flow" | "arch" | "side";

export interface BoardMessage extends MarkContent {
  /** The ids of the marks at its ends. Each defaults to the node if it is omitted or no mark has that id. */
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly route?: RouteStyle | undefined;
  /** Routine traffic, such as a heartbeat. It is a small dot except at the steps that send and deliver it. */
  readonly quiet?: boolean | undefined;
  /** Keeps these ends while its link is cut, as on a timeline. By default, it then waits on the link. */
  readonly keepsEnds?: boolean | undefined;
  /** Leaves the message out of the picture. */
  readonly hidden?: boolean | undefined;
}

/** A message with the same ends as an arrow travels along it. */
export interface BoardArrow extends MarkContent {
  readonly id: string;
  readonly from: string;
  /** Several ids make a fan-out: one stem that branches, with one label. */
  readonly to: string | readonly string[];
  readonly route?: RouteStyle | undefined;
  /** "pending" is dotted, "context" is faint, "refused" ends at a shield, "lost" ends at a ×, and "broken" is red. */
  readonly state?: "pending" | "context" | "refused" | "lost" | "broken" | undefined;
  /** Thick for data and thin for control. */
  readonly weight?: "thin" | "thick" | undefined;
  /** Leaves out the arrowhead, as for a line that carries “=”. */
  readonly headless?: boolean | undefined;
  /** Leaves the arrow out if it would have to make a detour or cross text. */
  readonly optional?: boolean | undefined;
}

/** A vertical line through the nodes that hold these cells, such as a watermark. */
export interface BoardDivider {
  readonly id: string;
  readonly cells: readonly string[];
  readonly side: "before" | "after";
  readonly text: string;
  /** A minor divider is grey, and is labelled below. */
  readonly minor?: boolean | undefined;
}

/** The two values on which a decision rests. Both are outlined, and joined by a sign. */
export interface BoardComparison {
  readonly id: string;
  /** The ids of two marks or arrows. */
  readonly between: readonly [string, string];
  /**
   * A green = or a red ≠ or, for any other test, a green ✓ or a red ×. With "outranked", the first mark loses to the
   * second: it is outlined in grey, and the second in green, with a shield.
   */
  readonly sign: "agrees" | "disagrees" | "success" | "failure" | "outranked";
  /** A few words, such as "ballot 1 is below 2". They go near the sign, and are left out if there is no room. */
  readonly text?: string | undefined;
}
