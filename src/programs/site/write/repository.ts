// A public repository exposes whatever the website withholds, and a clone can publish only what Git has. This module
// therefore moves what is private into the ignored folders, and minutes that are published out of them.
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { joinList } from "#base/text";
import { namesIn } from "#reading/importer/season/plan";
import { readStored, storedChanges, wholeTexts } from "#reading/importer/season/private-details";
import { ignoreFile, mayPublish, membersOnlyFolder } from "#reading/publishing/audience";
import { recordFile } from "#reading/season/private-record";
import { localFiles } from "../local-files";
import { projectRootOf, type SeasonFolder } from "../read/read-season-folder";
import { isInSessions } from "../read/season-layout";
import { ignoreMembersOnly, prepareRepository, repositoryOf } from "./ignore-rule";
import { hideLinkedFiles } from "./linked-files";
import { hidePrivateFiles, returnMinutes } from "./whole-files";
import { workflowPath } from "./workflow";
import { editFiles } from "./write-files";

export interface PublishedFolder extends SeasonFolder {
  /** The names of the sessions whose minutes the website took from members-only. */
  readonly publishedMinutes?: readonly string[] | undefined;
}

/**
 * Moves these seasons' private material out of Git, and their published minutes into it. Returns a message for each
 * move, and for whatever is still exposed. Skips a project with no sign of Git, and a season with `unsaved` files.
 */
export async function keepOutOfGit(
  seasons: readonly PublishedFolder[],
  unsaved: readonly string[] = [],
): Promise<string[]> {
  const messages: (string | undefined)[] = [];
  for (const season of seasons) {
    const { folder } = season;
    const project = projectRootOf(folder);
    if (repositoryOf(project) === undefined && !existsSync(join(project, workflowPath))) continue;
    if (!unsaved.some((file) => resolve(dirname(file)) === resolve(folder)))
      messages.push(...(await sortFiles(season)));
    if (existsSync(join(folder, membersOnlyFolder))) prepareRepository(folder);
    messages.push(await ignorePapers(project));
  }
  return [...new Set(messages.flatMap((message) => message || []))];
}

async function sortFiles(stored: PublishedFolder): Promise<readonly string[]> {
  const { folder, season, publishedMinutes = [] } = stored;
  for (const name of publishedMinutes) returnMinutes(folder, name, mayPublish(season, "names"));
  const files = hidePrivateFiles(stored);
  const hidden = [...files.hidden, ...(await hideLinkedFiles(folder))];
  return [
    publishedMinutes.length > 0 &&
      `The published minutes are now in ${joinList(publishedMinutes)}. Commit them, so that every clone publishes them.`,
    hidden.length > 0 &&
      `Moved to ${membersOnlyFolder}, which Git ignores: ${joinList(hidden)}. Any earlier commit still has them.`,
    ...files.exposed.map(
      (name) => `${name} is private, but stays in Git while a public session names it. Remove that “remarks” field.`,
    ),
    await moveDetails(stored),
  ].flatMap((message) => (message ? `${folder}: ${message}` : []));
}

async function moveDetails({ folder, season }: SeasonFolder): Promise<string> {
  const stored = await readStored(localFiles, folder, namesIn(season));
  const { texts, notice } = storedChanges(stored, wholeTexts(stored));
  // Without a notice, only the record changes, or the calls return to a season that now publishes them.
  const changes = [...texts].filter(
    ([name]) => notice || mayPublish(season, "call-links") || name.endsWith(recordFile),
  );
  editFiles(changes.map(([name, after]) => ({ path: join(folder, name), before: stored.get(name), after })));
  return notice;
}

async function ignorePapers(project: string): Promise<string | undefined> {
  const papers = `papers/${membersOnlyFolder}`;
  if (!existsSync(join(project, papers))) return undefined;
  ignoreMembersOnly(join(project, papers));
  if (!(await isTracked(project, `:(icase)${papers}/*.pdf`))) return undefined;
  return `Git already tracks the PDFs in ${papers}. To stop that, run “git rm --cached ${papers}/*.pdf”.`;
}

/** Rejects if Git tracks a file in a season's members-only folder, other than the rule that 0.14 committed there. */
export async function refuseTrackedText(seasons: readonly string[]): Promise<void> {
  for (const folder of new Set([...seasons, ...seasons.filter(isInSessions).map((each) => join(each, ".."))])) {
    if (!(await isTracked(folder, `${membersOnlyFolder}/*`, `:(exclude)${ignoreFile.name}`))) continue;
    const path = join(folder, membersOnlyFolder);
    ignoreMembersOnly(path);
    throw new Error(
      `Git tracks private files in ${path}. Run “git rm -r --cached ${/\s/.test(path) ? `"${path}"` : path}”, which ` +
        "keeps them on this computer, and publish again. If a commit already has them, do not push it.",
    );
  }
}

async function isTracked(folder: string, ...patterns: readonly string[]): Promise<boolean> {
  // On a Mac without the developer tools, running Git raises a prompt to install them.
  if (repositoryOf(folder) === undefined) return false;
  // The folder may be untrusted, and its configuration can name programs for watching files and for fetching.
  const options = ["-c", "core.fsmonitor=false", "-C", folder];
  const env = { ...process.env, GIT_ALLOW_PROTOCOL: "none" };
  return promisify(execFile)("git", [...options, "ls-files", "--cached", "--", ...patterns], { env }).then(
    ({ stdout }) => stdout !== "",
    () => false,
  );
}
