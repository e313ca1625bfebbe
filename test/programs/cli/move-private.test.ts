// `site --move-private` takes a season's private text out of its files, and `site --undo-move` puts it back.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, it, vi } from "vitest";
import { session } from "../site/club-folder";
import { website } from "../site/website";
import { runCapturing } from "./run-capturing";

/** The answers of the person at the terminal. Without any, the command runs as a script. */
const typed = vi.hoisted((): string[] => []);
vi.mock("#programs/cli/prompt", () => ({
  isAttended: () => typed.length > 0,
  choose: async (_: string, options: readonly { label: string; text: string }[]) => {
    const answer = typed.shift()!;
    return options.find(({ label, text }) => `${label} ${text}`.includes(answer));
  },
}));
beforeEach(() => void typed.splice(0));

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

it("a script lists what it moves, and leaves the stop at a comment", async () => {
  const { run, source, doubts } = club();
  expect(await run("--move-private")).toEqual({
    code: 0,
    text: expect.stringMatching(/SECRET item[^]*unmarked text:\n {2}SECRET decision[^]*still stop[^]*1-a\.md:10: /),
  });
  expect(source()).toMatch(/PLAIN1\. <!-- SECRET aside -->\r\n\r\n- PLAIN2\r\n$/);
  expect((await doubts()).map(({ line }) => line + 1)).toEqual([10]);
});

it("asks a person how much a comment covers", async () => {
  const { run, publish } = club();
  typed.push("only the comment");
  await run("--move-private");
  expect((await publish()).words).toEqual(["PLAIN1", "PLAIN2"]);
});

it("puts back the passages of several moves, or the one that a person chooses", async () => {
  const { run, source } = club();
  await run("--move-private");
  typed.push("only the comment");
  await run("--move-private");
  typed.push("SECRET aside", "no more");
  await run("--undo-move");
  expect(source().match(/SECRET \w+/g)).toEqual(["SECRET aside"]);
  expect((await run("--undo-move")).code).toBe(0);
  expect(source()).toBe(session(1, body.replace(/\n\n## Minutes[^]*/, "")).replaceAll("\n", "\r\n"));
  expect(await run("--undo-move")).toEqual({ code: 2, text: expect.stringContaining("no move to undo") });
});

it("shows what it would move in a dry run, and moves nothing", async () => {
  const { run, source } = club();
  const before = source();
  expect([await run("--move-private", "--dry-run"), source()]).toEqual([
    { code: 0, text: expect.stringContaining("SECRET item") },
    before,
  ]);
});
