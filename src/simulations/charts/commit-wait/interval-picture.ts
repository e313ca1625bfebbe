// One reading of a clock whose error the reader drags: as a number, and as a TrueTime interval.
import { band, laneName, ticksOn, trueTime } from "../../protocols/spanner/album";
import { albumHues } from "../album-order";
import * as kit from "../chart-kit";
import type { Settings } from "./simulation";

/** In milliseconds. */
const now = 100;
const epsilon = 4;
const errors = Array.from({ length: 2 * epsilon + 1 }, (_, nth) => nth - epsilon);
const middleMoveCode = 109;

export const intervalOf = (error: number): readonly [number, number] => [now + error - epsilon, now + error + epsilon];

function describeError(error: number): string {
  if (error === 0) return "exactly right";
  return `${Math.abs(error)} ms ${error > 0 ? "fast" : "slow"}`;
}

function draw(error: number, view: kit.Size): kit.Marks {
  const { cell, column, label, lanes, message, pin, row, server, space } = kit.board;
  const [from, to] = intervalOf(error);
  const reading = now + error;
  const time = [now - 2 * epsilon - 1, now + 2 * epsilon + 1] as const;
  const answer = (name: string, text: string, wrong: boolean) => {
    const holds = message(`${name} answer`, {
      text,
      tint: "Ann",
      wrong,
      sign: wrong ? "failure" : "success",
      height: 70,
    });
    return server(name, { icon: "clock", nameAt: "above", holds });
  };
  const answers = [
    answer("An ordinary clock", `“It is ${reading}.”`, error !== 0),
    answer("TrueTime", `“Somewhere from ${from} to ${to}.”`, false),
  ];
  // The line of true time may cross either half, so their widths are written below them.
  const half = (side: string, [start, end]: readonly [number, number]) => [
    pin([start, end], band(1, 0.3), cell(side, { tint: "Ann", state: "context" })),
    pin((start + end) / 2, 1.45, label(`${side} width`, `ε = ${epsilon}`, { tint: "Ann" })),
  ];
  const items = [
    pin(reading, 0, cell("reading", { text: `${reading}`, tint: "Ann", state: error === 0 ? "final" : "wrong" })),
    ...half("before", [from, reading]),
    ...half("after", [reading, to]),
    pin(from, 1.45, label("earliest", `${from}`, { tint: "Ann" })),
    pin(to, 1.45, label("latest", `${to}`, { tint: "Ann" })),
    ...trueTime(now, 0.9),
  ];
  const heads = [laneName("Ordinary"), laneName("TrueTime"), space()];
  const axis = lanes("time", items, { heads, time, ticks: ticksOn(time), height: 300 });
  const { marks, at, fontSize } = kit.boardMarks({ root: column([row(answers), axis]) }, view, albumHues);
  const stops = errors.map((value) => ({
    value,
    x: at(now + value, 0).x,
    text: describeError(value),
    move: String.fromCharCode(middleMoveCode + value),
  }));
  const track = at(now, 2).y;
  const left = at(now - epsilon, 0).x - 16;
  const top = at(now, -0.4).y;
  const font = { size: fontSize, bold: true, colour: "bright", align: "middle" } as const;
  return [
    marks,
    kit.text({ x: at(now, 0).x, y: track + 24 }, `The clock is ${describeError(error)}`, font),
    kit.slider(
      { x: left, y: top, width: at(now + epsilon, 0).x + 16 - left, height: track + 16 - top },
      { label: "The clock’s error", stops, value: error, track },
    ),
  ];
}

export const intervalPicture = kit.definePicture<Settings, number>({
  ignoresSettings: true,
  compute: (_settings, _seed, { text: moves }) =>
    moves === "" ? epsilon - 1 : kit.clamp(moves.charCodeAt(moves.length - 1) - middleMoveCode, -epsilon, epsilon),
  headline: () => kit.rich`Drag the clock’s error. As long as it is within ε, the interval contains the true time.`,
  draw,
  describe: (error) =>
    `At true time ${now}, a clock that is ${describeError(error)} says ${now + error}, and TrueTime says ${intervalOf(error).join(" to ")}.`,
  table: () => ({
    columns: ["The clock is", "It says", "TrueTime says"],
    rows: errors.map((error) => [describeError(error), now + error, intervalOf(error).join(" to ")]),
  }),
});
