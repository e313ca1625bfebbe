// The timers that the user is racing, each drawn beside its node as a ring that empties, with a name.
import type { NodeId } from "#simulator/kernel/protocol";
import { type DueTime, timerKey } from "#simulator/kernel/timing";
import { isRunning } from "#simulator/kernel/world";
import { worldAt } from "#simulator/lab-kit/lab-play";
import type { Turn } from "#simulator/lab-kit/play/turn";
import type { Rect } from "#simulator/views/draw/geometry";
import { measureText } from "#simulator/views/draw/text-metrics";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { left } from "#simulator/views/draw/rects";
import type { Diagram } from "#simulator/views/diagram/diagram";
import { findLabelBerth } from "#simulator/views/diagram/live/berths";
import { occupy, type Space } from "#simulator/views/diagram/live/free-space";
import { timerShare } from "#simulator/views/diagram/nodes";
import { disc, pill, type Shape, text } from "#simulator/views/diagram/shapes";
import { isClear } from "#simulator/views/draw/labels";

interface RacedTimer extends DueTime {
  readonly name: string;
}

export interface Countdown extends RacedTimer {
  readonly node: NodeId;
  readonly rect: Rect;
}

const RADIUS = 7;
const PADDING = 5;
const TEXT_START = 2 * RADIUS + 2 * PADDING;

/** Returns the next timer of a running node that the simulation names. */
function racedTimer(turn: Turn, node: NodeId): RacedTimer | undefined {
  const world = worldAt(turn);
  if (!isRunning(world, node)) return undefined;
  const named = world.timers.flatMap(({ id, node: owner, timer }) => {
    const name = owner === node ? turn.lab.play.countdown(turn, node, timer) : undefined;
    const times = turn.run.schedules[turn.cursor]?.due.get(timerKey(id));
    return name !== undefined && times ? { ...times, name } : [];
  });
  return named.toSorted((a, b) => a.due - b.due)[0];
}

/** Places the countdowns, where they were before if possible, and reserves their room. */
export function placeCountdowns(
  turn: Turn,
  diagram: Diagram,
  space: Space,
  presenter: Presenter,
  previous: readonly Countdown[] = [],
): readonly Countdown[] {
  return diagram.nodes.flatMap(({ node, anchor, figure }) => {
    const timer = racedTimer(turn, node);
    if (!timer) return [];
    const name = applyVocabulary(timer.name, presenter);
    const width = TEXT_START + Math.ceil(measureText(name, { size: 12 })) + PADDING;
    const old = previous.find((one) => one.node === node && one.name === name)?.rect;
    const rect = old && isClear(old, space) ? old : findLabelBerth(figure ?? anchor, width, diagram, space);
    if (!rect) return [];
    occupy(space, [rect]);
    return { ...timer, name, node, rect };
  });
}

export function countdownShapes(countdown: Countdown, now: number): readonly Shape[] {
  const { node, name, rect } = countdown;
  const key = `${node} countdown`;
  const centre = { x: left(rect) + PADDING + RADIUS, y: rect.y };
  const share = timerShare(countdown, now);
  return [
    pill(key, rect, { paint: "paper" }),
    disc(`${key} dial`, centre, RADIUS, { paint: "faint", weight: 3 }),
    { ...disc(`${key} ring`, centre, RADIUS, { paint: "strong", weight: 3 }), share, opacity: Math.min(share * 50, 1) },
    text(`${key} name`, { x: left(rect) + TEXT_START, y: rect.y }, name, { size: 12, align: "start" }),
  ];
}
