// A photo that the reader drags through its first year, above the disk space that it takes in hot and in warm storage.
import { asPixels, moonPhoto } from "../../protocols/f4/photos";
import * as kit from "../chart-kit";
import { ageWhenLoadBelow, loadAtAge } from "./curves";
import { limitOf } from "./one-volume";
import type { Settings } from "./settings";

/** A move is the digit of one of these. The onward button visits those with a `label`. */
const ages = [
  { days: 1, name: "a day", tick: true },
  { days: 2, name: "two days" },
  { days: 4, name: "four days" },
  { days: 7, name: "a week", tick: true, label: "Skip to one week" },
  { days: 14, name: "two weeks" },
  { days: 30, name: "a month", tick: true, label: "Skip to one month" },
  { days: 60, name: "two months" },
  { days: 90, name: "3 months", tick: true, label: "Skip to three months" },
  { days: 180, name: "six months" },
  { days: 365, name: "a year", tick: true },
] as const satisfies readonly Age[];

interface Age {
  readonly days: number;
  readonly name: string;
  readonly tick?: true;
  readonly label?: string;
}

interface Cooling {
  readonly age: Age;
  /** Whether the reader has taken the photo as far as warm storage. */
  readonly hasCooled: boolean;
}
type View = kit.PictureView<Cooling>;

const limit = limitOf("warm");
const loadOf = (days: number): number => loadAtAge("photo", days);
const isWarm = (days: number): boolean => loadOf(days) <= limit;
const readsAt = (days: number): string => kit.formatNumber(Number(loadOf(days).toPrecision(2)));

const uses = {
  photos: { fill: "blue", legend: "1 GB of photos" },
  repairs: { fill: "purple", legend: "for repairs" },
  backup: { fill: "teal", legend: "shared backup elsewhere" },
} as const;
type Row = readonly (readonly [use: keyof typeof uses, gigabytes: number])[];

/** §5.1 and §5.4: three copies on RAID-6, against one stripe and half of an XOR stripe. */
const photoGigabytes = 10;
const copy: Row = [
  ["photos", photoGigabytes],
  ["repairs", 2],
];
const stores = {
  hot: { title: "Hot storage", how: "three whole copies", hue: "orange", rows: [copy, copy, copy] },
  warm: {
    title: "Warm storage: f4",
    how: "one copy, and ways to rebuild it",
    hue: "blue",
    rows: [
      [
        ["photos", photoGigabytes],
        ["repairs", 4],
      ],
      [["backup", (photoGigabytes + 4) / 2]],
    ],
  },
} as const;
type Tier = keyof typeof stores;

const gigabytesIn = (tier: Tier): number =>
  kit.sum(stores[tier].rows.flatMap((row: Row) => row.map(([, size]) => size)));
const factorOf = (tier: Tier): string => (gigabytesIn(tier) / photoGigabytes).toFixed(1);

/** Draws the photo with the middle of its lower edge at a point. At a scale of 1, it is 96 pixels wide. */
function drawPhoto({ x, y }: kit.Point, scale: number): kit.Marks {
  const width = 96 * scale;
  const height = 79 * scale;
  return kit.propMarks(kit.board.photo("photo", { of: asPixels(moonPhoto()) }), {
    x: x - width / 2,
    y: y - height,
    width,
    height,
  });
}

function drawCurve({ age }: Cooling, days: number, box: kit.Box, view: View): kit.Marks {
  const { small, large } = kit.fontSizes(view);
  const scale = kit.clamp((box.height - 110) / 160, 0.5, kit.isNarrow(view) ? 0.8 : 1.05);
  const left = Math.max(3.5 * small, 49 * scale);
  const right = box.width - 50 * scale;
  const base = box.height - 32;
  const toX = kit.linearScale(0, Math.log(365), left, right);
  const toY = kit.linearScale(Math.log(2), Math.log(loadOf(1)), base, 34 + 79 * scale);
  const pointAt = (day: number): kit.Point => ({ x: toX(Math.log(day)), y: toY(Math.log(loadOf(day))) });
  const turn = ageWhenLoadBelow("photo", limit);
  const stretch = (from: number, to: number, hue: "orange" | "blue"): kit.Marks => {
    const points = [from, ...ages.map((one) => one.days).filter((day) => day > from && day < to), to].map(pointAt);
    const floor = [to, from].map((day) => ({ x: pointAt(day).x, y: base }));
    return [
      kit.polygon([...points, ...floor], { fill: kit.pale(hue, 0.2) }),
      kit.polyline(points, { stroke: hue, weight: 3 }),
    ];
  };
  const here = pointAt(days);
  const ceiling = toY(Math.log(limit));
  const hue = isWarm(days) ? "blue" : "orange";
  const muted = { size: small, colour: "muted" } as const;
  const strong = { size: large, bold: true, halo: true, colour: hue } as const;
  const side = here.x > box.width / 2 ? -1 : 1;
  const reads = `${isWarm(age.days) ? "warm" : "hot"}: about ${readsAt(age.days)}`;
  const stops = ages.map(({ days: value, name }, at) => ({ value, x: pointAt(value).x, text: name, move: String(at) }));
  const ticks = ages.flatMap((one: Age) =>
    one.tick ? [[kit.text({ x: pointAt(one.days).x, y: base + 23 }, one.name, { ...muted, align: "middle" })]] : [],
  );
  return [
    kit.text({ x: 0, y: 8 }, "Peak reads a second, per terabyte of photos (log scales)", muted),
    [10, 100, 1000].map((load) =>
      kit.text({ x: left - 10, y: toY(Math.log(load)) }, kit.formatNumber(load), { ...muted, align: "end" }),
    ),
    // The way ahead stops short of the limit, so that it does not give the answer away.
    kit.polyline(
      ages.filter((one) => !isWarm(one.days)).map((one) => pointAt(one.days)),
      { stroke: kit.pale("orange", 0.6), weight: 2.5, dash: [2, 6] },
    ),
    stretch(1, Math.min(days, turn), "orange"),
    days > turn && stretch(turn, days, "blue"),
    kit.line({ x: left, y: ceiling }, { x: right, y: ceiling }, { stroke: "ink", weight: 1.5, dash: [6, 4] }),
    kit.text({ x: left + 8, y: ceiling + small }, `${limit}: the most that f4’s disks can serve`, { size: small }),
    kit.line({ x: here.x, y: here.y - 14 }, { x: here.x, y: base }, { stroke: hue, weight: 2 }),
    kit.circle(here, 5, { fill: hue }),
    drawPhoto({ x: here.x, y: here.y - 14 }, scale),
    kit.text({ x: here.x + side * (48 * scale + 10), y: here.y - 14 - 50 * scale }, reads, {
      ...strong,
      align: side < 0 ? "end" : "start",
    }),
    kit.labelsThatFit(ticks.toReversed(), box),
    kit.slider(
      { ...box, y: 20, height: box.height - 20 },
      { label: "Age of the photo", stops, value: age.days, track: base },
    ),
  ];
}

function drawStore(tier: Tier, box: kit.Box, isHome: boolean, isKnown: boolean, view: View): kit.Marks {
  const { title, how, hue, rows } = stores[tier];
  const { small, large } = kit.fontSizes(view);
  const isTight = view.width < 700;
  const padding = isTight ? 9 : 18;
  const x = box.x + padding;
  const end = box.x + box.width - padding;
  const columns = kit.sum(rows[0].map(([, size]) => size));
  const top = box.y + (isTight ? 58 : 72);
  const pitch = Math.min((end - x) / columns, (box.y + box.height - 34 - top) / 3);
  const rowPitch = Math.min(pitch * 1.3, (box.y + box.height - 34 - top) / 3);
  const square = (row: number, column: number, style: kit.MarkStyle): kit.Marks =>
    kit.rect(
      { x: x + column * pitch, y: top + row * rowPitch, width: pitch * 0.85, height: pitch * 0.85 },
      { ...style, radius: 2 },
    );
  const saved = gigabytesIn("hot") - gigabytesIn(tier);
  const factor = isKnown ? `${factorOf(tier)}×` : "?";
  const total = `${gigabytesIn(tier)} GB ${isTight ? "for" : "of disk for"} ${photoGigabytes} GB${isTight ? "" : " of photos"}`;
  return [
    kit.rect(box, {
      fill: kit.pale(hue, isHome ? 0.1 : 0.03),
      stroke: isHome ? hue : kit.pale(hue, 0.4),
      weight: isHome ? 2.5 : 1,
      radius: 10,
    }),
    kit.text({ x, y: box.y + (isTight ? 16 : 26) }, title, { size: isTight ? large : 19, bold: true, colour: hue }),
    isTight
      ? kit.text({ x, y: box.y + 40 }, factor, { size: 22, bold: true, colour: hue })
      : [
          kit.text({ x, y: box.y + 49 }, how, { size: small }),
          kit.text({ x: end, y: box.y + 36 }, factor, { size: 36, bold: true, colour: hue, align: "end" }),
        ],
    isKnown && [
      rows.map((row: Row, at) =>
        row
          .flatMap(([use, size]) => Array.from({ length: size }, () => uses[use].fill))
          .map((fill, column) => square(at, column, { fill: isHome ? fill : kit.pale(fill, 0.55) })),
      ),
      Array.from({ length: saved }, (_, at) => gigabytesIn(tier) + at).map((at) =>
        square(Math.floor(at / columns), at % columns, { stroke: "muted", dash: [2, 3] }),
      ),
      saved > 0 &&
        kit.text({ x: end, y: top + 2 * rowPitch + pitch * 0.45 }, isTight ? `−${saved} GB` : `${saved} GB saved`, {
          size: isTight ? small : large,
          bold: true,
          colour: hue,
          align: "end",
        }),
      kit.text({ x, y: box.y + box.height - 18 }, total, { size: small + 1, bold: true, colour: "bright" }),
    ],
  ];
}

function draw(data: Cooling, view: View): kit.Marks {
  const { width, height } = view;
  const { small } = kit.fontSizes(view);
  const from = Math.log(view.previous?.age.days ?? data.age.days);
  const days = Math.exp(kit.lerp(from, Math.log(data.age.days), kit.phase(view.progress, 0, 1)));
  const curve = { x: 0, y: 0, width, height: height * 0.54 };
  const panel = { y: curve.height + 12, height: height - curve.height - 44 };
  const gap = kit.isNarrow(view) ? 18 : 40;
  const hot = { ...panel, x: 2, width: (width - gap) * 0.46 };
  const warm = { ...panel, x: hot.width + gap, width: width - hot.width - gap - 2 };
  const legend = Object.values(uses).slice(0, data.hasCooled ? 3 : 2);
  return [
    drawCurve(data, days, curve, view),
    drawStore("hot", hot, !isWarm(days), true, view),
    kit.path(`M${hot.width + 7} ${panel.y + panel.height / 2}h${gap - 13}m-5 -5l5 5l-5 5`, {
      stroke: isWarm(days) ? "bright" : "faint",
      weight: 2,
    }),
    drawStore("warm", warm, isWarm(days), data.hasCooled, view),
    legend.map(({ fill, legend: words }, at) => {
      const x = ([0, 8.7, 15.1][at] ?? 0) * (kit.isNarrow(view) ? 11.5 : 17);
      return [
        kit.rect({ x, y: height - 17, width: 10, height: 10 }, { fill, radius: 2 }),
        kit.text({ x: x + 13, y: height - 12 }, words, { size: small }),
      ];
    }),
  ];
}

const headline = ({ age: { days, name } }: Cooling): kit.Headline =>
  isWarm(days)
    ? kit.rich`Once a photo has cooled, it takes ${kit.blue(`${factorOf("warm")} times`)} its size on disk instead of ${kit.orange(factorOf("hot"))}.`
    : kit.rich`At ${name} old, photos would overload a disk ${kit.orange(`${kit.formatNumber(Number((loadOf(days) / limit).toPrecision(2)))} times`)} over, if it held nothing else.`;

export const coolingPicture = kit.definePicture<Settings, Cooling>({
  ignoresSettings: true,
  motion: { change: 500 },
  compute(_, __, { text: moves }) {
    const visited = moves.split("").map((move): Age => ages[Number(move)] ?? ages[0]);
    return { age: visited.at(-1) ?? ages[0], hasCooled: visited.some(({ days }) => isWarm(days)) };
  },
  next({ age, hasCooled }) {
    const at = ages.findIndex((one: Age) => one.days > age.days && one.label !== undefined);
    const { label }: Partial<Age> = ages[at] ?? {};
    return hasCooled || label === undefined ? undefined : { label, move: String(at) };
  },
  headline,
  draw,
  describe: ({ age: { days, name } }) => {
    const tier = isWarm(days) ? "warm" : "hot";
    return `At ${name} old, a terabyte of photos gets about ${readsAt(days)} reads a second, and f4 can serve ${limit}. The photo is in ${tier} storage, where ${photoGigabytes} GB take ${gigabytesIn(tier)} GB of disk.`;
  },
  table: () => ({
    columns: ["Age", "Reads per second per TB (from Figure 4)", "Storage"],
    rows: ages.map(({ days, name }) => [name, readsAt(days), isWarm(days) ? "warm" : "hot"]),
  }),
});
