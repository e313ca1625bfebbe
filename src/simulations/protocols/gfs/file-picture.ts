// A whole file: a till roll cut into chunks, the master's index card, and the replicas on eight chunkservers.
import {
  type Board,
  type BoardGrip,
  clamp,
  draw,
  formatCount,
  type IllustrationPart,
  joinList,
  type Pin,
  type Stroke,
  type View,
} from "../lab-kit";
import { across, down, middleOf, page } from "./areas";
import { groceryAt } from "./groceries";
import {
  chunkIndexOf,
  chunkserversOf,
  chunkSize,
  chunkTint,
  faceOf,
  fileSize,
  type GfsTypes,
  hasScanned,
  rangeSize,
  type ScanTraffic,
  scanTrafficOf,
} from "./state";

const { bands, board, cell, columns, illustration, label, pin, plot, server, space, stroke } = draw;

type Facts = View<GfsTypes>;

/** The roll's drawing has one unit for each megabyte, after the part that is still rolled up. */
const roll = { start: 36, across: 36 + fileSize + 30, down: 58 };
const layout = bands(page, { file: 24, grip: 5.5, index: 29.5, pipes: 12, servers: 29 });
const middle = columns(layout.index, { master: 50, lookups: 19.5, face: 13, gap: 0.5, name: 17 });
const indexRows = bands(middle.master, { name: 9, entries: 19.5, foot: 1 });
const { card } = columns(indexRows.entries, { left: 1.2, card: 48, right: 0.8 });
const { count: countRow, lines: lookupLines } = bands(middle.lookups, {
  above: 2.5,
  count: 8,
  lines: 8.4,
  below: 10.6,
});
const { face } = bands(middle.face, { above: 3.5, face: 18, below: 8 });
const { disks } = bands(layout.servers, { name: 9.5, disks: 18.6, foot: 0.9 });
/** Both the index and a chunkserver stack their cells three high. */
const stack = { rows: 3, gap: 0.006 };
/** The room at each side of a mark, in shares of its chunkserver's column. */
const margins = { card: 0.04, replica: 0.15 };
/** The width over which the pipes fan out as they reach Bob. */
const pipeSpread = 0.08;
const serversTop = layout.servers.y;
const bobX = middleOf(across(face));
const [, bobBottom] = down(face);

function pieceOfRoll(index: number, megabytesRead: number): IllustrationPart[] {
  const x = roll.start + index * chunkSize;
  const tint = chunkTint(index);
  const paper = `M3 4h${chunkSize - 4}${"l-3 4 3 4".repeat(5)}H3${"l-3-4 3-4".repeat(5)}z`;
  const read = clamp(megabytesRead - index * chunkSize, 0, chunkSize);
  return [
    { d: paper, x, tint, opacity: read > 0 ? 0.34 : 0.14 },
    { d: paper, x, tint, weight: 1 },
    { d: "M26 30h28M26 36h18", x, hue: "muted", weight: 1.2, opacity: 0.6 },
    ...groceryAt(index % 2 === 0 ? "apples" : "bread", x + 7, 24, 16),
    { text: `${index + 1}`, x: x + chunkSize / 2, y: 15, hue: "ink" },
    { d: `M0 47h${read}v6H0z`, x, tint },
  ];
}

function tillRoll(megabytesRead: number, view: Facts): Pin {
  const chunks = view.stateOf("Master").table ?? [];
  const parts: IllustrationPart[] = [
    { d: "M14 4h25v40H14z", hue: "grey", share: 0.14 },
    { d: "M14 4h25M14 44h25", hue: "muted", weight: 1 },
    { d: "M2 4v40a13 4 0 0 0 26 0V4z", hue: "grey", share: 0.3 },
    { d: "M2 4a13 4 0 0 0 26 0a13 4 0 0 0-26 0", hue: "grey", share: 0.14 },
    { d: "M2 4a13 4 0 0 0 26 0a13 4 0 0 0-26 0v40a13 4 0 0 0 26 0V4M11 4h8", hue: "muted", weight: 1 },
    { d: `M${roll.start} 47h${fileSize}v6h-${fileSize}z`, hue: "grey", share: 0.16 },
    ...chunks.flatMap((_, index) => pieceOfRoll(index, megabytesRead)),
  ];
  const description = `The file is cut into ${formatCount(chunks.length, "chunk")} of ${chunkSize} MB.`;
  return pin(
    across(page),
    down(layout.file),
    illustration("file", { across: roll.across, down: roll.down, parts, description }),
  );
}

function master({ lookups }: ScanTraffic, view: Facts): (Pin | Stroke)[] {
  const table = view.stateOf("Master").table ?? [];
  const entries = table.map((replicas, index) => {
    const x = card.x + (Math.floor(index / stack.rows) * card.width) / 2;
    const y = card.y + ((index % stack.rows) * card.height) / stack.rows;
    const text = `${index + 1}: ${replicas.join(" ")}`;
    const look = lookups.includes(index) ? ({ state: "context", tint: chunkTint(index) } as const) : undefined;
    const entry = cell(`entry ${index + 1}`, { text, short: replicas.join(" "), state: "empty", ...look });
    return pin([x, x + card.width / 2 - stack.gap], [y, y + card.height / stack.rows - stack.gap], entry);
  });
  const hairlines = [...new Set(lookups)].map((index) => {
    const y = lookupLines.y + (index * lookupLines.height) / table.length;
    const points = across(lookupLines).map((x) => [x, y] as const);
    return stroke(`lookup ${index + 1}`, points, { style: "thin", tint: chunkTint(index) });
  });
  const count = lookups.length > 0 ? formatCount(lookups.length, "lookup") : "";
  return [
    pin(across(middle.master), down(middle.master), server("Master", { role: "has only this index", holds: space() })),
    ...entries,
    ...hairlines,
    pin(middleOf(across(countRow)), middleOf(down(countRow)), label("lookups", count)),
    stroke("Bob asks", [[face.x, middleOf(down(lookupLines))]]),
    stroke("Bob receives", [[bobX, bobBottom]]),
  ];
}

function chunkservers({ ranges }: ScanTraffic, view: Facts): (Pin | Stroke)[] {
  const servers = chunkserversOf(view);
  const pitch = 1 / servers.length;
  return servers.flatMap((id, nth) => {
    const within = (margin: number) => [(nth + margin) * pitch, (nth + 1 - margin) * pitch] as const;
    const replicas = (view.stateOf(id).stores ?? []).map((index, row) => {
      const hasServed = ranges.some((one) => one.index === index && one.from === id);
      const y = disks.y + (row * disks.height) / stack.rows;
      const look = { text: `${index + 1}`, tint: chunkTint(index), faint: view.down.includes(id) };
      return pin(
        within(margins.replica),
        [y, y + disks.height / stack.rows - stack.gap],
        cell(`${id} chunk ${index + 1}`, { ...look, state: hasServed ? "final" : "context" }),
      );
    });
    return [pin(within(margins.card), [serversTop, 1], server(id, { holds: space() })), ...replicas];
  });
}

/** One thick line for each replica that has served a range. */
function pipes({ ranges }: ScanTraffic, view: Facts): Stroke[] {
  const servers = chunkserversOf(view);
  const lines = ranges.map(({ index, from }) => {
    const start = (servers.indexOf(from) + 0.5) / servers.length;
    const end = bobX + (start - 0.5) * pipeSpread;
    const points = Array.from({ length: 21 }, (_, nth) => {
      const t = nth / 20;
      const eased = t * t * (3 - 2 * t);
      const rise = 0.9 * t * (1 - t) ** 2 + 0.6 * t * t * (1 - t) + t ** 3;
      return [start + (end - start) * eased, serversTop + (bobBottom - serversTop) * rise] as const;
    });
    return stroke(`chunk ${index + 1} from ${from}`, points, { style: "thick", tint: chunkTint(index) });
  });
  return [...new Map(lines.map((line) => [line.id, line])).values()];
}

function reader(megabytesRead: number, view: Facts): Pin[] {
  const mood = hasScanned(view) ? "glad" : "calm";
  const parts = [{ face: faceOf("Bob"), mood, x: 24, y: 25, size: 46 } as const];
  const words = label("Bob name", "Bob", { detail: megabytesRead > 0 ? `${megabytesRead} MB` : "", align: "start" });
  return [
    pin(across(face), down(face), illustration("Bob", { across: 48, down: 50, parts, description: "" })),
    pin(across(middle.name), middleOf(down(face)), words),
  ];
}

const grips = Array.from({ length: fileSize / rangeSize }, (_, nth): BoardGrip => {
  const value = (nth + 1) * rangeSize;
  return {
    setting: "readSize",
    value,
    text: `${value} MB`,
    on: "file",
    at: [(roll.start + value) / roll.across, 1.05],
  };
});

export function filePicture(view: Facts): Board<GfsTypes["message"]> {
  const traffic = scanTrafficOf(view);
  const megabytesRead = view.stateOf("Bob").scan?.offset ?? 0;
  const items = [
    tillRoll(megabytesRead, view),
    ...master(traffic, view),
    ...pipes(traffic, view),
    ...reader(megabytesRead, view),
    ...chunkservers(traffic, view),
  ];
  const sources = joinList([...new Set(traffic.ranges.map(({ from }) => from))]) || "no chunkserver";
  return board(plot("cluster", items, { height: 470 }), {
    description: `Bob has made ${formatCount(traffic.lookups.length, "lookup")} at the master, and read from ${sources}.`,
    omits: ["Ann"],
    grips,
    message: (message) => {
      if (message.type === "FindChunk") return { from: "Bob asks", route: "straight" };
      if (message.type === "ChunkAt") return { to: "Bob asks", route: "straight" };
      if (message.type === "ReadRange") return { from: "Bob receives", route: "flow", quiet: true };
      if (message.type !== "Range") return { route: "flow", quiet: true };
      const tint = chunkTint(chunkIndexOf(message.offset));
      return { to: "Bob receives", route: "flow", tint, hidden: hasScanned(view) };
    },
  });
}
