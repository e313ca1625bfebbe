// Makes Git ignore a members-only folder. Three rules do so, because each can be absent:
// - the folder's own .gitignore ignores itself, so no branch removes it, and it covers a repository made later;
// - the repository's info/exclude outlasts the folder, and the tracked .gitignore that 0.14 put in it;
// - a .gitignore beside the folder is committed, and covers a folder that is created by hand in a clone.
import { appendFileSync, existsSync, mkdirSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { ignoreFile, membersOnlyFolder } from "#reading/publishing/audience";
import { readTextSync } from "../files";

/** Returns an absolute path, and then the folders that contain it, innermost first. */
const withAncestors = (path: string): readonly string[] =>
  dirname(path) === path ? [path] : [path, ...withAncestors(dirname(path))];

/** Returns the top of the Git working tree that contains a path. */
export const repositoryOf = (path: string): string | undefined =>
  withAncestors(resolve(path)).find((folder) => existsSync(join(folder, ".git")));

/** In a linked working tree or a submodule, .git is a file that names the real folder. */
function gitFolderOf(repository: string): string {
  const path = join(repository, ".git");
  if (statSync(path).isDirectory()) return path;
  const own = resolve(repository, (readTextSync(path) ?? "").replace("gitdir:", "").trim());
  return resolve(own, readTextSync(join(own, "commondir"))?.trim() ?? "");
}

function addRule(file: string, rule: string): void {
  const rules = readTextSync(file) ?? "";
  if (rules.split(/\r?\n/).includes(rule)) return;
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, `${rules === "" || rules.endsWith("\n") ? "" : "\n"}${rule}\n`, { flush: true });
}

/** Excludes the members-only folder of `parent` on every branch. The rule covers all seasons, to survive a rename. */
export function excludeMembersOnly(parent: string): void {
  const repository = repositoryOf(parent);
  if (repository === undefined) return;
  const gitFolder = gitFolderOf(repository);
  // A copied working tree or submodule may name a folder that has gone, or one that is not Git's.
  if (!existsSync(join(gitFolder, "HEAD"))) return;
  const route = ["", ...relative(repository, join(parent, membersOnlyFolder)).split(sep)].map((name, at, names) =>
    names[at - 1] === "sessions" && at === names.length - 2 ? "*" : name.replace(/[*?[\\]/g, "\\$&"),
  );
  addRule(join(gitFolder, "info/exclude"), route.join("/"));
}

/** Adds the rules outside the folder. One of them is a change to commit, so mere reading must not call this. */
export function prepareRepository(parent: string): void {
  excludeMembersOnly(parent);
  if (repositoryOf(parent) !== undefined) addRule(join(parent, ".gitignore"), `/${membersOnlyFolder}`);
}

/** Creates the members-only folder that `path` is or lies in, with its rules. Does nothing for any other path. */
export function ignoreMembersOnly(path: string): void {
  // A whole project may lie in a folder that happens to have this name.
  const isProject = (folder: string): boolean => basename(folder) === "sessions" || existsSync(join(folder, ".git"));
  const folder = withAncestors(resolve(path)).find((each) => basename(each) === membersOnlyFolder || isProject(each));
  if (folder === undefined || basename(folder) !== membersOnlyFolder) return;
  const parent = dirname(folder);
  const own = join(parent, ignoreFile.name);
  if (existsSync(folder)) excludeMembersOnly(parent);
  else prepareRepository(parent);
  if (!readTextSync(own)) addRule(own, ignoreFile.text.trim());
}
