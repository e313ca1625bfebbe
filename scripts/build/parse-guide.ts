// Parses a built-in guide as the host would. The build bundles and runs this module (see guides.mjs).
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { parseSession } from "#reading/session/parse-session";
import { preparsedEntry } from "#reading/session/preparsed";
import type { SessionFile } from "#reading/session/session-file";

export const parseGuide = (file: SessionFile): string =>
  JSON.stringify(preparsedEntry(file, parseSession(file.source, file.fileName, knownLabs)));
