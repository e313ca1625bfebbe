// Keeps a members-only folder ignored, and in step with its season. The editor loads this as a bundle of its own.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isObject, parseJson } from "#base/json";
import { propertyIn } from "#reading/markdown/front-matter";
import { detailsFile, membersOnlyFolder, minutesFileOf, movedTextFileOf } from "#reading/publishing/audience";
import { isPrivateFile } from "#reading/publishing/private-files";
import { formatDetails, parseDetails } from "#reading/season/members-only";
import { listFolder, readTextSync } from "./files";
import { excludeMembersOnly, ignoreMembersOnly } from "./write/ignore-rule";
import { returnLinkedFiles } from "./write/linked-files";
import { hasGone, indexFile, type VersionStores } from "./write/versions";
import { editFiles, finishInterruptedChange } from "./write/write-files";

export { prepareRepository } from "./write/ignore-rule";
export { hasGone, keepVersions, type Restoration, restoreVersions, type VersionStores } from "./write/versions";

const storedNamesOf = (name: string): readonly string[] => [
  movedTextFileOf(name),
  minutesFileOf(name),
  movedTextFileOf(minutesFileOf(name)),
];

/** Renames the private files of each session whose own file has been renamed, recognising the session by its id. */
async function followRenames(folder: string): Promise<void> {
  const read = (name: string): string | undefined => readTextSync(join(folder, name));
  const names = (await listFolder(folder)).filter((name) => /\.md$/i.test(name) && name !== "season.md");
  const ids = new Map(names.map((name) => [name, propertyIn(read(name) ?? "", "id")]));
  const index = parseJson(read(indexFile) ?? "");
  const known = Object.entries(isObject(index) ? index : {}).filter(([name]) => /^[^/\\]+\.md$/i.test(name));
  const renames = new Map(
    known.flatMap(([from, id]) => {
      const [to, ...others] = names.filter((name) => ids.get(name) === id);
      // A session that is itself in the folder has not been renamed, even if another has taken its id.
      if (isPrivateFile(read(movedTextFileOf(from)) ?? "")) return [];
      return to === undefined || to === from || others.length > 0 ? [] : [[from, to] as const];
    }),
  );
  const details = parseDetails(read(detailsFile)) ?? {};
  const isTaken = (name: string): boolean =>
    !renames.has(name) && (name in details || storedNamesOf(name).some((each) => read(each)));
  // A rename must never overwrite text. The season then warns of the files that belong to no session.
  if ([...renames.values()].some(isTaken)) return;
  const texts = new Map<string, string | undefined>(
    [...renames.keys()].flatMap(storedNamesOf).map((name) => [name, undefined]),
  );
  for (const [from, to] of renames)
    for (const [at, name] of storedNamesOf(from).entries()) texts.set(storedNamesOf(to)[at] ?? "", read(name));
  if (Object.keys(details).some((name) => renames.has(name))) {
    const renamed = Object.entries(details).map(([name, entry]) => [renames.get(name) ?? name, entry] as const);
    texts.set(detailsFile, formatDetails(Object.fromEntries(renamed)));
  }
  // A session that this branch lacks stays in the index.
  const entries = [...known.filter(([name]) => !renames.has(name)), ...[...ids].filter(([, id]) => id !== "")];
  texts.set(indexFile, `${JSON.stringify(Object.fromEntries(entries), undefined, 1)}\n`);
  editFiles(
    [...texts].flatMap(([name, after]) =>
      read(name) === after ? [] : { path: join(folder, name), before: read(name), after },
    ),
  );
}

/** Brings the folder into line with its season's files. Call it before they are read, and after they have changed. */
export async function tendMembersOnly(folder: string, stores: VersionStores): Promise<void> {
  if (!existsSync(folder)) return;
  excludeMembersOnly(folder);
  if (!existsSync(join(folder, membersOnlyFolder))) return;
  ignoreMembersOnly(join(folder, membersOnlyFolder));
  finishInterruptedChange(folder);
  // A new index would hide the loss.
  if (!hasGone(folder, stores)) await followRenames(folder);
  await returnLinkedFiles(folder);
}
