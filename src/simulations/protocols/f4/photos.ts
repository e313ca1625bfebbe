// The photos of the guide's story, as real pixels: the moon over a harbour, and the strangers' photos around it. Each
// has one byte for each pixel, so the cipher, the XOR and the erasure code can be applied to it as it is.
import { clamp, memoize, type Pixels } from "../lab-kit";
import { xor } from "./reed-solomon";

/** A photo fills 39,600 bytes, about the 40 KB of the paper's example. */
const width = 220;
const height = 180;

/** Returns a well-mixed 32-bit hash of two integers. */
function hash(a: number, b: number): number {
  let word = Math.imul(a + 1, 0x9e3779b1) ^ Math.imul(b + 1, 0x85ebca6b);
  word = Math.imul(word ^ (word >>> 16), 0x7feb352d);
  word = Math.imul(word ^ (word >>> 15), 0x846ca68b);
  return (word ^ (word >>> 16)) >>> 0;
}

/** The darkest, middle and lightest colour of each ramp of the palette. */
const ramps = {
  night: [0x050924, 0x22357c, 0x9a86c4],
  moon: [0x5a6296, 0xcfcab8, 0xfffdec],
  shadow: [0x02030a, 0x0c1128, 0x20284c],
  sun: [0x8a2a12, 0xff9a2e, 0xfff3b0],
  sky: [0x1f66c4, 0x7dbcf2, 0xeef8ff],
  grass: [0x123d22, 0x4d9b4f, 0xc4e27a],
  red: [0x6b0f24, 0xe8384f, 0xffc9cf],
  sand: [0x4a3426, 0xb98d5a, 0xf6e6c2],
} as const;
type Ramp = keyof typeof ramps;
const rampNames = Object.keys(ramps) as readonly Ramp[];
const shades = 32;

function colourOf(slot: number): number {
  const [dark, middle, light] = ramps[rampNames[Math.floor(slot / shades)] ?? "night"];
  const level = (2 * (slot % shades)) / (shades - 1);
  const from = level < 1 ? dark : middle;
  const to = level < 1 ? middle : light;
  const share = level < 1 ? level : level - 1;
  const channel = (shift: number): number =>
    Math.round(((from >> shift) & 255) * (1 - share) + ((to >> shift) & 255) * share) << shift;
  return channel(16) | channel(8) | channel(0);
}

/** The palette is in no particular order, as in a GIF, so bytes that are close do not stand for similar colours. */
const slots = Array.from({ length: 256 }, (_, slot) => slot).toSorted((a, b) => hash(a, 7) - hash(b, 7));
const palette = slots.map(colourOf);
const byteOfSlot = slots.map((_, slot) => slots.indexOf(slot));

/** A ramp, and a level in it from 0 to 1. */
type Shade = readonly [Ramp, number];
type Scene = (x: number, y: number) => Shade;

/** Returns a scene's bytes, with the grain of a real photo. */
function expose(scene: Scene, seed: number): Uint8Array {
  return Uint8Array.from({ length: width * height }, (_, at) => {
    const [ramp, level] = scene(at % width, Math.floor(at / width));
    const shade = Math.round(1.5 + clamp(level, 0, 1) * (shades - 5)) + (hash(seed, at) % 4) - 1;
    return byteOfSlot[rampNames.indexOf(ramp) * shades + shade] ?? 0;
  });
}

const distance = (x: number, y: number): number => Math.sqrt(x * x + y * y);

/** Returns a smooth wave between -1 and 1 with a period of 1, in arithmetic that every machine rounds alike. */
function wave(turns: number): number {
  const phase = 2 * (turns - Math.floor(turns)) - 1;
  return 4 * phase * (1 - Math.abs(phase));
}

const horizon = 122;
const moonAt = { x: 140, y: 54, radius: 33 };
/** The centre and radius of each dark patch, relative to the centre of the moon. */
const maria = [
  [-12, -11, 12],
  [5, -15, 8],
  [13, -2, 10],
  [-16, 7, 9],
  [1, 17, 5],
] as const;

function nightSky(x: number, y: number): Shade {
  const dx = x - moonAt.x;
  const dy = y - moonAt.y;
  const beyondRim = distance(dx, dy) - moonAt.radius;
  if (beyondRim < 0) {
    const depths = maria.map(([mx, my, radius]) => clamp((radius - distance(dx - mx, dy - my)) / 4, 0, 1));
    return ["moon", 0.97 - 0.4 * Math.max(...depths) - 0.3 * clamp(1 + beyondRim / 2, 0, 1)];
  }
  if (beyondRim > 14 && y < 95 && hash(x, y) % 260 === 0) return ["moon", 0.7];
  return ["night", 0.05 + 0.6 * (y / horizon) * (y / horizon) + 6 / (11 + beyondRim)];
}

/** The lighthouse, the town and a boat, in silhouette. */
function harbour(x: number, y: number): Shade | undefined {
  const fromTower = Math.abs(x - 30);
  if (fromTower < 4 && y >= 50 && y < 58) return ["sun", 0.95];
  if (y >= 43 && y < 50 && fromTower < y - 43) return ["shadow", 0.3];
  if (y >= 58 && y < 106 && fromTower < 4.5 + (y - 58) / 13)
    return Math.floor((y - 58) / 10) % 2 === 0 ? ["moon", 0.35] : ["red", 0.25];
  const ground = 100 + (x * x) / 330;
  if (y >= ground && y < horizon + 4) return ["shadow", 0.25];
  const house = Math.floor(x / 13);
  const roof = 99 + 2 * house - (hash(house, 3) % 9) + Math.abs((x % 13) - 6) * 0.8;
  if (house >= 3 && house <= 6 && y >= roof - 4 && y < horizon + 2) {
    const isWindow = x % 13 > 4 && x % 13 < 8 && y > roof + 4 && y < roof + 9;
    return isWindow ? ["sun", 0.75] : ["shadow", 0.6];
  }
  const isHull = y >= 150 && y < 157 && Math.abs(x - 178) < 22 - (y - 150) * 1.3;
  if (isHull || (x === 178 && y > 104 && y < 150)) return ["shadow", 0.1];
  const sail = x < 178 ? (177 - x) * 2.2 + 106 : (x - 179) * 2.2 + 114;
  return y > sail && y < 148 ? ["moon", x < 178 ? 0.45 : 0.15] : undefined;
}

function nightSea(x: number, y: number): Shade {
  const depth = (y - horizon) / (height - horizon);
  const ripple = wave(y / 4.3 + 0.35 * wave(x / 37 + y / 11));
  const isLit = Math.abs(x - moonAt.x + 5 * wave(y / 7.7)) < (10 + 15 * depth) * (0.45 + 0.65 * ripple);
  return isLit ? ["moon", 0.85 - 0.5 * depth] : ["night", 0.36 - 0.26 * depth + 0.07 * ripple];
}

const moonScene: Scene = (x, y) => harbour(x, y) ?? (y < horizon ? nightSky(x, y) : nightSea(x, y));

/** A thing in front of a landscape, around the origin. */
type Subject = (x: number, y: number) => Shade | undefined;

const balloon: Subject = (x, y) => {
  const reach = y < 12 ? Math.sqrt(Math.max(44 * 44 - (y + 10) * (y + 10), 0)) : 38 - (y - 12) * 0.95;
  if (y < 42 && Math.abs(x) < reach)
    return [Math.floor(3.5 * (x / reach + 1)) % 2 === 0 ? "red" : "sun", 0.55 - x / 170 - y / 400];
  const isRope = y >= 42 && y < 52 && Math.abs(Math.abs(x) - 7) < 1;
  return isRope || (y >= 52 && y < 64 && Math.abs(x) < 9) ? ["sand", 0.2] : undefined;
};

const tree: Subject = (x, y) => {
  if (distance(x, y) < 42 + 4 * wave(x / 23 + y / 31)) return ["grass", 0.3 - x / 220 - y / 260];
  return Math.abs(x) < 7 && y > 0 && y < 78 ? ["sand", 0.1] : undefined;
};

const mountain: Subject = (x, y) => {
  if (y < Math.abs(x) * 1.1 - 40 || y > 70) return undefined;
  return y < 4 * wave(x / 19) - 6 ? ["sky", 1] : ["moon", x < 0 ? 0.15 : 0];
};

const house: Subject = (x, y) => {
  if (y > Math.abs(x) * 0.75 - 32 && y < 12) return ["red", 0.4];
  if (y < 12 || y > 72 || Math.abs(x) > 45) return undefined;
  return Math.abs(x) < 11 && y > 34 ? ["sand", 0.05] : ["sand", 1];
};

const sunset: Subject = (x, y) => (distance(x, y - 34) < 40 && y < 58 ? ["sun", 1] : undefined);

const landscape =
  (subject: Subject, sky: Ramp, ground: Ramp, centre: number): Scene =>
  (x, y) => {
    const hills = 134 + 7 * wave(x / 170 + centre / 50);
    const behind: Shade = y < hills ? [sky, 0.25 + y / 220] : [ground, 0.75 - (y - hills) / 90];
    return subject(x - centre, y - 70) ?? behind;
  };

const strangers: readonly Scene[] = [
  landscape(balloon, "sky", "grass", 104),
  landscape(sunset, "red", "sky", 120),
  landscape(tree, "sky", "grass", 96),
  landscape(mountain, "sun", "grass", 116),
  landscape(house, "sky", "grass", 110),
  landscape(sunset, "sun", "sand", 84),
  landscape(mountain, "sky", "sand", 100),
  landscape(tree, "sun", "sand", 124),
  landscape(house, "red", "sky", 96),
  landscape(tree, "red", "grass", 110),
];

const bytesOfScene = memoize((scene: Scene): Uint8Array => expose(scene, strangers.indexOf(scene)));

export const moonPhoto = (): Uint8Array => bytesOfScene(moonScene);

/** Returns one of the strangers' photos. The first, of a balloon, is the moon's buddy. */
export const strangersPhoto = (nth: number): Uint8Array => bytesOfScene(strangers[nth % strangers.length] ?? moonScene);

/** Encrypts or decrypts a photo, with a pad that is generated from the key. */
export const withCipher = (bytes: Uint8Array, key: number): Uint8Array =>
  xor(
    bytes,
    bytes.map((_, at) => hash(key, at) >>> 8),
  );

/** Views any bytes of a photo's length as a picture. */
export const asPixels = (bytes: Uint8Array, subject?: string): Pixels => ({ width, height, bytes, palette, subject });

const thumbnailStep = 4;

/** Views every fourth pixel of every fourth row. */
export const asThumbnail = memoize((bytes: Uint8Array): Pixels => {
  const size = { width: width / thumbnailStep, height: height / thumbnailStep };
  const sample = (_: unknown, at: number): number =>
    bytes[thumbnailStep * (Math.floor(at / size.width) * width + (at % size.width))] ?? 0;
  return {
    ...size,
    palette,
    bytes: Uint8Array.from({ length: size.width * size.height }, sample),
  };
});
