import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { installBuild } from "../../../scripts/launcher/install-build";
import { temporaryFolder } from "#test/editor/paths";

function setUp() {
  const folder = temporaryFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const editor = { installs: 0, listed: "", isLocked: false };
  const run = ([flag]: readonly string[]): string => {
    if (flag === "--list-extensions") return editor.listed;
    if (editor.isLocked) throw new Error("Please restart VS Code before reinstalling.");
    editor.installs++;
    return (editor.listed = "other.thing@1.0.0\r\nidsrg.reading-group@0.10.0\r\n");
  };
  const start = (build: string): string => {
    writeFileSync(join(folder, "a.vsix"), build);
    return installBuild({ command: "code", run }, join(folder, "a.vsix"), join(folder, "data"));
  };
  return { editor, start };
}

it("skips an identical build unless it was uninstalled, and asks for a reload after a changed one", () => {
  const { editor, start } = setUp();
  expect(start("one")).toContain("is installed");
  expect([start("one"), editor.installs]).toEqual(["IDSRG Reader is up to date.", 1]);
  expect(start("two")).toContain("Reload Window");
  editor.listed = "";
  start("two");
  expect(editor.installs).toBe(3);
});

it("stays with an editor that cannot replace the running extension, and tries again next time", () => {
  const { editor, start } = setUp();
  start("one");
  editor.isLocked = true;
  expect(start("two")).toContain("Close every window");
  editor.isLocked = false;
  expect(start("two")).toContain("is updated");
  Object.assign(editor, { isLocked: true, listed: "" });
  expect(() => start("two")).toThrow("restart");
});
