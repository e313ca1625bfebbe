// The MCP server's guides, read from an installation's folder.
import { mkdtempSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { SessionLibrary } from "../../../src/cli/mcp/sessions";

it("reads the guides although macOS has left a .DS_Store among the seasons", () => {
  const folder = mkdtempSync(join(tmpdir(), "guides-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "spring"));
  writeFileSync(join(folder, ".DS_Store"), "");
  writeFileSync(join(folder, "spring/season.md"), "---\nid: spring\ntitle: Spring\n---\n");
  writeFileSync(join(folder, "spring/1-clocks.md"), "---\nid: clocks\nnumber: 1\ntitle: Clocks\n---\n");
  expect(new SessionLibrary(folder).read("spring/clocks", undefined)).toContain("Clocks");
});
