// f4's Figure 4, redrawn with a probe on one curve. Below it are the disks that the probed load would keep busy.
import * as kit from "../chart-kit";
import { ageWhenLoadBelow, blobTypes, loadAtAge } from "./curves";

export const probedTypes = { photo: "Photo", profile: "Profile Photo" } as const;
type ProbedType = keyof typeof probedTypes;
const looks = {
  photo: { hue: "green", plural: "photos", labelDay: 2.2 },
  profile: { hue: "purple", plural: "profile photos", labelDay: 22 },
} as const;

export interface LoadSettings {
  readonly type: ProbedType;
  readonly days: number;
  readonly terabytes: number;
  /** §5.6: how many of the disk's terabytes hold year-old BLOBs of the same type instead. */
  readonly older: number;
}

/** §3: the reads per second that a disk serves with acceptable latency. */
const DISK_IOPS = 80;
export const DAYS_MAX = 365;
const DAYS_PER_MONTH = 30;
const LOAD_MAX = 5000;
const DISKS_HEIGHT = 76;

const ageNames = new Map([
  [1, "one day"],
  [2, "two days"],
  [4, "four days"],
  [7, "one week"],
  [14, "two weeks"],
  [30, "one month"],
  [60, "two months"],
  [90, "three months"],
  [120, "four months"],
  [180, "six months"],
  [240, "eight months"],
  [DAYS_MAX, "one year"],
]);
const ageTicks = [
  [1, "Day"],
  [7, "Week"],
  [30, "Month"],
  [90, "3 months"],
  [DAYS_MAX, "Year"],
] as const;

const ageName = (days: number): string => ageNames.get(days) ?? kit.formatCount(days, "day");
const twoDigits = (value: number): number => Number(value.toPrecision(2));
const format = (value: number): string => (Math.round(value * 10) / 10).toLocaleString("en-GB");

/** Returns the IOPS per terabyte at which a full disk reaches its limit. */
export const limitOfDisk = ({ terabytes }: LoadSettings): number => DISK_IOPS / terabytes;
/** The curves are read off a small chart, so they are good for two digits. */
export const probedLoad = ({ type, days }: LoadSettings): number => twoDigits(loadAtAge(type, days));
const yearOldLoad = (settings: LoadSettings): number => probedLoad({ ...settings, days: DAYS_MAX });
/** Returns the reads per second that a full disk attracts. */
const diskLoad = (settings: LoadSettings): number =>
  probedLoad(settings) * (settings.terabytes - settings.older) + yearOldLoad(settings) * settings.older;
export const disksNeeded = (settings: LoadSettings): number => diskLoad(settings) / DISK_IOPS;
/** Returns the age in months at which the probed curve crosses the limit. */
export const monthsToCool = (settings: LoadSettings): number =>
  ageWhenLoadBelow(settings.type, limitOfDisk(settings)) / DAYS_PER_MONTH;

function drawChart(settings: LoadSettings, { width, height }: kit.Size): kit.Marks {
  const { type, days } = settings;
  const plot = { x: 42, y: 24, width: width - 76, height: height - 48 };
  const right = plot.x + plot.width;
  const bottom = plot.y + plot.height;
  const xScale = kit.linearScale(0, Math.log(DAYS_MAX), plot.x + 14, right - 10);
  const yScale = kit.linearScale(0, Math.log(LOAD_MAX), bottom, plot.y);
  const toX = (day: number): number => xScale(Math.log(day));
  const toY = (load: number): number => yScale(Math.log(load));
  const pointOf = (of: (typeof blobTypes)[number], day: number): kit.Point => ({
    x: toX(day),
    y: toY(loadAtAge(of, day)),
  });
  const curve = (of: (typeof blobTypes)[number], style: kit.MarkStyle): kit.Marks => {
    const last = Math.min(DAYS_MAX, ageWhenLoadBelow(of, 1));
    const ages = [...[...ageNames.keys()].filter((day) => day < last), last];
    return kit.polyline(
      ages.map((day) => pointOf(of, day)),
      style,
    );
  };
  const limit = limitOfDisk(settings);
  const ceiling = toY(limit);
  const probe = pointOf(type, days);
  const months = monthsToCool(settings);
  const crossing = { x: toX(months * DAYS_PER_MONTH), y: ceiling };
  const { hue } = looks[type];
  const muted = { size: 13, colour: "muted" } as const;
  const bold = { size: 14, bold: true, halo: true } as const;
  const stops = [...new Set([...ageNames.keys(), days])]
    .toSorted((a, b) => a - b)
    .map((value) => ({ value, x: toX(value), text: ageName(value) }));
  const crossingName = (dx: number, dy: number): kit.TextMark =>
    kit.text({ x: crossing.x + dx, y: ceiling + dy }, kit.formatCount(Math.round(months), "month"), {
      ...bold,
      size: 13,
      colour: hue,
      align: "end",
    });
  return [
    kit.text({ x: 0, y: 8 }, "Reads a second per TB, near the peak (log scales)", muted),
    kit.rect({ ...plot, y: ceiling, height: bottom - ceiling }, { fill: kit.pale("blue", 0.13) }),
    [1, 10, 100, 1000].map((load) => [
      kit.line({ x: plot.x, y: toY(load) }, { x: right, y: toY(load) }, { stroke: "faint" }),
      kit.text({ x: plot.x - 6, y: toY(load) }, format(load), { ...muted, align: "end" }),
    ]),
    ageTicks.map(([day]) => kit.line({ x: toX(day), y: plot.y }, { x: toX(day), y: bottom + 4 }, { stroke: "faint" })),
    kit.labelsThatFit(
      ageTicks.map(([day, name]) => [kit.text({ x: toX(day), y: bottom + 13 }, name, { size: 13, align: "middle" })]),
      { x: 0, y: 0, width, height },
    ),
    blobTypes.map((of) => !(of in probedTypes) && curve(of, { stroke: "grey", weight: 1.5 })),
    (["profile", "photo"] as const).map((of) => {
      const { x, y } = pointOf(of, looks[of].labelDay);
      return [
        curve(of, { stroke: looks[of].hue, weight: of === type ? 3 : 2 }),
        kit.text({ x: x + 6, y: y - 12 }, probedTypes[of], { ...bold, colour: looks[of].hue }),
      ];
    }),
    kit.line({ x: plot.x, y: ceiling }, { x: right, y: ceiling }, { stroke: "ink", weight: 2, dash: [5, 5] }),
    kit.labelledBar({ x: right + 2, y: ceiling - 10, width: 31, height: 20 }, "blue", [format(limit)], 13),
    kit.polyline([{ x: plot.x, y: probe.y }, probe, { x: probe.x, y: bottom }], { stroke: "orange", weight: 1.5 }),
    crossing.x <= right && kit.circle(crossing, 5, { fill: "paper", stroke: hue, weight: 2.5 }),
    kit.labelsThatFit(
      [
        [kit.text({ x: right - 6, y: plot.y + 10 }, "Too hot for f4", { ...bold, colour: "orange", align: "end" })],
        [kit.text({ x: right - 6, y: bottom - 11 }, "Fits f4", { ...bold, colour: "blue", align: "end" })],
        crossing.x <= right ? [crossingName(-6, 14), crossingName(-6, 26), crossingName(26, 30)] : [],
        [kit.text({ x: plot.x + 6, y: bottom - 11 }, "other types", { ...muted, halo: true })],
      ],
      plot,
      [
        { x: probe.x - 34, y: probe.y - 13, width: 68, height: 26 },
        { ...probe, width: 1, height: bottom - probe.y },
      ],
    ),
    settings.older > 0 && kit.circle(pointOf(type, DAYS_MAX), 6, { fill: "orange" }),
    kit.circle(probe, 6, { fill: "orange" }),
    kit.slider(plot, {
      label: "Age",
      parameter: "days",
      stops,
      value: days,
      track: probe.y,
      grip: format(probedLoad(settings)),
    }),
  ];
}

/** Draws a hard disk that is filled up to `share`. Only the first is real; the others are the shortfall. */
function drawDisk({ x, y }: kit.Point, share: number, isReal: boolean): kit.Marks {
  const hue = isReal ? "blue" : "orange";
  const centre = { x: x + 15, y: y + 16 };
  return [
    kit.rect({ x, y: y + 40 * (1 - share), width: 30, height: 40 * share }, { fill: kit.pale(hue, 0.32), radius: 4 }),
    kit.rect(
      { x, y, width: 30, height: 40 },
      { stroke: hue, weight: 1.5, radius: 4, ...(!isReal && { dash: [3, 3] }) },
    ),
    kit.circle(centre, 10, { fill: "paper", stroke: hue }),
    kit.circle(centre, 2, { fill: hue }),
    kit.line({ x: x + 6, y: y + 34 }, { x: x + 12, y: y + 22 }, { stroke: hue, weight: 2 }),
  ];
}

function drawDisks(settings: LoadSettings, box: kit.Box): kit.Marks {
  const load = probedLoad(settings);
  const disks = disksNeeded(settings);
  const { terabytes, older } = settings;
  const left = older > 0 ? 240 : 196;
  const pitch = 34;
  const room = Math.floor((box.width - left - 6) / pitch);
  const count = Math.ceil(disks);
  const shown = count > room ? room - 1 : count;
  const middle = box.y + box.height / 2;
  const factor = kit.styled(format(load), { colour: looks[settings.type].hue });
  const terms = older > 0 ? `${terabytes - older} + ${format(yearOldLoad(settings))} × ${older} TB` : `${terabytes} TB`;
  const sum = kit.rich`${factor} × ${terms} = ${format(diskLoad(settings))}`;
  return [
    kit.rect(box, { fill: kit.pale("grey", 0.18), radius: 8 }),
    kit.text({ x: 10, y: middle - 22 }, "Reads a second on a full disk", { size: 13, colour: "muted" }),
    kit.text({ x: 10, y: middle }, sum, { size: 17, bold: true, colour: "bright" }),
    kit.text({ x: 10, y: middle + 22 }, `One disk serves ${DISK_IOPS}`, { size: 13, colour: "blue" }),
    Array.from({ length: shown }, (_, nth) =>
      drawDisk({ x: left + nth * pitch, y: middle - 20 }, Math.min(1, disks - nth), nth === 0),
    ),
    shown < count &&
      kit.text({ x: left + shown * pitch, y: middle }, `+${count - shown}`, { size: 13, bold: true, colour: "orange" }),
  ];
}

function headline(settings: LoadSettings): kit.Headline {
  const { hue, plural } = looks[settings.type];
  const disks = disksNeeded(settings);
  const contents = kit.styled(plural, { colour: hue });
  const subject =
    settings.older > 0
      ? kit.rich`With ${String(settings.older)} TB of them a year old, a full disk of ${contents}`
      : kit.rich`At ${ageName(settings.days)}, a full disk of ${contents}`;
  return disks > 1
    ? kit.rich`${subject} needs ${kit.orange(`${format(twoDigits(disks))} disks’ worth`)} of reads.`
    : kit.rich`${subject} is ${kit.blue("within its limit")}.`;
}

export const loadPicture = kit.definePicture<LoadSettings, LoadSettings>({
  isFluid: true,
  compute: ({ type, days, terabytes, older }) => ({ type, days, terabytes, older }),
  headline,
  draw: (settings, { width, height }) => [
    drawChart(settings, { width, height: height - DISKS_HEIGHT - 4 }),
    drawDisks(settings, { x: 0, y: height - DISKS_HEIGHT, width, height: DISKS_HEIGHT }),
  ],
  describe: (settings) =>
    `At ${ageName(settings.days)}, a terabyte of ${looks[settings.type].plural} draws ${format(probedLoad(settings))} reads a second. A full ${settings.terabytes} TB disk allows ${format(limitOfDisk(settings))}, which they reach after about ${kit.formatCount(Math.round(monthsToCool(settings)), "month")}.`,
  table: (settings) => ({
    columns: ["Age", "Reads a second per TB", "Disks’ worth of reads"],
    rows: [...ageNames].map(([days, name]) => {
      const then = { ...settings, days };
      return [name, format(probedLoad(then)), format(disksNeeded(then))];
    }),
  }),
  watches(settings) {
    const load = probedLoad(settings);
    const fits = disksNeeded(settings) <= 1;
    return {
      sampled: { text: `${format(load)} sampled\nreads` },
      rate: { text: `${format(load)}\nIOPS/TB` },
      limit: { text: `limit: ${format(limitOfDisk(settings))}\nIOPS/TB` },
      fits: kit.verdictWatch(`${format(load)} is\n${fits ? "cool" : "too hot"}`, fits),
    };
  },
});
