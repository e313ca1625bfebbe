// `guide --proofs`: writes the page and the sheets to a folder.
import { join } from "node:path";
import { formatCount, twoDigits } from "#base/text";
import { listFolder } from "#programs/site/files";
import { replaceFiles } from "#programs/site/write/write-files";
import { proofsPage } from "./proofs-page";
import type { Proofs } from "./proofread";
import { rasterise } from "./rasterise";
import { sheetsOf } from "./sheets";

/** Replaces any earlier proofs, and leaves the folder's other files alone. Returns a sentence that says so. */
export async function writeProofs(proofs: Proofs, folder: string): Promise<string> {
  const page = join(folder, "proofs.html");
  const earlier = (await listFolder(folder)).filter((name) => /^proofs-\d+\.png$/.test(name));
  const files = new Map<string, string | Uint8Array | undefined>(
    earlier.map((name) => [join(folder, name), undefined]),
  );
  const sheets = sheetsOf(proofs);
  for (const [at, sheet] of sheets.entries())
    files.set(join(folder, `proofs-${twoDigits(at + 1)}.png`), await rasterise(sheet));
  replaceFiles(files.set(page, proofsPage(proofs)));
  return `Wrote ${page}, and ${formatCount(sheets.length, "sheet")} as PNG beside it.`;
}
