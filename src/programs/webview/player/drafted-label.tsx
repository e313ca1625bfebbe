// The label that goes with a model's simulation wherever it runs apart from its remarks.
import type { JSX } from "preact";
import { isDraftedLab } from "./code/lab-code";

export const DraftedLabel = ({ lab }: { readonly lab: string }): JSX.Element | null =>
  isDraftedLab(lab) ? (
    <p class="drafted-label">A language model wrote this simulation, so it may differ from the paper.</p>
  ) : null;
