// The two replicas above a timeline of the calls. Below it is the single copy that explains them, or Sydney's score.
import {
  type Board,
  type BoardGrip,
  type CellMark,
  draw,
  type Extent,
  type Face,
  type LabelMark,
  type MarkList,
  type Pin,
  roundedRect,
  type Stroke,
  type View,
} from "../lab-kit";
import { contradictedDots, dotSettings, dotsOf, isByHand, latestCallOf } from "./dots";
import { isBenAtRisk } from "./lesson";
import { linearizationPoints, withGhosts } from "./order";
import { faces, portrait, scoreboard } from "./props";
import { CALL_LENGTH, policyOf } from "./protocol";
import {
  backwardReads,
  type Call,
  clientsOf,
  failedOrder,
  impossibleReads,
  isWaiting,
  isWrite,
  type OneCopyTypes,
  orderOf,
  type QueueCall,
  queueHistory,
  score,
  siteOf,
  type State,
  store,
  type Who,
} from "./state";

type Items = MarkList<Pin | Stroke>;
type Look = Partial<CellMark>;

/** The height of a call's bar, and of one whose dot is a grip. */
const BAR = 54;
const GRIPPED_BAR = 80;

/** Draws a cell that is centred on `y`. */
const bar = (id: string, x: Extent, y: number, height: number, look: Look): Pin =>
  draw.pin(x, [y - height / 2, y + height / 2], draw.cell(id, look));

const note = (id: string, x: number, y: number, text: string, look: Partial<LabelMark> = {}): Pin =>
  draw.pin(x, y, draw.label(id, text, { width: 3, ...look }));

const heading = (text: string, y: number): Pin =>
  note(`${text} heading`, 0, y, text, { align: "start", tone: "strong" });

const line = (id: string, [from, to]: Extent, y: number, look: Partial<Stroke>): Stroke =>
  draw.stroke(
    id,
    [from, to].map((x) => [x, y] as const),
    look,
  );

/** Draws a client's time axis, from `left` on. */
const lane = (who: string, face: Face, left: number, y: number, isWronged = false): Items => [
  draw.box(0, y - 24, left - 4, 48, portrait(who, face, isWronged ? "sad" : "calm")),
  line(`${who} axis`, [left, 594], y, { style: "faint" }),
];

/** Draws a linearization point just inside the bar whose lower edge is at `foot`, with a line down to `bottom`. */
const point = (id: string, x: number, foot: number, bottom: number, look: Partial<Stroke>): Items => [
  draw.stroke(
    `${id} line`,
    [foot, bottom].map((end) => [x, end] as const),
    look,
  ),
  bar(`${id} dot`, [x - 6, x + 6], foot - 9, 12, { shape: "disc", state: "selected" }),
];

/** A call's bar has one line of text, which leaves its foot free for the dot. */
const callBar = (id: string, x: Extent, y: number, { text, detail, ...look }: Look, height = BAR): Pin =>
  bar(id, x, y, height, { short: text, ...look, text: `${detail} ${text}` });

const shade = (id: string, [left, right]: Extent, [top, bottom]: Extent): Stroke =>
  draw.stroke(
    id,
    [
      [left, top],
      [right, top],
      [right, bottom],
      [left, bottom],
    ],
    { style: "area" },
  );

const verdict = (text: string, isGood: boolean): Pin =>
  note("verdict", 320, 358, text, { tone: isGood ? "good" : "bad", detail: "" });

const stage = (items: Items, description: string, grips: readonly BoardGrip[] = []): Board<never> =>
  draw.board<never>(draw.plot("stage", items, { x: [0, 600], y: [0, 376], width: 450, height: 360 }), {
    description,
    grips,
    omits: [store],
  });

/** Where the time axis begins. */
const LEFT = 96;
/** The end of the queues' time axis. */
const END = 6;
const clients = ["A", "B", "C"];

const xOf = (time: number): number => LEFT + (time * (594 - LEFT)) / END;
const yOf = (who: string): number => 80 + clients.indexOf(who) * 68;
/** Reuses the colours of the first three scores. */
const tintOf = (item: string): string => score("xyz".indexOf(item));

/** With `front`, the last call is one that fails, because a queue would have returned that item instead. */
function linearization(name: string, { order, front }: { order: readonly QueueCall[]; front?: string }): Items {
  const points = linearizationPoints(order, END);
  const turns = order.flatMap(({ who, does, item }, at) => {
    const id = `${name} turn ${at}`;
    const x = xOf(points[at] ?? 0);
    const tint = tintOf(item);
    const text = `${does === "enqueue" ? "+" : "−"}${item}`;
    const isWrong = front !== undefined && at === order.length - 1;
    return [
      ...point(id, x, yOf(who) + BAR / 2, 282, isWrong ? { style: "wrong" } : { tint, style: "thin" }),
      bar(id, [x - 19, x + 19], 298, 32, { text, tint, state: isWrong ? "wrong" : "final" }),
      isWrong &&
        note(`${id} reason`, x + 19, 329, `a queue would give ${front}, not ${item}`, {
          align: "end",
          tone: "strong",
          width: 5,
        }),
    ];
  });
  return [heading("Order", 298), ...turns];
}

/** Shades the time for which the first two enqueues are both open. */
function overlap(calls: readonly QueueCall[]): Items {
  const [first, second] = calls.filter(({ does }) => does === "enqueue");
  if (!first || !second) return [];
  const from = Math.max(first.from, second.from);
  const to = Math.min(first.to ?? END, second.to ?? END);
  if (from >= to) return [];
  return [
    shade("overlap", [xOf(from), xOf(to)], [30, yOf(second.who) + BAR]),
    note("overlap label", xOf(to) + 6, 39, "← both open: either dot may come first", { align: "start", width: 6 }),
  ];
}

function queuePicture(steps: number): Board<never> {
  const { name, summary, calls, order, isJudged } = queueHistory(steps);
  const bars = calls.map(({ who, does, item, from, to }, at) =>
    callBar(`${name} call ${at}`, [xOf(from), xOf(to ?? END)], yOf(who), {
      short: `${does.slice(0, 3)} ${item}`,
      text: item,
      detail: does,
      tint: tintOf(item),
      state: to === null ? "pending" : does === "enqueue" ? "final" : "context",
    }),
  );
  const lanes = Object.values(faces).flatMap((face, at) => {
    const who = clients[at] ?? "";
    return calls.some((call) => call.who === who) ? lane(who, face, LEFT, yOf(who)) : [];
  });
  const judgement = order ? "linearizable" : "not linearizable";
  return stage(
    [
      note("history", 0, 14, `${name}: ${summary}`, { align: "start", tone: "strong", width: 8, short: name }),
      ...overlap(calls),
      ...lanes,
      ...bars,
      ...(isJudged ? linearization(name, order ? { order } : failedOrder(calls)) : []),
      note("time", 594, 358, "time →", { align: "end", width: 1 }),
      isJudged && verdict(judgement, order !== undefined),
    ],
    `In ${name}, ${summary}.${isJudged ? ` It is ${judgement}.` : ""}`,
  );
}

type Here = View<OneCopyTypes>;
/** The times at which a row's score changes, each with the new score. */
type Changes = readonly (readonly [time: number, goals: number | null])[];

interface Timeline {
  readonly state: State;
  /** The length of the time axis. */
  readonly span: number;
  readonly barHeight: number;
  xOf(time: number): number;
  yOf(who: Who): number;
  /** The reads to draw in red. */
  readonly wrong: readonly Call[];
  /** The calls that a single copy explains, in order, with their linearization points. Empty if none are drawn. */
  readonly points: ReadonlyMap<Call, number>;
  /** Once the bars have slid, the length of each, and where those that changed places really came. */
  readonly slid?: { readonly length: number; readonly ghosts: ReadonlyMap<Call, number> };
}

const showsOneCopy = ({ settings }: Here): boolean => settings.workload === "overlap" || settings.workload === "stale";

/** The story of a partition leaves out Ben if he makes no call, which makes room for both replicas' lanes. */
const showsLink = ({ live, settings, whole }: Here): boolean =>
  !live && settings.workload === "partition" && whole.stateOf(store).calls.every(({ who }) => who !== "Ben");

const lanesOf = (view: Here): readonly Who[] => clientsOf(view).filter((who) => who !== "Ben" || !showsLink(view));

/** A lesson has no row of requests, so the picture offers the read that would break linearizability. */
const offersRead = (view: Here): boolean => view.live && !isByHand(view) && isBenAtRisk(view);

/** The middles of the replicas' lanes, where the link between them is shown. Cat's replica is the nearer to her. */
const linked = { sydney: 254, london: 322 };

/** The dots need no replicas to explain them, so the lanes fill the picture. */
function timelineByHand(state: State, view: Here): Timeline {
  const dots = dotsOf(state, view);
  const { calls, now } = view.whole.stateOf(store);
  const span = Math.max(now, state.now, 3);
  const [top, pitch] = calls.some(({ who }) => who === "Cat") ? [42, 96] : [60, 116];
  return {
    state,
    span,
    barHeight: GRIPPED_BAR,
    xOf: (time) => LEFT + (time * (594 - LEFT)) / span,
    yOf: (who) => top + clientsOf(view).indexOf(who) * pitch,
    wrong: contradictedDots(dots).map(({ call }) => call),
    points: new Map(dots.map(({ call, time }) => [call, time])),
  };
}

function timelineOf(state: State, view: Here): Timeline {
  const { calls, isReordered, now } = state;
  const clients = lanesOf(view);
  const model = isReordered ? "sequential" : "linearizable";
  const span = Math.max(view.whole.stateOf(store).now, offersRead(view) ? now + 1 : now, 4);
  // Eventual consistency forbids no read, and a session guarantee only those that go backwards.
  const isWeak = view.settings.workload === "session" || view.settings.workload === "converge";
  const wrong = isWeak ? backwardReads(calls) : impossibleReads(calls, model);
  const explained = calls.filter((call) => !wrong.includes(call));
  const order = (showsOneCopy(view) && orderOf(explained, model)) || [];
  const slots = withGhosts(order);
  const pitch = span / slots.length;
  const slotTimes = (ofGhosts: boolean): ReadonlyMap<Call, number> =>
    new Map(slots.flatMap(({ call, isGhost }, at) => (isGhost === ofGhosts ? [[call, (at + 0.5) * pitch]] : [])));
  const times = linearizationPoints(order, now);
  return {
    state,
    span,
    xOf: (time) => LEFT + (time * (594 - LEFT)) / span,
    yOf: (who) => 132 + clients.indexOf(who) * (clients.length > 2 ? 61 : 70),
    barHeight: BAR,
    wrong,
    points: isReordered ? slotTimes(false) : new Map(order.map((call, at) => [call, times[at] ?? 0])),
    ...(isReordered && { slid: { length: Math.min(CALL_LENGTH, 0.9 * pitch), ghosts: slotTimes(true) } }),
  };
}

function replicas(state: State, view: Here): Items {
  const isCut = state.link === "cut";
  const site = (name: string, x: number, goals: number): Items => {
    const users = lanesOf(view).filter((who) => siteOf(who, state, view) === name);
    return [
      draw.box(x, 0, 150, 80, scoreboard(name, goals)),
      users.length > 0 && note(`${name} users`, x + 75, 91, users.join(", ")),
    ];
  };
  const update = score(state.sydney + 1);
  const click = view.live ? { label: "Deliver the update", node: store, requests: [{ type: "deliver" }] } : undefined;
  const inFlight: Look = { text: update, icon: "envelope", shape: "pill", tint: update, state: "context", click };
  return [
    heading("Replicas", 38),
    ...site("London", LEFT, state.london),
    ...site("Sydney", 444, state.sydney),
    line("link", [250, 440], 38, { style: isCut ? "wrong" : "dashed", arrow: !isCut }),
    isCut && bar("cut", [280, 410], 38, 34, { text: "Partition", state: "wrong", shape: "pill" }),
    !isCut && state.sydney < state.london && bar("update", [292, 398], 38, 32, inFlight),
  ];
}

function barLook(call: Call, isWrong: boolean, isPlaced: boolean): Look {
  if (isWaiting(call)) return { text: "waiting", detail: "read", state: "pending" };
  const content = { text: score(call.value), tint: score(call.value) };
  if (isWrite(call)) return { ...content, detail: "write", state: call.to === null ? "pending" : "final" };
  if (!isWrong) return { ...content, detail: "read", state: "context" };
  return { ...content, detail: isPlaced ? "read" : "stale", state: "wrong" };
}

/** Outlines the place from which a bar has slid, with an arrow to `end`, where the bar now ends. */
const ghostOf = (id: string, x: Extent, y: number, end: number, { value }: Call): Items => [
  bar(`${id} ghost`, x, y, 46, { text: score(value), detail: "was here", tint: score(value), state: "pending" }),
  line(`${id} slide`, [x[0] - 3, end + 8], y, { style: "dashed", tint: score(value), arrow: true }),
];

/** Returns the read that follows Cat's, at the step where a guide asks about it. */
const upcomingRead = ({ calls }: State, view: Here): Call | undefined =>
  view.settings.workload === "overlap" && calls.at(-1)?.who === "Cat"
    ? view.whole.stateOf(store).calls[calls.length]
    : undefined;

function bars({ state, xOf, yOf, wrong, points, slid, barHeight }: Timeline, view: Here): Items {
  // An open call has to overlap the outline of the next read.
  const openUntil = upcomingRead(state, view)?.to ?? (offersRead(view) ? state.now + 1 : state.now);
  return state.calls.flatMap((call, at) => {
    const id = `call ${at}`;
    const y = yOf(call.who);
    const time = points.get(call);
    const half = (slid?.length ?? 0) / 2;
    const [from, to] = slid && time !== undefined ? [time - half, time + half] : [call.from, call.to ?? openUntil];
    const ghost = slid?.ghosts.get(call);
    const isWrong = wrong.includes(call);
    const weight = isWrite(call) ? "thick" : "thin";
    const look = isWrong ? ({ style: "wrong" } as const) : ({ tint: score(call.value), style: weight } as const);
    return [
      callBar(id, [xOf(from), xOf(to)], y, barLook(call, isWrong, time !== undefined), barHeight),
      ...(time === undefined ? [] : point(id, xOf(time), y + barHeight / 2, 300, look)),
      ...(ghost === undefined ? [] : ghostOf(id, [xOf(ghost - half), xOf(ghost + half)], y, xOf(to), call)),
    ];
  });
}

function track(name: string, y: number, changes: Changes, { state, span, xOf }: Timeline): Items {
  const periods: Changes = [[0, 0], ...changes];
  const cells = periods.map(([from, goals], at) => {
    const to = periods[at + 1]?.[0] ?? (state.isReordered ? span : state.now);
    const look: Look = { text: score(goals), short: "", tint: score(goals) };
    return to > from && bar(`${name} ${goals}`, [xOf(from), xOf(to)], y, 32, look);
  });
  return [heading(name, y), ...cells];
}

const hasWaited = ({ from, to }: Call): boolean => to !== null && to - from >= 1;

/** Returns the times at which Sydney asks London about a read that had to wait, and hears back. */
const roundTripOf = ({ to }: Call): Extent => [(to ?? 0) - CALL_LENGTH, (to ?? 0) - CALL_LENGTH / 3];

function tracks(timeline: Timeline, view: Here): Items {
  if (showsOneCopy(view)) {
    const writes: Changes = [...timeline.points].flatMap(([call, time]) => (isWrite(call) ? [[time, call.value]] : []));
    return track("One copy", 316, writes, timeline);
  }
  const changesAt = (site: "london" | "sydney"): Changes =>
    view.steps.flatMap(({ previous, stateOf }) => {
      const before = previous.stateOf(store);
      const after = stateOf(store);
      // Sydney has London's answer before it passes that on to a waiting reader.
      const check = site === "sydney" && after.calls.find((call) => hasWaited(call) && call.value === after.sydney);
      const time = Math.min(before.now + CALL_LENGTH / 2, check ? roundTripOf(check)[1] : Infinity);
      return after[site] > before[site] ? [[time, after[site]]] : [];
    });
  if (showsLink(view))
    return [
      ...track("Sydney", linked.sydney, changesAt("sydney"), timeline),
      ...track("London", linked.london, changesAt("london"), timeline),
    ];
  return [
    ...(clientsOf(view).length > 2 ? [] : track("London", 276, changesAt("london"), timeline)),
    ...track("Sydney", 316, changesAt("sydney"), timeline),
  ];
}

/** Shades the time for which the link has been down. */
function outage({ state, xOf, yOf }: Timeline, view: Here): Items {
  const since = (link: State["link"]): number | undefined =>
    view.steps.find(({ stateOf }) => stateOf(store).link === link)?.previous.stateOf(store).now;
  const from = since("cut");
  const to = since("healed") ?? state.now;
  if (from === undefined || to === from) return [];
  const left = xOf(from);
  const right = xOf(to);
  const top = yOf("Ann") - 30;
  const bottom = showsLink(view) ? linked.london - 22 : yOf("Cat") + 46;
  return [
    shade("outage", [left, right], [top, bottom]),
    note("outage label", left + 4, bottom - 10, state.link === "healed" ? "link down, for a week, say" : "link down", {
      align: "start",
      width: 4,
    }),
  ];
}

/** Draws the round trip to London that ends a read which had to wait. */
function checks({ state, xOf }: Timeline): Items {
  return state.calls.flatMap((call, at) => {
    if (!hasWaited(call)) return [];
    const id = `call ${at} check`;
    const tint = score(call.value);
    const [asked, answered] = roundTripOf(call);
    const sydney = linked.sydney + 17;
    const london = [xOf((asked + answered) / 2), linked.london - 17] as const;
    return [
      draw.stroke(`${id} request`, [[xOf(asked) + 4, sydney], london], { arrow: true }),
      draw.stroke(`${id} reply`, [london, [xOf(answered), sydney]], { arrow: true, tint }),
      note(id, xOf(answered) + 6, (sydney + london[1]) / 2, `London says ${tint}`, {
        align: "start",
        tint,
        short: tint,
      }),
    ];
  });
}

/** While a guide's question is open, outlines the read that it asks about. */
function nextRead({ state, xOf, yOf }: Timeline, view: Here): Items {
  const next = upcomingRead(state, view);
  if (!next) return [];
  const across = xOf(CALL_LENGTH) - xOf(0);
  const outline = draw.illustration("next read", {
    across,
    down: BAR,
    description: `${next.who} reads next.`,
    parts: [],
    concealed: [
      { d: roundedRect(1, 1, across - 2, BAR - 2, 6), hue: "paper" },
      { d: roundedRect(1, 1, across - 2, BAR - 2, 6), hue: "ink", weight: 2, dotted: true },
      { text: "read ?", x: across / 2, y: BAR / 2, size: 18 },
    ],
  });
  return [draw.box(xOf(next.from), yOf(next.who) - BAR / 2, across, BAR, outline)];
}

function offeredRead({ state: { now }, xOf, yOf }: Timeline): Pin {
  const click = { label: "Let Ben read now", node: store, requests: [{ type: "read", who: "Ben" }] };
  const look: Look = { text: "read now?", short: "read?", state: "pending", click };
  return bar("offered read", [xOf(now), xOf(now + CALL_LENGTH)], yOf("Ben"), BAR, look);
}

/** Labels the two choices that a replica has during a partition. */
function choices({ state, xOf, yOf, wrong }: Timeline): Items {
  return state.calls.map((call, at) => {
    const isLatest = call === state.calls.findLast(({ who }) => who === call.who);
    const cost = isWaiting(call) ? "may wait for ever" : wrong.includes(call) && "inconsistent";
    const x = xOf(call.to ?? state.now) + 8;
    return (
      isLatest && cost && x < 470 && note(`choice ${at}`, x, yOf(call.who) - 13, cost, { tone: "bad", align: "start" })
    );
  });
}

function judge({ state, wrong }: Timeline, view: Here): readonly [text: string, isGood: boolean] {
  const isGood = wrong.length === 0;
  if (isByHand(view)) return [isGood ? "these dots fit" : "these dots do not fit", isGood];
  if (showsOneCopy(view))
    return [`${isGood ? "" : "not "}${state.isReordered ? "sequentially consistent" : "linearizable"}`, isGood];
  if (view.settings.workload === "session") {
    const victims = [...new Set(wrong.map(({ who }) => who))].join(" and ");
    return [isGood ? "nobody's score has gone back" : `the score went back for ${victims}`, isGood];
  }
  if (view.settings.workload === "partition") return [isGood ? "no answer is stale" : "an answer is stale", isGood];
  return state.london === state.sydney ? ["the replicas agree", true] : ["the replicas disagree", false];
}

/** Lets each client's latest dot slide along the foot of its bar. */
const gripsOf = (state: State, view: Here): readonly BoardGrip[] =>
  clientsOf(view).flatMap((who) => {
    const call = latestCallOf(who, state);
    if (!call) return [];
    const grip = { setting: dotSettings[who], on: `call ${state.calls.indexOf(call)}`, text: "●" };
    const percents = Array.from({ length: 99 }, (_, at) => at + 1);
    return percents.map((value): BoardGrip => ({ ...grip, value, at: [value / 100, 0.84] }));
  });

export function picture(_: unknown, view: Here): Board<never> {
  const state = view.stateOf(store);
  if (view.settings.workload === "queues") return queuePicture(state.now);
  const byHand = isByHand(view);
  const timeline = byHand ? timelineByHand(state, view) : timelineOf(state, view);
  const callers = lanesOf(view).filter((who) => !byHand || latestCallOf(who, view.whole.stateOf(store)));
  const isWronged = (who: Who): boolean => timeline.wrong.some((call) => call.who === who);
  const [judgement, isGood] = judge(timeline, view);
  const hasVerdict =
    view.settings.workload !== "partition" || state.calls.some((call) => !isWrite(call) && !isWaiting(call));
  const hasSession = policyOf("Cat", view) === "session";
  return stage(
    [
      ...(byHand ? [] : replicas(state, view)),
      ...outage(timeline, view),
      ...callers.flatMap((who) => lane(who, faces[who], LEFT, timeline.yOf(who), isWronged(who))),
      hasSession && note("session", LEFT, timeline.yOf("Cat") - 12, "has a session", { align: "start" }),
      ...bars(timeline, view),
      ...nextRead(timeline, view),
      offersRead(view) && offeredRead(timeline),
      ...tracks(timeline, view),
      ...(view.settings.workload === "partition"
        ? [...(showsLink(view) ? checks(timeline) : []), ...choices(timeline)]
        : []),
      note("time", 594, 358, state.isReordered ? "order →" : "time →", { align: "end", width: 1 }),
      hasVerdict && verdict(judgement, isGood),
    ],
    `London has ${score(state.london)} and Sydney has ${score(state.sydney)}${hasVerdict ? `: ${judgement}` : ""}.`,
    byHand ? gripsOf(state, view) : [],
  );
}
