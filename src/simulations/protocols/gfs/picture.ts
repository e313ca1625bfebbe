// One chunk, as in Figure 2. Each chunkserver holds its buffer above its replica, which is a piece of till roll.
import {
  type Area,
  type Board,
  type BoardArrow,
  type BoardFocus,
  type BoardMessage,
  type CellMark,
  clamp,
  draw,
  type Extent,
  joinList,
  leasesOverlap,
  type Mark,
  type Pin,
  sends,
  type Stroke,
  type View,
} from "../lab-kit";
import { across, down, middleOf, page } from "./areas";
import { readsIn, wrongReadIn } from "./ending";
import { filePicture } from "./file-picture";
import { grocery, tornEdge } from "./groceries";
import {
  chunkserversOf,
  clientsOf,
  faceOf,
  formatRecords,
  type GfsTypes,
  isChunkserver,
  leaseTime,
  recordName,
  recordOf,
  replicasMissingRecord,
  type States,
  triesOf,
  writerOf,
} from "./state";

const { bands, board, callout, cell, column, columns, label, person, pin, plot, server, space, stroke } = draw;

type Facts = View<GfsTypes>;
type Message = GfsTypes["message"];

const layout = bands(page, { top: 19, messages: 19, servers: 62 });
const topRow = columns(layout.top, { Ann: 30, annAsks: 4, master: 28, bobAsks: 10, Bob: 28 });
const { faces } = bands(layout.top, { above: 3.5, faces: 12.5, below: 3 });
const { notes, racks } = columns(layout.servers, { notes: 12.5, gap: 0.5, racks: 87 });
const cardRows = bands(racks, { name: 6.5, status: 10, buffer: 7.5, gap: 3.5, paper: 30, foot: 4.5 });
/** Contested writes take some of the till roll's room, to show the order in which they were applied. */
const contestedRows = bands(cardRows.paper, { arrivals: 8, gap: 3, paper: 19 });
/** Where each part of a chunkserver lies, in shares of its width. */
const cardParts = {
  card: [0.02, 0.98],
  buffer: [0.12, 0.88],
  paper: [0.07, 0.93],
  grocery: [0.095, 0.325],
  record: [0.34, 0.9],
  bareRecord: [0.11, 0.9],
  firstArrival: [0.12, 0.36],
  lastArrival: [0.64, 0.88],
  ports: [0.23, 0.5],
} as const;
const lineSize = { maxHeight: 0.15, above: 0.005, below: 0.012, paperMargins: 0.03 };
const tear = { above: 0.045, below: 0.035 };

/** A longer chunk shows only its last records. */
const maxSlots = 3;
const longestChunk = (states: States) => Math.max(1, ...Object.values(states).map(({ chunk }) => chunk.length));
const leaseHolders = (states: States) => Object.values(states).filter(({ leased }) => leased).length;
const slotId = (id: string, offset: number) => `${id} offset ${offset}`;
/** Returns the mark of a replica's offset, or that of its chunkserver if the offset has scrolled out of sight. */
export const markOf = (id: string, offset: number, states: States): string =>
  offset >= longestChunk(states) - maxSlots ? slotId(id, offset) : id;
/** Returns the mark of a chunkserver's latest lease. */
export const leaseOf = (id: string): string => `${id} lease`;
/** The top of a chunkserver's card. A mark with this id is also where the node's links and messages end. */
const portOf = (id: string) => (isChunkserver(id) ? `${id} now` : id);
const holdsLease = (id: string, view: Facts) =>
  view.stateOf(id).lease !== null && view.now < (view.stateOf(id).leased?.until ?? 0);

/** The switch about a primary's reply keeps that primary in view, although a retry may outlast its lease. */
const isShownAsPrimary = (id: string, view: Facts): boolean =>
  view.resting && view.switched === "allReplicas"
    ? view.steps.findLast(sends("Success"))?.node === id
    : holdsLease(id, view);

function offsetsOf(view: Facts): number[] {
  const count = Math.min(view.peak(longestChunk), maxSlots);
  return Array.from({ length: count }, (_, i) => i + Math.max(0, longestChunk(view.states) - count));
}

/** Without “Wait for the old lease”, it is the leases that fail, and version numbers would only distract from them. */
const showsVersions = (view: Facts) => view.rules.leaseExpiry && view.stateOf("Master").version > 1;

function roleOf(id: string, view: Facts): string {
  const { version } = view.stateOf(id);
  const isLeased = view.now < (view.stateOf(id).leased?.until ?? 0);
  if (view.down.includes(id)) return isLeased && !view.live ? "primary, down" : "down";
  if (version === 0) return "spare";
  const number = showsVersions(view) ? `, v${version}` : "";
  const { version: current, replicas } = view.stateOf("Master");
  if (version < current && !view.rules.staleDetection && replicas.includes(id)) return "stale, in use";
  if (version < current) return `stale${holdsLease(id, view) ? " primary" : ""}${number}`;
  return `${isShownAsPrimary(id, view) ? "primary" : "replica"}${number}`;
}

/** Returns whether a replica lacks a record that another has, with no order to write it on the way. */
const hasMissed = (id: string, offset: number, view: Facts): boolean =>
  view.stateOf(id).version > 0 &&
  view.stateOf(id).chunk[offset] === undefined &&
  chunkserversOf(view).some((other) => view.stateOf(other).chunk[offset]) &&
  !view.inFlight.some(({ to, message }) => to === id && message.type === "Apply");

function slot(id: string, offset: number, view: Facts): CellMark {
  const record = view.stateOf(id).chunk[offset];
  if (hasMissed(id, offset, view)) return cell(slotId(id, offset), { state: "empty", text: "missing" });
  if (record === undefined) return cell(slotId(id, offset), { state: "unused" });
  if (record === null) return cell(slotId(id, offset), { state: "empty", text: "padding" });
  const writer = writerOf(record);
  const acknowledged =
    view.steps.findLast(({ stateOf }) => recordOf(writer, stateOf(writer).attempt) === record)?.stateOf(writer)
      .offset ?? null;
  const state = acknowledged !== null && acknowledged !== offset ? "context" : "final";
  const overwritten = isContested(view) && writesAt(id, view).findLast((one) => !one.fate && one.record !== record);
  const detail = overwritten ? `was ${recordName(overwritten.record)}` : undefined;
  return cell(slotId(id, offset), { ...wordsOf(record), state, detail });
}

function wordsOf(record: string): Pick<CellMark, "text" | "short" | "tint"> {
  const text = recordName(record);
  return { text, short: text.slice(0, 3), tint: writerOf(record) };
}

const writersIn = (states: States) => Object.values(states).filter(({ attempt }) => attempt > 0).length;
/** Writes by two clients to one place are decided by their serial numbers, so the picture shows those too. */
const isContested = (view: Facts): boolean => view.settings.mutation === "write" && view.peak(writersIn) > 1;

interface TakenWrite {
  readonly serial: number;
  readonly record: string;
  readonly fate?: Pick<CellMark, "state" | "sign">;
}

/** Returns the numbered writes that a chunkserver has applied or refused, in that order, and then those it holds. */
function writesAt(id: string, view: Facts): readonly TakenWrite[] {
  const taken = view.steps.flatMap(({ node, message, envelope, sent, stateOf, previous }): readonly TakenWrite[] => {
    if (node !== id) return [];
    const { serial, version, held = [] } = stateOf(id);
    const released = (previous.stateOf(id).held ?? []).filter((one) => one.serial <= serial);
    if (message?.type === "Write" && envelope && sent.length > 0)
      return [{ serial, record: recordOf(envelope.from, message.attempt) }];
    if (message?.type !== "Apply" || held.some((one) => one.serial === message.serial)) return released;
    const write = { serial: message.serial, record: message.record ?? message.client };
    if (sent.length > 0) return [write, ...released];
    // Another primary's serial numbers have no place in this order.
    return message.version === version ? [{ ...write, fate: { state: "pending", sign: "refusal" } }] : [];
  });
  return [...taken, ...(view.stateOf(id).held ?? []).map((one) => ({ ...one, fate: { state: "pending" } }) as const)];
}

const paperOf = (view: Facts): Area => (isContested(view) ? contestedRows : cardRows).paper;

/** Returns the top and the bottom of a line of the till roll. */
function lineExtent(nth: number, view: Facts): Extent {
  const count = offsetsOf(view).length;
  const paper = paperOf(view);
  const height = Math.min((paper.height - lineSize.paperMargins) / count, lineSize.maxHeight);
  const top = paper.y + (paper.height - height * count) / 2 + nth * height;
  return [top + lineSize.above, top + height - lineSize.below];
}

type PartOfCard = (part: keyof typeof cardParts) => Extent;

function serialNumbers(id: string, xOf: PartOfCard, view: Facts): Pin[] {
  const y = down(contestedRows.arrivals);
  return writesAt(id, view)
    .slice(-2)
    .flatMap(({ serial, record, fate }, nth) => {
      const disc = cell(`${id} serial ${nth}`, { text: `${serial}`, tint: writerOf(record), shape: "disc", ...fate });
      if (nth === 0) return pin(xOf("firstArrival"), y, disc);
      return [pin(middleOf(xOf("card")), middleOf(y), label(`${id} then`, "then")), pin(xOf("lastArrival"), y, disc)];
    });
}

function chunkserver(id: string, index: number, view: Facts): (Pin | Stroke)[] {
  const pitch = racks.width / chunkserversOf(view).length;
  const left = racks.x + index * pitch;
  const xOf: PartOfCard = (part) => [left + cardParts[part][0] * pitch, left + cardParts[part][1] * pitch];
  const [inlet, x] = xOf("ports");
  const { buffer, version } = view.stateOf(id);
  const text = buffer.map(recordName).join(", ");
  const short = `${buffer.length} records`;
  const buffered = text
    ? ({ text, short, tint: buffer.map(writerOf).at(-1), state: "pending" } as const)
    : ({ text: "buffer", state: "empty" } as const);
  const leads = isShownAsPrimary(id, view);
  const lines = offsetsOf(view).flatMap((offset, nth) => {
    const record = slot(id, offset, view);
    // The ≠ between two records needs the room beside them.
    const head = !view.violation?.on.includes(record.id) && grocery(`${record.id} picture`, record.text ?? "");
    const y = lineExtent(nth, view);
    return head ? [pin(xOf("grocery"), y, head), pin(xOf("record"), y, record)] : pin(xOf("bareRecord"), y, record);
  });
  const { y: paperBottom } = cardRows.foot;
  return [
    pin(xOf("card"), down(racks), server(id, { leads, faint: version === 0, holds: space() })),
    stroke(portOf(id), [[x, racks.y]]),
    stroke(`${id} inlet`, [[inlet, racks.y]]),
    pin(
      x,
      middleOf(down(cardRows.status)),
      label(`${id} status`, roleOf(id, view), { tone: leads ? "strong" : undefined }),
    ),
    pin(xOf("buffer"), down(cardRows.buffer), cell(`${id} buffer`, buffered)),
    ...(isContested(view) ? serialNumbers(id, xOf, view) : []),
    pin(xOf("paper"), down(paperOf(view)), cell(`${id} disk`, { state: "empty" })),
    pin(xOf("paper"), [paperBottom - tear.above, paperBottom + tear.below], tornEdge(`${id} edge`)),
    ...lines,
  ];
}

/** Says in the left margin what the rows of the chunkservers are. */
function margin(view: Facts): Pin[] {
  const note = (y: Extent, text: string, short?: string): Pin =>
    pin(across(notes), middleOf(y), label(text, text, { short }));
  const lines = offsetsOf(view).map((offset, nth, { length }) =>
    length === 1
      ? note(lineExtent(nth, view), "on disk")
      : note(lineExtent(nth, view), `offset ${offset}`, `${offset}`),
  );
  return isContested(view) ? [note(down(contestedRows.arrivals), "order"), ...lines] : lines;
}

function master(view: Facts): Pin {
  const { version, replicas } = view.stateOf("Master");
  const card = cell("index card", { text: replicas.join(" ") || "unknown", state: "empty", size: "small" });
  const role = showsVersions(view) ? `v${version}` : "index";
  return pin(across(topRow.master), down(topRow.master), server("Master", { role, holds: card }));
}

/** Says that the master has restarted, until a client's next request needs the room. */
function restartNote({ live, steps }: Facts): Pin | false {
  const latest = steps.findLast(({ kind, node, request }) => request || (kind === "restart" && node === "Master"));
  const note = label("restarted", "restarted", { tone: "strong", align: "end" });
  return !live && latest?.kind === "restart" && pin(topRow.master.x - 0.01, middleOf(down(faces)), note);
}

function client(id: string, view: Facts): Mark {
  const { attempt, offset, reader } = view.stateOf(id);
  const read = reader?.waiting
    ? "reading"
    : reader?.result && `read ${formatRecords(reader.result.chunk.filter((record) => record !== null)) || "nothing"}`;
  const done = view.resting && view.switched === "allReplicas" ? `done on try ${triesOf(attempt)}` : "done";
  const wrote =
    offset !== null ? done : triesOf(attempt) > 1 ? `attempt ${triesOf(attempt)}` : attempt > 0 ? "writing" : "";
  const isReading = view.steps.findLast(({ node, request }) => node === id && request)?.request?.type === "read";
  const role = (isReading && read) || wrote;
  const requests = [{ type: view.settings.mutation }];
  const prompt = view.settings.mutation === "append" ? "Append" : "Write";
  const click = view.live ? { label: `Let ${id} ${view.settings.mutation}`, prompt, node: id, requests } : undefined;
  const isMisled = view.violation && wrongReadIn(view)?.node === id;
  const mood = isMisled ? "shocked" : role === done ? "glad" : "calm";
  return person(id, { role, face: faceOf(id), mood, tint: id, faint: !role && !view.live, click });
}

/** Data goes from buffer to buffer, and control messages go between the nodes. */
function endsOf(message: Message, from: string, to: string): BoardMessage {
  const betweenServers = isChunkserver(from) && isChunkserver(to);
  if (message.type === "Push") {
    const look = { tint: message.client };
    if (betweenServers) return { ...look, from: `${from} buffer`, to: `${to} buffer`, route: "straight" };
    return from === "Ann" && to === "S1" ? { ...look, to: "S1 buffer", route: "elbow" } : { ...look, route: "flow" };
  }
  if (betweenServers) return { route: "arch" };
  if (message.type === "Write") return { from: `${from} commands`, to: `${to} inlet`, route: "straight" };
  if (message.type === "Success" || message.type === "Data") return { to: `${to} is told`, route: "straight" };
  if (isChunkserver(from) || isChunkserver(to)) return { route: "straight" };
  return to === "Master"
    ? { from: `${from} asks`, to: `Master hears ${from}` }
    : { from: `Master tells ${to}`, to: `${to} hears` };
}

/** The ends of a client's arrows, which keep clear of its name and of each other. */
const portsX = {
  Ann: { now: 0.035, asks: 0.06, hears: 0.19, commands: 0.09, told: 0.17, master: topRow.master.x },
  Bob: { now: 0.755, asks: 0.76, hears: 0.725, commands: 0.76, told: 0.8, master: topRow.bobAsks.x },
};
const portsY = { now: layout.messages.y, asks: 0.02, hears: 0.11, commands: 0.17, told: 0.16 };

function ports(id: string): Stroke[] {
  const x = id === "Ann" ? portsX.Ann : portsX.Bob;
  return [
    stroke(`${id} now`, [[x.now, portsY.now]]),
    stroke(`${id} asks`, [[x.asks, portsY.asks]]),
    stroke(`Master hears ${id}`, [[x.master, portsY.asks]]),
    stroke(`Master tells ${id}`, [[x.master, portsY.hears]]),
    stroke(`${id} hears`, [[x.hears, portsY.hears]]),
    stroke(`${id} commands`, [[x.commands, portsY.commands]]),
    stroke(`${id} is told`, [[x.told, portsY.told]]),
  ];
}

const stepsOfFigure: Partial<Record<Message["type"], Pick<BoardArrow, "badge" | "text" | "weight">>> = {
  FindLease: { badge: "1", weight: "thin" },
  Lease: { badge: "2", weight: "thin" },
  Push: { weight: "thick" },
  Write: { badge: "4", text: "write it", weight: "thin" },
  Apply: { weight: "thin" },
  Applied: { badge: "6", text: "written", weight: "thin" },
  Success: { badge: "7", text: "done", weight: "thin" },
};

/** The answer to the latest request, if that was a read. Contested writes keep two answers, to compare them. */
function readArrows(view: Facts): BoardArrow[] {
  const reads = readsIn(view);
  const latest = view.steps.findLast(({ request }) => request !== undefined);
  if ((reads.at(-1)?.index ?? -1) < (latest?.index ?? 0)) return [];
  const wrong = view.violation && wrongReadIn(view);
  return reads.slice(isContested(view) ? -2 : -1).map(({ index, from, node, chunk }, nth, { length }) => ({
    id: nth === length - 1 ? "read" : "earlier read",
    from: portOf(from),
    to: `${node} is told`,
    text: formatRecords(chunk)
      ? `${index === wrong?.index && !isContested(view) ? "only " : ""}${formatRecords(chunk)}`
      : "nothing",
    ...(index === wrong?.index ? { state: "broken", weight: "thick" } : { weight: "thin" }),
  }));
}

/** The messages of the latest attempt that have arrived. A finished append keeps only its route. */
function trail(view: Facts): BoardArrow[] {
  if (isContested(view) || view.violation) return [];
  // Only a write follows Figure 2 step by step.
  const isFigure = view.settings.mutation === "write";
  const start = view.steps.findLast(
    ({ request, timer, kind, node }) =>
      request !== undefined || timer === "retry" || (kind === "crash" && node === "Master"),
  );
  const isDone = view.steps.slice(start?.index).some(sends("Success"));
  const hasStale = chunkserversOf(view).some((id) => roleOf(id, view).startsWith("stale"));
  const arrows = view.steps.slice(start?.index).flatMap(({ message, envelope }): BoardArrow[] => {
    if (!message || !envelope) return [];
    const { from, to } = envelope;
    if (message.type === "Report" && message.version > 0)
      return [{ id: `${from} reports`, from: portOf(from), to, text: `have v${message.version}`, route: "straight" }];
    const look = stepsOfFigure[message.type];
    const isReply = message.type === "Applied" || message.type === "Success";
    const owner = "client" in message ? message.client : message.type === "Lease" || isReply ? start?.node : from;
    if (!look || owner !== start?.node || (message.type === "Lease" && to !== owner)) return [];
    if (isReply && !(isFigure && isDone && owner === "Ann")) return [];
    // Bob's requests would cross his data on its way to the primary.
    const isOrder = message.type === "Write" || message.type === "Apply";
    if (isOrder ? (isDone && !isFigure) || owner !== "Ann" : isDone && hasStale) return [];
    const ends = endsOf(message, from, to);
    const data = message.type === "Push" && { text: undefined, ...(from === owner && { badge: "3", text: "data" }) };
    const words = message.type === "FindLease" || message.type === "Lease";
    const said = words && { text: message.type === "Lease" ? message.replicas[0] : "where?" };
    return [
      {
        ...ends,
        ...look,
        ...data,
        ...said,
        ...(message.type === "Apply" && to === chunkserversOf(view).at(-1) && { badge: "5", text: "write it too" }),
        id: `${message.type} ${to}`,
        from: ends.from ?? portOf(from),
        to: ends.to ?? portOf(to),
      },
    ];
  });
  const shown = isFigure ? arrows : arrows.map((arrow) => ({ ...arrow, badge: undefined }));
  return [...new Map(shown.map((arrow) => [arrow.id, arrow])).values()];
}

/** The leases that a chunkserver has held, in true time. */
function leasesOf(holder: string, view: Facts) {
  const periods = [view.initial, ...view.steps, view].flatMap(({ stateOf }) => stateOf(holder).leased ?? []);
  const ends = [...new Map(periods.map(({ from, until }) => [from, until]))];
  return ends.map(([from, until], nth) => {
    const id = nth === ends.length - 1 ? leaseOf(holder) : `${holder} lease ${nth}`;
    return { id, holder, from, until };
  });
}

/** Leases can overlap even if the master waits, for example because a clock is slow. */
function lanesNeeded(states: States): number {
  const periods = Object.values(states).map(({ leased }) => leased);
  return periods.some((one, nth) => periods.slice(0, nth).some((other) => leasesOverlap(one, other))) ? 2 : 1;
}

const timeColumns = columns(page, { caption: 12, gap: 2, axis: 85, margin: 1 });
/** Heights on the time line, in rows. */
const timeRows = { nowLabel: 0.45, cursorTop: 0.8, caption: 1.5, barMargin: 0.08 };

/** A time line of the leases, in runs where the primary changes. Leases that may overlap take two lanes. */
function timeLine(view: Facts): Mark | undefined {
  if (view.peak(leaseHolders) < 2 && view.rules.leaseExpiry) return undefined;
  const start = Math.max(0, view.now - 3 * leaseTime);
  const end = Math.min(Math.max(view.now, view.whole.steps.at(-1)?.at ?? 0), start + 3 * leaseTime) + leaseTime;
  const x = (time: number) => timeColumns.axis.x + timeColumns.axis.width * clamp((time - start) / (end - start), 0, 1);
  const leases = chunkserversOf(view)
    .flatMap((id) => leasesOf(id, view))
    .filter(({ until }) => until > start)
    .toSorted((one, other) => one.from - other.from);
  const lanes = view.rules.leaseExpiry ? view.peak(lanesNeeded) : 2;
  // The first row holds the word "now".
  const y = (row: number) => row / (lanes + 1);
  const bars = leases.map(({ id, holder, from, until }, nth) => {
    const row = 1 + (nth % lanes);
    const state = view.now < until ? "final" : "context";
    const bar = cell(id, { text: `${holder}'s lease`, short: holder, state });
    return pin([x(from), x(until)], [y(row + timeRows.barMargin), y(row + 1 - timeRows.barMargin)], bar);
  });
  const now = x(view.now);
  const cursor = stroke(
    "now",
    [y(timeRows.cursorTop), 1].map((at) => [now, at] as const),
    { style: "strong" },
  );
  const labels = [
    pin(middleOf(across(timeColumns.caption)), y(timeRows.caption), label("time", "time →")),
    pin(now, y(timeRows.nowLabel), label("now label", "now")),
  ];
  return plot("leases", [cursor, ...labels, ...bars], { height: 44 * (lanes + 1) });
}

function duplicateIn(view: Facts): BoardFocus | undefined {
  for (const id of chunkserversOf(view)) {
    const { chunk } = view.stateOf(id);
    const record = chunk.find((one, at) => one !== null && chunk.indexOf(one) < at);
    if (!record) continue;
    const on = [chunk.indexOf(record), chunk.lastIndexOf(record)].map((at) => markOf(id, at, view.states));
    return { on, title: `“${recordName(record)}” is stored twice`, text: "The retry was given a new offset." };
  }
  return undefined;
}

function calloutOf(view: Facts): BoardFocus | undefined {
  const { replicas, version } = view.stateOf("Master");
  const stale = chunkserversOf(view).find((id) => roleOf(id, view).startsWith("stale"));
  const misled = clientsOf(view).find((id) => stale && view.stateOf(id).reader?.result?.from === stale);
  if (
    stale &&
    misled &&
    view.steps.findLast(({ message }) => message?.type === "Data")?.states["Master"]?.version === version
  )
    return { on: [stale], title: `${misled} reads a stale replica`, text: "The cached locations are out of date." };
  if (stale) {
    const text = `It has version ${view.stateOf(stale).version}, and the master has version ${version}.`;
    return { on: [stale], title: `${stale} is stale`, text };
  }
  if (view.live) return duplicateIn(view);
  for (const id of clientsOf(view)) {
    const { offset, attempt } = view.stateOf(id);
    const failed = offsetsOf(view).find(
      (at) => at !== offset && replicas.some((s) => view.stateOf(s).chunk[at] === recordOf(id, attempt)),
    );
    const [lacking] = failed === undefined ? [] : replicasMissingRecord(view, id, failed);
    if (offset === null || failed === undefined || !lacking) continue;
    const text = `Offset ${failed} is inconsistent, and offset ${offset} is defined.`;
    return { on: [slotId(lacking, failed)], title: "Appended at least once", text };
  }
  const { message, node, sent = [] } = view.step ?? {};
  if (message?.type === "Success") {
    const text = "The master only says where to write, so it is no bottleneck.";
    return { on: [], title: "Data goes straight from server to server", text };
  }
  if (message?.type !== "Write" || sent.length === 0) return undefined;
  return {
    on: [`${node} disk`],
    title: "The primary only picks the order",
    text: "The data is already at every replica.",
  };
}

export function picture(_: States, view: Facts): Board<Message> {
  if (view.settings.wholeFile) return filePicture(view);
  const { replicas } = view.stateOf("Master");
  const pins = [
    ...clientsOf(view).map((id) => pin(across(id === "Ann" ? topRow.Ann : topRow.Bob), down(faces), client(id, view))),
    ...clientsOf(view).flatMap(ports),
    master(view),
    restartNote(view),
    ...margin(view),
    ...chunkserversOf(view).flatMap((id, i) => chunkserver(id, i, view)),
  ];
  const root = column([plot("chunk", pins, { height: 430 }), timeLine(view), callout(calloutOf(view))], {
    gap: "tight",
  });
  const contents = chunkserversOf(view).map((id) => `${id} has ${formatRecords(view.stateOf(id).chunk) || "nothing"}.`);
  return board(root, {
    description: `The master lists ${joinList(replicas) || "no replicas"}. ${contents.join(" ")}`,
    arrows: view.live ? [] : [...trail(view), ...readArrows(view)],
    message: (message, from, to) => ({
      ...endsOf(message, from, to),
      ...(message.type === "Apply" && isContested(view) && { text: `write ${message.serial}`, tint: message.client }),
    }),
  });
}
