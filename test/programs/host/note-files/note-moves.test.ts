// What becomes of a note that moves between folders while a write fails, or another program changes the files.
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { FileMovedError } from "#programs/host/notes/pair-writer";
import { type Note, summaryStep } from "#reading/model/note";
import { type BareStore, openBareStore } from "../fixtures/bare-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterAll(() => void vi.useRealTimers());

type Folder = keyof BareStore["files"];

const personalFile = "/reader/spring/9-test.md";
const picture = "pictures/n-a.pasted.png";
const withPicture = `Shared ![](../${picture})`;
const asSummary = { answers: summaryStep };

function start() {
  const bare = openBareStore();
  onTestFinished(bare.close);
  const { disk, store, entry, files, notesIn } = bare;
  const textOf = (path: string): string => disk.textsUnder("")[path.slice(1)]!;
  return {
    ...bare,
    textOf,
    add: async (folder: Folder, body: string, fields: Partial<Note> = {}): Promise<Note> => {
      const note = { id: `n-${folder}`, kind: "note", done: false, target: { session: "" }, body, ...fields } as const;
      return (await store.change(entry, files[folder], { kind: "add", note }))!;
    },
    bodiesIn: async (folder: Folder) => (await notesIn(folder)).map(({ body }) => body),
    rename: (from: string, to: string): void => {
      disk.put(to, textOf(from), "unnoticed");
      disk.remove(from);
    },
  };
}

const ways: Record<string, (bare: BareStore, note: Note) => Promise<unknown>> = {
  move: ({ store, entry, files }, { id }) =>
    store.move({ entry, files: files.group }, { entry, files: files.personal }, id, {}),
  moveToPersonalFolder: ({ store, entry, files }, note) => store.moveToPersonalFolder(entry, files.group, [note]),
};

describe.each(Object.entries(ways))("a note that leaves the group by %s", (_, withdraw) => {
  it("stays if it is a summary, and a sync program puts the earlier personal summary back", async () => {
    const bare = start();
    const { store, disk, cache, add, textOf, bodiesIn } = bare;
    await add("personal", "Mine\n\nIn both", asSummary);
    const summary = await add("group", "In both\n\nShared", asSummary);
    const earlier = textOf(personalFile);
    const readFile = store.index.readFile.bind(store.index);
    // The file is put back, and the store learns of that, between the write and the next read.
    vi.spyOn(store.index, "readFile").mockImplementation(async (...request) => {
      if (textOf(personalFile).includes("Shared")) {
        disk.put(personalFile, earlier);
        await cache.revalidate();
      }
      return readFile(...request);
    });
    await expect(withdraw(bare, summary)).rejects.toThrow("another program removed it");
    expect(await bodiesIn("group")).toEqual(["In both\n\nShared"]);
  });

  it.each([
    ["Mine", "One\n\n## More\n\nTwo"],
    ["One\n\nMine\n\nTwo", "One\n\nTwo\n\nThree"],
    ["Mine #private", "- One\n- Two"],
    ["## Mine #private\n\nText\n\n## Open\n\nText", "## Open\n\nTwo\n\n\n```\nThree\n\n```"],
  ])("is merged with the personal summary %j, if it is a summary", async (mine, shared) => {
    const bare = start();
    await bare.add("personal", mine, asSummary);
    await withdraw(bare, await bare.add("group", shared, asSummary));
    const [merged = ""] = await bare.bodiesIn("personal");
    for (const line of `${mine}\n${shared}`.split("\n")) expect(merged).toContain(line);
    expect(await bare.bodiesIn("group")).toEqual([]);
  });

  it.each(["Second.md", "9-test.md"])("starts no second file if a search finds %s, which then moves", async (name) => {
    const bare = start();
    const { disk, add, rename, bodiesIn } = bare;
    await add("personal", "Mine");
    disk.put(`/club/${picture}`, "PNG");
    const note = await add("group", withPicture);
    const found = `/reader/spring/${name}`;
    rename(personalFile, "/away/9-test.md");
    await vi.advanceTimersByTimeAsync(1000);
    disk.requests.length = 0;
    disk.beforeRequest = (request) => {
      const isSearching = request === "readDirectory /reader" && disk.requests.includes(`readFile ${personalFile}`);
      if (isSearching && disk.paths.includes("/away/9-test.md")) rename("/away/9-test.md", found);
      if (request === `write /reader/${picture}`) rename(found, "/reader/spring/Third.md");
    };
    await expect(withdraw(bare, note)).rejects.toThrow(FileMovedError);
    expect(Object.keys(disk.textsUnder("/reader/spring")).toSorted()).toEqual(["9-test.anchors.json", "Third.md"]);
    expect(await bodiesIn("group")).toEqual([withPicture]);
  });

  it("loses nothing if its picture cannot be copied, and arrives at the next attempt", async () => {
    const bare = start();
    const { disk, add, textOf, bodiesIn } = bare;
    disk.put(`/club/${picture}`, "PNG");
    const note = await add("group", withPicture);
    const before = disk.textsUnder("");
    disk.readOnly.push(`/reader/${picture}`);
    await expect(withdraw(bare, note)).rejects.toThrow("Could not save the note");
    expect(disk.textsUnder("")).toEqual(before);
    disk.readOnly.pop();
    await withdraw(bare, note);
    expect([await bodiesIn("group"), await bodiesIn("personal")]).toEqual([[], [withPicture]]);
    expect(textOf(`/reader/${picture}`)).toBe("PNG");
  });
});

describe("while another program changes the destination", () => {
  it("no further note leaves the group once the personal file has lost the copies", async () => {
    const { store, disk, cache, entry, files, add, textOf, bodiesIn } = start();
    await add("personal", "Mine");
    const earlier = textOf(personalFile);
    const leaving = [await add("group", "First", { id: "n-1" }), await add("group", "Second", { id: "n-2" })];
    const readFile = store.index.readFile.bind(store.index);
    vi.spyOn(store.index, "readFile").mockImplementation(async (...request) => {
      if (!textOf(files.group.markdown.path).includes("Second")) {
        disk.put(personalFile, earlier);
        await cache.revalidate();
      }
      return readFile(...request);
    });
    await expect(store.moveToPersonalFolder(entry, files.group, leaving)).rejects.toThrow("removed it");
    expect(await bodiesIn("group")).toEqual(["First"]);
  });
});

describe("a former personal folder", () => {
  it("keeps an ordinary note, and passes a private one to the personal folder", async () => {
    const { add, bodiesIn } = start();
    await add("former", "Open");
    await add("former", "Mine #private", { id: "n-2" });
    expect([await bodiesIn("former"), await bodiesIn("personal")]).toEqual([["Open"], ["Mine #private"]]);
  });

  it("takes a private note that is moved there, and shows it as exposed", async () => {
    const { store, entry, files, add, notesIn } = start();
    const { id } = await add("personal", "Mine #private");
    await store.move({ entry, files: files.personal }, { entry, files: files.former }, id, {});
    expect(await notesIn("former")).toMatchObject([{ body: "Mine #private", isExposed: true }]);
  });
});
