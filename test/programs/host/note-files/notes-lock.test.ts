// The lock that protects notes, in every interleaving of two windows, and its interaction with an open editor.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { applyChange, type OpenDocument } from "#programs/host/platform/apply-change";
import {
  readWhenStable,
  replaceIfUnchanged,
  replaceWhole,
  type SharedFile,
  withTempFilesAdopted,
} from "#programs/host/platform/atomic-write";
import { describeSaveError } from "#base/save-error";
import { allEndings, type Scenario } from "../fixtures/interleavings";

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
    const look = (file: SharedFile) => file.folder.stat(file.name).then(Boolean);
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

  it("listing a folder restores a file whose writer stopped between deleting it and renaming its draft", async () => {
    const list = async (file: SharedFile): Promise<unknown> => {
      const names = await withTempFilesAdopted(await file.folder.list(), (name) => ({ ...file, name }));
      return [names.includes(file.name), await file.folder.list()];
    };
    expect(await outcomes({ writesInPlace, files: { ".notes.md.x.tmp": ["OA", 0] }, windows: [list] })).toEqual([
      "OA true,notes.md",
    ]);
  });

  it("a reader never finds the file empty, however often it is replaced", async () => {
    const twice = async (file: SharedFile): Promise<void> => {
      await replaceIfUnchanged(file, "O", "OA");
      await replaceIfUnchanged(file, "OA", "OAB");
    };
    expect(await outcomes({ writesInPlace, files: old, windows: [twice, readWhenStable] })).toEqual([
      "OAB  O",
      "OAB  OA",
      "OAB  OAB",
    ]);
  });

  it("a crash loses no saved note and blocks no other window, even beside the draft of an earlier crash", async () => {
    const files = { ...old, ".notes.md.0-0.tmp": ["stale", 0] } as const;
    const crashing = (file: SharedFile) => replaceIfUnchanged(file, "O", "OA").then(() => {});
    const endings = await allEndings({ writesInPlace, files, windows: [crashing, append("B")], mayCrash: true });
    expect(new Set(endings.map((ending) => ending.files["notes.md"]))).toEqual(new Set(["OB", "OAB"]));
  });
});

it("two windows that write conflicting values at almost the same time both finish", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const files = new Map<string, Uint8Array>();
  const file: SharedFile = {
    name: "progress.json",
    sleep: (ms) => new Promise((resume) => void setTimeout(resume, ms)),
    uniqueId: () => crypto.randomUUID(),
    folder: {
      create: () => Promise.resolve(),
      list: () => Promise.resolve([...files.keys()]),
      read: (name) => Promise.resolve(files.get(name)),
      stat: (name) => Promise.resolve(files.has(name) ? { mtime: Date.now(), isLink: false } : undefined),
      write: (name, bytes) => Promise.resolve(void files.set(name, bytes)),
      rename: () => Promise.resolve(false),
      renameOver: (from, to) => Promise.resolve(files.set(to, files.get(from)!).delete(from)),
      discard: (name) => Promise.resolve(void files.delete(name)),
    },
  };
  const set = async (value: string, afterMs: number): Promise<string> => {
    await file.sleep(afterMs);
    const target = { ...file, dirtyDocument: () => undefined, visibleDocument: () => undefined, onRead: () => {} };
    return applyChange(target, () => value).then(() => "saved", String);
  };
  const results = Promise.all([set("page 3", 0), set("page 9", 20)]);
  await vi.runAllTimersAsync();
  expect(await results).toEqual(["saved", "saved"]);
  expect(await readWhenStable(file)).toMatch(/^page [39]$/);
});

describe.each([
  ["a change", append("A")],
  ["a whole file", (file: SharedFile) => replaceWhole(file, Buffer.from("OA"))],
])("a rename of %s that fails", (_, write) => {
  /** Writes through a folder whose first `times` renames throw, and then adds another note. */
  async function addTwoNotes(code: string, times: number) {
    const window = async (file: SharedFile): Promise<string> => {
      let left = times;
      const renameOver = async (from: string, to: string): Promise<boolean> => {
        if (left-- <= 0) return file.folder.renameOver!(from, to);
        throw Object.assign(new Error(`${code}: rename`), { code, syscall: "rename" });
      };
      const message = await write({ ...file, folder: { ...file.folder, renameOver } }).then(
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
          await file.folder.write(file.name, Buffer.from((saved = text)));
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
    const overwrite = (file: SharedFile) => file.folder.write(file.name, Buffer.from("OB"));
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

it("a linked file that a failed write has cut short gets its text back", async () => {
  const window = async (file: SharedFile): Promise<unknown> => {
    const write: SharedFile["folder"]["write"] = async (name, bytes) => {
      const isFull = name === file.name && bytes.length > 1;
      await file.folder.write(name, isFull ? new Uint8Array() : bytes);
      if (isFull) throw new Error("ENOSPC");
    };
    const folder = { ...file.folder, write, stat: async () => ({ mtime: 0, isLink: true }) };
    return replaceIfUnchanged({ ...file, folder }, "O", "OA").catch(() => "refused");
  };
  expect(await outcomes({ files: old, windows: [window] })).toEqual(["O refused"]);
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
