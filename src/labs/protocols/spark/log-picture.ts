// Log mining (Figure 1). Blocks flow from HDFS through a filter into the workers' memory, and on to the driver.
import {
  type Board,
  type BoardArrow,
  type CellMark,
  draw,
  formatCount,
  type Pin,
  type Stroke,
  sum,
  type Trace,
} from "../lab-kit";
import { partitionIndex, partitionsOf, programOf } from "./lineage";
import { focusOf, type Partitions, type PlayedRun, type Scene, workerRole } from "./partitions";
import type { SparkTypes } from "./state";

const { board, callout, cell, column, pin, plot, server, space, store, stroke } = draw;

/** Map adds 30 to a record. */
const timeOf = (record: number) => `9:${`${record % 30}`.padStart(2, "0")}`;
/** A block and what is made from it share a colour, whichever worker holds them. */
const tintOf = (index: number) => `W${index + 1}`;
const copyId = (worker: string, index: number) => `${worker} errors.${index}`;
const [memoryTop, memoryBottom] = [0.47, 0.76];

/** The blocks for which a worker has been given a task, in order. */
function blocksOf(worker: string, { steps }: Trace<SparkTypes>): number[] {
  const tasks = steps.flatMap(({ sent }) => sent.filter(({ to }) => to === worker));
  return [
    ...new Set(tasks.flatMap(({ message }) => (message.type === "Task" ? partitionIndex(message.partition) : []))),
  ];
}

/** Returns the mark of a partition in a worker's memory. */
export function copyMarkOf(partition: string, { computing }: Partitions, run: PlayedRun): string {
  const index = partitionIndex(partition);
  const worker = computing.get(partition) ?? run.nodes.find((id) => blocksOf(id, run).includes(index));
  return worker ? copyId(worker, index) : "Driver";
}

function logBlock(index: number, count: number): (Pin | Stroke)[] {
  const across = [0.03 + (index * 0.94) / count + 0.01, 0.03 + ((index + 1) * 0.94) / count - 0.01] as const;
  const block = cell(`block ${index}`, {
    text: `block ${index}`,
    icon: "document",
    tint: tintOf(index),
    state: "context",
  });
  return [pin(across, [0.13, 0.24], block), stroke(`lines.${index}`, [[sum(across) / 2, 0.24]])];
}

function copy(worker: string, index: number, view: Scene): CellMark {
  const name = `errors.${index}`;
  const held = view.stateOf(worker).stored[name];
  const earlier = view.steps.findLast(({ before }) => before[worker]?.stored[name])?.before[worker]?.stored[name];
  const isWrittenOff = view.stateOf("Driver").lost.includes(worker);
  const state = held && !isWrittenOff ? "final" : (held ?? earlier) ? "discarded" : "pending";
  const detail = state === "discarded" ? "lost" : `from block ${index}`;
  return cell(copyId(worker, index), { text: name, short: `part ${index}`, detail, tint: tintOf(index), state });
}

/** Every worker has the same room, so that the layout does not foretell which of them takes over. */
function memory(workers: readonly string[], view: Scene): (Pin | Stroke)[] {
  const rows = Math.max(2, ...workers.map((id) => blocksOf(id, view.whole).length));
  const [pitch, height] = [1 / workers.length, 0.2 / rows];
  return workers.flatMap((id, i) => {
    const faint = view.stateOf("Driver").lost.includes(id);
    const card = server(id, { role: workerRole(id, view) || "memory", faint, holds: space() });
    const copies = blocksOf(id, view).flatMap((index, nth) => {
      const [x, y] = [(i + 0.4 + (0.6 * nth) / rows) * pitch, 0.553 + nth * height];
      return [
        pin([i * pitch + 0.018, (i + 1) * pitch - 0.018], [y, y + height - 0.008], copy(id, index, view)),
        stroke(`${copyId(id, index)} in`, [[x, memoryTop]]),
        stroke(`${copyId(id, index)} out`, [[x, memoryBottom]]),
      ];
    });
    return [pin([i * pitch + 0.004, (i + 1) * pitch - 0.004], [memoryTop, memoryBottom], card), ...copies];
  });
}

function driver(count: number, view: Scene): Pin[] {
  const { target, results, job } = view.stateOf("Driver");
  const requests = programOf(view).targets.map((rdd) => ({ type: "collect", rdd }));
  const cells = Array.from({ length: count }, (_, i) => {
    const records = results[`${target}.${i}`];
    const text = target === "times" ? records?.map(timeOf).join(" ") : records && formatCount(records.length, "error");
    const click = { label: `Result ${i}: collect an RDD`, node: "Driver", requests };
    const mark = cell(`result ${i}`, {
      text: text ?? (job === "running" ? "waiting" : ""),
      detail: target === "times" && records ? "error times" : undefined,
      state: records ? "context" : "empty",
      tint: records && tintOf(i),
      faint: job === "failed",
      click,
    });
    return pin([0.26 + (i * 0.73) / count, 0.245 + ((i + 1) * 0.73) / count], [0.885, 0.975], mark);
  });
  const role =
    job === "running" ? `collects ${target}` : job === "failed" ? "job failed" : target ? "has the result" : "";
  return [pin([0, 1], [0.86, 1], server("Driver", { role, holds: space(), nameAt: "beside" })), ...cells];
}

/** Where each worker's partitions came from, and where their results went. */
function flows(workers: readonly string[], { computing, remade }: Partitions, view: Scene): BoardArrow[] {
  const { target, results, where } = view.stateOf("Driver");
  const faint = { route: "flow", state: "context", weight: "thin" } as const;
  return workers.flatMap((worker) =>
    blocksOf(worker, view).flatMap((index): BoardArrow[] => {
      const [id, name] = [copyId(worker, index), `errors.${index}`];
      const isRedone = remade.get(name) === worker;
      const active = {
        route: "flow",
        tint: tintOf(index),
        ...(isRedone ? ({ text: "recipe: keep the errors", weight: "thick" } as const) : { text: "keep errors" }),
      } as const;
      const look = isRedone || computing.get(`lines.${index}`) === worker ? active : faint;
      const read = { ...look, id: `${id} read`, from: `lines.${index}`, to: `${id} in` };
      const sent = { ...faint, id: `${id} sent`, from: `${id} out`, to: `result ${index}` };
      if (view.stateOf("Driver").job === "failed") return [];
      return `${target}.${index}` in results && where[name] === worker ? [read, sent] : [read];
    }),
  );
}

export function logPicture(partitions: Partitions, description: string, view: Scene): Board<SparkTypes["message"]> {
  const workers = view.nodes.slice(1);
  const count = partitionsOf("lines", view).length;
  const items = [
    pin([0, 1], [0, 0.29], store("HDFS", { name: "A log file, safe on disk", holds: space() })),
    ...workers.flatMap((_, index) => logBlock(index, count)),
    ...memory(workers, view),
    ...driver(count, view),
  ];
  const focus = focusOf(partitions, view, (partition) => copyMarkOf(partition, partitions, view));
  return board(column([plot("job", items, { height: 440 }), callout(focus)], { gap: "tight" }), {
    description,
    arrows: flows(workers, partitions, view),
    message: (message, from, to) => {
      if (message.type !== "Task" && message.type !== "Done") return { route: "flow" };
      const index = partitionIndex(message.partition);
      return message.type === "Task"
        ? { from: `result ${index}`, to: `${copyId(to, index)} out`, route: "flow", quiet: true, text: "task" }
        : {
            from: `${copyId(from, index)} out`,
            to: `result ${index}`,
            route: "flow",
            quiet: true,
            text: "result",
            tint: tintOf(index),
          };
    },
  });
}
