// Timestamps each event by its process's clock, whatever the handlers record, and compares it with its direct causes.
import type { Assumption, LocalStep } from "../lab-kit";
import { isRefused, paperSection, type PhysicalTypes, type Process, type Timeline, violationsOf } from "./state";

export function updateTimeline(past: Timeline, step: LocalStep<PhysicalTypes>): Timeline {
  const { time, before, after, request, message, sent } = step;
  if (!time) return past;
  const stamp = time.clock + after.ahead;
  const isIgnored = message?.type === "time" && isRefused(message, time.clock + before.ahead, step.settings);
  const isEvent = request || (message && !isIgnored) || sent.some((one) => one.message.type === "time");
  if (!isEvent && sent.length === 0) return past;
  const call = request?.type === "call" ? stamp : past.call;
  const understates = sent.some((one) => one.message.stamp < (one.message.type === "call" ? (call ?? stamp) : stamp));
  // A reading is the sum of a crystal and an offset, so a clock that was set to a timestamp can miss it by rounding.
  const rounding = 2 * Number.EPSILON * (Math.abs(time.clock) + Math.abs(after.ahead));
  const violations = violationsOf(stamp, past.latest, message).filter(({ cause }) => cause - stamp > rounding);
  return {
    latest: isEvent ? stamp : past.latest,
    call: sent.some((one) => one.message.type === "call") ? null : call,
    hasUnderstated: past.hasUnderstated || understates,
    wasSetForward: past.wasSetForward || after.ahead - before.ahead > rounding,
    violations: isEvent ? [...past.violations, ...violations] : past.violations,
  };
}

/** A receiver knows a cause's timestamp only from the message, so nothing can be judged once one understates it. */
export const areStampsTrue = (all: readonly Process[]): boolean =>
  all.every(({ timeline }) => !timeline.hasUnderstated);

export const assumptions: Readonly<Record<string, Assumption<PhysicalTypes>>> = {
  crystals: {
    that: "every clock runs at very nearly the correct rate",
    section: `${paperSection}, PC1`,
    excludes: ["clock"],
  },
  timely: {
    that: "every link carries a message every τ, with an unpredictable delay below ξ",
    section: paperSection,
    excludes: ["drop", "delay", "cut", "crash", "pause"],
    invariants: ["no-anomaly"],
  },
};
