// A job at size: a lane for each worker, with its tasks as bars, and a finish line.
import {
  type Board,
  type CellMark,
  draw,
  formatCount,
  type IllustrationPart,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import { across, down, middleOf, page } from "./areas";
import { isStraggler, type MapReduceTypes, range, workersOf } from "./state";
import { type Bar, barsOf, finishOf, isMap } from "./timeline";

const { bands, board, cell, columns, illustration, label, pin, plot, server, sign, space, stroke } = draw;

type Facts = View<MapReduceTypes>;

const layout = bands(page, { servers: 21.5, gap: 4, flag: 1.5, lanes: 65, foot: 0.5, axis: 7.5 });
const servers = columns(layout.servers, { master: 22.5, gap: 1.5, gfs: 76 });
const gfs = columns(servers.gfs, { left: 1.5, input: 42, gap: 4.5, output: 26, right: 2 });
const { splits } = bands(gfs.input, { name: 8.5, splits: 11.5, foot: 1.5 });
const output = bands(gfs.output, { head: 0.5, name: 9, files: 9.5, foot: 2.5 });
const { heads, tracks } = columns(layout.lanes, { heads: 13.2, gap: 0.8, tracks: 86 });
const { caption } = columns(layout.axis, { heads: 14, caption: 16, rest: 70 });
/** Where each mark lies, in shares of its lane's height. */
const laneParts = { head: [0.08, 0.92], bar: [0.12, 0.88], upperBar: [0.03, 0.49], lowerBar: [0.51, 0.97] } as const;
const fileGap = 0.01;
const crossSize = { width: 0.05, height: 0.06 };
const flagWidth = 0.03;
/** A run with a mishap gets at least this many milliseconds, so that the finish line moves and the scale does not. */
const mishapSpan = 5800;

interface Frame {
  xOf(time: number): number;
  /** Returns a height within a worker's lane, from 0 at its top to 1 at its bottom. */
  yOf(worker: string, share: number): number;
}

const mayHaveMishap = ({ live, settings, whole }: Facts): boolean =>
  live || settings.straggler || whole.steps.some(({ kind }) => kind === "crash");

function frameOf(view: Facts): Frame {
  const { steps } = view.whole;
  const end = finishOf(view.whole)?.at ?? Math.max(view.now, steps.at(-1)?.at ?? 0);
  const span = Math.max(end * 1.05, mayHaveMishap(view) ? mishapSpan : 1);
  const workers = workersOf(view);
  return {
    xOf: (time) => tracks.x + tracks.width * Math.min(time / span, 1),
    yOf: (worker, share) => tracks.y + (tracks.height * (workers.indexOf(worker) + share)) / workers.length,
  };
}

const pagesPerRow = 12;

/** One page for each split, which turns grey while the master needs no more work on it. */
function input(view: Facts): Pin {
  const { M } = view.settings;
  const { job, tasks } = view.stateOf("Master");
  const parts = range(M).flatMap((map): IllustrationPart[] => {
    const at = { x: 1 + (map % pagesPerRow) * 16, y: 1 + Math.floor(map / pagesPerRow) * 20 };
    const isMapped = job === "done" || tasks[map]?.completed === true;
    const sheet = "M0 0h9l4 4v13H0z";
    return [
      { ...at, d: sheet, hue: "grey", share: isMapped ? 0.3 : 0 },
      { ...at, d: `${sheet}M3 7h7M3 10h7M3 13h4`, hue: "muted", weight: 0.9 },
    ];
  });
  const size = { across: 16 * Math.min(M, pagesPerRow), down: 20 * Math.ceil(M / pagesPerRow) };
  const description = `The input has ${formatCount(M, "split")}.`;
  return pin(across(splits), down(splits), illustration("input", { ...size, parts, description }));
}

function fileSystem(view: Facts): Pin[] {
  const { R } = view.settings;
  const pitch = (output.files.width + fileGap) / R;
  const files = range(R).map((r) => {
    const look = r in view.stateOf("GFS").output ? { text: "✓", tint: `r${r}` } : ({ state: "empty" } as const);
    const left = output.files.x + r * pitch;
    return pin([left, left + pitch - fileGap], down(output.files), cell(`file ${r}`, look));
  });
  return [
    pin(across(servers.gfs), down(servers.gfs), server("GFS", { role: "input", holds: space() })),
    input(view),
    pin(middleOf(across(output.name)), middleOf(down(output.name)), label("output", "output")),
    ...files,
  ];
}

/** Tasks need their names only where one of them may run twice. */
function wordsOf(bar: Bar, view: Facts): string {
  const { task, worker, isRepeat } = bar;
  if (!mayHaveMishap(view)) return isMap(bar) ? "map" : "reduce";
  if (isRepeat) return `${task} again`;
  return isStraggler(worker, view) && !isMap(bar) && view.settings.slowdown > 1 ? `${task}, slowly` : task;
}

function lookOf(bar: Bar, view: Facts): Omit<CellMark, "kind" | "id"> {
  const { task, fate, isRepeat } = bar;
  const tint = isMap(bar) ? undefined : task;
  const words = { text: wordsOf(bar, view), short: task, tint };
  if (fate === "running") return { ...words, state: "pending" };
  if (fate === "cut short") return { ...words, state: "wrong" };
  if (fate === "lost") return { ...words, state: "discarded" };
  if (tint) return words;
  return { ...words, state: isRepeat ? "selected" : "context" };
}

/** A worker may run a map task and a reduce task at once, and each then gets half of the lane. */
function barPin(bar: Bar, nth: number, bars: readonly Bar[], { xOf, yOf }: Frame, view: Facts): Pin {
  const { worker, task, from, to } = bar;
  const isShared = bars.some(
    (other) => other.worker === worker && isMap(other) !== isMap(bar) && other.from < to && from < other.to,
  );
  const half = isMap(bar) ? laneParts.upperBar : laneParts.lowerBar;
  const [top, bottom] = isShared ? half : laneParts.bar;
  const isFirst = bars.findIndex((other) => other.worker === worker && other.task === task) === nth;
  const id = isFirst ? `${worker} ${task}` : `${worker} ${task} ${nth}`;
  return pin([xOf(from), xOf(to)], [yOf(worker, top), yOf(worker, bottom)], cell(id, lookOf(bar, view)));
}

function lane(worker: string, { xOf, yOf }: Frame, view: Facts): (Pin | Stroke)[] {
  const y = yOf(worker, 0.5);
  const crash = view.down.includes(worker)
    ? view.steps.findLast(({ kind, node }) => kind === "crash" && node === worker)
    : undefined;
  const end = crash ? xOf(crash.at) : 1;
  const [top, bottom] = laneParts.head;
  const cross = { ...crossSize, x: end, y: y - crossSize.height / 2 };
  const points = [tracks.x, end].map((x) => [x, y] as const);
  return [
    stroke(`${worker} lane`, points, { style: "faint" }),
    stroke(`${worker} now`, [[xOf(view.now), y]]),
    pin(across(heads), [yOf(worker, top), yOf(worker, bottom)], server(worker)),
    ...(crash ? [pin(across(cross), down(cross), sign(`${worker} crash`, { sign: "failure" }))] : []),
  ];
}

const chequers = range(48)
  .map((row) => `M${row % 2} ${row}h1v1h-1z`)
  .join("");

function finishLine({ xOf }: Frame, view: Facts): (Pin | Stroke)[] {
  const finish = finishOf(view);
  const x = xOf(finish?.at ?? view.now);
  const extent = [layout.flag.y, layout.axis.y] as const;
  const points = extent.map((y) => [x, y] as const);
  if (!finish) return [stroke("now", points, { style: "thin", over: true })];
  const parts = [{ d: "M0 0h2v48H0z", hue: "paper" } as const, { d: chequers, hue: "ink" } as const];
  return [
    pin(
      [x, x + flagWidth],
      extent,
      illustration("finish line", { across: 2, down: 48, parts, backdrop: true, description: "" }),
    ),
    pin(x + flagWidth / 2, middleOf(down(layout.axis)), label("finish", "job done", { tone: "strong" })),
  ];
}

/** The job needs only its reduce tasks, so it may end while a lost map task is being repeated. */
function progressOf({ stateOf }: Facts): string {
  const { job, tasks } = stateOf("Master");
  if (job === "done") return "job done";
  return tasks.length > 0 ? `${tasks.filter((task) => task.completed).length} of ${tasks.length} done` : "no job";
}

export function timelinePicture(view: Facts): Board<MapReduceTypes["message"]> {
  const frame = frameOf(view);
  const bars = barsOf(view);
  const items = [
    pin(across(servers.master), down(servers.master), server("Master", { role: progressOf(view) })),
    ...fileSystem(view),
    ...finishLine(frame, view),
    ...bars.map((bar, nth) => barPin(bar, nth, bars, frame, view)),
    ...workersOf(view).flatMap((worker) => lane(worker, frame, view)),
    pin(across(caption), middleOf(down(caption)), label("time", "time →", { align: "start" })),
  ];
  const lanes = workersOf(view).map((worker) => {
    const own = bars.filter((bar) => bar.worker === worker).map(({ task, fate }) => `${task} (${fate})`);
    return `${worker} has started ${own.join(", ") || "no task"}.`;
  });
  const endOf = (node: string): string => (workersOf(view).includes(node) ? `${node} now` : node);
  return board(plot("timeline", items, { height: 470 }), {
    description: lanes.join(" "),
    message: (_, from, to) => ({ from: endOf(from), to: endOf(to), route: "bow", quiet: true, hidden: !view.live }),
  });
}
