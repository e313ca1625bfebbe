// One machine's clock over four polls. Each poll sets the clock to the middle of the interval that the masters' answers
// give, and the clock then drifts at a rate within the assumed worst case.
import type { Choose } from "../chart-kit";
import { epsilonAt, type SyncSettings } from "./error-bound";
import { type Interval, marzulloInterval, type MasterReply, meanInterval, sampleMasterReplies } from "./masters";

export const combiners = { agreement: "Interval that most masters agree on", mean: "Mean of all masters" } as const;

export type Settings = Readonly<{
  since: number;
  poll: number;
  keeper: SyncSettings["keeper"];
  way: number;
  masters: number;
  liars: number;
  believe: keyof typeof combiners;
}>;

export interface Poll {
  readonly replies: readonly MasterReply[];
  readonly result: Interval;
}

export interface PollingRound extends Poll {
  /** True time minus the clock's reading in ms, just after this poll and just before the next. */
  readonly errorAfter: number;
  readonly errorBeforeNext: number;
}

export const containsTrueTime = ({ from, to }: Interval): boolean => from <= 0 && 0 <= to;

export function pollMasters({ masters, liars, way, believe }: Settings, choose: Choose): Poll {
  const replies = sampleMasterReplies(masters, liars, way, choose);
  return { replies, result: (believe === "agreement" ? marzulloInterval : meanInterval)(replies) };
}

export const roundCount = 4;
/** The actual drift, as a fraction of the assumed worst case. */
const driftShares = [-0.9, -0.6, -0.3, 0.3, 0.6, 0.9];

export function pollingRounds(settings: Settings, choose: Choose): readonly PollingRound[] {
  const worstDrift = epsilonAt(settings, settings.poll) - epsilonAt(settings, 0);
  // Sampled first, so that the drift stays the same when the number of masters changes.
  const drifts = Array.from({ length: roundCount }, () => worstDrift * choose(driftShares));
  return drifts.map((drift) => {
    const poll = pollMasters(settings, choose);
    const errorAfter = -(poll.result.from + poll.result.to) / 2;
    return { ...poll, errorAfter, errorBeforeNext: errorAfter + drift };
  });
}
