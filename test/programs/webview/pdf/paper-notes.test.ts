// The decisions about a PDF's notes: when they open, which are shown, and what an import makes of annotations.
import { describe, expect, it } from "vitest";
import { emptyDraft } from "#programs/webview/notes/note-drafts";
import { onPage, pageAt } from "#programs/webview/notes/note-location";
import { noNotes } from "#programs/webview/notes/notes-state";
import { citationAt } from "#programs/webview/pdf/notes/citations";
import type { EmbeddedAnnotation } from "#programs/webview/pdf/notes/embedded-annotations";
import { annotationsToNotes, isImported } from "#programs/webview/pdf/notes/import-annotations";
import { sentenceFrom } from "#programs/webview/pdf/notes/next-sentence";
import { haveSameMarks, markedAreas, notesOnPaper, notesWithCards } from "#programs/webview/pdf/notes/shown-notes";
import { noFile, type PaperNotesEvent, update } from "#programs/webview/pdf/notes/state";
import type { Note } from "#programs/wire/note";

const area = { left: 1, bottom: 2, right: 3, top: 4 };
const citation = { reading: "paper", page: "1", quotation: "" };
const noteOf = (id: string, rest: Partial<Note> = {}) =>
  ({ id, kind: "highlight", body: "", citation, ...rest }) as Note;

/** The transitions only pass the browser's objects on, so a name stands in for each. */
const named = (name: string) => name as never;
const opened: PaperNotesEvent = { kind: "opened", early: named("early") };
const read: PaperNotesEvent = { kind: "read", text: named("text"), version: named("version") };
const closed: PaperNotesEvent = { kind: "closed" };
const rendered = (number: number): PaperNotesEvent => ({ kind: "rendered", page: { number } as never });
const highlight = { kind: "requested", request: { kind: "highlight", range: named("range") } } as const;
const question = { kind: "requested", request: { kind: "question", range: undefined } } as const;

const stateAfter = (...events: PaperNotesEvent[]) => events.reduce((state, event) => update(state, event)[0], noFile);
const lastEffects = (...events: PaperNotesEvent[]) =>
  update(stateAfter(...events.slice(0, -1)), events.at(-1)!).slice(1);
const removal = { kind: "removeEarly", early: "early" };
const mounting = { kind: "mount", text: "text", pages: [] };

it("opens the notes that were requested while the paper loaded, once and in order", () => {
  const events = [question, opened, highlight, closed, opened, read];
  const deferred = [question, highlight].map(({ request }) => ({ kind: "composeDeferred", request }));
  expect(lastEffects(...events)).toEqual([removal, mounting, ...deferred]);
  expect(lastEffects(...events, closed, opened, read)).toEqual([removal, mounting]);
});

it("opens a note at once if the text has been read, and otherwise says that it will", () => {
  expect(lastEffects(opened, read, question)).toEqual([{ kind: "compose", request: question.request }]);
  expect(JSON.stringify(lastEffects(opened, highlight))).toContain("selection will be used");
  expect(JSON.stringify(lastEffects(opened, read, closed, question))).toContain("note will open");
});

it("removes the provisional highlights of a file that is never read", () => {
  expect([closed, opened, rendered(1)].map((event) => lastEffects(opened, event))).toEqual([[removal], [removal], []]);
});

it("maps only the pages of the current file, but can still cite a closed one", () => {
  const effects = lastEffects(opened, rendered(1), closed, opened, rendered(2), rendered(3), rendered(2), read);
  expect(effects[1]).toMatchObject({ pages: [{ number: 2 }, { number: 3 }] });
  expect(stateAfter(opened, read, closed)).toMatchObject({ file: { kind: "closed" }, version: "version" });
});

it("gives an area to the note that is being adjusted, unless that was finished or cancelled", () => {
  const adjusting: PaperNotesEvent = { kind: "adjusting", adjustment: named("note") };
  const drawn = { kind: "areaDrawn", area: onPage(1, area) } as const;
  const cancelled = { ...drawn, area: undefined };
  expect(lastEffects(adjusting, drawn)).toEqual([{ kind: "useArea", area: drawn.area, adjustment: "note" }]);
  expect(lastEffects(adjusting, cancelled)).toEqual([]);
  for (const end of [drawn, cancelled])
    expect(lastEffects(adjusting, end, drawn)).toEqual([{ kind: "useArea", area: drawn.area }]);
});

describe("the notes that are shown", () => {
  const draft = emptyDraft("note", onPage(7, area));
  const uncited = noteOf("uncited", { citation: undefined });

  it("leave out those on another paper", () => {
    expect(["paper", "other"].map((id) => notesOnPaper([noteOf("a"), uncited], id).length)).toEqual([2, 1]);
  });

  it("all get cards up to a hundred, and beyond that only if they are near, in use or unplaced", () => {
    const { revealed } = stateAfter({ kind: "revealed", id: "1" }, { kind: "revealed", id: "2" });
    const cards = (length: number) =>
      notesWithCards(
        [uncited, ...Array.from({ length }, (_, at) => noteOf(`${at + 1}`))].map((note, page) => ({
          note,
          location: onPage(page),
        })),
        {
          isOnPages: (note) => note !== uncited,
          currentPage: 50,
          revealed,
          changedIds: new Set(["3"]),
          editors: [{ draft: { ...draft, id: "4" } }],
          pageOf: (location) => (pageAt(location) === 5 ? undefined : pageAt(location)),
        },
      ).map(({ note }) => note.id);
    expect(cards(100)).toHaveLength(100);
    expect(cards(101).join(" ")).toBe("1 2 3 4 5 47 48 49 50 51 52 53");
  });

  it("mark another member's area in grey, whichever colour they chose", () => {
    const note = noteOf("a", { colour: "blue", author: "mei" });
    expect(markedAreas([{ note, location: onPage(1, area) }], [])).toMatchObject([{ colour: "theirs" }]);
  });

  it("mark each area once, unless it is lost", () => {
    const locations = [
      onPage(1, area),
      onPage(2, area, { kind: "changed" }),
      onPage(3, area, { kind: "lost" }),
      onPage(4),
    ];
    const saved = locations.map((location) => ({ note: noteOf("a", { colour: "blue" }), location }));
    expect(markedAreas(saved, [{ draft }, { draft: { ...draft, id: "a" } }])).toMatchObject([
      { id: "a", page: 1, area, colour: "blue", isChanged: false },
      { page: 2, isChanged: true },
      { id: undefined, page: 7, kind: "note" },
    ]);
  });

  it("are marked again after any change but typing", () => {
    const editing = (change: Partial<typeof draft>) => ({ ...noNotes, editors: [{ draft: { ...draft, ...change } }] });
    const before = editing({});
    const changed = [
      editing({ colour: "pink" }),
      editing({ kind: "todo" }),
      editing(emptyDraft("note", onPage(8))),
      { ...before, notes: [] },
      { ...before, pending: [] },
    ];
    expect(haveSameMarks(before, editing({ text: "Why?" }))).toBe(true);
    expect(changed.filter((after) => haveSameMarks(before, after))).toEqual([]);
  });
});

it.each([
  ["The leader sends a ballot. Then", 0, "The leader sends a ballot."],
  ["The leader sends a ballot. Does each priest vote? Yes", 1, "Does each priest vote?"],
  ["Too short. It was shown by Li et al. Paxos agrees.\n", 0, "It was shown by Li et al. Paxos agrees."],
  [`${"x".repeat(600)}. The leader sends a ballot.\n`, 0, undefined],
])("finds the next whole sentence (%#)", (text, offset, sentence) => {
  const span = sentenceFrom(text, offset);
  expect(span && text.slice(span.start, span.end)).toBe(sentence);
});

describe("importing annotations", () => {
  const plain: EmbeddedAnnotation = {
    kind: "highlight",
    done: false,
    page: 1,
    words: "a quorum",
    comment: "",
    description: "",
    author: "",
    created: "",
  };
  const importing = (annotations: Partial<EmbeddedAnnotation>[], existing: Note[] = []) =>
    annotationsToNotes(
      annotations.map((each) => ({ ...plain, ...each })),
      "Ann",
      {
        existing,
        textLayers: undefined,
        citationAt: (location) => citationAt(location, "paper", String),
      },
    );

  it("repairs each wordless highlight once", () => {
    expect(importing([{ words: "one" }, { words: "two" }], [noteOf("a")])).toMatchObject({
      repairs: [{ id: "a", fields: { citation: { quotation: "one" } } }],
      notes: [{ citation: { quotation: "two" } }],
    });
  });

  it("repairs nothing else", () => {
    const others = [
      noteOf("a", { body: "Mine" }),
      noteOf("b", { kind: "note" }),
      noteOf("c", { citation: { ...citation, quotation: "x" } }),
    ];
    expect(importing([{}], others).repairs).toEqual([]);
    expect(importing([{ page: 2 }, { comment: "Why?" }, { area }], [noteOf("a")]).repairs).toEqual([]);
  });

  it("keeps the content, and the name of any other author", () => {
    const content = { kind: "todo", done: true, colour: "pink", created: "2021-06-01T00:00:00Z" } as const;
    const { notes } = importing([
      { ...content, area, comment: "Why?", description: "Struck out.", author: "Ben" },
      { author: "Ann" },
      { author: "Reader" },
      {},
    ]);
    expect(notes[0]).toMatchObject({
      ...content,
      body: "Why?\n\nStruck out.",
      citation: { area },
    });
    expect(notes.map(({ creator }) => creator)).toEqual(["Ben", undefined, undefined, undefined]);
  });

  it("recognises an annotation that is already a note", () => {
    const note = noteOf("a", { citation: { ...citation, quotation: "of a quo rum", area } });
    const matches = (change: Partial<EmbeddedAnnotation>) => isImported({ ...plain, ...change }, note);
    expect([{}, { description: "Red." }, { area }].map(matches)).not.toContain(false);
    expect(
      [{ comment: "Why?" }, { words: "a vote" }, { area: { ...area, left: 0 } }, { area: { ...area, top: 9 } }].map(
        matches,
      ),
    ).not.toContain(true);
  });
});
