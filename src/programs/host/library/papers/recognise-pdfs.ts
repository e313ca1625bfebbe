// Works out which of an import's files the reader has already, reading as few as possible: on a cloud drive, reading
// a file downloads it.
import type * as vscode from "vscode";
import { ignoring } from "#programs/wire/failures";
import { addToGroup } from "#base/maps";
import { fingerprintsOf, preferStored, sizeIn } from "./fingerprint";
import type { IncomingPdf, KnownPaper } from "./plan-additions";
import { statIfExists } from "../../platform/files";

/**
 * Returns the files by URI. One is read only if it is not linked yet, and has the size of a known paper or of another
 * such file. `onFile` may throw to cancel.
 */
export async function recognisePdfs(
  files: readonly vscode.Uri[],
  known: readonly KnownPaper[],
  onFile: () => void,
): Promise<ReadonlyMap<string, IncomingPdf>> {
  const linked = new Map(known.map(({ pdf }) => [pdf?.file.toString(), pdf]));
  const fingerprints = known.flatMap(({ fingerprint, pdf }) => [fingerprint, pdf?.fingerprint]);
  const knownSizes = new Set(fingerprints.flatMap((each) => (each ? [sizeIn(each)] : [])));
  const pdfs = new Map<string, IncomingPdf>();
  const unlinked = new Map<number, vscode.Uri[]>();
  for (const [key, file] of new Map(files.map((each) => [each.toString(), each]))) {
    onFile();
    const size =
      (await statIfExists(file).catch(ignoring("an unreadable PDF is reported when it is opened")))?.size ?? 0;
    const link = linked.get(key);
    if (link && (link.fingerprint === undefined || sizeIn(link.fingerprint) === size)) pdfs.set(key, link);
    else addToGroup(unlinked, size, file);
  }
  for (const [size, alike] of unlinked)
    for (const file of alike) {
      onFile();
      const mayBeCopy = alike.length > 1 || knownSizes.has(size);
      const fingerprint = mayBeCopy ? preferStored(await fingerprintsOf(file), fingerprints) : undefined;
      pdfs.set(file.toString(), { file, fingerprint });
    }
  return pdfs;
}
