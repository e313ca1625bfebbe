// Notes survive being exported into a PDF and imported again.
import { getDocument, type PDFDocumentProxy, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";
import { degrees, PDFDocument, StandardFonts } from "pdf-lib";
import { expect, it, onTestFinished } from "vitest";
import { toPlainText } from "#reading/export/plain-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import type { LocatedNote, NoteLocation } from "#programs/webview/notes/note-location";
import { annotatedPdf } from "#programs/webview/pdf/export/annotated-pdf";
import { notesToAnnotations } from "#programs/webview/pdf/export/annotations";
import { extractPaperText } from "#programs/webview/pdf/extract-text";
import { readEmbeddedAnnotations } from "#programs/webview/pdf/notes/embedded-annotations";
import { isImported } from "#programs/webview/pdf/notes/import-annotations";
import type { Note } from "#programs/wire/reader";

function open(bytes: Uint8Array): Promise<PDFDocumentProxy> {
  const task = getDocument({ data: bytes.slice(), verbosity: VerbosityLevel.ERRORS });
  onTestFinished(() => task.destroy());
  return task.promise;
}

/** The second page is in landscape, with its text turned to match. */
async function twoPages(): Promise<Uint8Array> {
  const pdf = await PDFDocument.create();
  const font = await pdf.embedFont(StandardFonts.Courier);
  pdf.addPage().drawText("The keeper lights the lamp at dusk.", { x: 60, y: 400, size: 10, font });
  const turned = pdf.addPage();
  turned.setRotation(degrees(90));
  turned.drawText("The tide turns at noon today.", { x: 300, y: 100, size: 10, font, rotate: degrees(90) });
  return pdf.save();
}

const tools = { measure: (text: string) => text.length, toPlainText };
const created = "2021-03-04T05:06:07.000Z";
const note = (location: NoteLocation, fields: Partial<Note>): LocatedNote => {
  const dates = { created, modified: "2022-01-02T03:04:05.000Z" };
  return {
    location,
    note: { id: "n-1", kind: "note", done: false, body: "", target: { session: "" }, ...dates, ...fields },
  };
};
const passage = (page: number, exact: string): NoteLocation => ({
  kind: "passage",
  page,
  quote: { exact, prefix: "", suffix: "", start: 0 },
});

it("keeps each note's kind, colour, passage or area, author and dates, on rotated pages too", async () => {
  const original = await twoPages();
  const passages = new PassageFinder(await extractPaperText(await open(original)));
  const notes = [
    note(passage(1, "lights the lamp"), { kind: "todo", done: true, body: "Check", author: "Ada" }),
    note(
      { kind: "area", page: 1, area: { left: 50, bottom: 60, right: 200, top: 300 } },
      { kind: "question", body: "Which?" },
    ),
    note(passage(1, "xyzzy plugh"), { body: "Lost" }),
    note(passage(1, "at dusk. The tide"), { kind: "highlight", colour: "pink" }),
    note(passage(2, "turns at noon"), { kind: "highlight", colour: "green" }),
  ];
  const annotations = notesToAnnotations(notes, passages, tools, "Me");
  const exported = await open(await annotatedPdf(original, annotations));
  expect(await readEmbeddedAnnotations(exported)).toMatchObject([
    { page: 1, kind: "todo", done: true, words: "lights the lamp", comment: "Check", created },
    { page: 1, kind: "question", area: { left: 50, bottom: 60, right: 200, top: 300 }, comment: "Which?" },
    { page: 1, kind: "note", words: "xyzzy plugh", comment: "Lost" },
    { page: 1, kind: "highlight", colour: "pink", words: "at dusk. The tide" },
    { page: 2, kind: "highlight", colour: "green", words: "turns at noon" },
  ]);
  const [first, second] = await Promise.all(
    [1, 2].map(async (page) => (await exported.getPage(page)).getAnnotations()),
  );
  expect(first?.[0]).toMatchObject({ titleObj: { str: "Ada" }, modificationDate: "D:20220102030405Z" });
  // Each character is 6 units long, and the passage starts at the tenth.
  const rect = [289, 152, 305, 234].map((value): unknown => expect.closeTo(value, -0.5));
  expect(second?.at(-1)).toMatchObject({ subtype: "Highlight", titleObj: { str: "Me" }, rect });
});

it("exports every kind of note in the colour that it has on the page", async () => {
  const original = await twoPages();
  const passages = new PassageFinder(await extractPaperText(await open(original)));
  const fields = [
    { kind: "highlight" },
    { kind: "note" },
    { kind: "question" },
    { kind: "todo" },
    { colour: "blue" },
  ] as const;
  const notes = fields.map((each) => note(passage(1, "lights the lamp"), each));
  const exported = await open(await annotatedPdf(original, notesToAnnotations(notes, passages, tools, "Me")));
  const annotations = (await (await exported.getPage(1)).getAnnotations()) as { color: Uint8ClampedArray }[];
  const [yellow, ...others] = annotations.map(({ color }) => color.join());
  expect(others.map((colour) => colour === yellow)).toEqual([true, true, true, false]);
});

it("marks neither reworded words nor a doubtful area, and quotes the old words", async () => {
  const passages = new PassageFinder(await extractPaperText(await open(await twoPages())));
  const area = { left: 50, bottom: 60, right: 200, top: 300 };
  const notes = [
    note(passage(1, "The keeper lights the lamp at dawn."), { body: "Why?" }),
    note({ kind: "area", page: 2, area, doubt: { kind: "changed" } }, { body: "Which?" }),
  ];
  expect(notesToAnnotations(notes, passages, tools, "Me")).toMatchObject([
    { subtype: "Text", comment: "“The keeper lights the lamp at dawn.”\n\nWhy?" },
    { subtype: "Text", page: 2, comment: "(Made on another version of this PDF.)\n\nWhich?" },
  ]);
});

it("imports another program's rectangles and colours", async () => {
  const pdf = await PDFDocument.load(await twoPages());
  for (const fields of [
    { Subtype: "Square", Rect: [10, 20, 110, 220] },
    {
      Subtype: "Highlight",
      Rect: [58, 396, 120, 410],
      QuadPoints: [58, 410, 120, 410, 58, 396, 120, 396],
      C: [0, 1, 0],
    },
  ])
    pdf.getPage(0).node.addAnnot(pdf.context.register(pdf.context.obj({ Type: "Annot", ...fields })));
  expect(await readEmbeddedAnnotations(await open(await pdf.save()))).toMatchObject([
    { kind: "note", area: { left: 10, bottom: 20, right: 110, top: 220 } },
    { kind: "highlight", colour: "green", words: "The keeper" },
  ]);
});

it.each([
  [
    "### Doubts\n\nIt is **not** `free`.[^1]\n\n[^1]: See *Table 2*.",
    "Doubts\n\nIt is not free.[1]\n\n[1] See Table 2.",
  ],
  ["- one\n  - two\n\n1. first\n2. second", "- one\n  - two\n\n1. first\n2. second"],
  ["Read [this](https://a.example/x_y_z) and [[raft|Raft]].", "Read this (https://a.example/x_y_z) and Raft."],
  ["So $a_i * b_i * c$ holds.\nNext line", "So $a_i * b_i * c$ holds.\nNext line"],
  ["> Quoted\n\n```js\nif (a)\n  b();\n```", "Quoted\n\nif (a)\n  b();"],
  ["| a | b |\n|---|---|\n| 1 | 2 |", "a | b\n1 | 2"],
  [
    "Why?\n\n> **Answer by A Model (a language model)**\n>\n> No.",
    "Why?\n\nAnswer by A Model (a language model)\n\nNo.",
  ],
  ["The `*p*` of the [[the-log|log]] is cont**end**ed.", "The *p* of the log is contended."],
])("exports %j as plain text, and imports it as it was written", async (body, comment) => {
  const original = await twoPages();
  const passages = new PassageFinder(await extractPaperText(await open(original)));
  const own = note({ kind: "page", page: 1 }, { body });
  const annotations = notesToAnnotations([own], passages, tools, "Me");
  expect(annotations).toMatchObject([{ comment }]);
  const [embedded] = await readEmbeddedAnnotations(await open(await annotatedPdf(original, annotations)));
  expect(embedded?.comment).toBe(body);
  expect(isImported(embedded!, own.note)).toBe(true);
});

it("restores the Markdown of a comment unless it was edited, and keeps no hidden copy of its words", async () => {
  const original = await twoPages();
  const passages = new PassageFinder(await extractPaperText(await open(original)));
  const body = "A **doubtful** claim.\n\nCheck it.";
  const area = { left: 10, bottom: 10, right: 90, top: 90 };
  const locations: readonly NoteLocation[] = [
    passage(1, "lights the lamp"),
    passage(1, "The keeper lights the lamp at dawn."),
    { kind: "area", page: 2, area, doubt: { kind: "changed" } },
  ];
  const notes = locations.map((location) => note(location, { body }));
  const annotations = notesToAnnotations(notes, passages, tools, "Me");
  expect(JSON.stringify(annotations.map(({ record }) => record))).not.toMatch(/doubtful|claim|Check/);
  const importedAfter = async (edit: (comment: string) => string) => {
    const edited = annotations.map((each) => ({ ...each, comment: edit(each.comment) }));
    const embedded = await readEmbeddedAnnotations(await open(await annotatedPdf(original, edited)));
    return embedded.map(({ comment }) => comment);
  };
  expect(await importedAfter((comment) => comment.replaceAll("\n", "\r"))).toEqual([
    body,
    body,
    `(Made on another version of this PDF.)\n\n${body}`,
  ]);
  expect(await importedAfter(() => "A sound claim.")).toEqual(Array(3).fill("A sound claim."));
});
