// The semilattice of a counter's increments at two replicas (§2.3.1, §3.1.2): a grid of Ann's count against Ben's, up
// which each replica climbs. With one shared count, it is a ladder.
import { type BoardArrow, draw, type Mark, type NodeId, type Pin, type Stroke, type View } from "../lab-kit";
import { authorTint, type Counter, type CrdtTypes, faceOf, nameOf, type Replica, total } from "./state";

const { cell, label, pin, plot, sketch, stroke } = draw;

type Facts = View<CrdtTypes>;
type Counts = readonly [across: number, up: number];

/** The number of values on each axis. */
const SIDE = 3;
const FACE = 34;
const STATE = { width: 64, height: 28 };
const page = { x: 0, y: 0, width: 450, height: 280 };
const { head, body, foot } = draw.bands(page, { head: 1, body: 5, foot: 1 });
const { grid } = draw.columns(body, { left: 1, grid: 7, right: 1 });

function countsOf({ payloads }: Replica, { nodes: [first = "", second = ""], rules }: Facts): Counts {
  const { up } = payloads["counter"] as Counter;
  return rules.own ? [up[first] ?? 0, up[second] ?? 0] : [0, total(up)];
}

interface Move {
  readonly node: NodeId;
  readonly from: Counts;
  readonly to: Counts;
  readonly isMerge: boolean;
}

const movesOf = (view: Facts): readonly Move[] =>
  view.steps.flatMap(({ node, request, message, previous, stateOf }) =>
    node !== undefined && (request?.type === "raise" || message?.type === "State")
      ? { node, from: countsOf(previous.stateOf(node), view), to: countsOf(stateOf(node), view), isMerge: !request }
      : [],
  );

/** Keeps the first distinct values, so that a long run loses its oldest states. */
const axisOf = (values: readonly number[]): readonly number[] =>
  [...new Set([...values, 0, 1, 2])].slice(0, SIDE).toSorted((a, b) => a - b);

const stateId = (counts: Counts): string => `state ${counts.join(" ")}`;
const tintOf = (by: NodeId): string => authorTint({ by, nth: 1, does: "raise" });

export function latticeOf(view: Facts): { readonly mark: Mark; readonly arrows: readonly BoardArrow[] } {
  const { nodes, stateOf, rules } = view;
  const moves = movesOf(view);
  const current = nodes.map((node) => ({ node, counts: countsOf(stateOf(node), view) }));
  const visited = [...current.map(({ counts }) => counts), ...moves.map(({ from }) => from).toReversed()];
  const columns = rules.own ? axisOf(visited.map(([across]) => across)) : [0];
  const rows = axisOf(visited.map(([, up]) => up));
  const isShown = ([across, up]: Counts): boolean => columns.includes(across) && rows.includes(up);
  const xOf = (across: number): number =>
    grid.x + grid.width * (rules.own ? columns.indexOf(across) / (SIDE - 1) : 0.5);
  const yOf = (up: number): number => grid.y + grid.height * (1 - rows.indexOf(up) / (SIDE - 1));
  // A rung is wide enough for both replicas to climb side by side.
  const width = rules.own ? STATE.width : grid.width * 0.6;
  const sideOf = (node: NodeId, distance: number): number => (node === nodes[0] ? -distance : distance);
  const paid = moves.filter(({ isMerge }) => !isMerge).length;

  const states = columns.flatMap((across) =>
    rows.map((up): Pin => {
      const id = stateId([across, up]);
      const isCurrent = current.some(({ counts }) => stateId(counts) === id);
      const isMissed = !rules.own && up === paid && !isCurrent && view.violation !== undefined;
      const look = isMissed
        ? ({ text: `€${up} was paid in`, state: "wrong" } as const)
        : ({ text: rules.own ? `[${across}, ${up}]` : `€${up}`, state: isCurrent ? "selected" : "empty" } as const);
      return draw.box(
        xOf(across) - width / 2,
        yOf(up) - STATE.height / 2,
        width,
        STATE.height,
        cell(id, { ...look, shape: "pill", size: "small" }),
      );
    }),
  );
  const faces = current.map(({ node, counts: [across, up] }) => {
    const x = xOf(across) + sideOf(node, width / 3) - FACE / 2;
    const area = { x, y: yOf(up) - STATE.height / 2 - FACE, width: FACE, height: FACE };
    return sketch(`${node} position`, area, "", [
      { face: faceOf(node) ?? "curls", x: FACE / 2, y: FACE / 2, size: FACE },
    ]);
  });
  const lines = [
    ...columns.map((across) =>
      stroke(
        `column ${across}`,
        rows.map((up) => [xOf(across), yOf(up)]),
        { style: "faint" },
      ),
    ),
    ...rows.map((up) =>
      stroke(
        `row ${up}`,
        columns.map((across) => [xOf(across), yOf(up)]),
        { style: "faint" },
      ),
    ),
  ];
  const climbs = moves.filter(({ from, to }) => isShown(from) && isShown(to) && stateId(from) !== stateId(to));
  const footholds = climbs.flatMap(({ node, from, to }, at): readonly Stroke[] => {
    const x = xOf(0) + sideOf(node, width / 3);
    return [
      stroke(`climb ${at} from`, [[x, yOf(from[1]) - STATE.height / 2]]),
      stroke(`climb ${at} to`, [[x, yOf(to[1]) + STATE.height / 2]]),
    ];
  });
  const arrows = climbs.map(({ node, from, to, isMerge }, at): BoardArrow => ({
    id: `climb ${at}`,
    from: rules.own ? stateId(from) : `climb ${at} from`,
    to: rules.own ? stateId(to) : `climb ${at} to`,
    // In play, only messages have labels, because only they can be clicked.
    text: view.live ? undefined : isMerge ? "merge" : "+1",
    tint: tintOf(node),
    weight: "thick",
  }));
  const [first = "", second = ""] = nodes;
  const axes = [
    pin(
      head.x,
      head.y + head.height / 4,
      label("up", `↑ ${nameOf(second)}'s count`, { tint: tintOf(second), align: "start" }),
    ),
    pin(
      foot.width,
      foot.y + foot.height * 0.7,
      label("across", `${nameOf(first)}'s count →`, { tint: tintOf(first), align: "end" }),
    ),
  ];
  const items = [...lines, ...states, ...faces, ...(rules.own ? axes : footholds)];
  return { mark: plot("lattice", items, { x: [0, page.width], y: [0, page.height], width: 560, height: 340 }), arrows };
}
