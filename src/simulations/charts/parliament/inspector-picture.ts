// A change of cheese inspector (§3.3.3) in the worst case: the old one's clock is slow, and the new one's is fast.
import * as kit from "../chart-kit";
import type { Settings } from "./settings";

type Margins = Pick<Settings, "early" | "late">;

/** Times are in minutes after 8:00. */
const handover = 30;
const clockError = 15;
const marginMax = 20;

const stopsAt = (early: number): number => handover - early + clockError;
const startsAt = (late: number): number => handover + late - clockError;
export const overlapMinutes = ({ early, late }: Margins): number => Math.max(stopsAt(early) - startsAt(late), 0);

const timeText = (minutes: number): string => `${8 + Math.floor(minutes / 60)}:${`${minutes % 60}`.padStart(2, "0")}`;

function draw(margins: Margins, view: kit.Size): kit.Marks {
  const width = Math.min(view.width, 560);
  const height = Math.min(view.height, 300);
  const page = { x: (view.width - width) / 2, y: (view.height - height) / 2, width, height };
  const { axis, old, both, next } = kit.board.bands(page, { axis: 1.2, old: 3, both: 1, next: 3 }, 4);
  const xOf = kit.linearScale(0, 60, page.x + 20, page.x + width - 20);
  const stop = stopsAt(margins.early);
  const start = startsAt(margins.late);
  const lane = (area: kit.Box, parameter: keyof Margins): kit.Marks => {
    const isOld = parameter === "early";
    const hue = isOld ? "blue" : "orange";
    const timeOf = isOld ? stopsAt : startsAt;
    const reading = (margin: number): string => timeText(handover + (isOld ? -margin : margin));
    const [from, to] = isOld ? [0, stop] : [start, 60];
    const y = area.y + area.height / 2;
    const side = { x: xOf(isOld ? 0 : 60), y };
    const align = isOld ? "start" : "end";
    const stops = Array.from({ length: marginMax + 1 }, (_, value) => ({
      value,
      x: xOf(timeOf(value)),
      text: reading(value),
    })).toSorted((a, b) => a.x - b.x);
    const error = `${isOld ? "The old inspector" : "Δῐκστρα"}, ${clockError} minutes ${isOld ? "slow" : "fast"}`;
    const action = `${isOld ? "stops" : "starts"} when he thinks it is ${reading(margins[parameter])}`;
    return [
      kit.text({ ...side, y: y - 27 }, error, { size: 14, bold: true, colour: hue, align, halo: true }),
      kit.rect(
        { x: xOf(from), y: y - 14, width: xOf(to) - xOf(from), height: 28 },
        { fill: kit.pale(hue, 0.25), stroke: hue, radius: 4 },
      ),
      kit.text({ x: side.x + (isOld ? 8 : -8), y }, "inspects", { colour: hue, bold: true, align }),
      kit.text({ ...side, y: y + 27 }, action, { align, halo: true }),
      kit.slider(area, {
        label: isOld ? "When the old inspector stops" : "When Δῐκστρα starts",
        parameter,
        stops,
        value: margins[parameter],
        track: y,
        grip: timeText(timeOf(margins[parameter])),
      }),
    ];
  };
  const top = axis.y + axis.height;
  const bottom = page.y + height;
  const overlap = overlapMinutes(margins);
  const verdict = overlap > 0 ? `two inspectors for ${overlap} min` : "never two at once";
  return [
    kit.text({ x: xOf(handover), y: axis.y + 7 }, "true time", { colour: "muted", align: "middle" }),
    [0, 15, 30, 45, 60].map((time) => [
      kit.text({ x: xOf(time), y: top - 8 }, timeText(time), { bold: time === handover, align: "middle" }),
      kit.line({ x: xOf(time), y: top }, { x: xOf(time), y: bottom }, { stroke: "faint" }),
    ]),
    overlap > 0 &&
      kit.rect(
        { x: xOf(start), y: top, width: xOf(stop) - xOf(start), height: bottom - top },
        { fill: kit.pale("red", 0.14) },
      ),
    kit.text({ x: xOf((start + stop) / 2), y: both.y + both.height / 2 }, verdict, {
      bold: true,
      colour: overlap > 0 ? "red" : "green",
      align: "middle",
      halo: true,
    }),
    lane(old, "early"),
    lane(next, "late"),
  ];
}

export const inspectorPicture = kit.definePicture<Settings, Margins>({
  isFluid: true,
  compute: ({ early, late }) => ({ early, late }),
  headline: (margins) =>
    overlapMinutes(margins) > 0
      ? kit.red(`For ${kit.formatCount(overlapMinutes(margins), "minute")}, both believe that they hold the post.`)
      : kit.rich`Even with the worst clocks, the two terms do not overlap.`,
  draw,
  describe: ({ early, late }) =>
    `The post changes hands at ${timeText(handover)}. The old inspector really stops at ${timeText(stopsAt(early))}, and Δῐκστρα really starts at ${timeText(startsAt(late))}.`,
  table: ({ early, late }) => ({
    columns: ["Event", "By his own clock", "True time"],
    rows: [
      ["The old inspector stops", timeText(handover - early), timeText(stopsAt(early))],
      ["Δῐκστρα starts", timeText(handover + late), timeText(startsAt(late))],
    ],
  }),
  watches: (margins) => ({
    overlap: { text: `overlap\n${overlapMinutes(margins)} min`, tone: overlapMinutes(margins) > 0 ? "bad" : "good" },
    starts: { text: `true start:\n${timeText(startsAt(margins.late))}` },
  }),
});
