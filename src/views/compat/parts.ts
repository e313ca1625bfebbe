// Converts each kind of ready-made part in a `Picture` to the marks of a board.
import { niceTicks } from "../draw/scales";
import { clamp } from "../../base/numbers";
import type { BoardArrow, BoardCapsule, GridRow, Mark, NodeMark, Pin, Stroke } from "../diagram/board/contract";
import { draw } from "../diagram/board/draw";
import { circleOf } from "../diagram/default-board";
import type { Drawing, Lanes, LogRow, Logs, Part, Pipes, Places, Quorums, Remark, Ring } from "./picture";

const { cell, column, grid, label, lanes, pin, plot, ring, row, stroke } = draw;

interface Cast {
  readonly nodes: readonly string[];
  /** Returns a node as a disc. */
  markOf(node: string): NodeMark;
  /** Returns "" while a question is unanswered, so as not to reveal the answer. */
  explain(text: string | undefined): string;
}

interface DrawnPart {
  readonly mark: Mark;
  readonly description: string;
  /** A line below the part. Its room is reserved even while it is empty. */
  readonly footer?: string;
  readonly arrows?: readonly BoardArrow[];
  readonly capsules?: readonly BoardCapsule[];
}

const joined = (words: readonly (string | undefined)[], separator = " "): string =>
  words.filter(Boolean).join(separator);
const remarkOf = (remark: Remark | undefined, { explain }: Cast): string =>
  joined([remark?.text, explain(remark?.explains)]);

/** `id` distinguishes the marks of one part from those of another. */
export function drawPart(part: Part, id: string, cast: Cast): DrawnPart {
  switch (part.kind) {
    case "cluster":
      return { mark: circleOf(id, cast.nodes.map(cast.markOf)), description: "" };
    case "logs":
      return drawLogs(part, id, cast);
    case "ring":
      return drawRing(part, id, cast);
    case "quorums":
      return drawQuorums(part, id, cast);
    case "lanes":
      return drawLanes(part, id, cast);
    case "pipes":
      return drawPipes(part, id, cast);
    case "places":
      return drawPlaces(part, id, cast);
    case "drawing":
      return drawCanvas(part, id, cast);
  }
}

/** The range of the number of log columns. Longer logs show only their last entries. */
const COLUMNS_MIN = 4;
const COLUMNS_MAX = 12;

function logPins(
  log: LogRow,
  y: number,
  indices: readonly number[],
  id: string,
  cast: Cast,
): readonly (Pin | Stroke)[] {
  const { node, cells, compacted = 0, pointer, remark } = log;
  const first = indices[0] ?? 1;
  const last = indices.at(-1) ?? 1;
  const across = (from: number, to: number, mark: Mark): Pin =>
    pin([from - 0.46, to + 0.46], [y - 0.42, y + 0.42], mark);
  const words = remarkOf(remark, cast);
  const entries = indices
    .filter((index) => index > compacted && (words === "" || index <= cells.length))
    .map((index) => {
      const { text, detail, tint, committed } = cells[index - 1] ?? {};
      const state = text === undefined ? "empty" : committed ? "final" : "pending";
      const both = indices.length <= 6 ? joined([text, detail]) : text;
      return across(index, index, cell(`${node} cell ${index}`, { text: both, tint, state }));
    });
  const snapshot = cell(`${id} ${node} snapshot`, {
    text: "snapshot",
    state: "context",
    tint: cells[compacted - 1]?.tint,
  });
  const next = pointer && indices.includes(pointer.index) ? pointer.index : undefined;
  return [
    pin(first - 0.6 - indices.length * 0.06, y, label(`${id} ${node} name`, node, { tone: "strong" })),
    ...(compacted >= first ? [across(first, Math.min(compacted, last), snapshot)] : []),
    ...entries,
    ...(next === undefined
      ? []
      : [
          stroke(
            `${id} ${node} next`,
            [
              [next - 0.7, y],
              [next - 0.42, y],
            ],
            { style: "strong", arrow: true },
          ),
        ]),
    pin(
      [Math.max(cells.length, first - 1) + 0.6, last + 0.5],
      y,
      label(`${id} ${node} remark`, words, { tint: remark?.tint, align: "start" }),
    ),
  ];
}

function drawLogs({ rows, tally, legend }: Logs, id: string, cast: Cast): DrawnPart {
  const ends = rows.map(({ cells, pointer, remark }) => Math.max(cells.length + (remark ? 3 : 0), pointer?.index ?? 0));
  const last = Math.max(COLUMNS_MIN, ...ends);
  const count = Math.min(last, COLUMNS_MAX);
  const indices = Array.from({ length: count }, (_, at) => last - count + 1 + at);
  const items = [
    ...indices.map((index) => pin(index, -0.85, label(`${id} index ${index}`, `${index}`))),
    ...rows.flatMap((log, y) => logPins(log, y, indices, id, cast)),
  ];
  const describe = ({ node, cells, compacted = 0 }: LogRow): string => {
    const entries = cells
      .slice(compacted)
      .map(({ text, detail, committed }) => joined([text, detail, committed ? "committed" : ""]));
    return `Log of ${node}: ${joined([compacted > 0 ? `snapshot up to index ${compacted}` : "", ...entries], ", ") || "empty"}.`;
  };
  const counted = tally && `Entry ${tally.index}: ${remarkOf(tally, cast)}`;
  const x = [last - count + 0.4 - count * 0.12, last + 0.5] as const;
  return {
    mark: plot(id, items, { x, y: [-1.2, rows.length - 0.5], height: 32 * (rows.length + 0.7) }),
    capsules: tally
      ? [{ id: `${id} tally`, cells: tally.nodes.map((node) => `${node} cell ${tally.index}`), tint: tally.tint }]
      : [],
    footer: joined([counted, legend], " · "),
    description: joined([...rows.map(describe), counted]),
  };
}

const clockwise = (from: number, to: number, size: number): number => (((to - from) % size) + size) % size;

/** Returns the position of each identifier, in turns from the top. */
function scaleOf({ size, positions, evenly }: Ring): (identifier: number) => number {
  const ids = Object.values(positions).sort((a, b) => a - b);
  if (!evenly || ids.length < 2) return (id) => id / size;
  return (id) => {
    const before = (ids.findLastIndex((other) => other <= id) + ids.length) % ids.length;
    const from = ids[before] ?? 0;
    const to = ids[(before + 1) % ids.length] ?? 0;
    return (before + clockwise(from, id, size) / (clockwise(from, to, size) || 1)) / ids.length;
  };
}

function drawRing(part: Ring, id: string, cast: Cast): DrawnPart {
  const { positions, keys = [], arcs = [], arrows = [] } = part;
  const turnOf = scaleOf(part);
  const order = cast.nodes
    .filter((node) => node in positions)
    .toSorted((a, b) => (positions[a] ?? 0) - (positions[b] ?? 0));
  const outsiders = cast.nodes.filter((node) => !order.includes(node));
  const size = order.length > 8 ? 0.8 : 1;
  const items = [
    ...arcs.map(({ id: name, from, to, tint }) => {
      const ends = [turnOf(from), turnOf(from) + clockwise(turnOf(from), turnOf(to), 1)];
      return stroke(
        `${id} arc ${name}`,
        ends.map((turn) => [turn, 1]),
        { tint, style: "thick", smooth: true },
      );
    }),
    ...order.map((node) => pin(turnOf(positions[node] ?? 0), 1, { ...cast.markOf(node), size })),
    ...outsiders.map((node, at) => pin(at / outsiders.length, outsiders.length > 1 ? 0.4 : 0, cast.markOf(node))),
    ...keys.flatMap(({ at, text, tint }, index) => [
      stroke(
        `${id} key ${index} tick`,
        [
          [turnOf(at), 0.95],
          [turnOf(at), 1.2],
        ],
        { tint },
      ),
      pin(turnOf(at), 1.3, label(`${id} key ${index}`, text, { tint, tone: tint ? undefined : "strong" })),
    ]),
  ];
  return {
    mark: ring(id, items, { track: true, reach: 1.38, height: 440 }),
    arrows: arrows.map(({ id: name, from, to, style, tint }): BoardArrow => {
      const isNext = style === "pointer" && from !== to && order[(order.indexOf(from) + 1) % order.length] === to;
      const look =
        style === "taken" ? {} : style === "known" ? ({ state: "context" } as const) : ({ weight: "thin" } as const);
      return { id: `${id} arrow ${name}`, from, to, tint, route: isNext ? "rim" : "bow", ...look };
    }),
    footer: cast.explain(part.explains) || (part.legend ?? ""),
    description: joined([
      `Clockwise: ${order.map((node) => `${node} at ${positions[node]}`).join(", ")}.`,
      ...keys.map(({ text, at }) => `${text} at ${at}.`),
      ...arrows.filter(({ style }) => style === "taken").map(({ from, to }) => `A hop from ${from} to ${to}.`),
      cast.explain(part.explains),
    ]),
  };
}

/** The maximum number of rounds shown. Earlier ones are hidden. */
const ROUNDS_MAX = 4;

function drawQuorums({ rounds: all, carried, legend }: Quorums, id: string, cast: Cast): DrawnPart {
  const rounds = all.slice(-ROUNDS_MAX);
  const slot = (round: string, node: string): string => `${round} mark ${node}`;
  const rows = Array.from({ length: ROUNDS_MAX }, (_, at): GridRow => {
    const round = rounds[at];
    const detail = joined([round?.note, round?.tally], ", ");
    const head = label(`${id} round ${round?.id ?? `slot ${at}`}`, round?.title ?? "", { detail, width: 1.3 });
    if (!round) return { head, size: "medium", cells: [] };
    const cells = cast.nodes.map((node) => {
      const mark = round.marks.find((one) => one.node === node);
      const name = slot(round.id, node);
      const tint = mark?.tint ?? round.tint;
      if (mark?.value !== undefined) return cell(name, { text: mark.value, detail: legend[1], tint });
      return cell(
        name,
        mark
          ? { detail: legend[0], tint, state: "pending" }
          : { state: round.quorum.includes(node) ? "empty" : "unused" },
      );
    });
    return { head, size: "medium", cells };
  });
  const heads = cast.nodes.map((node): Mark => ({ ...cast.markOf(node), kind: "server" }));
  const isShown = carried && [carried.from, carried.to].every((name) => rounds.some((round) => round.id === name));
  const flow = isShown ? carried : undefined;
  return {
    mark: grid(rows, { heads, lit: flow && [flow.node] }),
    capsules: rounds.map(({ id: name, quorum, tint }) => ({
      id: `${id} quorum ${name}`,
      cells: quorum.map((node) => slot(name, node)),
      tint,
    })),
    arrows: flow
      ? [
          {
            id: `${id} carried`,
            from: slot(flow.from, flow.node),
            to: slot(flow.to, flow.node),
            tint: flow.tint,
            weight: "thick",
          },
        ]
      : [],
    footer: remarkOf(flow, cast),
    description: all.map(({ title, note, tally }) => `${joined([title, note, tally])}.`).join(" "),
  };
}

function drawLanes({ from, to, unit, spans, marks, legend = "" }: Lanes, id: string, cast: Cast): DrawnPart {
  const { nodes } = cast;
  const times = niceTicks(from, to, 6).filter((time) => time >= from && time <= to);
  const items = [
    ...spans.flatMap(({ id: name, node, text = "", tint, pending, ...span }) => {
      const key = `span ${name}`;
      const lane = nodes.indexOf(node);
      if (!pending) return pin([span.from, span.to], lane, cell(key, { text, tint, state: "context", size: "small" }));
      return [
        stroke(
          key,
          [
            [span.from, lane + 0.22],
            [span.to, lane + 0.22],
          ],
          { tint, arrow: true },
        ),
        pin(clamp((span.from + span.to) / 2, from, to), lane + 0.38, label(`${key} words`, text, { tint })),
      ];
    }),
    ...marks
      .filter(({ at }) => at >= from && at <= to)
      .flatMap(({ id: name, at, text, tint }) => [
        stroke(
          `${id} mark ${name}`,
          [
            [at, -0.27],
            [at, nodes.length - 0.6],
          ],
          { tint, style: tint ? undefined : "thin" },
        ),
        pin(at, -0.37, label(`${id} flag ${name}`, text, { tint })),
      ]),
  ];
  const ticks = times.map((at, index) => ({ at, text: index === 0 ? `${at} ${unit}` : `${at}` }));
  return {
    mark: lanes(id, items, { heads: nodes.map(cast.markOf), time: [from, to], now: from, ticks }),
    footer: legend,
    description: marks.map(({ text }) => `${text}.`).join(" "),
  };
}

function drawPipes({ line, channels }: Pipes, id: string, cast: Cast): DrawnPart {
  const above = cast.nodes.filter((node) => !line.includes(node));
  const placeOf = (node: string): readonly [number, number] => {
    const isInLine = line.includes(node);
    const level = isInLine ? line : above;
    const y = isInLine ? 0.68 : 0.12;
    return [(level.indexOf(node) + 0.5) / level.length, y];
  };
  const items = [
    ...channels.map((ends, at) => stroke(`${id} channel ${at}`, ends.map(placeOf), { style: "thin" })),
    ...cast.nodes.map((node) => pin(...placeOf(node), cast.markOf(node))),
  ];
  return {
    mark: plot(id, items, { height: above.length > 0 ? 300 : 190 }),
    description: channels.map(([one, other]) => `Channel between ${one} and ${other}.`).join(" "),
  };
}

const inGroupsOf = <T>(items: readonly T[], size: number): readonly (readonly T[])[] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));

function drawPlaces({ places }: Places, id: string, cast: Cast): DrawnPart {
  // A node is drawn in the first place that lists it.
  const homeOf = (node: string): number => places.findIndex(({ nodes }) => nodes.includes(node));
  const boxes = [...places.keys(), -1].flatMap((home) => {
    const members = cast.nodes.filter((node) => homeOf(node) === home);
    if (home < 0 && members.length === 0) return [];
    const rows = inGroupsOf(members, Math.floor(Math.sqrt(members.length)) || 1);
    const pins = rows.flatMap((nodes, y) =>
      nodes.map((node, x) => pin((x + 0.5) / nodes.length, (y + 0.35) / rows.length, cast.markOf(node))),
    );
    const area = plot(`${id} place ${home}`, pins, { width: 220, height: 120 * Math.max(rows.length, 1) });
    return column([area], { title: places[home]?.title });
  });
  return {
    mark: column(
      inGroupsOf(boxes, Math.ceil(Math.sqrt(boxes.length)) || 1).map((marks) => row(marks, { gap: "wide" })),
    ),
    description: places.map(({ title, nodes }) => `${title}: ${nodes.join(", ")}.`).join(" "),
  };
}

/** Positions only the nodes. The shapes keep their own styles, and are drawn beneath them by drawing.ts. */
function drawCanvas({ width, height, nodes = {}, description }: Drawing, id: string, cast: Cast): DrawnPart {
  const pins = cast.nodes.flatMap((node) => {
    const at = nodes[node];
    return at ? pin(at.x, at.y, { ...cast.markOf(node), size: (at.radius ?? 18) / 20 }) : [];
  });
  return {
    mark: plot(id, pins, { x: [0, width], y: [0, height], width: width * 1.6, height: height * 1.1 }),
    description,
  };
}
