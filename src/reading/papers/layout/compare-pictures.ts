// Decides whether two renderings show the same picture, although they may be a fraction of a pixel apart.

/** Opaque pixels, row by row, as red, green, blue and alpha. */
export interface Pixels {
  readonly width: number;
  readonly height: number;
  readonly data: ArrayLike<number>;
}

/** How far a blurred pixel may be from all its counterpart's neighbours, out of 255. */
const tolerance = 32;
/** A changed digit in a plot's label alters several times as many pixels. */
const differencesMax = 3;
/** The pixels at the edge, which an offset moves in and out of the picture. */
const edge = 3;

export function isSamePicture(one: Pixels, other: Pixels): boolean {
  if (Math.abs(one.width - other.width) > 1 || Math.abs(one.height - other.height) > 1) return false;
  const width = Math.min(one.width, other.width);
  const height = Math.min(one.height, other.height);
  const neighbours = [-width, 0, width].flatMap((row) => [row - 1, row, row + 1]);
  const isAmong = (value: number, plane: Uint8Array, at: number): boolean =>
    neighbours.some((step) => (plane[at + step] ?? 0) <= value + tolerance) &&
    neighbours.some((step) => (plane[at + step] ?? 0) >= value - tolerance);
  return [0, 1, 2].every((channel) => {
    const first = blurred(one, channel, width, height);
    const second = blurred(other, channel, width, height);
    let differences = 0;
    for (let y = edge; y < height - edge && differences <= differencesMax; y++)
      for (let at = y * width + edge; at < (y + 1) * width - edge; at++) {
        const a = first[at] ?? 0;
        const b = second[at] ?? 0;
        if (Math.abs(a - b) > tolerance && !(isAmong(a, second, at) && isAmong(b, first, at))) differences++;
      }
    return differences <= differencesMax;
  });
}

/** Averages one channel over 3×3 pixels, so that a thin line looks alike whether it covers one row or two. */
function blurred({ data, width: stride }: Pixels, channel: number, width: number, height: number): Uint8Array {
  const plane = new Uint8Array(width * height);
  const across = (at: number): number => (data[at - 4] ?? 0) + (data[at] ?? 0) + (data[at + 4] ?? 0);
  for (let y = 1; y < height - 1; y++)
    for (let x = 1; x < width - 1; x++) {
      const at = 4 * (y * stride + x) + channel;
      plane[y * width + x] = (across(at - 4 * stride) + across(at) + across(at + 4 * stride)) / 9;
    }
  return plane;
}

/** Estimates how many pixels further right and down `other` shows the content of `one`, from their ink's profiles. */
export function estimateOffset(one: Pixels, other: Pixels): { readonly x: number; readonly y: number } {
  const first = profilesOf(one);
  const second = profilesOf(other);
  return { x: bestShift(first.columns, second.columns), y: bestShift(first.rows, second.rows) };
}

function profilesOf({ width, height, data }: Pixels): Record<"columns" | "rows", Float64Array> {
  const columns = new Float64Array(width);
  const rows = new Float64Array(height);
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) {
      const ink = 255 - (data[4 * (y * width + x) + 1] ?? 0);
      columns[x] = (columns[x] ?? 0) + ink;
      rows[y] = (rows[y] ?? 0) + ink;
    }
  return { columns, rows };
}

/** Correlates the profiles' slopes, on which a shift along the other axis has little effect. */
function bestShift(one: Float64Array, other: Float64Array): number {
  const slopes = (profile: Float64Array) => profile.slice(1).map((value, at) => value - (profile[at] ?? 0));
  const first = slopes(one);
  const second = slopes(other);
  const reach = Math.floor(one.length / 3);
  let best = { shift: 0, score: 0 };
  for (let shift = -reach; shift <= reach; shift++) {
    const score = first.reduce((sum, slope, at) => sum + slope * (second[at + shift] ?? 0), 0);
    if (score > best.score) best = { shift, score };
  }
  return best.shift;
}
