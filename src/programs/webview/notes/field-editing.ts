// What a note's text area does besides typing: bold and italics by key, lists, and pasted pictures.
import { htmlElement } from "../platform/html-element";
import { commandKeyOf } from "../platform/shortcuts";
import { ignoring } from "#programs/wire/failures";
import { listContinuation } from "./typed-markdown";

/** Stores a PNG, and returns its path from the notes file. */
export type StorePicture = (bytes: Uint8Array) => Promise<string>;

const emphasisMarks = new Map([
  ["b", "**"],
  ["i", "*"],
]);

/** Replaces the selection as typing would, so that Undo takes it back. */
export function type(area: HTMLTextAreaElement, text: string): void {
  // oxlint-disable-next-line typescript/no-deprecated -- Nothing else edits a text area and keeps its undo history.
  if (document.activeElement === area && document.execCommand("insertText", false, text)) return;
  area.setRangeText(text, area.selectionStart, area.selectionEnd, "end");
  area.dispatchEvent(new Event("input", { bubbles: true }));
}

/** Keeps Ctrl+B and Ctrl+I from the editor. Without a selection, each opens or ends a span. */
export function toggleEmphasis(area: HTMLTextAreaElement, event: KeyboardEvent): void {
  const mark = emphasisMarks.get(commandKeyOf(event) ?? "");
  if (mark === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  // A mark next to a space is no mark in Markdown, and a double click may select the space after a word.
  const selected = area.value.slice(area.selectionStart, area.selectionEnd);
  const words = selected.trim();
  const start = area.selectionStart + selected.indexOf(words);
  const end = start + words.length;
  const hasMark = (stars = ""): boolean => (mark === "*" ? stars.length % 2 === 1 : stars.length >= 2);
  const isOpened = hasMark(/\*+$/.exec(area.value.slice(0, start))?.[0]);
  const isClosed = hasMark(/^\*+/.exec(area.value.slice(end))?.[0]);
  const width = mark.length;
  if (isOpened && isClosed) {
    area.setSelectionRange(start - width, end + width);
    type(area, words);
    area.setSelectionRange(start - width, end - width);
  } else if (isClosed && words === "") area.setSelectionRange(end + width, end + width);
  else {
    area.setSelectionRange(start, end);
    type(area, mark + words + mark);
    area.setSelectionRange(start + width, end + width);
  }
}

/** Shift+Enter starts a plain line. */
export function continueList(area: HTMLTextAreaElement, event: KeyboardEvent): void {
  const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
  if (key !== "Enter" || shiftKey || ctrlKey || metaKey || altKey) return;
  const continuation = listContinuation(area.value, area.selectionStart);
  if (!continuation) return;
  event.preventDefault();
  area.setSelectionRange(continuation.start, area.selectionEnd);
  type(area, continuation.text);
}

/** Returns the picture on the clipboard, unless it merely accompanies text, as a copied spreadsheet cell's does. */
export function pastedPicture({ clipboardData }: ClipboardEvent): File | undefined {
  if (!clipboardData || clipboardData.getData("text/plain") !== "") return undefined;
  return [...clipboardData.files].find(({ type: mediaType }) => mediaType.startsWith("image/"));
}

/** Saves a picture as a PNG, which drops a photo's metadata, and links to it at the caret. */
export async function insertPicture(area: HTMLTextAreaElement, file: File, store: StorePicture): Promise<void> {
  const image = await createImageBitmap(file).catch(
    ignoring("a picture that cannot be decoded gets a message of its own"),
  );
  const canvas = image && htmlElement("canvas", { width: image.width, height: image.height });
  if (image) canvas?.getContext("2d")?.drawImage(image, 0, 0);
  const png = canvas && (await new Promise<Blob | null>((resolve) => void canvas.toBlob(resolve)));
  if (!png) throw new Error("This picture could not be read.");
  const path = await store(new Uint8Array(await png.arrayBuffer()));
  if (!area.isConnected) throw new Error("The note was closed before its picture was saved. Paste it again.");
  type(area, `![Picture](${path})`);
}
