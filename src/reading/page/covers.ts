// Small illustrations for the cards of the six sessions. A simulation's poster is illegible at that size.
import { marksToHtml } from "#simulator/views/draw/svg-file";
import { type Hue, mix, pale } from "#simulator/views/draw/colours";
import { circle, type Marks, path, rect, text } from "#simulator/views/draw/marks";

const size = { width: 160, height: 120 } as const;

const background = (hue: Hue): Marks => rect({ x: -80, y: -60, width: 320, height: 240 }, { fill: pale(hue, 0.13) });

const parrot = (): Marks => [
  background("teal"),
  path("M28 97H132", { stroke: "#8a6240", weight: 5 }),
  path("M72 78L44 116L58 113L80 86Z", { fill: "#2f7fe0" }),
  path("M68 74L34 106L49 106L78 82Z", { fill: "#e2452f" }),
  path("M80 86V96M90 84V96", { stroke: "#d98c1f", weight: 3 }),
  path("M86 11C104 11 108 27 104 42C110 66 99 90 78 90C60 90 58 68 66 48C66 28 70 11 86 11Z", { fill: "#e2452f" }),
  path("M77 42C93 46 92 74 58 90C54 70 60 46 77 42Z", { fill: "#2f7fe0" }),
  path("M77 42C87 45 89 56 85 65C77 70 66 68 59 64C62 53 68 44 77 42Z", { fill: "#ffc933" }),
  circle({ x: 92, y: 27 }, 9, { fill: "#ffffff" }),
  circle({ x: 93, y: 26 }, 3, { fill: "#202020" }),
  path("M101 22C116 21 120 35 112 47C110 41 106 38 100 38Z", { fill: "#4a4a52" }),
];

const temple = (): Marks => {
  const stone = { fill: "#fbf6ea", stroke: "#8d8168", weight: 1.5 } as const;
  const priest = (x: number): Marks => [
    path(`M${x - 8} 92L${x - 5} 70H${x + 5}L${x + 8} 92Z`, { fill: "#ffffff", stroke: "#8d8168" }),
    circle({ x, y: 64 }, 5.5, { fill: "#d9a066" }),
    rect({ x: x - 1, y: 75, width: 9, height: 11 }, { fill: "#d05402", radius: 1 }),
  ];
  return [
    background("orange"),
    rect({ x: -80, y: 104, width: 320, height: 80 }, { fill: pale("blue", 0.45) }),
    path("M6 105Q80 84 154 105Z", { fill: "#9cc58f" }),
    [34, 62, 90, 118].map((x) => rect({ x, y: 44, width: 8, height: 48 }, stone)),
    path("M26 38L80 14L134 38V45H26Z", stone),
    rect({ x: 24, y: 92, width: 112, height: 6 }, stone),
    [52, 80].map(priest),
  ];
};

const disks = (): Marks => {
  const disk = (x: number, hue: Hue): Marks =>
    path(`M${x} 78c0 -7 24 -7 24 0v22c0 7 -24 7 -24 0ZM${x} 78c0 7 24 7 24 0`, {
      fill: pale(hue, hue === "red" ? 0.2 : 0.55),
      stroke: hue,
      weight: 2,
    });
  return [
    background("purple"),
    [58, 88, 118].map((x) => path(`M${x + 7} 70L82 54`, { stroke: "blue", weight: 2 })),
    rect({ x: 50, y: 11, width: 60, height: 45 }, { fill: "#ffffff", stroke: "#9a94a8", radius: 3 }),
    rect({ x: 54, y: 15, width: 52, height: 37 }, { fill: "#23305e" }),
    circle({ x: 91, y: 27 }, 7, { fill: "#ffe9a3" }),
    path("M54 52V45L68 32L80 44L88 39L106 52Z", { fill: "#4f9a6b" }),
    [disk(20, "red"), [52, 84, 116].map((x) => disk(x, "blue"))],
    path("M26 87l12 12m0 -12l-12 12", { stroke: "red", weight: 3 }),
  ];
};

const clocks = (): Marks => {
  const clock = (x: number, y: number, hands: string, hue: Hue): Marks => [
    circle({ x, y }, 31, { fill: "#ffffff", stroke: hue, weight: 5 }),
    path(`M${x} ${y - 24}v4M${x} ${y + 24}v-4M${x - 24} ${y}h4M${x + 24} ${y}h-4`, { stroke: "#999999", weight: 2 }),
    path(`M${x} ${y - 15}V${y}${hands}`, { stroke: "#202020", weight: 3 }),
  ];
  return [background("blue"), clock(48, 48, "l-18 -11", "blue"), clock(113, 72, "l18 -11", "orange")];
};

const globe = (): Marks => {
  const replicas = [
    { x: 52, y: 42 },
    { x: 104, y: 36 },
    { x: 66, y: 84 },
    { x: 110, y: 74 },
  ];
  return [
    background("green"),
    circle({ x: 80, y: 60 }, 49, { fill: "#8fc4f2" }),
    path("M42 34Q52 18 70 20L68 38L56 54L74 66L72 88L62 102L56 74L44 56Z", { fill: "#bfe0a8" }),
    path("M92 18Q116 22 126 48L116 54L118 78L104 94L98 68L86 58L92 42Z", { fill: "#bfe0a8" }),
    path("M52 42Q76 18 104 36Q118 52 110 74M52 42Q48 66 66 84", { stroke: "#d05402", weight: 3 }),
    replicas.map((at) => circle(at, 6.5, { fill: "#0b4fa8", stroke: "#ffffff", weight: 2 })),
  ];
};

const call = (): Marks => {
  const message = (y: number, words: string, fill: `#${string}`): Marks => [
    rect({ x: 48, y: y - 11, width: 64, height: 22 }, { fill, radius: 11 }),
    text({ x: 80, y }, words, { size: 14, bold: true, colour: "#ffffff", align: "middle" }),
  ];
  return [
    background("yellow"),
    path("M22 14V106M138 14V106", { stroke: mix("ink", 0.5, "paper"), weight: 3 }),
    path("M24 30L134 46l-9 -7m9 7l-10 4", { stroke: "blue", weight: 2.5 }),
    path("M136 72L44 88", { stroke: "orange", weight: 2.5 }),
    path("M29 84l12 12m0 -12l-12 12", { stroke: "red", weight: 3.5 }),
    message(38, "pay €42", "#0063d3"),
    message(81, "paid", "#b84a02"),
  ];
};

/** By the simulation that a session is about. */
const covers = new Map([
  ["parrots", parrot],
  ["paxos", temple],
  ["f4", disks],
  ["spanner", clocks],
  ["bandits", globe],
  ["grpc", call],
]);

/** Returns the SVG for the first of a session's simulations that has a cover. */
export function renderCover(labs: readonly string[]): string | undefined {
  const [draw] = labs.flatMap((id) => covers.get(id) ?? []);
  return draw && marksToHtml(draw(), { size, label: "", className: "cover" });
}
