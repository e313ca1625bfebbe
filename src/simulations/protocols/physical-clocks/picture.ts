// Each clock's reading, above a chart of its lead over true time. Slopes are drift, steps are corrections by
// IR2′, and the band is the theorem's bound.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type BoardMessage,
  draw,
  type Extent,
  type Mark,
  type NodeId,
  type Pin,
  type Step,
  type Tick,
  type View,
} from "../lab-kit";
import { errorOf, isGross, settlingTime, skewOf } from "./measures";
import { fitsPaperPicture, paperPicture } from "./paper-picture";
import { formatClock, formatSpan, type Message, type PhysicalTypes, skewBound } from "./state";

const { board, callout, cell, column, label, pin, plot, row, space, stroke } = draw;

type ClocksStep = Step<PhysicalTypes>;
type ClocksView = View<PhysicalTypes>;
type Point = readonly [time: number, lead: number];

/** The number of steps in one chart, which bounds the cost for long runs. */
const PAGE = 600;
/** A correction of this many ms or more is not put down to drift. */
const LEAP = 100;
/** The most corrections that the chart marks with an envelope. A run this short needs no band either. */
const FEW = 3;

/** Returns a clock's lead over true time at a step, given the processes' states before or after it. */
const leadOf = (node: NodeId, { clocks, at }: ClocksStep, states: ClocksStep["states"]): number =>
  (clocks[node] ?? at) - at + (states[node]?.ahead ?? 0);
const correctionOf = (node: NodeId, { states, before }: ClocksStep): number =>
  (states[node]?.ahead ?? 0) - (before[node]?.ahead ?? 0);

const isSetBack = (step: ClocksStep): boolean => step.node !== undefined && correctionOf(step.node, step) < 0;

const isSetForward = (step: ClocksStep): boolean => step.node !== undefined && correctionOf(step.node, step) > 0;

const harmfulSetback = (steps: readonly ClocksStep[], { nodes, stateOf }: ClocksView): ClocksStep | undefined =>
  nodes.some((node) => stateOf(node).timeline.violations.length > 0) ? steps.findLast(isSetBack) : undefined;

function lineOf(node: NodeId, steps: readonly ClocksStep[], { initial }: ClocksView): readonly Point[] {
  const points: Point[] = (steps[0]?.index ?? 0) === 0 ? [[0, initial.stateOf(node).ahead]] : [];
  for (const [nth, step] of steps.entries()) {
    const isCorner = correctionOf(node, step) !== 0 || [step, steps[nth + 1]].some((one) => one?.kind === "clock");
    if (!isCorner && nth > 0 && nth < steps.length - 1) continue;
    // A clock that is set by hand jumps, so its line stays level until then.
    const before = step.kind === "clock" ? points.at(-1)?.[1] : undefined;
    points.push([step.at, before ?? leadOf(node, step, step.before)], [step.at, leadOf(node, step, step.states)]);
  }
  return points;
}

/** Returns round values along an axis in milliseconds, in the largest unit that suits it. */
function ticksOn([from, to]: Extent): readonly Tick[] {
  const [unit, size] = to - from > 600_000 ? ["min", 60_000] : to - from > 2000 ? ["s", 1000] : ["ms", 1];
  const power = 10 ** Math.floor(Math.log10((to - from) / size / 4));
  const step = size * power * ([1, 2, 5].find((factor) => factor * power * size * 5 >= to - from) ?? 10);
  return Array.from({ length: 6 }, (_, nth) => (Math.ceil(from / step) + nth) * step)
    .filter((at) => at <= to)
    .map((at) => ({ at, text: `${Number((at / size).toPrecision(6))} ${unit}` }));
}

export function picture(_: unknown, view: ClocksView): Board<Message> {
  if (view.telling === "paper" && fitsPaperPicture(view)) return paperPicture(view);
  const { nodes, settings, now, step } = view;
  const first = Math.floor(Math.max(view.steps.length - 1, 0) / PAGE) * PAGE;
  const steps = view.steps.slice(first);
  const page = view.whole.steps.slice(first, first + PAGE);
  const leads = nodes.flatMap((node) => lineOf(node, page, view).map(([, lead]) => lead));
  const low = Math.min(0, ...leads);
  const high = Math.max(1, ...leads);
  const start = first === 0 ? 0 : (page[0]?.at ?? 0);
  const time = [
    start,
    start + 1.15 * Math.max((page.at(-1)?.at ?? 0) - start, settings.messages > 0 ? settings.every : 100),
  ] as const;
  // A call or a step back at the very start needs room to its left, for its timestamps.
  const margin = (time[1] - start) * 0.45;
  const hasEarlyCall = page.some((one) => (one.request?.type === "call" || isSetBack(one)) && one.at < start + margin);
  const range = [low - (high - low) * 0.12, high + (high - low) * 0.2] as const;
  const lines = nodes.map((node) => ({ node, points: lineOf(node, steps, view) }));
  const limit = skewBound(settings, nodes.length);
  const settled = settlingTime(settings, nodes.length);
  const crest = steps
    .filter(({ at }) => at > settled && settings.messages > FEW)
    .map((one): Point => [one.at, Math.max(...nodes.map((node) => leadOf(node, one, one.states)))]);
  const trough = crest.map(([at, lead]): Point => [at, Math.max(lead - limit, range[0])]).toReversed();
  const call = latestCall(steps);
  const early = view.resting && view.switched === "forward" && call.length === 0 ? earlyArrival(steps) : [];
  const back = call.length === 0 ? harmfulSetback(steps, view) : undefined;
  const jumps = back ? [] : steps.filter(isSetForward);
  const marked = page.filter(isSetForward).length <= FEW ? jumps : jumps.filter(({ index }) => index === step?.index);
  // Beside a grossly wrong clock, the other lines are too close together to name.
  const named = isGross(high - low) || early.length > 0 ? [] : lines;
  const summary = `The clocks are ${formatSpan(skewOf(view.states, view.clocks))} apart`;

  const chart = plot(
    "chart",
    [
      crest.length > 1 && stroke("band", [...crest, ...trough], { style: "area" }),
      crest.length > 1 && stroke("band edge", trough, { style: "dashed" }),
      // The first line is wide, so that it shows beneath the others.
      ...lines.map(({ node, points }, nth) =>
        stroke(`${node} line`, points, {
          tint: node,
          style: back ? "faint" : nth === 0 || nodes.length === 2 ? "thick" : undefined,
        }),
      ),
      ...marked.map((one) => jumpMark(one, one === marked.at(-1) && nodes.length === 2)),
      ...[...call, ...early, ...eventsAround(back)].map(({ id, point, text, node }) =>
        pin(...point, cell(id, { text, tint: node, size: "small" })),
      ),
      !back && pin(time[0], range[1], label("axis", "Error of each clock", { align: "start" })),
      ...(back ? [] : named).map(({ node, points }) => lineName(node, points, (high - low) * 0.07, view)),
      trough[0] &&
        now - (crest[0]?.[0] ?? now) > settings.every / 2 &&
        pin(
          now,
          Math.max(Math.min(...trough.map(([, lead]) => lead)) - (high - low) * 0.1, low),
          label("bound", `shaded: gap bound, ${formatSpan(limit)}`, { align: "end", tone: "strong", width: 2 }),
        ),
    ],
    {
      x: [hasEarlyCall ? start - margin : start, time[1]],
      y: [range[1], range[0]],
      xTicks: back ? undefined : ticksOn(time),
      yTicks: back ? undefined : ticksOn([low, range[1]]),
      height: 300,
    },
  );
  const isBusy = nodes.length > 2 || back !== undefined;
  const faces = row(nodes.map((node) => clockFace(node, view)));
  return board(column([space(1.5), faces, chart, callout(focusOf(view, call.length === 2, settled))]), {
    arrows: [call.length === 2 && callArrow, early.length === 2 && earlyArrow, ...setbackArrows(back)],
    message: ({ type }, from, to) => ({ ...routeOf(type, from, to, view.live), quiet: type === "time" && isBusy }),
    description: `${lines.map(({ node, points }) => `${node} is ${formatSpan(points.at(-1)?.[1] ?? 0)} ahead of true time.`).join(" ")} ${summary}.`,
  });
}

/** Marks a correction with the message that caused it. */
function jumpMark(step: ClocksStep, isNamed: boolean): Pin {
  const { node = "", at, index, before, states, envelope } = step;
  const text = isNamed ? `${envelope?.from}'s time` : undefined;
  const mark = cell(`jump ${index}`, {
    icon: "envelope",
    text,
    short: text && envelope?.from,
    size: "small",
    shape: "pill",
    tint: envelope?.from,
  });
  return pin(at, (leadOf(node, step, before) + leadOf(node, step, states)) / 2, mark);
}

/** Names a line at its start or, if the lines start together, where they have parted. */
function lineName(node: NodeId, points: readonly Point[], gap: number, { nodes, settings }: ClocksView): Pin | false {
  const [[start, lead] = [0, 0]] = points;
  const name = (text: string, align: "start" | "end") => label(`${node} name`, text, { tint: node, align });
  if (settings.apart > 0) return pin(start, lead + gap, name(node, "start"));
  const [at, drift] = points.find(([time]) => time > start) ?? [];
  if (at === undefined || drift === undefined) return false;
  const text = nodes.length > 2 || start > 0 ? node : `${node} runs ${drift < 0 ? "slow" : "fast"}`;
  return pin(at, drift + Math.sign(drift) * gap, name(text, "end"));
}

const callArrow: BoardArrow = { id: "call", from: "cause", to: "effect", icon: "telephone", text: "call" };

const earlyArrow: BoardArrow = {
  id: "early",
  from: "cause",
  to: "effect",
  icon: "envelope",
  text: "arrives before it was sent",
  state: "broken",
};

const routeOf = (
  type: Message["type"],
  from: NodeId,
  to: NodeId,
  isLive = false,
): BoardMessage & { from: string; to: string } => ({
  from: isLive ? from : `${from} face`,
  to: isLive ? to : `${to} face`,
  route: "arch",
  ...(type === "call" ? { icon: "telephone" } : { tint: from }),
});

/** Shows a clock's step back, and the message that caused it. */
function setbackArrows(step: ClocksStep | undefined): BoardArrow[] {
  const { envelope, message } = step ?? {};
  if (!envelope || !message) return [];
  return [
    { id: "back", from: "earlier", to: "later", state: "broken", text: "clock set back" },
    { ...routeOf(message.type, envelope.from, envelope.to), id: "told", text: "my time" },
  ];
}

/** Compares a clock with the one in front, or with true time if any is grossly wrong or the story has a call. */
function standingOf(node: NodeId, view: ClocksView): string {
  const error = errorOf(node, view);
  const errors = view.nodes.map((id) => errorOf(id, view));
  const offset = `${formatSpan(Math.abs(error))} ${error > 0 ? "ahead" : "behind"}`;
  if (errors.some(isGross)) return isGross(error) ? offset : "nearly right";
  if (!view.live && view.whole.steps.some(({ request }) => request?.type === "call"))
    return Math.abs(error) < 0.05 ? "on time" : offset;
  const lag = Math.max(...errors) - error;
  return lag >= 0.05
    ? `${formatSpan(lag)} behind`
    : skewOf(view.states, view.clocks) < 0.05
      ? "agrees for now"
      : "in front";
}

/** Draws a digital clock. It names its latest correction, until the clock sends its time or one is set by hand. */
function clockFace(node: NodeId, view: ClocksView): Mark {
  const { nodes, steps, stateOf, clocks, now } = view;
  const { ahead, calling } = stateOf(node);
  const reading = (clocks[node] ?? now) + ahead;
  const latest = steps
    .slice(-40)
    .findLast(
      (step) =>
        step.kind === "clock" || (step.node === node && step.kind === "timer") || correctionOf(node, step) !== 0,
    );
  const jump = latest ? correctionOf(node, latest) : 0;
  const text = new Date(Math.round(reading)).toISOString().slice(11, 23);
  const isWrong = isGross(errorOf(node, view));
  // A narrow clock keeps the digits in which the clocks differ.
  const short = nodes.some((id) => isGross(errorOf(id, view))) ? text.slice(0, 5) : text.slice(6);
  const face = cell(`${node} face`, {
    text,
    short,
    icon: nodes.length > 3 ? undefined : "clock",
    state: isWrong ? "wrong" : "selected",
  });
  const change = `${jump > 0 ? (nodes.length > 3 ? "forward" : "jumps forward") : "set back"} ${formatSpan(Math.abs(jump))}`;
  const detail = calling ? "waits to call" : jump === 0 ? standingOf(node, view) : change;
  const name = cell(node, { text: node, detail, tint: node, state: "context" });
  // In free play, a node's buttons and links go above it, away from the chart.
  return column(view.live ? [name, face] : [face, name], { gap: "tight" });
}

/** Returns the two ends of the latest telephone call, or only its start if it has not arrived. */
function latestCall(steps: readonly ClocksStep[]) {
  const arrival = steps.findLast(({ message }) => message?.type === "call");
  const origin = steps.findLast(
    ({ request, node, index }) =>
      request?.type === "call" && (!arrival || (node === arrival.envelope?.from && index < arrival.index)),
  );
  const ends = [
    ["cause", "calls", origin],
    ["effect", "answers", origin && arrival],
  ] as const;
  return ends.flatMap(([id, verb, step]) => {
    if (step?.node === undefined) return [];
    const point: Point = [step.at, leadOf(step.node, step, step.states)];
    return [{ id, node: step.node, point, text: `${step.node} ${verb} at ${formatClock(point[0] + point[1])}` }];
  });
}

/** Returns the two ends of the latest message whose receiver's clock read less than its timestamp. */
function earlyArrival(steps: readonly ClocksStep[]) {
  const stampOf = ({ node = "", stateOf }: ClocksStep): number => stateOf(node).stamp ?? 0;
  const arrival = steps.findLast((step) => step.kind === "deliver" && stampOf(step) < (step.message?.stamp ?? 0));
  const origin = steps.find(({ sent }) => sent.some(({ id }) => id === arrival?.envelope?.id));
  if (!arrival || !origin) return [];
  const ends = [
    ["cause", "sends", origin],
    ["effect", "gets it", arrival],
  ] as const;
  return ends.map(([id, verb, step]) => {
    const { node = "", at, states } = step;
    const point: Point = [at, leadOf(node, step, states)];
    return { id, node, point, text: `${node} ${verb} at ${formatClock(at + point[1])}` };
  });
}

/** Returns a clock's readings just before and after a step that set it back. */
function eventsAround(step: ClocksStep | undefined) {
  if (step?.node === undefined) return [];
  const { node, at, before, states } = step;
  return (["earlier", "later"] as const).map((id) => {
    const point: Point = [at, leadOf(node, step, id === "earlier" ? before : states)];
    return { id, node, point, text: `${id} event: ${formatClock(at + point[1])}` };
  });
}

function focusOf({ step, violation }: ClocksView, hasCall: boolean, settled: number): BoardFocus | undefined {
  if (violation) return undefined;
  if (hasCall)
    return {
      on: ["effect"],
      title: "The answer gets the later timestamp",
      text: "The caller's clock was not ahead by more than the call took.",
    };
  const jump = step?.node === undefined || step.at < settled ? 0 : correctionOf(step.node, step);
  if (!step || jump <= 0 || jump >= LEAP) return undefined;
  const text = "Each message pulls it forward.";
  return { on: [`jump ${step.index}`], title: "The slow clock catches up", text };
}
