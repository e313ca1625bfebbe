// Importing the files that other programs write, and exporting for Hypothesis.
import { describe, expect, it } from "vitest";
import { hypothesisFiles } from "#reading/notes/hypothesis-file";
import type { Note } from "#reading/model/note";
import { addNotes, type NewNote, readNotes } from "#reading/notes/notes";
import { assignToSession, readAnnotations, type ImportedNote } from "#reading/notes/notes-annotations";
import { publicSession } from "#reading/publishing/privacy";
import { publicNotes } from "#reading/publishing/public-notes";
import { parse, sessionText } from "../session/session-text";

const at = "2026-12-01T12:00:00Z";
const { session } = parse(
  sessionText({
    readings:
      "\n  - { id: one, role: primary, kind: paper, title: One, authors: [Ada] }\n" +
      '  - { id: two, role: related, kind: paper, title: Two, authors: [Ben], link: "https://www.papers.example/two.pdf" }',
  }),
);

function read(file: unknown): readonly ImportedNote[] {
  const found = readAnnotations(JSON.stringify(file), at);
  expect(found?.problems).toEqual([]);
  return found?.notes ?? [];
}

const why = {
  id: "a",
  text: "Why a majority?",
  tags: ["Paxos"],
  created: at,
  updated: at,
  target: [
    { source: "https://papers.example/x", selector: [{ type: "TextQuoteSelector", exact: "any two majorities" }] },
  ],
};

describe("importing Hypothesis annotations", () => {
  it("takes a blank quotation for none", () => {
    const target = [{ selector: [{ type: "TextQuoteSelector", exact: " " }] }];
    expect(read([{ ...why, target }]).map((note) => note.target.quote)).toEqual([undefined]);
  });

  it.each([
    ["its export", { export_date: at, annotations: [why] }],
    ["its API", { total: 1, rows: [why] }],
    ["a plain list", [why]],
  ])("keeps the comment, tags and passage from %s", (_name, file) => {
    expect(read(file)).toMatchObject([
      { kind: "note", body: "Why a majority?\n\n#paxos", target: { quote: { exact: "any two majorities" } } },
    ]);
  });

  it("creates one note for each quote selector of a target", () => {
    const selector = [
      { type: "TextQuoteSelector", exact: "the first" },
      { type: "TextQuoteSelector", exact: "and the second" },
    ];
    const notes = read([{ ...why, target: [{ source: "x", selector }] }]);
    expect(notes.map(({ kind, body, target }) => [kind, body !== "", target.quote?.exact])).toEqual([
      ["note", true, "the first"],
      ["highlight", false, "and the second"],
    ]);
    expect(new Set(notes.map(({ id }) => id)).size).toBe(2);
  });

  it("turns an annotation on a PDF into a citation of the reading with that URL", () => {
    const selector = [
      { type: "PageSelector", index: 6, label: "139" },
      { type: "TextQuoteSelector", exact: "any two\nmajorities" },
    ];
    const [note] = read([{ ...why, target: [{ source: "http://papers.example/two.pdf#page=7", selector }] }]);
    expect(note && assignToSession(session, note)).toMatchObject({
      citation: { reading: "two", page: "139", quotation: "any two majorities" },
      target: {},
    });
  });
});

describe("importing Zotero annotations", () => {
  const comment = "Compare with Raft";
  it.each([
    [
      "its own list",
      {
        key: "AB12",
        type: "highlight",
        text: "a quorum",
        comment,
        color: "#ff6666",
        pageLabel: "iv",
        tags: [{ name: "Quorums" }],
        dateModified: at,
      },
    ],
    [
      "its API",
      {
        key: "AB12",
        data: {
          itemType: "annotation",
          annotationText: "a quorum",
          annotationComment: comment,
          annotationColor: "#ff6666",
          annotationPageLabel: "iv",
          tags: [{ tag: "Quorums" }],
          dateModified: at,
        },
      },
    ],
  ])("keeps the comment, tags, colour and page from %s", (_name, item) => {
    const [note] = read([item]);
    expect(note && assignToSession(session, note)).toMatchObject({
      kind: "note",
      body: `${comment}\n\n#quorums #red`,
      citation: { reading: "one", page: "iv", quotation: "a quorum" },
      modified: at,
    });
  });

  it("puts the page number in the body if the session has no reading", () => {
    const [note] = read([{ text: "a quorum", comment: "", pageLabel: "4" }]);
    expect(note && assignToSession({ ...session, readings: [] }, note)).toMatchObject({
      kind: "note",
      body: "p. 4\n\na quorum",
    });
  });
});

it("importing a Readium annotation set keeps the comment, tags and colour", () => {
  const set = {
    "@context": "http://www.w3.org/ns/anno.jsonld",
    type: "AnnotationSet",
    items: [
      {
        id: "urn:uuid:1",
        type: "Annotation",
        motivation: "highlighting",
        created: at,
        target: { source: "OEBPS/chapter1.html", selector: [{ type: "TextQuoteSelector", exact: "clocks" }] },
        body: { type: "TextualBody", value: "Which ones?", tags: ["time"], color: "yellow" },
      },
    ],
  };
  expect(read(set)).toMatchObject([{ body: "Which ones?\n\n#time #yellow", target: { quote: { exact: "clocks" } } }]);
});

describe("exporting notes to Hypothesis", () => {
  const quote = { exact: "It is.", prefix: "Is it?\n", suffix: "\n", start: 7 };
  const notes: readonly Note[] = [
    {
      id: "n-1",
      kind: "note",
      done: false,
      body: "Is it? #time",
      target: { session: "s9", quote },
      created: at,
      modified: at,
    },
    {
      id: "n-2",
      kind: "note",
      done: false,
      body: "So?",
      citation: { reading: "two", page: "7", quotation: "So it is" },
      target: { session: "s9" },
      created: "",
      modified: "",
    },
    {
      id: "n-3",
      kind: "note",
      done: false,
      body: "All of it",
      citation: { reading: "one", page: "3", quotation: "" },
      target: { session: "s9" },
      created: at,
      modified: at,
    },
  ];
  const files = hypothesisFiles(publicSession(session), publicNotes(notes), at);
  const annotations = files.flatMap(({ file }) => file.annotations);

  it("writes one file per document", () => {
    expect(files.map(({ reading, file }) => [reading, new Set(file.annotations.map(({ uri }) => uri)).size])).toEqual([
      ["", 1],
      ["two", 1],
    ]);
  });

  it("grants read permission to the annotation's user, as the Hypothesis importer requires", () => {
    for (const { user, permissions } of annotations) expect(permissions.read).toEqual([user]);
  });

  it("writes every field that the Hypothesis importer reads", () => {
    for (const { user, uri, text, tags, target, document, created } of annotations) {
      expect([user, uri, text, created].every((value) => typeof value === "string" && value !== "")).toBe(true);
      expect([Array.isArray(tags), target.length, target[0].source, document.title.length]).toEqual([true, 1, uri, 1]);
    }
    expect(annotations.map(({ uri, text, tags }) => [uri, text, tags])).toEqual([
      ["urn:idsrg:session:s9", "Is it? #time", ["time"]],
      ["urn:idsrg:session:s9", "p. 3: One\n\nAll of it", []],
      ["https://www.papers.example/two.pdf", "So?", []],
    ]);
  });

  it("round-trips notes without duplicates", () => {
    const back = files.flatMap(({ file }) =>
      (readAnnotations(JSON.stringify(file), at)?.notes ?? []).map((note) => assignToSession(session, note)),
    );
    const texts = addNotes({ markdown: "", anchors: "" }, session, back);
    const found = readNotes(texts?.markdown ?? "", texts?.anchors ?? "", session).notes;
    expect(found.map(({ id }) => id).toSorted()).toEqual(["n-1", "n-2", "n-3"]);
    expect(found.find(({ id }) => id === "n-1")).toEqual(notes[0]);
    expect(found.find(({ id }) => id === "n-2")?.citation).toEqual(notes[1]?.citation);
    expect(texts && addNotes(texts, session, back)).toEqual(texts);
  });
});

describe("importing a paginated export", () => {
  const one = { id: "a", text: "One", uri: "https://papers.example/one.pdf", target: [] };
  const read = (file: unknown): ReturnType<typeof readAnnotations> => readAnnotations(JSON.stringify(file), at);

  it("reports how many annotations are missing", () => {
    expect(read({ total: 500, rows: [one] })).toMatchObject({
      notes: [{ body: "One" }],
      problems: [expect.stringContaining("499 annotations are not in this file")],
    });
    expect(read({ type: "AnnotationCollection", first: "https://papers.example/page/1" })).toMatchObject({
      notes: [],
      problems: [expect.stringContaining("More annotations are not in this file")],
    });
  });

  it("reads every page that the file contains", () => {
    const next = {
      type: "AnnotationPage",
      items: [{ ...one, id: "b", text: "Two" }],
      next: "https://papers.example/3",
    };
    const file = read({ total: 3, first: { type: "AnnotationPage", items: [one], next } });
    expect(file?.notes.map(({ body }) => body)).toEqual(["One", "Two"]);
    expect(file?.problems).toEqual([expect.stringContaining("1 annotation is not")]);
  });
});

it("Zotero's formatting tags are removed from comments and quotations", () => {
  const [note] = read([
    { key: "K", text: "H<sub>2</sub>O is <i>water</i>", comment: "a <b>bold</b> claim, a < b", pageLabel: "3" },
  ]);
  expect(note).toMatchObject({ body: "a bold claim, a < b", citation: { quotation: "H2O is water" } });
});

it("addNotes imports 4,000 annotations in one batch", () => {
  const many = Array.from({ length: 4000 }, (_, index): NewNote => ({
    id: `n-${index}`,
    kind: "note",
    done: false,
    target: { session: "s9" },
    body: `Note ${index}`,
    created: "",
    modified: "",
  }));
  const { markdown = "", anchors = "" } = addNotes({ markdown: "", anchors: "" }, session, many) ?? {};
  expect(readNotes(markdown, anchors, session).notes.map(({ body }) => body)).toEqual(many.map(({ body }) => body));
});
