// One lookup on a ring whose size the reader drags: by fingers alone, or beside the walk from successor to successor.
import { listener } from "../../protocols/chord/ring-art";
import * as kit from "../chart-kit";
import { fingersOf, meanHops, pathOf, type Ring, ringOf, type Routing, type Settings, successorOf } from "./ring";

const sizes = [10, 20, 50, 100, 200, 500, 1000, 2000, 4096];
/** The song's identifier, whose lookup is of about average length. The listener's node is at 0. */
const KEY = 0.838;
/** Scatters consecutive numbers evenly. */
const GOLDEN_RATIO = 1.618_034;
const SLIDER_HEIGHT = 58;
const titles: Readonly<Record<Routing, string>> = { successors: "Successors only", fingers: "With fingers" };

interface Route {
  readonly routing: Routing;
  readonly path: readonly number[];
  readonly mean: number;
  /** The number of other nodes that the first node knows. */
  readonly known: number;
}

interface Lookups {
  readonly ring: Ring;
  readonly routes: readonly Route[];
}

const hopsOf = ({ path }: Route): string => kit.formatCount(path.length - 1, "hop");

function ringMarks(ring: Ring, route: Route, box: kit.Box, isAlone: boolean): kit.Marks {
  const top = box.y + 48;
  const notes = isAlone ? 8 : 52;
  const radius = Math.min(box.width - 28, box.y + box.height - notes - top - 12) / 2;
  const centre = { x: box.x + box.width / 2, y: (top + box.y + box.height - notes) / 2 };
  const at = (turn: number, reach = radius): kit.Point => ({
    x: centre.x + reach * Math.sin(2 * Math.PI * turn),
    y: centre.y - reach * Math.cos(2 * Math.PI * turn),
  });
  // A crowded ring is drawn as a band, so that each node can still be seen.
  const depth = kit.clamp((ring.length / radius - 0.7) * 0.06, 0, 0.3);
  // Close neighbours are moved apart, so that a hop between them can be seen.
  const turnOf = (node: number): number => kit.lerp(ring[node] ?? 0, node / ring.length, 0.4);
  const place = (node: number): kit.Point => at(turnOf(node), radius - ((node * GOLDEN_RATIO) % 1) * depth * radius);
  const size = kit.clamp(radius / Math.sqrt(ring.length) / 3, 1, 7);
  const visited = route.path.map(place);
  const isWalk = route.routing === "successors";
  const curve = (from: kit.Point, to: kit.Point): string => {
    const middle = kit.lerpPoint(from, to, 0.5);
    const bend = kit.lerpPoint(middle, centre, Math.min(Math.hypot(to.x - from.x, to.y - from.y) / radius, 0.5));
    return `M${from.x.toFixed(1)} ${from.y.toFixed(1)}Q${[bend.x, bend.y, to.x, to.y].map((n) => n.toFixed(1)).join(" ")}`;
  };
  const origin = place(0);
  const hops = visited.slice(1).map((to, nth) => curve(visited[nth] ?? origin, to));
  const owner = successorOf(ring, KEY);
  // In a band, the owner stands just inside the crowd, where its label has room.
  const ownerReach = depth > 0 ? radius * (1 - depth) - 6 : radius;
  const ownerPlace = at(turnOf(owner), ownerReach);
  const song = depth > 0 ? { x: ownerPlace.x + 26, y: ownerPlace.y - 4 } : at(turnOf(owner), radius + 26);
  const words = { align: "middle", bold: true, halo: true } as const;
  const below = (lines: number): kit.Point => ({ x: centre.x, y: centre.y + radius + 18 + lines * 19 });
  const art = listener("glad", "");
  return [
    depth === 0 && kit.circle(centre, radius, { stroke: "faint", weight: 2 }),
    kit.dots(
      ring.map((_, node) => place(node)),
      size,
      "grey",
    ),
    (!isWalk || depth === 0) && kit.path(hops.join(""), { stroke: "blue", weight: 2.5 }),
    // The last node names the owner, which takes no hop (§V.C).
    kit.path(curve(visited.at(-1) ?? origin, ownerPlace), { stroke: "orange", weight: 3 }),
    kit.dots(visited, isWalk ? size * 1.25 : Math.max(size, 4), "blue"),
    kit.circle(ownerPlace, Math.max(size, 6), { fill: "orange" }),
    kit.text({ ...song, x: Math.max(song.x, 20) }, "song", { ...words, size: 14, colour: "orange" }),
    kit.propMarks(art, { x: origin.x - 20, y: origin.y - 48, width: 82, height: 42 }, { key: "orange" }),
    kit.text({ x: centre.x + (isWalk ? 0 : 7), y: centre.y }, hopsOf(route), {
      ...words,
      align: isWalk ? "middle" : "start",
      size: isAlone ? 24 : 17,
      colour: "blue",
    }),
    !isAlone && [
      kit.text(below(0), titles[route.routing], { ...words, size: 15 }),
      kit.text(below(1), `${kit.formatCount(Math.round(route.mean), "hop")} on average`, { align: "middle", size: 13 }),
    ],
  ];
}

function draw({ ring, routes }: Lookups, { width, height }: kit.Size): kit.Marks {
  const panel = { y: 0, width: width / routes.length, height: height - SLIDER_HEIGHT };
  const stops = sizes.map((value, nth) => ({
    value,
    x: kit.lerp(70, width - 70, nth / (sizes.length - 1)),
    text: kit.formatCount(value, "node"),
  }));
  const track = height - SLIDER_HEIGHT / 2;
  return [
    routes.map((route, nth) => ringMarks(ring, route, { ...panel, x: nth * panel.width }, routes.length === 1)),
    kit.line({ x: 70, y: track }, { x: width - 70, y: track }, { stroke: "faint", weight: 4 }),
    kit.dots(
      stops.map(({ x }) => ({ x, y: track })),
      3.5,
      "grey",
    ),
    kit.slider(
      { x: 0, y: track - 20, width, height: 40 },
      {
        label: "Nodes",
        parameter: "nodes",
        stops,
        value: ring.length,
        track,
        grip: kit.formatCount(ring.length, "node"),
      },
    ),
  ];
}

const summaryOf = (route: Route): string =>
  `${hopsOf(route)} away if a node knows ${kit.formatCount(route.known, "other")}`;

export const lookupPicture = (...routings: readonly Routing[]) =>
  kit.definePicture<Settings, Lookups>({
    isFluid: true,
    compute(settings) {
      const ring = ringOf(settings.nodes);
      const routes = routings.map((routing) => ({
        routing,
        path: pathOf(ring, 0, KEY, routing),
        mean: meanHops(settings, routing),
        known: routing === "fingers" ? fingersOf(ring, 0).length : 1,
      }));
      return { ring, routes };
    },
    headline: ({ ring, routes }) =>
      kit.rich`Among ${kit.formatCount(ring.length, "node")}, the song is ${routes.map(summaryOf).join(", and ")}.`,
    draw,
    describe: ({ ring, routes }) =>
      `A ring of ${kit.formatCount(ring.length, "node")}. ${routes.map((route) => `${titles[route.routing]}: ${hopsOf(route)}.`).join(" ")}`,
    table: ({ routes }) => ({
      columns: ["Routing", "Nodes known", "Hops", "Mean hops"],
      rows: routes.map(({ routing, known, path, mean }) => [titles[routing], known, path.length - 1, mean]),
    }),
  });
