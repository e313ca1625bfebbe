// The verdicts on a run's history. Short histories are checked in the page, long ones in a worker
// (`use-worker-history-check.ts`).
import { eventCount } from "#simulator/kernel/client-history";
import type { Recording } from "#simulator/kernel/recording";

/** Histories with up to this many events are checked in the page, which takes a few milliseconds. */
const shortMax = 120;

interface WorkerVerdicts {
  readonly decidedAt: Map<string, number | undefined>;
  /** The number of events sent to the worker, and whether its reply is outstanding. */
  sent: number;
  awaited: boolean;
}

const verdictsByRecording = new WeakMap<Recording, WorkerVerdicts>();

/** Returns the worker's results for a run, or undefined if its history is short. */
export function workerVerdictsOf(recording: Recording): WorkerVerdicts | undefined {
  const cached = verdictsByRecording.get(recording);
  if (cached || eventCount(recording.history) <= shortMax) return cached;
  const historyProperties = recording.model.properties.filter((property) => property.checkHistory);
  const verdicts: WorkerVerdicts = {
    decidedAt: new Map(historyProperties.map(({ id }) => [id, undefined])),
    sent: 0,
    awaited: false,
  };
  verdictsByRecording.set(recording, verdicts);
  return verdicts;
}

/** Returns the verdicts on all properties, as far as they are known. */
export const knownVerdicts = (recording: Recording) => recording.verdicts(workerVerdictsOf(recording)?.decidedAt);
