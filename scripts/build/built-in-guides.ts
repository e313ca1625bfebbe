// Reads the built-in guides for the pictures that the build draws from them.
import { readFileSync } from "node:fs";
import { builtInSeasons } from "#programs/host/library/built-in-sessions";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { preparsedLookup, preparsedPath } from "#reading/session/preparsed";
import { readSeason } from "#reading/typesetting";

const preparsed = preparsedLookup(readFileSync(preparsedPath, "utf8"));

/** The sessions of each built-in season. */
export const guidesBySeason = builtInSeasons.map(({ folder, sessions }) => {
  const read = (name: string): string => readFileSync(`sessions/${folder}/${name}`, "utf8");
  const files = sessions.map((fileName) => ({ fileName, source: read(fileName) }));
  return readSeason(read("season.md"), folder, files, knownLabs, preparsed).season.sessions;
});
