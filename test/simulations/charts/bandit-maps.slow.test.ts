// The maps of Session 5 put each region on its own continent, and draw the calls that the run made.
import { describe, expect, it } from "vitest";
import { reachOf } from "#simulations/charts/bandits/map-parts";
import { computeMetrics } from "#simulations/charts/bandits/measures";
import { recordSpread } from "#simulations/charts/bandits/race";
import { alongArc, placeNames, regionMap, route } from "#simulations/charts/bandits/region-map";
import { parameters, regionIndex, type Settings, toExperiment } from "#simulations/charts/bandits/settings";
import { BanditSimulation } from "#simulations/charts/bandits/simulation";
import { cloudRegions } from "#simulator/lab-kit/regions";
import { coastlines, LATITUDE_STRETCH } from "#simulator/views/chart/coastlines";
import { boxesOverlap } from "#simulator/views/draw/geometry";
import { textBox } from "#simulator/views/draw/marks";
import { openPicture } from "./drawn-picture";

const numbersIn = (data: string) => (data.match(/-?[\d.]+/g) ?? []).map(Number);

/** Every point of the coast, in degrees. */
const coast = coastlines.split("z").flatMap((outline) => {
  const steps = numbersIn(outline);
  let x = 0;
  let y = 0;
  return Array.from({ length: steps.length / 2 }, (_, at) => {
    x += steps[2 * at]!;
    y += steps[2 * at + 1]!;
    return { longitude: x / 2, latitude: -y / 2 / LATITUDE_STRETCH };
  });
});

describe("the world map", () => {
  it.each(["Mumbai", "Seoul", "Paris", "Virginia", "Sydney"])("has a coast near %s", (name) => {
    const city = cloudRegions[regionIndex(name)]!;
    const distances = coast.map((each) => Math.hypot(each.longitude - city.longitude, each.latitude - city.latitude));
    expect(Math.min(...distances)).toBeLessThan(3);
  });

  const map = regionMap({ x: 0, y: 0, width: 600, height: 300 });
  const piecesOf = (from: string, to: string) => {
    const mark = route(map, regionIndex(from), regionIndex(to), {});
    return mark.kind === "path" ? mark.d.split("M").length - 1 : 0;
  };

  it("sends a link from California to Tokyo over the Pacific, and one from Virginia to Paris straight across", () => {
    expect(piecesOf("California", "Tokyo")).toBe(2);
    expect(piecesOf("Virginia", "Paris")).toBe(1);
  });
});

describe("the links on the map", () => {
  const defaults = Object.fromEntries(Object.entries(parameters).map(([id, { initial }]) => [id, initial]));
  const settings = { ...defaults, learning: 1 } as Settings;

  it("add up to the shares that the chart measures", () => {
    const experiment = toExperiment(settings);
    const measured = computeMetrics(experiment, new BanditSimulation(experiment, 1).run());
    const drawn = reachOf(recordSpread(settings, 1).links);
    expect(drawn.local).toBeCloseTo(measured.local);
    expect(drawn.crossing).toBeCloseTo(measured.crossing);
  });

  it("lead mostly to Canada at first, as the guide says", () => {
    const canada = regionIndex("Canada");
    const links = recordSpread(settings, 1).practice[0]!.links.filter(({ from, to }) => [from, to].includes(canada));
    expect(links.reduce((total, { share }) => total + share, 0)).toBeGreaterThan(0.5);
  });
});

describe.each([476, 600, 800])("the names on a map %i pixels wide", (width) => {
  it("keep off a thick link across the Atlantic", () => {
    const map = regionMap({ x: 0, y: 0, width, height: width / 2 });
    const link = { from: regionIndex("Canada"), to: regionIndex("Ireland"), weight: 4 };
    const dots = [link.from, link.to].map((region) => ({ region, isFilled: true }));
    const names = placeNames(map, dots, [link]).map(textBox);
    const points = Array.from({ length: 50 }, (_, at) =>
      alongArc(map.centreOf(link.from), map.centreOf(link.to), at / 50),
    );
    expect(names).toHaveLength(2);
    expect(
      points.filter((point) => names.some((name) => boxesOverlap(name, { ...point, width: 1, height: 1 }))),
    ).toEqual([]);
  });

  it.each(["practice", "one-write"])("are all shown in %s", (finding) => {
    const { texts } = openPicture(`bandits/${finding}`, {}, { width });
    expect(cloudRegions.map(({ name }) => name).filter((name) => !texts.includes(name))).toEqual([]);
  });
});

it("says that local calls grow only if they do", () => {
  expect(openPicture("bandits/practice", { strategy: "uniform" }).headline).toMatch(/fall from 5\s% of all calls to 4/);
});

it("gives no result while the race runs", () => {
  const { picture, data } = openPicture("bandits/neighbours");
  expect(picture.interim?.(data, undefined)).toMatch(/Which will finish first\?$/);
});
