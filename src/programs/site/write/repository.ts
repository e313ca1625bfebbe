// A public repository exposes whatever the website withholds. This module moves calls and extra columns into the
// ignored folders, and warns about what only a person can take out.
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { namesIn } from "#reading/importer/season/plan";
import { readStored, storedChanges, wholeTexts } from "#reading/importer/season/private-details";
import { mayPublish, membersOnlyFolder } from "#reading/publishing/audience";
import { localFiles } from "../local-files";
import { projectRootOf, type SeasonFolder } from "../read/read-season-folder";
import { ignoreMembersOnly, repositoryOf } from "./ignore-rule";
import { workflowPath } from "./workflow";
import { editFiles } from "./write-files";

/**
 * Keeps these seasons' calls, extra columns and members-only papers out of Git. Returns a message for each move, and
 * for whatever is still exposed. A project with no sign of Git is left alone, and so is a season with `unsaved` files.
 */
export async function keepOutOfGit(
  seasons: readonly SeasonFolder[],
  unsaved: readonly string[] = [],
): Promise<string[]> {
  const messages: (string | undefined)[] = [];
  for (const season of seasons) {
    const { folder } = season;
    const project = projectRootOf(folder);
    if (repositoryOf(project) === undefined && !existsSync(join(project, workflowPath))) continue;
    const isSaved = !unsaved.some((file) => resolve(dirname(file)) === resolve(folder));
    if (existsSync(join(folder, membersOnlyFolder))) ignoreMembersOnly(join(folder, membersOnlyFolder));
    messages.push(isSaved ? await moveDetails(season) : undefined, await ignorePapers(project));
  }
  return [...new Set(messages.flatMap((message) => message || []))];
}

async function moveDetails({ folder, season }: SeasonFolder): Promise<string> {
  const stored = await readStored(localFiles, folder, namesIn(season));
  const { texts, notice } = storedChanges(stored, wholeTexts(stored));
  // Without a notice, the only change worth making returns the calls of a season that now publishes them.
  if (notice === "" && !mayPublish(season, "call-links")) return "";
  editFiles([...texts].map(([name, after]) => ({ path: join(folder, name), before: stored.get(name), after })));
  return notice && `${folder}: ${notice}`;
}

async function ignorePapers(project: string): Promise<string | undefined> {
  const papers = `papers/${membersOnlyFolder}`;
  if (!existsSync(join(project, papers))) return undefined;
  ignoreMembersOnly(join(project, papers));
  if (!(await isTracked(project, `:(icase)${papers}/*.pdf`))) return undefined;
  return `Git already tracks the PDFs in ${papers}. To stop that, run “git rm --cached ${papers}/*.pdf”.`;
}

async function isTracked(project: string, pattern: string): Promise<boolean> {
  // On a Mac without the developer tools, running Git raises a prompt to install them.
  if (repositoryOf(project) === undefined) return false;
  // The folder may be untrusted, and its configuration can name programs for watching files and for fetching.
  const options = ["-c", "core.fsmonitor=false", "-C", project];
  const env = { ...process.env, GIT_ALLOW_PROTOCOL: "none" };
  return promisify(execFile)("git", [...options, "ls-files", "--cached", "--", pattern], { env }).then(
    ({ stdout }) => stdout !== "",
    () => false,
  );
}
