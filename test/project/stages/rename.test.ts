// On Windows, a virus scanner briefly locks the files that the build has just written.
import fs from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import { renameWithRetry } from "../../../scripts/build/rename.mjs";

function refusing(code: string, times: number) {
  const rename = vi.spyOn(fs, "renameSync").mockImplementation(() => {
    if (rename.mock.calls.length <= times) throw Object.assign(new Error(code), { code });
  });
  const wait = vi.spyOn(Atomics, "wait").mockReturnValue("timed-out");
  onTestFinished(() => [rename, wait].forEach((spy) => spy.mockRestore()));
  return rename;
}

it.each(["EPERM", "EACCES", "EBUSY"])("renames again after %s", (code) => {
  const rename = refusing(code, 2);
  renameWithRetry("draft", "built");
  expect(rename).toHaveBeenCalledTimes(3);
});

it.each([
  ["a lock that lasts", "EPERM", Infinity],
  ["any other error", "ENOTEMPTY", 1],
])("reports %s", (_, code, times) => {
  refusing(code, times);
  expect(() => renameWithRetry("draft", "built")).toThrow(code);
});
