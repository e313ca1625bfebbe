import type { Board, BoardFocus, CalloutMark, CellMark, Extent, GridMark, GridRow, GroupMark } from "./contract";
import type { LabelMark, LanesMark, Mark, MarkContent, MarkList, NodeMark, Pin, PlotMark } from "./contract";
import type { FolderMark, MessageMark, PhoneMark, PhotoMark, SignMark, StatementMark } from "./contract";
import type { IllustrationMark, LogsRow, LogsMark, QuorumMark, RingMark, Stroke, TimeBarMark } from "./contract";

/** A server with a log, for `draw.replicas`. */
export interface Replica extends Omit<NodeMark, "kind" | "holds"> {
  /** Each entry's text, or its text and tint. */
  readonly log: readonly (string | MarkContent)[];
  /** The number of entries that this replica knows to be committed. They are solid, and the rest dashed. */
  readonly committed?: number | undefined;
}

/** A rectangle in a plot, given by its smallest coordinates and its size. */
export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

type Named<Name extends string, T> = Readonly<Record<Name, T>>;

type MarkOptions<T, Given extends string = "id"> = Omit<T, "kind" | Given>;

/** Builds boards and their marks. Every function returns plain data. */
export interface Draw {
  board<Message>(root: Mark, options: MarkOptions<Board<Message>, "root">): Board<Message>;
  row(marks: MarkList<Mark>, options?: MarkOptions<GroupMark, "marks">): GroupMark;
  column(marks: MarkList<Mark>, options?: MarkOptions<GroupMark, "marks">): GroupMark;
  grid(rows: MarkList<GridRow | Mark>, options?: MarkOptions<GridMark, "rows">): GridMark;
  logs(rows: MarkList<LogsRow>, options?: MarkOptions<LogsMark, "rows">): LogsMark;
  person(id: string, options?: MarkOptions<NodeMark>): NodeMark;
  server(id: string, options?: MarkOptions<NodeMark>): NodeMark;
  store(id: string, options?: MarkOptions<NodeMark>): NodeMark;
  disc(id: string, options?: MarkOptions<NodeMark>): NodeMark;
  cell(id: string, options?: MarkOptions<CellMark>): CellMark;
  label(id: string, text: string, options?: MarkOptions<LabelMark, "id" | "text">): LabelMark;
  quorum(id: string, options: MarkOptions<QuorumMark>): QuorumMark;
  timeBar(id: string, options: MarkOptions<TimeBarMark>): TimeBarMark;
  plot(id: string, items: MarkList<Pin | Stroke>, options?: MarkOptions<PlotMark, "id" | "items">): PlotMark;
  /** Marks that are not pinned are spaced evenly on the ring. */
  ring(id: string, items: MarkList<Mark | Pin | Stroke>, options?: MarkOptions<RingMark, "id" | "items">): RingMark;
  lanes(id: string, items: MarkList<Pin | Stroke>, options: MarkOptions<LanesMark, "id" | "items">): LanesMark;
  phone(id: string, options: MarkOptions<PhoneMark>): PhoneMark;
  message(id: string, options: MarkOptions<MessageMark>): MessageMark;
  photo(id: string, options: MarkOptions<PhotoMark>): PhotoMark;
  folder(id: string, options: MarkOptions<FolderMark>): FolderMark;
  statement(id: string, options: MarkOptions<StatementMark>): StatementMark;
  illustration(id: string, options: MarkOptions<IllustrationMark>): IllustrationMark;
  sign(id: string, options?: MarkOptions<SignMark>): SignMark;
  pin(x: number | Extent, y: number | Extent, mark: Mark, edge?: Pin["edge"]): Pin;
  /** Pins a mark to a rectangle, given by its smallest coordinates and its size. */
  box(x: number, y: number, width: number, height: number, mark: Mark): Pin;
  /** Divides an area from top to bottom. The bands share what the gaps leave, in proportion to their sizes. */
  bands<Name extends string>(area: Area, sizes: Named<Name, number>, gap?: number): Named<Name, Area>;
  /** Like `bands`, from left to right. */
  columns<Name extends string>(area: Area, sizes: Named<Name, number>, gap?: number): Named<Name, Area>;
  /** Pins an illustration to an area. The coordinates of its parts start at the area's top left. */
  sketch(id: string, area: Area, description: string, parts: IllustrationMark["parts"]): Pin;
  stroke(id: string, points: Stroke["points"], options?: MarkOptions<Stroke, "id" | "points">): Stroke;
  /**
   * Stacks equal cards so that their logs line up, with `slots` cells in each. The cells have the ids "ID 1", "ID 2"
   * and so on. A longer log shows its last entries.
   */
  replicas(replicas: readonly Replica[], options: { readonly slots: number }): GroupMark;
  callout(focus: BoardFocus | undefined): CalloutMark;
  /** Room for messages to travel through. `size` multiplies it. */
  space(size?: number): Mark;
}
