// The arguments of Gilbert and Lynch's CAP paper (§3.1, §4), for a match score in London and Sydney.
import { pale } from "../../views/draw/colours";
import { circle, type Marks, path, rect, text, type TextStyle } from "../../views/draw/marks";
import { card, dashed, label, outline, pen, type StaticFigure, step, tile } from "./figure";

const heading: TextStyle = { size: 16, bold: true };
const centred: TextStyle = { size: 15, align: "middle" };

const cross = (x: number, y: number): Marks => path(`M${x - 9} ${y - 9}l18 18m0 -18l-18 18`, pen("red", 3));

function world(y: number, title: string, londonScore: string, isRight: boolean): Marks {
  return [
    label({ x: 4, y }, title, heading),
    card({ x: 64, y: y + 66 }, 116, ["London", londonScore], isRight ? "blue" : "orange"),
    path(`M124 ${y + 66}H196`, dashed(pen())),
    cross(160, y + 66),
    rect({ x: 198, y: y + 20, width: 278, height: 94 }, { fill: pale("yellow", 0.18), radius: 8 }),
    text({ x: 337, y: y + 100 }, "All that Sydney can see", { ...centred, size: 14 }),
    card({ x: 256, y: y + 60 }, 96, ["Sydney", "0–0"], "blue"),
    step({ x: 308, y: y + 62 }, { x: 386, y: y + 62 }, "“0–0”"),
    card({ x: 428, y: y + 60 }, 76, ["Ben", "reads"]),
    text({ x: 337, y: y + 134 }, isRight ? "✓ The only correct answer" : "× The same answer, now wrong", {
      ...centred,
      bold: true,
    }),
  ];
}

export const twoWorldsFigure: StaticFigure = {
  height: 360,
  altText:
    "Two worlds, both partitioned. In one nobody has written, and in the other Ann has written 1–0 in London. Sydney sees the same in both, and tells Ben 0–0. That is right in the first world and wrong in the second.",
  draw: () => [
    world(16, "World 1: nobody has scored", "0–0", true),
    world(206, "World 2: Ann has written 1–0", "1–0", false),
  ],
};

function side(x: number, title: string, servers: number, outcome: readonly string[]): Marks {
  return [
    rect({ x: x - 102, y: 4, width: 204, height: 250 }, { ...outline, radius: 8 }),
    text({ x, y: 30 }, title, { ...heading, align: "middle" }),
    Array.from({ length: servers }, (_, at) => {
      const centre = { x: x + 62 * (at - (servers - 1) / 2), y: 108 };
      return [
        circle(centre, 26, tile(servers > 2 ? "orange" : "blue")),
        text(centre, servers > 2 ? "1–0" : "0–0", centred),
      ];
    }),
    card({ x, y: 200 }, 176, outcome),
  ];
}

export const majoritySideFigure: StaticFigure = {
  height: 260,
  altText:
    "Three servers in London are cut off from two in Sydney. London has a majority and confirms Ann's write. Sydney's servers are healthy, but Cat gets no answer.",
  draw: () => [
    side(106, "London: 3 of 5", 3, ["Ann writes", "and is answered"]),
    side(374, "Sydney: 2 of 5", 2, ["Cat reads", "and is never answered"]),
    path("M208 108H272", dashed(pen())),
    cross(240, 108),
  ],
};

export const timeoutFigure: StaticFigure = {
  height: 300,
  altText:
    "Sydney asks London and starts a timer. If a reply comes in time, it passes that on. If not, it answers alone.",
  draw: () => [
    card(
      { x: 240, y: 36 },
      420,
      ["Sydney asks London, and starts a timer", "It allows for the slowest possible round trip"],
      "yellow",
    ),
    step({ x: 100, y: 62 }, { x: 100, y: 210 }, "a reply comes"),
    step({ x: 340, y: 62 }, { x: 340, y: 210 }, "the timer expires"),
    card({ x: 110, y: 238 }, 190, ["Pass it on", "London's score"], "orange"),
    card({ x: 350, y: 238 }, 190, ["Answer alone", "Sydney's own score"], "blue"),
  ],
};

const models = ["No clocks", "Timers"] as const;
const promises = [
  { words: ["Always answer, and be", "atomic in every run"], results: ["Theorem 1", "Theorem 2"], possibleIn: -1 },
  { words: ["Always answer, and be", "atomic if nothing is lost"], results: ["Corollary 1.1", "§4.3"], possibleIn: 1 },
] as const;
const verdictOf = (isPossible: boolean): string => (isPossible ? "Possible" : "Impossible");

export const capResultsFigure: StaticFigure = {
  height: 250,
  altText: promises
    .flatMap(({ words, possibleIn }) =>
      models.map((model, at) => `${model}. ${words.join(" ")}: ${verdictOf(at === possibleIn)}.`),
    )
    .join(" "),
  draw: () => [
    models.map((model, at) => text({ x: 262 + 146 * at, y: 20 }, model, { ...heading, align: "middle" })),
    promises.map(({ words, results, possibleIn }, row) => [
      words.map((line, at) => text({ x: 4, y: 78 + 104 * row + 22 * at }, line, { size: 16 })),
      results.map((source, at) => {
        const x = 262 + 146 * at;
        const y = 90 + 104 * row;
        return [
          rect(
            { x: x - 68, y: y - 46, width: 136, height: 92 },
            { ...tile(at === possibleIn ? "green" : "red"), radius: 6 },
          ),
          text({ x, y: y - 11 }, verdictOf(at === possibleIn), { ...heading, align: "middle" }),
          text({ x, y: y + 13 }, source, centred),
        ];
      }),
    ]),
  ],
};

function span(
  from: number,
  to: number,
  y: number,
  words: string,
  hue: "red" | "yellow" | "blue" | "orange" | "green",
): Marks {
  return [
    rect({ x: from, y, width: to - from - 2, height: 44 }, { ...tile(hue), radius: 4 }),
    text({ x: (from + to) / 2, y: y + 22 }, words, centred),
  ];
}

export const delayedTFigure: StaticFigure = {
  height: 270,
  altText:
    "Ann writes at noon, during a partition that lasts until three. After a further time t with no losses, Ben must read 1–0. Until then he may read 0–0.",
  draw: () => [
    label({ x: 4, y: 16 }, "The network", heading),
    span(4, 300, 34, "loses messages", "red"),
    span(300, 350, 34, "t", "yellow"),
    span(350, 478, 34, "no losses", "green"),
    label({ x: 4, y: 120 }, "Ben, in Sydney", heading),
    span(4, 350, 138, "may read 0–0", "blue"),
    span(350, 478, 138, "must read 1–0", "orange"),
    path("M4 206H476M70 198v16M300 198v16", pen()),
    text({ x: 70, y: 230 }, "noon", centred),
    text({ x: 70, y: 250 }, "Ann writes 1–0", centred),
    text({ x: 300, y: 230 }, "three o'clock", centred),
    text({ x: 300, y: 250 }, "the link heals", centred),
  ],
};
