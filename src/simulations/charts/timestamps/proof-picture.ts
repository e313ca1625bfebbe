// The proof of external consistency (§4.1.2), with an arrow for each of its inequalities.
import * as kit from "../chart-kit";
import { ARRIVAL, type Chain, chainOf, endOfWait, errors, firstInterval, ttNow } from "./example";
import { aside, bar, dot, FIRST, handle, hop, type Lane, LAST, numberLine } from "./number-line";
import { timesTable, trueTimeOf } from "./number-line";
import { ranges, type Settings } from "./settings";

interface Data extends Chain, Pick<Settings, "line" | "arrows"> {
  /** The earliest commit that the handle offers. */
  readonly earliestCommit: number;
}

interface Inequality {
  readonly reason: string;
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly holds: boolean;
}

function inequality(reason: string, left: number, sign: "<" | "≤", right: number): Inequality {
  const holds = sign === "<" ? left < right : left <= right;
  return { reason, left, right, holds, text: `${left} ${holds ? sign : left === right ? "=" : ">"} ${right}` };
}

const linesOf = ({ s1, commit, start, server, s2 }: Chain): readonly Inequality[] => [
  inequality("commit wait", s1, "<", commit),
  inequality("assumption", commit, "<", start),
  inequality("causality", start, "≤", server),
  inequality("start", server, "≤", s2),
  inequality("transitivity", s1, "<", s2),
];

/** Returns where words begin: at `x`, or beyond the dashed line of s₁ if that would run through them. */
const clearOfStamp = (x: number, words: string, stamp: number, size: number): number =>
  x - 2 < stamp && stamp < x + kit.measureText(words, { size }) + 2 ? stamp + 5 : x;

/** Draws the arrow from row `row` to the next. */
function step({ xOf, y, pitch, half, size }: Lane, data: Data, row: number): kit.Marks {
  const line = linesOf(data)[row];
  if (!line || !data.arrows) return [];
  const isChosen = data.line === row + 1;
  const hue = !line.holds ? "red" : data.line === 0 || isChosen ? "ink" : "muted";
  const from = { x: xOf(line.left), y: y + (row === 0 ? half : 8) };
  const to = { x: xOf(line.right), y: y + pitch - (row === 3 ? half + 5 : 9) };
  const font = { size, bold: isChosen, colour: hue } as const;
  const middle = (from.y + to.y) / 2;
  const reason = `(${line.reason})`;
  const right = kit.text(
    { x: clearOfStamp(Math.max(from.x, to.x) + 9, reason, xOf(data.s1), size), y: middle },
    reason,
    font,
  );
  const left = { ...right, x: Math.min(from.x, to.x) - 9, align: "end" } as const;
  const bounds = { x: xOf(FIRST), y, width: xOf(LAST) - xOf(FIRST) + 6, height: pitch };
  return [hop(from, to, hue, isChosen ? 3.5 : 1.75), kit.labelsThatFit([[right, left]], bounds)];
}

const trueTimeNote = ({ xOf, y, size }: Lane, time: number): kit.Marks =>
  xOf(LAST) - xOf(FIRST) > 250 &&
  ["true time, which", "no server can read"].map((words, row) =>
    kit.text({ x: xOf(time), y: y + (row - 0.5) * (size + 2) }, words, { size, colour: "muted", align: "middle" }),
  );

function draw(data: Data, view: kit.Size): kit.Marks {
  const { s1, commit, start, server, s2, error, earliestCommit } = data;
  const second = ttNow(server, error);
  const instant = (time: number, row: number) => (lane: Lane) => [
    dot(lane, time),
    kit.text({ x: clearOfStamp(lane.xOf(time) + 11, `${time}`, lane.xOf(s1), lane.size), y: lane.y }, `${time}`, {
      size: lane.size,
      bold: true,
    }),
    step(lane, data, row),
  ];
  const callWords = (time: number): readonly string[] => [`TT.now() at ${time}`, `now() at ${time}`, "TT.now()"];
  const clockWords = (words: string): readonly string[] => [`clock ${words}`, words];
  return numberLine(
    view,
    [
      {
        symbol: [["s", "1"]],
        gloss: "T₁’s timestamp",
        hue: "blue",
        draw: (lane) => [
          bar(lane, { from: firstInterval.earliest, to: s1, hue: "blue", tags: "to", words: callWords(ARRIVAL) }),
          aside(lane, s1, "right", clockWords(`${errors.fast} ms fast`), "blue"),
          step(lane, data, 0),
        ],
      },
      {
        symbol: trueTimeOf("1", "commit"),
        gloss: "T₁ becomes visible",
        hue: "ink",
        isShaded: true,
        draw: (lane) => [
          step(lane, data, 1),
          handle(lane, "commit", "When T₁ commits", commit, { min: earliestCommit, hasValueAtEnd: true }),
        ],
      },
      {
        symbol: trueTimeOf("2", "start"),
        gloss: "T₂ begins",
        hue: "ink",
        isShaded: true,
        draw: (lane) => [trueTimeNote(lane, start > s1 ? (FIRST + s1) / 2 : LAST - 4.5), instant(start, 2)(lane)],
      },
      {
        symbol: trueTimeOf("2", "server"),
        gloss: "its request arrives",
        hue: "ink",
        isShaded: true,
        draw: instant(server, 3),
      },
      {
        symbol: [["s", "2"]],
        gloss: "T₂’s timestamp",
        hue: "orange",
        draw: (lane) => [
          bar(lane, {
            from: second.earliest,
            to: second.latest,
            hue: "orange",
            tags: s2 === second.latest ? "to" : "from",
            words: callWords(server),
          }),
          second.earliest - FIRST > LAST - second.latest
            ? aside(lane, second.earliest, "left", clockWords(`${-error} ms slow`), "orange")
            : aside(lane, Math.max(s1, second.latest), "right", clockWords(`${-error} ms slow`), "orange"),
        ],
      },
    ],
    { time: s1, hue: "blue", isDashed: true },
  );
}

function headline(data: Data): kit.Headline {
  const { s1, commit, s2 } = data;
  if (!data.arrows)
    return kit.rich`T₂ really starts after T₁ commits, so ${kit.orange("s₂")} must exceed ${kit.blue("s₁")}${s1 < s2 ? "." : kit.red(", but does not.")}`;
  const failed = linesOf(data).findIndex(({ holds }) => !holds);
  if (failed < 0)
    return kit.rich`T₁ waits ${`${commit - ARRIVAL}`} ms. No arrow steps to the left, so ${kit.blue("s₁")} < ${kit.orange("s₂")}.`;
  return s1 < s2
    ? kit.rich`Line ${`${failed + 1}`} fails, and the order is right only by luck.`
    : kit.red(`Line ${failed + 1} fails: T₂ began after T₁, yet has the ${s2 < s1 ? "earlier" : "same"} timestamp.`);
}

export function proofOf({ commit, broken, start, line, arrows }: Settings): Data {
  // Break one assumption at a time: with a broken clock or without the Start rule, commit wait is obeyed.
  const earliestCommit = broken || !start ? endOfWait(firstInterval.latest) : ranges.commit.min;
  const error = broken ? errors.broken : errors.slow;
  const chain = chainOf(Math.max(commit, earliestCommit), error, start ? "latest" : "earliest");
  return { ...chain, line, arrows, earliestCommit };
}

export const proofPicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: proofOf,
  headline,
  draw,
  describe: ({ s1, commit, start, server, s2, error }) =>
    `T₁ is stamped ${s1} and commits at ${commit}. T₂ begins at ${start}, and its request arrives at ${server}. A clock ${-error} ms slow stamps it ${s2}.`,
  table: ({ s1, commit, start, server, s2 }) =>
    timesTable({ "s₁": s1, "T₁ commits": commit, "T₂ begins": start, "T₂'s request arrives": server, "s₂": s2 }),
  watches: (data) => ({
    ...Object.fromEntries(linesOf(data).map(({ text, holds }, at) => [`line${at + 1}`, kit.verdictWatch(text, holds)])),
    stamps: { text: `s₁ = ${data.s1}\ns₂ = ${data.s2}` },
    events: { text: `commit ${data.commit}\nstart ${data.start}` },
    error: kit.verdictWatch(`clock is\n${-data.error} ms slow`, data.server <= data.s2),
  }),
});
