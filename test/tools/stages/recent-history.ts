// Reads from Git what an ordinary run needs to choose its sample. A shallow clone gives less, and an archive nothing.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

export const RECENT_COMMITS = 50;

/** Returns the lines that Git prints, or undefined if it is missing, fails, or would read an enclosing repository. */
function git(root: string, ...args: readonly string[]): readonly string[] | undefined {
  if (!existsSync(join(root, ".git"))) return undefined;
  const { status, stdout } = spawnSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: Infinity });
  return status === 0 ? stdout.split(/\r?\n/).filter(Boolean) : undefined;
}

/** Undefined without the whole history. */
export function commitCount(root: string): number | undefined {
  if (git(root, "rev-parse", "--is-shallow-repository")?.[0] !== "false") return undefined;
  const [count] = git(root, "rev-list", "--count", "HEAD") ?? [];
  return count === undefined ? undefined : Number(count);
}

function changesSince(root: string, commit: string): readonly string[] | undefined {
  const diff = (...args: readonly string[]) => git(root, "diff", "--name-only", commit, ...args);
  const sources = diff("--no-renames", "--", ":!test");
  // A test that has moved checks what it did before.
  const tests = diff("--find-renames=30%", "--diff-filter=r", "--", "test") ?? [];
  return sources && [...sources, ...tests, ...(git(root, "ls-files", "--others", "--exclude-standard") ?? [])];
}

/** Lists the files that have changed in the recent commits, or have yet to be committed. Undefined without Git. */
export function recentPaths(root: string): readonly string[] | undefined {
  // `git log` would report that the oldest commit of a shallow clone added every file.
  const base = git(root, "rev-list", "--first-parent", `--max-count=${RECENT_COMMITS + 1}`, "HEAD")?.at(-1);
  return base === undefined ? undefined : changesSince(root, base);
}

/** Lists the files in which the working tree differs from a commit, by default the last. */
export function editedPaths(root: string, commit?: string): readonly string[] {
  const paths = changesSince(root, commit ?? "HEAD");
  if (paths === undefined && commit !== undefined) throw new Error(`Git finds no commit called “${commit}”.`);
  return paths ?? [];
}
