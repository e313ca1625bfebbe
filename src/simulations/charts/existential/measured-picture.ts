// What a stale read is, and how many Facebook found. The counts are the paper's own (§3.3, Table 3), not simulated.
import * as kit from "../chart-kit";

/** The trace of vertices. */
export const trace = { reads: 937e6, anomalies: 3628, requestsPerWrite: 450 } as const;
const counts = [
  ["broke linearizability", trace.anomalies],
  ["of them missed a finished write", 3399],
  ["missed one from their own region", 1558],
  ["missed one from their own cluster", 519],
] as const;
const total = `Of ${trace.reads / 1e6} million reads`;

/** The times of the edit, of the cache's update and of Ben's read at first, in per cent of the sketch. */
const EDIT = 30;
const UPDATE = 62;
const READ = 48;
const readTimes = Array.from({ length: 25 }, (_, nth) => 4 * nth);

function readAt(time: number): { readonly words: string; readonly hue: "blue" | "red" | "orange" } {
  if (time < EDIT) return { words: "Ben reads before the edit", hue: "blue" };
  return time < UPDATE
    ? { words: "Ben still reads the old post", hue: "red" }
    : { words: "Ben reads the edited post", hue: "orange" };
}

/** Sketches a write, the cache's later update, and a read that the user can move. */
function lagWindow({ width, height }: kit.Size, time: number): kit.Marks {
  const size = kit.fontSizes({ width, height }).small;
  const left = 70;
  const xOf = (share: number): number => left + share * (width - left - 2);
  const thickness = height * 0.2;
  const lane = (name: string, y: number, changesAt: number): kit.Marks => [
    kit.text({ x: 0, y: y + thickness / 2 }, name, { size, bold: true }),
    kit.rect({ x: left, y, width: xOf(changesAt) - left, height: thickness }, { fill: kit.pale("blue", 0.2) }),
    kit.rect(
      { x: xOf(changesAt), y, width: xOf(1) - xOf(changesAt), height: thickness },
      { fill: kit.pale("orange", 0.2) },
    ),
    kit.text({ x: left + 8, y: y + thickness / 2 }, kit.blue("old post"), { size }),
    kit.text({ x: xOf(changesAt) + 8, y: y + thickness / 2 }, kit.orange("edited post"), { size }),
  ];
  const { words, hue } = readAt(time);
  const x = xOf(time / 100);
  const track = height * 0.74;
  const reach = 7.5 * size;
  const stops = readTimes.map((value) => ({ value, x: xOf(value / 100), text: readAt(value).words }));
  return [
    kit.text({ x: xOf(EDIT / 100), y: 12 }, "Ann edits her post", { size, align: "middle" }),
    kit.text({ x: xOf(1), y: 12 }, "time →", { size, align: "end", colour: "muted" }),
    lane("Database", height * 0.17, EDIT / 100),
    lane("Cache", height * 0.45, UPDATE / 100),
    kit.line({ x: xOf(EDIT / 100), y: 22 }, { x: xOf(EDIT / 100), y: height * 0.37 }, { stroke: "orange", weight: 3 }),
    kit.line({ x, y: height * 0.6 }, { x, y: track }, { stroke: hue, weight: 3 }),
    kit.slider(
      { x: left - 12, y: track - 12, width: width - left + 10, height: 24 },
      { label: "Time of Ben's read", stops, value: time, track },
    ),
    kit.text({ x: kit.clamp(x, reach, width - reach), y: track + 22 }, words, {
      size,
      bold: true,
      align: "middle",
      colour: hue,
    }),
  ];
}

export const measuredPicture = kit.definePicture<unknown, typeof counts>({
  compute: () => counts,
  headline: () =>
    kit.rich`A cache that lags can return a ${kit.red("stale read")}. Facebook found about ${kit.strong(`${Math.round((1e6 * trace.anomalies) / trace.reads)} anomalies in a million reads`)}, a lower bound.`,
  draw: (rows, { width, height, progress, cursor }) => [
    lagWindow({ width, height: height * 0.4 }, typeof cursor === "number" ? cursor : READ),
    kit.text({ x: 0, y: height * 0.44 }, `${total} (the paper's Table 3):`, {
      size: kit.fontSizes({ width, height }).small,
      colour: "muted",
    }),
    kit.barRows(
      { x: 0, y: height * 0.48, width: width - 2, height: height * 0.52 },
      rows.map(([what, count]) => ({
        caption: kit.rich`${kit.strong(count.toLocaleString("en"))} ${what}`,
        to: count,
        fill: kit.pale("red", 0.6),
      })),
      progress,
    ),
  ],
  describe: (rows) =>
    `Ann edits her post, and Ben reads the old one from a cache that lags. ${total}, ${rows.map(([what, count]) => `${count} ${what}`).join("; ")}.`,
  table: (rows) => ({ columns: [total, "Count"], rows }),
});
