// Who calls whom in two worlds that differ in one setting: a map without the change, above the map with it.
import * as kit from "../chart-kit";
import { formatSeconds, leavingText, reachOf } from "./map-parts";
import { type Link, recordSpread, type Spread } from "./race";
import { linkMarks, linkWeight, type RegionMap, regionMap, replicaMarks, route, wholeWorld } from "./region-map";
import { regionIndex, type Settings } from "./settings";

interface World extends Pick<Spread, "arrivals" | "links" | "visibility"> {
  readonly title: string;
}

interface Worlds {
  readonly where: string;
  readonly without: World;
  readonly changed: World;
}

interface Comparison {
  /** The settings that make the change, and those that undo it. */
  readonly change: Partial<Settings>;
  readonly control: Partial<Settings>;
  titles(where: string): readonly [without: string, changed: string];
  /** Returns the figure that goes beside a map's title, in wordings from long to short. */
  figure(world: World, where: string): readonly string[];
  drawLinks(map: RegionMap, links: readonly Link[], where: string): kit.Marks;
  headline(worlds: Worlds): kit.Headline;
}

function twoMaps(comparison: Comparison): kit.StudyPicture<Settings, unknown> {
  const { change, control } = comparison;
  const draw = ({ where, without, changed }: Worlds, view: kit.ChartView): kit.Marks => {
    const { width, height } = view;
    const font = { size: kit.fontSizes(view).small, bold: true };
    const titleHeight = font.size + 10;
    const mapHeight = Math.min(height / 2 - titleHeight - 2, kit.mapHeight(width, wholeWorld));
    const top = height / 2 - mapHeight - titleHeight - 2;
    return [without, changed].map((world, row) => {
      const y = top + row * (mapHeight + titleHeight + 4);
      const map = regionMap({ x: 0, y: y + titleHeight, width, height: mapHeight });
      const room = width - kit.measureText(world.title, font) - 12;
      const figure = kit.firstFitting(comparison.figure(world, where), room, font);
      const replicas = world.arrivals.map(({ region }) => ({ region, isFilled: false }));
      return [
        kit.text({ x: 0, y: y + titleHeight / 2 }, world.title, { ...font, colour: "bright" }),
        kit.text({ x: width, y: y + titleHeight / 2 }, figure, { ...font, colour: "orange", align: "end" }),
        map.marks,
        comparison.drawLinks(map, world.links, where),
        replicaMarks(map, replicas),
      ];
    });
  };
  const rowsOf = ({ where, without, changed }: Worlds) =>
    [without, changed].map((world) => [world.title, comparison.figure(world, where)[0] ?? ""]);
  return kit.definePicture<Settings, Worlds>({
    compute(settings, seed) {
      const world = (title: string, more: Partial<Settings>): World => {
        const { arrivals, links, visibility } = recordSpread({ ...settings, ...more }, seed);
        return { title, arrivals, links, visibility };
      };
      const [without, changed] = comparison.titles(settings.where);
      return { where: settings.where, without: world(without, control), changed: world(changed, change) };
    },
    draw,
    headline: (worlds) => comparison.headline(worlds),
    describe: (worlds) =>
      `Two world maps show who calls whom. ${rowsOf(worlds)
        .map((row) => `${row.join(": ")}.`)
        .join(" ")}`,
    table: (worlds) => ({ columns: ["World", "Calls"], rows: rowsOf(worlds) }),
  });
}

const crossingIn = ({ links }: World): string => kit.wholePercent(reachOf(links).crossing);

export const costPicture = twoMaps({
  change: { reward: "money" },
  control: { reward: "authors" },
  titles: () => ["The authors’ reward", "Crossings earn less"],
  figure: (world) => [leavingText(world.links), `${crossingIn(world)} of calls leave`],
  drawLinks: linkMarks,
  headline({ without, changed }) {
    const before = formatSeconds(without.visibility);
    const after = formatSeconds(changed.visibility);
    return kit.rich`In this run, ${kit.orange(crossingIn(changed))} of calls leave their continent instead of ${kit.orange(crossingIn(without))}. A write spreads in ${after} ${before === after ? "either way" : `instead of ${before}`}.`;
  },
});

/** Returns whether a link joins the named region to another. */
const isSpoke = ({ from, to }: Link, where: string): boolean => from !== to && [from, to].includes(regionIndex(where));

const spokeShare = ({ links }: World, where: string): string =>
  kit.wholePercent(100 * kit.sum(links.filter((link) => isSpoke(link, where)).map(({ share }) => share)));

export const hubPicture = twoMaps({
  change: { incident: "busy" },
  control: { incident: "none" },
  titles: (where) => ["Equally busy regions", `Only ${where} is busy`],
  figure: (world, where) => [
    `${spokeShare(world, where)} of calls are to or from ${where}`,
    `${spokeShare(world, where)} with ${where}`,
    spokeShare(world, where),
  ],
  drawLinks(map, links, where) {
    const draw = (some: readonly Link[], stroke: kit.Colour): kit.Marks =>
      some.map(({ from, to, share }) => route(map, from, to, { stroke, weight: linkWeight(map, share) }));
    const others = links.filter((link) => link.from !== link.to && !isSpoke(link, where));
    const spokes = links.filter((link) => isSpoke(link, where));
    return kit.group([draw(others, kit.pale("ink", 0.2)), draw(spokes, "orange")], { clip: map.box });
  },
  headline: ({ where, without, changed }) =>
    kit.rich`In this run, ${where}’s links carry ${kit.orange(spokeShare(changed, where))} of all calls when it alone is busy, and ${kit.orange(spokeShare(without, where))} when all regions are.`,
});
