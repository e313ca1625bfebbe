// No note is lost, whichever write fails. `npm test` relies on this test, so keep it quick.
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { openBareStore } from "../fixtures/bare-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterAll(() => void vi.useRealTimers());

/** Tags a shared note as private while the disk refuses every write after the first `allowed`. */
async function withdrawNote(allowed: number) {
  const { disk, store, entry, files, close } = openBareStore();
  onTestFinished(close);
  const note = { kind: "note", done: false, target: { session: "" } } as const;
  await store.change(entry, files.personal, { kind: "add", note: { ...note, id: "n-own", body: "Oars" } });
  await store.change(entry, files.group, { kind: "add", note: { ...note, id: "n-shared", body: "Sails" } });
  let writes = 0;
  disk.beforeRequest = (request) => {
    if (request.startsWith("write ") && ++writes > allowed) throw new Error("The disk is full.");
  };
  const isSaved = await store
    .change(entry, files.group, { kind: "edit", id: "n-shared", fields: { body: "Sails SECRET #private" } })
    .then(
      () => true,
      () => false,
    );
  const textUnder = (folder: string): string =>
    Object.entries(disk.textsUnder(folder))
      .flatMap(([path, text]) => (path.endsWith(".md") ? text : []))
      .join();
  const isOnGroupDisk = (words: string): boolean => Object.values(disk.textsUnder("/club")).join().includes(words);
  return { isSaved, writes, group: textUnder("/club"), personal: textUnder("/reader"), isOnGroupDisk };
}

it("loses no note and shares no secret, whichever write fails", async () => {
  const whole = await withdrawNote(Infinity);
  expect(whole).toMatchObject({ isSaved: true, personal: expect.stringContaining("Sails SECRET") });
  expect([whole.writes > 1, whole.group.includes("Sails")]).toEqual([true, false]);
  for (let allowed = 0; allowed < whole.writes; allowed++) {
    const { isSaved, group, personal, isOnGroupDisk } = await withdrawNote(allowed);
    expect(personal, `after ${allowed} writes`).toContain(isSaved ? "Sails SECRET" : "Oars");
    expect(group + personal, `after ${allowed} writes`).toContain("Sails");
    expect(isOnGroupDisk("SECRET"), `after ${allowed} writes`).toBe(false);
  }
});
