// `guide --proofs`: writes the page and the sheets to a folder.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { formatCount, twoDigits } from "#base/text";
import { proofsPage } from "./proofs-page";
import type { Proofs } from "./proofread";
import { rasterise } from "./rasterise";
import { sheetsOf } from "./sheets";

/** Replaces any earlier proofs, and leaves the folder's other files alone. Returns a sentence that says so. */
export async function writeProofs(proofs: Proofs, folder: string): Promise<string> {
  mkdirSync(folder, { recursive: true });
  const page = join(folder, "proofs.html");
  writeFileSync(page, proofsPage(proofs));
  for (const name of readdirSync(folder)) if (/^proofs-\d+\.png$/.test(name)) rmSync(join(folder, name));
  const sheets = sheetsOf(proofs);
  for (const [at, sheet] of sheets.entries())
    writeFileSync(join(folder, `proofs-${twoDigits(at + 1)}.png`), await rasterise(sheet));
  return `Wrote ${page}, and ${formatCount(sheets.length, "sheet")} as PNG beside it.`;
}
