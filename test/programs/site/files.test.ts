// Which files the publisher finds in a season's folders.
import { Dirent, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { listFilesUnder } from "#programs/site/files";

it("enters a nested folder that its listing calls a link, as Windows does a sync program's placeholder", async () => {
  const root = mkdtempSync(join(tmpdir(), "files-"));
  const note = join(root, "ada", "week-1", "raft.md");
  mkdirSync(join(note, ".."), { recursive: true });
  writeFileSync(note, "");
  const spies = [
    vi.spyOn(Dirent.prototype, "isSymbolicLink").mockReturnValue(true),
    vi.spyOn(Dirent.prototype, "isDirectory").mockReturnValue(false),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    rmSync(root, { recursive: true });
  });
  expect(await listFilesUnder(root)).toEqual([note]);
});
