// Draws the requests that 40 calls send to a failing server as a pile, with and without retry throttling.
import {
  type Box,
  circle,
  clamp,
  definePicture,
  formatCount,
  formatNumber,
  group,
  isNarrow,
  line,
  type Marks,
  measureText,
  orange,
  pale,
  paragraph,
  phase,
  type PictureView,
  polyline,
  rect,
  rich,
  seededChoose,
  spellNumber,
  strong,
  sum,
  text,
} from "../chart-kit";
import { type Call, type RetrySettings, simulateCalls } from "./retry-calls";

export interface Storm {
  readonly settings: RetrySettings;
  readonly unthrottled: readonly Call[];
  readonly throttled: readonly Call[];
}

const callCount = 40;
const ordinals = ["first", "second", "third", "fourth", "fifth"];
const shortOrdinals = ["1st", "2nd", "3rd", "4th", "5th"];

const requestCount = (calls: readonly Call[]): number => sum(calls.map(({ attempts }) => attempts));
const retryCount = (calls: readonly Call[]): number => requestCount(calls) - calls.length;
const formatRetries = (count: number): string => `${count} ${count === 1 ? "retry" : "retries"}`;

/** Returns how many calls made a first attempt, a second one, and so on. */
const layersOf = (calls: readonly Call[]): readonly number[] =>
  ordinals.map((_, at) => calls.filter(({ attempts }) => attempts > at).length).filter((count) => count > 0);

function envelope(box: Box, isRetry: boolean): Marks {
  const { x, y, width, height } = box;
  const flap = [
    { x: x + 2, y: y + 2 },
    { x: x + width / 2, y: y + height * 0.55 },
    { x: x + width - 2, y: y + 2 },
  ];
  return [
    rect(box, { fill: isRetry ? "orange" : "blue", radius: 2 }),
    height > 6 && polyline(flap, { stroke: "paper", opacity: 0.55 }),
  ];
}

interface Grid {
  readonly perRow: number;
  /** The height of a row. */
  readonly pitch: number;
}

/** Stacks the layers from the bottom of `box`. Requests that were not on the `earlier` pile drop into place. */
function drawPile(
  counts: readonly number[],
  earlier: readonly number[],
  { perRow, pitch }: Grid,
  box: Box,
  progress: number,
) {
  const pitchX = box.width / perRow;
  const gap = pitch > 14 ? 3 : 1.5;
  let base = box.y + box.height;
  const layers = counts.map((count, layer) => {
    const bottom = base;
    const top = bottom - Math.ceil(count / perRow) * pitch;
    base = top - pitch * 0.25;
    const marks = Array.from({ length: count }, (_, at) => {
      const y = bottom - (Math.floor(at / perRow) + 1) * pitch;
      const start = (0.8 * (box.y + box.height - y + ((at % perRow) / perRow - 1) * pitch)) / box.height;
      const landed = at < (earlier[layer] ?? 0) ? 1 : phase(progress, start, Math.min(start + 0.2, 1));
      const place = { x: box.x + (at % perRow) * pitchX + gap / 2, y, width: pitchX - gap, height: pitch - gap };
      const request = envelope(place, layer > 0);
      return landed === 1 ? request : group(request, { opacity: landed, y: -(1 - landed) * Math.min(60, y - box.y) });
    });
    return { top, bottom: bottom - gap, marks };
  });
  return { layers, top: base };
}

/** Returns the calls around the one that switched retries off, or the last calls if none did. */
function tokenRows({ settings, throttled }: Storm): readonly { readonly name: string; readonly tokens: number }[] {
  const cutOff = throttled.findIndex(({ tokens }) => tokens <= settings.tokens / 2);
  const first = clamp(cutOff === -1 ? callCount : cutOff - 1, 0, callCount - 3);
  const calls = throttled.slice(first, first + 3).map(({ tokens }, at) => ({ name: `Call ${first + at + 1}`, tokens }));
  return [{ name: "Start", tokens: settings.tokens }, ...calls];
}

function drawBudget(storm: Storm, width: number, isSmall: boolean): { readonly marks: Marks; readonly height: number } {
  const { tokens: most } = storm.settings;
  const size = isSmall ? 12 : 14;
  const padding = isSmall ? 6 : 12;
  const pitch = isSmall ? 19 : 27;
  const limit = most % 2 === 0 ? spellNumber(most / 2) : formatNumber(most / 2);
  const rule = `Each failure costs a token. Retries stop at ${limit} ${most === 2 ? "token" : "tokens"}.`;
  const intro = paragraph({ x: padding, y: padding + size / 2 }, rule, Math.min(width - 2 * padding, 190), { size });
  const small = { size: isSmall ? 12 : 13, colour: "muted" } as const;
  const left = padding + measureText("Call 40", small) + 4;
  const step = (width - left - padding) / most;
  const top = padding + intro.height + pitch * 0.6;
  const half = left + (step * most) / 2;
  const bottom = top + 3.5 * pitch;
  const rows = tokenRows(storm).map(({ name, tokens }, row) => {
    const y = top + row * pitch;
    const radius = Math.min(step * 0.38, 7);
    const track = { x: left, y: y - 4, width: step * most, height: 8 };
    const gauge =
      most > 12
        ? [rect(track, { stroke: "grey" }), rect({ ...track, width: step * tokens }, { fill: "bright" })]
        : Array.from({ length: most }, (_, at) => {
            const centre = { x: left + (at + 0.5) * step, y };
            // A success earns back only part of a token.
            const part = Math.sqrt(clamp(tokens - at, 0, 1));
            return [circle(centre, radius, { stroke: "grey" }), circle(centre, radius * part, { fill: "bright" })];
          });
    return [text({ x: padding, y }, name, small), gauge];
  });
  const height = bottom + (isSmall ? 4 : 28);
  return {
    height,
    marks: [
      rect({ x: 0, y: 0, width, height }, { fill: pale("ink", 0.07), stroke: pale("ink", 0.14), radius: 6 }),
      intro.marks,
      rows,
      line(
        { x: half, y: top - pitch / 2 },
        { x: half, y: height - padding },
        { stroke: "orange", weight: 1.5, dash: [4, 3] },
      ),
      !isSmall && text({ x: half - 7, y: bottom + 9 }, "no retries", { align: "end" }),
      !isSmall && text({ x: half + 7, y: bottom + 9 }, "retries", { bold: true, colour: "orange" }),
    ],
  };
}

function drawServer(fails: number, box: Box, isSmall: boolean): Marks {
  const state =
    fails === 100 ? "every request fails" : fails === 0 ? "no request fails" : `${fails} % of requests fail`;
  const shortState = fails === 100 ? "all fail" : `${fails} % fail`;
  const font = { size: isSmall ? 12 : 14 };
  const isRoomy = measureText(`Server: ${state}`, font) < box.width - 42;
  const y = box.y + box.height / 2;
  const inset = isSmall ? 11 : 18;
  return [
    rect(box, { fill: pale("ink", 0.12), stroke: "grey", radius: 5 }),
    circle({ x: box.x + inset, y }, isSmall ? 4 : 5, { fill: fails > 0 ? "red" : "green" }),
    text({ x: box.x + inset * 1.8, y }, `Server: ${isRoomy ? state : shortState}`, { ...font, colour: "bright" }),
  ];
}

function drawBrackets(layers: readonly { top: number; bottom: number }[], x: number, isSmall: boolean): Marks {
  const font = { size: isSmall ? 12 : 14, bold: true };
  return layers.map(({ top: from, bottom: to }, layer) => {
    const colour = layer > 0 ? "orange" : "blue";
    const corners = [
      { x: x - 2, y: from },
      { x: x - 6, y: from },
      { x: x - 6, y: to },
      { x: x - 2, y: to },
    ];
    const name = isSmall ? (shortOrdinals[layer] ?? "") : `${ordinals[layer] ?? ""} try`;
    return [
      polyline(corners, { stroke: colour }),
      (to - from >= font.size || layer === 0) &&
        text({ x: x - (isSmall ? 8 : 13), y: (from + to) / 2 }, name, { ...font, colour, align: "end" }),
    ];
  });
}

function draw(storm: Storm, view: PictureView<Storm>): Marks {
  const { settings } = storm;
  const { height, progress, previous } = view;
  const isSmall = isNarrow(view);
  const margin = isSmall ? 32 : 88;
  const between = isSmall ? 10 : view.width * 0.07;
  const top = isSmall ? 38 : 50;
  const serverHeight = isSmall ? 28 : 44;
  const width = Math.min((view.width - margin - between) / 2, 380);
  const left = margin + (view.width - margin - between - 2 * width) / 2;
  const room = height - top - serverHeight - 2;
  const perRow = isSmall ? 5 : 8;
  const mostLayers = Math.max(settings.attempts, 3);
  const pitch = Math.min(room / (mostLayers * (callCount / perRow + 0.25) - 0.25), (width / perRow) * 0.85);
  const font = { size: isSmall ? 12 : 14, bold: true };
  const settled = phase(progress, 0.7, 1);
  return (["unthrottled", "throttled"] as const).map((side, at) => {
    const calls = storm[side];
    const x = left + at * (width + between);
    // The throttled client's few retries form one layer.
    const layersIn = (run: Storm): readonly number[] =>
      side === "throttled" ? [callCount, retryCount(run[side])] : layersOf(run[side]);
    const area = { x, y: top, width, height: room };
    const pile = drawPile(layersIn(storm), previous ? layersIn(previous) : [], { perRow, pitch }, area, progress);
    const requests = strong(formatCount(requestCount(calls), "request"));
    const total = side === "unthrottled" && retryCount(calls) > 0 ? orange(requests) : requests;
    const budget = drawBudget(storm, width - 1, isSmall);
    const budgetTop = pile.top - (isSmall ? 30 : 44) - budget.height;
    const retries = retryCount(calls);
    const isFewer = retries < retryCount(storm.unthrottled);
    const throttling = [
      budgetTop >= top - 2 && [
        group(budget.marks, { x, y: budgetTop }),
        line(
          { x: x + 12, y: budgetTop + budget.height },
          { x: x + 12, y: pile.top },
          { stroke: "orange", dash: [2, 3] },
        ),
      ],
      pile.top - 18 > top &&
        text(
          { x: x + 22, y: pile.top - (isSmall ? 9 : 14) },
          `${isFewer && retries > 0 ? "only " : ""}${formatRetries(retries)}`,
          {
            ...font,
            colour: "orange",
          },
        ),
    ];
    return [
      text({ x, y: isSmall ? 8 : 10 }, side === "throttled" ? "With throttling" : "Without throttling", {
        size: isSmall ? 13 : 17,
        bold: true,
        colour: "bright",
      }),
      text(
        { x, y: isSmall ? 24 : 32 },
        width < 215 ? rich`${String(callCount)} calls, ${total}` : rich`${String(callCount)} calls become ${total}`,
        { size: isSmall ? 12 : 15 },
      ),
      pile.layers.map(({ marks }) => marks),
      group(side === "throttled" ? throttling : drawBrackets(pile.layers, x, isSmall), {
        opacity: previous ? 1 : settled,
      }),
      drawServer(settings.fails, { x, y: top + room + 1, width: width - 1, height: serverHeight }, isSmall),
    ];
  });
}

function headline({ unthrottled, throttled }: Storm) {
  const retries = retryCount(unthrottled);
  const allowed = retryCount(throttled);
  if (retries === 0) return rich`No call is retried, so the server receives its usual load.`;
  const load = Math.round((10 * requestCount(unthrottled)) / callCount) / 10;
  const harm =
    load >= 2
      ? `bury a failing server under ${load === 2 ? "twice" : `${spellNumber(load)} times`} its usual load`
      : `add ${Math.round((100 * retries) / callCount)}\u00a0% to this server’s load`;
  const relief =
    allowed >= retries
      ? "saves nothing in this run"
      : allowed <= retries / 10
        ? "stops them almost at once"
        : `cuts them from ${retries} to ${allowed}`;
  return rich`${orange("Retries")} ${harm}. Throttling ${relief}.`;
}

export const stormPicture = definePicture<RetrySettings, Storm>({
  motion: { opening: 2400, change: 500 },
  compute: (settings, seed) => ({
    settings,
    unthrottled: simulateCalls({ ...settings, throttle: "off" }, callCount, seededChoose(seed)),
    throttled: simulateCalls({ ...settings, throttle: "on" }, callCount, seededChoose(seed)),
  }),
  headline,
  draw,
  describe: ({ settings, unthrottled, throttled }) =>
    `Two piles of requests on a server where ${settings.fails} % of them fail. ${callCount} calls become ` +
    `${requestCount(unthrottled)} requests without throttling, and ${requestCount(throttled)} with it.`,
  table: ({ unthrottled, throttled }) => {
    const row = (name: string, count: (calls: readonly Call[]) => number) => [
      name,
      count(unthrottled),
      count(throttled),
    ];
    return {
      columns: ["", "Without throttling", "With throttling"],
      rows: [
        ...shortOrdinals.map((name, at) => row(`${name} tries`, (calls) => layersOf(calls)[at] ?? 0)),
        row("All requests", requestCount),
        row("Failed calls", (calls) => calls.filter(({ lost }) => lost).length),
      ],
    };
  },
});
