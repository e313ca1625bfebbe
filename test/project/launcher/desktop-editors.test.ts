import { expect, it } from "vitest";
import { findEditor, launchCommand } from "../../../scripts/launcher/desktop-editors";

const mac = { PATH: "/usr/bin:/bin", HOME: "/people/Ann Lee" };
const windows = {
  PATH: "C:\\Windows;D:\\tools",
  LOCALAPPDATA: "C:\\Ann Lee\\Local",
  ProgramFiles: "C:\\Program Files",
};

it.each([
  ["darwin", mac, "/Applications/Visual Studio Code.app/Contents/Resources/app/bin/code"],
  ["darwin", mac, "/Applications/Visual Studio Code - Insiders.app/Contents/Resources/app/bin/code"],
  ["darwin", mac, "/Applications/VSCodium.app/Contents/Resources/app/bin/codium"],
  ["darwin", mac, "/people/Ann Lee/Applications/Cursor.app/Contents/Resources/app/bin/cursor"],
  ["win32", windows, "C:\\Ann Lee\\Local\\Programs\\Microsoft VS Code\\bin\\code.cmd"],
  ["win32", windows, "C:\\Program Files\\VSCodium\\bin\\codium.cmd"],
  ["win32", windows, "D:\\tools\\cursor.cmd"],
  ["linux", { PATH: "/usr/bin" }, "/snap/bin/code-insiders"],
  ["linux", { PATH: "/usr/bin" }, "/var/lib/flatpak/exports/bin/com.visualstudio.code"],
  ["darwin", mac, "/people/Ann Lee/Downloads/Visual Studio Code.app/Contents/Resources/app/bin/code"],
] as const)("finds the only editor on %s (%#)", (platform, env, launcher) => {
  expect(findEditor({ platform, env, exists: (path) => path === launcher })).toBe(launcher);
});

it("prefers VS Code, and finds nothing where nothing is installed", () => {
  expect(findEditor({ platform: "darwin", env: mac, exists: () => true })).toBe("/usr/bin/code");
  expect(findEditor({ platform: "darwin", env: mac, exists: () => false })).toBeUndefined();
});

it("quotes the arguments of a batch file", () => {
  expect(launchCommand("C:\\a b\\code.cmd", ["C:\\Ann Lee"]).file).toBe('"C:\\a b\\code.cmd" "C:\\Ann Lee"');
});
