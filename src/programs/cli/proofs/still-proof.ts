// The proof of a scene that shows an image from the guide's folder, a figure of the paper, or only a title.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { errorMessage } from "#base/errors";
import { findDrawingLabels } from "#reading/guide-check/drawing-labels";
import { drawingAt, isDrawingPath, lastStepOf } from "#reading/scenes/drawing-steps";
import type { Scene } from "#reading/model/scene";
import { isInsideFolder } from "#programs/site/files";
import { findIllegibleText } from "#simulator/views/chart/illegible-text";
import type { Size } from "#simulator/views/draw/geometry";
import { type Marks, paragraph } from "#simulator/views/draw/marks";
import { pictureSize } from "#programs/proofs/panels";
import { emptyProof, error, type Fault, type Frames, type Proof, warning } from "#programs/proofs/proof";
import { rasterise } from "./rasterise";

/** In pixels, on the stage of a small laptop. */
const fontSizeMin = 11;

/** Returns undefined for any other kind of scene. `folder` holds the guide's file. */
export async function stillProof(scene: Scene, folder: string, frames: Frames): Promise<Proof | undefined> {
  const { cue, headline: label, alt = "" } = scene;
  const proofOf = (marks: Marks, notes: readonly string[], faults: readonly Fault[] = []): Proof => ({
    panels: [{ label, marks, lines: alt === "" ? [] : [`Description: ${alt}`] }],
    notes,
    faults,
  });
  if (cue.kind === "title") return proofOf([], ["This section has no cue, so the stage shows only its title."]);
  if (cue.kind === "paper") {
    const absence = `${cue.name} is not drawn here, because proofreading does not open the PDF. Compare the words with the paper's own ${cue.name}.`;
    const { marks } = paragraph({ x: 20, y: pictureSize.height / 3 }, absence, pictureSize.width - 40);
    return proofOf(marks, [`A reader who has the PDF sees ${cue.name}. Others see only its description.`]);
  }
  if (cue.kind !== "image") return undefined;
  const path = join(folder, cue.path);
  if (!(await isInsideFolder(folder, path)))
    return { ...emptyProof, faults: [error(`There is no file “${cue.path}” in the guide's folder.`)] };
  const bytes = await readFile(path);
  const svg = isDrawingPath(path) ? String(bytes) : framed(bytes);
  const size = viewBoxOf(svg);
  if (!size || !/<svg\b[^>]*\sxmlns=/.test(svg))
    return { ...emptyProof, faults: [error(`The svg element of “${cue.path}” needs “xmlns” and “viewBox”.`)] };
  const scale = Math.min(pictureSize.width / size.width, pictureSize.height / size.height);
  const faults = [...drawingFaults(svg, cue.path, cue.step, scale), ...labelFaults(svg, cue.path, cue.step, size)];
  if (frames === "none") return proofOf([], [], faults);
  const shown = { width: size.width * scale, height: size.height * scale };
  try {
    return proofOf(imageMark(await rasterise(drawingAt(svg, cue.step), 2 * shown.width), shown), [], faults);
  } catch (thrown) {
    return proofOf([], [], [...faults, error(`“${cue.path}” could not be drawn. ${errorMessage(thrown)}`)]);
  }
}

const dataUrl = (bytes: Uint8Array, type: string): string =>
  `data:${type};base64,${Buffer.from(bytes).toString("base64")}`;

/** Wraps a bitmap in an SVG document, which fits it to the stage. As plain text, its format is detected. */
const framed = (bytes: Uint8Array): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${pictureSize.width} ${pictureSize.height}">` +
  `<image width="100%" height="100%" href="${dataUrl(bytes, "text/plain")}"/></svg>`;

const imageMark = (png: Uint8Array, { width, height }: Size): Marks => ({
  kind: "image",
  url: dataUrl(png, "image/png"),
  x: (pictureSize.width - width) / 2,
  y: (pictureSize.height - height) / 2,
  width,
  height,
});

function viewBoxOf(svg: string): Size | undefined {
  const box = /<svg\b[^>]*\sviewBox=["']([^"']*)/.exec(svg)?.[1] ?? "";
  const [, , width, height] = box
    .trim()
    .split(/[\s,]+/)
    .map(Number);
  return width && height ? { width, height } : undefined;
}

function drawingFaults(svg: string, path: string, step: number | undefined, scale: number): readonly Fault[] {
  const last = lastStepOf(svg);
  const sizes = [...svg.matchAll(/font-size(?:=["']|: *)([\d.]+)(?:px)?["'; }]/g)].map(([, size]) => Number(size));
  const smallest = Math.round(Math.min(...sizes) * scale);
  const { width, height } = pictureSize;
  const tooSmall = `On a small laptop, “${path}” has text of ${smallest} px. Use at least 12 in a view box of ${width} × ${height}.`;
  return [
    ...(step !== undefined && step > last ? [error(`“${path}” ends at step ${last}, so it has no step ${step}.`)] : []),
    ...(smallest < fontSizeMin ? [warning(tooSmall)] : []),
  ];
}

/** These are warnings, because a label's width is estimated as if it were set in Helvetica. */
function labelFaults(svg: string, path: string, step: number | undefined, size: Size): readonly Fault[] {
  const marks = findDrawingLabels(svg, step).map(
    ({ text, placement }): Marks => placement && { kind: "text", text, ...placement },
  );
  return findIllegibleText(marks, size).map((problem) => warning(`In “${path}”, ${problem}.`));
}
