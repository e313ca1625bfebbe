// A reading from chrony, and the error bound that follows from it (chronyc(1), “tracking”).

/** All values are in seconds. */
export interface ClockReading {
  /** The Unix times of this reading and of the last correction from a time source, by the local clock. */
  readonly at: number;
  readonly corrected: number;
  /** The known offset, which chrony is removing by slewing the clock. */
  readonly offset: number;
  /** The root dispersion: the error accumulated since the last comparison, here and upstream. */
  readonly dispersion: number;
  /** The root delay: the round trip to the reference source. */
  readonly delay: number;
}

/** Returns the maximum clock error in seconds, assuming that the reference source is right. */
export const clockErrorBound = ({ offset, dispersion, delay }: ClockReading): number =>
  Math.abs(offset) + dispersion + delay / 2;

/** Returns the dispersion's growth since the last correction, in seconds per second. It takes two readings. */
export function dispersionGrowthRate(readings: readonly ClockReading[]): number | undefined {
  const last = readings.at(-1);
  const first = readings.find(({ corrected }) => corrected === last?.corrected);
  return !last || !first || last.at <= first.at
    ? undefined
    : (last.dispersion - first.dispersion) / (last.at - first.at);
}
