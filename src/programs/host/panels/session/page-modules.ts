// The files that a session's page starts with. A browser discovers a module's imports only once it has that module, and
// the editor is slow to relay each request, so the page asks for them all at once. The build names the chunks
// (scripts/build/session-pages.mjs), and test/programs/host/size.slow.test.ts checks these lists against it.
import { builtInLabs } from "../../library/simulations/known-labs";

/** The imports of reader.js. */
export const sessionModules = [
  "shared-reader.js",
  "shared-reader_lab.js",
  "shared-reader_lab_site.js",
  "shared-reader_site.js",
];

/** Enough to draw a PDF's pages. */
export const pdfModules = ["pdf-worker-source.js", "pdf-library.js"];

export const paperModules = [
  ...pdfModules,
  "paper.js",
  "read-it.js",
  "shared-lab.js",
  "shared-parts.js",
  "shared-stage.js",
];

/** Returns the player and a simulation's code. A workspace simulation's code comes from the host instead. */
export function runModules(id: string): readonly string[] {
  const lab = builtInLabs.find((each) => each.id === id);
  const player = ["shared-lab.js", "run-view.js", "shared-run.js", "shared-stage.js"];
  return [...player, ...(lab?.kind === "study" ? [] : ["engine.js"]), ...(lab ? [`labs/${id}.js`] : [])];
}
