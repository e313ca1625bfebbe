// Downloads the papers of the built-in sessions over the network.
import { readFileSync } from "node:fs";
import { builtInSeasons } from "#programs/host/library/built-in-sessions";
import { downloadPaper } from "#programs/host/library/download/download";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { pdfUrls } from "#reading/papers/identity/pdf-url";
import { pathReadings } from "#reading/path/steps";
import { parseSession } from "#reading/session/parse-session";

/** Prints a line for each paper, and returns whether all of them arrived. */
export async function checkDownloads(print: (line: string) => void): Promise<boolean> {
  const papers = builtInSeasons
    .flatMap(({ folder, sessions }) => sessions.map((name) => `sessions/${folder}/${name}`))
    .flatMap((path) => pathReadings(parseSession(readFileSync(path, "utf8"), path, knownLabs).session))
    .filter(({ kind }) => kind === "paper");
  let hasFailed = false;
  for (const paper of papers) {
    const options = { signal: new AbortController().signal, progress: () => {} };
    try {
      print(`${paper.title}: ${(await downloadPaper(pdfUrls(paper), options)).length} bytes`);
    } catch (error) {
      hasFailed = true;
      print(`${paper.title}: FAILED, ${String(error)}`);
    }
  }
  return !hasFailed;
}
