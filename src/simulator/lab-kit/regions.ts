// Round-trip times between fifteen regions of one cloud: the means that Benjamin Bengfort measured in March 2018 and
// published with “Anti-Entropy Bandits” (github.com/bbengfort/anti-entropy-bandits, fixtures/latency.csv, MIT licence).
import type { RegionalLatency } from "#simulator/kernel/latency";
import type { NodeId } from "#simulator/kernel/protocol";

interface Region {
  readonly name: string;
  readonly continent: "North America" | "South America" | "Europe" | "Asia" | "Australia";
  /** The coordinates of the nearest city in degrees, with north and east positive. */
  readonly latitude: number;
  readonly longitude: number;
}

const region = (name: string, continent: Region["continent"], latitude: number, longitude: number): Region => ({
  name,
  continent,
  latitude,
  longitude,
});

export const cloudRegions: readonly Region[] = [
  region("Oregon", "North America", 45.8, -119.7),
  region("California", "North America", 37.4, -122),
  region("Ohio", "North America", 40, -83),
  region("Virginia", "North America", 39, -77.5),
  region("Canada", "North America", 45.5, -73.6),
  region("São Paulo", "South America", -23.5, -46.6),
  region("Ireland", "Europe", 53.3, -6.3),
  region("London", "Europe", 51.5, -0.1),
  region("Paris", "Europe", 48.9, 2.4),
  region("Frankfurt", "Europe", 50.1, 8.7),
  region("Mumbai", "Asia", 19.1, 72.9),
  region("Singapore", "Asia", 1.4, 103.8),
  region("Seoul", "Asia", 37.6, 127),
  region("Tokyo", "Asia", 35.7, 139.7),
  region("Sydney", "Australia", -33.9, 151.2),
];

/** Round-trip times in milliseconds from row to column, in the order of `cloudRegions`. The matrix is not symmetric. */
const roundTripTable = `
  2.2  24  68  72  62 167 141 138 142 166 212 131 122  99 166
   27 3.1  53  54  72 156 134 139 145 149 229 151 125  94 152
   63  54 3.2  18  26 131  84  86  83 105 193 212 172 166 200
   69  64  20 1.8  19 123  69  72  73  95 191 214 191 160 194
   64  74  26  22 1.0 119  76  85  87 106 191 187 180 156 218
  180 187 129  95 105 1.6 178 170 202 199 270 281 253 206 297
  144 133  84  63  74 158 1.5  19  25  30 117 150 210 182 285
  153 130  85  67  86 170  18 1.4  16  21 114 133 232 208 286
  148 133  93  73  89 171  21  15 3.5  22 105 129 235 208 287
  163 151  97  81  98 183  28  23  19 2.1 110 137 232 187 298
  198 228 184 166 186 251 113 102 102  96 3.6  63 142 108 234
  151 153 233 218 204 318 179 157 148 162  58 1.8 103  72 179
  127 134 171 181 165 252 212 248 253 236 139 104 2.3  33 142
  104 108 132 168 143 230 197 230 224 217 108  74  35 2.0 114
  150 142 172 195 196 265 240 266 272 245 211 185 129 101 2.0`;

/** `roundTrips[from][to]` in milliseconds, indexed like `cloudRegions`. */
export const roundTripsMs: readonly (readonly number[])[] = roundTripTable
  .trim()
  .split("\n")
  .map((row) => row.trim().split(/\s+/).map(Number));

/** Returns half the round-trip time, in milliseconds. */
function oneWayMs(from: string, to: string): number {
  const [row, column] = [from, to].map((site) => cloudRegions.findIndex(({ name }) => name === site));
  return (roundTripsMs[row ?? -1]?.[column ?? -1] ?? 0) / 2;
}

/** Returns a constant latency model for nodes in the given regions. */
export function regionalLatency(regionOfNode: Readonly<Record<NodeId, string>>): RegionalLatency {
  const regions = [...new Set(Object.values(regionOfNode))];
  return {
    kind: "regions",
    sigma: 0,
    home: regionOfNode,
    between: Object.fromEntries(
      regions.map((from) => [from, Object.fromEntries(regions.map((to) => [to, oneWayMs(from, to)]))]),
    ),
  };
}

/** Returns whether two regions, given as indices into `cloudRegions`, are on different continents. */
export const crossesContinents = (from: number, to: number): boolean =>
  cloudRegions[from]?.continent !== cloudRegions[to]?.continent;
