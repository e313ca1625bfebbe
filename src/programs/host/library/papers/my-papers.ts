// Changes to the standalone papers, each followed by the library's view of the result.
import * as vscode from "vscode";
import type { SessionEntry } from "../catalogue";
import type { SessionLibrary } from "../library";
import type { ListedPaper } from "./paper-list";

/** Returns a paper's entry after a change. Its fingerprint may have changed with its file. */
export async function currentEntry(
  library: SessionLibrary,
  { id, fingerprint }: Pick<ListedPaper, "id" | "fingerprint">,
): Promise<SessionEntry> {
  await library.refreshPapers();
  const named = (await library.openable()).filter(({ pdf }) => pdf?.id === id);
  const entry =
    named.find(({ pdf }) => pdf?.fingerprint === fingerprint) ?? (named.length === 1 ? named[0] : undefined);
  if (!entry) throw new Error(vscode.l10n.t("This paper is no longer listed. Close its PDF and open it again."));
  return entry;
}

/** Adds a standalone paper to My papers, and returns its new entry. Any other entry is returned as it is. */
export async function joinMyPapers(library: SessionLibrary, entry: SessionEntry): Promise<SessionEntry> {
  const { standalonePapers } = library;
  if (!entry.pdf || standalonePapers.hasJoined(entry.pdf)) return entry;
  // Another tab may have added the paper, or read its title, since `entry` was made.
  const current = await currentEntry(library, entry.pdf);
  if (!current.pdf || standalonePapers.hasJoined(current.pdf)) return current;
  await standalonePapers.join(current.pdf);
  return currentEntry(library, current.pdf);
}
