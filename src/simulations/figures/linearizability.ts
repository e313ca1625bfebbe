// Two examples from Herlihy and Wing's paper: the history H8 (§3.3), and the queue of §4.2.
import { type Marks, text } from "#simulator/views/draw/marks";
import { card, type StaticFigure, step } from "./figure";

const heading = (y: number, words: string): Marks => text({ x: 240, y }, words, { align: "middle", size: 15 });

const twoQueueCalls = [
  {
    who: "Ann",
    y: 70,
    calls: [
      ["put x", "p", 80],
      ["put x", "q", 224],
      ["get y", "p", 368],
    ],
  },
  {
    who: "Ben",
    y: 140,
    calls: [
      ["put y", "q", 152],
      ["put y", "p", 296],
      ["get x", "q", 440],
    ],
  },
] as const;

export const twoQueuesFigure: StaticFigure = {
  height: 350,
  altText:
    "Ann puts x on queue p and then on queue q. Ben puts y on q and then on p. Then p gives Ann y, and q gives Ben x. " +
    "Queue p alone is explained if Ben's put came first, and queue q alone if Ann's did.",
  draw: () => [
    text({ x: 470, y: 20 }, "time →", { align: "end" }),
    twoQueueCalls.map(({ who, y, calls }) => [
      text({ x: 8, y }, who, { bold: true, size: 15 }),
      calls.map(([call, queue, x]) => card({ x, y }, 66, [call, `queue ${queue}`], queue === "p" ? "blue" : "teal")),
    ]),
    heading(220, "Each queue, taken alone, has an excuse:"),
    card({ x: 125, y: 280 }, 210, ["Queue p gave y first", "so pretend that Ben", "put y there before Ann"], "blue"),
    card({ x: 355, y: 280 }, 210, ["Queue q gave x first", "so pretend that Ann", "put x there before Ben"], "teal"),
  ],
};

export const queueCycleFigure: StaticFigure = {
  height: 330,
  altText:
    "The four puts form a cycle. Ann's put on p precedes her put on q, which must precede Ben's put on q, which " +
    "precedes his put on p, which must precede Ann's put on p. No single order allows that.",
  draw: () => [
    card({ x: 90, y: 50 }, 130, ["Ann puts x", "queue p"], "blue"),
    step({ x: 158, y: 50 }, { x: 322, y: 50 }, "Ann's own order"),
    card({ x: 390, y: 50 }, 130, ["Ann puts x", "queue q"], "teal"),
    step({ x: 390, y: 76 }, { x: 390, y: 254 }, "q's excuse"),
    card({ x: 390, y: 280 }, 130, ["Ben puts y", "queue q"], "teal"),
    step({ x: 322, y: 280 }, { x: 158, y: 280 }, "Ben's own order"),
    card({ x: 90, y: 280 }, 130, ["Ben puts y", "queue p"], "blue"),
    step({ x: 90, y: 254 }, { x: 90, y: 76 }, "p's excuse"),
    card({ x: 275, y: 165 }, 170, ["Each put must come", "before itself"], "red"),
  ],
};

function slots(x: number, y: number, first: "reserved" | "x"): Marks {
  return [
    card({ x: x - 48, y }, 92, [first, "slot 1"], first === "x" ? "blue" : undefined),
    card({ x: x + 48, y }, 92, ["y", "slot 2"], "orange"),
  ];
}

export const undecidedQueueFigure: StaticFigure = {
  height: 360,
  altText:
    "Ann has reserved slot 1 but not filled it, and Ben has put y in slot 2 and returned. If Ann fills her slot " +
    "before the next dequeue, x comes out first. If the dequeue runs first, it skips her slot and y comes out first.",
  draw: () => [
    heading(20, "Ben's enqueue has returned. Ann's is half done."),
    slots(240, 70, "reserved"),
    step({ x: 200, y: 98 }, { x: 120, y: 160 }),
    step({ x: 280, y: 98 }, { x: 360, y: 160 }),
    text({ x: 115, y: 178 }, "Ann fills her slot first", { align: "middle", size: 15 }),
    text({ x: 365, y: 178 }, "A dequeue scans first", { align: "middle", size: 15 }),
    slots(115, 220, "x"),
    slots(365, 220, "reserved"),
    [115, 365].map((x) => step({ x, y: 248 }, { x, y: 288 })),
    card({ x: 115, y: 315 }, 188, ["x comes out", "so Ann was first"], "blue"),
    card({ x: 365, y: 315 }, 188, ["y comes out", "so Ben was first"], "orange"),
  ],
};
