// The run that is on screen when the reader presses Ask.
import type { Lab } from "#simulator/lab-kit/lab";
import type { LabTarget } from "#programs/wire/run";

export interface AskedRun {
  readonly lab: Lab;
  /** Its `step` is the one on screen. */
  readonly target: LabTarget;
  /** The id of the vocabulary in which the reader sees it. */
  readonly vocabulary: string | undefined;
}
