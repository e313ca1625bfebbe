// The replicas practise, and the links that pay thicken on the map.
import * as kit from "../chart-kit";
import { leavingText, reachBar, reachOf, SLIDER_HEIGHT, stopAt, timeSlider } from "./map-parts";
import { recordSpread, type Spread, type Traffic } from "./race";
import { callMap, labelSize, regionMap, wholeWorld } from "./region-map";
import type { Settings } from "./settings";

type Practice = Pick<Spread, "arrivals" | "practice">;

const clock = (seconds: number): string => `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;

const noTraffic: Traffic = { seconds: 0, links: [] };

const BAR_HEIGHT = 26;

function draw({ arrivals, practice }: Practice, view: kit.PictureView<Practice>): kit.Marks {
  const { width, height } = view;
  const { small } = kit.fontSizes(view);
  const belowHeight = BAR_HEIGHT + SLIDER_HEIGHT + 40;
  const mapHeight = Math.min(height - belowHeight, 1.2 * kit.mapHeight(width, wholeWorld));
  const top = (height - mapHeight - belowHeight) / 2;
  const map = regionMap({ x: 0, y: top, width, height: mapHeight });
  const stop = stopAt(view, practice.length - 1);
  const { seconds, links } = practice[Math.round(stop)] ?? noTraffic;
  const dots = arrivals.map(({ region }) => ({ region, isFilled: true }));
  const key = "Thicker means more calls. Rings are calls within a region.";
  const below = top + mapHeight;
  const track = { left: 8 * small, right: width - 14, top: below + BAR_HEIGHT + 40 };
  const times = practice.map((traffic) => `${traffic.seconds} seconds`);
  return [
    callMap(map, links, dots, practice.at(-1)?.links),
    kit.text({ x: width / 2, y: below + 13 }, key, { size: labelSize(view), colour: "muted", align: "middle" }),
    reachBar({ x: 0, y: below + 28, width, height: BAR_HEIGHT }, links, small),
    kit.text({ x: 0, y: track.top + SLIDER_HEIGHT / 2 }, `Practice ${clock(seconds)}`, { size: small, bold: true }),
    timeSlider("Time spent practising", times, stop, track),
  ];
}

const localShare = (traffic: Traffic = noTraffic): number => Math.round(reachOf(traffic.links).local);

function headline({ practice }: Practice): kit.Headline {
  const first = localShare(practice[0]);
  const last = localShare(practice.at(-1));
  const result = kit.blue(kit.wholePercent(last));
  if (first === last) return kit.rich`Calls within a region stay at ${result} of all calls.`;
  return kit.rich`Calls within a region ${last > first ? "grow" : "fall"} from ${kit.wholePercent(first)} of all calls to ${result}.`;
}

export const practicePicture = kit.definePicture<Settings, Practice>({
  motion: { opening: 7000, change: 4000 },
  compute: (settings, seed) => recordSpread(settings, seed),
  draw,
  headline,
  describe: (data) =>
    `A world map shows who calls whom. ${kit.plainText(headline(data))} At the end, ${leavingText(data.practice.at(-1)?.links ?? [])}.`,
  table: ({ practice }) => ({
    columns: ["Seconds of practice", "Calls within a region (%)", "Within a continent (%)", "Between continents (%)"],
    rows: practice.map(({ seconds, links }) => {
      const { local, near, crossing } = reachOf(links);
      return [seconds, Math.round(local), Math.round(near), Math.round(crossing)];
    }),
  }),
});
