// The ring after each second of gossip, with the exchanges that carried the news in that second.
import * as kit from "../chart-kit";
import { gossip, type Rounds, type Settings } from "./gossip";

interface Spread extends Settings {
  /** Starts with an empty round, for the moment at which the first node is told. */
  readonly rounds: Rounds;
}

const letters = "ABCDEFGHIJKL";

const informedAfter = ({ rounds }: Spread, second: number): ReadonlySet<number> =>
  new Set([0, ...rounds.slice(0, second + 1).flatMap((round) => round.map(({ to }) => to))]);

function drawRing(spread: Spread, second: number, area: kit.Box, size: number): kit.Marks {
  const x = area.x + area.width / 2;
  const outer = Math.min(area.width - 16, area.height - 2.6 * size) / 2;
  const dot = kit.clamp((2.4 * outer) / spread.nodes, 1.5, outer / 5);
  const placeOf = (node: number): kit.Point => {
    const angle = (2 * Math.PI * node) / spread.nodes;
    return { x: x + (outer - dot) * Math.sin(angle), y: area.y + 1.8 * size + outer - (outer - dot) * Math.cos(angle) };
  };
  const informed = informedAfter(spread, second);
  const earlier = informedAfter(spread, second - 1);
  const nodes = Array.from({ length: spread.nodes }, (_, node) => node);
  const title = kit.firstFitting(
    [`After ${second} s: ${informed.size} informed`, `${second} s: ${informed.size} of ${spread.nodes}`, `${second} s`],
    area.width - 4,
    {
      size,
      bold: true,
    },
  );
  return [
    kit.text({ x, y: area.y + size * 0.8 }, title, { size, bold: true, align: "middle" }),
    kit.circle({ x, y: placeOf(0).y + outer - dot }, outer - dot, { stroke: "faint" }),
    spread.rounds[second]?.map(({ from, to }) =>
      kit.line(placeOf(from), placeOf(to), { stroke: "orange", weight: Math.min(dot / 3, 2) }),
    ),
    kit.dots(nodes.filter((node) => !informed.has(node)).map(placeOf), dot, kit.pale("grey", 0.4)),
    kit.dots([...informed].filter((node) => !earlier.has(node)).map(placeOf), dot, "orange"),
    kit.dots([...earlier].map(placeOf), dot, "blue"),
    dot >= size * 0.7 &&
      spread.nodes <= letters.length &&
      nodes.map((node) =>
        kit.text(placeOf(node), letters.charAt(node), {
          size,
          bold: true,
          align: "middle",
          colour: informed.has(node) ? "paper" : "ink",
        }),
      ),
  ];
}

function draw(spread: Spread, view: kit.ChartView): kit.Marks {
  const size = kit.fontSizes(view).small;
  const count = spread.rounds.length;
  const page = { x: 0, y: 0, width: view.width, height: view.height };
  const { rings, legend } = kit.board.bands(page, { rings: 14, legend: 1 });
  const columns = Math.ceil(Math.sqrt((count * rings.width) / rings.height) - 0.3);
  const width = rings.width / columns;
  const height = rings.height / Math.ceil(count / columns);
  return [
    spread.rounds.map((_, second) => {
      const area = { x: (second % columns) * width, y: Math.floor(second / columns) * height, width, height };
      const opacity = kit.phase(view.progress, (second - 1) / count, second / count);
      return kit.group(drawRing(spread, second, area, size), { opacity });
    }),
    kit.text(
      { x: legend.width / 2, y: legend.y + legend.height / 2 },
      kit.rich`A line joins a node that ${kit.blue("knew")} to one that ${kit.orange("just heard")}.`,
      { size, align: "middle" },
    ),
  ];
}

const describe = ({ nodes, rounds }: Spread): string =>
  `In this run, the news reaches all ${nodes} nodes in ${kit.formatCount(rounds.length - 1, "second")}.`;

export const gossipPicture = kit.definePicture<Settings, Spread>({
  isFluid: true,
  motion: { opening: 2500 },
  compute: (settings, seed) => ({ ...settings, rounds: [[], ...gossip(settings, kit.seededChoose(seed))] }),
  headline: (spread) => kit.rich`${describe(spread)}`,
  draw,
  describe: (spread) => `One node is told of a change to the ring. ${describe(spread)}`,
  table: (spread) => ({
    columns: ["Seconds", "Nodes that know"],
    rows: spread.rounds.map((_, second) => [second, informedAfter(spread, second).size]),
  }),
});
