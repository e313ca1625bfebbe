// Read and delete rates by object age, read off the figures in f4 (Muralidhar et al., OSDI 2014).

/** Points in ascending order of day, interpolated and extrapolated on log-log axes. */
type Curve = readonly (readonly [day: number, value: number])[];

function interpolate(curve: Curve, day: number): number {
  const next = curve.findIndex(([later]) => later >= day);
  const index = next < 0 ? curve.length - 1 : Math.max(next, 1);
  const [x0, y0] = curve[index - 1] ?? [1, 1];
  const [x1, y1] = curve[index] ?? [1, 1];
  return y0 * (day / x0) ** (Math.log(y1 / y0) / Math.log(x1 / x0));
}

/** §3, Figure 4: 99th-percentile reads per second per terabyte, by type. */
const loads = {
  profile: [
    [1, 3550],
    [2, 1515],
    [7, 639],
    [30, 219],
    [90, 62],
    [180, 28],
    [215, 20],
    [365, 12],
  ],
  photo: [
    [1, 1435],
    [2, 274],
    [7, 92],
    [30, 39],
    [90, 19],
    [180, 11],
    [365, 5.2],
  ],
  hd: [
    [1, 80],
    [2, 21],
    [7, 4.3],
    [30, 1.5],
  ],
  mobile: [
    [1, 154],
    [2, 26],
    [7, 9.1],
    [30, 2.8],
    [90, 1],
  ],
  message: [
    [1, 67],
    [2, 5.1],
    [7, 1.6],
  ],
  group: [
    [1, 30],
    [2, 4.7],
    [7, 1.3],
  ],
} as const satisfies Readonly<Record<string, Curve>>;
export type BlobType = keyof typeof loads;
export const blobTypes = Object.keys(loads) as readonly BlobType[];

export const loadAtAge = (type: BlobType, day: number): number => interpolate(loads[type], day);

/** Returns the age in days from which a type's load stays below `limit` reads per second per terabyte. */
export function ageWhenLoadBelow(type: BlobType, limit: number): number {
  let low = 0.5;
  let high = 20_000;
  for (let iteration = 0; iteration < 60; iteration++) {
    const middle = Math.sqrt(low * high);
    if (loadAtAge(type, middle) > limit) low = middle;
    else high = middle;
  }
  return high;
}

/** §3, Figure 3: a photo's read rate by age, relative to its first day. */
const photoReads: Curve = [
  [1, 1],
  [2, 0.19],
  [7, 0.064],
  [30, 0.027],
  [90, 0.013],
  [365, 0.0038],
];
/** §6.2, Figure 11c: the CDF of age at deletion, excluding objects that expire after a day. */
const deletionAgeCdf: Curve = [
  [1, 0.41],
  [7, 0.55],
  [30, 0.66],
  [90, 0.76],
  [180, 0.83],
  [365, 0.93],
];

/** Returns the fraction of deletes that affect objects younger than `days`. */
export const shareOfDeletesYoungerThan = (days: number): number => Math.min(1, interpolate(deletionAgeCdf, days));

const daysPerYear = 365;
/** Facebook has stored photos since 2005, and the paper's traces are from 2014. */
const maxAgeDays = 9 * daysPerYear;

/**
 * Returns the fraction of reads that go to photos younger than `days`, if uploads grow by a factor of `growth` each
 * year. Uses only the curve of Figure 3.
 */
export function shareOfReadsYoungerThan(days: number, growth: number): number {
  let young = 0;
  let all = 0;
  for (let day = 0.5; day < maxAgeDays; day++) {
    const reads = interpolate(photoReads, Math.max(day, 1)) * growth ** (-day / daysPerYear);
    all += reads;
    if (day < days) young += reads;
  }
  return young / all;
}
