// Walks a diagram's tree of elements (*marks*).
import type { GridRow, GroupMark, LanesMark, Mark, NodeMark, Pin, PlotMark, PropMark, RingMark } from "./contract";
import type { LogsMark } from "./contract";
import { present } from "./draw";

/** A mark with a coordinate system of its own, in which other marks are positioned. */
export type FieldMark = PlotMark | RingMark | LanesMark;

export const isNode = (mark: Mark): mark is NodeMark =>
  mark.kind === "person" || mark.kind === "server" || mark.kind === "store" || mark.kind === "disc";
export const isGroup = (mark: Mark): mark is GroupMark => mark.kind === "row" || mark.kind === "column";
export const isField = (mark: Mark): mark is FieldMark =>
  mark.kind === "plot" || mark.kind === "ring" || mark.kind === "lanes";
export const isProp = (mark: Mark): mark is PropMark =>
  ["phone", "message", "photo", "folder", "statement", "illustration", "sign"].includes(mark.kind);
export const isGridRow = (row: GridRow | Mark): row is GridRow => !("kind" in row);

export const pinsOf = ({ items }: FieldMark): readonly Pin[] => items.filter((item) => item.kind === "pin");

export function childrenOf(mark: Mark): readonly Mark[] {
  if (isGroup(mark)) return mark.marks;
  if (isNode(mark)) return mark.holds ? [mark.holds] : [];
  if (isField(mark)) return [...(mark.kind === "lanes" ? mark.heads : []), ...pinsOf(mark).map((pin) => pin.mark)];
  if (mark.kind === "logs")
    return present([
      ...(mark.client ? [mark.client.head, ...mark.client.marks] : []),
      ...(mark.heads ?? []),
      mark.summary,
      ...mark.rows.flatMap(({ head, note, cells, status }) => [head, note, ...cells, status]),
      ...present(mark.cards).flatMap(({ cells = [], status, verdict }) => [...cells, status, verdict]),
    ]);
  if (mark.kind !== "grid") return [];
  return [
    ...(mark.heads ?? []),
    ...mark.rows.flatMap((row) => (isGridRow(row) ? present([row.head, ...row.cells]) : row)),
  ];
}

export const allMarks = (root: Mark): readonly Mark[] => preorder(root, childrenOf);

/** Lists the nodes of a tree, each before its children. */
export function preorder<T>(root: T, children: (parent: T) => readonly T[]): readonly T[] {
  const all: T[] = [];
  const visit = (one: T): void => {
    all.push(one);
    children(one).forEach(visit);
  };
  visit(root);
  return all;
}

export const contains = (mark: Mark, test: (inner: Mark) => boolean): boolean =>
  test(mark) || childrenOf(mark).some((child) => contains(child, test));

/** Rebuilds a tree, passing each mark through `change` after its children. */
export function mapMarks(mark: Mark, change: (mark: Mark) => Mark): Mark {
  const map = (child: Mark): Mark => mapMarks(child, change);
  if (isGroup(mark)) return change({ ...mark, marks: mark.marks.map(map) });
  if (isNode(mark)) return change({ ...mark, holds: mark.holds && map(mark.holds) });
  if (isField(mark)) {
    const items = mark.items.map((item) => (item.kind === "pin" ? { ...item, mark: map(item.mark) } : item));
    return change(mark.kind === "lanes" ? { ...mark, items, heads: mark.heads.map(map) } : { ...mark, items });
  }
  if (mark.kind === "logs") return change(mapLogs(mark, map));
  if (mark.kind !== "grid") return change(mark);
  const rows = mark.rows.map((row) =>
    isGridRow(row)
      ? { ...row, head: row.head && map(row.head), cells: row.cells.map((cell) => cell && map(cell)) }
      : map(row),
  );
  return change({ ...mark, heads: mark.heads?.map(map), rows });
}

/** Each part of a set of logs has a fixed kind, so a change to another kind is ignored. */
function mapLogs(logs: LogsMark, change: (mark: Mark) => Mark): LogsMark {
  const map = <M extends Mark>(mark: M): M => {
    const changed = change(mark);
    return changed.kind === mark.kind ? (changed as M) : mark;
  };
  const { client, heads, summary, rows, cards } = logs;
  return {
    ...logs,
    client: client && { head: map(client.head), marks: client.marks.map(change) },
    heads: heads?.map(map),
    summary: summary && map(summary),
    rows: rows.map(({ head, note, cells, status }) => ({
      head: map(head),
      note: note && map(note),
      cells: cells.map(map),
      status: status && change(status),
    })),
    cards: present(cards).map((card) => ({
      ...card,
      cells: card.cells?.map((cell) => cell && map(cell)),
      status: card.status && map(card.status),
      verdict: card.verdict && map(card.verdict),
    })),
  };
}
