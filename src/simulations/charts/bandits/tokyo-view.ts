// Draws Tokyo and its peers above either the reader's score or all of Tokyo's calls. The reader's game has no map,
// which would give the distances away.
import {
  type Box,
  circle,
  firstFitting,
  fontSizes,
  formatCount,
  type Hue,
  isNarrow,
  lerp,
  lerpPoint,
  line,
  linearScale,
  type Marks,
  measureText,
  moveButtons,
  pale,
  phase,
  type Point,
  polygon,
  polyline,
  rect,
  target,
  text,
} from "../chart-kit";
import type { Call } from "./simulation";
import { countCalls, peers, practice, slowCalls, switchOf, totalOf } from "./tokyo";
import { instantOf, letterOf, linkWeight, milliseconds, score, type Tokyo, total, type View } from "./tokyo-frame";
import { rivalRuns, rounds } from "./tokyo-game";
import { drawTokyoMap } from "./tokyo-map";

export const playAgain = "!";
const replay = { label: "Shuffle and replay", move: playAgain };

const orderOf = ({ game }: Tokyo): readonly number[] => game?.order ?? [...peers.keys()];
/** A peer takes the colour of its row, so that its colour does not identify it after a shuffle. */
export const hueOf = (arm: number, order: readonly number[]): Hue => peers[order.indexOf(arm)]?.hue ?? "grey";

/** A tag that points at the place on a bar's scale where the call's reward lies. */
function drawReward({ isRandom, reward }: Call, { x, y }: Point, view: View): Marks {
  const font = { size: fontSizes(view).small, bold: true, colour: "paper" } as const;
  const words = `${isRandom ? "random call:" : "reward"} ${score(reward)}`;
  const width = measureText(words, font) + 14;
  const left = Math.min(x - width / 2, view.width - width);
  const tip = [-6, 6, 0].map((dx) => ({ x: x + dx, y: y - (dx === 0 ? 10 : 18) }));
  return [
    rect({ x: left, y: y - 38, width, height: 21 }, { fill: "bright", radius: 5 }),
    polygon(tip, { fill: "bright" }),
    text({ x: left + 7, y: y - 27 }, words, font),
  ];
}

/** One dot below a peer for each of its writes that Tokyo lacks. */
const drawNews = (count: number, { x, y, height }: Box, fill: Hue): Marks =>
  Array.from({ length: count }, (_, nth) => circle({ x: x + 12 + 11 * nth, y: y + height + 7 }, 4, { fill }));

function drawHeadings(tokyo: Tokyo, box: Box, [news, bars]: readonly [number, number], view: View): Marks {
  const y = box.y + 8;
  const font = { size: fontSizes(view).small, bold: true };
  const hasRoomForCalls = isNarrow(view) && tokyo.calls.length > 0;
  return [
    text({ x: news, y }, "● news", font),
    text({ x: bars, y }, "Average reward", font),
    hasRoomForCalls && text({ x: box.width, y }, "Calls", { ...font, align: "end" }),
  ];
}

function drawPeers(tokyo: Tokyo, box: Box, view: View): Marks {
  const { done, call, at } = instantOf(tokyo, view);
  const { small, large } = fontSizes(view);
  const narrow = isNarrow(view);
  const nameFont = { size: narrow ? small : 16, bold: true, align: "middle" } as const;
  const isPlaying = tokyo.game?.rivals === undefined;
  const seen = call && at > 0.4 ? [...done, call] : done;
  const top = box.y + 22;
  const radius = narrow ? 25 : 38;
  const pitch = (box.height - 22) / peers.length;
  const hub = { x: radius + 1, y: top + (pitch * peers.length) / 2 + 8 };
  const card = {
    x: box.width * (narrow ? 0.33 : 0.29),
    width: narrow ? 72 : 112,
    height: Math.min(36, pitch - 18),
  };
  const left = card.x + card.width + (narrow ? 6 : 14);
  const xOf = linearScale(0, 1, left, box.width - (narrow ? 22 : 72));
  const muted = { size: small, colour: "muted" } as const;
  const order = orderOf(tokyo);
  const rows = order.map((arm, row) => {
    const name = peers[arm]?.name ?? "";
    const hue = hueOf(arm, order);
    const y = top + pitch * (row + 0.5) + 8;
    const end = { x: card.x, y };
    const current = call?.arm === arm ? call : undefined;
    const times = countCalls(seen, arm);
    const before = done.at(-1)?.estimates[arm] ?? 0;
    const value = lerp(before, current?.estimates[arm] ?? before, phase(at, 0.7, 1));
    const time = seen.findLast((one) => one.arm === arm)?.roundTrip;
    const bar = { x: left, y: y - 12, height: 24 };
    const face = { ...card, y: y - card.height / 2 };
    const isLit = current !== undefined || view.pointed === name;
    const weight = linkWeight(seen, arm);
    const timeStyle = { size: small, align: "end", halo: true, colour: "muted" } as const;
    const stroke = times > 0 || current ? pale(hue, current ? 1 : 0.55) : pale("ink", 0.2);
    const title = narrow ? name : `${letterOf(arm, order)}: ${name}`;
    const titleStyle = { ...nameFont, colour: isLit ? "paper" : "bright" } as const;
    return [
      line(hub, end, { stroke, weight }),
      time !== undefined && text({ x: card.x - 8, y: y + (row < 3 ? -13 : 14) }, milliseconds(time), timeStyle),
      current && at < 0.4 && circle(lerpPoint(hub, end, 1 - Math.abs(1 - at / 0.2)), 8, { fill: hue }),
      rect(face, { fill: isLit ? hue : pale(hue, 0.12), stroke: hue, weight: 1.5, radius: isPlaying ? 18 : 6 }),
      text({ x: card.x + card.width / 2, y }, isPlaying ? `Call ${letterOf(arm, order)}` : title, titleStyle),
      drawNews((at < 0.4 ? view.previous : tokyo)?.game?.news[arm] ?? 0, face, hue),
      rect({ ...bar, width: xOf(1) - left }, { fill: pale("ink", 0.06), radius: 3 }),
      // The part that the bar has just lost.
      before > value && rect({ ...bar, width: xOf(before) - left }, { fill: pale(hue, 0.25), radius: 3 }),
      value > 0 && rect({ ...bar, width: xOf(value) - left }, { fill: hue, radius: 3 }),
      value > 0.3
        ? text({ x: left + 8, y }, score(value), { size: large, bold: true, colour: "paper" })
        : times === 0 && text({ x: left + 8, y }, "not tried yet", muted),
      times > 0 &&
        text({ x: box.width, y }, narrow ? `${times}` : formatCount(times, "call"), { ...muted, align: "end" }),
      current && at > 0.4 && drawReward(current, { x: lerp(left, xOf(current.reward), phase(at, 0.4, 0.7)), y }, view),
      isPlaying && target(name, { ...face, width: xOf(1) - card.x }, `Call peer ${letterOf(arm, order)}`, `${arm}`),
    ];
  });
  return [
    drawHeadings(tokyo, box, [card.x + 8, left], view),
    rows,
    circle(hub, radius, { fill: "bright" }),
    text(hub, "Tokyo", { size: large, bold: true, colour: "paper", align: "middle" }),
  ];
}

/** The reader's rewards end to end, above the rivals' totals. */
function drawScores(tokyo: Tokyo, box: Box, view: View): Marks {
  const { done, call, at } = instantOf(tokyo, view);
  const { small, large } = fontSizes(view);
  const calls = call && at > 0.7 ? [...done, call] : done;
  const rivals = tokyo.game?.rivals;
  const left = isNarrow(view) ? 128 : 200;
  const xOf = linearScale(0, rounds, left, box.width - 40);
  const pitch = Math.min((box.height - 26) / 3, 42);
  const rows = [
    [["You"], totalOf(calls)],
    [["Random choice"], rivals?.random],
    [["A simple learner"], rivals?.learner],
  ] as const;
  const note = rivals
    ? `Random: mean of ${rivalRuns} runs`
    : `${formatCount(rounds - tokyo.calls.length, "call")} left`;
  const title = `Total reward of ${rounds} calls`;
  return [
    text({ x: 0, y: box.y + 8 }, title, { size: small, bold: true }),
    text({ x: box.width, y: box.y + 8 }, note, { size: rivals ? small : large, bold: !rivals, align: "end" }),
    rows.map(([names, value], row) => {
      const y = box.y + 26 + pitch * (row + 0.5);
      const bar = { x: left, y: y - 13, height: 26 };
      const shown = (value ?? 0) * (row === 0 ? 1 : phase(view.progress, 0.5, 1));
      return [
        text({ x: 0, y }, names[0], { size: isNarrow(view) ? small : large, bold: row === 0 }),
        rect({ ...bar, width: xOf(rounds) - left }, { fill: pale("ink", 0.06), radius: 3 }),
        row > 0 &&
          shown > 0 &&
          rect({ ...bar, width: xOf(shown) - left }, { fill: pale("ink", row === 1 ? 0.3 : 0.7), radius: 3 }),
        text({ x: box.width, y }, value === undefined ? "?" : total(shown), { size: large, bold: true, align: "end" }),
        row === 0 &&
          calls.map(({ arm, reward }, index) => {
            const x = xOf(totalOf(calls.slice(0, index)));
            const width = Math.max(0, xOf(reward) - left - 1.5);
            const font = { size: small, bold: true, colour: "paper", align: "middle" } as const;
            return [
              rect({ ...bar, x, width }, { fill: hueOf(arm, orderOf(tokyo)), radius: 2 }),
              text({ x: x + width / 2, y }, firstFitting([letterOf(arm, orderOf(tokyo))], width, font), font),
            ];
          }),
      ];
    }),
    rivals &&
      line(
        { x: xOf(totalOf(calls)), y: box.y + 28 },
        { x: xOf(totalOf(calls)), y: box.y + 26 + 3 * pitch },
        { stroke: "red", weight: 2, dash: [4, 4] },
      ),
  ];
}

/** Fills as much of `slot` as the call's reward. The column is hollow if the peer was picked at random. */
export function callColumn({ arm, reward, isRandom }: Call, slot: Box): Marks {
  const hue = peers[arm]?.hue ?? "grey";
  const column = { ...slot, y: slot.y + slot.height * (1 - reward), height: Math.max(1, slot.height * reward) };
  return rect(column, isRandom ? { fill: pale(hue, 0.1), stroke: hue } : { fill: hue });
}

function drawHistory(calls: readonly Call[], title: string, tokyo: Tokyo, box: Box, view: View): Marks {
  const { small } = fontSizes(view);
  const { length = practice } = tokyo;
  const isSlow = tokyo.slow !== undefined;
  const left = 16;
  const base = box.y + box.height - 8;
  const xOf = linearScale(0, length, left, box.width);
  const yOf = linearScale(0, 1, base, box.y + 26);
  const width = (xOf(1) - left) * 0.72;
  const muted = { size: small, colour: "muted" } as const;
  const until = Math.min(switchOf(calls), calls.length);
  const lag = { x: xOf(practice), y: yOf(1), width: xOf(until) - xOf(practice), height: base - yOf(1) };
  const count = formatCount(slowCalls(calls), "slow call");
  const key = isNarrow(view) ? "Hollow: random" : "Filled: the best peer so far. Hollow: a random peer.";
  return [
    text({ x: 0, y: box.y + 8 }, title, { size: small, bold: true }),
    !isSlow && text({ x: box.width, y: box.y + 8 }, key, { ...muted, align: "end" }),
    [0, 1].map((level) => [
      text({ x: 0, y: yOf(level) }, `${level}`, muted),
      line({ x: left, y: yOf(level) }, { x: box.width, y: yOf(level) }, { stroke: pale("ink", 0.16) }),
    ]),
    isSlow &&
      until > practice && [
        rect(lag, { fill: pale("red", 0.14) }),
        polyline(
          [lag.x, lag.x + lag.width].map((x) => ({ x, y: lag.y })),
          { stroke: "red", weight: 3 },
        ),
        text({ x: lag.x, y: box.y + 12 }, count, { size: small + 2, bold: true, colour: "red" }),
      ],
    calls
      .slice(0, length)
      .map((call, index) => callColumn(call, { x: xOf(index), y: yOf(1), width, height: base - yOf(1) })),
  ];
}

function drawGame(tokyo: Tokyo, view: View): Marks {
  const { width, height } = view;
  const upper = { x: 0, y: 0, width, height: height * 0.66 };
  const lower = { x: 0, y: upper.height + 22, width, height: height - upper.height - 22 };
  return [
    drawPeers(tokyo, upper, view),
    tokyo.game?.rivals && moveButtons([replay], { x: 1, y: 1, width: 0, height: 24 }, { size: fontSizes(view).small }),
    drawScores(tokyo, lower, view),
  ];
}

function drawLearner(tokyo: Tokyo, view: View): Marks {
  const { width, height } = view;
  const upper = { x: 0, y: 0, width, height: Math.min(height * (tokyo.length ? 0.64 : 0.72), width * 0.56) };
  const lower = { x: 0, y: upper.height + 10, width, height: Math.min(height - upper.height - 10, 200) };
  const { done, call, at } = instantOf(tokyo, view);
  const calls = call && at > 0.7 ? [...done, call] : done;
  const map = drawTokyoMap(tokyo, upper, view);
  if (!tokyo.forgetful) return [map, drawHistory(calls, "The reward of each call", tokyo, lower, view)];
  const replayed = tokyo.forgetful.slice(0, Math.round(lerp(practice, tokyo.forgetful.length, view.progress)));
  const half = { ...lower, height: lower.height / 2 };
  return [
    map,
    drawHistory(calls, "With a plain average", tokyo, half, view),
    drawHistory(replayed, "With a moving average", tokyo, { ...half, y: half.y + half.height }, view),
  ];
}

export const drawTokyo = (tokyo: Tokyo, view: View): Marks =>
  tokyo.game ? drawGame(tokyo, view) : drawLearner(tokyo, view);
