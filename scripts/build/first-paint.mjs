// Writes the pre-rendered parts of panels and websites, which must match the pages' bundles.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { importWithInputs } from "../import-typescript.mjs";
import { guideFiles } from "./guides.mjs";

const folder = "dist/first-paint";

/**
 * Returns the files that it read and wrote. The terminal program needs only the pictures, for the websites that it
 * publishes.
 */
export async function writeFirstPaints({ hasPanels }) {
  const { exports, inputs } = await importWithInputs("scripts/build/prerender.ts", { splitting: true });
  const { posters, covers, entryPosters, opening } = exports;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [id, html] of hasPanels ? posters() : []) writeFileSync(`${folder}/${id}.html`, html);
  writeFileSync(`${folder}/opening.html`, opening());
  for (const [id, html] of hasPanels ? entryPosters() : []) writeFileSync(`${folder}/entry-${id}.html`, html);
  writeFileSync(`${folder}/covers.json`, JSON.stringify(Object.fromEntries(covers())));
  return { inputs: [...inputs, ...guideFiles()], outputs: readdirSync(folder).map((name) => `${folder}/${name}`) };
}
