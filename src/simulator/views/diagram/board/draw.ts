// The functions with which a simulation builds a *board*: a tree of diagram elements (*marks*, see `contract.ts`).
import { bands, columns } from "../../draw/bands";
import type { Mark, MarkList, NodeMark, Pin, Stroke } from "./contract";
import type { Draw, Replica } from "./contract-draw";

/** Removes the `false` and `undefined` entries of a list. */
export const present = <T>(list: MarkList<T> = []): readonly T[] => list.filter((item): item is T => Boolean(item));

/** Throws unless `list` is an array. A user's file runs without type-checking, so `row(a, b)` can get this far. */
function requireArray<T>(name: keyof Draw, usage: string, list: readonly T[] = []): readonly T[] {
  if (!Array.isArray(list)) throw new Error(`draw.${name} takes an array: draw.${name}(${usage}).`);
  return list;
}

/** Spaces the marks that have no position evenly around a ring. If there are two, they go left and right. */
function spreadOnRing(items: readonly (Mark | Pin | Stroke)[]): readonly (Pin | Stroke)[] {
  const loose = items.filter(({ kind }) => kind !== "pin" && kind !== "stroke");
  const start = loose.length === 2 ? 0.75 : 0;
  return items.map((item) =>
    item.kind === "pin" || item.kind === "stroke"
      ? item
      : draw.pin(start + loose.indexOf(item) / loose.length, 1, item),
  );
}

function replicaCard(
  { id, log, committed = 0, ...card }: Replica,
  first: number,
  slots: number,
  isTop: boolean,
): NodeMark {
  const cells = Array.from({ length: slots }, (_, slot) => {
    const index = first + slot;
    const entry = log[first + slot];
    return draw.cell(`${id} ${index + 1}`, {
      ...(typeof entry === "string" ? { text: entry, tint: entry } : entry),
      state: entry === undefined ? "empty" : index < committed ? "final" : "pending",
      size: "narrow",
      heading: isTop ? String(index + 1) : undefined,
    });
  });
  return draw.server(id, { ...card, holds: draw.row(cells) });
}

/**
 * Equals `{ ...options, ...fields }`. That form can give every object a hidden class of its own, which slows
 * each later read of a mark.
 */
const withOptions = <O extends object, const F extends object>(options: O | undefined, fields: F): O & F =>
  Object.assign({}, options, fields);

export const draw: Draw = Object.freeze<Draw>({
  board: (root, options) => withOptions(options, { kind: "board", root }),
  row: (marks, options) => withOptions(options, { kind: "row", marks: present(requireArray("row", "[a, b]", marks)) }),
  column: (marks, options) =>
    withOptions(options, { kind: "column", marks: present(requireArray("column", "[a, b]", marks)) }),
  grid: (rows, options) => withOptions(options, { kind: "grid", rows: present(requireArray("grid", "[a, b]", rows)) }),
  logs: (rows, options) => withOptions(options, { kind: "logs", rows: present(requireArray("logs", "[a, b]", rows)) }),
  person: (id, options) => withOptions(options, { kind: "person", id }),
  server: (id, options) => withOptions(options, { kind: "server", id }),
  store: (id, options) => withOptions(options, { kind: "store", id }),
  disc: (id, options) => withOptions(options, { kind: "disc", id }),
  cell: (id, options) => withOptions(options, { kind: "cell", id }),
  label: (id, text, options) => withOptions(options, { kind: "label", id, text }),
  quorum: (id, options) => withOptions(options, { kind: "quorum", id }),
  timeBar: (id, options) => withOptions(options, { kind: "time bar", id }),
  plot: (id, items, options) =>
    withOptions(options, { kind: "plot", id, items: present(requireArray("plot", "id, [a, b]", items)) }),
  ring: (id, items, options) =>
    withOptions(options, { kind: "ring", id, items: spreadOnRing(present(requireArray("ring", "id, [a, b]", items))) }),
  lanes: (id, items, options) =>
    withOptions(options, { kind: "lanes", id, items: present(requireArray("lanes", "id, [a, b]", items)) }),
  phone: (id, options) => withOptions(options, { kind: "phone", id }),
  message: (id, options) => withOptions(options, { kind: "message", id }),
  photo: (id, options) => withOptions(options, { kind: "photo", id }),
  folder: (id, options) => withOptions(options, { kind: "folder", id }),
  statement: (id, options) => withOptions(options, { kind: "statement", id }),
  illustration: (id, options) => withOptions(options, { kind: "illustration", id }),
  sign: (id, options) => withOptions(options, { kind: "sign", id }),
  pin: (x, y, mark, edge) => ({ kind: "pin", x, y, mark, ...(edge && { edge }) }),
  box: (x, y, width, height, mark) => draw.pin([x, x + width], [y, y + height], mark),
  bands,
  columns,
  sketch: (id, { x, y, width, height }, description, parts) =>
    draw.box(x, y, width, height, draw.illustration(id, { across: width, down: height, parts, description })),
  stroke: (id, points, options) =>
    withOptions(options, { kind: "stroke", id, points: requireArray("stroke", "id, [[x, y], [x, y]]", points) }),
  replicas: (replicas, { slots }) => {
    const first = Math.max(
      0,
      ...requireArray("replicas", "[a, b], { slots }", replicas).map(({ log }) => log.length - slots),
    );
    return draw.column(
      replicas.map((one, at) => replicaCard(one, first, slots, at === 0)),
      { gap: "wide" },
    );
  },
  callout: (focus) => ({ kind: "callout", focus }),
  space: (size) => ({ kind: "space", size }),
});
