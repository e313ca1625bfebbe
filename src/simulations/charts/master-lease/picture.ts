// Two stopwatches at the moment when B takes over, what each master tells its client, and the lease in true time.
import * as kit from "../chart-kit";
import { lease, type LeaseSettings, masterClockAt, masterStopsAt, speedRange, staleSeconds } from "./lease";

const { bands, columns } = kit.board;

const dialSeconds = 12;
const axisSeconds = 20;
const largest = { width: 620, height: 520 };

const inSeconds = (time: number): string => `${Number(time.toFixed(1))} s`;

/** The sector is the lease, which lasts until the hand has crossed it. */
function drawStopwatch(area: kit.Box, reading: number, limit: number, hue: kit.Hue): kit.Marks {
  const centre = kit.centreOf(area);
  const radius = Math.min(area.width, area.height) / 2 - 8;
  const at = (time: number, reach = 1): kit.Point => {
    const angle = (2 * Math.PI * time) / dialSeconds;
    return { x: centre.x + reach * radius * Math.sin(angle), y: centre.y - reach * radius * Math.cos(angle) };
  };
  const sector = (end: number, share: number): kit.Mark =>
    kit.polygon([centre, ...Array.from({ length: 49 }, (_, nth) => at((end * nth) / 48))], {
      fill: kit.pale(hue, share),
    });
  return [
    kit.path("M-7 -7h14M0 -7v7", { ...at(0), stroke: "ink", weight: 3 }),
    sector(limit, 0.15),
    sector(Math.min(reading, limit), 0.5),
    kit.line(centre, at(limit), { stroke: hue, weight: 2 }),
    kit.circle(centre, radius, { stroke: "ink", weight: 2.5 }),
    Array.from({ length: dialSeconds }, (_, time) => kit.line(at(time, 0.88), at(time), { stroke: "ink" })),
    kit.line(centre, at(reading, 0.82), { stroke: "ink", weight: 3.5 }),
    kit.circle(centre, 4, { fill: "ink" }),
  ];
}

function drawSide(area: kit.Box, master: "A" | "B", speed: number, size: number): kit.Marks {
  const { title, dial, count, client } = bands(area, { title: 1, dial: 5, count: 1, client: 3 }, 4);
  const isStale = staleSeconds(speed) > 0;
  const sides = {
    A: { role: "cut off", hue: "blue", limit: lease.trusted, reading: masterClockAt(lease.granted, speed) },
    B: { role: "new master", hue: "orange", limit: lease.granted, reading: lease.granted },
  } as const;
  const clients = {
    A: { name: "Ann", face: "long hair", text: isStale ? "You hold the lock" : "No answer", wrong: isStale },
    B: { name: "Ben", face: "short hair", text: "You hold the lock" },
  } as const;
  const { role, hue, limit, reading } = sides[master];
  const status = reading < limit ? `${inSeconds(limit - reading)} of ${limit} still to go` : `its ${limit} s are up`;
  return [
    kit.text(kit.centreOf(title), `${master}, ${role}`, { size: size + 2, bold: true, colour: hue, align: "middle" }),
    drawStopwatch(dial, reading, limit, hue),
    kit.text(kit.centreOf(count), status, { size, align: "middle" }),
    kit.propMarks(kit.board.message(master, { ...clients[master], tint: master }), client, { [master]: hue }),
  ];
}

function drawTimeline(area: kit.Box, speed: number, size: number): kit.Marks {
  const { now, old, next, axis } = bands(area, { now: 1, old: 1.5, next: 1.5, axis: 1 }, 4);
  const xOf = kit.linearScale(0, axisSeconds, area.x + 12, area.x + area.width - 16);
  const span = (row: kit.Box, from: number, to: number, fill: kit.Colour, wordings: readonly string[]): kit.Marks =>
    to > from && kit.labelledBar({ ...row, x: xOf(from), width: xOf(to) - xOf(from) }, fill, wordings, size);
  const stop = masterStopsAt(speed);
  const x = xOf(lease.granted);
  return [
    span(old, 0, Math.min(stop, lease.granted), "blue", ["A answers “Ann”"]),
    span(old, lease.granted, stop, "red", [`stale for ${inSeconds(staleSeconds(speed))}`, "stale"]),
    span(next, 0, lease.granted, "muted", ["B must wait"]),
    span(next, lease.granted, axisSeconds, "orange", ["B answers “Ben”"]),
    kit.line({ x, y: old.y - 4 }, { x, y: axis.y }, { stroke: "ink", weight: 2 }),
    kit.text({ x, y: kit.centreOf(now).y }, "now", { size, bold: true, align: "middle" }),
    [0, 5, 10, 15, axisSeconds].map((time) =>
      kit.text({ x: xOf(time), y: kit.centreOf(axis).y }, inSeconds(time), { size, colour: "muted", align: "middle" }),
    ),
  ];
}

function drawHandle(area: kit.Box, speed: number): kit.Marks {
  const { min, max } = speedRange;
  const xOf = kit.linearScale(min, max, area.x + 80, area.x + area.width - 80);
  const speeds = Array.from({ length: max - min + 1 }, (_, nth) => min + nth);
  const { y } = kit.centreOf(area);
  return [
    kit.line({ x: xOf(min), y }, { x: xOf(max), y }, { stroke: "faint", weight: 6 }),
    kit.slider(area, {
      label: "Speed of A's clock",
      parameter: "speed",
      stops: speeds.map((value) => ({ value, x: xOf(value), text: kit.wholePercent(value) })),
      value: speed,
      track: y,
      grip: `A's clock: ${kit.wholePercent(speed)}`,
    }),
  ];
}

const outcomeOf = (speed: number): string =>
  staleSeconds(speed) > 0
    ? `A goes on giving stale answers for ${inSeconds(staleSeconds(speed))} after B takes over.`
    : "A has fallen silent by the time that B takes over.";

const pictureWith = (hasHandle: boolean): kit.StudyPicture<LeaseSettings, unknown> =>
  kit.definePicture<LeaseSettings, LeaseSettings>({
    isFluid: true,
    compute: ({ speed }) => ({ speed }),
    headline: ({ speed }) => kit.rich`${outcomeOf(speed)}`,
    draw({ speed }, view) {
      const size = kit.fontSizes(view).small;
      const width = Math.min(view.width, largest.width);
      const page = { x: (view.width - width) / 2, y: 0, width, height: Math.min(view.height, largest.height) };
      const { masters, timeline, handle } = bands(page, { masters: 7, timeline: 3, handle: 1 }, 8);
      const { left, right } = columns(masters, { left: 1, right: 1 }, 12);
      return [
        drawSide(left, "A", speed, size),
        drawSide(right, "B", speed, size),
        drawTimeline(timeline, speed, size),
        hasHandle && drawHandle(handle, speed),
      ];
    },
    describe: ({ speed }) =>
      `A is cut off, and tells Ann that she holds the lock for ${inSeconds(masterStopsAt(speed))}. ` +
      `B gives it to Ben after ${inSeconds(lease.granted)}.`,
    table: ({ speed }) => ({
      columns: ["Event", "True time"],
      rows: [
        ["A stops answering", inSeconds(masterStopsAt(speed))],
        ["B takes over", inSeconds(lease.granted)],
      ],
    }),
  });

export const clocksPicture = pictureWith(false);
export const draggedClocksPicture = pictureWith(true);
