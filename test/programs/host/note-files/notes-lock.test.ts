// The lock that protects notes, in every interleaving of two windows, and its interaction with an open editor.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { applyChange, type OpenDocument } from "#programs/host/platform/apply-change";
import { describeSaveError } from "#base/save-error";
import { changeFiles, tryChange } from "#programs/writer/change-files";
import { type Disk, nameOf, runAsync } from "#programs/writer/disk";
import { allEndings, type Scenario, type SharedFile } from "../fixtures/interleavings";

const replaceIfUnchanged = async ({ disk, path }: SharedFile, before: string, after: string): Promise<boolean> =>
  (await runAsync(tryChange(disk, [{ path, before, after }]))) === undefined;
const replaceWhole = ({ disk, path }: SharedFile, after: Uint8Array): Promise<void> =>
  runAsync(changeFiles(disk, [{ path, after }]));

const append =
  (note: string, document?: OpenDocument) =>
  (file: SharedFile): Promise<void> =>
    applyChange(
      { ...file, dirtyDocument: () => document, visibleDocument: () => undefined, onRead: () => {} },
      (text) => (text.includes(note) ? text : text + note),
    );

/** Returns the distinct endings, as the files and then each window's result. */
const outcomes = async (scenario: Scenario<unknown>): Promise<readonly string[]> =>
  [
    ...new Set(
      (await allEndings(scenario)).map(({ files, results }) => [...Object.values(files), ...results].join(" ").trim()),
    ),
  ].sort();

const old = { "notes.md": ["O", 0] } as const;

describe.each([
  ["with an atomic rename", false],
  ["without one", true],
])("in every interleaving, %s", (_system, writesInPlace) => {
  it("another program always finds the file", async () => {
    const look = async (file: SharedFile) => Boolean(await file.disk.stat(file.path));
    const whole = (file: SharedFile) => replaceWhole(file, Buffer.from("OA"));
    for (const write of [append("A"), whole])
      expect(await outcomes({ writesInPlace, files: old, windows: [write, look] })).toEqual(["OA  true"]);
  });

  it("at most one of two writers replaces the same text, and the other leaves no draft", async () => {
    const windows = ["OA", "OB"].map((text) => (file: SharedFile) => replaceIfUnchanged(file, "O", text));
    expect(await outcomes({ writesInPlace, files: old, windows })).toEqual([
      "O false false",
      "OA true false",
      "OB false true",
    ]);
  });

  it.each([
    ["an existing file", old, ["OAB", "OBA"]],
    ["a new file", {}, ["AB", "BA"]],
  ])("two windows both add their note to %s", async (_, files, expected) => {
    expect(await outcomes({ writesInPlace, files, windows: [append("A"), append("B")] })).toEqual(expected);
  });

  it("a reader never finds the file empty, however often it is replaced", async () => {
    const twice = async (file: SharedFile): Promise<void> => {
      await replaceIfUnchanged(file, "O", "OA");
      await replaceIfUnchanged(file, "OA", "OAB");
    };
    expect(await outcomes({ writesInPlace, files: old, windows: [twice, (file) => file.read()] })).toEqual([
      "OAB  O",
      "OAB  OA",
      "OAB  OAB",
    ]);
  });

  it("a crash loses no saved note and blocks no other window, even beside the draft of an earlier crash", async () => {
    const files = { ...old, ".notes.md.k3x7a2bc.tmp": ["stale", 0] } as const;
    const crashing = (file: SharedFile) => replaceIfUnchanged(file, "O", "OA").then(() => {});
    const endings = await allEndings({ writesInPlace, files, windows: [crashing, append("B")], mayCrash: true });
    expect(new Set(endings.map((ending) => ending.files["notes.md"]))).toEqual(new Set(["OB", "OAB"]));
  });
});

it("two windows that write conflicting values at almost the same time both finish", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const files = new Map<string, Uint8Array>();
  const write = (path: string, bytes: Uint8Array): void => void files.set(path, bytes);
  const disk: Disk = {
    createFolder: () => {},
    list: () => [...files.keys()].map(nameOf),
    read: (path) => files.get(path),
    stat: (path) => files.get(path) && { mtime: Date.now(), size: files.get(path)!.length },
    resolve: (path) => path,
    create: write,
    overwrite: write,
    flush: () => {},
    rename: (from, to) => files.set(to, files.get(from)!).delete(from),
    canRenameOver: true,
    remove: (path) => void files.delete(path),
    removeFolder: () => {},
    sleep: (ms) => new Promise((resume) => void setTimeout(resume, ms)),
    uniqueId: () => crypto.randomUUID(),
    hasEnded: () => false,
  };
  const path = "/progress.json";
  const file: SharedFile = { disk, path, read: async () => new TextDecoder().decode(files.get(path)) };
  const set = async (value: string, afterMs: number): Promise<string> => {
    await disk.sleep(afterMs);
    const target = { ...file, dirtyDocument: () => undefined, visibleDocument: () => undefined, onRead: () => {} };
    return applyChange(target, () => value).then(() => "saved", String);
  };
  const results = Promise.all([set("page 3", 0), set("page 9", 20)]);
  await vi.runAllTimersAsync();
  expect(await results).toEqual(["saved", "saved"]);
  expect(await file.read()).toMatch(/^page [39]$/);
});

describe.each([
  ["a change", append("A")],
  ["a whole file", (file: SharedFile) => replaceWhole(file, Buffer.from("OA"))],
])("a rename of %s that fails", (_, write) => {
  /** Writes through a folder whose first `times` renames throw, and then adds another note. */
  async function addTwoNotes(code: string, times: number) {
    const window = async (file: SharedFile): Promise<string> => {
      let left = times;
      const rename = async (from: string, to: string): Promise<boolean> => {
        if (left-- <= 0) return file.disk.rename(from, to);
        throw Object.assign(new Error(`${code}: rename`), { code, syscall: "rename" });
      };
      const message = await write({ ...file, disk: { ...file.disk, rename } }).then(
        () => "saved",
        (error: unknown) => describeSaveError(error, "notes.md", "note"),
      );
      await append("B")(file);
      return message;
    };
    const [ending] = await allEndings({ files: old, windows: [window] });
    return [ending?.files, ending?.results[0]];
  }

  it.each([
    ["EPERM", 1, "OAB", /^saved$/],
    ["EACCES", 2, "OAB", /^saved$/],
    ["EBUSY", 3, "OAB", /^saved$/],
    ["EIO", 1, "OB", /EIO/],
    ["EBUSY", Infinity, "OB", /another program is using notes\.md/],
  ] as const)("with %s, %d times, loses no note", async (code, times, text, said) => {
    expect(await addTwoNotes(code, times)).toEqual([{ "notes.md": text }, expect.stringMatching(said)]);
  });
});

describe("a file that is on screen", () => {
  /** Adds "A" in a window whose editor shows `shown`, and returns the editor's text. `afterSave` follows each save. */
  const appendOnScreen =
    (shown: string, afterSave?: (file: SharedFile) => Promise<void>) =>
    async (file: SharedFile): Promise<string> => {
      let [text, saved] = [shown, shown];
      const document: OpenDocument = {
        text: () => text,
        replace: async (after) => (text = after) !== "",
        save: async () => {
          if (text === saved) return true;
          await file.disk.overwrite(file.path, Buffer.from((saved = text)));
          await afterSave?.(file);
          return true;
        },
      };
      const editors = { dirtyDocument: () => undefined, visibleDocument: () => document, onRead: () => {} };
      await applyChange({ ...file, ...editors }, (before) => (before.includes("A") ? before : `${before}A`));
      return text;
    };

  it.each([
    ["through the editor, which would otherwise be behind at the next keystroke", "O", "OA OA"],
    ["on disk if the editor is already behind", "Older", "OA Older"],
  ])("is changed %s", async (_, shown, expected) => {
    expect(await outcomes({ files: old, windows: [appendOnScreen(shown)] })).toEqual([expected]);
  });

  it("keeps the notes of two windows in every interleaving", async () => {
    const endings = await allEndings<unknown>({ files: old, windows: [appendOnScreen("O"), append("B")] });
    expect(new Set(endings.map(({ files }) => Object.values(files).join()))).toEqual(new Set(["OAB", "OBA"]));
  });

  it("gets its note again if a program that ignores the lock overwrites the save", async () => {
    const overwrite = async (file: SharedFile) => file.disk.overwrite(file.path, Buffer.from("OB"));
    expect(await outcomes({ files: old, windows: [appendOnScreen("O", overwrite)] })).toEqual(["OBA OA"]);
  });
});

describe("an editor with unsaved edits", () => {
  async function addNote(refusals: number) {
    let text = "Typed";
    let saved = "";
    const document: OpenDocument = {
      text: () => text,
      replace: (after) => Promise.resolve((text = after) !== ""),
      save: () => Promise.resolve(refusals-- <= 0 && (saved = text) !== ""),
    };
    const add = (file: SharedFile) =>
      append(
        "A",
        document,
      )(file).then(
        () => saved,
        (error: unknown) => describeSaveError(error, "notes.md", "note"),
      );
    return (await allEndings({ files: {}, windows: [add] }))[0]?.results[0];
  }

  it("is asked again if it refuses to save, and gets the note only once", async () => {
    expect(await addNote(2)).toBe("TypedA");
  });

  it("keeps what is typed into it while the change is being prepared", async () => {
    let text = "Typed";
    const document: OpenDocument = {
      text: () => text,
      replace: (after) => Promise.resolve((text = after) !== ""),
      save: () => Promise.resolve(true),
    };
    const whileTyping = (before: string): string => {
      if (text === "Typed") text += " more";
      return `${before} A`;
    };
    const add = (file: SharedFile) =>
      applyChange(
        { ...file, dirtyDocument: () => document, visibleDocument: () => undefined, onRead: () => {} },
        whileTyping,
      );
    await allEndings({ files: {}, windows: [add] });
    expect(text).toBe("Typed more A");
  });

  it("leads to one instruction if it keeps refusing", async () => {
    expect(await addNote(Infinity)).toBe(
      "Could not save the note in notes.md. The file has unsaved edits that could not be saved. Save it in its editor, then try again.",
    );
  });
});

it("a note that an open editor rejects is not reported as saved", async () => {
  const document: OpenDocument = { text: () => "Typed", replace: async () => false, save: async () => true };
  await expect(allEndings({ files: {}, windows: [append("A", document)] })).rejects.toThrow("unsaved edits");
});

it("without an atomic rename, a file that a failed write has cut short gets its text back", async () => {
  const window = async (file: SharedFile): Promise<unknown> => {
    const overwrite: Disk["overwrite"] = (path, bytes) => file.disk.overwrite(path, bytes.subarray(0, 1));
    return replaceIfUnchanged({ ...file, disk: { ...file.disk, overwrite } }, "O", "AO").catch(() => "refused");
  };
  expect(await outcomes({ files: old, windows: [window], writesInPlace: true })).toEqual(["O refused"]);
});

it("a note is saved after more keystrokes than refusals are allowed", async () => {
  let [text, keystrokes] = ["Typed", 0];
  const document: OpenDocument = {
    text: () => text,
    replace: async (after) => (text = after) !== "",
    save: async () => ++keystrokes > 8 || (text += "x") === "",
  };
  await allEndings({ files: {}, windows: [append("A", document)] });
  expect(text).toMatch(/Ax{8}$/s);
});
