// Finds the labels in a picture that a reader on a small laptop cannot read.
import { diagramSourceOf } from "#simulator/lab-kit/story/diagram-of-run";
import type { Clip } from "#simulator/lab-kit/story/clip";
import { normaliseWords, splitWords } from "#reading/words";
import { findIllegibleText } from "#simulator/views/chart/illegible-text";
import type { Size } from "#simulator/views/draw/geometry";
import type { Marks } from "#simulator/views/draw/marks";
import { clipPicture, pictureSize } from "./panels";
import { error, type Fault, type Proof, warning } from "./proof";
import { labelsIn } from "./transcript";

export const overlapFaults = (marks: Marks): readonly Fault[] =>
  findIllegibleText(marks, pictureSize).map((problem) => error(`On a small laptop, ${problem}.`));

interface WrittenText {
  readonly text: string;
  /** The id of the innermost mark that holds the text. */
  readonly id: string | undefined;
}

/** Returns every text in a simulation's description of its picture, except for the ids. */
function textsIn(value: unknown, id?: string): readonly WrittenText[] {
  if (typeof value === "string") return [{ text: value, id }];
  if (typeof value !== "object" || value === null) return [];
  const own = "id" in value && typeof value.id === "string" ? value.id : id;
  return Object.entries(value).flatMap(([key, part]) => (key === "id" ? [] : textsIn(part, own)));
}

const largeStage = { width: 900, height: 760 };

/** The picture's size in the narrowest margin of a PDF. */
const marginSize = { width: 376, height: 380 };

const labelsAt = (clip: Clip, size: Size): readonly string[] => labelsIn(clipPicture(clip, clip.to, size));

const sourcesOf = (clip: Clip, label: string): readonly WrittenText[] =>
  textsIn(diagramSourceOf({ ...clip, cursor: clip.to }).picture).filter(({ text }) => text.includes(label));

/** Returns the labels that the layout has shortened. An author may also end one with an ellipsis, as in "Saving…". */
function cutLabels(clip: Clip, size: Size): readonly string[] {
  const isShortened = (label: string): boolean =>
    !labelsAt(clip, largeStage).includes(label) ||
    (sourcesOf(clip, label.slice(0, -1)).length > 0 && sourcesOf(clip, label).length === 0);
  return labelsAt(clip, size).filter((label) => /\S…$/.test(label) && isShortened(label));
}

function describeCut(clip: Clip, label: string): string {
  const [source] = sourcesOf(clip, label.slice(0, -1));
  if (!source) return `“${label}” is cut short`;
  return `the label “${source.text}”${source.id === undefined ? "" : ` of “${source.id}”`} is cut short at “${label}”`;
}

/** Checks the last picture of a clip that also plays beside the paper. */
export const marginFaults = (clip: Clip): readonly Fault[] =>
  cutLabels(clip, marginSize).map((label) => warning(`In the paper's margin, ${describeCut(clip, label)}.`));

/**
 * Checks the last picture of a clip. A board drops its minor labels to keep the others legible, so that is a fault only
 * if `passage` uses the label.
 */
export function checkLabels(clip: Clip, passage: string): Pick<Proof, "notes" | "faults"> {
  const marks = clipPicture(clip);
  const labels = labelsIn(marks);
  const roomy = labelsAt(clip, largeStage);
  const cut = cutLabels(clip, pictureSize);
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
      ...cut.map((label) => error(`On a small laptop, ${describeCut(clip, label)}.`)),
      ...dropped
        .filter(isNamed)
        .map((label) => warning(`The text uses “${label}”, which a small laptop does not show.`)),
    ],
  };
}

/** Compares the frames at which a switch's two sides come to rest. */
export const sameOutcomeFaults = (rule: string, one: Marks, other: Marks): readonly Fault[] =>
  labelsIn(one).join() === labelsIn(other).join()
    ? [warning(`The picture comes to rest with the same labels whether “${rule}” is on or off, so it shows no harm.`)]
    : [];
