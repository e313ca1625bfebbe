// Guards the members-only folders around a command that reads or changes their seasons.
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
  const files = restoreVersions(folder, versionStores());
  for (const file of files) console.error(`Restored ${file}`);
  return files.length > 0;
}

/** `site --restore`. Returns the exit code. */
export function restoreCommand(seasons: readonly string[]): number {
  if (seasons.length === 0) throw new UsageError("Name the season's folder, such as sessions/spring-2027.");
  if (withSessionsFolders(seasons).filter(restore).length === 0)
    console.log(`No file that has a version in ${versionStores()[0]} is missing.`);
  return 0;
}

/** Returns the last versions of the files that have been deleted. A failure stops no command. */
async function tend(folder: string): Promise<readonly string[]> {
  const warn = (error: unknown): readonly string[] => {
    console.error(`${join(folder, membersOnlyFolder)} may not be protected. ${errorMessage(error)}`);
    return [];
  };
  await tendMembersOnly(folder, versionStores()).catch(warn);
  return keepVersions(folder, versionStores()).catch(warn);
}

/** A command that `changesFolder` restores a lost folder first, or its new files would supersede the lost ones. */
export async function withMembersOnly(
  seasons: readonly string[],
  changesFolder: boolean,
  command: () => Promise<number>,
): Promise<number> {
  const folders = withSessionsFolders(seasons);
  for (const folder of folders) {
    const isGone = hasGone(folder, versionStores());
    if (isGone && changesFolder) restore(folder);
    else if (isGone)
      console.error(
        `${join(folder, membersOnlyFolder)} has gone. To bring it back, run “idsrg site ${folder} --restore”.`,
      );
    for (const version of await tend(folder))
      console.error(`A file has left ${membersOnlyFolder}. Its last version is ${version}.`);
  }
  try {
    return await command();
  } finally {
    for (const folder of folders) await tend(folder);
  }
}
