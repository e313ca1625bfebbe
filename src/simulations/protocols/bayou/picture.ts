// Each server is a computer that shows a day planner, above its log. Tentative Writes are in pencil, committed in ink.
import {
  type Area,
  type Board,
  draw,
  type IllustrationPart,
  type Mood,
  type Pin,
  roundedRect,
  upperFirst,
  type View,
} from "../lab-kit";
import { label } from "./narration";
import { findDivergence, findMovedBooking } from "./properties";
import { card, computer, faceOf, FOOT, hueOf } from "./props";
import {
  type BayouTypes,
  holderOf,
  isReplaying,
  machineOf,
  type Message,
  primary,
  slotOf,
  slots,
  type State,
  userOf,
  type Write,
} from "./state";

const { sketch } = draw;

const FACE = 46;
const SCREEN_TOP = 60;
const PLANNER_TOP = 86;
const BINDING = 14;
const ROW = 35;
const PLANNER_HEIGHT = BINDING + slots.length * ROW;
const LOG_TOP = PLANNER_TOP + PLANNER_HEIGHT + 46;
const ENTRY = 30;
/** The planner's margins hold the times on the left, and the arrows of merge procedures on the right. */
const TIMES = 42;
const HOPS = 13;

interface Column {
  readonly server: string;
  readonly state: State;
  readonly x: number;
  readonly width: number;
  readonly hasPrimary: boolean;
  /** The server disagrees with one that has executed the same Writes, or its committed booking has moved. */
  readonly isInDispute: boolean;
}

const plannerArea = ({ x, width }: Column): Area => ({
  x: x + 9,
  y: PLANNER_TOP,
  width: width - 18,
  height: PLANNER_HEIGHT,
});
const middleOf = (row: number): number => BINDING + (row + 0.5) * ROW;

function moodOf({ server, state, isInDispute }: Column): Mood {
  if (isInDispute) return "shocked";
  const slot = slotOf(state, server);
  if (!slot) return "calm";
  return slot === slots[0] ? "glad" : "sad";
}

function describeCalendar(state: State): string {
  const bookings = slots.flatMap((slot) => {
    const holder = holderOf(state, slot);
    return holder ? `${slot}, ${userOf(holder)}` : [];
  });
  return `Calendar: ${bookings.join("; ") || "empty"}.`;
}

function planner(column: Column): Pin {
  const { server, state } = column;
  const area = plannerArea(column);
  const { width, height } = area;
  const rings = Array.from({ length: Math.floor(width / 20) }, (_, at) => `M${(width % 20) / 2 + 10 + 20 * at} 0v8`);
  const rows = slots.flatMap((slot, row): readonly IllustrationPart[] => {
    const lines = slot.split(" ");
    const time = lines.map((text, at) => ({ text, x: TIMES / 2, y: middleOf(row) + 16 * at - 8 * (lines.length - 1) }));
    return [
      { d: `M0 ${BINDING + row * ROW}h${width}`, hue: "faint", weight: 1 },
      ...time.map((words) => ({ ...words, size: row === 0 ? 16 : 14, light: row > 0 })),
    ];
  });
  // A booking whose check failed has hopped from the first slot to its own.
  const hops = state.calendar.flatMap(({ server: owner, slot }): readonly IllustrationPart[] => {
    const row = slots.indexOf(slot);
    const left = width - HOPS + 1;
    const d = `M${left} ${middleOf(0)}q${8 + 6 * row} ${(row * ROW) / 2} 0 ${row * ROW}m-1-7l1 7 6-4`;
    return row > 0 ? [{ key: `hop ${owner}`, d, hue: hueOf(owner), weight: 1.8 }] : [];
  });
  return sketch(`${server} calendar`, area, describeCalendar(state), [
    { d: roundedRect(0, 3, width, height - 3, 4), hue: "paper" },
    { d: roundedRect(0, 3, width, BINDING - 3, 3), hue: "teal", share: 0.55 },
    { d: rings.join(""), hue: "ink", weight: 2 },
    ...rows,
    ...hops,
  ]);
}

/** Draws a Write's entry in the log, and its booking. A booking that is yet to be made waits on the entry. */
function write(column: Column, { server: owner, timestamp }: Write, position: number): readonly Pin[] {
  const { server, state, x, width } = column;
  const user = userOf(owner);
  const isInked = state.commits.includes(owner);
  const ink = { size: 15, hue: isInked ? "paper" : hueOf(owner), align: "start" } as const;
  const slot = slotOf(state, owner);
  const entry = { x: x + 3, y: LOG_TOP + position * ENTRY, width: width - 6, height: ENTRY - 3 };
  const page = plannerArea(column);
  const place = slot
    ? {
        x: page.x + TIMES,
        y: page.y + middleOf(slots.indexOf(slot)) - 15.5,
        width: page.width - TIMES - HOPS,
        height: 31,
      }
    : { x: entry.x + entry.width - 32, y: entry.y, width: 30, height: entry.height };
  const face = { key: "face", face: faceOf(owner), x: 16, y: place.height / 2, size: 24 };
  const status = isInked ? "committed" : "tentative";
  return [
    sketch(`${server} logs ${user}`, entry, `${user}'s Write, ${status}.`, [
      ...card(owner, entry, isInked),
      { key: "words", text: `${user}, time ${timestamp}`, x: 9, y: entry.height / 2, ...ink },
    ]),
    sketch(`${server} books ${user}`, place, slot ? `${user} at ${slot}.` : `${user}'s Write is yet to be executed.`, [
      ...(slot ? card(owner, place, isInked) : []),
      face,
      slot && { key: "name", text: user, x: 33, y: place.height / 2, ...ink, size: 17 },
    ]),
  ];
}

function logHeading({ state, hasPrimary }: Column): string {
  if (isReplaying(state)) return "Log: rolled back";
  if (!hasPrimary || state.log.length === 0) return "Log";
  if (state.commits.length === 0) return "Log: tentative";
  return state.commits.length === state.log.length ? "Log: committed" : "Log: part committed";
}

function drawColumn(column: Column, logLength: number): readonly Pin[] {
  const { server, state, x, width } = column;
  const machine = { x, y: SCREEN_TOP, width, height: PLANNER_TOP + PLANNER_HEIGHT + 6 + FOOT - SCREEN_TOP };
  const log = { x, y: LOG_TOP - 20, width, height: 20 + logLength * ENTRY };
  const name = server === primary ? "Office: primary" : machineOf(server);
  const user = { x: x + (width - FACE) / 2, y: SCREEN_TOP - FACE - 2, width: FACE, height: FACE };
  const lines = Array.from({ length: logLength }, (_, at) => roundedRect(4, 21 + at * ENTRY, width - 8, ENTRY - 5, 5));
  return [
    sketch(`${server} computer`, machine, `${name}.`, [
      ...computer(server, machine),
      { text: name, x: width / 2, y: 14, size: 15 },
    ]),
    sketch(server, user, `${userOf(server)}.`, [
      { face: faceOf(server), mood: moodOf(column), x: FACE / 2, y: FACE / 2, size: FACE },
    ]),
    planner(column),
    sketch(`${server} log`, log, `${logHeading(column)}.`, [
      { d: lines.join(""), hue: "grey", share: 0.1 },
      { text: logHeading(column), x: 5, y: 7, size: 14, align: "start", light: true },
    ]),
    ...state.log.flatMap((each, position) => write(column, each, position)),
  ];
}

/** Shows, struck out below a log, the booking that the server's own user had before a rollback. */
function undone({ server, state, x, width }: Column, y: number, { steps }: View<BayouTypes>): readonly Pin[] {
  const former = steps
    .map(({ stateOf }) => slotOf(stateOf(server), server))
    .findLast((slot) => slot && slot !== slotOf(state, server));
  if (!former) return [];
  const booking = `${userOf(server)} at ${former}`;
  const { heading, entry } = draw.columns({ x: 0, y: 0, width, height: ENTRY }, { heading: 2, entry: 3 });
  const middle = ENTRY / 2;
  return [
    sketch(`${server} undone`, { x, y, width, height: ENTRY }, `Undone: ${booking}.`, [
      { text: "Undone", x: heading.x + 5, y: middle, size: 14, align: "start", light: true },
      { text: booking, x: entry.x + entry.width / 2, y: middle, size: 15, hue: hueOf(server) },
      { d: `M${entry.x + 6} ${middle}h${entry.width - 12}`, hue: "ink", weight: 1.2 },
    ]),
  ];
}

function describe({ server, state }: Column): string {
  const log = state.log.map(
    (each) => `${userOf(each.server)}'s ${state.commits.includes(each.server) ? "committed " : ""}Write`,
  );
  return `${upperFirst(machineOf(server))}. Log: ${log.join(", then ") || "empty"}. ${describeCalendar(state)}`;
}

export function picture(_: unknown, view: View<BayouTypes>): Board<Message> {
  const { nodes, states, stateOf } = view;
  const dispute = findDivergence({ states });
  const hasPrimary = nodes.includes(primary);
  const gap = hasPrimary ? 8 : 44;
  const width = hasPrimary ? 154 : 176;
  const columns = nodes.map((server, at) => ({
    server,
    state: stateOf(server),
    x: at * (width + gap),
    width,
    hasPrimary,
    isInDispute: [dispute?.first, dispute?.second, findMovedBooking(view)?.server].includes(server),
  }));
  const logBottom = LOG_TOP + nodes.length * ENTRY;
  // With the primary, a third entry takes the row for what was undone.
  const height = logBottom + (hasPrimary ? 0 : ENTRY);
  const items = columns.flatMap((column) => [
    ...drawColumn(column, nodes.length),
    ...(hasPrimary ? [] : undone(column, logBottom, view)),
  ]);
  return draw.board(
    draw.plot("desks", items, {
      x: [0, nodes.length * (width + gap) - gap],
      y: [0, height],
      keepsShape: true,
      width: 450,
      height: 330,
    }),
    {
      description: columns.map(describe).join(" "),
      message: (message, from, to) => {
        const { says, tint } = label(message);
        const isFar = Math.abs(nodes.indexOf(from) - nodes.indexOf(to)) > 1;
        return { text: says, tint, route: isFar ? "arch" : "straight" };
      },
    },
  );
}
