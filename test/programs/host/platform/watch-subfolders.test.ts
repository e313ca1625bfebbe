import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { watchSubfolders } from "#programs/host/node/watching/watch-subfolders";

it.runIf(process.platform === "linux")("reports an edit to remarks whose folder appeared with its parent", async () => {
  const sessions = mkdtempSync(join(tmpdir(), "sessions-"));
  const changed: string[] = [];
  const watcher = watchSubfolders(sessions, (path) => changed.push(path));
  onTestFinished(() => {
    watcher?.dispose();
    rmSync(sessions, { recursive: true });
  });
  const reported = (path: string) => vi.waitUntil(() => changed.includes(path), { timeout: 20_000 });
  mkdirSync(join(sessions, "ferry/remarks"), { recursive: true });
  await reported(join(sessions, "ferry"));
  const remarks = join(sessions, "ferry/remarks/ferry.md");
  writeFileSync(remarks, "Corrected");
  expect(await reported(remarks)).toBe(true);
});
