// A note on a session's withheld text never reaches the group's folder, and no export repeats a passage that has gone.
import { beforeAll, describe, expect, it, vi } from "vitest";
import { knownTextOf } from "#programs/host/library/known-text";
import { selectNotes } from "#reading/export/note-selections";
import type { NoteTarget } from "#reading/model/note";
import { composeNotebook, describeOmitted, exportedItems } from "#reading/export/notebook";
import { composePage } from "#reading/path/compose-page";
import { outlineOf } from "#reading/path/outline";
import { movedTextBetween } from "#reading/season/moved-text";
import { home, sharingAs } from "#test/support/stand-in/window";
import { clubFiles, noteSaying, openBoats, openClub, sessionFile } from "../fixtures/club";
import type { User } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => import("#programs/host/commands/export-session").then(() => {}));

const body = `
## Harbour

Oars row the boats.

- Ours
  - SECRET sank the boats twice

## SECRET outage

It lasted nine hours. Oars broke.

### SECRET cause

Oars again.
`;
const settings = sharingAs("ada");
const shown = `${clubFiles[sessionFile]}\n## Harbour\n\nOars row the boats.\n`;
const withMoved = (text: string) => ({
  [sessionFile]: shown,
  [sessionFile.replace(/[^/]+$/, "members-only/$&")]: movedTextBetween(clubFiles[sessionFile] + text, shown),
});
const files = withMoved(body);
const personal = "spring (club)/1-boats.md";
const shared = "notes/spring/1-boats.ada.md";
const on = (exact: string, section = "harbour", prefix = "", suffix = ""): NoteTarget => ({
  session: "",
  section: `section-${section}`,
  quote: { exact, prefix, suffix, start: 0 },
});
const plain = { ...noteSaying("PLAIN", "n-2"), target: on("Oars row") };
const stored = {
  [`/club/${shared}`]:
    "## Note on a passage ^n-1\n\n> SECRET sank the boats\n\nMINE\n\n## Note on a passage ^n-2\n\n> Oars row\n\nPLAIN\n",
};

describe.each([
  ["a private item's child", on("SECRET sank")],
  ["a word of that child that is also public", on("boats", "harbour", "SECRET sank the ", " twice\n")],
  ["a private section", on("It lasted nine hours.", "secret-outage")],
  ["a word of that section that is also public", on("Oars", "secret-outage")],
  ["such a word in its subsection", on("Oars", "secret-cause")],
])("a note on %s is personal", (_, target) => {
  it.each(["written", "imported", "reattached"])("when it is %s, and the next one is shared", async (route) => {
    const { services, filesWith } = await openClub({ files, settings });
    const { change, call } = await openBoats(services);
    const note = { ...noteSaying("MINE"), target };
    if (route === "written") await change({ kind: "add", note });
    else if (route === "imported") await call("addNotes", { notes: [note] });
    else {
      await change({ kind: "add", note: { ...note, target: plain.target } });
      await change({ kind: "edit", id: note.id, fields: { target } });
    }
    await change({ kind: "add", note: plain });
    expect(["MINE", "SECRET", "secret", "nine"].flatMap((words) => filesWith(words, "/club/notes"))).toEqual([]);
    expect([filesWith("MINE", home), filesWith("PLAIN")]).toEqual([[personal], [shared]]);
  });
});

it.each(["written", "imported"])(
  "a note that is %s beside untagged private text is shared without it",
  async (route) => {
    const { services, filesWith } = await openClub({ files, settings });
    const { change, call } = await openBoats(services);
    const note = { ...plain, target: on("the boats.", "harbour", "Oars row ", "\nSECRET sank the boats") };
    await (route === "written" ? change({ kind: "add", note }) : call("addNotes", { notes: [note] }));
    if (route === "imported") await change({ kind: "edit", id: note.id, fields: { audience: "group" } });
    expect([filesWith("SECRET", "/club/notes"), filesWith("PLAIN")]).toEqual([[], [shared]]);
  },
);

it("a shared note on text that has become private can be moved from its card", async () => {
  const { services, filesWith } = await openClub({ files: { ...files, ...stored }, settings });
  const { change, entry } = await openBoats(services);
  expect((await services.notes.index.notesOf(entry)).map(({ isExposed }) => isExposed)).toEqual([true, undefined]);
  await change({ kind: "edit", id: "n-1", fields: {} });
  expect([filesWith("SECRET", "/club/notes"), filesWith("MINE", home)]).toEqual([[], [personal]]);
});

it("a note on text that has moved to the members-only folder stays on it, and out of exports", async () => {
  const { services } = await openClub({ files: { ...files, ...stored }, settings });
  const { call, entry } = await openBoats(services);
  const { notes } = await call("ready", {});
  expect(entry.session.body).toContain(notes[0]?.target.quote?.exact);
  expect(notes.map(({ coveredBy }) => coveredBy)).toEqual(["passage", undefined]);
  expect(selectNotes(notes, knownTextOf(entry)).paper.notes.map(({ body }) => body)).toEqual(["PLAIN"]);
});

it("a note on a session's own text stays personal until that session's private text has moved", async () => {
  const { services, filesWith } = await openClub({ files: { [sessionFile]: `${shown}\nOurs #private\n` }, settings });
  await (await openBoats(services)).change({ kind: "add", note: plain });
  expect([filesWith("PLAIN", "/club"), filesWith("PLAIN", home)]).toEqual([[], [personal]]);
});

it("a located file with such a note is not moved into the group's folder", async () => {
  const user: User = ({ kind, choices }) =>
    kind === "open" ? "/out/a.md" : choices.find((each) => ["Locate…", "Move It Back"].includes(each));
  const anchors = JSON.stringify({ version: 1, notes: { "n-1": { target: { source: "s1" } } } });
  const moved = {
    "/out/a.md": Object.values(stored).join(),
    [`/club/${shared.replace(".md", ".anchors.json")}`]: anchors,
  };
  const { services, filesWith, screen, settle } = await openClub({ files: { ...files, ...moved }, settings, user });
  await (await openBoats(services)).call("ready", {});
  await settle();
  expect([filesWith("SECRET", "/club/notes"), screen.errors]).toEqual([
    [],
    [expect.stringContaining("on private text")],
  ]);
});

it("a note from another session is not exported if its passage has left that session", async () => {
  const other = {
    "/club/sessions/spring/2-more.md": clubFiles[sessionFile].replace("s1", "s2").replace("number: 1", "number: 2"),
    "/club/notes/spring/2-more.ada.md": ["SECRET", "Words"]
      .map((words, at) => `## Note on a passage ^n-${at}\n\n> ${words}\n\n> Cited\n>\n> — boats, p. 1\n\nMINE\n`)
      .join("\n"),
  };
  const { services } = await openClub({ files: other, settings });
  const { notes } = await (await openBoats(services)).call("ready", {});
  expect(notes.map(({ quoted }) => quoted)).toEqual(["SECRET", "Words"]);
  const { notes: exported, detail } = selectNotes(notes).paper;
  expect(exported.map(({ quoted }) => quoted)).toEqual(["Words"]);
  expect(detail).toContain("Leaves out 1 note on text that has changed.");
});

it("the brief keeps the notes on a reworded passage and a deleted question, but does not export them", async () => {
  const question = "\n## Discussion\n\n::: point s1.x.1\nSECRET?\n:::\n";
  const first = await openClub({ files: withMoved(body + question) });
  const { change } = await openBoats(first.services);
  await change({ kind: "add", note: { ...noteSaying("REWORDED"), target: on("SECRET sank") } });
  await change({ kind: "add", note: plain });
  await change({ kind: "add", note: { ...noteSaying("DELETED", "n-3"), target: { session: "", point: "s1.x.1" } } });
  const saved = Object.entries(first.disk.textsUnder(home)).map(([name, text]) => [`${home}/${name}`, text]);
  const reworded = withMoved(body.replace("SECRET sank", "A storm hit"));
  const { services } = await openClub({ files: { ...Object.fromEntries(saved), ...reworded } });
  const { call, entry } = await openBoats(services);
  const items = composeNotebook(composePage(outlineOf(entry.session), {}), (await call("ready", {})).notes, {}).notes;
  expect(items.map(({ text }) => text).toSorted()).toEqual(["DELETED", "PLAIN", "REWORDED"]);
  expect(exportedItems(items, () => "").map(({ text }) => text)).toEqual(["PLAIN"]);
  expect(describeOmitted(items)).toBe("The export leaves out 2 notes on text that has changed.");
});

it("an exported brief has no comment from the session's title", async () => {
  const user: User = ({ kind, choices }) => (kind === "save" ? "/reader/out/brief.html" : choices[0]);
  const { services, filesWith, settle } = await openClub({ files, settings, user });
  const { call } = await openBoats(services);
  await call("exportNotebook", { title: "PLAIN %%SECRET%%", subtitle: "For us %%SECRET%%", lists: [] });
  await settle();
  expect(["My notes", "SECRET"].map((words) => filesWith(words, "/reader/out").length)).toEqual([1, 0]);
});

it("neither file is written if the gate refuses the Markdown", async () => {
  const { services, disk } = await openClub({ settings });
  const { entry } = await openBoats(services);
  // A stale entry stands for any tag that only the Markdown would have.
  const session = { ...entry.session, readings: [], title: "SECRET #private" };
  const saving = services.notes.change({ ...entry, session }, services.notes.index.destinationOf(entry), {
    kind: "add",
    note: plain,
  });
  await expect(saving).rejects.toThrow("#private");
  expect(disk.textsUnder("/club/notes")).toEqual({});
});

it("no export quotes a passage that has left the session", async () => {
  let count = 0;
  const user: User = ({ kind, choices }) => (kind === "save" ? `/reader/out/${count++}.html` : choices[0]);
  const reworded = { [sessionFile]: files[sessionFile].replace("SECRET sank", "A storm hit") };
  const { services, filesWith, settle } = await openClub({ files: { ...reworded, ...stored }, settings, user });
  const { call } = await openBoats(services);
  await services.run("idsrg.exportSession", undefined);
  await services.run("idsrg.exportAnnotations", undefined);
  const items = [
    { context: "in the guide · “SECRET sank the boats”", text: "MINE" },
    { context: "in the guide · “Oars row”", text: "PLAIN" },
  ];
  await call("exportNotebook", { title: "Brief", subtitle: "", lists: [{ title: "Notes", items }] });
  await settle();
  expect(["PLAIN", "SECRET", "MINE"].map((words) => filesWith(words, "/reader/out").length)).toEqual([3, 0, 0]);
});
