// The total order ⇒ of "Ordering the Events Totally": by timestamp, then by a tie-break on process numbers. It knows
// nothing about causality.

/** T:P, an event's timestamp and process number. */
export interface Stamp {
  readonly clock: number;
  readonly process: number;
}

export type TieBreak = "fixed" | "rotating" | "random";

export interface TotalOrder {
  /** "none" means that the rule is off and equal timestamps are unordered. */
  readonly ties: TieBreak | "none";
  /** The number of processes, which the rotating order needs. */
  readonly processes: number;
}

/** Whether a ⇒ b. */
export function precedes(order: TotalOrder, a: Stamp, b: Stamp): boolean {
  if (a.clock !== b.clock) return a.clock < b.clock;
  return a.process !== b.process && winsTie(order, a, b);
}

function winsTie({ ties, processes }: TotalOrder, a: Stamp, b: Stamp): boolean {
  switch (ties) {
    case "none":
      return false;
    case "fixed":
      return a.process < b.process;
    case "rotating":
      return winsByRotation(a, b, processes);
    case "random":
      return hashOf(a) < hashOf(b) || (hashOf(a) === hashOf(b) && a.process < b.process);
  }
}

/** Footnote 3: for a at i, b at j < i with the same clock value, a ⇒ b if j < clock mod N ≤ i, and b ⇒ a otherwise. */
function winsByRotation(a: Stamp, b: Stamp, processes: number): boolean {
  const [low, high] = a.process < b.process ? [a.process, b.process] : [b.process, a.process];
  const turn = a.clock % processes;
  const highFirst = low < turn && turn <= high;
  return highFirst === (a.process === high);
}

/** A hash of the stamp, so that every process computes the same pseudo-random order. */
const hashOf = ({ clock, process }: Stamp): number => [5, clock, process].reduce(mix, 0x9e3779b9) >>> 0;

/** Mixes a value into a hash with the MurmurHash3 finaliser. Saved runs depend on the exact result. */
function mix(state: number, value: number): number {
  let hash = (Math.imul(state ^ value, 0x85ebca6b) + 0x7f4a7c15) | 0;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

/** Formats a request in the paper's notation. */
export const stampText = ({ clock, process }: Stamp): string =>
  `${clock === initialTimestamp ? "T₀" : clock}:P${process}`;

/** T₀, the timestamp of P0's initial request, which is below every clock value. */
export const initialTimestamp = -1;
