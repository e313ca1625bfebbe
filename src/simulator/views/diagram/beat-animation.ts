// Animates one *beat* (a group of steps under one caption) as a pure function from time to frames. Its first and last
// frames are the diagrams (*keyframes*) before and after the beat. The messages that the beat is about are its *wave*,
// and all others are *strays*.
//
// Every beat has the same three phases, so the viewer learns the rhythm:
//   1. The cause arrives: messages reach their receivers, or a timer runs out.
//   2. The picture changes.
//   3. The new messages set out, and drift until the caption has been read.
import { clamp } from "#base/numbers";
import { deepEqual } from "#simulator/kernel/canonical";
import type { NodeId } from "#simulator/kernel/protocol";
import type { TraceEvent } from "#simulator/kernel/trace";
import { easeInOut, type DiagramAnimation, whileUnchanged } from "./animation";
import { inflateRect, lerp } from "../draw/geometry";
import { timerShapes, timerShare } from "./nodes";
import {
  joinWaveShapes,
  type MessageDot,
  restingPose,
  strayMarks,
  strayPaths,
  travellerShapes,
  type WaveShapes,
} from "./pose";
import { diagramShapes } from "./diagram";
import { fadeTogether, type Frame } from "./frame";
import { pill, type Shape } from "./shapes";
import { endingDots, isLoss, isVisibleValue, type Keyframe } from "./keyframe";
import { tween } from "./tween";

/** The length of phase 1 in milliseconds, by cause. A message that was not labelled before needs time to be read. */
const CAUSE_MS = { namedMessage: 520, newMessage: 1150, timeout: 1400, other: 320 };
const CHANGE_MS = 420;
/** The shortest and the longest time that new messages take to reach their resting places. */
const DEPARTURE_MIN_MS = 950;
const DEPARTURE_MAX_MS = 1700;
const FADE_MS = 260;

/** Returns how far `time` is through the interval, from 0 to 1. */
const within = (time: number, start: number, length: number): number => clamp((time - start) / length, 0, 1);
const easeOut = (share: number): number => 1 - (1 - share) ** 2.4;
/** Slows down in the middle, where a message's label is easiest to read. */
const lingerHalfway = (share: number): number => 0.5 + 0.45 * (share - 0.5) + 2.2 * (share - 0.5) ** 3;

/** Animates the `events` that lead from one keyframe to the next. The animation lasts for at least `readingMs`. */
export function animateBeat(
  from: Keyframe,
  to: Keyframe,
  events: readonly TraceEvent[],
  readingMs: number,
): DiagramAnimation {
  const arrivals = arrivalsOf(from, to);
  const { lead } = to.cast ?? {};
  const isTimeout = lead?.action.type === "fire" && from.nodes.some(({ node, timer }) => node === lead.node && timer);
  const cause = arrivals.some(({ isNew }) => isNew) ? "newMessage" : arrivals.length > 0 ? "namedMessage" : "other";
  const changeAt = CAUSE_MS[isTimeout ? "timeout" : cause];
  const departures = to.wave.hasArrived || isLoss(to.cast) ? [] : to.wave.travellers;
  const departAt = changeAt + CHANGE_MS / 2;
  const departureMs = clamp(readingMs - departAt, DEPARTURE_MIN_MS, DEPARTURE_MAX_MS);
  const settledAt = changeAt + CHANGE_MS + FADE_MS;
  const duration = Math.max(readingMs, departures.length > 0 ? departAt + departureMs : settledAt + FADE_MS);

  const arriving = new Set(arrivals.map(({ traveller }) => traveller.packet.id));
  const leftBehind = from.wave.travellers.filter(
    (dot) => !arriving.has(dot.packet.id) && (from.wave.hasArrived || isLoss(from.cast) || !isVisibleValue(dot)),
  );
  // If both keyframes have the same callout, keep it on screen instead of fading it out and in.
  const keepsMarks = deepEqual(from.marks, to.marks);
  const ground = tween(from.ground, to.ground);
  const bodies = tween(from.bodies, to.bodies);
  const paths = strayMotion(from, to, events, arriving, strayPaths);
  const strays = strayMotion(from, to, events, arriving, strayMarks);

  // Most layers stand still for most of a beat, and then return the same shapes, which the view skips.
  const leftBehindWave = whileUnchanged((opacity: number) =>
    leftBehind.map((one) => travellerShapes(one, { ...restingPose(one, from.wave.hasArrived), opacity })),
  );
  const arrivingWave = whileUnchanged((time: number) => arrivals.map((one) => arrivalShapes(one, to, time, changeAt)));
  const departingWave = whileUnchanged((departure: number, opacity: number) =>
    departures.map((one) => travellerShapes(one, { share: one.share * departure, opacity })),
  );
  const timers = whileUnchanged(timerMotion(from, to));
  const ripples = whileUnchanged((progress: number) => rippleShapes(to, progress));
  const marks = (leaving: number, focus: number): Frame =>
    keepsMarks
      ? to.marks
      : [...fadeTogether("old marks", from.marks, leaving), ...fadeTogether("new marks", to.marks, focus)];

  const frame = (time: number): Frame => {
    if (time >= duration) return diagramShapes(to);
    const leaving = 1 - easeInOut(within(time, 0, FADE_MS));
    const approach = within(time, 0, changeAt);
    const change = easeInOut(within(time, changeAt, CHANGE_MS));
    const wave = joinWaveShapes([
      ...leftBehindWave(leaving),
      ...arrivingWave(Math.min(time, changeAt + FADE_MS)),
      ...departingWave(easeOut(within(time, departAt, departureMs)), within(time, departAt, 120)),
    ]);
    return [
      ...ground(change),
      ...wave.paths,
      ...paths(easeInOut(approach), change),
      ...ripples(within(time, changeAt, 2 * CHANGE_MS)),
      ...timers(approach, change, leaving),
      ...bodies(change),
      ...strays(easeInOut(approach), change),
      ...wave.bodies,
      ...wave.names,
      ...marks(leaving, easeInOut(within(time, changeAt + CHANGE_MS, FADE_MS))),
    ];
  };
  return { duration, frame };
}

/** Draws a ripple around each node that acts. `progress` goes from 0 to 1. */
function rippleShapes({ cast, icons }: Keyframe, progress: number): readonly Shape[] {
  if (progress === 0) return [];
  const actors = new Set(cast?.events.map(({ node }) => node));
  return [...icons]
    .filter(([node]) => actors.has(node))
    .map(([node, anchor]) =>
      pill(`ripple ${node}`, inflateRect(anchor, 4 + 18 * easeOut(progress)), { paint: "wash", opacity: 1 - progress }),
    );
}

/**
 * Runs the timers down during phase 1, and cross-fades to their new values during phase 2. Shapes that do not change,
 * such as most dials, are not faded.
 */
function timerMotion(from: Keyframe, to: Keyframe): (approach: number, change: number, leaving: number) => Frame {
  const timersAt = ({ nodes }: Keyframe, now: number) => nodes.flatMap((node) => timerShapes(node, now));
  const clockAt = (approach: number): number => lerp(from.now, to.cast?.events[0]?.at ?? to.now, approach);
  const lead = to.cast?.lead;
  const next = timersAt(to, to.now);
  const ends = [0, 1].map((approach) => timersAt(from, clockAt(approach)));
  const still = next.filter((shape) => ends.every((shapes) => shapes.some((other) => deepEqual(other, shape))));
  const isChanging = ({ key }: Shape): boolean => !still.some((shape) => shape.key === key);
  const fresh = next.filter(isChanging);
  const old = whileUnchanged((approach: number) =>
    timersAt(from, clockAt(approach))
      .filter(isChanging)
      .map((shape) => ({ ...shape, key: `old ${shape.key}` })),
  );
  return (approach, change, leaving) => [
    ...still,
    ...fadeTogether("old timers", old(approach), 1 - change),
    ...(lead?.action.type === "fire"
      ? countdownShapes(from, lead.node, clockAt(approach), 1 - Math.max(leaving, change))
      : []),
    ...fadeTogether("new timers", fresh, change),
  ];
}

/** Thickens the timers' rims while a timeout approaches, so that the viewer sees which one runs out first. */
function countdownShapes(
  { nodes }: Keyframe,
  winner: NodeId | undefined,
  clock: number,
  opacity: number,
): readonly Shape[] {
  return nodes.flatMap(({ node, anchor, timer, up, leads }): readonly Shape[] => {
    if (!timer || !up) return [];
    const share = timerShare(timer, clock);
    const rim = inflateRect(anchor, leads ? 10.5 : 6);
    const style = { paint: node === winner ? "strong" : "line", weight: leads ? 3.5 : 5 } as const;
    return [{ ...pill(`${node} countdown`, rim, style), share, opacity: opacity * Math.min(share * 50, 1) }];
  });
}

/** A message that the beat delivers or loses. */
interface Arrival {
  readonly traveller: MessageDot;
  /** The fraction of its path that the message has already covered. */
  readonly start: number;
  /** Whether the message had no label in the previous beat. */
  readonly isNew: boolean;
}

function arrivalsOf(from: Keyframe, to: Keyframe): readonly Arrival[] {
  if (!to.cast) return [];
  const dots = endingDots(to.cast, to);
  const underWay = from.wave.hasArrived ? [] : from.wave.travellers;
  const continued = underWay.filter((dot) => dots.some(({ packet }) => packet.id === dot.packet.id));
  const isNew = continued.length === 0;
  const cues = { wave: dots, hasArrived: false, strays: [], focus: undefined, showsOwnCallout: false };
  const travellers =
    to.wave.hasArrived || isLoss(to.cast)
      ? to.wave.travellers
      : continued.length === dots.length
        ? continued
        : from.stage(cues).wave.travellers;
  return travellers.map((traveller) => {
    const visible = from.dots.find(({ packet, inInbox }) => packet.id === traveller.packet.id && !inInbox);
    return { traveller, start: visible?.share ?? 0, isNew: isNew && !(visible && isVisibleValue(visible)) };
  });
}

/** Draws an arriving message. Its arrow stays if the next keyframe shows delivered messages, and otherwise fades. */
function arrivalShapes({ traveller, start, isNew }: Arrival, to: Keyframe, time: number, arriveAt: number): WaveShapes {
  const progress = within(time, 0, arriveAt);
  const end = isLoss(to.cast) ? traveller.share : 1;
  const share = lerp(start, end, isNew && start === 0 ? lingerHalfway(progress) : progress ** 2);
  const merged = isLoss(to.cast) ? 0 : within(time, arriveAt - 60, FADE_MS);
  const appears = isNew ? within(time, 0, 150) : 1;
  const pose = to.wave.hasArrived ? { share, merged, opacity: appears } : { share, opacity: appears * (1 - merged) };
  return travellerShapes(traveller, pose);
}

/** Returns a function that draws one layer of the messages outside the beat's waves, given each phase's progress. */
function strayMotion(
  from: Keyframe,
  to: Keyframe,
  events: readonly TraceEvent[],
  arriving: ReadonlySet<number>,
  dotShapes: (dot: MessageDot) => readonly Shape[],
): (approach: number, change: number) => Frame {
  const sent = new Set(events.flatMap((event) => event.sent.map(({ id }) => id)));
  const ending = events.flatMap(({ action, packet }): readonly MessageDot[] => {
    if (action.type !== "deliver" || !packet || arriving.has(packet.id)) return [];
    const dot = from.dots.find((one) => one.packet.id === packet.id) ?? to.dotOf(packet);
    return dot ? [{ ...dot, opacity: 1 }] : [];
  });
  const isStaying = ({ packet }: MessageDot): boolean =>
    !arriving.has(packet.id) && !ending.some((dot) => dot.packet.id === packet.id);
  // A message that carries a value does not fade when it changes from the previous wave to a stray.
  const before = from.dots
    .filter(isStaying)
    .flatMap((dot) => dotShapes(isVisibleValue(dot) ? { ...dot, opacity: 1 } : dot));
  const between = to.dots.filter(({ packet }) => !sent.has(packet.id)).flatMap(dotShapes);
  const approaching = tween(before, between);
  const changing = tween(between, to.dots.flatMap(dotShapes));
  return (approach, change) =>
    change > 0
      ? changing(change)
      : [
          ...approaching(approach),
          ...ending.flatMap((dot) => dotShapes({ ...dot, share: lerp(dot.share, 1, approach) })),
        ];
}
