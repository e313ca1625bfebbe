// Only a member's own choice shares a note, and a comment or a tag keeps it personal wherever it is typed.
import { describe, expect, it, vi } from "vitest";
import { showStartPanel } from "#programs/host/panels/start-panel";
import { saveInEditor } from "#test/support/stand-in/save-in-editor";
import { events, TextDocumentSaveReason, workspace } from "#test/support/stand-in/vscode";
import { highlight, home, openPdf, sharingAs } from "#test/support/stand-in/window";
import { noteSaying, offer, offerDetails, openBoats, openClub } from "../fixtures/club";
import { MemoryStore } from "../fixtures/memory-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const personalFile = "spring (club)/1-boats.md";
const groupFile = "notes/spring/1-boats.ada.md";

describe("sharing by a setting", () => {
  const name = { "idsrg.notes.name": "ada" };
  const folder = { "idsrg.notes.folder": "notes" };
  const notesOf = (stem: string) => ({ [`/club/notes/spring/${stem}.anchors.json`]: "{}" });

  async function upgrade(settings: Record<string, unknown>, files: Record<string, string>) {
    const club = await openClub({ settings, files });
    const roots = [{ notes: "file:///club/notes", group: "file:///club" }];
    club.machine.globalState = new MemoryStore({ "idsrg.noteFolders local": roots });
    const isNewNoteShared = async (): Promise<boolean> => {
      const services = await club.machine.open("/club");
      return services.notes.index.destinationOf((await openBoats(services)).entry).markdown.path.startsWith("/club");
    };
    return { ...club, isNewNoteShared };
  }

  it.each([
    ["goes on where the member has notes under their name", name, notesOf("2-oars.ada"), true],
    ["goes on where a member with their own folder setting has notes", folder, notesOf("2-oars"), true],
    ["stops where only others have notes", name, { ...notesOf("2-oars.bo"), ...notesOf("2-oars") }, false],
    ["stops where there are no notes", { ...name, ...folder }, {}, false],
  ])("%s", async (_, settings, files, isShared) => {
    expect(await (await upgrade(settings, files)).isNewNoteShared()).toBe(isShared);
  });

  it("stops if the setting is the workspace's", async () => {
    const { isNewNoteShared } = await upgrade(folder, notesOf("2-oars"));
    const { getConfiguration } = workspace;
    const inspect = () => ({ globalValue: undefined, workspaceValue: "notes" });
    const spy = vi
      .spyOn(workspace, "getConfiguration")
      .mockImplementation((at) => ({ ...getConfiguration(at), inspect }));
    expect(await isNewNoteShared()).toBe(false);
    spy.mockRestore();
  });

  it("is converted only once", async () => {
    const { isNewNoteShared, disk } = await upgrade(name, {});
    await isNewNoteShared();
    disk.put("/club/notes/spring/2-oars.ada.anchors.json", "{}");
    expect(await isNewNoteShared()).toBe(false);
  });
});

describe.each(["%% SECRET %%", "<!-- SECRET -->", "<!-- private -->SECRET<!-- /private -->", "%% SECRET"])(
  "the comment %s",
  (comment) => {
    const body = `Fine. ${comment}`;

    it("keeps a new note personal, and the note cannot be shared", async () => {
      const { services, filesWith } = await openClub({ settings: sharingAs("ada") });
      const { change } = await openBoats(services);
      await change({ kind: "add", note: { ...noteSaying(body), audience: "group" } });
      await expect(change({ kind: "edit", id: "n-1", fields: { audience: "group" } })).rejects.toThrow(
        "stays personal",
      );
      expect([filesWith("Fine"), filesWith("SECRET", home)]).toEqual([[], expect.arrayContaining([personalFile])]);
    });

    it("takes a shared note out of the group's folder", async () => {
      const { services, filesWith } = await openClub({ settings: sharingAs("ada") });
      const { change } = await openBoats(services);
      await change({ kind: "add", note: noteSaying("Fine.") });
      expect(filesWith("Fine")).toEqual([groupFile]);
      await change({ kind: "edit", id: "n-1", fields: { body } });
      expect([filesWith("Fine"), filesWith("SECRET", home)]).toEqual([[], expect.arrayContaining([personalFile])]);
    });
  },
);

describe("text that is typed into a shared file", () => {
  async function type(text: string, reason: number, file = groupFile) {
    const club = await openClub({ settings: sharingAs("ada") });
    await saveInEditor(`/club/${file}`, `## Note ^n-1\n\nOpen\n\n## Note ^n-2\n\nSECRET ${text}\n`, reason);
    await club.settle();
    return club;
  }

  it.each(["#private", "%% aside %%"])("moves its note alone on saving, if it is %s", async (text) => {
    const { filesWith } = await type(text, TextDocumentSaveReason.Manual);
    expect([filesWith("Open"), filesWith("SECRET")]).toEqual([[groupFile], []]);
    expect(filesWith("SECRET", home)).toContain(personalFile);
  });

  it("waits with Auto Save until the reader has left the file", async () => {
    const { filesWith, settle } = await type("#private", TextDocumentSaveReason.AfterDelay);
    expect(filesWith("SECRET")).toEqual([groupFile]);
    events.activeEditor.fire(undefined);
    await settle();
    expect(filesWith("SECRET")).toEqual([]);
  });

  it.each(["#private", "%% aside %%"])("moves only the note that gains %s, in a file without a name", async (mark) => {
    const file = "notes/spring/1-boats.md";
    const text = `## Note ^n-1\n\nTHEIRS ${mark}\n\n## Note ^n-2\n\nMINE\n`;
    const { filesWith, settle } = await openClub({ files: { [`/club/${file}`]: text } });
    await saveInEditor(`/club/${file}`, text.replace("MINE", `MINE ${mark}`));
    await settle();
    expect([filesWith("THEIRS"), filesWith("MINE")]).toEqual([[file], []]);
    expect([filesWith("THEIRS", home), filesWith("MINE", home)]).toEqual([[], [personalFile]]);
  });

  it("moves nothing out of another member's file", async () => {
    const { filesWith } = await type("%% aside %%", TextDocumentSaveReason.Manual, "notes/spring/1-boats.bo.md");
    expect([filesWith("SECRET"), filesWith("SECRET", `${home}/spring (club)`)]).toEqual([
      ["notes/spring/1-boats.bo.md"],
      [],
    ]);
  });
});

it.each([
  ["the first choice", ["Open"], 0, ["Open"]],
  ["the first choice, if there is no other note", [], 0, []],
  ["the last choice", ["Open"], -1, ["Open", "Fine", "ASIDE"]],
])("an exported page has a note with a comment whole or not at all: %s", async (_, others, choice, expected) => {
  const { services, disk } = await openClub({
    user: ({ kind, choices }) => {
      if (kind === "notification") return undefined;
      return kind === "save" ? "/reader/out/a.html" : choices.at(choices[0] === "HTML" ? 0 : choice);
    },
  });
  const { change, entry } = await openBoats(services);
  for (const [at, body] of [...others, "Fine. %% ASIDE %%"].entries())
    await change({ kind: "add", note: noteSaying(`qq${body}`, `n-${at}`) });
  await services.run("idsrg.exportSession", { session: entry.uri });
  const html = disk.textsUnder("/reader/out")["a.html"]!;
  expect(html.match(/(?<=qq)(?:Open|Fine)|ASIDE/g) ?? []).toEqual(expected);
});

it("leaving a meeting opens Start here without the reader's own papers", async () => {
  const { services, screen } = await openClub();
  // The quick build draws no posters.
  vi.spyOn(services.resources, "posters").mockResolvedValue({});
  const paper = await openPdf(services, offer, offerDetails);
  await paper.add(highlight("n-1", paper.reading, "salary"));
  await (await openBoats(services)).call("leaveMeeting", {});
  await showStartPanel(services);
  const pages = screen.tabs.filter(({ title }) => title === "Start here");
  expect(pages.map(({ webview }) => webview.html.includes("Offer of Employment"))).toEqual([false, true]);
});
