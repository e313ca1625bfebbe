// Test files share their loaded modules, so a module would stay bound to the mocks of the first file that imported it.
// A file that mocks a module therefore gets fresh modules, and leaves none behind.
import { readFileSync } from "node:fs";
import { afterAll, expect, vi } from "vitest";

if (readFileSync(expect.getState().testPath ?? "", "utf8").includes("vi.mock(")) {
  vi.resetModules();
  afterAll(() => void vi.resetModules());
}
