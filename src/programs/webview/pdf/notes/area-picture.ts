// The image of the page area that a note refers to. It lets the notes file be read without the paper, and shows whether
// another version of the paper has the same picture.
import { type Citation, citedQuote } from "#reading/model/note";
import type { Pixels } from "#reading/papers/layout/compare-pictures";
import { ignoring } from "#programs/wire/failures";
import { htmlElement } from "../../platform/html-element";
import { lastingContext } from "../../platform/lasting-context";
import { announce } from "../../ui/status";
import type { PaperHost } from "../paper-host";

export interface PictureName {
  readonly id: string;
  readonly version?: string | undefined;
}

/** Each extent of a passage has a file of its own, so that Undo and a group's copy never show another's formulas. */
export function pictureVersionOf(citation: Citation): string | undefined {
  const { version, around } = citation;
  return around ? `${version?.slice(0, 8)}-${around.start}-${citedQuote(citation).exact.length}` : version;
}

/** Returns the `picture` field for the note's citation. Never rejects. */
export async function saveAreaPicture(
  draw: () => Promise<HTMLCanvasElement | undefined>,
  name: PictureName,
  { editor, reading }: PaperHost,
): Promise<{ readonly picture?: string }> {
  if (!editor) return {};
  try {
    const canvas = await draw();
    if (!canvas) return {};
    const blob = await new Promise<Blob | null>((resolve) => {
      canvas.toBlob(resolve);
    });
    if (!blob) return {};
    const bytes = new Uint8Array(await blob.arrayBuffer());
    return { picture: (await editor("savePicture", { reading, ...name, bytes })).path };
  } catch (error) {
    return ignoring("the note is saved without its image", {})(error);
  }
}

/** Returns undefined if the image is missing or damaged. */
export async function loadAreaPicture(
  path: string | undefined,
  { editor, reading }: PaperHost,
): Promise<HTMLCanvasElement | undefined> {
  if (path === undefined || !editor) return undefined;
  try {
    const { bytes } = await editor("readPicture", { reading, path });
    if (!bytes) return undefined;
    const image = await createImageBitmap(new Blob([bytes.slice()]));
    const canvas = htmlElement("canvas", { width: image.width, height: image.height });
    lastingContext(canvas)?.drawImage(image, 0, 0);
    return canvas;
  } catch (error) {
    return ignoring("the image may be missing or damaged")(error);
  }
}

async function pngAt(dataUrl: Promise<string | undefined>): Promise<Blob> {
  const base64 = (await dataUrl)?.split(",")[1];
  if (base64 === undefined) throw new Error("The area has no picture.");
  return new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))], { type: "image/png" });
}

/** Takes a promise, because Safari allows a copy only during the click that asks for it. */
export async function copyPicture(dataUrl: Promise<string | undefined>): Promise<void> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ "image/png": pngAt(dataUrl) })]);
  } catch (cause) {
    throw new Error("The picture could not be copied.", { cause });
  }
  announce("Picture copied.");
}

export const pixelsOf = (canvas: HTMLCanvasElement): Pixels =>
  lastingContext(canvas)?.getImageData(0, 0, canvas.width, canvas.height) ?? { width: 0, height: 0, data: [] };
