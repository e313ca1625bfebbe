// Lamport's example of a central scheduler that grants requests out of causal order.
import * as kit from "../chart-kit";
import { type FigureEvent, type Link, linksOf, relationOf } from "./figure";
import { arrow } from "./picture";
import { beside, footSlider, heading, note, paper, processLine, processName } from "./upright";
import { SLIDER_HEIGHT, stepsOf, timeArrow } from "./upright";

type Settings = { readonly delay: number; readonly tells: boolean };

const DELAY_MAX = 9;
/** When P2's request reaches the scheduler. It lies between two possible delays, so the requests never tie. */
const RIVAL_ARRIVAL = 6.5;

function raceOf({ delay, tells }: Settings) {
  const event = (id: string, process: number, time: number, name = ""): FigureEvent => ({ id, name, process, time });
  const arrivals = [event("got-1", 0, delay, "P₁"), event("got-2", 0, RIVAL_ARRIVAL, "P₂")].toSorted(
    (a, b) => a.time - b.time,
  );
  const events = [
    ...arrivals,
    event("ask-1", 1, 0),
    ...(tells ? [event("tell", 1, 1.4), event("told", 2, 2.6)] : []),
    event("ask-2", 2, 4),
  ];
  const links = linksOf(events, ["ask-1 got-1", "tell told", "ask-2 got-2"]);
  const isOrdered = relationOf("ask-1", "ask-2", links) === "before";
  const first = arrivals[0]?.name ?? "";
  return { events, links, arrivals, isOrdered, first, isViolated: isOrdered && first === "P₂" };
}

function headline(settings: Settings): kit.Headline {
  const { isOrdered, isViolated, first } = raceOf(settings);
  if (!isOrdered) return kit.rich`The requests are concurrent, so granting ${kit.strong(first)} first is correct.`;
  return isViolated
    ? kit.rich`${kit.orange("P₁’s request")} happened before ${kit.styled("P₂’s", { colour: "purple" })}, but is ${kit.red("granted second")}.`
    : kit.rich`${kit.orange("P₁’s request")} is granted first, but only because it was quick.`;
}

/** Colours each request by its process. The other events are the path from one request to the other. */
const hueOf = ({ id }: FigureEvent): kit.Hue => (id.endsWith("1") ? "orange" : id.endsWith("2") ? "purple" : "bright");

function draw(settings: Settings, view: kit.PictureView<Settings>): kit.Marks {
  const { events, links, arrivals, isOrdered, isViolated } = raceOf(settings);
  const bottom = view.height - SLIDER_HEIGHT - 22;
  const xOf = (process: number): number => kit.lerp(96, view.width - 40, process / 2);
  const at = (process: number, time: number): kit.Point => ({
    x: xOf(process),
    y: kit.lerp(bottom, 44, time / DELAY_MAX),
  });
  const placeOf = ({ process, time }: FigureEvent): kit.Point => at(process, time);
  const drawLink = ([from, to]: Link): kit.Marks =>
    from.process === to.process
      ? from.process > 0 && kit.line(placeOf(from), placeOf(to), { stroke: "bright", weight: 4 })
      : arrow(placeOf(from), placeOf(to), 8, hueOf(from), 3);
  return [
    timeArrow({ x: 16, y: bottom + 14 }),
    processLine("P₀, the scheduler", xOf(0), bottom + 14),
    processLine(processName(1), xOf(1), bottom + 14, "orange"),
    processLine(processName(2), xOf(2), bottom + 14, "purple"),
    links.map(drawLink),
    events.map((event) => kit.circle(placeOf(event), 7, { fill: hueOf(event) })),
    heading(beside(at(1, 0), 14, 2), "P₁’s request", "orange"),
    heading(beside(at(2, 5.3), -8, -8), "P₂’s request", "purple", "end"),
    isOrdered && note(beside(at(1.6, 2), 0, 18), "message", "bright", "middle"),
    arrivals.map((event, nth) => {
      const words = nth === 0 ? "granted 1st" : "granted 2nd";
      return note(beside(placeOf(event), -12, nth === 0 ? 3 : -3), words, isViolated ? "red" : "ink", "end");
    }),
    footSlider(view, {
      label: "Delay of P₁’s request",
      parameter: "delay",
      values: stepsOf(3, DELAY_MAX),
      value: settings.delay,
      grip: (value) => `P₁’s delay: ${value}`,
      ends: ["quick", "slow"],
    }),
  ];
}

const picture = kit.definePicture<Settings, Settings>({
  isFluid: true,
  compute: ({ delay, tells }) => ({ delay, tells }),
  headline,
  draw,
  describe: (settings) =>
    `P₁ sends a request to P₀${settings.tells ? ", and then a message to P₂, which receives it and" : ". P₂"} sends a request too. ${raceOf(settings).first}’s arrives first.`,
  table: (settings) => ({
    columns: ["Request from", "Arrives at"],
    rows: raceOf(settings).arrivals.map(({ name, time }) => [name, `${time}`]),
  }),
  watches(settings) {
    const { isOrdered, isViolated } = raceOf(settings);
    return {
      made: { text: isOrdered ? "requests:\nP₁’s → P₂’s" : "requests:\nconcurrent" },
      II: kit.verdictWatch(isViolated ? "Condition\nII fails" : "Condition\nII holds", !isViolated),
    };
  },
});

export default kit.defineStudy<Settings>({
  id: "central-scheduler",
  partOf: "happened-before",
  title: "A central scheduler",
  session: "s4",
  paper,
  summary: "A scheduler that grants requests as they arrive can serve an effect before its cause.",
  simplifications: ["The three messages are the paper's. Their delays are ours, in no particular unit."],
  parameters: {
    delay: {
      kind: "integer",
      title: "Delay of P₁'s request",
      help: "How long the first request takes to reach the scheduler.",
      min: 3,
      max: DELAY_MAX,
      initial: 8,
    },
    tells: {
      kind: "switch",
      title: "P₁ sends P₂ a message",
      help: "Without this message, the two requests are concurrent.",
      initial: true,
    },
  },
  measures: {
    violations: {
      title: "Requests granted out of order",
      unit: "requests",
      exact: true,
      of: (settings) => Number(raceOf(settings).isViolated),
    },
  },
  findings: {
    scheduler: {
      title: "Why not a central scheduler?",
      claim: "A request can overtake one that happened before it, so arrival order breaks Condition II.",
      picture,
      controls: [],
      holds: (of) =>
        of("violations") === 1 && of("violations", { delay: 6 }) + of("violations", { tells: false }) === 0,
    },
  },
  guide: kit.parseGuide(`
# Arrival order is not causal order
P₁ asks the scheduler, and then tells P₂, which asks too. [If the first request is slow](scheduler), the second wins.
`),
});
