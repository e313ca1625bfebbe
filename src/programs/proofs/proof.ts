// A *proof* is what a reader sees at one place in a guide, and what is wrong with it. It is plain data.
import type { Problem } from "#reading/model/problem";
import type { Marks } from "#simulator/views/draw/marks";

export interface Panel {
  /** The headline, or when the reader sees the panel, such as "With the rule". */
  readonly label: string;
  /** Fills `pictureSize`. */
  readonly marks: Marks;
  /** The captions that lead up to the picture. */
  readonly lines: readonly string[];
}

export interface Fault extends Pick<Problem, "severity" | "message"> {
  /** The zero-based line of the file, if it is not the subject's own. */
  readonly line?: number | undefined;
}

export interface Proof {
  readonly panels: readonly Panel[];
  /** Further facts about the run. */
  readonly notes: readonly string[];
  readonly faults: readonly Fault[];
  /** Set if the simulation could not be run at all. */
  readonly hasFailedToLoad?: true;
  /** The names of the run's nodes, under the guide's cast. */
  readonly nodes?: readonly string[];
  /** The distinct words of the run's data and narration, in lower case. */
  readonly vocabulary?: readonly string[];
}

/** The frames of an animation to draw. With "none", a chart is computed only if a claim needs it. */
export type Frames = "none" | "last" | "first and last" | "all";

export const emptyProof: Proof = { panels: [], notes: [], faults: [] };

export const error = (message: string): Fault => ({ severity: "error", message });
export const warning = (message: string): Fault => ({ severity: "warning", message });
