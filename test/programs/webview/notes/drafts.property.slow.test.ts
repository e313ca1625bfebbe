// Two tabs or windows type notes, answers, minutes and questions, while messages are delayed, writes fail and pages
// reload. Every keystroke appends a new word, and no word may be lost.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { allSessions } from "#programs/host/library/catalogue";
import { Drafts } from "#programs/host/notes/drafts";
import { saveUnfinishedNotes } from "#programs/host/notes/unfinished-notes";
import { type MinutesChange, readMinutes } from "#reading/minutes/minutes";
import { writeMinutes } from "#reading/minutes/write-minutes";
import { MinutesStore } from "#programs/webview/meeting/minutes-store";
import { draftFromNote } from "#programs/webview/notes/note-drafts";
import { NoteService } from "#programs/webview/notes/note-service";
import { visibleNotes } from "#programs/webview/notes/notes-state";
import { WrittenAnswer } from "#programs/webview/session/written-answer";
import { DraftJournal } from "#programs/webview/platform/draft-journal";
import { browserNotes } from "#programs/webview/site/browser-notes";
import { DraftStore } from "#programs/wire/drafts/draft-store";
import type { Note } from "#programs/wire/note";
import { MemoryFolder, MemoryStorage, settled } from "./memory-storage";
import { NotesFiles } from "./notes-files";
import { shippedCatalogue } from "../../host/fixtures/shipped-catalogue";

const catalogue = shippedCatalogue();
const entry = allSessions(catalogue)[0]!;
const questions = [
  { id: "q0", text: "Why?" },
  { id: "q1", text: "How?" },
];
const kinds = ["note", "answer", "minutes", "question"] as const;
type Kind = (typeof kinds)[number];

/** Everything that outlives a page. */
class Machine {
  readonly storage = new MemoryStorage();
  readonly folder = new MemoryFolder();
  readonly files = new NotesFiles(entry.session);
  readonly siteNotes = browserNotes("page", () => {}, this.storage);
  sessionFile = "";
  sentQuestions = "";

  constructor(readonly isSite: boolean) {}

  notes(): readonly Note[] {
    return this.isSite ? this.siteNotes.all() : this.files.all();
  }

  async saveMinutes(changes: readonly MinutesChange[]) {
    if (this.files.isFull) throw new Error("The disk is full.");
    this.sessionFile = changes.reduce(writeMinutes, this.sessionFile);
    return readMinutes(this.sessionFile, questions);
  }
}

/** Opens a page and, in the editor, its window's extension. Closing it means never advancing it again. */
function openPage(machine: Machine) {
  const { isSite, storage, folder, files } = machine;
  /** Messages and file operations in flight. */
  const waiting: (() => void)[] = [];
  const turn = (): Promise<void> => new Promise((resume) => void waiting.push(resume));
  const call = <T>(handle: () => T | Promise<T>): Promise<T> => turn().then(handle).finally(turn);
  const host = new Drafts(
    {
      readAll: () => folder.readAll(),
      write: (name, text) => turn().then(() => folder.write(name, text)),
      remove: (name) => turn().then(() => folder.remove(name)),
    },
    "workspace",
    Promise.resolve([]),
  );
  const journal = new DraftJournal({
    storage,
    page: "page",
    isOnPaper: false,
    send: isSite ? undefined : (record) => call(() => host.keep(entry.uri, "", record)),
  });
  const drafts = new DraftStore(journal.write);
  const notes = new NoteService({
    drafts,
    announce: () => {},
    send: ({ change, records }) =>
      call(async () => {
        if (isSite) return { note: machine.siteNotes.change(change) };
        const note = await files.change(entry, change);
        void host.settle(records);
        return { note };
      }),
  });
  const minutes = new MinutesStore(readMinutes(machine.sessionFile, questions), {
    addNote: () => {},
    drafts,
    save: isSite ? undefined : (changes) => call(() => machine.saveMinutes(changes)),
    onChange: () => {},
  });
  const answers = questions.map(
    ({ id, text }) => new WrittenAnswer(notes, drafts, { session: "", step: id, ask: text }),
  );
  void turn().then(() =>
    saveUnfinishedNotes(
      host,
      () => files,
      { openable: async () => catalogue.flatMap(({ sessions }) => sessions) },
      { warn: () => {} },
    ),
  );
  void call(async () => [await host.of(entry.uri), machine.notes()] as const).then(([records, saved]) => {
    drafts.open(journal.recover(records));
    notes.start(saved);
  });
  const type: Record<Kind, (field: number, text: string) => unknown> = {
    note: (field, text) => {
      const note = field === 0 ? undefined : visibleNotes(notes.state)[0];
      const fresh = note
        ? draftFromNote(note, notes.locator)
        : ({ key: "new", kind: "note", target: { session: "" }, text: "" } as const);
      notes.open(fresh);
      notes.edit(fresh.key, {
        text: notes.state.editors.find(({ draft }) => draft.key === fresh.key)!.draft.text + text,
      });
    },
    answer: (field, text) => answers[field]!.edit(answers[field]!.text + text),
    minutes: (field, text) => minutes.edit(questions[field]!, { text: minutes.entry(`q${field}`).text + text }),
    question: (_, text) =>
      drafts.put({ type: "question", key: "ask", text: (drafts.get("question", "ask")?.text ?? "") + text }),
  };
  const save: Record<Kind, () => unknown> = {
    note: () => notes.state.editors.map(({ draft }) => notes.save(draft.key)),
    answer: () => Promise.allSettled(answers.map((answer) => answer.save())),
    minutes: () => minutes.sync(),
    question: async () => {
      const draft = drafts.get("question", "ask");
      if (!draft) return;
      await call(() => (machine.sentQuestions += draft.text));
      drafts.discardIfUnchanged(draft);
    },
  };
  return {
    drafts,
    minutes,
    type,
    save,
    /** The words typed while the browser's storage was full, until the page is idle and shows no failure. */
    atRisk: new Array<string>(),
    isIdle: (): boolean => waiting.length === 0,
    advance: async (steps: number): Promise<void> => {
      await settled();
      for (let step = 0; step < steps && waiting.length > 0; step++) {
        waiting.shift()?.();
        await settled();
      }
    },
    /** Delivers the other page's changes. */
    refresh: (): void => {
      notes.receive(machine.notes());
      if (isSite) drafts.refresh(journal.recover([]));
    },
  };
}

const action = fc.record({
  act: fc.constantFrom(
    "type",
    "type",
    "type",
    "type",
    "save",
    "save",
    "refresh",
    "reload",
    "storage",
    "folder",
    "files",
  ),
  page: fc.nat(1),
  kind: fc.constantFrom(...kinds),
  field: fc.nat(1),
  separator: fc.constantFrom(" ", "\n", "\n\n"),
  isFull: fc.boolean(),
  steps: fc.constantFrom(0, 0, 1, 2, 3, 6, Infinity),
});

it.each([
  ["two tabs of a website", true],
  ["two windows of the editor", false],
])("%s lose nothing that was typed", async (_, isSite) => {
  const losesNothing = fc.property(fc.array(action, { maxLength: 80, size: "max" }), async (actions) => {
    const machine = new Machine(isSite);
    const pages = [openPage(machine), openPage(machine)];
    const words: string[] = [];
    let isStorageFull = false;
    for (const [index, { act, page: at, kind, field, separator, isFull, steps }] of actions.entries()) {
      if (act === "reload") pages[at] = openPage(machine);
      const page = pages[at]!;
      if (act === "type") {
        page.type[kind](field, `${separator}${kind}${index};`);
        (isStorageFull ? page.atRisk : words).push(`${kind}${index};`);
      } else if (act === "save") page.save[kind]();
      else if (act === "refresh") page.refresh();
      else if (act === "storage") machine.storage.setFull((isStorageFull = isFull));
      else if (act === "folder" || act === "files") machine[act].isFull = isFull;
      await page.advance(steps);
      if (page.isIdle() && page.drafts.state.failure === undefined) words.push(...page.atRisk.splice(0));
    }

    // Once there is space again, one page retries and the other is closed. A new page then saves whatever it shows.
    machine.storage.setFull((machine.folder.isFull = machine.files.isFull = false));
    await pages[0]!.advance(Infinity);
    pages[0]!.drafts.retry();
    await pages[0]!.advance(Infinity);
    words.push(...pages[0]!.atRisk);
    const last = openPage(machine);
    await last.advance(Infinity);
    for (const kind of kinds) last.save[kind]();
    await last.advance(Infinity);
    const minutes = isSite ? questions.map(({ id }) => last.minutes.entry(id).text) : machine.sessionFile;
    const saved = JSON.stringify([machine.notes(), minutes, machine.sentQuestions]);
    expect(words.filter((word) => !saved.includes(word))).toEqual([]);
    expect(last.drafts.state.drafts.filter(({ type }) => !(isSite && type === "minutes"))).toEqual([]);
  });
  await fc.assert(losesNothing, { numRuns: Number(process.env["FUZZ_RUNS"] ?? 150) });
});
