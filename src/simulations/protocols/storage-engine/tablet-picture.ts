// A tablet as a stack of slabs, the memtable above the SSTables, with a column for each page. A read is a pin.
import {
  type Board,
  draw,
  ellipse,
  formatCount,
  type IllustrationMark,
  type IllustrationPart,
  type MarkList,
  type Pin,
  roundedRect,
  type View,
} from "../lab-kit";
import { lostWrites } from "./properties";
import { lookUp } from "./protocol";
import {
  crawledPages,
  engine,
  type Entries,
  type Entry,
  type File,
  FILTER_BITS,
  filterPositions,
  findKey,
  formatEntry,
  hasWrite,
  isTombstone,
  type Request,
  type State,
  type StorageTypes,
} from "./state";
import { freeWrites } from "./tablet-requests";
import { browserWindow, gravestone, pageHues, WINDOW } from "./tablet-art";
import { describeEntry, mergedFiles, nicknameOf, type Read, readOf, serverOf } from "./tablet-narration";

type Parts = MarkList<IllustrationPart>;
/** The left, top, width and height. */
type Area = readonly [number, number, number, number];

const WIDTH = 490;
const HEIGHT = 352;
const LEFT = 110;
const COLUMN = 93;
const TILE_WIDTH = COLUMN - 16;
const SLAB_WIDTH = COLUMN * crawledPages.length + 2;
const SLAB_HEIGHT = 52;
const SERVER_TOP = 74;
const GFS_TOP = 160;
const FLOOR = 328;
const LOG_ROWS = 4;
const FILTER_HEIGHT = 27;

interface Facts {
  readonly state: State;
  readonly did: Request["type"] | undefined;
  readonly read: Read | undefined;
  /** The crawler's latest write. */
  readonly latest: Entry | undefined;
  readonly lost: Entries;
  /** What each SSTable was merged from, by its id. */
  readonly origins: ReadonlyMap<number, string>;
  /** The height that the Bloom filters add to the server's memory. GFS lies that much lower. */
  readonly filtersHeight: number;
}

function factsOf({ step, steps, stateOf, settings }: View<StorageTypes>): Facts {
  const state = stateOf(engine);
  const request = step?.request;
  const compactions = steps.filter((each) => each.request?.type === "compact");
  return {
    state,
    did: request?.type,
    read: request?.type === "read" ? readOf(state, request.key) : undefined,
    latest: steps.flatMap((each) => (each.request?.type === "write" ? each.request.batch : [])).at(-1),
    lost: lostWrites(state),
    origins: new Map(
      compactions.map(({ previous, stateOf: after }) => [
        after(engine).files[0]?.id ?? 0,
        mergedFiles(previous.stateOf(engine), after(engine)),
      ]),
    ),
    filtersHeight: settings.filters ? Math.max(state.files.length, 2) * FILTER_HEIGHT : 0,
  };
}

const illustration = (id: string, [, , across, down]: Area, description: string, parts: Parts): IllustrationMark =>
  draw.illustration(id, { across, down, description, parts });

/** Pins a drawing whose coordinates start at the area's top left. */
const sketch = (id: string, area: Area, description: string, parts: Parts): Pin =>
  draw.box(...area, illustration(id, area, description, parts));

const hueOf = (key: string) => pageHues[nicknameOf(key)] ?? "grey";
const columnOf = (key: string): number => LEFT + 1 + COLUMN * crawledPages.findIndex((each) => each === key);
const topOf = (file: File, { state, filtersHeight }: Facts): number =>
  FLOOR + filtersHeight - (state.files.length - state.files.indexOf(file)) * (SLAB_HEIGHT + 2);
const listOf = (entries: Entries): string => entries.map(formatEntry).join(", ") || "nothing";

function page(key: string, { state, lost }: Facts): Pin {
  const area: Area = [columnOf(key) + 1, 0, ...WINDOW];
  const latest = state.acknowledged.findLast((entry) => entry.key === key);
  const isGone = latest !== undefined && isTombstone(latest) && !hasWrite(lost, latest);
  const window = illustration(
    `page ${nicknameOf(key)}`,
    area,
    `The page ${key}${isGone ? ", deleted" : ""}.`,
    browserWindow(key, nicknameOf(key), isGone),
  );
  const requests = [{ type: "write", batch: freeWrites(state).find(([entry]) => entry?.key === key) }];
  return draw.box(
    ...area,
    draw.column([window], { id: key, click: { label: `Crawl ${key}`, node: engine, requests } }),
  );
}

/** Returns what Ann has last been told, in two short lines. */
function newsOf({ state, read, latest, lost }: Facts): readonly string[] {
  if (read?.page && lost.some((entry) => entry.key === read.key && isTombstone(entry)))
    return [`gets ${read.page.value}`, "was “deleted”"];
  if (read)
    return [read.page ? `gets ${read.page.value}` : "not found", `${formatCount(read.opened.length, "file")} read`];
  const entry = lost.at(-1) ?? latest;
  if (!entry) return ["Ann", ""];
  const reply = isTombstone(entry) ? "deleted" : "saved";
  return [
    hasWrite(state.acknowledged, entry) ? `“${reply}”` : "no reply",
    isTombstone(entry) ? nicknameOf(entry.key) : `${nicknameOf(entry.key)} ${entry.value}`,
  ];
}

function ann(facts: Facts): Pin {
  const [first = "", second = ""] = newsOf(facts);
  const isWronged = facts.lost.length > 0;
  return sketch("Ann", [0, 0, LEFT - 4, 72], `Ann: ${first}, ${second}.`, [
    { face: "long hair", mood: isWronged ? "shocked" : "calm", x: 52, y: 18, size: 36 },
    { text: first, x: 52, y: 46, size: 16, tone: isWronged ? "bad" : undefined },
    { text: second, x: 52, y: 63, size: 14, light: true },
  ]);
}

const tileArea = ({ key }: Entry, top: number): Area => [columnOf(key) + 5, top + 21, TILE_WIDTH, 26];

/** Draws one version of a page. A version that a newer one hides is faded and struck out. */
function tile(entry: Entry, top: number, { state, lost }: Facts): Pin {
  const isHidden = lookUp(state, entry.key).found?.seq !== entry.seq;
  const isWrong = !isHidden && lost.some(({ key }) => key === entry.key);
  const ownHue = isTombstone(entry) ? "muted" : hueOf(entry.key);
  const hue = isWrong ? "red" : ownHue;
  const x = isTombstone(entry) ? 46 : TILE_WIDTH / 2;
  return sketch(`version ${entry.seq}`, tileArea(entry, top), `${formatEntry(entry)}.`, [
    { key: "tile", d: roundedRect(0, 0, TILE_WIDTH, 26), hue, share: isHidden ? 0.2 : 1 },
    {
      key: "words",
      text: entry.value,
      x,
      y: 13,
      size: isTombstone(entry) ? 14 : 16,
      hue: isHidden ? "muted" : "paper",
    },
    isTombstone(entry) && { key: "stone", d: gravestone, x: 11, y: 13, scale: 0.9, hue: "paper" },
    isHidden && { key: "strike", d: `M12 13h${TILE_WIDTH - 24}`, hue: "muted", weight: 1.2 },
  ]);
}

/** Outlines the crawler's latest write if it is still waiting to be logged, or a crash has lost it. */
function unsavedTile(top: number, { state, latest, lost }: Facts): readonly Pin[] {
  if (!latest || findKey(state.memory, latest.key) || hasWrite(state.log, latest)) return [];
  const isPromised = hasWrite(state.acknowledged, latest);
  if (isPromised && !(hasWrite(lost, latest) && state.server)) return [];
  const text = hasWrite(state.unlogged, latest) ? "waits" : "lost";
  const hue = isPromised ? "red" : hueOf(latest.key);
  return [
    sketch("unsaved", tileArea(latest, top), `${formatEntry(latest)}: ${text}.`, [
      { d: roundedRect(0, 0, TILE_WIDTH, 26), hue, weight: 1.8, dotted: true },
      { text, x: TILE_WIDTH / 2, y: 13, size: 16, hue },
    ]),
  ];
}

const title = (text: string): IllustrationPart => ({ key: "title", text, x: 8, y: 11, size: 14, align: "start" });

function memtable(facts: Facts): readonly Pin[] {
  const { memory, status } = facts.state;
  const top = SERVER_TOP + 6;
  const outline = roundedRect(0, 0, SLAB_WIDTH, SLAB_HEIGHT);
  const slab = sketch("memtable", [LEFT, top, SLAB_WIDTH, SLAB_HEIGHT], `The memtable holds ${listOf(memory)}.`, [
    { d: outline, hue: "paper", opacity: status === "down" ? 0 : 1 },
    { d: outline, hue: "muted", weight: 1.2, dotted: true },
    title(status === "down" ? "Memtable: lost" : "Memtable"),
  ]);
  return [slab, ...memory.map((entry) => tile(entry, top, facts)), ...unsavedTile(top, facts)];
}

/** Draws a Bloom filter in the server's memory, and marks the bits that a read tests. */
function filter(file: File, { state, read }: Facts): Pin {
  const tested = read ? filterPositions(read.key) : [];
  const bits = Array.from({ length: FILTER_BITS }, (_, bit): Parts => {
    const x = 104 + bit * 31;
    const isSet = file.bits.includes(bit);
    return [
      { d: roundedRect(x, 2, 27, 22, 4), hue: isSet ? "ink" : "paper", share: isSet ? 0.75 : 1 },
      { text: isSet ? "1" : "0", x: x + 13.5, y: 13, size: 15, hue: isSet ? "paper" : "ink" },
      {
        d: roundedRect(x - 1, 1, 29, 24),
        hue: isSet ? "orange" : "green",
        weight: 3.5,
        opacity: Number(tested.includes(bit)),
      },
    ];
  });
  const top = SERVER_TOP + SLAB_HEIGHT + 9 + state.files.indexOf(file) * FILTER_HEIGHT;
  const description = `The server keeps the Bloom filter of SSTable ${file.id} in memory.`;
  return sketch(`filter ${file.id}`, [LEFT - 52, top, SLAB_WIDTH + 52, FILTER_HEIGHT - 1], description, [
    { text: `Bloom filter ${file.id}`, x: 0, y: 13, size: 14, align: "start" },
    ...bits.flat(),
  ]);
}

/** Says what a read has done with a file, as its filter advised. */
function filterVerdict(file: File, { key, opened }: Read): IllustrationPart {
  const isOpened = opened.includes(file);
  const text = isOpened ? `read${findKey(file.entries, key) ? "" : " in vain"}` : "skipped";
  return { text, x: SLAB_WIDTH - 20, y: 11, size: 15, align: "end", hue: isOpened ? "orange" : "green" };
}

function sstable(file: File, facts: Facts): readonly Pin[] {
  const { filtersHeight, origins, read } = facts;
  const top = topOf(file, facts);
  const origin = origins.get(file.id);
  const name = `SSTable ${file.id}`;
  const outline = roundedRect(0, 0, SLAB_WIDTH, SLAB_HEIGHT, 3);
  const slab = sketch(name, [LEFT, top, SLAB_WIDTH, SLAB_HEIGHT], `${name} holds ${listOf(file.entries)}.`, [
    { d: outline, hue: "grey", share: 0.26 },
    { d: `M0 ${SLAB_HEIGHT - 3}h${SLAB_WIDTH}v3H0z`, hue: "grey", share: 0.7 },
    title(origin ? `${name} = memtable + ${origin}` : name),
    filtersHeight > 0 && read && filterVerdict(file, read),
  ]);
  return [slab, ...file.entries.map((entry) => tile(entry, top, facts))];
}

function commitLog({ state: { log }, filtersHeight }: Facts): Pin {
  const height = FLOOR - GFS_TOP - 12;
  const teeth = "l-4.7 6-4.7-6".repeat(10);
  const lines = log.slice(-LOG_ROWS).flatMap((entry, row): Parts => {
    const text = `${nicknameOf(entry.key)} ${isTombstone(entry) ? "gone" : entry.value}`;
    const hue = isTombstone(entry) ? "muted" : hueOf(entry.key);
    return [
      { key: `band ${entry.seq}`, d: roundedRect(4, 26 + 29 * row, 86, 25, 3), hue, share: 0.16 },
      { key: `line ${entry.seq}`, text, x: 47, y: 39 + 29 * row, size: 15, hue },
    ];
  });
  return sketch("log", [8, GFS_TOP + filtersHeight + 10, 94, height], `The log holds ${listOf(log)}.`, [
    { d: `M0 0h94v${height - 6}${teeth}z`, hue: "paper" },
    { d: `M0 0h94v${height - 6}${teeth}z`, hue: "grey", weight: 1 },
    { text: "Commit log", x: 47, y: 13, size: 14 },
    ...lines,
  ]);
}

/** Draws the server and GFS, with an arrow between them for whatever the step has moved. */
function machines({ state, did, latest, origins, filtersHeight }: Facts): Pin {
  const isDown = state.status === "down";
  const foot = 64 + filtersHeight;
  const server = roundedRect(1, 0, WIDTH - 2, foot, 8);
  const gfs = GFS_TOP + filtersHeight - SERVER_TOP;
  const isLogged = did === "log" || (did === "write" && latest !== undefined && hasWrite(state.log, latest));
  const arrow = (x: number, text: string, isUp = false): Parts => [
    {
      d: isUp ? `M${x} ${gfs + 8}V${foot + 3}m-5 7l5-7 5 7` : `M${x} ${foot}V${gfs + 8}m-5-7l5 7 5-7`,
      hue: "ink",
      weight: 2.2,
    },
    { text, x: x + 12, y: foot + 11, size: 14, align: "start" },
  ];
  const kind = state.files.length > 1 ? "merging" : "major";
  const [waiting] = state.unlogged;
  const status = {
    up: waiting ? `${nicknameOf(waiting.key)} unlogged` : "memory",
    down: "crashed",
    recovering: "recovering",
  }[state.status];
  const area: Area = [0, SERVER_TOP, WIDTH, HEIGHT + filtersHeight - SERVER_TOP];
  const parts: Parts = [
    { d: server, hue: isDown ? "grey" : "yellow", share: 0.14 },
    { d: server, hue: isDown ? "grey" : "yellow", weight: 1.6, dotted: isDown },
    { text: serverOf(state), x: 55, y: 23, size: 18, hue: isDown ? "muted" : "ink" },
    { text: status, x: 55, y: 44, size: 14, light: true },
    { d: roundedRect(1, gfs, WIDTH - 2, HEIGHT - GFS_TOP - 1, 8), hue: "blue", share: 0.09 },
    { text: "GFS: replicated files", x: WIDTH / 2, y: FLOOR + filtersHeight - SERVER_TOP + 11, size: 14 },
    ...(isLogged ? arrow(55, "append") : []),
    ...(did === "replay" ? arrow(55, "replay", true) : []),
    ...(did === "restart" ? arrow(200, "load the indexes", true) : []),
    ...(did === "flush" ? arrow(200, "minor compaction") : []),
    ...(did === "compact" ? arrow(200, `${origins.get(state.files[0]?.id ?? 0) ? kind : "minor"} compaction`) : []),
  ];
  return sketch("machines", area, `${serverOf(state)}: ${status}.`, parts);
}

/** Draws a read as a pin through its page's column, with a bead on each slab that it opens. */
function readingPin(read: Read, facts: Facts): Pin {
  const top = SERVER_TOP - 8;
  const beads = [SERVER_TOP + 6, ...read.opened.map((file) => topOf(file, facts))].map((y) => y + 34 - top);
  return sketch(
    "pin",
    [columnOf(read.key) + COLUMN - 15, top, 16, FLOOR + facts.filtersHeight - top],
    `A read of ${read.key}.`,
    [
      { d: `M8 6V${(beads.at(-1) ?? 0) + 14}`, hue: "ink", weight: 2.5 },
      { d: ellipse(8, 7, 7), hue: "ink" },
      { d: beads.map((y) => ellipse(8, y, 4.5)).join(""), hue: "ink" },
    ],
  );
}

export function tabletPicture(view: View<StorageTypes>): Board<never> {
  const facts = factsOf(view);
  const { state, read, filtersHeight } = facts;
  const isCrawled = crawledPages.some((key) => key === read?.key);
  const items = [
    machines(facts),
    ann(facts),
    ...crawledPages.map((key) => page(key, facts)),
    commitLog(facts),
    ...memtable(facts),
    ...(filtersHeight > 0 && state.status !== "down" ? state.files.map((file) => filter(file, facts)) : []),
    ...state.files.toReversed().flatMap((file) => sstable(file, facts)),
    read && isCrawled && readingPin(read, facts),
    read &&
      !isCrawled &&
      sketch("wanted", [LEFT + 60, GFS_TOP + filtersHeight - 21, 250, 20], `A read of ${read.key}.`, [
        { text: `Is ${read.key} here?`, x: 125, y: 10, size: 16 },
      ]),
  ];
  const holdings = [
    `The memtable holds ${listOf(state.memory)}.`,
    ...state.files.map(
      ({ id, entries }) => `SSTable ${id} holds ${entries.map(describeEntry).join(", ") || "nothing"}.`,
    ),
  ];
  const root = draw.plot("stage", items, {
    x: [0, WIDTH],
    y: [0, HEIGHT + filtersHeight],
    keepsShape: true,
    width: 450,
    height: 320,
  });
  return draw.board<never>(root, { description: holdings.join(" "), omits: [engine] });
}
