// The timing assumption for liveness checks. Without one, even a single proposer could time out for ever just before
// its replies arrive.
import type { TimerDuration } from "#simulator/kernel/duration";
import type { NetworkEncoding } from "./network-encoding";
import type { LocalAction } from "./node-states";
import type { StepTiming } from "./packed";

/**
 * Classifies a step as timely or not. A timeout is assumed to be longer than a round trip, so it is premature while a
 * message to or from its node can still arrive. A randomised timeout also waits for all other messages, because sooner
 * or later the random delays are far enough apart for one node to finish its exchange undisturbed.
 */
export function classifyTiming<S, M, I>(
  encoding: NetworkEncoding<S, M, I>,
  ids: Int32Array,
  action: LocalAction<M, I>,
): StepTiming {
  const { nodes, progress } = encoding.model;
  if (action.type === "deliver" && progress?.round)
    return encoding.overtakes(action.envelope.message, progress.round, ids) ? "excluded" : "timely";
  if (action.type !== "fire") return "timely";
  const node = nodes.indexOf(action.node);
  if (encoding.hasMessagesInFlight(node, ids)) return "premature";
  const { timers } = encoding.locals.state(node, ids[node] as number);
  if (timers.some(({ timer, after }) => timer === action.timer && isFixed(after))) return "fixed timeout";
  return nodes.some((_, other) => encoding.hasMessagesInFlight(other, ids)) ? "premature" : "timely";
}

function isFixed(duration: TimerDuration): boolean {
  if (!("kind" in duration)) return duration[0] === duration[1];
  switch (duration.kind) {
    case "constant":
      return true;
    case "uniform":
      return duration.min === duration.max;
    case "log-normal":
      return duration.sigma === 0;
    case "exponential":
      return false;
  }
}
