// Writes the pre-rendered parts of panels and websites, which must match the pages' bundles.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { importTypeScript } from "../import-typescript.mjs";

const folder = "dist/first-paint";

/**
 * Returns the files that it read and wrote. The terminal program needs only the pictures, for the websites that it
 * publishes.
 */
export async function writeFirstPaints({ hasPanels }) {
  const inputs = [
    "dist/parsed-guides.json",
    ...readdirSync("sessions").flatMap((name) => (name.includes(".") ? [] : `sessions/${name}/season.md`)),
  ];
  const listInputs = {
    name: "inputs",
    setup: ({ onEnd }) => onEnd(({ metafile }) => void inputs.push(...Object.keys(metafile?.inputs ?? {}))),
  };
  const { posters, covers, entryPosters, opening } = await importTypeScript("scripts/build/prerender.ts", {
    metafile: true,
    splitting: true,
    plugins: [listInputs],
  });
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [id, html] of hasPanels ? posters() : []) writeFileSync(`${folder}/${id}.html`, html);
  writeFileSync(`${folder}/opening.html`, opening());
  for (const [id, html] of hasPanels ? entryPosters() : []) writeFileSync(`${folder}/entry-${id}.html`, html);
  writeFileSync(`${folder}/covers.json`, JSON.stringify(Object.fromEntries(covers())));
  return { inputs, outputs: readdirSync(folder).map((name) => `${folder}/${name}`) };
}
