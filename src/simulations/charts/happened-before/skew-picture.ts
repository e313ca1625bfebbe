// The theorem and its proof. Real time runs upwards, and each clock is drawn by its lead over real time, so a slope is
// drift and a step to the right is a reset.
import * as kit from "../chart-kit";
import { arrow } from "./picture";
import { beside, footSlider, heading, note, processName, SLIDER_HEIGHT, stepsOf, tenths } from "./upright";
import { ceilingAt, floorAt, graphOf, horizonOf, KAPPA, MU, NU, type Reading, readingBefore } from "./worst-case";
import { readingAfter, receipt, sending, skewAt, skewBoundOf, slowClock, TAU, XI } from "./worst-case";

export const stages = {
  drift: "Two clocks, left alone",
  resets: "Two clocks, kept together",
  theorem: "The theorem",
  hop: "The floor after one message",
  floor: "The floor after d hops",
  ceiling: "The ceiling",
  gap: "Floor and ceiling",
} as const;

export interface SkewSettings {
  readonly stage: keyof typeof stages;
  readonly hops: number;
  /** The time at which the inequalities are evaluated. */
  readonly t: number;
}

export const HOPS_MAX = 3;
/** The stages in which the reader moves t have two hops, or show only the first of them. */
export const T_MAX = horizonOf(2);
/** An ε that two clocks can keep: their largest gap, rounded up. */
const PAIR_EPSILON = Math.ceil(skewAt(horizonOf(1), 1));
const hues = ["blue", "orange", "purple", "teal"] as const;
const clockName = (process: number): string => `C${processName(process + 1).slice(1)}`;

/** Fixes the settings that a stage does not let the reader change. */
function settle({ stage, hops, t }: SkewSettings): SkewSettings {
  if (stage === "theorem" || stage === "gap") return { stage, hops, t: horizonOf(hops) };
  return { stage, hops: stage === "floor" || stage === "ceiling" ? 2 : 1, t };
}

/**
 * Returns the last clock's reading. Left alone, it starts level with the first. Inequality (3) starts at a reset, while
 * the others are tightest just before one.
 */
function lastReading({ stage, hops, t }: SkewSettings): number {
  if (stage === "drift") return slowClock({ time: 0, value: 0 }, t);
  return stage === "hop" ? readingAfter(hops, t) : readingBefore(hops, t);
}
const gapOf = (data: SkewSettings): number => readingBefore(0, data.t) - lastReading(data);
/** Returns when the reading at time 0 has been relayed to a clock. */
const heardAt = (process: number): number => (process === 0 ? 0 : receipt(process - 1, process - 1).time);
const hasHeard = ({ stage, hops, t }: SkewSettings): boolean => stage === "hop" || t > heardAt(hops);

function headline(data: SkewSettings): kit.Headline {
  const { stage, hops, t } = data;
  const last = kit.styled(clockName(hops), { colour: hues[hops] ?? "ink", bold: true });
  const gap = kit.strong(tenths(gapOf(data)));
  switch (stage) {
    case "drift":
      return kit.rich`Both clocks obey PC1, yet they are ${gap} apart, and parting.`;
    case "resets":
      return kit.rich`With regular resets they are ${gap} apart, and always within ε = ${`${PAIR_EPSILON}`}.`;
    case "theorem":
      return kit.rich`ε ≈ ${`${hops}`} × (2 × ${`${KAPPA} × ${TAU} + ${XI}`}) = ${kit.strong(tenths(skewBoundOf(hops)))}. Drift in flight makes it ${gap}.`;
    case "hop":
    case "floor":
      return hasHeard(data)
        ? kit.rich`${last} reads ${tenths(lastReading(data))}, and the floor is ${kit.strong(tenths(floorAt(t, hops)))}.`
        : kit.rich`${last} has not heard yet, so it may be below the floor.`;
    case "ceiling":
      return kit.rich`At t = ${`${t}`}, no clock can read more than ${kit.strong(tenths(ceilingAt(t)))}.`;
    case "gap":
      return kit.rich`The bounds end exactly ${tenths(ceilingAt(t) - floorAt(t, hops))} apart, or about d(2κτ + ξ) = ${kit.strong(tenths(skewBoundOf(hops)))}.`;
  }
}

/** Maps a reading to its place in the picture. */
type Place = (reading: Reading) => kit.Point;

function axes(place: Place, end: number, { width }: kit.Size): kit.Marks {
  const origin = place({ time: 0, value: 0 });
  const times = stepsOf(0, Math.floor(end / TAU) * TAU, TAU);
  return [
    times.map((time) => {
      const { y } = place({ time, value: time });
      return [
        kit.line({ x: 32, y }, { x: width - 2, y }, { stroke: "faint" }),
        note({ x: 26, y }, `${time}`, "muted", "end"),
      ];
    }),
    note({ x: 1, y: 10 }, "time ↑"),
    kit.line(origin, place({ time: end, value: end }), { stroke: "grey", dash: [2, 4] }),
    note(beside(origin, -8, 15), "← behind real time", "muted", "end"),
    note(beside(origin, 8, 15), "ahead →"),
  ];
}

function clockLines(data: SkewSettings, place: Place, end: number): kit.Marks {
  return stepsOf(0, data.hops).map((process) => {
    const isAlone = data.stage === "drift" && process > 0;
    const graph = isAlone
      ? [0, end].map((time) => ({ time, value: lastReading({ ...data, t: time }) }))
      : graphOf(process, end);
    // The floor does not bind a clock until the reading has reached it.
    const since = data.stage === "gap" || data.stage === "floor" ? heardAt(process) : 0;
    const first = graph.findLastIndex(({ time }) => time <= since);
    const look = { stroke: hues[process], weight: 2.5 };
    return [
      first > 0 && kit.polyline(graph.slice(0, first + 1).map(place), { ...look, opacity: 0.3 }),
      kit.polyline(graph.slice(first).map(place), look),
    ];
  });
}

/** Names each clock where it is furthest from the others, between two rounds of messages. */
function clockNames(data: SkewSettings, place: Place): kit.Marks {
  const time = 0.55 * TAU;
  return stepsOf(0, data.hops).map((process) => {
    const value = process === data.hops ? lastReading({ ...data, t: time }) : readingBefore(process, time);
    return heading(beside(place({ time, value }), 8, 4), clockName(process), hues[process] ?? "ink");
  });
}

/** Draws each message by its own clock, which loses ξ on the way. Those that relay the first reading are strong. */
function messages({ stage, hops }: SkewSettings, place: Place, end: number): kit.Marks {
  const followsRelay = stage === "hop" || stage === "floor" || stage === "gap";
  return stepsOf(0, hops - 1).map((sender) =>
    stepsOf(0, hops + 1).map((nth) => {
      const from = sending(sender, nth);
      const to = receipt(sender, nth);
      if (to.time >= end || (followsRelay && nth !== sender)) return false;
      return [
        arrow(place(from), place(to), 0, followsRelay ? "bright" : "grey", followsRelay ? 2 : 1.5),
        followsRelay && note(beside(kit.lerpPoint(place(from), place(to), 0.4), 0, -12), "ξ", "bright", "middle"),
      ];
    }),
  );
}

/** Draws the messages in the other direction, which come from a clock that is behind and so reset nothing. */
function returnMessages({ hops }: SkewSettings, place: Place, end: number): kit.Marks {
  const at = (process: number, time: number): kit.Point => place({ time, value: readingBefore(process, time) });
  return stepsOf(1, hops).map((sender) =>
    stepsOf(0, hops)
      .map((nth) => (nth + 0.28) * TAU)
      .filter((time) => time + NU < end)
      .map((time) => kit.group(arrow(at(sender, time), at(sender - 1, time + NU), 3, "grey", 1), { opacity: 0.6 })),
  );
}

/** Follows the imaginary clock of the message that resets the second clock halfway up the picture. */
function messageClock(place: Place): kit.Marks {
  const from = place(sending(0, 1));
  const to = place(receipt(0, 1));
  return [
    arrow(from, to, 0, "bright", 2.5),
    heading(beside(kit.lerpPoint(from, to, 0.3), 0, -14), "Cₘ", "bright", "middle"),
  ];
}

function bounds({ stage, hops }: SkewSettings, place: Place, end: number, { width }: kit.Size): kit.Marks {
  const floor = (time: number, lost = hops): kit.Point => place({ time, value: floorAt(time, lost) });
  const ceiling = (time: number): kit.Point => place({ time, value: ceilingAt(time) });
  const hasFloor = stage === "hop" || stage === "floor" || stage === "gap";
  const hasCeiling = stage === "ceiling" || stage === "gap";
  // The floor starts at the first reading, and drops by ξ with each hop.
  const stairs = [
    ...stepsOf(0, hops - 1).flatMap((hop) => [
      floor(sending(hop, hop).time, hop),
      floor(receipt(hop, hop).time, hop + 1),
    ]),
    floor(end),
  ];
  const middle = (time: number): kit.Point => place({ time, value: time });
  // A bound on its own allows everything up to the picture's edge.
  const upTo = (x: number): readonly kit.Point[] =>
    hasFloor && hasCeiling ? [middle(end)] : [end, 0].map((time) => ({ x, y: middle(time).y }));
  const nameTime = end - 0.3 * TAU;
  const band = { stroke: kit.pale("green", 0.4), weight: 9 };
  return [
    hasFloor && kit.polygon([...stairs, ...upTo(width - 14)], { fill: kit.pale("green", 0.09) }),
    hasCeiling && kit.polygon([ceiling(0), ceiling(end), ...upTo(32)], { fill: kit.pale("green", 0.09) }),
    hasFloor && [kit.polyline(stairs, band), heading(beside(floor(nameTime), -12, 4), "floor", "green", "end")],
    hasCeiling && [
      kit.line(ceiling(0), ceiling(end), band),
      heading(beside(ceiling(nameTime), 10, 6), "ceiling", "green"),
    ],
  ];
}

/** Draws the clock that is set by the first message and never reset. */
function unresetClock(place: Place, end: number): kit.Marks {
  const set = receipt(0, 0);
  const at = (time: number): kit.Point => place({ time, value: slowClock(set, time) });
  return [
    kit.line(at(set.time + TAU), at(end), { stroke: "orange", weight: 2, dash: [5, 5] }),
    note(beside(at(end - 0.25 * TAU), 12), "never reset", "orange"),
  ];
}

/** Splits ε into its three terms, above the run. */
function terms({ hops, t }: SkewSettings, place: Place): kit.Marks {
  const drift = hops * KAPPA * TAU;
  const edges = [-drift - hops * XI, -drift, 0, drift].map((lead) => place({ time: t, value: t + lead }).x);
  return [hops * XI, drift, drift].map((size, at) => {
    const [x = 0, next = 0] = edges.slice(at);
    const name = at === 0 ? "dξ" : "dκτ";
    const box = { x: x + 1, y: 2, width: next - x - 2, height: 22 };
    return kit.labelledBar(box, at === 0 ? "slate" : "green", [`${name} = ${size}`, name], 13);
  });
}

/** Marks the time t, with the gap between the outermost clocks. */
function cursor(data: SkewSettings, place: Place, { width }: kit.Size): kit.Marks {
  const { t: time, hops } = data;
  const { y } = place({ time, value: time });
  const last = place({ time, value: lastReading(data) });
  const first = place({ time, value: readingBefore(0, time) });
  const showsGap = data.stage === "drift" || data.stage === "resets";
  return [
    kit.line({ x: 32, y }, { x: width - 14, y }, { stroke: "muted" }),
    showsGap &&
      last &&
      first &&
      kit.line(last, first, { stroke: gapOf(data) < PAIR_EPSILON ? "green" : "red", weight: 5 }),
    heading({ x: width - 4, y }, "t", "bright", "end"),
    stepsOf(0, hops).map((process) => {
      const value = process === hops ? lastReading(data) : readingBefore(process, time);
      return kit.circle(place({ time, value }), 5, { fill: hues[process], stroke: "paper" });
    }),
  ];
}

function draw(data: SkewSettings, view: kit.PictureView<SkewSettings>): kit.Marks {
  const { stage, hops } = data;
  const movesHops = stage === "theorem" || stage === "gap";
  const end = movesHops ? horizonOf(hops) : T_MAX;
  const [lowest, highest] = [-Math.max(skewBoundOf(hops), 10), KAPPA * end];
  const place: Place = ({ time, value }) => ({
    x: kit.lerp(44, view.width - 48, (value - time - lowest) / (highest - lowest)),
    y: kit.lerp(view.height - SLIDER_HEIGHT - 26, 32, time / end),
  });
  const isProof = stage !== "drift" && stage !== "resets" && stage !== "theorem";
  const origin = place({ time: 0, value: 0 });
  return [
    bounds(data, place, end, view),
    axes(place, end, view),
    stage === "hop" && unresetClock(place, end),
    clockLines(data, place, end),
    stage !== "drift" && messages(data, place, end),
    stage === "theorem" && returnMessages(data, place, end),
    stage === "ceiling" && messageClock(place),
    clockNames(data, place),
    movesHops ? terms(data, place) : cursor(data, place, view),
    isProof && [kit.circle(origin, 5, { fill: "blue" }), note(beside(origin, 12, -9), "C₁(t₁) = 0", "blue")],
    movesHops
      ? footSlider(view, {
          label: "Diameter",
          parameter: "hops",
          values: stepsOf(1, HOPS_MAX),
          value: hops,
          grip: (value) => `d = ${value}`,
          ends: ["1 hop", `${HOPS_MAX} hops`],
        })
      : footSlider(view, {
          label: "Real time t",
          parameter: "t",
          values: [...(stage === "hop" ? [NU] : []), ...stepsOf(10, T_MAX, 10)],
          value: data.t,
          grip: (value) => `t = ${value}`,
          ends: ["earlier", "later"],
        }),
  ];
}

/** Compares a clock's reading with a lower bound, as they are printed. */
function atLeast(clock: string, reading: number, bound: number): kit.Watch {
  const holds = Number(tenths(reading)) >= Number(tenths(bound));
  return kit.verdictWatch(`${clock} ${tenths(reading)}\n${holds ? "≥" : "<"} ${tenths(bound)}`, holds);
}

function watches(data: SkewSettings): kit.Watches {
  const { hops, t } = data;
  const unreset = slowClock(receipt(0, 0), t);
  const reset = readingAfter(1, t);
  const last = clockName(hops);
  const [gap, epsilon] = [gapOf(data), skewBoundOf(hops)];
  const isWithin = gap < PAIR_EPSILON;
  return {
    kappa: { text: `κ = ${KAPPA}` },
    tau: { text: `τ = ${TAU}` },
    d: { text: `d = ${hops}` },
    mu: { text: `μ = ${MU}` },
    xi: { text: `ξ = ${XI}` },
    nu: { text: `ν = ${NU}` },
    epsilon: { text: `ε ≈ ${epsilon}` },
    horizon: { text: `t ≥ ${horizonOf(hops)}` },
    t: { text: `t = ${t}` },
    received: { text: `t₂ = ${receipt(0, 0).time}` },
    PC2: kit.verdictWatch(`skew ${tenths(gap)}\n${isWithin ? "<" : "≥"} ε = ${PAIR_EPSILON}`, isWithin),
    gap: { text: `skew ${tenths(gap)}\nε ≈ ${epsilon}` },
    unreset: { text: `unreset\n${tenths(unreset)}` },
    reset: atLeast("C₂:", reset, unreset),
    hop: atLeast("unreset", unreset, floorAt(t, 1)),
    floor: hasHeard(data)
      ? atLeast(`${last}:`, lastReading(data), floorAt(t, hops))
      : { text: `${last} has\nnot heard` },
    ceiling: { text: `ceiling:\n${tenths(ceilingAt(t))}` },
    range: { text: `Cᵢ: ${tenths(floorAt(t, hops))}\nto ${tenths(ceilingAt(t))}` },
    leads: { text: `Cᵢ − t:\n−${hops * (KAPPA * TAU + XI)} to +${hops * KAPPA * TAU}` },
  };
}

export const skewPicture = kit.definePicture<SkewSettings, SkewSettings>({
  isFluid: true,
  compute: settle,
  headline,
  draw,
  describe: ({ stage, hops, t }) =>
    `A chain of ${hops + 1} clocks. The first runs at rate ${1 + KAPPA}, and the rest at ${1 - KAPPA}. ` +
    (stage === "drift"
      ? "They exchange no messages."
      : `Every ${TAU}, each sends its reading to the next. A message takes ${NU}, of which the receiver can count on ${MU}.`) +
    (stage === "gap" ? ` Every clock ends between ${tenths(floorAt(t, hops))} and ${tenths(ceilingAt(t))}.` : ""),
  table: (data) => ({
    columns: ["Clock", `Reading at time ${data.t}`],
    rows: stepsOf(0, data.hops).map((process) => [
      processName(process + 1),
      tenths(process === data.hops ? lastReading(data) : readingBefore(process, data.t)),
    ]),
  }),
  watches,
});
