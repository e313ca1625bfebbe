// Compares numbers reported in the papers with our simulations' results.
// test/simulations/common/figures.slow.test.ts checks them.

/** A published number (not a diagram), and how to reproduce it. */
export interface Figure {
  /** What is counted or measured, with its unit and the settings that matter. */
  readonly what: string;
  /** The paper and location, for example "f4, §6.3.2, Figure 11". */
  readonly source: string;
  readonly published: number;
  /** Computes our value with the simulation's own code and fixed seeds. */
  ours(): number;
  /** The tolerance: a fraction of the published value (0.05 for 5%), or an absolute amount in its unit. */
  readonly within: { readonly share: number } | { readonly amount: number };
  /** Why our value differs, or may differ. */
  readonly differs: string;
}

export const isWithin = ({ published, within }: Figure, ours: number): boolean =>
  Math.abs(ours - published) <= ("share" in within ? Math.abs(published) * within.share : within.amount) + 1e-12;
