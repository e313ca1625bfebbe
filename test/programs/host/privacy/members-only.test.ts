// The editor offers to restore a members-only folder, from its own versions as well as the terminal's.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import * as vscode from "vscode";
import type { SessionLibrary } from "#programs/host/library/library";
import { watchMembersOnly } from "#programs/host/library/members-only";
import type { PersonalStore } from "#programs/host/library/personal-store";
import { VersionStore } from "#programs/host/notes/versions/version-store";
import { nextVersion } from "#reading/notes/versions";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("restores the newest version that either program has kept, once the organiser agrees", async () => {
  const root = mkdtempSync(join(tmpdir(), "idsrg-versions-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, "Zoë’s club (2)/sessions/spring");
  const file = join(folder, "members-only/minutes/1-a.md");
  mkdirSync(join(file, ".."), { recursive: true });
  writeFileSync(file, "Old");
  const store = { storage: vscode.Uri.file(root), placesOf: (uri: vscode.Uri) => [uri] } as unknown as PersonalStore;
  const read = new vscode.EventEmitter<unknown>();
  const library = { onDidRead: read.event, refresh: vi.fn() } as unknown as SessionLibrary;
  const load = (): void =>
    read.fire([{ origin: "workspace", name: "spring", folder: String(vscode.Uri.file(folder)) }]);
  watchMembersOnly(library, store);
  load();
  const versions = new VersionStore(store, library.log).folderOf(vscode.Uri.file(file)).fsPath;
  await expect.poll(() => existsSync(versions), { timeout: 60_000 }).toBe(true);
  writeFileSync(join(versions, nextVersion([], "New", Date.now() + 1, ".md")!.name), gzipSync("New"));

  rmSync(join(folder, "members-only"), { recursive: true });
  const offer = vi.spyOn(vscode.window, "showWarningMessage").mockResolvedValue("Restore" as never);
  load();
  await expect.poll(() => existsSync(file), { timeout: 60_000 }).toBe(true);
  expect([offer.mock.calls.length, readFileSync(file, "utf8")]).toEqual([1, "New"]);
});
