// `guide --article`: a guide's text, made to be passed on.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { runCommandLine } from "../../../src/cli/command-line";

it("names no heading of another file", async () => {
  const root = mkdtempSync(join(tmpdir(), "guide-article-"));
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  onTestFinished(() => {
    log.mockRestore();
    rmSync(root, { recursive: true });
  });
  const folder = join(root, "sessions", "club");
  mkdirSync(folder, { recursive: true });
  const body = "See [there](1-own.md#Our%20SECRET) and [SECRET](handbook.md#secret).";
  writeFileSync(join(folder, "2-b.md"), `---\nid: s2\nnumber: 2\ntitle: Boats\nwhen: soon\n---\n\n${body}\n`);
  await runCommandLine(["guide", join(folder, "2-b.md"), "--article"]);
  expect(log.mock.calls.join()).toContain("there");
  expect(log.mock.calls.join()).not.toMatch(/secret/i);
});
