// One poll: each master's answer as an interval, and the interval that the machine derives from them.
import * as kit from "../chart-kit";
import { faultyOffset, type Interval } from "./masters";
import { containsTrueTime, type Poll, type Settings } from "./polls";

export const formatMs = (ms: number): string => `${Number(ms.toFixed(ms < 9.95 ? 1 : 0))} ms`;

const covers = (reply: Interval, result: Interval): boolean => reply.from <= result.from && result.to <= reply.to;

/** Returns what a poll shows, in a long and a short wording. */
export function pollSummary({ replies, result }: Poll, { believe }: Settings): readonly [string, string] {
  const isRight = containsTrueTime(result);
  if (believe === "mean") {
    const outcome = `${isRight ? "contains" : "misses"} the true time.`;
    return [`the mean of ${kit.formatCount(replies.length, "answer")} ${outcome}`, `the mean ${outcome}`];
  }
  if (replies.length === 1) return ["the only answer has to be believed.", "a single answer."];
  const agreeing = replies.filter((reply) => covers(reply, result)).length;
  const ignored = replies.length - agreeing;
  const overlap = `${agreeing} ${kit.plural(agreeing, "answer")} ${agreeing === 1 ? "is chosen" : "overlap"}`;
  if (!isRight) return [`${overlap}, and the result misses the true time.`, `${overlap}, wrongly.`];
  if (ignored === 0) return [`all ${overlap}, and the true time lies in the overlap.`, `all ${overlap}.`];
  const kind = replies.filter(({ lies }) => lies).length === ignored ? "faulty" : "outlying";
  const faulty = ignored === 1 ? `the ${kind} one is` : `${ignored} ${kind} ones are`;
  return [`${overlap}, so ${faulty} ignored.`, `${overlap}, ${ignored} ignored.`];
}

/** Returns a scale that shortens the empty stretches between intervals, and the x of each such break. */
function brokenScale(intervals: readonly Interval[], left: number, width: number) {
  const reach = Math.max(...intervals.map(({ from, to }) => to - from));
  const stretches: Interval[] = [];
  for (const { from, to } of intervals.toSorted((one, other) => one.from - other.from)) {
    const last = stretches.at(-1);
    if (last && from <= last.to + reach) stretches.splice(-1, 1, { from: last.from, to: Math.max(last.to, to) });
    else stretches.push({ from, to });
  }
  const gap = 0.16 * width;
  const perMs = (width - gap * (stretches.length - 1)) / kit.sum(stretches.map(({ from, to }) => to - from));
  const xOf = (ms: number): number =>
    left +
    kit.sum(stretches.map(({ from, to }) => (ms > to ? (to - from) * perMs + gap : Math.max(ms - from, 0) * perMs)));
  return { xOf, breaks: stretches.slice(1).map(({ from }) => xOf(from) - gap / 2) };
}

const zigzag = (x: number, top: number, bottom: number): kit.Marks =>
  [-4, 4].map((side) => {
    const points = Array.from({ length: 11 }, (_, at) => ({
      x: x + side + (at % 2 === 0 ? -2 : 2),
      y: top + ((bottom - top) * at) / 10,
    }));
    return kit.polyline(points, { stroke: kit.pale("ink", 0.35) });
  });

/** `pointer` is the x of the poll on the time axis above the card. */
export function pollCard(box: kit.Box, pointer: number, poll: Poll, settings: Settings, view: kit.Size): kit.Marks {
  const { replies, result } = poll;
  const { small } = kit.fontSizes(view);
  const padding = 12;
  const top = box.y + small + 1.7 * padding;
  const bottom = box.y + box.height - small - 1.5 * padding;
  const rowHeight = (bottom - top) / replies.length;
  const barHeight = Math.min(14, 0.6 * rowHeight);
  const left = box.x + padding + 5.5 * small;
  const right = box.x + box.width - padding - 4;
  const { xOf, breaks } = brokenScale([...replies, result, { from: 0, to: 0 }], left, right - left);
  const span = ({ from, to }: Interval) => ({ x: xOf(from), width: Math.max(xOf(to) - xOf(from), 2) });
  const fill = kit.pale("ink", 0.06);
  const edge = kit.pale("ink", 0.2);
  const titles = pollSummary(poll, settings).map((summary) => kit.rich`${kit.strong("One poll:")} ${summary}`);
  const rows = replies.map((reply, at) => {
    const y = top + (at + 0.5) * rowHeight;
    const bar = { y: y - barHeight / 2, height: barHeight };
    const isCounted = settings.believe === "agreement" && covers(reply, result) && !reply.lies;
    return [
      kit.line({ x: left, y }, { x: right, y }, { stroke: kit.pale("ink", 0.14) }),
      kit.rect({ ...span(reply), ...bar }, { fill: reply.lies ? "red" : "grey", radius: 2 }),
      isCounted && kit.rect({ ...span(result), ...bar }, { fill: "blue" }),
    ];
  });
  const names = replies.map(({ lies }, at) => [
    kit.text({ x: box.x + padding, y: top + (at + 0.5) * rowHeight }, `Master ${at + 1}`, {
      size: small,
      colour: lies ? "red" : "ink",
    }),
  ]);
  const notesY = bottom + padding / 2 + small / 2;
  const note = (x: number, wording: string, colour: kit.Hue, align: "start" | "end", y = notesY): kit.TextMark =>
    kit.text({ x: x + (align === "start" ? 5 : -5), y }, wording, { size: small, bold: true, colour, align });
  const resultName = settings.believe === "mean" ? "mean" : "overlap";
  const liars = replies.filter(({ lies }) => lies).length;
  // Put the offset label below the faulty answers if the axis has a break, and otherwise in the bottom row.
  const offsetY = breaks.length > 0 && liars < replies.length ? top + liars * rowHeight + small / 2 : notesY;
  const notes = [
    [note(xOf(0), "true time", "ink", "end")],
    [note(Math.max(xOf(0), xOf(result.from)), resultName, "blue", "start"), note(right + 5, resultName, "blue", "end")],
    liars > 0 ? [note(right + 5, `${formatMs(faultyOffset)} off`, "red", "end", offsetY)] : [],
  ];
  return [
    kit.rect(box, { fill, stroke: edge, radius: 6 }),
    kit.polyline(
      [-9, 0, 9].map((side) => ({ x: pointer + side, y: box.y + (side === 0 ? -8 : 0.6) })),
      { fill, stroke: edge },
    ),
    kit.text(
      { x: box.x + padding, y: box.y + padding + small / 2 },
      kit.firstFitting(titles, box.width - 2 * padding, { size: small }),
      {
        size: small,
      },
    ),
    kit.rect({ ...span(result), y: top, height: bottom - top }, { fill: kit.pale("blue", 0.4) }),
    rows,
    breaks.map((x) => zigzag(x, top, bottom)),
    kit.line({ x: xOf(0), y: top - 2 }, { x: xOf(0), y: bottom + 2 }, { stroke: "ink", weight: 2.5 }),
    kit.labelsThatFit([...notes, ...names], { ...box, y: top - 4, height: box.y + box.height - top + 4 }),
  ];
}
