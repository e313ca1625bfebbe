// What an organiser sees when private text stops publishing, and what each answer does to the files.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type * as Publishing from "#programs/site/publishing";
import { installationIn } from "#test/support/installation";
import { Uri } from "#test/support/stand-in/basics";
import { world } from "#test/support/stand-in/vscode";
import { Machine } from "#test/support/stand-in/window";
import { season, session } from "../../site/club-folder";
import { folderWith } from "../../site/publishable";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
vi.mock("#programs/site/publishing", async (original) => {
  const publishing = await original<typeof Publishing>();
  const prepareSite = (request: Publishing.PublishRequest) =>
    publishing.prepareSite({ ...request, installation: installationIn(dirname(request.out)) });
  return { ...publishing, prepareSite };
});

const textsUnder = (folder: string): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((path) => statSync(join(folder, path)).isFile())
      .map((path) => [path.replaceAll("\\", "/"), readFileSync(join(folder, path), "utf8")]),
  );

/**
 * Opens a season on the real disk, where the publisher works, and copies it to the stand-in's before each refresh.
 * `answers` are given in turn to the prompts that offer them. Only the review of the site is accepted besides.
 */
async function openSeason(body: string, ...answers: string[]) {
  const root = folderWith({ "sessions/club/season.md": season(), "sessions/club/1-a.md": session(1, body) });
  const folder = join(root, "sessions/club");
  const machine = new Machine();
  onTestFinished(() => machine.close());
  const { path } = Uri.file(folder);
  const copy = (): void => {
    machine.disk.removeFolder(path);
    for (const [name, text] of Object.entries(textsUnder(folder)))
      machine.disk.put(`${path}/${name}`, text, "unnoticed");
  };
  copy();
  const services = await machine.open(Uri.file(root).path);
  const refresh = services.library.refresh.bind(services.library);
  vi.spyOn(services.library, "refresh").mockImplementation(() => (copy(), refresh()));
  const dialogs: { readonly title: string; readonly detail: string; readonly labels: readonly string[] }[] = [];
  world.answer = (labels, { kind, title = "", detail = "" }) => {
    if (kind === "error") expect.soft(title).toBe("");
    if (kind === "input") return "site";
    if (kind === "notification") return undefined;
    if (!labels.some((label) => /^(?:Make private|This |Only |SECRET|- SECRET)/.test(label)))
      return labels.find((label) => /^(?:Publish|Write)/.test(label));
    dialogs.push({ title, detail, labels: labels.filter(Boolean) });
    return answers.shift();
  };
  return {
    dialogs,
    run: (name: string) => services.run(`idsrg.${name}`, undefined),
    files: () => textsUnder(folder),
    ownBody: async () => (await services.library.session("club/s1"))!.session.body.trim(),
    wordsOnSite: (): readonly string[] =>
      [
        ...new Set(
          Object.entries(textsUnder(root)).flatMap(
            ([name, text]) => (name.startsWith("site/") && text.match(/SECRET|PLAIN\d/g)) || [],
          ),
        ),
      ].toSorted(),
  };
}

describe("the dialog that stops publishing", () => {
  it("moves only what it shows on Make private, and then publishes the rest", async () => {
    const body = "## Visit\n\nPLAIN1.\n\nDoor code: 4471, SECRET.\n\nPLAIN2.";
    const { run, dialogs, files, wordsOnSite, ownBody } = await openSeason(body, "Make private");
    await run("publishSeason");
    expect(dialogs).toMatchObject([{ detail: "1-a.md (1 doubt left)\n\nDoor code: 4471, SECRET." }]);
    expect(world.opened).toContainEqual(expect.stringMatching(/1-a\.md:14$/));
    expect(files()["1-a.md"]).toBe(session(1, "## Visit\n\nPLAIN1.\n\nPLAIN2."));
    expect([wordsOnSite(), await ownBody()]).toEqual([["PLAIN1", "PLAIN2"], body]);
  });

  it("answers one line on This is public, and asks about the next", async () => {
    const [desk, mobile] = ["PLAIN1 is at desk@club.example.", "Ring SECRET on +44 7700 900123."];
    const { run, dialogs, files, wordsOnSite } = await openSeason(`${desk}\n\n${mobile}`, "This is public");
    await run("publishSeason");
    expect(dialogs.map(({ detail }) => detail.split("\n").at(-1))).toEqual([desk, mobile]);
    expect([files()["1-a.md"], wordsOnSite()]).toEqual([session(1, `${desk} <!-- public -->\n\n${mobile}`), []]);
  });

  const marked = "PLAIN1. <!-- SECRET -->\n\n## Ours #private\n\nSECRET.\n\n## Next\n\nPLAIN2.";

  it("asks how much a comment and a tagged heading cover", async () => {
    const answers = ["Make private…", "Only the comment", "Make private…", "This section"];
    const { run, dialogs, wordsOnSite, ownBody } = await openSeason(marked, ...answers);
    await run("publishSeason");
    expect(dialogs[3]?.labels).toEqual(["This section", "Everything from here down"]);
    expect([wordsOnSite(), await ownBody()]).toEqual([["PLAIN1", "PLAIN2"], marked]);
  });

  it("moves the quoted line on Move All Private Text, and of a section only the call", async () => {
    const joining = "## Joining\n\nPLAIN1.\n\nSECRET https://zoom.us/j/5551234567\n\nPLAIN2.";
    const body = `Ring SECRET on +44 7700 900123 (confidential)\n\n${joining}`;
    const { run, dialogs, wordsOnSite } = await openSeason(body, "Move All Private Text");
    await run("publishSeason");
    expect([dialogs.length, wordsOnSite()]).toEqual([1, ["PLAIN1", "PLAIN2"]]);
    expect(world.generatedText()).toMatch(/1-a\.md:\n {2}SECRET https\S+\n$/);
  });

  it("only prepares the ignored folder when it is cancelled", async () => {
    const { run, dialogs, files, wordsOnSite } = await openSeason(marked);
    const expected = { ...files(), "members-only/.gitignore": "*\n" };
    await run("publishSeason");
    expect([dialogs.length, files(), wordsOnSite()]).toEqual([1, expected, []]);
  });
});

it("Move Private Text asks without publishing, and Make Text Public Again puts a passage back", async () => {
  const body = "PLAIN1.\n\n- SECRET #private\n- PLAIN2";
  const { run, files, ownBody, wordsOnSite } = await openSeason(body, "Make private", "- SECRET #private");
  await run("movePrivateText");
  expect([files()["1-a.md"], await ownBody(), wordsOnSite()]).toEqual([session(1, "PLAIN1.\n\n- PLAIN2"), body, []]);
  await run("makePublic");
  expect([files()["1-a.md"], await ownBody()]).toEqual([session(1, body), body]);
});
