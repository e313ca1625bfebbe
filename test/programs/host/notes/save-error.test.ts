// When a note cannot be saved, the message names the file, gives the reason and says what to do.
import { describe, expect, it } from "vitest";
import { describeSaveError } from "#base/save-error";

const failure = (message: string, code?: string): Error =>
  Object.assign(new Error(message), code === undefined ? {} : { code });

describe("describeSaveError", () => {
  it.each([
    [failure("ENOSPC: no space left on device, write"), "no disk space left"],
    [
      failure("Unable to write file (Unknown (FileSystemError): Error: EDQUOT: disk quota exceeded)"),
      "no disk space left",
    ],
    [failure("EACCES: permission denied", "NoPermissions"), "read-only"],
    [failure("EROFS: read-only file system, open"), "read-only"],
    [failure("EPERM: operation not permitted"), "read-only"],
    [failure("ENOTDIR: not a directory", "FileNotADirectory"), "blocked by another file or folder"],
    [failure("gone", "Unavailable"), "not available"],
    [failure("The open file could not be saved."), "The open file could not be saved"],
    ["a bare string", "a bare string"],
  ])("gives the file, the reason and a remedy for %s", (error, reason) => {
    const sentence = describeSaveError(error, "notes/summer-2021/4-time.md", "note");
    expect(sentence).toContain(reason);
    expect(sentence).toContain("notes/summer-2021/4-time.md");
    expect(sentence).toMatch(/^Could not save the note.*\.$/);
    expect(sentence).toMatch(/save the note again|Save the note again|Try again/);
  });
});
