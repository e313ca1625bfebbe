// What the publisher makes of the folders around it.
import { execFile } from "node:child_process";
import { mkdirSync, rmSync, statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { readFolders } from "#programs/site/read/read-sources";
import { checkOutputFolder, writeOutputFolder } from "#programs/site/write/output-folder";
import { keepOutOfGit } from "#programs/site/write/repository";
import { siteProject } from "#test/support/site-project";

vi.mock("node:child_process", () => ({
  execFile: vi.fn((_file, _args, done: (error: Error) => void) => done(new Error("Git is not installed."))),
}));

function project() {
  const created = siteProject();
  onTestFinished(() => rmSync(created.root, { recursive: true }));
  return created;
}

it("takes a folder for empty if it holds only the system's hidden files", async () => {
  const { out, write } = project();
  for (const name of [".DS_Store", "Thumbs.db", "desktop.ini", ...(process.platform === "win32" ? [] : ["Icon\r"])])
    write(`site/${name}`, "");
  await checkOutputFolder(out);
  write("site/.htaccess", "");
  await expect(checkOutputFolder(out)).rejects.toThrow(/is not empty.*“\.htaccess”/);
});

it("rewrites only the files that have changed", async () => {
  const { out } = project();
  const write = (text: string) => writeOutputFolder(out, new Map(Object.entries({ same: "a", changed: text })), []);
  await write("a");
  for (const name of ["same", "changed"]) utimesSync(join(out, name), 0, 0);
  await write("b");
  expect(["same", "changed"].map((name) => statSync(join(out, name)).mtimeMs > 0)).toEqual([false, true]);
});

it("runs Git only in a repository", async () => {
  const { root, season, write } = project();
  write("papers/members-only/tides.pdf", "");
  await keepOutOfGit(await readFolders([season]));
  expect(execFile).not.toHaveBeenCalled();
  mkdirSync(join(root, ".git"));
  await keepOutOfGit(await readFolders([season]));
  expect(execFile).toHaveBeenCalled();
});
