// Moving a note's passage changes both of its files. Either both change or neither does.
import { basename } from "node:path/posix";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { NoteChange, NoteFields } from "#reading/notes/note-change";
import { home, Machine, openPdf, openSession, pdfSaying } from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const text =
  "Users may borrow memory from each other while their demand changes quickly, and repay it in credits later.";
const id = "n-1";

function quoteOf(exact: string) {
  const start = text.indexOf(exact);
  return {
    exact,
    prefix: text.slice(0, start).slice(-32),
    suffix: text.slice(start + exact.length).slice(0, 32),
    start,
  };
}

async function onPaper(machine: Machine) {
  const services = await machine.open();
  const { call, reading } = await openPdf(services, "/reader/shares.pdf", { title: "Fair Shares", authors: [] });
  const fieldsAt = (words: string): NoteFields => {
    const { exact: quotation, ...around } = quoteOf(words);
    return { citation: { reading, page: "1", quotation, around } };
  };
  return { call, reading, fieldsAt };
}

async function onGuide(machine: Machine) {
  const services = await machine.open();
  const [entry] = await services.library.openable();
  const { call } = await openSession(services, entry!);
  const fieldsAt = (words: string): NoteFields => ({ target: { session: entry!.session.id, quote: quoteOf(words) } });
  return { call, reading: undefined, fieldsAt };
}

describe.each([
  ["a paper", onPaper],
  ["a guide", onGuide],
])("a highlight on %s", (_, open) => {
  async function highlighted() {
    const machine = new Machine({ "/reader/shares.pdf": pdfSaying("shares") });
    const { call, reading, fieldsAt } = await open(machine);
    const save = async (change: NoteChange) => (await call("changeNote", { change, records: [], reading })).note;
    const { target = { session: "" }, citation } = fieldsAt("borrow memory from each other");
    const note = { id, kind: "highlight", done: false, body: "", target, citation: citation ?? undefined } as const;
    await save({ kind: "add", note });
    const files = () => machine.disk.textsUnder(home);
    return {
      machine,
      fieldsAt,
      files,
      save,
      markdownPath: `${home}/${Object.keys(files()).find((path) => files()[path]?.includes(`^${id}`))}`,
      moveTo: (words: string) => save({ kind: "edit", id, fields: fieldsAt(words) }),
      reopened: async () => (await (await open(machine)).call("ready", {})).notes,
    };
  }

  it.each([
    ["grows at its end", "borrow memory from each other while their demand changes quickly"],
    ["grows at its start", "Users may borrow memory from each other"],
    ["shrinks at its end", "borrow memory"],
    ["shrinks at its start", "each other"],
    ["moves elsewhere", "repay it in credits"],
  ])("%s at the first attempt", async (__, words) => {
    const { moveTo, fieldsAt, files, reopened } = await highlighted();
    const expected = { ...fieldsAt(words), body: "" };
    expect(await moveTo(words)).toMatchObject(expected);
    expect(Object.values(files()).join()).toContain(`\n> ${words}\n`);
    expect(await reopened()).toMatchObject([expected]);
  });

  it("stays as it was if only its anchor can be written", async () => {
    const { machine, moveTo, files, markdownPath } = await highlighted();
    const before = files();
    machine.disk.readOnly.push(markdownPath);
    await expect(moveTo("Users may borrow memory")).rejects.toThrow("read-only");
    expect(files()).toEqual(before);
  });

  it("is completed when a change that was interrupted between the two files is resent", async () => {
    const { machine, moveTo, fieldsAt, files, markdownPath } = await highlighted();
    const markdown = files()[markdownPath.slice(home.length + 1)]!;
    await moveTo("borrow memory");
    machine.disk.put(markdownPath, markdown);
    expect(await moveTo("borrow memory")).toMatchObject({ ...fieldsAt("borrow memory"), body: "" });
    expect(Object.values(files()).join()).toContain("\n> borrow memory\n");
  });

  it("moves even if a comment is added to it by hand between the two files", async () => {
    const { machine, moveTo, fieldsAt, files, markdownPath } = await highlighted();
    const markdown = files()[markdownPath.slice(home.length + 1)]!;
    machine.disk.beforeRequest = (request) => {
      // The first write takes the lock, after the file has been read.
      if (!request.startsWith("write") || !request.includes(basename(markdownPath))) return;
      machine.disk.beforeRequest = () => {};
      machine.disk.put(markdownPath, `${markdown}\nBy hand.\n`);
    };
    expect(await moveTo("Users may")).toMatchObject({ ...fieldsAt("Users may"), body: "By hand." });
  });
});
