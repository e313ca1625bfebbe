// Random sequences of changes to notes, any of which may fail at any write. Every text that the reader types is a new
// word, so that it can be followed from file to file. The files are checked after each write, in case of a crash.
import { posix } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { withdrawOnSave } from "#programs/host/notes/withdraw-on-save";
import { isSummary, type Note, type NoteAudience, summaryStep } from "#reading/model/note";
import type { AddedNote } from "#reading/notes/note-change";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { saveInEditor } from "#test/support/stand-in/save-in-editor";
import { type BareStore, openBareStore } from "../fixtures/bare-store";
import { secret, type TargetName, targets } from "../fixtures/harbour-notes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterAll(() => void vi.useRealTimers());

const runCount = Number(process.env["FUZZ_RUNS"] ?? 13);

const contents = ["plain", "picture", "private", "private picture", "comment"] as const;
type Content = (typeof contents)[number];

interface Action {
  readonly kind:
    | "add"
    | "add three"
    | "import"
    | "summarise"
    | "edit"
    | "conflict"
    | "tag in the file"
    | "delete"
    | "move"
    | "move all"
    | "retag";
  /** The file that is changed, or that the note leaves. */
  readonly audience: NoteAudience;
  /** Chooses one of that file's notes. */
  readonly pick: number;
  readonly content: Content;
  readonly target: TargetName;
  /** The number of writes that succeed before one fails. */
  readonly failAfter: number | undefined;
}

const actionOf = (...kinds: readonly Action["kind"][]): fc.Arbitrary<Action> =>
  fc.record({
    kind: fc.constantFrom(...kinds),
    audience: fc.constantFrom("group", "personal"),
    pick: fc.nat(5),
    content: fc.constantFrom("plain", "picture", ...contents),
    target: fc.constantFrom(...(Object.keys(targets) as TargetName[])),
    failAfter: fc.option(fc.nat(4), { nil: undefined, freq: 2 }),
  });

const conflictCopy = "/club/spring/9-test (conflicted copy 2027-01-05).md";

const notesInConflictCopy = async ({ disk, store, entry, files }: BareStore): Promise<readonly Note[]> =>
  disk.paths.includes(conflictCopy)
    ? (await store.index.readFile({ ...files.group, markdown: Uri.file(conflictCopy) as never }, entry)).notes
    : [];

const wordsIn = (text: string): readonly string[] => text.match(/word\d+x/g) ?? [];
const isPrivate = ({ body, target }: AddedNote): boolean =>
  /#private|%%/.test(body) || target.quote?.exact.includes(secret) === true;

/** A reader who makes changes, and remembers what they may then expect of the files. */
class Reader {
  /** The words that have been saved, and not deleted. */
  readonly kept = new Set<string>();
  /** What the group must not see. */
  readonly personal = new Set([secret]);
  readonly #world: BareStore;
  #wordCount = 0;

  constructor(world: BareStore) {
    this.#world = world;
  }

  /** Resolves with the words that should have left the group's folder. */
  async act({ kind, audience, pick, content, target }: Action): Promise<readonly string[]> {
    const { store, entry, files, notesIn } = this.#world;
    const notes = await notesIn(audience);
    const note = notes[pick % notes.length];
    if (kind === "add three") return this.#addThree(audience, content, target);
    if (kind === "add" || kind === "import" || kind === "summarise" || !note)
      return this.#add(kind, audience, content, target);
    switch (kind) {
      case "edit":
        return this.#edit(note, audience, content);
      case "conflict":
        return this.#editInConflictCopy(note);
      case "tag in the file":
        return audience === "group" && !isSummary(note) && !isPrivate(note) ? this.#tagInFile(note) : [];
      case "delete":
        for (const word of wordsIn(note.body)) this.kept.delete(word);
        await store.change(entry, files[audience], { kind: "delete", id: note.id, seenBody: note.body });
        return audience === "group" ? wordsIn(note.body) : [];
      case "move":
        return audience === "group" ? this.#withdraw(note) : this.#share(note);
      case "move all": {
        const shared = await notesIn("group");
        await store.moveToPersonalFolder(entry, files.group, shared);
        return shared.flatMap(({ body }) => wordsIn(body));
      }
      case "retag":
        await store.updateDetails(entry, { tags: [`${secret}-${pick}`] });
        return [];
    }
  }

  /** Returns new text. A pasted picture starts in the personal folder, and is named after its word. */
  #type(content: Content, isPersonal: boolean): string {
    const word = `word${++this.#wordCount}x`;
    if (isPersonal || content.startsWith("private") || content === "comment") this.personal.add(word);
    if (content.endsWith("picture")) this.#world.disk.put(`/reader/pictures/n-${word}.pasted.png`, "PNG");
    const text = content.endsWith("picture") ? `![](../pictures/n-${word}.pasted.png)` : word;
    if (content === "comment") return `${text} %% aside %%`;
    return content.startsWith("private") ? `${text} #private` : text;
  }

  #keep(text: string): void {
    for (const word of wordsIn(text)) this.kept.add(word);
  }

  async #add(kind: Action["kind"], audience: NoteAudience, content: Content, target: TargetName): Promise<[]> {
    const { store, entry, files } = this.#world;
    const isPersonal = audience === "personal" || (kind !== "summarise" && target === "private words");
    const fields = { id: `n-${this.#wordCount}`, kind: "note", done: false } as const;
    const section = (): string => this.#type("plain", isPersonal);
    // An import brings no pictures.
    const typed = kind === "import" ? (content.replace(/ ?picture/, "") as Content) || "plain" : content;
    const note: AddedNote =
      kind === "summarise"
        ? { ...fields, answers: summaryStep, target: { session: "" }, body: `${section()}\n\n## More\n\n${section()}` }
        : { ...fields, target: targets[target], body: this.#type(typed, isPersonal) };
    const time = new Date().toISOString();
    if (kind === "import") await store.addTo(entry, files[audience], [{ ...note, created: time, modified: time }]);
    else await store.change(entry, files[audience], { kind: "add", note });
    this.#keep(note.body);
    return [];
  }

  /** The notes that arrive while the first is being written are saved together. */
  async #addThree(audience: NoteAudience, content: Content, target: TargetName): Promise<[]> {
    const saves = Array.from({ length: 3 }, () => this.#add("add", audience, content, target));
    await Promise.allSettled(saves);
    await Promise.all(saves);
    return [];
  }

  /** A sync program keeps another computer's version of the group's file, in which a note has one more word. */
  async #editInConflictCopy({ body }: Note): Promise<[]> {
    const { disk, cache, store, entry, files } = this.#world;
    const { markdown } = (await store.index.readFile(files.group, entry)).texts;
    const edited = `${body} ${this.#type("plain", false)}`;
    disk.put(conflictCopy, markdown.replace(body, edited));
    this.#keep(edited);
    await cache.revalidate();
    expect((await store.index.troublesOf(entry)).copies).toHaveLength(1);
    return [];
  }

  /** The reader types a tag into the group's file, and saves it in the editor. */
  async #tagInFile({ body }: Note): Promise<readonly string[]> {
    const { read, files, settle } = this.#world;
    const { path } = files.group.markdown;
    const edited = `${body} ${this.#type("plain", false)} #private`;
    await saveInEditor(path, read(path).replace(body, edited));
    this.#keep(edited);
    for (let second = 0; second < 10; second++) await settle();
    return wordsIn(edited);
  }

  async #edit(note: Note, audience: NoteAudience, content: Content): Promise<readonly string[]> {
    const { store, entry, files } = this.#world;
    const body = `${note.body} ${this.#type(isSummary(note) ? "plain" : content, audience === "personal")}`;
    await store.change(entry, files[audience], { kind: "edit", id: note.id, fields: { body }, base: note });
    this.#keep(body);
    return audience === "group" && /#private|%%/.test(body) ? wordsIn(body) : [];
  }

  async #withdraw(note: Note): Promise<readonly string[]> {
    const { store, entry, files } = this.#world;
    const versions = [note, ...(await notesInConflictCopy(this.#world)).filter(({ id }) => id === note.id)];
    await store.move({ entry, files: files.group }, { entry, files: files.personal }, note.id, {});
    return versions.flatMap(({ body }) => wordsIn(body));
  }

  async #share(note: Note): Promise<[]> {
    const { store, entry, files } = this.#world;
    const share = () => store.move({ entry, files: files.personal }, { entry, files: files.group }, note.id, {});
    if (isPrivate(note)) {
      await expect(share()).rejects.toThrow("stays personal");
      return [];
    }
    const [firstSection = ""] = note.body.split("\n\n## More");
    for (const word of wordsIn(firstSection)) this.personal.delete(word);
    await share();
    return [];
  }
}

/** Returns what is wrong with the files. One that is being replaced exists only as its draft, which counts. */
function faultsIn({ disk }: BareStore, { kept, personal }: Reader): readonly string[] {
  const shared = JSON.stringify(disk.textsUnder("/club"));
  const markdown = Object.entries(disk.textsUnder("")).flatMap(([path, text]) => (path.includes(".md") ? text : []));
  return [
    ...[...personal].filter((word) => shared.includes(word)).map((word) => `the group has ${word}`),
    ...[...kept].filter((word) => !markdown.some((text) => text.includes(word))).map((word) => `${word} is lost`),
  ];
}

/** Returns what is wrong with the notes, as they are read. */
async function faultsInNotes(world: BareStore, { kept }: Reader): Promise<readonly string[]> {
  const { disk, files, notesIn } = world;
  const faults: string[] = [];
  const unread = new Set(kept);
  for (const audience of ["group", "personal"] as const)
    for (const note of await notesIn(audience)) {
      for (const word of wordsIn(note.body)) unread.delete(word);
      if (!isSummary(note) && note.created === "") faults.push(`${note.id} has no anchor`);
      for (const path of note.body.match(/\.\.\/pictures.*?png/g) ?? [])
        if (!disk.paths.includes(posix.join(files[audience].markdown.path, "..", path))) faults.push(`no ${path}`);
    }
  for (const { body } of await notesInConflictCopy(world)) for (const word of wordsIn(body)) unread.delete(word);
  return [...faults, ...[...unread].map((word) => `${word} is in no note`)];
}

async function play(actions: readonly Action[]): Promise<void> {
  // A search would also find the anchors that an interrupted first save leaves, and ask about their file.
  const world = openBareStore({ searchesFolders: actions.some(({ kind }) => kind === "conflict") });
  const reader = new Reader(world);
  const noteFolders = { roots: [{ uri: Uri.file("/club"), kind: "workspace" }] } as const;
  const saving = withdrawOnSave(world.store, fake({ noteFolders, everywhere: async () => [world.entry] }), world.cache);
  const faults: string[] = [];
  world.disk.changed.event(() => void faults.push(...faultsIn(world, reader)));
  let failureCount = 0;
  try {
    for (const action of actions) {
      const earlierFailures = failureCount;
      let writeCount = 0;
      world.disk.beforeRequest = (request) => {
        if (!/^write .*\.(?:md|json|png)$/.test(request) || writeCount++ !== action.failAfter) return;
        failureCount++;
        throw new Error("EIO: i/o error");
      };
      const withdrawn = await reader.act(action).catch((error: Error) => {
        // An earlier failure may have left two versions of a note, which the store refuses to choose between.
        const isExpected =
          failureCount > earlierFailures || (failureCount > 0 && /changed elsewhere/.test(error.message));
        if (!isExpected || error.name !== "NoteNotSavedError") throw error;
        return [];
      });
      if (failureCount === earlierFailures) for (const word of withdrawn) reader.personal.add(word);
      expect([...faults, ...faultsIn(world, reader), ...(await faultsInNotes(world, reader))]).toEqual([]);
    }
  } finally {
    saving.dispose();
    world.close();
  }
}

const inGroup = { audience: "group", pick: 0, target: "public words", failAfter: undefined } as const;

/** A shared note gains a tag. Few random sequences have that, so this one always runs. */
const madePrivate: [Action[], Action[]] = [
  [{ ...inGroup, kind: "add", content: "picture" }],
  [{ ...inGroup, kind: "edit", content: "private picture" }],
];

it.each([undefined, 1, 3])(
  "a shared note that gains a comment leaves the group whole (failing write: %s)",
  (failAfter) =>
    play([
      { ...inGroup, kind: "add", content: "picture" },
      { ...inGroup, kind: "edit", content: "comment", failAfter },
    ]),
);

it.each([undefined, 1, 3])("notes that are added at once are all kept (failing write: %s)", (failAfter) =>
  play([
    { ...inGroup, kind: "add", content: "plain" },
    { ...inGroup, kind: "add three", content: "plain", failAfter },
  ]),
);

it.each([undefined, 2, 3])("a note leaves the group with its conflict copy's text (failing write: %s)", (failAfter) =>
  play([
    { ...inGroup, kind: "add", content: "plain" },
    { ...inGroup, kind: "conflict", content: "plain" },
    { ...inGroup, kind: "move", content: "plain", failAfter },
  ]),
);

it.each([undefined, 0, 1, 2, 3, 4])(
  "a note that is tagged in its file leaves the group (failing write: %s)",
  (failAfter) =>
    play([
      { ...inGroup, kind: "add", content: "picture" },
      { ...inGroup, kind: "add", content: "plain" },
      { ...inGroup, kind: "tag in the file", content: "plain", failAfter },
    ]),
);

it("no sequence of changes and failed writes loses text, or gives the group anything personal", () => {
  const first = fc.array(actionOf("add", "add", "import", "summarise"), { minLength: 2, maxLength: 3 });
  const kinds = ["add", "edit", "edit", "delete", "move", "move", "move", "move all", "retag"] as const;
  const later = fc.array(actionOf(...kinds, "tag in the file"), { minLength: 3, maxLength: 6 });
  return fc.assert(
    fc.property(first, later, (additions, changes) => play([...additions, ...changes])),
    { numRuns: runCount, examples: [madePrivate] },
  );
});
