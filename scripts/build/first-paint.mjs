// Writes the pre-rendered parts of panels and websites. They must match the pages' bundles, so they are never cached.
import { mkdirSync, writeFileSync } from "node:fs";
import { importTypeScript } from "../import-typescript.mjs";

/** The terminal program needs only the pictures, for the websites that it publishes. */
export async function writeFirstPaints({ hasPanels }) {
  const { posters, covers, opening } = await importTypeScript("scripts/build/prerender.ts");
  mkdirSync("dist/first-paint", { recursive: true });
  for (const [id, html] of hasPanels ? posters() : []) writeFileSync(`dist/first-paint/${id}.html`, html);
  writeFileSync("dist/first-paint/opening.html", opening());
  writeFileSync("dist/first-paint/covers.json", JSON.stringify(Object.fromEntries(covers())));
}
