// A thundering herd, with and without leases (Nishtala et al., §3.2.1). The size of the herd is our own choice.
import { bands, columns } from "#simulator/views/draw/bands";
import { type Hue, pale } from "#simulator/views/draw/colours";
import { type Box, centreOf, type Point } from "#simulator/views/draw/geometry";
import { type Marks, path, pathThrough, rect } from "#simulator/views/draw/marks";
import { figureWidth, label, outline, pen, solid, type StaticFigure } from "./figure";

const readers = 200;
const perRow = 20;
const height = 440;

const person = ({ x, y }: Point): string => `M${x} ${y}a2.5 2.5 0 1 0 .01 0zm-4 11a4 5.5 0 0 1 8 0z`;

/** Draws a database as a tank, which its queries fill. */
function database(area: Box, queries: number, hue: Hue): Marks {
  const { x, y, width } = area;
  const level = Math.max(2, (area.height * queries) / readers);
  const rim = `a${width / 2} 10 0 0 0`;
  const side = (depth: number): string => `M${x} ${y + area.height - depth}v${depth}${rim} ${width} 0v${-depth}`;
  return [
    path(`${side(level)}a${width / 2} 10 0 0 1 ${-width} 0`, { fill: pale(hue, 0.35), stroke: hue }),
    path(side(area.height), pen()),
    path(`M${x} ${y}${rim} ${width} 0${rim} ${-width} 0`, { ...pen(), fill: "paper" }),
    label({ x: centreOf(area).x, y: y + 36 }, "Database", { align: "middle", halo: false }),
    label({ x: centreOf(area).x, y: y + 62 }, queries === 1 ? "1 query" : `${queries} queries`, {
      align: "middle",
      bold: true,
      size: 20,
      halo: false,
    }),
  ];
}

function herd(area: Box, title: string, queries: number, hue: Hue): Marks {
  const { heading, store, cache, crowd, caption } = bands(area, {
    heading: 30,
    aboveStore: 16,
    store: 100,
    road: 80,
    cache: 28,
    belowCache: 16,
    crowd: 140,
    caption: 30,
  });
  const { tank } = columns(store, { left: 1, tank: 4, right: 1 });
  const places = Array.from({ length: readers }, (_, nth) => ({
    x: crowd.x + (((nth % perRow) + 0.5) * crowd.width) / perRow,
    y: crowd.y + (Math.floor(nth / perRow) * crowd.height * perRow) / readers,
  }));
  const waiting = readers - queries;
  const inlet = { x: centreOf(tank).x, y: tank.y + tank.height + 11 };
  const routes = places.slice(0, queries).map((place) => pathThrough([place, inlet]));
  const { barrier } = columns(cache, { gate: 1, barrier: 3 });
  return [
    label(centreOf(heading), title, { align: "middle", bold: true, size: 17 }),
    path(routes.join(""), waiting > 0 ? pen(hue, 2) : { stroke: pale(hue, 0.5), weight: 0.4 }),
    database(tank, queries, hue),
    path(places.slice(0, queries).map(person).join(""), solid(hue)),
    waiting > 0 && [
      path(places.slice(queries).map(person).join(""), { fill: "grey" }),
      rect(barrier, { ...outline, radius: 14 }),
      label(centreOf(barrier), "Cache: “retry shortly”", { align: "middle" }),
    ],
    label(
      centreOf(caption),
      waiting > 0 ? `${queries} has the lease, ${waiting} wait` : `All ${readers} go for the value`,
      { align: "middle" },
    ),
  ];
}

export const thunderingHerdFigure: StaticFigure = {
  height,
  altText:
    `Two crowds of ${readers} readers miss the same key. Without leases, every reader queries the database. With ` +
    "leases, one reader does, and the cache tells the rest to retry shortly.",
  draw() {
    const { left, right } = columns({ x: 0, y: 0, width: figureWidth, height }, { left: 1, right: 1 }, 40);
    return [herd(left, "Without leases", readers, "orange"), herd(right, "With leases", 1, "blue")];
  },
};
