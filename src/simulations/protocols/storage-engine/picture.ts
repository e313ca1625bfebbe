// A picture for each design, on a canvas of 600 × 376.
import {
  type Board,
  type BoardArrow,
  type CellMark,
  draw,
  formatCount,
  type LabelMark,
  type MarkList,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import { type Activity, activityOf, caption, pageAccessesIn, pageNumber } from "./narration";
import { lostWrites } from "./properties";
import { lookUp } from "./protocol";
import {
  type Design,
  engine,
  type Entries,
  type Entry,
  FILTER_BITS,
  filterPositions,
  findKey,
  formatEntry,
  frameOf,
  groceries,
  hasWrite,
  isDirty,
  KEYS_PER_PAGE,
  leavesOf,
  type Page,
  POOL_FRAMES,
  RECORDS_PER_CHECKPOINT,
  type State,
  type StorageTypes,
  type Task,
  workloadOf,
} from "./state";
import { tabletPicture } from "./tablet-picture";

type Items = MarkList<Pin | Stroke>;
type Look = Partial<CellMark>;
interface Layout {
  readonly items: Items;
  readonly arrows?: MarkList<BoardArrow>;
}

const box = (id: string, x: number, y: number, width: number, height: number, look: Look): Pin =>
  draw.box(x, y, width, height, draw.cell(id, look));

const note = (id: string, x: number, y: number, text: string, look: Partial<LabelMark> = {}): Pin =>
  draw.pin(x, y, draw.label(id, text, { width: 3, ...look }));

/** Draws an enclosure from `x` to the right edge. */
const panel = (id: string, title: string, x: number, y: number, height: number): Pin =>
  draw.pin([x, 600], [y, y + height], draw.column([draw.space()], { id, title }));

const ann = (x = 0, role = ""): Pin => draw.pin([x, x + 180], [0, 52], draw.person("Ann", { role }));

/** Draws Ann's request as a speech bubble. */
const bubble = (id: string, x: number, width: number, text: string): Pin =>
  box(id, x, 8, width, 36, { text, state: "selected", shape: "pill" });

/** An invisible point at which an arrow can end. */
const anchor = (id: string, x: number, y: number): Stroke => draw.stroke(id, [[x, y]]);

const arrow = (from: string, to: string, look: Partial<BoardArrow> = {}): BoardArrow => ({
  id: `${from} > ${to}`,
  from,
  to,
  route: "flow",
  ...look,
});

const entryLook = (entry: Entry): Look => ({ text: formatEntry(entry), short: entry.value, tint: entry.key });

const powerCut: Look = { text: "Power cut", state: "wrong" };
const wiped: Look = { text: "Wiped by the crash", short: "Wiped", state: "wrong" };

// Memory above the disk, which holds the log and either a data file or a checkpoint.

type Here = View<StorageTypes>;

const storedLook = (entry: Entry): Look =>
  entry.seq > 0 ? entryLook(entry) : { ...entryLook(entry), tint: undefined, state: "context" };

/** Returns every record that has been in the log, including those that have since been discarded. */
const everLogged = ({ written }: Activity, { steps }: Here): Entries =>
  written.filter((entry) => steps.some(({ stateOf }) => hasWrite(stateOf(engine).log, entry)));

function memory({ state, did, isDown }: Activity): Items {
  const title = state.status === "recovering" || did === "replay" ? "Memory, after the crash" : "Memory";
  const cells = state.memory.map((entry, at) => {
    const mark: Look = findKey(lostWrites(state), entry.key)
      ? { state: "wrong", detail: "write lost" }
      : hasWrite(state.unlogged, entry)
        ? { state: "pending", detail: "not logged" }
        : {};
    return box(`memory ${entry.key}`, 214 + at * 128, 42, 116, 64, { ...storedLook(entry), ...mark });
  });
  return [panel("memory", title, 200, 0, 124), ...(isDown ? [box("wiped", 214, 42, 372, 64, wiped)] : cells)];
}

const file = (name: string, x: number, entries: Entries): Items => [
  box("file", x, 226, 122, 116, { state: "context" }),
  ...entries.map((entry, at) => box(`file ${entry.key}`, x + 7, 233 + at * 35, 108, 32, storedLook(entry))),
  note("file name", x + 61, 358, name, { tone: "strong", width: 1 }),
];

/** Draws the records that this step appended to the log, or replayed from it. */
const logArrows = ({ before, state, did }: Activity, appended: string | undefined): MarkList<BoardArrow> =>
  state.log.map((entry) => {
    const cell = `memory ${entry.key}`;
    const record = `log ${entry.seq}`;
    const tint = entry.key;
    if (did === "replay") return arrow(record, cell, { tint, text: state.log.length > 3 ? undefined : "replay" });
    return !hasWrite(before.log, entry) && arrow(cell, record, { tint, text: appended });
  });

function replies({ state, written }: Activity): Items {
  return written.map((entry, at) => {
    const isSaved = hasWrite(state.acknowledged, entry);
    const tone = hasWrite(lostWrites(state), entry) ? "bad" : isSaved ? "good" : undefined;
    const text = `${formatEntry(entry)}, ${isSaved ? "saved" : "no reply"}`;
    return note(`reply ${entry.seq}`, 4, 76 + at * 26, text, { tone, align: "start" });
  });
}

function logLayout(activity: Activity, view: Here): Layout {
  const { state, did } = activity;
  const records = workloadOf(view).writes.map((_, at) => {
    const entry = state.log[at];
    const x = 214 + at * 128;
    return entry
      ? box(`log ${entry.seq}`, x, 260, 116, 64, { ...entryLook(entry), detail: `record ${at + 1}` })
      : box(`free ${at}`, x, 260, 116, 64, { state: "empty" });
  });
  const isReplying = did === "log" && view.rules.flush;
  return {
    items: [
      ann(),
      ...replies(activity),
      ...memory(activity),
      panel("disk", "Disk", 0, 200, 176),
      ...file("Data file", 64, state.files[0]?.entries ?? []),
      ...records,
      note("log name", 400, 358, "Log", { tone: "strong" }),
      anchor("client", 108, 30),
      anchor("server", 198, 30),
      anchor("loaded", 272, 126),
      isReplying && note("reply", 156, 12, "2. reply", { tone: "strong", width: 1 }),
    ],
    arrows: [
      ...logArrows(activity, isReplying ? "1. flush" : "flush"),
      did === "restart" && arrow("file", "loaded", { text: "load" }),
      did === "write" && arrow("client", "server", { route: "straight" }),
      isReplying && arrow("server", "client", { route: "straight" }),
    ],
  };
}

/** Draws the checkpoint at its position in the log. */
function checkpointLayout(activity: Activity, view: Here): Layout {
  const { state, did } = activity;
  const logged = everLogged(activity, view);
  const [checkpoint] = state.files;
  const slots = checkpoint ? workloadOf(view).writes.flat().length : RECORDS_PER_CHECKPOINT;
  const records = Array.from({ length: slots }, (_, at) => {
    const entry = logged[at];
    const x = 14 + at * 61 + (at < RECORDS_PER_CHECKPOINT ? 0 : 146);
    if (!entry) return box(`free ${at}`, x, 260, 57, 64, { state: "empty" });
    const look: Look = hasWrite(state.log, entry) ? { tint: entry.key } : { state: "discarded" };
    return box(`log ${entry.seq}`, x, 260, 57, 64, {
      ...look,
      text: entry.key,
      short: entry.value,
      detail: `= ${entry.value}`,
    });
  });
  const discarded = logged.length - state.log.length;
  return {
    items: [
      ann(),
      ...memory(activity),
      panel("disk", "Disk", 0, 200, 176),
      ...records,
      ...(checkpoint ? file("Checkpoint", 329, checkpoint.entries) : []),
      note("log name", 164, 358, discarded > 0 ? `Log: ${discarded} records discarded` : "Log", { tone: "strong" }),
      did === "replay" && note("cost", 526, 358, `${state.log.length} replayed`, { tone: "good", width: 1 }),
      anchor("loaded", did === "replay" ? 272 : 390, 126),
    ],
    arrows: [
      ...logArrows(activity, undefined),
      checkpoint && (did === "restart" || did === "replay") && arrow("file", "loaded", { text: "load" }),
      did === "checkpoint" && arrow("loaded", "file", { text: "save" }),
    ],
  };
}

// Three views of an LSM tree: its layers, one file's Bloom filter, and everything that it has written.

/** The memtable, whose id is 0, or a file. */
interface Layer {
  readonly id: number;
  readonly entries: Entries;
  readonly y: number;
  /** True for a file that this step's compaction has replaced. */
  readonly isReplaced: boolean;
}

/** Each key has its own column. */
const columnOf = (key: string): number => 124 + groceries.findIndex((each) => each === key) * 93;

function layersOf({ before, state, did }: Activity): readonly Layer[] {
  const replaced = did === "compact" ? before.files : [];
  // The third file is the result of the only compaction, and stays where it first appeared.
  const files = state.files.map((file, at) => ({ ...file, y: file.id > 2 ? 312 : 196 + at * 96, isReplaced: false }));
  return [
    { id: 0, entries: state.memory, y: 76, isReplaced: false },
    ...replaced.map((file, at) => ({ ...file, y: 176 + at * 68, isReplaced: true })),
    ...files,
  ];
}

function layer({ id, entries, y, isReplaced }: Layer, state: State): Items {
  const cells = entries.map((entry) => {
    const isNewest = lookUp(state, entry.key).found?.seq === entry.seq;
    const fill = isReplaced ? (isNewest ? "empty" : "discarded") : isNewest ? "final" : "context";
    // An entry keeps its id, so that it slides into the file that takes it over.
    const name = `${fill === "empty" ? "copied" : "entry"} ${entry.seq}`;
    return box(name, columnOf(entry.key), y + 7, 85, 40, { ...entryLook(entry), state: fill });
  });
  return [
    box(`layer ${id}`, 117, y, 471, 54, { state: "empty", faint: isReplaced }),
    note(`name ${id}`, 108, y + (id ? 27 : 36), id ? `File ${id}` : "Memtable", { align: "end", tone: "strong" }),
    ...cells,
  ];
}

function lsmLayout(activity: Activity): Layout {
  const { state, did, key, batch, opened, isDown } = activity;
  const layers = layersOf(activity);
  const isRead = did === "read";
  const visited = layers.filter(({ id }) => isRead && (id === 0 || opened.some((file) => file.id === id)));
  const path = visited.map(({ id, entries }) => {
    const found = findKey(entries, key);
    return found ? `entry ${found.seq}` : `miss ${id}`;
  });
  const miss: Look = { text: "not here", short: "no", state: "pending" };
  return {
    items: [
      ann(),
      panel("memory", "Memory", 0, 62, 82),
      panel("disk", "Disk", 0, 162, 214),
      ...layers.flatMap((each) => layer(each, state)),
      isDown && box("wiped", 124, 83, 457, 40, wiped),
      ...visited.map(
        ({ id, y, entries }) => !findKey(entries, key) && box(`miss ${id}`, columnOf(key), y + 13, 85, 28, miss),
      ),
      ...batch.map((entry) => bubble(`ask ${entry.key}`, columnOf(entry.key), 85, "write")),
      isRead && bubble(`ask ${key}`, columnOf(key), 85, `${key}?`),
      isRead &&
        note("cost", key === "tea" ? 486 : 598, 26, `${formatCount(opened.length, "file")} read`, {
          align: "end",
          detail: "",
        }),
      anchor("source", 538, did === "flush" ? 100 : 196),
      anchor("target", 538, did === "flush" ? 228 : 342),
    ],
    arrows: [
      ...path.map((id, at) => arrow(path[at - 1] ?? `ask ${key}`, id)),
      ...batch.map((entry) => arrow(`ask ${entry.key}`, `entry ${entry.seq}`)),
      (did === "flush" || did === "compact") && arrow("source", "target", { text: did, weight: "thick" }),
    ],
  };
}

function filterAnswer({ key, found, opened }: Activity): Items {
  const isRuledOut = opened.length === 0;
  const answer: Look = isRuledOut
    ? { text: "Definitely not", short: "No", detail: "a bit is 0" }
    : { text: "Maybe", detail: "both bits are 1" };
  const outcome = isRuledOut
    ? "No need to read the file"
    : found
      ? `Found “${key}”`
      : `False positive: no “${key}” here`;
  return [
    bubble("ask", 240, 120, `${key}?`),
    box("answer", 424, 0, 176, 54, { ...answer, state: "context" }),
    note("outcome", 345, 346, outcome, { tone: isRuledOut || found ? "good" : "bad", detail: "", width: 4 }),
  ];
}

function bloomLayout(activity: Activity): Layout {
  const { state, did, key, found } = activity;
  const { entries = [], hashed = 0, bits = [] } = state.files[0] ?? {};
  const added = entries.slice(0, hashed);
  const isRead = did === "read";
  const probes = isRead ? filterPositions(key) : [];
  const cells = Array.from({ length: FILTER_BITS }, (_, bit) => {
    const tint = groceries[added.findIndex((entry) => filterPositions(entry.key).includes(bit))];
    const isProbed = probes.includes(bit);
    const look: Look = bits.includes(bit)
      ? { text: "1", tint, state: isProbed || !isRead ? "final" : "context" }
      : { text: "0", state: isProbed ? "selected" : "context", faint: !isProbed };
    return box(`bit ${bit}`, 90 + bit * 51.4, 128, 47, 60, look);
  });
  const keys = entries.map((entry, at) =>
    box(entry.key, 108 + at * 176, 272, 122, 48, {
      text: entry.key,
      tint: at < hashed ? groceries[at] : undefined,
      state: at < hashed && (!isRead || entry === found) ? "final" : "context",
    }),
  );
  const hashes = added.flatMap((entry, at) =>
    filterPositions(entry.key).map((bit) => {
      const matters = probes.includes(bit) || (did === "hash" && at === hashed - 1);
      return arrow(entry.key, `bit ${bit}`, { tint: groceries[at], state: matters ? undefined : "context" });
    }),
  );
  return {
    items: [
      ann(124),
      note("filter", 0, 158, "Filter", { detail: "in memory", align: "start" }),
      ...cells,
      note("file", 0, 296, "File", { detail: "on disk", align: "start" }),
      panel("disk", "", 90, 256, 116),
      ...keys,
      ...(isRead ? filterAnswer(activity) : []),
    ],
    arrows: [...hashes, ...probes.map((bit) => arrow("ask", `bit ${bit}`))],
  };
}

/** Draws a bar of Ann's records, and below it a bar for each kind of disk write. */
function amplificationLayout({ written, isDown }: Activity, { steps }: View<StorageTypes>): Layout {
  const filesFrom = (task: Task): readonly Entries[] =>
    steps.flatMap(({ request, stateOf }) => (request?.type === task ? [stateOf(engine).files[0]?.entries ?? []] : []));
  const logged = steps.flatMap(({ previous, stateOf }) =>
    stateOf(engine).log.slice(previous.stateOf(engine).log.length),
  );
  const rows = [written, logged, filesFrom("flush").flat(), ...filesFrom("compact")];
  const bars = rows.flatMap((entries, row): Items => {
    if (entries.length === 0) return [];
    const y = row === 0 ? 10 : 60 + row * 42;
    const tint = groceries[Math.min(row, 3)];
    const records = entries.toSorted((a, b) => a.seq - b.seq);
    return [
      row > 0 && note(`name ${row}`, 16, y + 17, ["Log", "Flush"][row - 1] ?? "Compaction", { tint, align: "start" }),
      ...records.map(({ key, seq }, at) =>
        box(`row ${row} ${seq}`, 124 + at * 54, y, 50, 34, { text: key, short: "", tint }),
      ),
      note(`count ${row}`, 130 + entries.length * 54, y + 17, `${entries.length}`, { detail: "", align: "start" }),
    ];
  });
  const total = rows.slice(1).flat().length;
  const text = `Write amplification: ${total} ÷ ${written.length} = ${Number((total / written.length).toFixed(2))}`;
  return {
    items: [
      ann(0, "writes"),
      panel("disk", "The disk writes", 0, 66, 252),
      ...bars,
      isDown
        ? box("crash", 80, 332, 440, 44, powerCut)
        : total > 0 && box("ratio", 80, 332, 440, 44, { text, state: "selected" }),
    ],
  };
}

// Two views of a store of pages: the B-tree that finds them, and the buffer pool that caches them.

const [readTint, writtenTint] = groceries;

/** `next` is the lowest key of the following leaf. */
function leaf({ low, entries }: Page, next: string | undefined, centre: number, key: string, tint?: string): Items {
  const slots = Math.max(entries.length, KEYS_PER_PAGE);
  const x = centre - slots * 21.5;
  const isFull = slots > KEYS_PER_PAGE;
  const range = low === "" ? `below ${next}` : next ? `${low} to ${Number(next) - 1}` : `${low} and up`;
  const keys = Array.from({ length: slots }, (_, slot) => {
    const text = entries[slot]?.key;
    const look: Look = text === key ? { text, tint } : { text, state: text ? "context" : "empty" };
    return box(text ? `key ${text}` : `free ${low} ${slot}`, x + 1 + slot * 43, 274, 41, 46, look);
  });
  return [
    box(`page ${low}`, x - 5, 266, slots * 43 + 10, 62, { state: isFull ? "wrong" : tint ? "context" : "empty", tint }),
    ...keys,
    note(`range ${low}`, centre, 348, isFull ? "too full" : range, isFull ? { tone: "bad" } : { tint }),
  ];
}

function treeLayout({ before, state, did, key, page: target, isDown }: Activity): Layout {
  const leaves = leavesOf(state);
  const left = 324 - leaves.length * 34;
  const isNew = (page: Page | undefined): boolean => page !== undefined && pageNumber(before, page) === 0;
  const tints = leaves.map((page, at) => {
    if (page === target) return did === "read" ? readTint : writtenTint;
    return isNew(page) || isNew(leaves[at + 1]) ? writtenTint : undefined;
  });
  const rootTint = did === "split" ? writtenTint : target && readTint;
  const branches = leaves.flatMap((page, at): Items => {
    const separator: Look = isNew(page) ? { tint: tints[at] } : { state: "context" };
    return [
      at > 0 && box(`separator ${page.low}`, left + at * 68 - 46, 103, 44, 46, { text: page.low, ...separator }),
      box(`pointer ${page.low}`, left + at * 68 + 3, 119, 14, 14, { shape: "disc", tint: tints[at] }),
      ...leaf(page, leaves[at + 1]?.low, ((at + 0.5) * 600) / leaves.length, key, tints[at]),
    ];
  });
  const cost = `${[rootTint, ...tints].filter(Boolean).length} of ${leaves.length + 1} pages read`;
  return {
    items: [
      ann(124),
      isDown && box("crash", 240, 8, 240, 36, powerCut),
      target && bubble("ask", 240, 120, `${did === "read" ? "find" : "insert"} ${key}`),
      box("root", left - 8, 95, 616 - 2 * left, 62, { state: rootTint ? "context" : "empty", tint: rootTint }),
      note("root name", left - 20, 126, "Root page", { align: "end", tone: "strong" }),
      ...branches,
      did === "read" && note("cost", 598, 26, cost, { align: "end", detail: "" }),
    ],
    arrows: [
      target && arrow("ask", "root"),
      ...leaves.map(({ low }, at) =>
        arrow(`pointer ${low}`, `page ${low}`, tints[at] ? { tint: tints[at], weight: "thick" } : { state: "context" }),
      ),
    ],
  };
}

const pageLook = (state: State, page: Page): Look => ({
  text: `Page ${pageNumber(state, page)}`,
  detail: page.entries.map(formatEntry).join(),
  tint: page.entries[0]?.key,
});

function frames({ state, page, isMiss, isDown }: Activity): Items {
  if (isDown) return [box("wiped", 216, 62, 368, 70, wiped)];
  return Array.from({ length: POOL_FRAMES }, (_, slot): Items => {
    const frame = state.pool.find((each) => each.slot === slot);
    const id = `frame ${slot}`;
    const x = 216 + slot * 190;
    if (!frame) return [box(id, x, 62, 178, 70, { text: "free", state: "empty" })];
    const look = pageLook(state, frame);
    const dirty: Look = isDirty(state, frame) ? { state: "pending", text: `${look.text}, dirty` } : {};
    const isNextToGo = state.pool.length === POOL_FRAMES && frame === state.pool[0];
    return [
      box(id, x, 62, 178, 70, { ...look, ...dirty, sign: frame === page && !isMiss ? "success" : undefined }),
      isNextToGo && note("next to go", x + 89, 47, "least recently used"),
    ];
  }).flat();
}

function poolLayout(activity: Activity, view: View<StorageTypes>): Layout {
  const { state, did, key, page, isMiss, victim, isWrittenBack } = activity;
  const recent = pageAccessesIn(view.steps, view).slice(-6);
  const tally = recent.map((use, at) =>
    box(`use ${at}`, (at % 3) * 64, at < 3 ? 76 : 114, 60, 32, {
      text: use.isMiss ? "miss" : "hit",
      state: at === recent.length - 1 ? "selected" : "empty",
    }),
  );
  const loaded = isMiss ? page : undefined;
  const saved = isWrittenBack ? victim : undefined;
  const stored = state.pages.map((each, at) =>
    box(`page ${each.low}`, 14 + at * 116, 288, 108, 70, {
      ...pageLook(state, each),
      state: each.low === loaded?.low || each.low === saved?.low ? "final" : "context",
    }),
  );
  const slot = `frame ${page && frameOf(state, page)?.slot}`;
  const bold = { route: "straight", weight: "thick" } as const;
  return {
    items: [
      ann(0, key && `${did === "read" ? "reads" : "updates"} ${key}`),
      ...tally,
      panel("memory", "Buffer pool, in memory", 200, 0, 148),
      ...frames(activity),
      panel("disk", "Disk", 0, 248, 128),
      ...stored,
    ],
    arrows: [
      loaded && arrow(`page ${loaded.low}`, slot, { ...bold, tint: key, text: "load" }),
      saved && arrow(slot, `page ${saved.low}`, { ...bold, tint: saved.entries[0]?.key, text: "write back" }),
    ],
  };
}

const layouts: Readonly<Record<Exclude<Design, "tablet">, (activity: Activity, view: View<StorageTypes>) => Layout>> = {
  log: logLayout,
  checkpoint: checkpointLayout,
  lsm: lsmLayout,
  bloom: bloomLayout,
  amplification: amplificationLayout,
  "b-tree": treeLayout,
  pool: poolLayout,
};

export function picture(_: unknown, view: View<StorageTypes>): Board<never> {
  const { design } = view.settings;
  if (design === "tablet") return tabletPicture(view);
  const activity = activityOf(view.step, view, view);
  const { items, arrows = [] } = layouts[design](activity, view);
  const root = draw.plot("stage", items, { x: [0, 600], y: [0, 376], width: 450, height: 300 });
  const description = caption(activity, view) ?? "The engine is waiting for Ann's next request.";
  return draw.board<never>(root, { description, arrows, omits: [engine] });
}
