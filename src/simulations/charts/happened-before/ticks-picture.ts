// Figures 1 to 3 as one upright diagram: the events, their tick lines, and those lines pulled straight.
import * as kit from "../chart-kit";
import { events, type FigureEvent, links, processes, related, relationOf } from "./figure";
import { arrow } from "./picture";
import { footSlider, processLine, SLIDER_HEIGHT, stepsOf, timeArrow } from "./upright";

interface Emphasis {
  readonly title: string;
  /** The caption, unless it depends on the settings. */
  readonly words?: string;
  /** Chains of events. The first is blue, and the second orange. */
  readonly chains?: readonly string[];
  readonly ticks?: readonly number[];
}

export const emphases = {
  nothing: { title: "Nothing", words: "Select any event to see its past and its future." },
  cone: { title: "An event's past and future" },
  process: { title: "One process", words: "Within one process: p₁ → p₂ → p₃ → p₄.", chains: ["p1 p2 p3 p4"] },
  message: { title: "One message", words: "From sending to receipt: p₁ → q₂.", chains: ["p1 q2"] },
  chain: { title: "Two steps", words: "p₁ → q₂ and q₂ → q₃, so p₁ → q₃.", chains: ["p1 q2 q3"] },
  path: { title: "The path from p₁ to r₄", words: "p₁ → q₂ → q₃ → q₄ → r₃ → r₄.", chains: ["p1 q2 q3 q4 r3 r4"] },
  concurrent: {
    title: "Two concurrent events",
    words: "No path joins p₃ and q₃, in either direction.",
    chains: ["p3", "q3"],
  },
  news: { title: "How P learns of q₃", words: "News of q₃ first reaches P at p₄.", chains: ["p3", "q3 q4 q5 p4"] },
  converse: {
    title: "Why the converse fails",
    words: "p₂ → p₃, yet both are concurrent with q₃.",
    chains: ["p2 p3", "q3"],
  },
  skips: {
    title: "The ticks between two events",
    words: "r₂ has time 4 and r₃ has time 7, so ticks 5, 6 and 7 fall between them.",
    chains: ["r2 r3"],
    ticks: [5, 6, 7],
  },
  tick: { title: "One tick line", words: "Tick line 5 joins the moments at which the clocks reach 5.", ticks: [5] },
  C1: { title: "Condition C1", words: "C1: the number rises from p₂ to p₃.", chains: ["p2 p3"], ticks: [4] },
  C2: {
    title: "Condition C2",
    words: "C2: the number rises along the message from q₅ to p₄.",
    chains: ["q5 p4"],
    ticks: [8],
  },
  swap: { title: "Two events that change places", chains: ["p3", "q3"] },
} as const satisfies Record<string, Emphasis>;

export interface TickSettings {
  /** From 2 to 3, the tick lines straighten. */
  readonly figure: number;
  /** Whether Figure 1 shows each event's time. The other two always do. */
  readonly numbers: boolean;
  readonly show: keyof typeof emphases;
  readonly event: string;
}

/** Where each tick line of Figure 2 crosses P, Q and R, on the scale of an event's `time`. The first is tick 2. */
const tickTimes = [
  [0.3, 0.3, 0.3],
  [0.7, 0.66, 0.7],
  [3.1, 1.34, 1.66],
  [4.3, 1.66, 2.34],
  [4.65, 2.4, 3],
  [5, 3.4, 3.66],
  [5.4, 4.45, 4.9],
  [7, 5.35, 5.6],
] as const;
/** The distance between two straightened tick lines, on the same scale. */
const ROW_TIME = 0.86;

/** Clocks start at 1, which gives r₂ and r₃ the times in the paper's example. */
export const clockOf = ({ process, time }: FigureEvent): number =>
  1 + tickTimes.filter((times) => (times[process] ?? 0) < time).length;

const eventsNamed = (ids: string): readonly FigureEvent[] =>
  ids.split(" ").flatMap((id) => events.filter((event) => event.id === id));
const straightnessOf = (figure: number): number => Math.max(figure - 2, 0);
const heightOf = (event: FigureEvent, figure: number): number =>
  kit.lerp(event.time, (clockOf(event) - 1) * ROW_TIME, straightnessOf(figure));
const hues = ["blue", "orange"] as const;

function headline({ show, event, figure }: TickSettings): kit.Headline {
  const { words }: Emphasis = emphases[show];
  if (words !== undefined) return kit.rich`${words}`;
  const [p3 = 0, q3 = 0] = eventsNamed("p3 q3").map((each) => heightOf(each, figure));
  if (show === "swap")
    return kit.rich`${kit.blue("p₃")} is drawn ${kit.strong(p3 > q3 ? "later" : "earlier")} than ${kit.orange("q₃")}, with the same numbers and arrows.`;
  const count = (side: "before" | "after", noun: string): string => kit.formatCount(related(side, event).length, noun);
  return kit.rich`${kit.strong(eventsNamed(event)[0]?.name ?? "")} has ${kit.blue(count("before", "possible cause"))} and ${kit.orange(count("after", "possible effect"))}.`;
}

/** Returns the colour of an event, or of the link between two events, if it is emphasised. */
function hueOf({ show, event: selected }: TickSettings, ...ids: readonly string[]): kit.Hue | undefined {
  const { chains = [] }: Emphasis = emphases[show];
  if (show !== "cone") return hues[chains.findIndex((chain) => chain.includes(ids.join(" ")))];
  const relations = ids.filter((id) => id !== selected).map((id) => relationOf(id, selected));
  if (relations.length === 0) return "bright";
  return hues[["before", "after"].findIndex((side) => relations.every((relation) => relation === side))];
}

function draw(data: TickSettings, view: kit.PictureView<TickSettings>): kit.Marks {
  const { width, height, previous = data, progress } = view;
  const isDragged = Math.abs(previous.figure - data.figure) < 0.4;
  const figure = isDragged ? data.figure : kit.lerp(previous.figure, data.figure, kit.phase(progress, 0, 1));
  const hasTicks = data.figure >= 2;
  const hasNumbers = hasTicks || data.numbers;
  const { ticks = [] }: Emphasis = emphases[data.show];
  const bottom = height - (hasTicks ? SLIDER_HEIGHT + 20 : 24);
  const xOf = (process: number): number => kit.lerp(74, width - 48, process / 2);
  const yOf = (time: number): number => kit.lerp(bottom, 30, time / (hasTicks ? 7.2 : 6.4));
  const placeOf = (event: FigureEvent): kit.Point => ({ x: xOf(event.process), y: yOf(heightOf(event, figure)) });
  const radius = hasNumbers ? 10 : 7;
  const tickLines = tickTimes.map((times, at) => ({
    isLit: ticks.includes(at + 2),
    name: `tick ${at + 2}`,
    points: times.map((time, process) => ({
      x: xOf(process),
      y: yOf(kit.lerp(time, (at + 0.5) * ROW_TIME, straightnessOf(figure))),
    })),
  }));
  const tickNames = tickLines
    .filter(({ isLit }) => isLit)
    .map(({ name, points: [p, q] }, nth) => {
      const at = p && q && kit.lerpPoint(p, q, 0.7 - 0.22 * nth);
      return (
        at && [
          kit.rect({ x: at.x - 22, y: at.y - 9, width: 44, height: 18 }, { fill: "paper", stroke: "teal", radius: 9 }),
          kit.text(at, name, { size: 13, bold: true, colour: "teal", align: "middle" }),
        ]
      );
    });
  const lines = links.map(([from, to]) => {
    const hue = hueOf(data, from.id, to.id);
    return from.process === to.process
      ? hue && kit.line(placeOf(from), placeOf(to), { stroke: hue, weight: 4 })
      : arrow(placeOf(from), placeOf(to), radius + 1, hue ?? "grey", hue ? 3.5 : 1.5);
  });
  const dots = events.map((event) => {
    const at = placeOf(event);
    const hue = hueOf(data, event.id);
    // Each name goes on the side that no message leaves from.
    const side = event.process === 2 || ["q1", "q5"].includes(event.id) ? 1 : -1;
    const name = { x: at.x + side * (radius + 14), y: at.y + (event.id === "q1" ? 5 : event.id === "q2" ? -6 : -1) };
    const box = { x: at.x - 13, y: at.y - 13, width: 26, height: 26 };
    return [
      kit.circle(at, radius + (hue ? 1.5 : 0), { fill: hue ?? "paper", stroke: hue ?? "muted", weight: 1.5 }),
      hasNumbers &&
        kit.text(at, `${clockOf(event)}`, { size: 13, bold: true, colour: hue ? "paper" : "bright", align: "middle" }),
      kit.onPlates([kit.text(name, event.name, { size: 16, bold: !!hue, colour: hue ?? "ink", align: "middle" })]),
      kit.settingTarget(event.id, box, `Select ${event.name}`, { event: event.id, show: "cone" }),
    ];
  });
  return [
    timeArrow({ x: 16, y: bottom + 10 }),
    processes.map((name, at) => processLine(`process ${name}`, xOf(at), bottom + 16)),
    hasTicks &&
      tickLines.map(({ isLit, points }) =>
        kit.polyline(points, { stroke: "teal", weight: isLit ? 3 : 1.2, dash: [6, 5], opacity: isLit ? 1 : 0.55 }),
      ),
    lines,
    hasTicks && tickNames,
    dots,
    hasTicks &&
      footSlider(view, {
        label: "Straighten the tick lines",
        parameter: "figure",
        values: stepsOf(2, 3, 0.05),
        value: data.figure,
        grip: (value) => `${Math.round(100 * (value - 2))}% straight`,
        ends: ["Figure 2", "Figure 3"],
      }),
  ];
}

/** Says how the figure relates two events. */
function relationWatch(ids: string): kit.Watch | undefined {
  const [a, b] = eventsNamed(ids);
  return a && b && { text: `${a.name}${relationOf(a.id, b.id) === "before" ? " → " : " and "}${b.name}` };
}

function clockWatch(ids: string): kit.Watch {
  const chain = eventsNamed(ids);
  const [first = 0, second = 0] = chain.map(clockOf);
  return kit.verdictWatch(`${chain.map(({ name }) => name).join(" → ")}\n${first} < ${second}`, first < second);
}

export const ticksPicture = kit.definePicture<TickSettings, TickSettings>({
  isFluid: true,
  motion: { change: 900 },
  compute: ({ figure, numbers, show, event }) => ({ figure, numbers, show, event }),
  headline,
  draw,
  describe: ({ figure, numbers }) =>
    `Time runs upwards. Messages go from ${kit.joinList(links.filter(([a, b]) => a.process !== b.process).map(([a, b]) => `${a.name} to ${b.name}`))}.` +
    (figure < 2 && !numbers
      ? ""
      : ` The times are: ${events.map((each) => `${each.name} at ${clockOf(each)}`).join(", ")}.`),
  table: () => ({ columns: ["Event", "Time"], rows: events.map((each) => [each.name, `${clockOf(each)}`]) }),
  watches: () => ({
    process: relationWatch("p1 p2"),
    message: relationWatch("p1 q2"),
    chain: relationWatch("p1 q3"),

    C1: clockWatch("p2 p3"),
    C2: clockWatch("q5 p4"),
  }),
});
