// Reads the files that a page needs in order to show a PDF.
import * as vscode from "vscode";
import {
  isPdf,
  maxPaperBytes,
  type PaperFile,
  pdfResourcePath,
  type resourceHostContract,
} from "#programs/wire/paper-file";
import { ignoring } from "#programs/wire/failures";
import type { RpcHandlers } from "#programs/wire/rpc";
import { describeRefusal, statIfExists, unlessAbsent } from "../../platform/files";

export const resourceHandlers = (extensionUri: vscode.Uri): RpcHandlers<typeof resourceHostContract> => ({
  resource: async (resource) => ({
    bytes: await readBytes(vscode.Uri.joinPath(extensionUri, "dist", pdfResourcePath(resource))),
  }),
});

/** Never rejects: a failure is returned as a message for the user. */
export async function readPaperFile(uri: vscode.Uri | undefined): Promise<PaperFile> {
  if (uri === undefined) return { kind: "none" };
  const missing = vscode.l10n.t(
    "Could not open your PDF at {0}. If you moved it, choose it again.",
    vscode.workspace.asRelativePath(uri),
  );
  const file = await unlessAbsent(readPdf(uri)).catch((error: unknown) => problem(describeRefusal(uri, error)));
  return file ?? problem(missing);
}

/** Rejects with a message for the user if the file is too large, unreadable or not a PDF. */
export async function requirePdf(uri: vscode.Uri): Promise<Uint8Array> {
  const file = await readPaperFile(uri);
  if (file.kind !== "bytes") throw new Error(file.kind === "problem" ? file.sentence : uri.toString(true));
  return file.bytes;
}

const problem = (sentence: string): PaperFile => ({ kind: "problem", sentence });

/** Returns a problem only if it lies in the file's content. Rejects if the file cannot be read now. */
export async function readPdf(uri: vscode.Uri): Promise<PaperFile> {
  const path = vscode.workspace.asRelativePath(uri);
  if ((await vscode.workspace.fs.stat(uri)).size > maxPaperBytes)
    return problem(vscode.l10n.t("This file is too large to open (more than {0} MB).", maxPaperBytes / 1e6));
  const bytes = await readBytes(uri);
  if (bytes.length === 0) return problem(vscode.l10n.t("The file {0} is empty.", path));
  return isPdf(bytes) ? { kind: "bytes", bytes } : problem(vscode.l10n.t("{0} is not a PDF.", path));
}

/** Returns a string that changes whenever the file does; empty if there is no such file. */
export async function fileVersion(uri: vscode.Uri | undefined): Promise<string> {
  const stat = uri && (await statIfExists(uri).catch(ignoring("reading the file reports why")));
  return uri && stat ? `${uri.toString()} ${stat.mtime} ${stat.size}` : "";
}

/** Node returns a Buffer, which VS Code would not pass to a webview as bytes. */
async function readBytes(uri: vscode.Uri): Promise<Uint8Array> {
  return new Uint8Array(await vscode.workspace.fs.readFile(uri));
}
