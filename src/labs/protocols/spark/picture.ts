// The lineage graph in the style of Figure 5. A stored partition names its worker, and the dependencies that the
// current action still has to follow stand out. Log mining has a picture of its own.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type CellMark,
  draw,
  formatCount,
  joinList,
  type Pin,
  type Run,
  type Step,
  type Stroke,
  sum,
  type Trace,
  type View,
} from "../lab-kit";
import {
  failureFreeRecords,
  narrowParent,
  partitionIndex,
  partitionsOf,
  pipelineOf,
  programOf,
  type Rdd,
  rddNameOf,
  rddOf,
  wideParents,
} from "./lineage";
import type { SparkTypes } from "./state";

const { board, callout, cell, column, label, pin, plot, server, space, store, stroke } = draw;

/** The width of a partition in each program, and half its height. */
const pitches = { logs: 0, stages: 0.1, shuffle: 0.26, pagerank: 0.17 };
const halfHeight = 0.029;

/** Returns whether a story collects only B of Figure 5, so that A and B can fill the picture. */
function isCloseUp({ live, settings, whole }: Facts): boolean {
  if (live || settings.program !== "stages") return false;
  const targets = whole.steps.flatMap(({ request }) => (request?.type === "collect" ? request.rdd : []));
  return targets.length > 0 && targets.every((name) => name === "B");
}

function shownRdds(view: Facts): readonly (readonly [string, Rdd])[] {
  const all = Object.entries(programOf(view).rdds);
  return isCloseUp(view)
    ? all.slice(0, 2).map(([name, rdd], i) => [name, { ...rdd, at: [0.42, 0.45 + 0.38 * i] }])
    : all;
}

function lookOf(partition: string, { holders, computing, lost }: Partitions, view: Facts): Partial<CellMark> {
  const { checkpoints, results, job, lost: givenUp } = view.stateOf("Driver");
  const holder = holders.get(partition);
  const worker = computing.get(partition);
  const rdd = rddOf(partition, view);
  const records = (holder && view.stateOf(holder).stored[partition]) || results[partition];
  const listed = view.settings.program === "shuffle" && records ? records.join(", ") || "none" : undefined;
  const isReturned = partition in results;
  const sign = isReturned && !view.violation ? "success" : undefined;
  if (checkpoints?.[partition]) return { state: "context", text: "on disk", short: "disk", sign };
  if (holder && job === "failed" && givenUp.includes(holder))
    return { state: "wrong", text: `lost with ${holder}`, short: "×" };
  if (holder) return { tint: holder, text: listed ? `${holder} has ${listed}` : `on ${holder}`, short: holder, sign };
  if (worker) return { state: "pending", tint: worker, text: worker };
  if (lost.includes(partition)) return { state: "wrong", text: "lost", short: "×" };
  if (isReturned) return { state: "selected", text: listed ?? "done", short: "", sign };
  return rdd.via ? { state: "empty" } : { state: "context", text: "on disk", short: "file" };
}

function rddPins(name: string, rdd: Rdd, partitions: Partitions, view: Facts): Pin[] {
  const [x, y] = rdd.at ?? [0.5, 0.5];
  const pitch = isCloseUp(view) ? 0.22 : pitches[view.settings.program];
  const left = x - (rdd.partitions * pitch) / 2;
  const click = programOf(view).targets.includes(name)
    ? { label: `Collect ${name}`, node: "Driver", requests: [{ type: "collect", rdd: name }] }
    : undefined;
  const cells = partitionsOf(name, view).map((id, i) =>
    pin(
      [left + i * pitch + 0.005, left + (i + 1) * pitch - 0.005],
      [y - halfHeight, y + halfHeight],
      cell(id, lookOf(id, partitions, view)),
    ),
  );
  const outline = column([space()], { id: `RDD ${name}`, title: "", click });
  const detail = `${rdd.wide && rdd.narrow?.includes("links") ? "join with links" : (rdd.via ?? "file")}${rdd.persist ? ", cached" : ""}`;
  // Figure 5 leaves room only for a letter beside each RDD.
  const words =
    view.settings.program === "stages" && !isCloseUp(view)
      ? [
          pin(left - 0.03, y, label(`${name} name`, name, { tone: "strong" })),
          pin(
            rdd.wide ? left + 0.04 : left - 0.025,
            y + (rdd.wide ? 0.07 : -0.075),
            label(`${name} via`, rdd.via ? detail : ""),
          ),
        ]
      : [
          pin(left - 0.02, y, label(`${name} name`, name, { tone: "strong", align: "end" })),
          pin(2 * x - left + 0.02, y, label(`${name} via`, detail, { align: "start" })),
        ];
  return [
    pin([left - 0.006, 2 * x - left + 0.006], [y - halfHeight - 0.011, y + halfHeight + 0.011], outline),
    ...cells,
    ...words,
  ];
}

function dependencies(partition: string, { needed, computing, lost }: Partitions, view: Facts): BoardArrow[] {
  const narrow = narrowParent(partition, view);
  // Every iteration of PageRank also joins the links, which its label says without a line across the others.
  const isImplied = rddNameOf(narrow ?? "") === "links" && wideParents(partition, view).length > 0;
  const standsOut = needed.has(partition) || (isCloseUp(view) && lost.includes(partition));
  const look = standsOut ? { tint: computing.get(partition) } : ({ state: "context" } as const);
  return [...(narrow && !isImplied ? [narrow] : []), ...wideParents(partition, view)].map((from) => ({
    ...look,
    id: `${from} to ${partition}`,
    from,
    to: partition,
    weight: "thin",
    headless: !standsOut,
  }));
}

function notes(view: Facts): Pin[] {
  const { reads, writes } = hdfsTraffic(view.steps);
  if (view.settings.program === "pagerank")
    return [
      pin(0.5, 0.98, label("traffic", `HDFS: ${reads} blocks read, ${writes} written`, { tone: "strong", width: 2 })),
    ];
  if (view.settings.program !== "stages" || isCloseUp(view)) return [];
  const stage = (n: number, x: readonly [number, number], y: readonly [number, number]) =>
    pin(x, y, column([space()], { id: `stage ${n}`, title: `stage ${n}` }));
  return [
    stage(1, [0, 0.41], [0.3, 0.56]),
    stage(2, [0.43, 1], [0.3, 0.82]),
    pin(0.12, 0.95, label("stage 3", "stage 3")),
  ];
}

export function picture(_: unknown, view: Facts): Board<SparkTypes["message"]> {
  const partitions = classifyPartitions(view);
  const stored = [...partitions.holders].map(([partition, worker]) => `${partition} on ${worker}`);
  const description = `Stored partitions: ${joinList(stored) || "none"}. Lost: ${joinList(partitions.lost) || "none"}.`;
  if (view.settings.program === "logs") return logPicture(partitions, description, view);
  const workers = view.nodes.slice(1);
  const rdds = shownRdds(view);
  const { job, target, lost } = view.stateOf("Driver");
  const pins = [
    pin(
      [0.25, 0.75],
      [0, 0.08],
      server("Driver", {
        role: job === "running" ? `collects ${target}` : job === "failed" ? "gives up the job" : job,
        holds: space(),
      }),
    ),
    ...workers.map((id, i) => {
      const x = (i + 0.5) / workers.length;
      return pin(
        [x - 0.16, x + 0.16],
        [0.18, 0.26],
        server(id, { tint: id, role: workerRole(id, view), faint: lost.includes(id), holds: space() }),
      );
    }),
    ...notes(view),
    ...rdds.flatMap(([name, rdd]) => rddPins(name, rdd, partitions, view)),
  ];
  const focus = focusOf(partitions, view, (partition) => partition);
  return board(column([plot("lineage", pins, { height: 440 }), callout(focus)], { gap: "tight" }), {
    description,
    arrows: rdds.flatMap(([name]) => partitionsOf(name, view)).flatMap((one) => dependencies(one, partitions, view)),
    message: (message, from) => {
      if (message.type === "Shuffle") return { from: message.input, to: message.partition, tint: from };
      return message.type === "Fetch" ? { route: "arch", quiet: true } : undefined;
    },
  });
}

// Counts PageRank's traffic to and from HDFS.

/** Every task needs a partition of the links, and reads a block of the input unless its worker has that in memory. */
export function hdfsTraffic(steps: readonly Step<SparkTypes>[]): { readonly reads: number; readonly writes: number } {
  const tasks = steps.flatMap(({ previous, sent }) =>
    sent.flatMap(({ from, message }) =>
      message.type === "Done" ? [{ ...message, stored: previous.stateOf(from).stored }] : [],
    ),
  );
  return {
    reads: tasks.filter(({ partition, stored }) => !(`links.${partitionIndex(partition)}` in stored)).length,
    writes: tasks.filter(({ checkpoint }) => checkpoint).length,
  };
}

// Where each partition is, for the pictures: stored, being computed, lost or still needed.

type Facts = View<SparkTypes>;
type PlayedRun = Run<SparkTypes> & Trace<SparkTypes>;

/** What is known about the partitions, by name. */
interface Partitions {
  readonly holders: ReadonlyMap<string, string>;
  readonly computing: ReadonlyMap<string, string>;
  readonly lost: readonly string[];
  readonly needed: ReadonlySet<string>;
  /** The lost partitions that workers are recomputing or have recomputed, with those workers. */
  readonly remade: ReadonlyMap<string, string>;
}

export function classifyPartitions(view: PlayedRun): Partitions {
  const { job, target, results, where, running } = view.stateOf("Driver");
  const pipeline = (partition: string) => pipelineOf(partition, view, (name) => name in where);
  const neededFor = (partition: string): readonly string[] => {
    const { computed, inputs } = pipeline(partition);
    return [...computed, ...inputs.filter((input) => !(input in where)).flatMap(neededFor)];
  };
  const copies = view.nodes.flatMap((worker) =>
    Object.keys(view.stateOf(worker).stored).map((partition) => [partition, worker] as const),
  );
  // Of two copies, the one that the driver knows about comes last, and wins.
  const holders = new Map([...copies, ...copies.filter(([partition, worker]) => where[partition] === worker)]);
  const destroyed = view.steps.flatMap(({ kind, node, previous }) =>
    kind === "crash" && node ? Object.keys(previous.stateOf(node).stored) : [],
  );
  const busy = Object.entries(running).filter(([worker]) => job !== "failed" && !view.down.includes(worker));
  const computing = new Map(
    busy.flatMap(([worker, partition]) => pipeline(partition).computed.map((name) => [name, worker] as const)),
  );
  const lost = [...new Set(destroyed)].filter((partition) => !holders.has(partition)).sort();
  const rebuilding = lost.filter((partition) => computing.has(partition));
  const outstanding = job === "running" ? partitionsOf(target, view).filter((one) => !(one in results)) : [];
  const needed = new Set((rebuilding.length > 0 ? rebuilding : outstanding).flatMap(neededFor));
  const remade = new Map([...holders, ...computing].filter(([partition]) => destroyed.includes(partition)));
  return { holders, computing, lost, needed, remade };
}

function workerRole(id: string, view: Facts): string {
  if (view.down.includes(id)) return "down";
  if (view.stateOf("Driver").lost.includes(id)) return "presumed dead";
  const isWiped = view.steps.some(({ down }) => down.includes(id)) && Object.keys(view.stateOf(id).stored).length === 0;
  return isWiped ? "crashed earlier" : "";
}

/** `markOf` gives the mark of a stored partition. */
function focusOf({ remade }: Partitions, view: Facts, markOf: (partition: string) => string): BoardFocus | undefined {
  const [partition, worker] = [...remade].at(-1) ?? [];
  if (!partition || !view.rules.lineage) return undefined;
  const text = `Spark kept its recipe (the lineage), so ${worker} just makes it again.`;
  return { on: [markOf(partition)], title: "Only the lost partition is recomputed", text };
}

// Log mining (Figure 1). Blocks flow from HDFS through a filter into the workers' memory, and on to the driver.

/** Map adds 30 to a record. */
const timeOf = (record: number) => `9:${`${record % 30}`.padStart(2, "0")}`;
/** A block and what is made from it share a colour, whichever worker holds them. */
const tintOf = (index: number) => `W${index + 1}`;
const copyId = (worker: string, index: number) => `${worker} errors.${index}`;
const memoryTop = 0.47;
const memoryBottom = 0.76;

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

function copy(worker: string, index: number, view: Facts): CellMark {
  const name = `errors.${index}`;
  const held = view.stateOf(worker).stored[name];
  const earlier = view.steps.findLast(({ before }) => before[worker]?.stored[name])?.before[worker]?.stored[name];
  const isWrittenOff = view.stateOf("Driver").lost.includes(worker);
  const state = held && !isWrittenOff ? "final" : (held ?? earlier) ? "discarded" : "pending";
  if (held && earlier && state === "final" && held.join() !== failureFreeRecords(name, view, 0).join())
    return cell(copyId(worker, index), { text: "overwritten", state: "wrong" });
  const detail = state === "discarded" ? "lost" : `from block ${index}`;
  return cell(copyId(worker, index), { text: name, short: `part ${index}`, detail, tint: tintOf(index), state });
}

/** Every worker has the same room, so that the layout does not foretell which of them takes over. */
function memory(workers: readonly string[], view: Facts): (Pin | Stroke)[] {
  const rows = Math.max(2, ...workers.map((id) => blocksOf(id, view.whole).length));
  const pitch = 1 / workers.length;
  const height = 0.2 / rows;
  return workers.flatMap((id, i) => {
    const faint = view.stateOf("Driver").lost.includes(id);
    const card = server(id, { role: workerRole(id, view) || "memory", faint, holds: space() });
    const copies = blocksOf(id, view).flatMap((index, nth) => {
      const x = (i + 0.4 + (0.6 * nth) / rows) * pitch;
      const y = 0.553 + nth * height;
      return [
        pin([i * pitch + 0.018, (i + 1) * pitch - 0.018], [y, y + height - 0.008], copy(id, index, view)),
        stroke(`${copyId(id, index)} in`, [[x, memoryTop]]),
        stroke(`${copyId(id, index)} out`, [[x, memoryBottom]]),
      ];
    });
    return [pin([i * pitch + 0.004, (i + 1) * pitch - 0.004], [memoryTop, memoryBottom], card), ...copies];
  });
}

function driver(count: number, view: Facts): Pin[] {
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
  const role = job === "running" ? "waiting" : job === "failed" ? "gave up" : target ? "done" : "";
  return [pin([0, 1], [0.86, 1], server("Driver", { role, holds: space(), nameAt: "beside" })), ...cells];
}

/** Where each worker's partitions came from, and where their results went. */
function flows(workers: readonly string[], { computing, remade }: Partitions, view: Facts): BoardArrow[] {
  const { target, results, where } = view.stateOf("Driver");
  const faint = { route: "flow", state: "context", weight: "thin" } as const;
  return workers.flatMap((worker) =>
    blocksOf(worker, view).flatMap((index): BoardArrow[] => {
      const id = copyId(worker, index);
      const name = `errors.${index}`;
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

function logPicture(partitions: Partitions, description: string, view: Facts): Board<SparkTypes["message"]> {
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
        ? {
            from: `result ${index}`,
            to: `${copyId(to, index)} out`,
            route: "flow",
            quiet: true,
            ...(!view.live && { text: "task" }),
          }
        : {
            from: `${copyId(from, index)} out`,
            to: `result ${index}`,
            route: "flow",
            quiet: true,
            ...(!view.live && { text: "result" }),
            tint: tintOf(index),
          };
    },
  });
}
