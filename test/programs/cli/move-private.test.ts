// `site --move-private` takes a season's private text out of its files, and `site --undo-move` puts it back.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { session } from "../site/club-folder";
import { website } from "../site/website";
import { runCapturing } from "./run-capturing";

const body = "PLAIN1. <!-- SECRET aside -->\n\n- SECRET item #private\n- PLAIN2\n\n## Minutes\n\nSECRET decision.";

function club() {
  const site = website(body, { "1-a.md": session(1, body).replaceAll("\n", "\r\n") });
  const file = join(site.folder, "1-a.md");
  const run = (...options: string[]) => runCapturing("site", site.folder, ...options);
  return { ...site, file, run, source: () => readFileSync(file, "utf8") };
}

it("stops with each file and line, and names the option that moves them", async () => {
  const { run, out } = club();
  const { code, text } = await run("--out", out);
  expect([code, existsSync(out), text.match(/1-a\.md:\d+|SECRET|--move-private/g)]).toEqual([
    2,
    false,
    ["1-a.md:10", "1-a.md:12", "1-a.md:15", "--move-private"],
  ]);
});

it("lists what it moves, after which the rest is published and nothing is left to move", async () => {
  const { run, source, publish } = club();
  expect(await run("--move-private")).toEqual({ code: 0, text: expect.stringMatching(/SECRET aside[^]*SECRET item/) });
  expect(source()).toMatch(/PLAIN1\. ?\r\n\r\n- PLAIN2\r\n$/);
  expect((await publish()).words).toEqual(["PLAIN1", "PLAIN2"]);
  expect((await run("--move-private")).text).toContain("has nothing that can be moved");
});

it("undoes a move byte for byte, and only once", async () => {
  const { run, source, folder } = club();
  const before = source();
  await run("--move-private");
  expect([(await run("--undo-move")).code, source()]).toEqual([0, before]);
  expect(["1-a.md", "minutes/1-a.md"].filter((name) => existsSync(join(folder, "members-only", name)))).toEqual([]);
  expect(await run("--undo-move")).toEqual({ code: 2, text: expect.stringContaining("no move to undo") });
});

it.each(["1-a.md", "members-only/1-a.md"])("undoes nothing once %s has been edited", async (name) => {
  const { run, source, folder } = club();
  await run("--move-private");
  appendFileSync(join(folder, name), "Later.\n");
  const texts = () => [source(), readFileSync(join(folder, "members-only/1-a.md"), "utf8")];
  const before = texts();
  expect([(await run("--undo-move")).code, texts()]).toEqual([2, before]);
});

it("moves nothing in a dry run", async () => {
  const { run, source } = club();
  const before = source();
  expect([(await run("--move-private", "--dry-run")).code, source()]).toEqual([2, before]);
});
