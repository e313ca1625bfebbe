// Asks for a PDF or a folder with the browser's own file dialog.
import { isPdf, maxPaperBytes } from "#programs/wire/paper-file";
import { htmlElement } from "./html-element";

/** Call it soon after a click, or the browser shows nothing. `use` is not called if the user cancels. */
export function choosePdf(
  use: (file: File, ...others: File[]) => void,
  otherExtensions: readonly string[] = [],
  multiple = false,
): void {
  const accept = ["application/pdf", ...["pdf", ...otherExtensions].map((each) => `.${each}`)].join();
  showDialog({ accept, multiple }, ([file, ...others]) => file && use(file, ...others));
}

/** Like `choosePdf`, but `use` gets every file in and below a folder. */
export const chooseFolder = (use: (files: readonly File[]) => void): void => showDialog({ webkitdirectory: true }, use);

function showDialog(
  options: Partial<Pick<HTMLInputElement, "accept" | "multiple" | "webkitdirectory">>,
  use: (files: readonly File[]) => void,
): void {
  const input = htmlElement("input", { type: "file", hidden: true, ...options });
  input.addEventListener("change", () => use([...(input.files ?? [])]));
  // Safari may not report the choice of an input that is outside the document.
  document.querySelector("body > input[type=file]")?.remove();
  document.body.append(input);
  input.click();
}

/** Rejects with a message for the user if the file is too large, or is not a PDF. */
export async function readPdfFile(file: File): Promise<ArrayBuffer> {
  if (file.size > maxPaperBytes) throw new Error(`${file.name} is larger than ${maxPaperBytes / 1e6} MB.`);
  const bytes = await file.arrayBuffer();
  if (!isPdf(new Uint8Array(bytes))) throw new Error(`${file.name} is not a PDF.`);
  return bytes;
}
