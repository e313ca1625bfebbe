// Measures clock skew along a run, from each crystal's reading and each clock's offset.
import type { Measure, NodeId, PaperFigure, Step, View, World } from "../lab-kit";
import { diameter, paperSection, type PhysicalTypes, type Process, type Settings, skewBound } from "./state";

/** Returns the largest skew between two clocks. A crystal without a reading is at 0, as at the start of a run. */
export function skewOf(
  states: Readonly<Record<NodeId, Process>>,
  crystals: Readonly<Record<NodeId, number>> = {},
): number {
  const readings = Object.entries(states).map(([node, { ahead }]) => (crystals[node] ?? 0) + ahead);
  return Math.max(...readings) - Math.min(...readings);
}

/** Returns how far a clock is ahead of true time. */
export const errorOf = (
  node: NodeId,
  { clocks, now, stateOf }: Pick<View<PhysicalTypes>, "clocks" | "now" | "stateOf">,
): number => (clocks[node] ?? now) - now + stateOf(node).ahead;

/** Whether an error exceeds a minute, which drift alone rarely explains. */
export const isGross = (error: number): boolean => Math.abs(error) > 60_000;

/** Skew peaks just before a step, because clocks drift apart until a message arrives. */
export const skewBefore = ({ before, clocks }: Step<PhysicalTypes>): number => skewOf(before, clocks);

/** Returns the time by which every process has heard from every other, over up to d links. */
export const settlingTime = (settings: Settings, processes: number): number =>
  (diameter(settings, processes) + 1) * (settings.every + settings.least + settings.spread);

const theorem: PaperFigure<PhysicalTypes> = {
  figure: "d(2κτ + ξ)",
  source: `Lamport 1978, ${paperSection}`,
  value: ({ settings, nodes }) => skewBound(settings, nodes.length),
  differs:
    "This is an upper bound. It applies only once the clocks have settled, and only if message delays are small compared with τ.",
};

export const measures: Readonly<Record<string, Measure<PhysicalTypes>>> = {
  apart: {
    title: "Maximum clock skew",
    unit: "ms",
    paper: theorem,
    track: () => (world, step) => (step ? skewBefore(step) : skewOf(world.states)),
  },
  settled: {
    title: "Maximum skew since the clocks settled",
    unit: "ms",
    paper: theorem,
    track: ({ settings, nodes }) => {
      let max: number | undefined;
      return (_, step) => {
        if (step && step.at > settlingTime(settings, nodes.length)) max = Math.max(max ?? 0, skewBefore(step));
        return max;
      };
    },
  },
};

export const aheadOf = ({ states }: World<PhysicalTypes>, node: NodeId): number => states[node]?.ahead ?? 0;

/** Returns how far a step sets a node's clock forward. */
export const correction = (step: Step<PhysicalTypes>, node = step.node ?? ""): number =>
  aheadOf(step, node) - aheadOf(step.previous, node);
