// The MCP server's guides, read from an installation's folder.
import { mkdtempSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { SessionLibrary } from "#programs/cli/mcp/sessions";
import { readLink } from "#programs/wire/link-text";

it("reads the guides although macOS has left a .DS_Store among the seasons", () => {
  const folder = mkdtempSync(join(tmpdir(), "guides-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "spring"));
  writeFileSync(join(folder, ".DS_Store"), "");
  writeFileSync(join(folder, "spring/season.md"), "---\nid: spring\ntitle: Spring\n---\n");
  writeFileSync(join(folder, "spring/1-clocks.md"), "---\nid: clocks\nnumber: 1\ntitle: Clocks\n---\n");
  expect(new SessionLibrary(folder).read("spring/clocks", undefined)).toContain("Clocks");
});

it("finds a note on a section of the paper, and reads it at the address that it gave", async () => {
  const folder = mkdtempSync(join(tmpdir(), "guides-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "spring"));
  writeFileSync(join(folder, "spring/season.md"), "---\nid: spring\ntitle: Spring\n---\n");
  const plan = '[{ read: "§2.1 Tides", text: "A *slack buoy* marks [the turn](https://example.org/x)." }]';
  const reading = `{ id: r, role: primary, kind: paper, title: Boats, authors: [], plan: ${plan} }`;
  writeFileSync(
    join(folder, "spring/1-boats.md"),
    `---\nid: boats\nnumber: 1\ntitle: Boats\nreadings: [${reading}]\n---\n`,
  );
  const library = new SessionLibrary(folder);
  const [, part] = /^session spring\/boats, part (\S+): §2\.1, Tides/.exec(library.find("slack buoy")) ?? [];
  const text = library.read("spring/boats", part ?? "nothing");
  expect(text).toContain("A slack buoy marks the turn.");
  expect(await readLink("session", text.replace(/.*\?/s, ""))).toMatchObject({ id: "boats", at: part });
});
