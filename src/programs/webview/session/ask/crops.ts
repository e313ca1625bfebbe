// Draws the parts of a paper that a model is shown. They are rendered from the PDF without its annotations, so nothing
// that the reader has marked or written is in them.
import { sum } from "#base/numbers";
import type { Crop } from "#reading/ask/task";
import { itemNamed } from "#reading/papers/references/mentions";
import type { Note } from "#programs/wire/note";
import type { PaperController } from "../../pdf/paper-controller";
import { drawFloat } from "../../pdf/previews/draw-float";
import { htmlElement } from "../../platform/html-element";
import { lastingContext } from "../../platform/lasting-context";

/** A viewer, and the file that it had when a request was prepared. */
interface Source {
  readonly viewer: PaperController | undefined;
  readonly content: PaperController["state"]["content"];
}

/** In pixels. Providers shrink a larger picture. */
const sideMax = 2000;
const gap = 24;
/** Some models refuse more than 3 MB, which they may measure in Base64. */
const bytesMax = 2_200_000;

async function drawCrop(crop: Crop, viewer: PaperController, note: Note | undefined): Promise<HTMLCanvasElement> {
  const { pdf, passages } = viewer.state.content ?? {};
  const figure = crop.kind === "figure" && passages && itemNamed(passages, crop.name);
  const canvas =
    pdf && figure
      ? await drawFloat(pdf, figure, { intent: "print" })
      : note && crop.kind === "note" && (await viewer.notes.drawCrop(note));
  if (!canvas) throw new Error("The PDF has no such picture.");
  return canvas;
}

/** Returns one picture, with the crops in up to two columns. Rejects if the PDF is no longer that of `source`. */
export async function drawCrops(
  crops: readonly Crop[],
  source: Source | undefined,
  note?: Note,
): Promise<HTMLCanvasElement> {
  const { viewer, content } = source ?? {};
  if (!viewer) throw new Error("There is no PDF.");
  const images = await Promise.all(crops.map((crop) => drawCrop(crop, viewer, note)));
  if (viewer.state.content?.pdf !== content?.pdf) throw new Error("The PDF has been replaced.");
  const perRow = images.length > 2 ? 2 : 1;
  const rows = images.flatMap((_, at) => (at % perRow === 0 ? [images.slice(at, at + perRow)] : []));
  const heightOf = (row: readonly HTMLCanvasElement[]): number => Math.max(...row.map(({ height }) => height)) + gap;
  const width = Math.max(...rows.map((row) => sum(row.map((image) => image.width + gap)))) - gap;
  const height = sum(rows.map(heightOf)) - gap;
  const scale = Math.min(1, sideMax / Math.max(width, height));
  const sheet = htmlElement("canvas", { width: Math.ceil(scale * width), height: Math.ceil(scale * height) });
  const context = lastingContext(sheet);
  if (!context) throw new Error("The picture could not be drawn.");
  Object.assign(context, { fillStyle: "white", imageSmoothingQuality: "high" }).fillRect(
    0,
    0,
    sheet.width,
    sheet.height,
  );
  context.scale(scale, scale);
  let top = 0;
  for (const row of rows) {
    row.forEach((image, at) => context.drawImage(image, at === 0 ? 0 : width - image.width, top));
    top += heightOf(row);
  }
  return sheet;
}

/** A photograph may be too large as a PNG. */
export async function encodePicture(canvas: HTMLCanvasElement) {
  for (const type of ["image/png", "image/jpeg"] as const) {
    const blob = await new Promise<Blob | null>((resolve) => {
      canvas.toBlob(resolve, type, 0.8);
    });
    if (blob && blob.size <= bytesMax) return { type, bytes: new Uint8Array(await blob.arrayBuffer()) };
  }
  throw new Error("The picture is too large.");
}
