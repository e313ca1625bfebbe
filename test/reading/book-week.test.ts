// A week on a chapter: its book is found and named, and its code stays code.
import { expect, it } from "vitest";
import { textWithListings } from "#reading/articles/listing-text";
import { notebookAsMarkdown } from "#reading/export/notebook-markdown";
import { notebookAsHtml } from "#reading/export/export-notebook";
import { noteMarkdown } from "#reading/render/exported-notes";
import { meetingAfter } from "#reading/meeting/next-meeting";
import { newQuestionFiles } from "#reading/meeting/question-files";
import { agendaOf } from "#reading/meeting/render-agenda";
import { fenceCode } from "#reading/markdown/code-quotation";
import type { Note } from "#reading/model/note";
import { formatPlainCitation, sourceName } from "#reading/model/citation";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { publicSeason } from "#reading/publishing/privacy";
import { publicNotebook } from "#reading/export/public-notebook";
import { publicNotes } from "#reading/publishing/public-notes";
import { readSeason } from "#reading/season/read-season";
import type { SessionFile } from "#reading/session/session-file";

const labs = { lab: () => undefined, ids: [] };
const book = "The Art of Ferry Systems: a primer";
const code = "if (a[i](x) && *p) {\n\n  match([^a], '\\*');\n:::\n}";

function week(title: string, questions: readonly SessionFile[] = []) {
  const source = `---\nid: w\nnumber: 1\ntitle: "${title}"\nmeeting: 2099-01-01\nreadings: [{ id: r, role: primary, kind: paper, title: "${title}", authors: [] }]\n---\n`;
  const settings = `---\nid: club\ntitle: Club\nbook: "${book}"\nbookFile: book.pdf\n---\n`;
  const season = publicSeason(readSeason(settings, "club", [{ fileName: "1.md", source }, ...questions], labs).season);
  const session = season.sessions[0]!;
  return { season, session, reading: session.readings[0]!, agenda: agendaOf(season, session, labs, false) };
}

it.each(["Art of Ferry Systems", "the ferry book", "AFS", "Textbook"])("“%s” is the season's book", (name) => {
  expect(week(`${name}, ch. 6`).reading.file).toBe("book.pdf");
});

it.each(["Ferry Systems", "the tram book", "Art of Ferry Systems II"])("“%s” is another book", (name) => {
  expect(week(`${name}, ch. 6`).reading.file).toBeUndefined();
});

it("names the book in the announcement, the recap, a quotation and a citation", () => {
  const { season, reading, agenda } = week("Chapter 6: Locks");
  for (const text of [
    meetingAfter(season, 0, "en")?.title,
    agenda.title,
    sourceName(reading),
    formatPlainCitation(reading),
  ])
    expect(text).toContain("Ferry Systems");
});

it("keeps a question's code on its way to the meeting", () => {
  const question = { text: "Why `a_b` and *p?", by: "", passage: fenceCode(code) };
  const { agenda } = week("Chapter 6", newQuestionFiles(week("Chapter 6").session, [question], 0));
  expect(agenda.questions).toMatchObject([{ html: "Why <code>a_b</code> and *p?", passage: question.passage }]);
});

it.each(["[^a-z]+", "a[i](std::move)"])("shows `%s` in a question as it was typed", (span) => {
  const files = newQuestionFiles(week("Chapter 6").session, [{ text: `Why \`${span}\`?`, by: "" }], 0);
  expect(week("Chapter 6", files).agenda.questions).toMatchObject([{ html: `Why <code>${span}</code>?` }]);
});

it("exports quoted code as a block", () => {
  const citation = { reading: "r", page: "1", quotation: "a<b>\n  c", isCode: true };
  const note = { kind: "note", body: "", target: { session: "w" }, citation } as Note;
  expect(noteMarkdown(note, { session: "w", readings: [], pictures: [], notes: [] })).toContain(
    "> ```\n> a<b>\n>   c\n> ```",
  );
  const items = [citation.quotation, "SECRET #private"].map((each) => ({ context: "p. 1", code: each, text: "" }));
  const brief = publicNotebook({ title: "", subtitle: "", lists: [{ title: "Notes", items }] });
  expect(notebookAsMarkdown(brief, "")).toContain(fenceCode(citation.quotation));
  expect(notebookAsHtml(brief, { css: "", linkBase: "", renderNote: () => "" })).toContain(
    "<pre>a&lt;b&gt;\n  c</pre>",
  );
  expect(JSON.stringify(brief)).not.toContain("SECRET");
});

it.each(
  [
    "f(); %%SECRET%%",
    "if (x) {\n\n    f(); %%SECRET%%\n}",
    "    f(); <!-- SECRET -->",
    "f(); `x %%SECRET%% y`",
    'f(); printf("%d%%", a); %%SECRET%%',
    "f(); is 5%% faster %%SECRET",
    "f(); %%“a” · SECRET%% g();",
  ].flatMap((passage) => [true, false].map((isCode) => [passage, isCode] as const)),
)("withholds a note with a comment in the quotation %j (code: %s)", (passage, isCode) => {
  const citation = { quotation: passage, isCode, around: { printed: `${passage} g();` } };
  const quote = { exact: passage, prefix: "", suffix: "" };
  const note = { kind: "note", body: "", target: { session: "w", quote }, citation } as Note;
  const items = [isCode ? { context: "p. 1", code: passage, text: "" } : { context: `“${passage}”`, text: "" }];
  const brief = publicNotebook({ title: "", subtitle: "", lists: [{ title: "Notes", items }] });
  expect([brief.lists[0]?.items, publicNotes([note])]).toEqual([[], []]);
});

it("copies a printed listing with its indentation and without its numbers, unless the whole paper is typewritten", () => {
  const piece = (text: string, x: number, row: number, pitch: number, endsLine = true) => ({
    text,
    x,
    y: 600 - 12 * row,
    width: pitch * text.length,
    height: 10,
    font: "f",
    endsLine,
  });
  const lines = ["push(int data) {", "  int l;", "", "  l = data;", "}"];
  const listing = lines.flatMap((line, row) => [
    piece(row === 1 ? "" : String(8 + row), 80, row, 4, line === ""),
    ...(line ? [piece(line.trim(), 100 + 6 * line.search(/\S/), row, 6)] : []),
  ]);
  const copied = (pitch: number) => {
    const prose = Array.from({ length: 9 }, (_, row) => piece("The ferry leaves at noon.", 80, row + 6, pitch));
    const paper = buildPaperText([[...listing, ...prose]]);
    return textWithListings(new PassageFinder(paper), {
      start: paper.text.indexOf("push"),
      end: paper.text.indexOf("}") + 1,
    });
  };
  expect([copied(4.3), copied(6)]).toEqual([lines.join("\n"), undefined]);
});
