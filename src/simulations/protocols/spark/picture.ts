// A lineage graph. A stored partition names its worker, and whatever recovery has had to repeat stands out.
import {
  type Board,
  type BoardArrow,
  type CellMark,
  draw,
  type Extent,
  joinList,
  type Pin,
  type Stroke,
} from "../lab-kit";
import {
  failureFreeRecords,
  isLogMining,
  partitionIndex,
  partitionsOf,
  programOf,
  type Rdd,
  rddNameOf,
  rddOf,
} from "./lineage";
import { logPicture } from "./log-picture";
import { classifyPartitions, hdfsTraffic, lostDrawOf, type Partitions } from "./partitions";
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
  middleOf,
  page,
  workerRow,
} from "./rows";
import type { SparkTypes } from "./state";

const { bands, board, callout, cell, column, columns, label, pin, plot, server, space, stroke } = draw;

const rowSize = { totalHeight: 0.46, maxHeight: 0.12, margin: 0.025 };
/** A lost draw and its replacement share one column. */
const twinDraws = { overhang: 0.02, gap: 0.01 };
const gaps = { pageRank: 0.05, driver: 0.03 };
const layout = bands(page, { traffic: 7, graph: 73, messages: 8, nodes: 12 });
const [graphTop, graphBottom] = down(layout.graph);

/** Returns whether the picture is the whole of Figure 5. A story that collects only B shows A and B as two rows. */
function isFigure({ live, settings, whole }: Facts): boolean {
  if (settings.program !== "stages") return false;
  const targets = whole.steps.flatMap(({ request }) => (request?.type === "collect" ? request.rdd : []));
  return live || targets.length === 0 || targets.some((name) => name !== "B");
}

const isPageRank = ({ settings }: Facts): boolean => settings.program === "pagerank";

/** In the switch for determinism, says which draw of a redrawn sample a group was computed from. */
function drawOf(group: string, partitions: Partitions, view: Facts): string | undefined {
  if (view.switched !== "deterministic") return undefined;
  const [lost] = [...partitions.holders.keys()].flatMap((one) => lostDrawOf(one, partitions, view) ?? []);
  return lost && `from the ${lost.readers.includes(group) ? "old" : "new"} sample`;
}

function lookOf(partition: string, partitions: Partitions, view: Facts): Partial<CellMark> {
  const { holders, computing, lost, repeated, streamed } = partitions;
  const { checkpoints, results, job, lost: givenUp } = view.stateOf("Driver");
  const holder = holders.get(partition);
  const worker = computing.get(partition);
  const isFile = !rddOf(partition, view).via;
  const held = (holder && view.stateOf(holder).stored[partition]) || results[partition];
  const records = isFile ? failureFreeRecords(partition, view, 0) : held;
  const listed = view.settings.program === "shuffle" && records ? records.join(", ") || "none" : undefined;
  const sign = partition in results && !view.violation ? "success" : undefined;
  if (checkpoints?.[partition]) return { state: "selected", text: "saved on disk", short: "disk", sign };
  if (holder && job === "failed" && givenUp.includes(holder))
    return { state: "wrong", text: `lost with ${holder}`, short: "×" };
  if (holder) {
    const text = listed ? `${holder} has ${listed}` : `on ${holder}`;
    if (lostDrawOf(partition, partitions, view)) return { tint: holder, text: listed, detail: `on ${holder}`, sign };
    if (repeated.has(partition)) return { tint: holder, text: `${text} again`, short: holder, sign };
    return { state: "context", tint: holder, text, short: holder, sign };
  }
  if (repeated.has(partition) && isFile)
    return { tint: streamed.get(partition)?.worker, text: `${listed ?? "read"} again`, short: "file" };
  if (worker) return { state: "pending", tint: worker, text: (isFile && listed) || worker };
  if (lost.includes(partition)) return { state: "wrong", text: "lost", short: "×" };
  const group = listed && `${partitionIndex(partition) === 0 ? "even" : "odd"}: ${listed}`;
  if (partition in results)
    return { state: "context", text: group ?? "done", detail: drawOf(partition, partitions, view), short: "", sign };
  if (rddNameOf(partition) === "groups")
    return { state: "empty", text: partitionIndex(partition) === 0 ? "even" : "odd" };
  return isFile ? { state: "context", text: listed ?? "on disk", short: "file" } : { state: "empty" };
}

const codeOf = ({ via, persist }: Rdd): string => `${via ?? "textFile"}()${persist ? ".persist()" : ""}`;

/** Returns an RDD's partitions. Clicking one collects the RDD, if the program allows that. */
function partitionPins(name: string, xOf: (index: number) => Extent, y: Extent, all: Partitions, view: Facts): Pin[] {
  const isTarget = programOf(view).targets.includes(name);
  return partitionsOf(name, view).flatMap((id, index) => {
    const click = { label: `${id}: collect ${name}`, node: "Driver", requests: [{ type: "collect", rdd: name }] };
    const look = lookOf(id, all, view);
    const own = cell(id, { ...(isPageRank(view) ? withName(id, look) : look), ...(isTarget && { click }) });
    const lost = lostDrawOf(id, all, view);
    if (!lost) return pin(xOf(index), y, own);
    const [left, right] = xOf(index);
    const middle = (left + right) / 2;
    const words = { text: lost.records.join(", ") || "none", detail: `was on ${lost.worker}` };
    return [
      pin(
        [left - twinDraws.overhang, middle - twinDraws.gap / 2],
        y,
        cell(`${id} lost`, { ...words, tint: lost.worker, state: "pending" }),
      ),
      pin([middle + twinDraws.gap / 2, right + twinDraws.overhang], y, own),
    ];
  });
}

/** A sample's arrows end at points on its edges, so that they stay while a guide's question covers the sample. */
const portOf = (partition: string, side: "inlet" | "outlet", partitions: Partitions, view: Facts): string =>
  rddNameOf(partition) === "sampled" && !lostDrawOf(partition, partitions, view)
    ? `${side} ${partitionIndex(partition)}`
    : partition;

/** Attaches an arrow to a sample's ports, or to the lost draw if that is what its partition was computed from. */
function fromItsDraw(arrow: BoardArrow, partitions: Partitions, view: Facts): BoardArrow {
  const lost = lostDrawOf(arrow.from, partitions, view);
  if (lost?.readers.some((reader) => reader === arrow.to))
    return { ...arrow, from: `${arrow.from} lost`, tint: lost.worker };
  const from = portOf(arrow.from, "outlet", partitions, view);
  const to = portOf(String(arrow.to), "inlet", partitions, view);
  return { ...arrow, id: `${from} to ${to}`, from, to };
}

function rows(rdds: readonly (readonly [string, Rdd])[], partitions: Partitions, view: Facts): (Pin | Stroke)[] {
  const height = Math.min(rowSize.totalHeight / rdds.length, rowSize.maxHeight);
  return rdds.flatMap(([name, rdd], nth) => {
    const top = graphTop + (nth * (graphBottom - graphTop - height)) / (rdds.length - 1);
    const y = [top, top + height] as const;
    const xOf = (index: number): Extent => columnAt(index, rdd.partitions, rowSize.margin);
    const ports = (name === "sampled" ? partitionsOf(name, view) : []).flatMap((_, index) => [
      stroke(`inlet ${index}`, [[middleOf(xOf(index)), top]]),
      stroke(`outlet ${index}`, [[middleOf(xOf(index)), top + height]]),
    ]);
    return [codeLine(name, codeOf(rdd), y), ...ports, ...partitionPins(name, xOf, y, partitions, view)];
  });
}

/** PageRank's iterations run down the middle. A partition of the links stands at each side, and feeds them all. */
function pageRank(partitions: Partitions, view: Facts): (Pin | Stroke)[] {
  const { input, loop } = bands(layout.graph, { input: 15, reading: 7, loop: 78 });
  const iterations = Object.entries(bands(loop, { ranks0: 1, ranks1: 1, ranks2: 1, ranks3: 1 }, loop.height / 11));
  const { left, ranksLeft, ranksRight, right } = columns(
    page,
    { left: 2, ranksLeft: 3, ranksRight: 3, right: 2 },
    gaps.pageRank,
  );
  const sideOf = (index: number): Extent => across(index === 0 ? left : right);
  const rankOf = (index: number): Extent => across(index === 0 ? ranksLeft : ranksRight);
  return [
    ...partitionPins("input", sideOf, down(input), partitions, view),
    ...partitionPins("links", sideOf, down(loop), partitions, view),
    ...iterations.flatMap(([name, row]) => [
      ...partitionPins(name, rankOf, down(row), partitions, view),
      ...[left.x + left.width, right.x].map((x, index) => stroke(`feed ${name}.${index}`, [[x, middleOf(down(row))]])),
    ]),
  ];
}

/** Makes an arrow from the links level. Whatever leads to a partition that stays lost is faint. */
function inPageRank(arrow: BoardArrow, { lost, needed, repeated, streamed, holders }: Partitions): BoardArrow {
  const to = String(arrow.to);
  const isLinks = rddNameOf(arrow.from) === "links";
  const from = isLinks ? `feed ${to}` : arrow.from;
  if (lost.includes(to) && !needed.has(to)) return { id: arrow.id, from, to, state: "context", weight: "thin" };
  const usesRebuilt = isLinks && repeated.has(arrow.from) && streamed.get(to)?.worker === holders.get(arrow.from);
  return { ...arrow, from, weight: usesRebuilt ? "thick" : arrow.weight };
}

/** PageRank has no margin for the names of its RDDs, so each partition carries its own. */
function withName(partition: string, look: Partial<CellMark>): Partial<CellMark> {
  const name = rddNameOf(partition);
  if (!name.startsWith("ranks")) return { ...look, text: name, short: name, detail: look.text };
  const where = look.state === "selected" ? "on disk" : look.text?.replace(/^on .* again$/, "again");
  return { ...look, text: where ? `${name} ${where}` : name, short: name, sign: undefined };
}

const figureCell = { pitch: 0.1, margin: 0.004, height: 0.066 };
/** Where an RDD's labels lie, relative to the middle of its left edge. */
const labelOffsets = { name: { x: -0.025, y: 0 }, wide: { x: 0.04, y: 0.07 }, narrow: { x: -0.025, y: -0.08 } };
const stageRows = bands(page, { early: 60, last: 28, rest: 12 });
const earlyStages = columns(stageRows.early, { left: 41, gap: 2, second: 57 });
const { firstStage } = bands(earlyStages.left, { firstStage: 1, rest: 1 });
const { lastStageName } = columns(stageRows.last, { lastStageName: 24, rest: 76 });

function figure(rdds: readonly (readonly [string, Rdd])[], partitions: Partitions, view: Facts): Pin[] {
  const stage = (n: number, x: Extent, y: Extent): Pin =>
    pin(x, y, column([space()], { id: `stage ${n}`, title: `stage ${n}` }));
  const graph = rdds.flatMap(([name, rdd]) => {
    const [x, y] = rdd.at ?? [0.5, 0.5];
    const left = x - (rdd.partitions * figureCell.pitch) / 2;
    const xOf = (index: number): Extent => [
      left + index * figureCell.pitch + figureCell.margin,
      left + (index + 1) * figureCell.pitch - figureCell.margin,
    ];
    const offset = rdd.wide ? labelOffsets.wide : labelOffsets.narrow;
    const via = label(`${name} via`, rdd.via ? `${rdd.via}${rdd.persist ? ", cached" : ""}` : "");
    return [
      ...partitionPins(name, xOf, [y - figureCell.height / 2, y + figureCell.height / 2], partitions, view),
      pin(left + labelOffsets.name.x, y + labelOffsets.name.y, label(`${name} name`, name, { tone: "strong" })),
      pin(left + offset.x, y + offset.y, via),
    ];
  });
  const last = pin(middleOf(across(lastStageName)), middleOf(down(lastStageName)), label("stage 3", "stage 3"));
  return [
    stage(1, across(firstStage), down(firstStage)),
    stage(2, across(earlyStages.second), down(earlyStages.second)),
    last,
    ...graph,
  ];
}

function traffic({ steps, settings }: Facts): Pin | undefined {
  if (settings.program !== "pagerank") return undefined;
  const { reads, writes } = hdfsTraffic(steps);
  const words = label("traffic", `HDFS: ${reads} blocks read, ${writes} written`, { tone: "strong" });
  return pin(across(page), middleOf(down(layout.traffic)), words);
}

export function picture(_: unknown, view: Facts): Board<SparkTypes["message"]> {
  const partitions = classifyPartitions(view);
  const stored = [...partitions.holders].map(([partition, worker]) => `${partition} on ${worker}`);
  const description = `Stored partitions: ${joinList(stored) || "none"}. Lost: ${joinList(partitions.lost) || "none"}.`;
  if (isLogMining(view)) return logPicture(partitions, description, view);
  const all = Object.entries(programOf(view).rdds);
  const rdds = view.settings.program === "stages" && !isFigure(view) ? all.slice(0, 2) : all;
  const nodes = down(layout.nodes);
  const pins = [
    ...(isPageRank(view) ? pageRank(partitions, view) : (isFigure(view) ? figure : rows)(rdds, partitions, view)),
    traffic(view),
    pin([0, codeWidth - gaps.driver], nodes, server("Driver", { role: driverRole(view) })),
    ...workerRow(nodes, view),
  ];
  return board(column([plot("lineage", pins, { height: 440 }), callout(focusOf(partitions, view))], { gap: "tight" }), {
    description,
    arrows: rdds
      .flatMap(([name]) => partitionsOf(name, view))
      .flatMap((one) => dependencies(one, partitions, view))
      .map((arrow) => (isPageRank(view) ? inPageRank(arrow, partitions) : fromItsDraw(arrow, partitions, view))),
    message: (message, from) => {
      if (message.type === "Shuffle")
        return { from: portOf(message.input, "outlet", partitions, view), to: message.partition, tint: from };
      const text = { Task: "task", Done: "done", Fetch: "fetch", Failed: "failed", Restarted: "restarted" }[
        message.type
      ];
      return { route: "arch", quiet: message.type === "Fetch", ...(!view.live && { text }) };
    },
  });
}
