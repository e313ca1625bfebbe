// Guards the members-only folders around a command that reads or changes their seasons.
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { errorMessage } from "#base/errors";
import { homeFolderName } from "#reading/notes/versions";
import { membersOnlyFolder } from "#reading/publishing/audience";
import {
  hasGone,
  keepVersions,
  restoreVersions,
  tendMembersOnly,
  type VersionStores,
} from "#programs/site/members-only-folder";
import { isInSessions } from "#programs/site/read/season-layout";
import { UsageError } from "./arguments";

const versionStores = (): VersionStores => [
  join(process.env["IDSRG_PERSONAL_FOLDER"] || join(homedir(), homeFolderName), ".idsrg/versions"),
];

/** The private text of the group's ideas is stored beside the seasons. */
const withSessionsFolders = (seasons: readonly string[]): readonly string[] => [
  ...new Set([...seasons, ...seasons.filter(isInSessions).map((season) => dirname(resolve(season)))]),
];

function restore(folder: string): boolean {
  const { restored, rewritten } = restoreVersions(folder, versionStores());
  for (const file of restored) console.error(`Restored ${file}`);
  for (const { file, versions } of rewritten)
    console.error(`${file} has been written again, so it was not replaced. Its earlier text is in ${versions}.`);
  return restored.length + rewritten.length > 0;
}

/** `site --restore`. Returns the exit code. */
export function restoreCommand(seasons: readonly string[]): number {
  if (seasons.length === 0) throw new UsageError("Name the season's folder, such as sessions/spring-2027.");
  if (withSessionsFolders(seasons).filter(restore).length === 0)
    console.log(`There is nothing to restore from ${versionStores()[0]}.`);
  return 0;
}

/** Returns the last versions of the files that have been deleted. A failure is reported, but stops no command. */
async function tend(folder: string, awaitsRestoring?: boolean): Promise<readonly string[]> {
  const warn = (error: unknown): readonly string[] => {
    console.error(`${join(folder, membersOnlyFolder)} may not be ignored by Git or backed up. ${errorMessage(error)}`);
    return [];
  };
  await tendMembersOnly(folder, versionStores()).catch(warn);
  return keepVersions(folder, versionStores(), awaitsRestoring).catch(warn);
}

function reportDeleted(versions: readonly string[]): void {
  for (const version of versions)
    console.error(`A file has left ${membersOnlyFolder}. Its last version is ${version}.`);
}

/** A command that `changesFolder` restores a lost folder first, or its new files would supersede the lost ones. */
export async function withMembersOnly(
  seasons: readonly string[],
  changesFolder: boolean,
  command: () => Promise<number>,
): Promise<number> {
  const folders = withSessionsFolders(seasons);
  const existing = folders.filter(existsSync);
  for (const folder of existing) {
    const isGone = hasGone(folder, versionStores());
    if (isGone && changesFolder) restore(folder);
    else if (isGone)
      console.error(
        `${join(folder, membersOnlyFolder)} has gone. To bring it back, run “idsrg site ${folder} --restore”.`,
      );
    reportDeleted(await tend(folder));
  }
  try {
    return await command();
  } finally {
    for (const folder of folders.filter(existsSync))
      if (existing.includes(folder)) await tend(folder);
      // A new season must not inherit the private text of a deleted one that had the same path.
      else reportDeleted(await tend(folder, false));
  }
}
