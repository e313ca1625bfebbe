// The organiser's copy of a reading reaches the group's folder only under the season's opt-in, and with their consent.
import { expect, it, onTestFinished, vi } from "vitest";
import { offerCopies } from "#programs/host/commands/authoring/attach-copies";
import { originalKey } from "#reading/articles/marks";
import { fake } from "#test/support/stand-in/fake";
import { Uri, window, workspace, world } from "#test/support/stand-in/vscode";
import { openClub } from "../fixtures/club";
import { openSession } from "#test/support/stand-in/window";

const keepOutOfGit = vi.hoisted(() => vi.fn(async (): Promise<readonly string[]> => []));
const write = vi.hoisted(() => vi.fn(async () => ""));
vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
vi.mock("#programs/site/publishing", () => ({
  prepareSite: async () => ({
    published: [],
    withheld: [],
    warnings: [],
    seasons: [],
    unseen: [],
    leaving: [],
    write,
  }),
  keepOutOfGit,
  objectionToPages: async () => undefined,
  workflowPath: "site.yml",
}));

const tickAllButOtherSeasons: typeof window.showQuickPick = async (items) => {
  const web = (await items).filter((item) => typeof item !== "string" && item.label === "Web");
  return web.length > 0 ? web : [...(await items)];
};

async function openSeason(fields: string, isAccepted: boolean, audience = "public", files = {}) {
  const readings = [
    ["post", "article", "A post"],
    ["proof", "paper", "A proof"],
    ["locks", "paper", "Chapter 6"],
  ].map(([id, kind, title]) => `  - { id: ${id}, role: primary, kind: ${kind}, title: ${title}, authors: [] }\n`);
  const { services, filesWith } = await openClub({
    user: ({ kind }) => (kind === "progress" ? "Wait" : undefined),
    files: {
      ...files,
      "/club/sessions/web/season.md": `---\nid: web\ntitle: Web\naudience: ${audience}\n${fields}\n---\n`,
      "/club/sessions/web/1.md": `---\nid: w1\nnumber: 1\ntitle: Posts\nreadings:\n${readings.join("")}---\n`,
    },
  });
  const entry = (await services.library.session("web/w1"))!;
  for (const id of ["post", "proof"])
    await services.paperFiles.storeDownload(entry, id, new TextEncoder().encode("%PDF-1.4 downloaded"));
  const pick = vi
    .spyOn(window, "showQuickPick")
    .mockImplementation(async (items) => (isAccepted ? [...(await items)] : []));
  onTestFinished(() => pick.mockRestore());
  const publish = async (isUpdate: boolean): Promise<number> => {
    await services.library.refresh();
    const occasion = { isUpdate, isInternal: audience === "internal" };
    await (await offerCopies(services, await services.library.catalogue(), occasion))?.attach();
    return pick.mock.calls.length;
  };
  return { services, publish, filesWith, pick, entry, paperFiles: services.paperFiles };
}

it("attaches the chosen article, once, and offers a public site no downloaded paper", async () => {
  const { publish, filesWith } = await openSeason("publish: [pdfs]", true);
  expect([await publish(false), await publish(false)]).toEqual([1, 1]);
  expect(filesWith("downloaded")).toEqual(["papers/a-post.pdf"]);
  expect(filesWith('file: "../../papers/a-post.pdf"')).toEqual(["sessions/web/1.md"]);
});

it("offers nothing without the opt-in", async () => {
  expect(await (await openSeason("", true)).publish(false)).toBe(0);
});

it("offers a declined article again when publishing, but not when updating", async () => {
  const { publish, filesWith } = await openSeason("publish: [pdfs]", false);
  expect([await publish(true), await publish(true), await publish(false)]).toEqual([1, 1, 2]);
  expect(filesWith("downloaded")).toEqual([]);
});

it("selects no article for the organiser", async () => {
  const { publish, pick } = await openSeason("publish: [pdfs]", false);
  await publish(false);
  expect(pick.mock.calls[0]).toContainEqual([expect.not.objectContaining({ picked: true })]);
});

it("does not offer a public site a saved article that came back as the organiser's own PDF, perhaps annotated", async () => {
  const { publish, entry, paperFiles } = await openSeason("publish: [pdfs]", true);
  const bytes = new TextEncoder().encode(`%PDF-1.4 /${originalKey} my remarks`);
  await paperFiles.attach(entry, "post", await paperFiles.storeCopy([{ name: "post.pdf", bytes }]));
  expect(await publish(false)).toBe(0);
});

const ownFile = Uri.file("/elsewhere/Private/scribbled.pdf");
const writeOwnFile = (text: string) => workspace.fs.writeFile(ownFile, new TextEncoder().encode(text));

async function withOwnFile(reading: string, audience = "internal") {
  const club = await openSeason("publish: [pdfs]", true, audience);
  await writeOwnFile("%PDF-1.4 in my hand");
  await club.paperFiles.attach(club.entry, reading, ownFile);
  const offered = async (): Promise<unknown> => club.publish(false).then(() => club.pick.mock.calls[0]?.at(0));
  return { ...club, offered };
}

it("offers an internal site the organiser's own PDF with a warning, and shares neither its name nor its folder", async () => {
  const { offered, filesWith } = await withOwnFile("proof");
  expect(await offered()).toMatchObject([
    { label: "A post" },
    { label: "A proof", detail: expect.stringMatching(/highlights and comments .*Private.scribbled\.pdf$/) },
  ]);
  expect(filesWith("in my hand")).toEqual(["papers/members-only/a-proof.pdf"]);
  expect(filesWith("*\n")).toContain("papers/members-only/.gitignore");
  expect(filesWith('kind: paper, title: A proof, authors: [], file: "../../papers/members-only/a-proof.pdf"')).toEqual([
    "sessions/web/1.md",
  ]);
  expect(filesWith("scribbled")).toEqual([]);
});

it("offers a public site none of the organiser's own PDFs", async () =>
  expect(await (await withOwnFile("proof", "public")).offered()).toMatchObject([{ label: "A post" }]));

it("does not offer the book that a chapter is read in", async () =>
  expect(await (await withOwnFile("locks")).offered()).toMatchObject([{ label: "A post" }, { label: "A proof" }]));

it("does not offer a file that has been overwritten since it was chosen", async () => {
  const { offered } = await withOwnFile("proof");
  await writeOwnFile("%PDF-1.4 my bank statement");
  expect(await offered()).toMatchObject([{ label: "A post" }]);
});

it.each([String(ownFile), `../../..${ownFile.path}`])(
  "does not offer whatever the organiser keeps at %s, which another member linked",
  async (proof) => {
    const { publish, pick, entry, paperFiles } = await openSeason("publish: [pdfs]", true, "internal", {
      "/club/notes/web/papers.json": JSON.stringify({ version: 1, papers: { proof } }),
    });
    await writeOwnFile("%PDF-1.4 my bank statement");
    expect(await paperFiles.existing(entry, "proof")).toMatchObject({ path: ownFile.path });
    await publish(false);
    expect(pick.mock.calls[0]?.at(0)).toMatchObject([{ label: "A post" }]);
  },
);

it.each([
  ["internal", undefined, []],
  ["public", "Write the Website", ["papers/a-post.pdf"]],
  ["internal", "Write the Website", ["papers/a-post.pdf", "papers/members-only/a-proof.pdf"]],
])("with the audience %s and the answer %s to the review, the group has %j", async (audience, answer, shared) => {
  const { services, filesWith, pick } = await openSeason("publish: [pdfs]", true, audience);
  const input = vi.spyOn(window, "showInputBox").mockResolvedValue(fake("site"));
  const review = vi
    .spyOn(window, "showInformationMessage")
    .mockResolvedValue(undefined)
    .mockResolvedValueOnce(fake(answer));
  onTestFinished(() => [input, review].forEach((spy) => spy.mockRestore()));
  pick.mockImplementation(tickAllButOtherSeasons);
  await services.run("idsrg.publishSeason", undefined);
  expect(review).toHaveBeenCalled();
  expect(filesWith("downloaded")).toEqual(shared);
  expect(filesWith("a-post.pdf")).toHaveLength(Math.sign(shared.length));
});

it("says what Git would expose once the copies have been attached", async () => {
  const { services, filesWith, pick } = await openSeason("publish: [pdfs]", true, "internal");
  keepOutOfGit.mockImplementation(async () => filesWith("downloaded"));
  const input = vi.spyOn(window, "showInputBox").mockResolvedValue(fake("site"));
  const warn = vi.spyOn(window, "showWarningMessage").mockResolvedValue(undefined);
  const review = vi
    .spyOn(window, "showInformationMessage")
    .mockResolvedValue(undefined)
    .mockResolvedValueOnce(fake("Write the Website"));
  onTestFinished(() => [input, warn, review].forEach((spy) => spy.mockRestore()));
  onTestFinished(() => void keepOutOfGit.mockReset());
  pick.mockImplementation(tickAllButOtherSeasons);
  await services.run("idsrg.publishSeason", undefined);
  await vi.waitFor(() => expect(warn.mock.calls).toEqual([["papers/a-post.pdf papers/members-only/a-proof.pdf"]]));
});

it("reports a write that fails after Cancel came too late to stop it", async () => {
  const { services } = await openSeason("", false);
  const token = { isCancellationRequested: false };
  const progress = vi.spyOn(window, "withProgress").mockImplementation((_, task) => task({}, token));
  const show = vi.spyOn(window, "showErrorMessage").mockResolvedValue(undefined);
  onTestFinished(() => [progress, show].forEach((spy) => spy.mockRestore()));
  write.mockImplementationOnce(async () => {
    token.isCancellationRequested = true;
    throw new Error("The disk is full.");
  });
  const request = { season: "file:///club/sessions/web", to: Uri.file("/club/site") };
  await services.run("idsrg.publishSeason", request);
  expect(show.mock.calls[0]?.[0]).toContain("The disk is full.");
});

it("links a copied quotation to the group's website", async () => {
  const { services, entry } = await openSeason("site: https://club.example/", false);
  await (await openSession(services, entry)).call("copyQuotation", { reading: "post", page: "2", quotation: "Late" });
  expect(world.clipboard).toContain("(https://club.example/sessions/web/w1.html#/read/post)");
});

it.each([
  ["Ferries: a draft", "Ferries"],
  ["Ferries: a draft #private", "Chapter 6"],
])("credits a quotation from the book “%s” to “%s”", async (book, source) => {
  const reading = "{ id: r, role: primary, kind: paper, title: Chapter 6, authors: [] }";
  const { services } = await openClub({
    files: {
      "/club/sessions/web/season.md": `---\nid: web\ntitle: Web\nbook: "${book}"\n---\n`,
      "/club/sessions/web/1.md": `---\nid: w1\nnumber: 1\ntitle: Locks\nreadings: [${reading}]\n---\n`,
    },
  });
  const page = await openSession(services, (await services.library.session("web/w1"))!);
  await page.call("copyQuotation", { reading: "r", page: "2", quotation: "Late" });
  expect(world.clipboard).toContain(`[${source}, p. 2]`);
});
