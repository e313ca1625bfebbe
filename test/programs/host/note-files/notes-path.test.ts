// The notes folder setting may come from an untrusted workspace, so it must never escape the workspace folder.
import { describe, expect, it } from "vitest";
import { parseHomeFolder, parseNotesFolder, isNamedAfter } from "#programs/host/library/notes-path";

describe("parseNotesFolder", () => {
  it.each([
    ["notes", ["notes"]],
    ["docs/reading", ["docs", "reading"]],
    ["./docs//reading/", ["docs", "reading"]],
    ["a\\b", ["a", "b"]],
  ])("accepts the relative path %s", (setting, path) => expect(parseNotesFolder(setting)).toEqual(path));

  it.each([
    "",
    "  ",
    ".",
    "/etc",
    "\\\\server\\share",
    "..",
    "../up",
    "a/../../up",
    "C:\\notes",
    "a:b",
    7,
    null,
    undefined,
    ["notes"],
  ])("falls back to the default for %s", (setting) => expect(parseNotesFolder(setting)).toEqual(["notes"]));

  it("falls back to the default for a path that contains NUL", () =>
    expect(parseNotesFolder("a\0b")).toEqual(["notes"]));
});

it("an anchors file is named after a session with or without a member's name", () => {
  const names = ["1-logs", "1-logs.grace", "1-old-logs", "1-logs.a.b"].map((stem) => `${stem}.anchors.json`);
  expect(names.map((name) => isNamedAfter(name, "1-logs"))).toEqual([true, true, false, false]);
});

describe("the personal notes folder", () => {
  const env = { HOME: "/people/reader", USERPROFILE: "C:\\Users\\reader", OneDrive: "E:\\Drive" };
  it.each([
    ["", "linux", "/people/reader/IDSRG Notes"],
    [7, "win32", "C:\\Users\\reader/IDSRG Notes"],
    ["~/papers/", "darwin", "/people/reader/papers"],
    ["~\\papers", "win32", "C:\\Users\\reader\\papers"],
    ["papers", "linux", "/people/reader/papers"],
    ["/srv/papers", "linux", "/srv/papers"],
    ["D:\\papers", "win32", "D:\\papers"],
    ['"D:\\My papers\\"', "win32", "D:\\My papers"],
    ["%OneDrive%\\Notes", "win32", "E:\\Drive\\Notes"],
    ["${env:OneDrive}/Notes", "win32", "E:\\Drive/Notes"],
    ["${userHome}/Notes", "darwin", "/people/reader/Notes"],
    ["$HOME/Notes", "linux", "/people/reader/Notes"],
    ["/srv/100% done, 5% left/$x", "linux", "/srv/100% done, 5% left/$x"],
  ])("is found from %j on %s", (setting, platform, path) => {
    expect(parseHomeFolder(setting, { platform, env })).toEqual({ path });
  });

  it.each(["%Dropbox%", "${workspaceFolder}"])("is the default if %s has no value", (variable) => {
    expect(parseHomeFolder(`${variable}/Notes`, { platform: "linux", env })).toEqual({
      path: "/people/reader/IDSRG Notes",
      unknownVariable: variable,
    });
  });

  it("has no default without a home directory", () => {
    expect(parseHomeFolder("", { platform: "linux", env: {} }).path).toBeUndefined();
  });
});
