// The arguments of Gilbert and Lynch's CAP paper (§3.1, §4), for a match score in London and Sydney.
import { bands, columns } from "#simulator/views/draw/bands";
import { type Box, centreOf } from "#simulator/views/draw/geometry";
import { pale } from "#simulator/views/draw/colours";
import { circle, type Marks, path, rect, text, type TextStyle } from "#simulator/views/draw/marks";
import { card, dashed, label, largeCard, outline, pen, type StaticFigure, step, tile } from "./figure";

const heading: TextStyle = { size: 16, bold: true };
const centred: TextStyle = { size: 15, align: "middle" };

const cross = (x: number, y: number): Marks => path(`M${x - 9} ${y - 9}l18 18m0 -18l-18 18`, pen("red", 3));

const scoreboard = (x: number, y: number, city: string, goals?: number): Marks => [
  path("M-30 26v9M30 26v9", { x, y, stroke: "grey", weight: 5 }),
  rect({ x: x - 48, y: y - 28, width: 96, height: 56 }, { fill: pale("grey", 0.3), radius: 6 }),
  text({ x, y: y - 16 }, city, { ...centred, bold: true }),
  rect(
    { x: x - 36, y: y - 5, width: 72, height: 28 },
    { fill: goals === undefined ? "muted" : goals > 0 ? "orange" : "blue" },
  ),
  goals !== undefined && text({ x, y: y + 9 }, `${goals}–0`, { ...centred, size: 21, bold: true, colour: "paper" }),
];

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
    largeCard({ x, y: 200 }, 176, outcome),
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

/** Draws one read, with time running to the right. */
function timedRead(area: Box, isLost: boolean): Marks {
  const rows = bands(area, { title: 1, london: 3, sydney: 3 }, 8);
  const { cities, timer, after } = columns(area, { cities: 1, timer: 2.3, after: 1.1 }, 8);
  const top = centreOf(rows.london).y;
  const bottom = centreOf(rows.sydney).y;
  const xOf = (share: number): number => timer.x + share * timer.width;
  const elapsed = isLost ? 1 : 0.7;
  const gauge = { x: timer.x, y: bottom + 6, width: timer.width, height: 24 };
  const halfway = (top + bottom) / 2;
  return [
    label({ x: area.x, y: centreOf(rows.title).y }, isLost ? "The timer expires" : "A reply comes in time", heading),
    scoreboard(centreOf(cities).x, top, "London", isLost ? undefined : 1),
    scoreboard(centreOf(cities).x, bottom, "Sydney", 0),
    [top, bottom].map((y) => path(`M${timer.x} ${y}h${timer.width}`, outline)),
    rect({ ...gauge, width: elapsed * gauge.width }, { fill: pale("yellow", 0.25) }),
    rect(gauge, outline),
    text(centreOf(gauge), "timer: the slowest round trip", { align: "middle" }),
    isLost
      ? [path(`M${xOf(0)} ${bottom}L${xOf(0.17)} ${halfway}`, pen()), cross(xOf(0.17), halfway)]
      : [
          step({ x: xOf(0), y: bottom }, { x: xOf(0.33), y: top }),
          step({ x: xOf(0.37), y: top }, { x: xOf(elapsed), y: bottom }),
          label({ x: xOf(0.6), y: halfway }, "1–0", { bold: true, colour: "orange" }),
        ],
    label({ x: xOf(0.23), y: halfway }, "score?"),
    card(
      { x: centreOf(after).x, y: bottom + 8 },
      after.width,
      isLost ? ["“0–0”", "answers alone"] : ["“1–0”", "passes it on"],
      isLost ? "blue" : "orange",
    ),
  ];
}

export const timeoutFigure: StaticFigure = {
  height: 430,
  altText:
    "Sydney asks London and starts a timer. If a reply comes in time, it passes that on. If not, it answers alone.",
  draw() {
    const { answered, lost } = bands({ x: 4, y: 0, width: 472, height: 430 }, { answered: 1, lost: 1 }, 24);
    return [timedRead(answered, false), timedRead(lost, true)];
  },
};

const pairs = {
  silent: { title: "CP: ignore every request", goals: undefined, isCut: true, ben: "never answered" },
  frozen: { title: "AP: say 0–0 for ever", goals: 0, isCut: true, ben: "misses every goal" },
  hopeful: { title: "CA: assume that the link never fails", goals: 1, isCut: false, ben: "fine, until it does" },
} as const;

function pair(area: Box, { title, goals, isCut, ben }: (typeof pairs)[keyof typeof pairs]): Marks {
  const rows = bands(area, { title: 1, system: 3 });
  const { london, link, sydney, reader } = columns(rows.system, { london: 1, link: 0.8, sydney: 1, reader: 1.8 });
  const { x, y } = centreOf(link);
  return [
    label({ x: area.x, y: centreOf(rows.title).y }, title, heading),
    scoreboard(centreOf(london).x, y, "London", goals),
    path(`M${link.x} ${y}h${link.width}`, isCut ? dashed(pen()) : pen()),
    isCut && cross(x, y),
    scoreboard(centreOf(sydney).x, y, "Sydney", goals),
    card(centreOf(reader), reader.width - 30, ["Ben", ben], isCut ? "red" : undefined),
  ];
}

export const cheapPairsFigure: StaticFigure = {
  height: 410,
  altText: Object.values(pairs)
    .map(({ title, ben }) => `${title}. Ben: ${ben}.`)
    .join(" "),
  draw() {
    const rows = bands({ x: 4, y: 0, width: 472, height: 410 }, { silent: 1, frozen: 1, hopeful: 1 }, 20);
    return [pair(rows.silent, pairs.silent), pair(rows.frozen, pairs.frozen), pair(rows.hopeful, pairs.hopeful)];
  },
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
    span(300, 478, 34, "no losses", "green"),
    span(300, 350, 86, "t", "yellow"),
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
