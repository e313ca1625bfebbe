// Builds the catalogue of shipped sessions that the host would discover.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "#test/editor/paths";
import { getOrInsert } from "#base/maps";
import { builtInSeasons } from "#programs/host/library/built-in-sessions";
import type { Catalogue } from "#programs/host/library/catalogue";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { seasonEntry } from "#programs/host/library/season-entry";
import type { ParsedSeason } from "#reading/season/read-season";
import * as typesetting from "#reading/typesetting";

const root = join(projectRoot, "sessions");

/** Parsing all guides takes over a second, so a worker does it once, even if its modules are reset. */
const worker = globalThis as { shippedSeasons?: Map<string, ParsedSeason> };

export const shippedSeason = (name: string): ParsedSeason =>
  getOrInsert((worker.shippedSeasons ??= new Map<string, ParsedSeason>()), name, () => {
    const read = (file: string): string => readFileSync(join(root, name, file), "utf8");
    const names = readdirSync(join(root, name)).filter((file) => /^\d+-.*\.md$/.test(file));
    const { remarks = [] } = builtInSeasons.find(({ folder }) => folder === name) ?? {};
    const files = [...names, ...remarks.map((file) => `remarks/${file}`)].map((fileName) => ({
      fileName,
      source: read(fileName),
    }));
    return typesetting.readSeason(read("season.md"), name, files, knownLabs);
  });

export function shippedCatalogue(folderPrefix = "file:///sessions"): Catalogue {
  return builtInSeasons.map(({ folder }) => {
    const uri = `${folderPrefix}/${folder}`;
    return seasonEntry(
      shippedSeason(folder),
      { folder: uri, name: folder, origin: "built-in", uriOf: (name) => `${uri}/${name}` },
      { guides: [], labIndex: knownLabs, typesetting },
    );
  });
}
