// A picture for each mode, with the links and messages between the GPUs.
import {
  type Board,
  type BoardArrow,
  type BoardMessage,
  type CellMark,
  draw,
  type MarkList,
  type NodeId,
  type Pin,
  sum,
  type View,
} from "../lab-kit";
import {
  cachingGpu,
  type Chunk,
  gpu,
  gpuCount,
  gpuGb,
  gpuName,
  gpus,
  gradientSums,
  hopMs,
  isPipelined,
  layerCount,
  layerGb,
  layers,
  type Message,
  type Mode,
  prompt,
  roundsIn,
  stageMs,
  type State,
  timingOf,
  type TrainingTypes,
  valuesOf,
  workersIn,
} from "./state";

type Facts = View<TrainingTypes>;
type Items = MarkList<Pin>;
type Look = Omit<CellMark, "kind" | "id">;
type Point = readonly [x: number, y: number];

const frame = { x: [0, 500], y: [0, 310], width: 520, height: 310 } as const;
/** The tints of the first two GPUs, for pictures in which colour does not stand for a GPU. */
const blue = "G1";
const orange = "G2";
const heading = (id: string, [x, y]: Point, text: string, detail = ""): Pin =>
  draw.pin(x, y, draw.label(id, text, { detail, align: x < 10 ? "start" : x > 490 ? "end" : "middle", width: 2 }));
const note = (id: string, [x, y]: Point, text: string, tint?: string): Pin =>
  draw.pin(x, y, draw.label(id, text, { tint, align: "start" }));
/** Returns a row of cells, with the ids "ID 0", "ID 1" and so on. */
const strip = (id: string, [x, y]: Point, [pitch, height]: Point, looks: readonly Look[]): readonly Pin[] =>
  looks.map((look, at) => draw.box(x + at * pitch, y, pitch - 3, height, draw.cell(`${id} ${at}`, look)));

// Draws the numbers that the GPUs compute and exchange: as a table, or round the ring.

const { cell, row, server } = draw;

/** A number has its GPU's colour until another GPU's is added to it. */
const tintOf = ({ from }: Chunk): NodeId | undefined => (from.length === 1 ? gpu(from[0] ?? 0) : undefined);

const chunkLooks = ({ chunks }: State): readonly Look[] =>
  gpus.map((_, at) => {
    const chunk = chunks[at];
    if (!chunk) return { state: "empty" };
    const state = chunk.from.length === gpuCount ? "selected" : chunk.from.length === 1 ? "final" : "context";
    return { text: `${chunk.value}`, tint: tintOf(chunk), state };
  });

/** Returns whether a GPU has nothing to receive, because one has stopped or a number is overdue. */
function isWaiting(node: NodeId, { stateOf, down, paused, inFlight, steps, now }: Facts): boolean {
  const stopped = [...down, ...paused];
  const overdue = inFlight.filter(({ id }) =>
    steps.some(({ at, sent }) => at + hopMs < now && sent.some((one) => one.id === id)),
  );
  const next = inFlight.find(({ to }) => to === node);
  const isBlocked = next ? overdue.includes(next) : stopped.length + overdue.length > 0;
  return isBlocked && stateOf(node).isExchanging && !stopped.includes(node);
}

function tableRow(node: NodeId, rank: number, view: Facts): Items {
  const { stateOf, settings, live } = view;
  const state = stateOf(node);
  const y = 52 + rank * 66;
  const isData = settings.mode === "data";
  const own = { tint: node, state: state.started > 0 ? "final" : "empty" } as const;
  const shared = state.vector.map((value): Look => ({
    text: `${value}`,
    state: isData && state.completed > 0 ? "selected" : "context",
  }));
  const weights = (layers[state.completed]?.[rank] ?? []).map((value) => ({ ...own, text: `${value}` }));
  const example = { ...own, text: `example ${rank + 1}`, short: `#${rank + 1}` };
  return [
    draw.box(0, y + 12, 78, 34, cell(node, { text: gpuName(node), tint: node, state: "context" })),
    ...strip(`${node} same`, [isData ? 88 : 96, y + 12], [isData ? 40 : 29, 34], shared),
    ...(isData
      ? strip(`${node} own`, [252, y + 12], [94, 34], [example])
      : strip(`${node} own`, [228, y + 12], [29, 34], weights)),
    ...strip(`${node} chunk`, [364, y + 12], [33, 34], chunkLooks(state)),
    live && isWaiting(node, view) && note(`${node} waits`, [88, y + 1], `waits for ${gpuName(gpu(rank - 1))}`, node),
    !isData && heading(`${node} times`, [219, y + 29], "×"),
    heading(`${node} gives`, [353, y + 29], isData ? "→" : "="),
  ];
}

/** Draws one row per GPU. What is the same on every GPU is grey, and what is split has the GPU's colour. */
function tablePicture(view: Facts): Items {
  const states = gpus.map((node) => view.stateOf(node));
  const isExchanged = states.every(({ received }) => received === roundsIn(view.settings.mode));
  const isSumming = view.live && states.some(({ received }) => received > 0);
  const completed = Math.min(...states.map((state) => state.completed));
  const titles =
    view.settings.mode === "data"
      ? [
          heading("title 0", [166, 24], "Model", completed > 0 ? "updated" : "a copy each"),
          heading("title 1", [298, 24], "Batch", "split"),
          heading("title 2", [428, 24], "Gradient", isExchanged ? "summed" : isSumming ? "being summed" : "one each"),
        ]
      : [
          heading("title 0", [156, 24], "Input", "a copy each"),
          heading("title 1", [282, 24], `Layer ${completed + 1}`, "split"),
          heading("title 2", [428, 24], "Output", isExchanged ? "gathered" : "a quarter each"),
        ];
  return [...gpus.flatMap((node, rank) => tableRow(node, rank, view)), ...titles];
}

/** Draws the ring. The stack above each number has a slice for every GPU that has contributed to it. */
function ringPicture({ stateOf }: Facts): Items {
  const cards = gpus.flatMap((node, at) => {
    const x = at === 0 || at === 3 ? 0 : 304;
    const y = at < 2 ? 0 : 188;
    const state = stateOf(node);
    const slices = state.chunks.flatMap((chunk, index) =>
      gpus
        .filter((_, rank) => chunk?.from.includes(rank))
        .map((tint, level) =>
          draw.box(
            x + 9 + index * 45.5,
            y + 72 - level * 12.5,
            42.5,
            11,
            cell(`${node} slice ${index} ${tint}`, { tint }),
          ),
        ),
    );
    const numbers = chunkLooks(state).map((look): Look => (look.tint ? { text: look.text, state: "context" } : look));
    const card = server(node, { name: gpuName(node), tint: node, holds: row([]), nameAt: "above" });
    return [draw.box(x, y, 196, 122, card), ...strip(`${node} chunk`, [x + 9, y + 85], [45.5, 31], numbers), ...slices];
  });
  const round = Math.min(...gpus.map((node) => stateOf(node).received));
  const phase = round === 0 ? "Wanted: the sums" : round < gpuCount ? "Reduce-scatter" : "All-gather";
  const detail = round === 0 ? gradientSums.join(", ") : `after round ${round} of ${roundsIn("ring")}`;
  return [...cards, heading("phase", [250, 155], phase, detail)];
}

// Draws work over time: the passes of a pipeline, and the entries that each generated token needs.

const laneLeft = 64;
const laneWidth = 436;
/** Returns the length of a step in which no GPU stops. Only then is the middle of the first lane free for a word. */
const usualLength = (parts: number): number => (2 * (parts + gpuCount - 1) * stageMs) / parts;

const layersEach = layerCount / gpuCount;
const layersOf = (rank: number): string => `${rank * layersEach + 1}–${(rank + 1) * layersEach}`;

/**
 * Draws the `nth` training step with a lane for each GPU, in which idle time stays dark. With `hasNodes`, the lanes'
 * names stand for the GPUs.
 */
function timeline(
  { steps, stateOf }: Facts,
  nth: number,
  [top, pitch]: readonly [number, number],
  hasNodes: boolean,
): Items {
  const { passes, took, idle } = timingOf(steps, nth);
  if (took === 0 && !hasNodes) return [];
  const scale = laneWidth / Math.max(2 * gpuCount * stageMs, ...[0, 1].map((one) => timingOf(steps, one).took));
  const parts = passes[0]?.of ?? 0;
  const isOver = stateOf(gpu(0)).completed > nth;
  const idleText = (rank: number): string => {
    if (rank > 0 || !isOver || took !== usualLength(parts) || parts > 4) return "";
    return parts > 1 ? "bubble" : "idle";
  };
  const lanes = gpus.flatMap((node, rank): Items => {
    const y = top + rank * pitch;
    const name = hasNodes ? node : `${node} lane ${nth}`;
    const text = took === 0 ? `holds layers ${layersOf(rank)}` : idleText(rank);
    return [
      draw.box(0, y, laneLeft - 3, pitch - 3, cell(name, { text: gpuName(node), state: "unused" })),
      draw.box(
        laneLeft,
        y,
        took * scale || laneWidth,
        pitch - 3,
        cell(`${node} idle ${nth}`, { state: "empty", text }),
      ),
    ];
  });
  const bars = passes.map(({ node, part, of, isBackward, from, to }) => {
    const tint = isBackward ? orange : blue;
    const y = top + gpus.indexOf(node) * pitch;
    const width = (to - from) * scale;
    const text = width < 13 ? "" : of > 1 ? `${part + 1}` : "batch";
    return draw.box(
      laneLeft + from * scale,
      y,
      0.94 * width,
      pitch - 3,
      cell(`${node} ${tint} ${nth} ${part}`, { text, short: "1", tint }),
    );
  });
  return [
    ...lanes,
    ...bars,
    heading(`title ${nth}`, [4, top - 15], parts > 1 ? `${parts} microbatches` : "One whole batch"),
    isOver && heading(`score ${nth}`, [496, top - 15], `${Math.round(took)} ms, ${idle}% idle`),
  ];
}

const legend = (y: number): Items => [
  note("forward", [262, y], "■ forward", blue),
  note("backward", [376, y], "■ backward", orange),
];

function layersPicture(view: Facts): Items {
  const cards = gpus.map((node, rank) => {
    const [pass] = view.stateOf(node).queue;
    const range = layersOf(rank);
    const holds = cell(`${node} layers`, {
      text: `layers ${range}`,
      short: range,
      detail: `${layersEach * layerGb}/${gpuGb} GB`,
      tint: pass && (pass.isBackward ? orange : blue),
      state: pass ? "final" : "context",
    });
    return draw.box(rank * 127, 30, 119, 92, server(node, { name: gpuName(node), holds, nameAt: "above" }));
  });
  const title = heading("model", [4, 12], `Model: ${layerCount * layerGb} GB`);
  return [title, ...legend(12), ...cards, ...timeline(view, 0, [168, 36], false)];
}

/** In free play, the ways to cut the second batch take the place of its timeline until one is chosen. */
function splits({ live, stateOf }: Facts): Items {
  const { started, completed } = stateOf(gpu(0));
  if (!live || started !== 1 || completed !== 1) return [];
  return [2, 4, 8].flatMap((microbatches, at) => {
    const x = laneLeft + at * 150;
    const label = `Split in ${microbatches}`;
    const click = { label, prompt: label, node: gpu(0), requests: [{ type: "batch", microbatches }] };
    const parts = Array.from({ length: microbatches }, (): Look => ({ tint: blue }));
    return [
      draw.box(x, 186, 133, 34, cell(`split ${microbatches}`, { state: "empty", click })),
      ...strip(`split ${microbatches} part`, [x + 4, 190], [128 / microbatches, 26], parts),
    ];
  });
}

const pipelinePicture = (view: Facts): Items => [
  ...splits(view),
  ...timeline(view, 0, [28, 28], true),
  ...timeline(view, 1, [176, 28], false),
  ...legend(301),
];

/** Draws one row for each generated token: the entries that were computed for it, and those that were reused. */
function cachePicture({ stateOf }: Facts): Items {
  return workersIn("cache").flatMap((node, at): Items => {
    const { tokens, work } = stateOf(node);
    const top = 30 + at * 160;
    const rows = (work.length > 0 ? work : [0]).flatMap((computed, n) => {
      const length = prompt.length + n;
      const looks = tokens.slice(0, length + 1).map((text, position): Look => {
        if (position === length) return { text, state: "selected" };
        if (position >= length - computed) return { text, tint: orange };
        return n > 0 ? { text, state: "context", tint: blue } : { text, state: "empty" };
      });
      return strip(`${node} row ${n}`, [2, top + n * 30], [55, 27], looks);
    });
    const reused = sum(work.map((computed, n) => prompt.length + n - computed));
    const phases = ["prefill", "decoding"].slice(0, work.length);
    return [
      heading(node, [4, top - 15], node === cachingGpu ? "With a cache" : "No cache"),
      ...rows,
      note(`${node} computed`, [200, top - 15], `■ ${sum(work)} computed`, orange),
      node === cachingGpu && note(`${node} reused`, [366, top - 15], `■ ${reused} reused`, blue),
      ...phases.map((text, n) => note(`${node} ${text}`, [338 + n * 55, top + 13 + n * 30], text)),
    ];
  });
}

const drawings = {
  data: tablePicture,
  tensor: tablePicture,
  ring: ringPicture,
  layers: layersPicture,
  pipeline: pipelinePicture,
  cache: cachePicture,
};

function describe(state: State, mode: Mode): string {
  if (mode === "cache") return `has “${state.tokens.join(" ")}”`;
  if (!isPipelined(mode)) return `has computed ${valuesOf(state).join(", ") || "nothing"}`;
  const [pass] = state.queue;
  return pass ? `is on a ${pass.isBackward ? "backward" : "forward"} pass` : "is idle";
}

function lookOf(message: Message, from: NodeId, to: NodeId, { settings: { mode }, live }: Facts): BoardMessage {
  if (message.type !== "Chunk" || (mode === "data" && !live)) return { hidden: true };
  const look = { tint: tintOf(message.chunk) };
  if (mode === "ring") return look;
  // In the table, the message from the last row to the first would cover the rows between them.
  return { ...look, from: `${from} chunk ${message.index}`, to: `${to} chunk ${message.index}`, hidden: to === gpu(0) };
}

export function picture(_: unknown, view: Facts): Board<Message> {
  const { mode } = view.settings;
  const workers = workersIn(mode);
  const links = gpus.map((from, rank): BoardArrow => ({
    id: `link ${rank}`,
    from,
    to: gpu(rank + 1),
    state: "context",
  }));
  return draw.board<Message>(draw.plot(mode, drawings[mode](view), frame), {
    description: workers.map((node) => `${gpuName(node)} ${describe(view.stateOf(node), mode)}.`).join(" "),
    omits: gpus.slice(workers.length),
    arrows: mode === "ring" ? links : [],
    message: (message, from, to) => lookOf(message, from, to, view),
  });
}
