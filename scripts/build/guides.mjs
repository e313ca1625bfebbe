// Writes the parsed built-in guides (see src/reading/session/preparsed.ts). Each is cached by its text and by the
// parser's bundle, which includes the simulations' descriptions.
import { globSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { root } from "../project.mjs";
import { cached, hashOf } from "./cache.mjs";

export const guideParser = { entryPoints: ["scripts/build/parse-guide.ts"], outfile: "out/parse-guide.cjs" };

const require = createRequire(import.meta.url);

/** Returns the files from which built-in-guides.ts reads the guides. */
export const guideFiles = () => ["dist/parsed-guides.json", ...globSync("sessions/*/season.md")];

/** Call this once `guideParser` has been built. */
export async function writeParsedGuides() {
  const parser = join(root, guideParser.outfile);
  const version = hashOf(readFileSync(parser));
  const paths = readdirSync(join(root, "sessions"), { recursive: true }).filter((path) => /[\\/]\d.*\.md$/.test(path));
  const entries = [];
  for (const path of paths.toSorted()) {
    const file = { fileName: basename(path), source: readFileSync(join(root, "sessions", path), "utf8") };
    const entry = await cached("guides", [version, file.fileName, file.source], () => require(parser).parseGuide(file));
    entries.push(JSON.parse(entry));
  }
  writeFileSync(join(root, "dist/parsed-guides.json"), JSON.stringify(Object.fromEntries(entries)));
}
