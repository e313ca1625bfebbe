// Continues a run beyond its last step, to see how it turns out.
import { nextStep } from "../moves/next-step";
import { appendWhile, nextDelivery } from "./replay-steps";
import type { ScenarioRun } from "./story";

const UNATTENDED_STEPS_MAX = 100;

/** Continues a copy of a run by delivering the messages that were sent since a state, and their replies. */
export function withReplies<T extends ScenarioRun>(played: T, since: number): T {
  const run = played.run.fork(played.run.length);
  const firstNew = run.worlds[since]?.nextPacket ?? run.last.nextPacket;
  appendWhile(run, () => nextDelivery(run, ({ id }) => id >= firstNew));
  return { ...played, run };
}

/** Continues a copy of a run with every delivery and timeout as it falls due, and no further requests or faults. */
export function leftToItself<T extends ScenarioRun>(played: T): T {
  const run = played.run.fork(played.run.length);
  appendWhile(run, () => nextStep({ ...played, run, from: 0, cursor: run.length }), UNATTENDED_STEPS_MAX);
  return { ...played, run };
}
