// Which disks are down at each moment of a cell's life.
import { bisect } from "../chart-kit";
import { disksPerRack, type LifetimeResult, rackCount } from "./cell";

/** A cell's disk failures in order of time. Disks are numbered rack by rack. */
interface FailureLog {
  readonly days: readonly number[];
  readonly disks: readonly number[];
  /** The days for which each disk stays down. */
  readonly rebuild: number;
}

/** Identifies the disk of each failure, which the simulation records only as an index among the working disks. */
export function failureLog({ failed }: LifetimeResult, rebuild: number): FailureLog {
  const down = Array.from({ length: rackCount }, (): { readonly slot: number; readonly until: number }[] => []);
  const disks = failed.map(({ day, rack, survivor }) => {
    // Sorted by slot.
    const inRack = (down[rack] ?? []).filter(({ until }) => until > day);
    let skipped = 0;
    while ((inRack[skipped]?.slot ?? Infinity) <= survivor + skipped) skipped++;
    inRack.splice(skipped, 0, { slot: survivor + skipped, until: day + rebuild });
    down[rack] = inRack;
    return rack * disksPerRack + survivor + skipped;
  });
  return { days: failed.map(({ day }) => day), disks, rebuild };
}

export function disksDownOn({ days, disks, rebuild }: FailureLog, day: number): readonly number[] {
  const first = (holds: (failedOn: number) => boolean): number => bisect(0, days.length, (at) => holds(days[at] ?? 0));
  return disks.slice(
    first((failedOn) => failedOn + rebuild > day),
    first((failedOn) => failedOn > day),
  );
}
