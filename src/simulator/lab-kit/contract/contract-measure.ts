import type { NodeId, Run, Types, World } from "./contract-node";
import type { Step } from "./contract-scenario";

/** A distribution of durations, in milliseconds. */
export type Distribution =
  | { readonly kind: "constant"; readonly each: number }
  | { readonly kind: "uniform"; readonly min: number; readonly max: number }
  | { readonly kind: "exponential"; readonly mean: number }
  /** `sigma` is the standard deviation of the logarithm. */
  | { readonly kind: "log-normal"; readonly median: number; readonly sigma: number };

/** Delays that depend on the regions of the sender and the receiver. */
export interface RegionalLatency {
  readonly kind: "regions";
  /** Each node's region. */
  readonly home: Readonly<Record<NodeId, string>>;
  /** The median delay from one region to another. */
  readonly between: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The spread of a log-normal distribution around the median; 0 for none. */
  readonly sigma: number;
}

/** The delays of messages: a uniform range, or a distribution. */
export type Latency = readonly [least: number, most: number] | Distribution | RegionalLatency;

/** Fifteen regions of one cloud, from Oregon to Sydney. */
export declare const cloudRegions: readonly {
  readonly name: string;
  readonly continent: string;
  readonly latitude: number;
  readonly longitude: number;
}[];
/** Returns the measured delays between nodes in these `cloudRegions`. */
export declare function regionalLatency(regionOfNode: Readonly<Record<NodeId, string>>): RegionalLatency;

/** The figure that the paper reports for a measure. */
export interface PaperFigure<T extends Types> {
  readonly figure: string;
  /** The section, table or figure that reports it. */
  readonly source: string;
  /** Returns the paper's value for this configuration, if it has one, to be plotted beside ours. */
  value?(run: Run<T>): number | undefined;
  /** Why our value may differ, in one sentence. */
  readonly differs?: string;
}

/** A metric that is computed from a run. The panel shows it, and can plot it against a setting. */
export interface Measure<T extends Types> {
  readonly title: string;
  readonly unit: string;
  /** For a yes-or-no measure, the value of “yes” (1 or 100; “no” is 0). Its mean is then a proportion. */
  readonly yes?: number;
  readonly paper?: PaperFigure<T>;
  /**
   * Called once for each run. The function that it returns is called with the initial world and then with each step,
   * and returns the value so far, or undefined if there is none yet.
   */
  track(run: Run<T>): (world: World<T>, step: Step<T> | undefined) => number | undefined;
}

export type MeasureOptions<T extends Types> = Partial<Pick<Measure<T>, "unit" | "paper">>;

/** Measures the time at which `holds` is first true. */
export declare function timeUntil<T extends Types>(
  title: string,
  holds: (world: World<T>, run: Run<T>) => boolean,
  options?: MeasureOptions<T>,
): Measure<T>;
export declare function messagesSent<T extends Types>(title: string, options?: MeasureOptions<T>): Measure<T>;
/** Measures the longest chain of messages that any running node needed before `isDone` held. */
export declare function messageDelays<T extends Types>(
  title: string,
  isDone: (state: T["state"]) => boolean,
  options?: MeasureOptions<T>,
): Measure<T>;
