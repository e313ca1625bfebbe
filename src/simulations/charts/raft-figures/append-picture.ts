// One AppendEntries from Figure 7's leader to follower (e), drawn between their logs.
import { commitIndex, termAt } from "../../protocols/raft/state";
import * as kit from "../chart-kit";
import { termsOf } from "./cluster";
import { type Exchange, repairOfE } from "./figure-7";
import { type Cell, cellsOf, drawCard, drawCell, drawCrown, drawTip, hueOfTerm, labelSize } from "./log-marks";
import type { Settings } from "./settings";

interface Data extends Pick<Settings, "show" | "minimum">, Exchange {
  /** The exchanges so far, ending with this one. */
  readonly tries: readonly Exchange[];
  /** The terms in (e)'s log before the message. */
  readonly before: readonly number[];
}

export function appendUnder({ next, sent, minimum, match, show }: Settings): Data {
  const all = repairOfE(sent, { lastNew: minimum, match });
  const tries = all.filter(({ request }) => request.previous.index >= next - 1);
  const [first] = tries;
  if (!first) throw new Error(`The leader's nextIndex is never ${next}.`);
  return { ...(tries.at(-1) ?? first), tries, before: termsOf(first.follower), show, minimum };
}

const lastNewIndex = ({ request }: Exchange): number => request.previous.index + request.entries.length;

/** Returns the indexes at which (e)'s log differs from the leader's. */
const staleIndexes = (terms: readonly number[], { leader }: Exchange): readonly number[] =>
  terms.flatMap((term, at) => (term === termAt(leader.log, at + 1) ? [] : at + 1));

export const wronglyApplied = (data: Data): readonly number[] =>
  staleIndexes(termsOf(data.follower), data).filter((index) => index <= commitIndex(data.follower));

/** Returns the leader's indexes for (e). A refused message is drawn with the nextIndex that produced it. */
function progressOf({ request, reply, leader }: Exchange): { readonly next: number; readonly match: number } {
  const { nextIndex = 0, matchIndex = 0 } = leader.followers.find(({ id }) => id === "S6") ?? {};
  return { next: reply.success ? nextIndex : request.previous.index + 1, match: matchIndex };
}

/** Whether (e) accepted the message because it really has the leader's preceding entry. */
const isTrueMatch = ({ request: { previous }, reply, follower }: Exchange): boolean =>
  reply.success && termAt(follower.log, previous.index) === previous.term;

function reasonOf({ request: { previous }, reply, follower }: Exchange): string {
  const own = termAt(follower.log, previous.index);
  if (reply.success)
    return `entry ${previous.index} ${own === previous.term ? "matches" : `exists, but has term ${own}`}`;
  return own === 0 ? `no entry ${previous.index}` : `entry ${previous.index} has term ${own}, not ${previous.term}`;
}

const columns = 11;
/** The vertical centres of the picture's parts, before they are stretched to fill the view. */
const levels = {
  pointers: 16,
  indexes: 47,
  leader: 73,
  message: 117,
  check: 145,
  follower: 173,
  stale: 200,
  foot: 220,
};
const naturalHeight = 298;

interface Layout {
  readonly left: number;
  readonly width: number;
  readonly size: number;
  readonly pitch: number;
  readonly stretch: number;
  readonly xOf: (index: number) => number;
  readonly yOf: (level: number) => number;
}

function layOut(view: kit.Size): Layout {
  const width = Math.min(view.width - 4, 520);
  const left = (view.width - width) / 2;
  const indent = width < 420 ? 80 : 100;
  const pitch = (width - indent - 3) / columns;
  const stretch = Math.min(view.height / naturalHeight, 1.4);
  const top = (view.height - naturalHeight * stretch) / 2;
  return {
    left,
    width,
    pitch,
    stretch,
    size: labelSize(view),
    xOf: (index) => left + indent + pitch * (index - 0.5),
    yOf: (level) => top + level * stretch,
  };
}

const cellBox = (index: number, level: number, { xOf, yOf, pitch, stretch }: Layout): kit.Box =>
  kit.toBox({ x: xOf(index), y: yOf(level), width: pitch - 3, height: 23 * stretch });

const bandBox = (level: number, { left, width, yOf, stretch }: Layout): kit.Box =>
  kit.toBox({ x: left + width / 2, y: yOf(level), width, height: 34 * stretch });

function drawLog(name: string, role: kit.RichText, cells: readonly Cell[], level: number, layout: Layout): kit.Marks {
  const { left, yOf, size } = layout;
  return [
    drawCard(bandBox(level, layout)),
    kit.text({ x: left + 6, y: yOf(level) - 8 }, name, { size, bold: true }),
    kit.text({ x: left + 6, y: yOf(level) + 8 }, role, { size, colour: "muted" }),
    Array.from({ length: columns }, (_, at) => drawCell(cellBox(at + 1, level, layout), cells[at])),
  ];
}

const drawKnob = (at: kit.Point): kit.Marks => [
  kit.circle(at, 10, { fill: "paper", stroke: "orange", weight: 2 }),
  kit.path("M-2 -3.5l-3.5 3.5l3.5 3.5M2 -3.5l3.5 3.5l-3.5 3.5", { ...at, stroke: "orange", weight: 1.5 }),
];

function drawPointers(data: Data, layout: Layout): kit.Marks {
  const { xOf, yOf, size, left, width } = layout;
  const { next, match } = progressOf(data);
  const y = yOf(levels.pointers);
  const pointer = (index: number, lines: readonly [string, string], hue: kit.Hue, x: number): kit.Marks => {
    const tip = { x: xOf(index), y: yOf(levels.indexes) - 8 };
    return [
      kit.line({ ...tip, y: y - 6 }, { ...tip, y: tip.y - 4 }, { stroke: hue, weight: 2 }),
      drawTip(tip, hue),
      lines.map((words, nth) => kit.text({ x, y: y - 7 + nth * 15 }, words, { size, colour: hue, bold: nth === 0 })),
    ];
  };
  const labelWidth = 7 * size;
  // A label that does not fit to the right of its pointer goes to the left of both, if they are adjacent.
  const fitsRight = xOf(next) + labelWidth + 8 <= left + width;
  const nextX = fitsRight ? xOf(next) + 14 : xOf(match > 0 ? match : next) - labelWidth - 4;
  const matchX = match === 0 ? xOf(0) + 8 : Math.min(xOf(match), nextX) - labelWidth - 6;
  const stops = Array.from({ length: 6 }, (_, at) => ({ value: 6 + at, x: xOf(6 + at), text: `${6 + at}` }));
  const area = { x: xOf(5), y: y - 14, width: xOf(11.5) - xOf(5), height: yOf(levels.leader) - y + 28 };
  return [
    pointer(match, [`matchIndex ${match}`, match > 0 ? "confirmed" : "nothing yet"], "green", matchX),
    pointer(next, [`nextIndex ${next}`, "a guess"], "orange", nextX),
    data.show === "indexes" && [
      drawKnob({ x: xOf(next), y }),
      kit.slider(area, { label: "nextIndex", parameter: "next", stops, value: next }),
    ],
  ];
}

function drawCheck(index: number, holds: boolean, fill: kit.Hue, { xOf, yOf }: Layout): kit.Marks {
  const at = { x: xOf(index), y: yOf(levels.check) };
  const sign = holds ? "M-4 0l3 3l5 -6" : "M-3 -3l6 6M3 -3l-6 6";
  return [kit.circle(at, 8, { fill }), kit.path(sign, { ...at, stroke: "paper", weight: 2 })];
}

function drawMessage(data: Data, layout: Layout): kit.Marks {
  const { request, reply, show } = data;
  const { previous, entries } = request;
  const { left, xOf, yOf, size, pitch, stretch } = layout;
  const band = bandBox(levels.message, layout);
  const y = yOf(levels.message);
  const hue = !reply.success ? "ink" : isTrueMatch(data) ? "green" : "red";
  const x = xOf(previous.index);
  const words = { size, colour: "muted", align: "end" } as const;
  const end = lastNewIndex(data);
  const stops = [0, 1, 2, 3, 4].map((value) => ({ value, x: xOf(6 + value), text: `${value} entries` }));
  const hasKnob = show === "commit" && reply.success;
  const tip = { x: left + 30, y: yOf(levels.follower - 17) };
  const title = kit.firstFitting(["AppendEntries", "message"], x - pitch / 2 - left - 7 * size - 8, {
    size,
    bold: true,
  });
  return [
    kit.line({ ...tip, y: yOf(levels.leader + 17) }, { ...tip, y: tip.y - 4 }, { stroke: "ink", weight: 1.5 }),
    drawTip(tip, "ink"),
    kit.rect(band, { fill: "paper", stroke: "ink", radius: 8 }),
    kit.text({ x: left + 6, y }, title, { size, bold: true }),
    kit.text({ x: x - pitch / 2 - 3, y: y - 8 }, `prevLogIndex ${previous.index}`, words),
    kit.text({ x: x - pitch / 2 - 3, y: y + 8 }, `prevLogTerm ${previous.term}`, words),
    kit.line({ x, y: yOf(levels.leader + 12) }, { x, y: yOf(levels.follower - 12) }, { stroke: hue, weight: 2 }),
    kit.circle({ x, y }, 10 * stretch, { fill: "paper", stroke: hue, weight: 2 }),
    kit.text({ x, y }, `${previous.term}`, { size: 14, bold: true, colour: hueOfTerm(previous.term), align: "middle" }),
    drawCheck(previous.index, reply.success, hue, layout),
    cellsOf(termsOf({ log: entries })).map((cell, at) =>
      drawCell(cellBox(previous.index + at + 1, levels.message, layout), cell),
    ),
    hasKnob && [
      drawKnob({ x: xOf(end + 1), y }),
      entries.length === 0 && kit.text({ x: xOf(end + 1) + 16, y }, "no entries", { size, colour: "muted" }),
      kit.slider(
        { ...band, x: xOf(5.5), width: pitch * 6 },
        { label: "Entries in the message", parameter: "sent", stops, value: entries.length },
      ),
    ],
  ];
}

const drawTries = ({ tries }: Data, { xOf, yOf, size }: Layout): kit.Marks =>
  tries.map((exchange, nth) => {
    const isLatest = nth === tries.length - 1;
    const words = `nextIndex ${exchange.request.previous.index + 1}: ${reasonOf(exchange)}`;
    return kit.text({ x: xOf(0.5), y: yOf(levels.foot + nth * 14) }, words, {
      size,
      bold: isLatest,
      colour: isLatest ? "ink" : "muted",
    });
  });

/** Draws the check that each earlier entry passed when (e) stored it. */
function drawInduction({ request: { previous } }: Data, layout: Layout): kit.Marks {
  const { xOf, yOf, size } = layout;
  return Array.from({ length: previous.index - 1 }, (_, nth) => {
    const index = previous.index - nth;
    const words = `(e) took entry ${index} only because ${index - 1} matched.`;
    return [
      drawCheck(index - 1, true, "green", layout),
      drawTip({ x: xOf(index - 0.5) - 4, y: yOf(levels.check) }, "green", 90),
      kit.text({ x: xOf(0.5), y: yOf(levels.foot + 4 + nth * 18) }, words, { size }),
    ];
  });
}

function drawMinimum(data: Data, layout: Layout): kit.Marks {
  const { request, follower, minimum } = data;
  const { left, xOf, yOf, size, stretch } = layout;
  const outcomeHue = wronglyApplied(data).length > 0 ? "red" : "ink";
  const bars = [
    ["committed", ["leaderCommit"], request.commit, "purple"],
    ["checked", ["index of last new entry", "last new entry"], lastNewIndex(data), minimum ? "green" : "grey"],
    ["(e) applies", ["commitIndex"], commitIndex(follower), outcomeHue],
  ] as const;
  const edge = xOf(commitIndex(follower) + 0.5);
  const toggle = { x: xOf(0.5), y: yOf(levels.foot + 66) - 9, width: 32, height: 18 };
  const label = "Take the minimum";
  return [
    bars.map(([name, wordings, index, hue], nth) => {
      const y = yOf(levels.foot + nth * 21);
      const box = { x: xOf(0.5), y: y - 9 * stretch, width: xOf(index) - xOf(0), height: 18 * stretch };
      const tag = { ...box, x: box.x + box.width - 22, width: 22 };
      return [
        kit.text({ x: left + 6, y }, name, { size, colour: "muted" }),
        kit.rect(box, { fill: kit.pale(hue, 0.14), stroke: hue, radius: 4 }),
        kit.text({ x: box.x + 4, y }, kit.firstFitting(wordings, box.width - 27, { size }), { size, colour: hue }),
        kit.labelledBar(tag, hue, [`${index}`], size),
      ];
    }),
    kit.line(
      { x: edge, y: yOf(levels.follower - 16) },
      { x: edge, y: yOf(levels.foot + 52) },
      { stroke: outcomeHue, weight: 2 },
    ),
    kit.rect(toggle, { fill: minimum ? "blue" : "grey", radius: 9 }),
    kit.circle({ x: toggle.x + (minimum ? 23 : 9), y: toggle.y + 9 }, 7, { fill: "paper" }),
    kit.text({ x: toggle.x + 40, y: toggle.y + 9 }, label, { size }),
    kit.settingTarget("minimum", { ...toggle, width: 160 }, `${label}: ${minimum ? "on" : "off"}`, {
      minimum: !minimum,
    }),
  ];
}

function draw(data: Data, view: kit.Size): kit.Marks {
  const { leader, follower, reply, show } = data;
  const layout = layOut(view);
  const { left, xOf, yOf, size } = layout;
  const stale = staleIndexes(termsOf(follower), data);
  const own = cellsOf(termsOf(follower), commitIndex(follower)).map((cell, at): Cell =>
    stale.includes(at + 1) && cell.isSolid ? { ...cell, hue: "red" } : cell,
  );
  const answer = kit.styled(`replies ${reply.success}`, { colour: reply.success ? "green" : "ink" });
  const drawFoot =
    !isTrueMatch(data) || show === "indexes" ? drawTries : show === "commit" ? drawMinimum : drawInduction;
  const small = { size, colour: "muted" } as const;
  return [
    kit.text({ x: left + 6, y: yOf(levels.indexes) }, "index", small),
    Array.from({ length: columns + 1 }, (_, index) =>
      kit.text({ x: xOf(index), y: yOf(levels.indexes) }, `${index}`, { ...small, align: "middle" }),
    ),
    drawLog(
      "leader",
      `term ${leader.currentTerm}`,
      cellsOf(termsOf(leader), commitIndex(leader)),
      levels.leader,
      layout,
    ),
    drawCrown({ x: left + 62, y: yOf(levels.leader) - 8 }),
    drawLog("follower (e)", answer, own, levels.follower, layout),
    stale.length > 0 &&
      kit.text({ x: xOf(kit.mean(stale)), y: yOf(levels.stale) }, "stale", { size, bold: true, align: "middle" }),
    kit.text({ x: left + 6, y: yOf(levels.stale) }, "Each box shows an entry’s term.", small),
    drawPointers(data, layout),
    drawMessage(data, layout),
    drawFoot(data, layout),
  ];
}

function headline(data: Data): kit.Headline {
  const { request, reply, follower, tries, show } = data;
  const { index, term } = request.previous;
  if (!reply.success) return kit.rich`(e) has no term-${`${term}`} entry at index ${`${index}`}, so it refuses.`;
  const wrong = wronglyApplied(data).map(String);
  if (wrong.length > 0) return kit.red(`(e) applies entries ${kit.joinList(wrong)}, which were never committed.`);
  if (show === "indexes")
    return kit.rich`After ${`${tries.length - 1}`} refusals, the logs match at index ${`${index}`}.`;
  if (show === "induction") return kit.rich`Entry ${`${index}`} matches, so every earlier entry does too.`;
  const committed = kit.styled(`${request.commit}`, { colour: "purple" });
  return commitIndex(follower) < request.commit
    ? kit.rich`The leader has committed up to ${committed}, but (e) stops at ${`${commitIndex(follower)}`}.`
    : kit.rich`The leader has committed up to ${committed}, and now so has (e).`;
}

const rangeText = (first: number, last: number): string => (first === last ? `${first}` : `${first} to ${last}`);

function watches(data: Data): kit.Watches {
  const { request, reply, follower, before } = data;
  const { previous, entries } = request;
  const { next, match } = progressOf(data);
  const carried = rangeText(previous.index + 1, lastNewIndex(data));
  const deleted = before.flatMap((term, at) => (term === termAt(follower.log, at + 1) ? [] : at + 1));
  const isCurrent = request.term >= follower.currentTerm;
  return {
    nextIndex: { text: `next for\n(e) is ${next}` },
    matchIndex: { text: `match for\n(e) is ${match}` },
    term: { text: `term ${request.term}` },
    prevLogIndex: { text: `index ${previous.index}` },
    prevLogTerm: { text: `term ${previous.term}` },
    previous: { text: `index ${previous.index},\nterm ${previous.term}` },
    entries: { text: `${entries.length || "no"} ${entries.length === 1 ? "entry" : "entries"}` },
    leaderCommit: { text: `index ${request.commit}` },
    replyTerm: { text: `term ${reply.term}` },
    success: { text: `(e): ${reply.success}` },
    identical: isTrueMatch(data)
      ? { text: `same up to\nindex ${lastNewIndex(data)}` }
      : { text: "logs\ndiffer", tone: reply.success ? "bad" : undefined },
    step1: { text: `term ${request.term} ${isCurrent ? "✓" : "✗"}` },
    step2: { text: `entry ${previous.index} ${reply.success ? "✓" : "✗"}` },
    ...(reply.success && {
      step3: { text: deleted.length > 0 ? `deletes\n${kit.joinList(deleted.map(String))}` : "no\nconflict" },
      step4: { text: entries.length > 0 ? `appends\n${carried}` : "adds none" },
      step5: data.minimum
        ? { text: `min(${request.commit}, ${lastNewIndex(data)})\n= ${commitIndex(follower)}` }
        : kit.verdictWatch(`commits\nup to ${commitIndex(follower)}`, wronglyApplied(data).length === 0),
    }),
  };
}

export const appendPicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: appendUnder,
  headline,
  draw,
  describe: (data) =>
    `The leader's entries have terms ${termsOf(data.leader).join(" ")}, and (e)'s have ${termsOf(data.follower).join(" ")}. (e) replies ${data.reply.success}: ${reasonOf(data)}. Its commitIndex is ${commitIndex(data.follower)}.`,
  table: ({ tries }) => ({
    columns: ["prevLogIndex", "prevLogTerm", "success", "matchIndex", "(e)'s commitIndex"],
    rows: tries.map((exchange) => {
      const { request, reply, follower } = exchange;
      const { index, term } = request.previous;
      return [index, term, reply.success, progressOf(exchange).match, commitIndex(follower)].map(String);
    }),
  }),
  watches,
});
