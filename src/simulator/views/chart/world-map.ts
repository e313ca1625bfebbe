// Draws a map of the world for a chart.
import { pale } from "../draw/colours";
import type { Box, Point } from "../draw/geometry";
import { group, type Marks, path, rect } from "../draw/marks";
import { coastlines, LATITUDE_STRETCH } from "./coastlines";

/** In degrees, with north and east positive. A map that is centred on the Pacific has an `east` beyond 180. */
export interface MapBounds {
  readonly west: number;
  readonly east: number;
  readonly south: number;
  readonly north: number;
}

export interface WorldMap {
  readonly marks: Marks;
  /** The width of one degree of longitude, in pixels. */
  readonly perDegree: number;
  readonly locate: (place: { readonly latitude: number; readonly longitude: number }) => Point;
}

/** Returns the height at which a map of this width shows exactly `bounds`. */
export const mapHeight = (width: number, { west, east, south, north }: MapBounds): number =>
  (width * LATITUDE_STRETCH * (north - south)) / (east - west);

/** Draws the world in `box`, in an equirectangular projection at the largest scale that shows all of `bounds`. */
export function worldMap(box: Box, { west, east, south, north }: MapBounds): WorldMap {
  const perDegree = Math.min(box.width / (east - west), box.height / (LATITUDE_STRETCH * (north - south)));
  const x = box.x + box.width / 2 - (perDegree * (west + east)) / 2;
  const y = box.y + box.height / 2 + (LATITUDE_STRETCH * perDegree * (south + north)) / 2;
  const land = path(coastlines, { fill: pale("ink", 0.13) });
  const turns = east > 180 ? [0, 360] : [0];
  const copies = turns.map((turn) => group(land, { x: x + turn * perDegree, y, scale: perDegree / 2 }));
  return {
    marks: [rect(box, { fill: pale("blue", 0.05), radius: 6 }), group(copies, { clip: box })],
    perDegree,
    locate: ({ latitude, longitude }) => ({
      x: x + (longitude < west ? longitude + 360 : longitude) * perDegree,
      y: y - LATITUDE_STRETCH * latitude * perDegree,
    }),
  };
}
