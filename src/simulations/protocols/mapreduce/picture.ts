// Words flow downwards: from splits to pairs on the map workers, to piles on the reducers, to counts in GFS.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type CellState,
  draw,
  type Extent,
  type Pin,
  type Step,
  sum,
  type Trace,
  type View,
} from "../lab-kit";
import { down, middleOf, page } from "./areas";
import { findLostOutput } from "./properties";
import { partitionOf } from "./protocol";
import { inputSplits, isStraggler, type MapReduceTypes, pairId, range, workersOf } from "./state";
import { timelinePicture } from "./timeline-picture";

const { bands, board, callout, cell, column, columns, label, pin, plot, row, server, space, store } = draw;

type Facts = View<MapReduceTypes>;
/** An execution of a map or reduce task. */
interface Execution {
  readonly task: number;
  readonly worker: string;
}

const layout = bands(page, {
  master: 10.5,
  orders: 7.5,
  mappers: 23,
  shuffle: 11.5,
  reducers: 25,
  commits: 5.5,
  results: 17,
});
const mapper = bands(layout.mappers, { name: 8.2, split: 5.8, gap: 1.5, pairs: 5.5, foot: 2 });
/** Free play has less height, so a split gives way to its pairs. */
const liveMapper = bands(layout.mappers, { name: 11, pairs: 10.5, foot: 1.5 });
const reducerRows = bands(layout.reducers, { head: 2, piles: 16.8, name: 5.8, foot: 0.4 });
const { shelf } = columns(bands(layout.results, { lid: 6.3, files: 7.9, foot: 2.8 }).files, {
  name: 22,
  shelf: 75,
  margin: 3,
});
/** The room that each kind of mark leaves at its sides. */
const margins = { pair: 0.002, worker: 0.004, pile: 0.006, file: 0.01, task: 0.011, reducer: 0.012 };
const pileSize = { maxWidth: 0.16, gap: 0.005, liveHeight: 0.11, rowsMin: 2.4 };

const inset = (x: number, width: number, margin: number): Extent => [x + margin, x + width - margin];

const reducerId = (worker: string, reduce: number) => `${worker} r${reduce}`;
const isFailure = ({ kind }: Step<MapReduceTypes>) => kind === "crash" || kind === "pause";
const tintOf = (word: string, view: Facts) => `r${partitionOf(word, view)}`;

/** The tasks of one type that have been handed out, in order. */
function executions(type: "Map" | "Reduce", { steps }: Trace<MapReduceTypes>): Execution[] {
  const all = steps.flatMap(({ sent }) =>
    sent.flatMap(({ to, message }) =>
      message.type === type ? { task: "reduce" in message ? message.reduce : message.map, worker: to } : [],
    ),
  );
  return [...new Map(all.map((one) => [`${one.worker} ${one.task}`, one])).values()];
}

function master(view: Facts): Pin {
  const { job, tasks } = view.stateOf("Master");
  const { M, R } = view.settings;
  const cells = range(M + R).map((t) => {
    const text = t < M ? `m${t}` : `r${t - M}`;
    const state = tasks[t]?.completed ? "context" : tasks[t]?.on.length ? "pending" : "empty";
    const done = tasks[t]?.completed ? "✓ " : "";
    const name = M + R > 4 ? text : `${t < M ? "map" : "reduce"} task ${text}${done && M + R < 4 ? ": done" : ""}`;
    return cell(`task ${text}`, {
      text: done + name,
      short: M + R > 7 ? done.trim() || text : done.trim() + text,
      size: "small",
      state,
    });
  });
  const role = { none: "no job", running: "tasks", done: "tasks done" }[job];
  return pin([0, 1], down(layout.master), server("Master", { role, holds: row(cells, { gap: "tight" }) }));
}

/** Whether the master has ignored this execution's report, because another had finished first. */
function isIgnored({ task, worker }: Execution, { steps, stateOf }: Facts): boolean {
  if (stateOf("Master").locations.some(({ map, at }) => map === task && at === worker)) return false;
  return steps.some(
    ({ message, envelope, cited }) =>
      message?.type === "MapDone" &&
      message.map === task &&
      envelope?.from === worker &&
      cited.includes("firstCompletion"),
  );
}

/** How a map task's split and its pairs look at each stage. */
const mapLooks = {
  running: { split: "pending", pairs: undefined },
  written: { split: "selected", pairs: "final" },
  background: { split: "context", pairs: "context" },
  ignored: { split: "empty", pairs: "discarded" },
  lost: { split: "context", pairs: "discarded" },
} satisfies Record<string, { split: CellState; pairs: CellState | undefined }>;

function stageOf(execution: Execution, view: Facts): keyof typeof mapLooks {
  const { task, worker } = execution;
  if (!view.stateOf(worker).disk[task])
    return view.steps.some(({ before }) => before[worker]?.disk[task]) ? "lost" : "running";
  if (isIgnored(execution, view)) return "ignored";
  return slowReducers(view).length > 0 ? "background" : "written";
}

function mapTask(execution: Execution, [left, right]: Extent, view: Facts): Pin[] {
  const { task, worker } = execution;
  const words = inputSplits[task] ?? [];
  const stage = stageOf(execution, view);
  const rows = view.live ? { ...liveMapper, split: liveMapper.pairs } : mapper;
  const text = stage === "ignored" ? "ignored" : words.join(" ");
  const split = pin(
    [left, right],
    down(rows.split),
    cell(pairId(worker, task), { text: `m${task}: ${text}`, short: text, state: mapLooks[stage].split }),
  );
  if (stage === "running") return view.stateOf("Master").failed.includes(worker) ? [] : [split];
  const written = view.stateOf(worker).disk[task]?.flat() ?? [];
  const width = (right - left) / 2;
  const pairs = words.map((word, i) => {
    const key = written.find((one) => one.toLowerCase() === word) ?? word;
    const look = { text: `${key} 1`, short: key, tint: tintOf(word, view), state: mapLooks[stage].pairs };
    return pin(
      inset(left + i * width, width, margins.pair),
      down(rows.pairs),
      cell(pairId(worker, task, word), { ...look, shape: "pill" }),
    );
  });
  return view.live ? pairs : [split, ...pairs];
}

function mapperRole(id: string, hasTask: boolean, view: Facts): string {
  if (view.down.includes(id)) return "crashed";
  if (view.stateOf("Master").failed.includes(id) && (hasTask || !findLostOutput(view))) return "written off";
  if (!view.connected(id, "Master") && !view.down.includes("Master")) return "silent";
  return hasTask ? "map" : "no task";
}

/** A worker has room for its future map tasks, unless that would foretell who takes over after a failure. */
function mapWorkers(view: Facts): Pin[] {
  const all = executions("Map", view.whole);
  const begun = executions("Map", view);
  const counts = workersOf(view).map((id) => Math.max(1, all.filter(({ worker }) => worker === id).length));
  const hasFailure = view.whole.steps.some(isFailure);
  const slots = hasFailure ? counts.map(() => 1) : counts;
  const pitch = 1 / sum(slots);
  return workersOf(view).flatMap((id, i) => {
    const from = sum(slots.slice(0, i)) * pitch;
    const to = sum(slots.slice(0, i + 1)) * pitch;
    const own = begun.filter(({ worker }) => worker === id);
    const width = hasFailure ? pitch / Math.max(1, own.length) : pitch;
    const role = mapperRole(id, own.length > 0, view);
    return [
      pin(inset(from, to - from, margins.worker), down(layout.mappers), server(id, { role, holds: space() })),
      ...own.flatMap((one, nth) => mapTask(one, inset(from + nth * width, width, margins.task), view)),
    ];
  });
}

/** The workers whose output for a reduce task has reached GFS, in order. */
const committersOf = (task: number, { steps }: Facts): string[] => [
  ...new Set(
    steps.flatMap(({ message, envelope }) =>
      message?.type === "Rename" && message.reduce === task && envelope ? envelope.from : [],
    ),
  ),
];

/** The pairs that a reduce task has read, in one pile for each key. Once it has committed, they outlast a crash. */
function pilesOf({ task, worker }: Execution, view: Facts) {
  const keys = [...new Set(inputSplits.slice(0, view.settings.M).flat())].sort();
  const last = committersOf(task, view).includes(worker)
    ? view.steps.findLast(({ stateOf }) => stateOf(worker).reducing[task])
    : undefined;
  const pairs = ((last ?? view).stateOf(worker).reducing[task]?.read ?? []).flatMap(({ map, at, words }) =>
    words.map((word) => ({ word, source: pairId(at, map, word) })),
  );
  return keys
    .filter((key) => partitionOf(key, view) === task)
    .map((key) => ({ id: `${reducerId(worker, task)} ${key}`, key }))
    .map((pile) => ({ ...pile, pairs: pairs.filter(({ word }) => word.toLowerCase() === pile.key) }));
}

function reducerRole({ task, worker }: Execution, view: Facts): string {
  if (view.down.includes(worker)) return "is down";
  if (isStraggler(worker, view) && !view.stateOf(worker).reducing[task]?.finished) return "is slow";
  const committers = committersOf(task, view);
  if (committers.length > 1 && committers.includes(worker)) return committers[0] === worker ? "was first" : "was late";
  const first = executions("Reduce", view).find((one) => one.task === task);
  return first?.worker === worker ? `reduces r${task}` : `repeats r${task}`;
}

const slowReducers = (view: Facts): Execution[] =>
  executions("Reduce", view).filter((one) => reducerRole(one, view) === "is slow");

function reduceTask(execution: Execution, x: number, width: number, view: Facts): Pin[] {
  const piles = pilesOf(execution, view);
  const pitch = Math.min(width / piles.length, pileSize.maxWidth);
  const state = view.down.includes(execution.worker) ? "context" : "final";
  const cells = piles.flatMap(({ id, key, pairs }, i) => {
    const left = x + width / 2 + (i - piles.length / 2) * pitch;
    const step = view.live ? pileSize.liveHeight : reducerRows.piles.height / Math.max(pileSize.rowsMin, pairs.length);
    const at = (nth: number) =>
      down({ ...reducerRows.piles, y: reducerRows.piles.y + nth * step, height: step - pileSize.gap });
    const tint = tintOf(key, view);
    const total = pairs.length > 0 ? [{ text: `${key} ${pairs.length}`, short: key, tint }] : [];
    const looks = view.live ? total : pairs.map(({ word }) => ({ text: `${word} 1`, short: word, tint }));
    return (looks.length > 0 ? looks : [{ text: key, state: "empty" } as const]).map((look, nth) =>
      pin(
        inset(left, pitch, margins.pile),
        at(nth),
        cell(nth ? `${id} ${nth}` : id, { state, ...look, shape: "pill" }),
      ),
    );
  });
  const id = reducerId(execution.worker, execution.task);
  const role = `${execution.worker} ${reducerRole(execution, view)}`;
  const isStarved = findLostOutput(view) && piles.every(({ pairs }) => pairs.length === 0);
  const name =
    reducerRole(execution, view) === "is slow"
      ? cell(`${id} slow`, { text: role, icon: "clock", size: "small", state: "wrong" })
      : label(`${id} name`, isStarved ? `reduce task r${execution.task}: no input` : role, { tone: "strong" });
  return [
    pin([x, x + width], down(layout.reducers), column([space()], { id, title: "" })),
    ...cells,
    pin(x + width / 2, middleOf(down(reducerRows.name)), name),
  ];
}

/** Whether a task was handed to a worker that was already down, and so never ran there. */
const neverRan = ({ task, worker }: Execution, { down: crashed, steps }: Facts): boolean =>
  crashed.includes(worker) && !steps.some(({ stateOf }) => stateOf(worker).reducing[task]);

function reduceWorkers(view: Facts): Pin[] {
  const isShown = (one: Execution): boolean => !view.live || !neverRan(one, view);
  const all = executions("Reduce", view.whole).filter(isShown);
  const begun = executions("Reduce", view).filter(isShown);
  const { R } = view.settings;
  const slots = range(R).map((r) => Math.max(1, all.filter(({ task }) => task === r).length));
  const pitch = 1 / sum(slots);
  return range(R).flatMap((r) => {
    const x = sum(slots.slice(0, r)) * pitch + margins.reducer;
    const width = pitch - 2 * margins.reducer;
    const own = begun.filter(({ task }) => task === r);
    const waiting = cell(`r${r} waits`, { state: "empty", text: `reduce task r${r}`, detail: "not started" });
    return own.length > 0
      ? own.flatMap((one, nth) => reduceTask(one, x + nth * pitch, width, view))
      : pin([x, x + width], down(layout.reducers), waiting);
  });
}

function output(view: Facts): Pin[] {
  const width = shelf.width / view.settings.R;
  const files = range(view.settings.R).map((r) => {
    const text = view.stateOf("GFS").output[r]?.replaceAll(" ", ", ").replaceAll(":", " ");
    const slow = slowReducers(view).some(({ task }) => task === r);
    const absent = slow
      ? ({ state: "wrong", text: "still waiting" } as const)
      : ({ state: "empty", text: "no result" } as const);
    const look = text === undefined ? absent : { text: text || "empty", tint: `r${r}` };
    return pin(inset(shelf.x + r * width, width, margins.file), down(shelf), cell(`file ${r}`, look));
  });
  return [
    pin(
      [0, 1],
      down(layout.results),
      store("GFS", { name: "Results", role: "in GFS", holds: space(), nameAt: "beside" }),
    ),
    ...files,
  ];
}

function calloutOf(view: Facts): BoardFocus | undefined {
  const reducers = executions("Reduce", view);
  const slow = slowReducers(view)[0];
  const backup = reducers.find((one) => one.worker !== slow?.worker && one.task === slow?.task);
  if (backup) {
    const on = [reducerId(backup.worker, backup.task)];
    return { on, title: `${backup.worker} runs a backup of r${backup.task}`, text: "The first to finish counts." };
  }
  const isPlainRun = !view.settings.straggler && !view.steps.some(isFailure);
  if (!isPlainRun) return undefined;
  if (view.stateOf("Master").job === "done")
    return {
      on: ["file 0"],
      title: "Map splits the text, and Reduce adds up",
      text: "Equal words meet at one reducer.",
    };
  const pile = reducers.flatMap((one) => pilesOf(one, view)).find(({ pairs }) => pairs.length > 1);
  const text = `Every “${pile?.key}” goes to the same reducer, which adds them up.`;
  return (
    pile && {
      on: [view.live ? pile.id : `${pile.id} ${pile.pairs.length - 1}`],
      title: "Equal words are gathered",
      text,
    }
  );
}

function shuffle(view: Facts): BoardArrow[] {
  // While a task is held up, the arrows of finished ones would only distract.
  const slow = slowReducers(view);
  const shown = executions("Reduce", view).filter(
    ({ task }) => slow.length === 0 || !(task in view.stateOf("GFS").output) || slow.some((one) => one.task === task),
  );
  return shown.flatMap((one): BoardArrow[] => {
    const look = { route: "flow", tint: `r${one.task}`, weight: "thin" } as const;
    const from = reducerId(one.worker, one.task);
    const committers = committersOf(one.task, view);
    const reads = pilesOf(one, view).flatMap(({ id, pairs }) =>
      pairs.map(({ source }) => ({ ...look, id: `${source} to ${id}`, from: source, to: id })),
    );
    const lost = findLostOutput(view);
    const missing = pilesOf(one, view).flatMap(({ id, key, pairs }): BoardArrow[] =>
      lost && pairs.length === 0 && inputSplits[lost.map]?.includes(key)
        ? [{ id: `${id} misses`, from: pairId(lost.at, lost.map, key), to: id, route: "flow", state: "lost" }]
        : [],
    );
    if (view.live && neverRan(one, view)) return [];
    if (missing.length > 0) return [...reads, ...missing];
    if (!committers.includes(one.worker)) return reads;
    const isReplaced = view.rules.atomicRename && committers.at(-1) !== one.worker;
    const fate = isReplaced ? ({ state: "context", text: "replaced" } as const) : undefined;
    return [...reads, { ...look, ...fate, id: `${from} commits`, from, to: `file ${one.task}` }];
  });
}

export function picture(_: unknown, view: Facts): Board<MapReduceTypes["message"]> {
  if (view.settings.timed) return timelinePicture(view);
  const pins = [master(view), ...mapWorkers(view), ...reduceWorkers(view), ...output(view)];
  const files = Object.values(view.stateOf("GFS").output);
  return board(column([plot("job", pins, { height: 440 }), callout(calloutOf(view))], { gap: "tight" }), {
    description: files.length > 0 ? `GFS holds ${files.join(" and ")}.` : "GFS holds no output yet.",
    arrows: shuffle(view),
    message: (message, from, to) => {
      switch (message.type) {
        case "Map":
          return { from: `task m${message.map}`, route: "flow", quiet: view.stateOf("Master").failed.includes(to) };
        case "MapDone":
          return { to: `task m${message.map}`, route: "flow" };
        case "Reduce":
          return { from: `task r${message.reduce}`, route: "flow" };
        case "ReduceDone":
          return { to: `task r${message.reduce}`, route: "flow" };
        case "Read":
          return { from: reducerId(from, message.reduce), route: "flow", quiet: true };
        case "Region": {
          const reducer = reducerId(to, message.reduce);
          const word = message.words[0]?.toLowerCase();
          const ends = word ? { from: pairId(from, message.map, word), to: `${reducer} ${word}` } : { to: reducer };
          return { ...ends, route: "flow", quiet: !word };
        }
        case "Rename":
          return { from: reducerId(from, message.reduce), to: `file ${message.reduce}`, route: "flow" };
        case "Renamed":
          return { from: `file ${message.reduce}`, to: reducerId(to, message.reduce), route: "flow", quiet: true };
        case "Ping":
        case "Pong":
        case "Restarted":
          return { route: "flow", quiet: message.type !== "Restarted" };
      }
    },
  });
}
