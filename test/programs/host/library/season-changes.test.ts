// The editor changes all of a season's files or none, whichever request fails.
import { afterEach, expect, it, vi } from "vitest";
import { applyChanges } from "#programs/host/library/session-file";
import { finishInterruptedIn } from "#programs/host/platform/editor-file";
import { lazy } from "#programs/host/platform/lazy";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { world } from "#test/support/stand-in/vscode";
import { uriOf } from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const { disk } = lazy;
afterEach(() => void Object.assign(lazy, { disk }));

const season = "/club/sessions/spring";
const before = { "1-one.md": "Old one", "2-two.md": "Old two" };
const after = { "1-one.md": "New one", "2-two.md": "New two", "3-three.md": "New three" };
const changes = Object.entries(after).map(([name, text]) => ({ name, change: () => text }));
const visibleFiles = () =>
  Object.fromEntries(Object.entries(world.disk.allTextsUnder(season)).filter(([name]) => !name.startsWith(".")));

it.each([
  ["once, on a disk", false, disk],
  ["for good, on a disk", true, disk],
  ["once, in a browser", false, undefined],
  ["for good, in a browser", true, undefined],
])("a change to three files is whole or absent if a request fails %s", async (_, isLasting, kind) => {
  Object.assign(lazy, { disk: kind });
  for (let at = 0; ; at++) {
    world.disk = new MemoryDisk();
    for (const [name, text] of Object.entries(before)) world.disk.put(`${season}/${name}`, text);
    let count = 0;
    world.disk.beforeRequest = () => {
      if (count++ === at || (isLasting && count > at)) throw new Error("EIO");
    };
    const isSaved = await applyChanges(uriOf(season), changes).then(
      () => true,
      () => false,
    );
    world.disk.beforeRequest = () => {};
    if (count <= at) return expect([isSaved, at > 20]).toEqual([true, true]);
    world.disk.advanceClock(600_000);
    await finishInterruptedIn(uriOf(season));
    expect(isSaved ? [after] : [before, after], `request ${at}`).toContainEqual(visibleFiles());
    await applyChanges(uriOf(season), changes);
    expect(visibleFiles(), `request ${at}`).toEqual(after);
  }
});
