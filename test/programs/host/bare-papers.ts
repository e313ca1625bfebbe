// The lists of papers and their files, with a group's folder and a personal one, and none of the other services.
import { onTestFinished } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { NoteFolderList } from "#programs/host/library/note-folders";
import { PaperFiles } from "#programs/host/library/papers/paper-files";
import { PaperIndexes } from "#programs/host/library/papers/paper-indexes";
import { StandalonePapers } from "#programs/host/library/papers/standalone-papers";
import { FileCache } from "#programs/host/platform/file-cache";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { world } from "#test/support/stand-in/vscode";

export const uri = (path: string) => Uri.file(path);
export const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

export const entry = {
  uri: "file:///club/sessions/spring/1-boats.md",
  seasonName: "spring",
  formerSeasonName: "early spring",
  session: { readings: ["oars", "sails"].map((id) => ({ id, title: id, kind: "paper", file: `../../${id}.pdf` })) },
} as unknown as SessionEntry;

const roots = [
  { uri: uri("/former"), kind: "elsewhere" },
  { uri: uri("/reader/notes"), kind: "personal" },
  { uri: uri("/club/notes"), kind: "workspace" },
] as const;

/** `seasonFolder` holds the notes on `entry`. */
export function start(seasonFolder = "/club/notes/spring") {
  const disk = new MemoryDisk();
  Object.assign(world, { disk, folder: Uri.file("/club"), messages: [], answer: () => undefined });
  const cache = new FileCache({ warn: () => {} });
  onTestFinished(() => cache.dispose());
  const list: NoteFolderList = [{ uri: uri(seasonFolder), kind: "workspace", member: "" }];
  const folders = {
    roots,
    home: roots[1].uri,
    usedRoots: new Set([String(roots[1].uri)]),
    isApart: ({ path }: { readonly path: string }) => path.endsWith("/apart"),
    setPlace: () => {},
    rootForPaper: () => roots[1],
  };
  const indexes = new PaperIndexes(cache, uri("/storage/papers"), folders);
  const files = new PaperFiles(
    indexes,
    { foldersOf: () => list },
    uri("/storage/downloads"),
    async ({ reading }) => (reading === "sails" ? [{ entry, reading: "oars" }] : []),
    async (pages) => Buffer.concat(pages.map(({ bytes }) => bytes)),
  );
  return { disk, cache, indexes, files, papers: new StandalonePapers(indexes, fake(folders)) };
}
