// The cache of notes files, after a save that was killed.
import { expect, it, vi } from "vitest";
import { FileCache } from "#programs/host/platform/file-cache";
import { Uri } from "#test/support/stand-in/basics";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { world } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("a file that was half overwritten is read whole", async () => {
  const [old, content] = ["Second\nThird\n", "First\nSecond\nThird\n"];
  const header = [{ path: "a.md", id: "1", isInPlace: true, old: old.length, content: content.length }];
  const disk = new MemoryDisk();
  disk.put("/notes/a.md", content.slice(0, 8) + old.slice(8));
  disk.put("/notes/.idsrg-change-1-1/record", `${JSON.stringify(header)}\n${old}${content}`);
  Object.assign(world, { disk });
  const cache = new FileCache({ warn: () => {} });
  expect(await cache.read(Uri.file("/notes/a.md"))).toBe(content);
  cache.dispose();
});
