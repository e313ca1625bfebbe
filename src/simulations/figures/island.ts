// The island of Paxos, and the three servers that its legislators stand for. The shapes are drawn on a larger canvas
// and scaled to the figure's width, while the words keep their size. The island has colours of its own, since a sunny
// day does not invert in a dark theme.
import { type FixedColour, type Hue, mix, pale } from "#simulator/views/draw/colours";
import {
  circle,
  group,
  type Marks,
  type MarkStyle,
  path,
  rect,
  text,
  type TextStyle,
} from "#simulator/views/draw/marks";
import type { StaticFigure } from "./figure";

const edge: MarkStyle = { stroke: pale("ink", 0.8), weight: 2 };
const thread: MarkStyle = { ...edge, weight: 1.2 };
const paper: MarkStyle = { ...edge, fill: "paper" };
const aside: TextStyle = { size: 16, align: "middle", face: "serif" };
const name: TextStyle = { size: 19, align: "middle", bold: true };

const robe = "M-29 0C-29-46-27-92 0-92S29-46 29 0Z";
const head = (style: MarkStyle): Marks => circle({ x: 0, y: -112 }, 17, style);

const outline: MarkStyle = { stroke: "#4a4438", weight: 2 };
const cloth: MarkStyle = { ...outline, fill: "#fbf8f0" };
const marble: MarkStyle = { ...outline, fill: "#efe9dc" };
const caption: TextStyle = { ...aside, colour: "#23202b" };

const legislator = (x: number, y: number, skin: FixedColour): Marks =>
  group(
    [
      path(robe, cloth),
      path("M-17-82C-4-62 12-52 26-48M-24-60C-12-40 8-28 28-26", { stroke: "#c8442f", weight: 3 }),
      head({ fill: skin }),
      path("M-17-119C-10-130 10-130 17-119", { stroke: "#3f9b4f", weight: 7, dash: [3, 7], roundDashes: true }),
      path("M-6-111h.1M6-111h.1", { stroke: "#2a2233", weight: 4 }),
      path("M-5-103q5 3 10 0", { stroke: "#2a2233", weight: 1.8 }),
      group(
        [
          rect({ x: 0, y: 0, width: 31, height: 39 }, { fill: "#b5622b", radius: 3 }),
          path("M8 11h16M8 19h16M8 27h10", { stroke: "#fbf8f0", weight: 2 }),
        ],
        { x: 8, y: -62, rotation: 9 },
      ),
    ],
    { x, y },
  );

const absent: MarkStyle = { stroke: "#5d6b78", weight: 2, dash: [4, 6] };

const letter = (x: number, y: number, width: number, height: number, style = paper): Marks => [
  rect({ x, y, width, height }, { ...style, radius: 4 }),
  path(`M${x + 1} ${y + 2}l${width / 2 - 1} ${height / 2}l${width / 2 - 1} ${-height / 2}`, style),
];

const land: Marks = [
  rect({ x: 0, y: 76, width: 680, height: 544 }, { fill: "#d6ecfb", radius: 20 }),
  circle({ x: 590, y: 146 }, 56, { fill: "#fff3c4" }),
  circle({ x: 590, y: 146 }, 42, { fill: "#ffd23f" }),
  path("M0 488h680v112a20 20 0 0 1-20 20H20a20 20 0 0 1-20-20Z", { fill: "#7dbcf2" }),
  path("M50 560q12-10 24 0t24 0t24 0M150 592q12-10 24 0t24 0M300 548q12-10 24 0t24 0", {
    stroke: "#eef8ff",
    weight: 2.5,
  }),
  path("M6 500C20 450 40 428 70 428H560C610 428 640 462 668 500C520 516 160 516 6 500Z", { fill: "#b5d98a" }),
];

const temple: Marks = [
  path("M62 196L290 104L518 196Z", marble),
  rect({ x: 70, y: 196, width: 440, height: 22 }, marble),
  [92, 224, 356, 488].map((x) => path(`M${x - 17} 218h34v10h-6l2 164h-26l2-164h-6Z`, marble)),
  rect({ x: 66, y: 392, width: 448, height: 18 }, marble),
  rect({ x: 52, y: 410, width: 476, height: 18 }, marble),
];

const ship: Marks = [
  path("M470 566h124c-10 26-30 32-62 32s-52-6-62-32Z", { fill: "#b5622b" }),
  path("M532 566v-64", outline),
  letter(500, 508, 64, 46, cloth),
];

export const islandFigure: StaticFigure = {
  height: 390,
  altText:
    "Two legislators with ledgers stand in a Greek temple. The third has left to trade, and a ship carries off a message.",
  draw: () => [
    group(
      [
        land,
        temple,
        legislator(158, 392, "#f6c9a0"),
        legislator(290, 392, "#c98b5e"),
        group([path(robe, absent), head(absent)], { x: 422, y: 392 }),
        legislator(580, 446, "#e2a878"),
        ship,
        path("M186 458q-10-40-2-78M596 276q2 14-6 32M440 590q14 0 26-8", { ...outline, weight: 1.2 }),
      ],
      { y: -52, scale: 480 / 680 },
    ),
    text({ x: 205, y: 68 }, "Π Α Ξ Ο Σ", { ...caption, size: 18 }),
    text({ x: 138, y: 283 }, "a ledger each", caption),
    text({ x: 420, y: 128 }, "off to trade", caption),
    text({ x: 252, y: 364 }, "the post, at sea", caption),
  ],
};

const server = (x: number): Marks =>
  group(
    [
      [-132, -92].map((y) => [
        rect({ x: -42, y, width: 84, height: 34 }, { ...paper, radius: 7 }),
        circle({ x: -26, y: y + 17 }, 4, { fill: "green" }),
        path(`M-6 ${y + 17}h34`, edge),
      ]),
      path("M-24-40v28c0 11 48 11 48 0v-28c0-11-48-11-48 0Z", { fill: "orange" }),
      path("M-24-40c0 11 48 11 48 0", { stroke: "paper", weight: 2 }),
    ],
    { x, y: 292, scale: 0.9 },
  );

const cup = (x: number, drink: string, hue: Hue): Marks => [
  group(
    [
      path("M-12-44c-8-9 8-13 0-24M10-44c-8-9 8-13 0-24M33-22c24-4 22 26-6 26M-44 28h88", { stroke: hue, weight: 4 }),
      path("M-35-32h70c0 36-14 52-35 52s-35-16-35-52Z", { fill: hue }),
    ],
    { x, y: 64, scale: 0.85 },
  ),
  text({ x, y: 108 }, `${drink}?`, { ...name, colour: mix(hue, 0.85, "bright") }),
];

const seats = { Oslo: 70, Lima: 190, Rome: 310 };

export const threeServersFigure: StaticFigure = {
  height: 390,
  altText:
    "Three servers, Oslo, Lima and Rome, must choose tea or coffee. Each may crash and keeps a disk. Their messages can be late, repeated or lost.",
  draw: () => [
    cup(125, "tea", "purple"),
    cup(255, "coffee", "teal"),
    Object.entries(seats).map(([city, x]) => [server(x), text({ x, y: 156 }, city, name)]),
    path("M70 298v34h240v-34M190 298v34", edge),
    letter(111, 319, 38, 27),
    path("M376 205h-20M364 270h-22M140 360q-6-4-6-10", thread),
    text({ x: 382, y: 205 }, "may crash", { ...aside, align: "start" }),
    text({ x: 370, y: 270 }, "keeps a disk", { ...aside, align: "start" }),
    text({ x: 190, y: 372 }, "messages can be late, repeated or lost", aside),
  ],
};
