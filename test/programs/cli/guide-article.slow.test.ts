// `guide --article` and `guide --proofs` make something to pass on, so a guide goes out whole or not at all.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { clubFolder, season, session } from "../site/club-folder";
import { moveLosingNothing } from "../site/publishable";
import { runCapturing } from "./run-capturing";

const article = (folder: string) => runCapturing("guide", join(folder, "1-a.md"), "--article");

it.each([
  ["a tag", "## SECRET #private\n\nSECRET", "This is tagged as private."],
  ["a comment", "<!-- SECRET -->", "This has a comment"],
  ["a call", "## Call\n\nPasscode: SECRET42", "This looks like a call", 14],
  ["a public season's minutes", "## Minutes\n\nSECRET", "This looks like minutes"],
])("stops at %s with its file and line, and after the move prints the rest", async (_, text, reason, line = 12) => {
  const folder = clubFolder({ "1-a.md": session(1, `PLAIN\n\n${text}`) });
  const proofs = join(folder, "proofs");
  for (const stopped of [
    await article(folder),
    await runCapturing("guide", join(folder, "1-a.md"), "--proofs", proofs),
  ]) {
    expect(stopped).toEqual({ code: 2, text: expect.stringContaining(`1-a.md:${line}: ${reason}`) });
    expect([stopped.text.match(/SECRET|PLAIN/), existsSync(proofs)]).toEqual([null, false]);
  }
  await moveLosingNothing(folder);
  const printed = await article(folder);
  expect([printed.code, printed.text.match(/SECRET|PLAIN/g)]).toEqual([0, ["PLAIN"]]);
});

it("prints an internal season's minutes", async () => {
  const folder = clubFolder({
    "season.md": season("audience: internal"),
    "1-a.md": session(1, "## Minutes\n\nAgreed"),
  });
  expect(await article(folder)).toEqual({ code: 0, text: expect.stringContaining("Agreed") });
});

it("names no heading of another file", async () => {
  const body = "See [there](1-own.md#Our%20SECRET) and [here](handbook.md#secret).";
  expect((await article(clubFolder({ "1-a.md": session(1, body) }))).text).not.toMatch(/secret/i);
});
