// Finds the labels in a picture that a reader on a small laptop cannot read.
import { diagramSourceOf } from "../../lab-kit/diagram-of-run";
import type { Clip } from "../../lab-kit/story/clip";
import { normaliseWords, splitWords } from "../../reading/words";
import { findIllegibleText } from "../../views/chart/illegible-text";
import type { Marks } from "../../views/draw/marks";
import { clipPicture, pictureSize } from "./panels";
import { error, type Fault, type Proof, warning } from "./proof";
import { labelsIn } from "./transcript";

export const overlapFaults = (marks: Marks): readonly Fault[] =>
  findIllegibleText(marks, pictureSize).map((problem) => error(`On a small laptop, ${problem}.`));

const largeStage = { width: 900, height: 760 };

/**
 * Checks the last picture of a clip. A board drops its minor labels to keep the others legible, so that is a fault only
 * if `passage` uses the label.
 */
export function checkLabels(clip: Clip, passage: string): Pick<Proof, "notes" | "faults"> {
  const marks = clipPicture(clip);
  const labels = labelsIn(marks);
  const roomy = labelsIn(clipPicture(clip, clip.to, largeStage));
  const written = (): string => JSON.stringify(diagramSourceOf({ ...clip, cursor: clip.to }).picture) ?? "";
  // An author may end a label with an ellipsis, as in "Saving…".
  const isShortened = (label: string): boolean =>
    !roomy.includes(label) || (written().includes(label.slice(0, -1)) && !written().includes(label));
  const cut = labels.filter((label) => /\S…$/.test(label) && isShortened(label));
  const shown = new Set(labels.flatMap(splitWords));
  const dropped = [...new Set(roomy)]
    .filter((label) => !cut.some((start) => label.startsWith(start.slice(0, -1))))
    .filter((label) => splitWords(label).some((word) => !shown.has(word)));
  const isNamed = (label: string): boolean =>
    label.includes(" ") &&
    !splitWords(label).some((word) => word.length > 3 && shown.has(word)) &&
    ` ${normaliseWords(passage)} `.includes(` ${normaliseWords(label)} `);
  return {
    notes: dropped.length > 0 ? [`Shown only on a larger screen: ${dropped.join(" | ")}`] : [],
    faults: [
      ...overlapFaults(marks),
      ...cut.map((label) => error(`On a small laptop, “${label}” is cut short.`)),
      ...dropped
        .filter(isNamed)
        .map((label) => warning(`The text uses “${label}”, which a small laptop does not show.`)),
    ],
  };
}
