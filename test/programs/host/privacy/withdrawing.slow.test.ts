// What leaves the group's folder with a note, and what a summary takes there.
import { describe, expect, it, vi } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { changedNoteId, type NoteChange, type NoteFields } from "#reading/notes/note-change";
import { describeChange } from "#programs/webview/notes/change-messages";
import { NoteUndo } from "#programs/webview/notes/note-undo";
import { copyName, copySuffixes } from "#test/support/copy-names";
import { highlight, home, sharingAs } from "#test/support/stand-in/window";
import { openClub } from "../fixtures/club";
import { world } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const name = "n-shot.pasted.png";
const picture = `![Picture](../pictures/${name})`;
const groupFile = "/club/notes/spring/1-boats.ada.md";
const ownFile = `${home}/spring (club)/1-boats.md`;

async function start(files: Record<string, string> = {}, member = "ada") {
  const club = await openClub({
    files: { [`${home}/pictures/${name}`]: "PIXELS", ...files },
    settings: sharingAs(member),
  });
  const { notes, library } = club.services;
  const entry = (await library.session("spring/s1"))!;
  const gathered = new GatheredNotes(notes, library);
  const all = () => gathered.all(entry);
  const save = async (change: NoteChange) => {
    const before = (await all()).find(({ id }) => id === changedNoteId(change));
    return { change, before, after: await gathered.change(entry, change) };
  };
  const undo = new NoteUndo(save, () => {});
  const act = async (change: NoteChange) => {
    const saved = await save(change);
    await undo.add(Promise.resolve({ saved, ...describeChange(saved) }));
    return describeChange(saved).status;
  };
  return {
    ...club,
    undo,
    act,
    all,
    add: (body: string, id = "n-1") =>
      act({ kind: "add", note: { ...highlight(id, "boats", `QUOTED ${id}`, body), audience: "group" } }),
    edit: (fields: NoteFields, id = "n-1") => act({ kind: "edit", id, fields }),
    shown: async () => (await all()).map(({ audience, body }) => `${audience}: ${body}`),
    isPictureShared: () => club.filesWith("PIXELS").length > 0,
    read: (path: string) => club.disk.textsUnder("")[path.slice(1)]!,
  };
}

type Club = Awaited<ReturnType<typeof start>>;

it("Undo makes a new shared note personal before it deletes it, and Redo retraces both", async () => {
  const { add, undo, shown, isPictureShared } = await start();
  await add(picture);
  const states = [];
  for (const direction of ["Undo", "Undo", "Redo", "Redo"] as const) {
    await undo.step(direction);
    states.push([...(await shown()), isPictureShared()]);
  }
  expect(states).toEqual([
    [`personal: ${picture}`, false],
    [false],
    [`personal: ${picture}`, false],
    [`group: ${picture}`, true],
  ]);
});

it("Undo keeps the text that was typed while sharing", async () => {
  const { add, edit, undo, shown } = await start();
  await add("Old");
  await edit({ audience: "personal" });
  await edit({ audience: "group", body: "New" });
  await undo.step("Undo");
  expect(await shown()).toEqual(["personal: New"]);
});

describe("a picture", () => {
  it.each<[string, (club: Club, id: string) => Promise<unknown>]>([
    ["made personal", ({ edit }, id) => edit({ audience: "personal" }, id)],
    ["tagged", ({ edit }, id) => edit({ body: `${picture} #private` }, id)],
    ["edited", ({ edit }, id) => edit({ body: "Words" }, id)],
    ["deleted", ({ act }, id) => act({ kind: "delete", id })],
  ])("leaves when the last note with it is %s, and is kept", async (_, withdraw) => {
    const club = await start();
    for (const id of ["n-1", "n-2"]) await club.add(picture, id);
    club.disk.remove(`${home}/pictures/${name}`);
    await withdraw(club, "n-1");
    expect(club.isPictureShared()).toBe(true);
    await withdraw(club, "n-2");
    expect([club.isPictureShared(), club.filesWith("PIXELS", home)]).toEqual([false, [`pictures/${name}`]]);
  });

  it("leaves after it was edited out of the file, unlike one that is ahead of another member's note", async () => {
    const { add, edit, disk, read, settle } = await start({ "/club/notes/pictures/n-bo.pasted.png": "Bo's" });
    await add(picture);
    disk.put(groupFile, read(groupFile).replace(picture, "Words"));
    await settle();
    await edit({ audience: "personal" });
    expect(Object.keys(disk.textsUnder("/club/notes/pictures"))).toEqual(["n-bo.pasted.png"]);
  });

  it("leaves when it is put in a private range, and returns when its note is shared again", async () => {
    const { add, edit, isPictureShared } = await start();
    await add(`Open ${picture}`);
    await edit({ body: `Open <!-- private -->${picture}<!-- /private -->` });
    expect(isPictureShared()).toBe(false);
    await edit({ body: `Open ${picture}`, audience: "group" });
    expect(isPictureShared()).toBe(true);
  });

  it("leaves if its note cannot be saved", async () => {
    const { add, disk, isPictureShared } = await start();
    disk.readOnly.push("/club/notes/spring");
    await expect(add(picture)).rejects.toThrow();
    expect(isPictureShared()).toBe(false);
  });

  it.each([
    [`![a [b]](<../pictures/${name}> "Title")`, true],
    [`![[${name}]]`, true],
    [`<img src="../pictures/${name}">`, true],
    [`\`${picture}\``, false],
    [`See %%${picture}%%`, false],
    [`Open.\n\n<!-- private -->\n${picture}\n<!-- /private -->`, false],
    [`Open.\n\n#private/start\n${picture}\n#private/end`, false],
    [`<!-- private -->Mine<!-- /private -->\n\n${picture}`, false],
  ])("in %s is shared: %s", async (body, expected) => {
    const { add, isPictureShared } = await start();
    await add(body);
    expect(isPictureShared()).toBe(expected);
  });
});

it.each([
  [picture, true],
  [`%%${picture}%%`, false],
])("%s, typed into a note's quotation, is shared with it: %s", async (typed, expected) => {
  const { act, edit, disk, read, settle, shown, isPictureShared } = await start();
  await act({ kind: "add", note: { ...highlight("n-1", "boats", "QUOTED", "Why?"), audience: "personal" } });
  disk.put(ownFile, read(ownFile).replace("> QUOTED", `$& ${typed}`));
  await settle();
  await edit({ audience: "group" }).catch(() => {});
  expect([await shown(), isPictureShared()]).toEqual([[`${expected ? "group" : "personal"}: Why?`], expected]);
});

it.each([copySuffixes.Syncthing, copySuffixes.OneDrive])(
  "a note leaves the conflict copy named %s, with its text there",
  async (suffix) => {
    const { add, edit, disk, read, settle, filesWith, shown } = await start();
    await add(picture);
    for (const path of [groupFile, groupFile.replace(/md$/, "anchors.json")])
      disk.put(copyName(path, suffix), read(path).replace(picture, "$&\n\nLATER"));
    await settle();
    await edit({ audience: "personal" });
    expect(["n-1", "LATER", "PIXELS"].flatMap((word) => filesWith(word))).toEqual([]);
    expect(await shown()).toEqual([`personal: ${picture}\n\nLATER`]);
  },
);

it.each([
  ["Good.", "", `## Thesis\n\nSECRET ${picture}`],
  ["Good.", "", "---\n\nSECRET"],
  ["Good.", "---\n\nSECRET\n\n", ""],
  ["Good.", "### Thesis\n\nSECRET\n\n", ""],
  ["## Summary\n\nGood.\n\n### Flaws\n\nFew.", "Thesis\n------\n\nSECRET\n\n", "## More\n\nSECRET too"],
])("sharing the summary %j leaves %j and %j where they are", async (first, above, below) => {
  const text = `# Boats\n\n${first}\n\n${above}## Annotations\n\n**Note** ^n-1\n\nMine\n\n${below}`.trim();
  const { edit, all, shown, filesWith, read, undo, isPictureShared } = await start({ [ownFile]: `${text}\n` });
  expect(await edit({ audience: "group" }, (await all())[0]!.id)).toContain("The others stay personal");
  expect([(await shown())[0], filesWith("SECRET"), isPictureShared()]).toEqual([`group: ${first}`, [], false]);
  expect(read(ownFile)).toContain(text.replace(`${first}\n\n`, ""));
  await undo.step("Undo");
  expect([read(ownFile), filesWith("Good.")]).toEqual([expect.stringContaining(text), []]);
  await undo.step("Redo");
  expect([(await shown())[0], filesWith("SECRET")]).toEqual([`group: ${first}`, []]);
});

it.each(["प्रिया", "அருண்", "สมศักดิ์", "O'Neill", "José"])(
  "%s owns their file, however its name is composed",
  async (member) => {
    const file = `/club/notes/spring/1-boats.${member.normalize("NFD")}.md`;
    const text = `---\nidsrg: "spring/s1/${member.normalize("NFD")}"\n---\n\n**Note** ^n-0\n\nOld\n`;
    const { add, all, read } = await start({ [file]: text }, member);
    await add("New");
    expect([(await all()).map(({ author }) => author), read(file)]).toEqual([
      [undefined, undefined],
      expect.stringContaining("New"),
    ]);
  },
);

it("deleting a note warns that a conflict copy has another version of it", async () => {
  const { add, act, disk, read, settle } = await start();
  await add("Polite");
  disk.put(copyName(groupFile, " 2"), read(groupFile).replace("Polite", "Blunt"));
  await settle();
  await act({ kind: "delete", id: "n-1" });
  expect(world.messages.join()).toContain("can still read another version");
});
