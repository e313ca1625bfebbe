// Log mining (Figure 1). The lines of the log thin out from row to row, until only their times are left.
import { type Board, type CellMark, draw, type Extent, formatCount, type Pin } from "../lab-kit";
import {
  computePartition,
  failureFreeRecords,
  isCluster,
  mapOffset,
  partitionIndex,
  partitionsOf,
  programOf,
  rddNameOf,
} from "./lineage";
import { blocksRead, type Partitions } from "./partitions";
import {
  across,
  codeLine,
  codeWidth,
  columnAt,
  dependencies,
  down,
  driverRole,
  type Facts,
  focusOf,
  page,
  tintOf,
  workerRow,
  you,
} from "./rows";
import type { Records, SparkTypes } from "./state";

const { bands, board, cell, columns, illustration, label, pin, plot, server, space } = draw;

const program = {
  lines: "textFile(log)",
  errors: "filter(ERROR), persist()",
  matches: "filter(HDFS)",
  times: "map(time)",
};
type Name = keyof typeof program;
const names = Object.keys(program) as readonly Name[];

const { graph, crew, desk } = bands(page, { graph: 65, aboveCrew: 3, crew: 11, replies: 8.5, desk: 12.5 });
const cluster = bands(page, { graph: 70, aboveCrew: 3, crew: 7, rest: 20 });
const closeRows = bands(graph, { lines: 20, errors: 16.5, matches: 7.5, times: 7.5 }, 0.045);
const clusterRows = bands(cluster.graph, { lines: 27, errors: 17, matches: 7, times: 7 }, 0.04);
const rowOf = (name: Name, view: Facts): Extent => down((isCluster(view) ? clusterRows : closeRows)[name]);
const { seat, screen } = columns(desk, { seat: 8.5, gap: 0.5, screen: 91 });
const { results: resultRow } = columns(desk, { indent: 6, results: 93, margin: 1 });
/** The room inside a partition, around its records. */
const padding = { bars: 0.006, lines: 0.005, sides: 0.011, belowTitle: 0.004 };
const titleHeight = 0.058;
/** How far the query's label lies below the top of the workers. */
const queryDrop = 0.065;
const { answers } = bands(screen, { above: 1, answers: 3, below: 1 });

// A filter keeps every other record, so the even lines are the errors, and every fourth is about HDFS.
const isError = (record: number): boolean => record % 2 === 0;
const clockOf = (minutes: number): string => `9:${`${minutes}`.padStart(2, "0")}`;
const timeOf = (record: number): string => clockOf(record - mapOffset);
const lineOf = (record: number): string => ["ERROR HDFS", "INFO login", "ERROR HTTP", "INFO logout"][record % 4] ?? "";
/** A line that is too long should lose its time, and not wrap. */
const unbroken = (text: string): string => text.replaceAll(" ", "\u00a0");

/** Returns the records that a partition holds, or that streamed through it in the latest action. */
function recordsIn(partition: string, { holders, streamed }: Partitions, view: Facts): Records {
  const name = rddNameOf(partition);
  const holder = holders.get(partition);
  const task = streamed.get(partition);
  if (name === "lines") return failureFreeRecords(partition, view, 0);
  if (name === "errors") return holder ? (view.stateOf(holder).stored[partition] ?? []) : [];
  if (!task) return [];
  if (name === "times") return task.result ?? [];
  const parentOf = (parent: string): Records => task.stored[parent] ?? failureFreeRecords(parent, view, 0);
  return computePartition(partition, view, parentOf, () => 0);
}

function lookOf(partition: string, partitions: Partitions, view: Facts): Pick<CellMark, "state" | "tint"> {
  const { holders, streamed, lost, repeated } = partitions;
  const worker = holders.get(partition) ?? streamed.get(partition)?.worker;
  const tint = worker && tintOf(worker, view);
  if (rddNameOf(partition) === "lines") return { state: "context", tint: repeated.has(partition) ? tint : undefined };
  if (lost.includes(partition)) return { state: "wrong" };
  if (holders.has(partition)) return { state: "context", tint };
  return worker ? { state: "pending", tint } : { state: "empty" };
}

/** Names a partition of the errors, and the worker that has it in memory. */
function heading(partition: string, { holders, lost }: Partitions, view: Facts): CellMark | undefined {
  const id = `${partition} place`;
  const holder = holders.get(partition);
  if (lost.includes(partition)) return cell(id, { state: "wrong", text: `${partition} is lost`, short: "lost" });
  if (!holder) return undefined;
  if (view.stateOf(holder).stored[partition]?.join() !== failureFreeRecords(partition, view, 0).join())
    return cell(id, { state: "wrong", text: "overwritten" });
  return cell(id, { tint: holder, text: `${partition} on ${holder}`, short: holder });
}

/** A cluster's records are too many for words, so each is a bar, which is red for an error. */
function bars(partition: string, records: Records, capacity: number) {
  const isTime = rddNameOf(partition) === "times";
  const parts = records.map((record, nth) => ({
    d: `M3 ${3.5 + nth * 6}h${isTime ? 6 : 12 + ((record * 5) % 7)}`,
    hue: isTime || isError(record) ? ("red" as const) : ("grey" as const),
    weight: 2.6,
  }));
  return illustration(`${partition} records`, { across: 24, down: 1 + capacity * 6, parts, description: "" });
}

function partitionPins(partition: string, name: Name, partitions: Partitions, view: Facts): Pin[] {
  const place = [partitionIndex(partition), view.nodes.length - 1] as const;
  const x = columnAt(...place);
  const [top, bottom] = rowOf(name, view);
  const records = recordsIn(partition, partitions, view);
  const capacity = failureFreeRecords(partition, view, 0).length;
  const box = pin(x, [top, bottom], cell(partition, lookOf(partition, partitions, view)));
  if (isCluster(view))
    return [box, pin(x, [top + padding.bars, bottom - padding.bars], bars(partition, records, capacity))];
  const title = name === "errors" ? heading(partition, partitions, view) : undefined;
  const start = top + (name === "errors" ? titleHeight + padding.belowTitle : padding.lines);
  const lines = records.map((record, nth) => {
    const id = `${partition} line ${nth}`;
    const tone = isError(record) ? "strong" : undefined;
    const words =
      name === "times"
        ? label(id, timeOf(record), { tone: "strong" })
        : label(id, unbroken(`${lineOf(record)} ${clockOf(record)}`), {
            short: unbroken(lineOf(record)),
            tone,
            align: "start",
          });
    return pin(
      columnAt(...place, padding.sides),
      start + ((nth + 0.5) * (bottom - padding.lines - start)) / capacity,
      words,
    );
  });
  return [box, ...(title ? [pin(x, [top, top + titleHeight], title)] : []), ...lines];
}

function driver(view: Facts): Pin[] {
  const { target, results, job } = view.stateOf("Driver");
  const requests = programOf(view).targets.map((rdd) => ({ type: "collect", rdd }));
  const cells = view.nodes.slice(1).map((_, index, { length }) => {
    const records = results[`${target}.${index}`];
    const text = target === "times" ? records?.map(timeOf).join(" ") : records && formatCount(records.length, "error");
    const mark = cell(`result ${index}`, {
      text: text ?? (job === "running" ? "waiting" : ""),
      short: records ? `${records.length}` : "",
      state: records ? "selected" : "empty",
      faint: job === "failed",
      click: { label: `Result ${index}: collect an RDD`, node: "Driver", requests },
    });
    const [left, right] = columnAt(index, length);
    return pin([resultRow.x + left * resultRow.width, resultRow.x + right * resultRow.width], down(answers), mark);
  });
  const card = server("Driver", { role: driverRole(view), holds: space(), nameAt: "beside" });
  return [you(across(seat), down(seat), view), pin(across(screen), down(screen), card), ...cells];
}

export function logPicture(partitions: Partitions, description: string, view: Facts): Board<SparkTypes["message"]> {
  const count = view.nodes.length - 1;
  const workers = down(isCluster(view) ? cluster.crew : crew);
  const [top] = workers;
  const { actions } = view.stateOf("Driver");
  const read = `${blocksRead(partitions, view).length} of ${count}`;
  const items = [
    ...names.flatMap((name) => [
      codeLine(name, program[name], rowOf(name, view)),
      ...partitionsOf(name, view).flatMap((partition) => partitionPins(partition, name, partitions, view)),
    ]),
    ...workerRow(workers, view),
    actions > 0 &&
      pin(
        [0, codeWidth],
        top + queryDrop,
        label("work", `Query ${actions}`, { detail: `has read ${read} blocks`, align: "start" }),
      ),
    ...driver(view),
  ];
  return board(plot("job", items, { height: 470 }), {
    description: `${description} The latest query has read ${read} blocks of the log.`,
    focus: focusOf(partitions, view),
    arrows: names.flatMap((name) => partitionsOf(name, view)).flatMap((one) => dependencies(one, partitions, view)),
    message: (message) => {
      if (message.type !== "Task" && message.type !== "Done") return { route: "flow" };
      const result = `result ${partitionIndex(message.partition)}`;
      const ends = message.type === "Task" ? { from: result } : { to: result };
      const text = message.type === "Task" ? "task" : "result";
      return { ...ends, route: "flow", quiet: true, ...(!view.live && { text }) };
    },
  });
}
