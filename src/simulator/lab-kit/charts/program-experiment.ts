// Lets a numerical simulation (a *study*) compare its predictions with gRPC or chrony running on the user's computer.
import type { Exhibit } from "#simulator/views/exhibits/exhibit";
import type { CallCapture, GrpcDemoCall } from "./grpc-demo-call";
import type { ClockReading } from "./clock-reading";

/** A request to run one kind of program. */
export type ProgramRequest = { readonly kind: "call"; readonly call: GrpcDemoCall } | { readonly kind: "clock" };

/** The result type for each kind of request. */
export interface ProgramResults {
  readonly call: CallCapture;
  readonly clock: ClockReading;
}
type RealKind = keyof ProgramResults;

/** A study's comparison of a result with its prediction. */
export interface ProgramComparison {
  /** One or two sentences. */
  readonly verdict: string;
  readonly exhibits: readonly Exhibit[];
}

/** A study's connection to a real program, which runs only when the user clicks its button. */
export interface ProgramExperiment<P, K extends RealKind = RealKind> {
  /** The button's label before and after the first run. */
  readonly title: string;
  readonly repeatTitle: string;
  /** The status text while the program runs. */
  readonly statusText: string;
  /** Explains what is started, where, and when it ends. */
  readonly help: string;
  /** Repeats the request up to `times` times, `every` seconds apart, or until the user stops it. */
  readonly watch?: { readonly times: number; readonly every: number };
  request(settings: P): ProgramRequest & { readonly kind: K };
  /** `before` holds the earlier results of a repeated request, oldest first. */
  compare(settings: P, observed: ProgramResults[K], before: readonly ProgramResults[K][]): ProgramComparison;
}
