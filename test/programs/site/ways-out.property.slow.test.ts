// Random sessions and notes, with random private parts, go through every way out. No private word appears in any
// output. After Move Private Text, every other word of a session does, however its lines are wrapped or formatted.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { writeGroupPage } from "#reading/importer/write-page";
import { notebookAsMarkdown } from "#reading/export/notebook-markdown";
import { notebookAsHtml } from "#reading/export/export-notebook";
import { createNoteRenderer } from "#reading/notes/note-html";
import { renderHtmlExport } from "#reading/export/export-html";
import { renderMarkdownExport } from "#reading/export/export-markdown";
import { selectNotes } from "#reading/export/note-selections";
import { noMinutes } from "#reading/minutes/minutes";
import { recapOf } from "#reading/meeting/public-recap";
import { recapMessage } from "#reading/chat/message-format";
import { agendaOf } from "#reading/meeting/render-agenda";
import { hypothesisFiles } from "#reading/notes/hypothesis-file";
import { readNotes } from "#reading/notes/notes";
import { writeAnnotations } from "#reading/notes/notes-annotations";
import { exportedItems } from "#reading/export/notebook";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { publicNotebook } from "#reading/export/public-notebook";
import { textAround } from "#reading/publishing/withheld-passages";
import { calendar } from "#reading/schedule/calendar";
import type { Season } from "#reading/model/session";
import { DoubtError } from "#programs/site/check/doubts";
import { prepareSite } from "#programs/site/publishing";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { installationIn } from "#test/support/installation";
import { formatted, isSecret, points as entries, sectionsOf, wordsIn, Writer } from "#test/support/random-markdown";
import { siteProject } from "#test/support/site-project";
import { movedFiles } from "./moved-files";
import { folderWith, moveLosingNothing } from "./publishable";

const shapes = fc.record({
  sections: sectionsOf(1),
  points: entries,
  notes: entries,
  /** The index of the note above which a private heading stands. */
  privateFrom: fc.nat(8),
  privateFile: fc.nat(999).map((number) => ["session", "notes"][number % 12]),
});
type Shape = typeof shapes extends fc.Arbitrary<infer T> ? T : never;

const registry = { lab: () => undefined, ids: [] };
const seasonText = "---\nid: club\ntitle: Club\naudience: public\npublish: [notes]\n---\n";

/** Returns the texts of a session's file, in parts, and of its notes. */
function write(shape: Shape, writer: Writer, number: number) {
  const isHidden = shape.privateFile === "session";
  const title = writer.word(isHidden);
  const fields = `id: s${number}\nnumber: ${number}\ntitle: ${title}\nmeeting: 2001-03-11T17:00:00Z
readings: [{ id: tides, role: primary, kind: paper, title: Tides, authors: [] }]
groups: [{ id: g, title: Group }]\nstandfirst: >\n  ${writer.word(true)}\n  ${writer.word(true)} #private
${isHidden ? "tags: [private]\n" : ""}`;
  const points = writer.points(shape.points, `s${number}.g`, isHidden);
  const text = [...writer.sections(shape.sections, 2, isHidden), "## Discussion", ...points.map((each) => each.text)];
  const minutes = ["## Minutes (8 October)", ...points.map((each) => each.minutes)].join("\n\n");
  const source = `---\n${fields}---\n\n${text.join("\n\n")}\n\n${minutes}\n`;
  const plainNote = `**Note** ^n-cccccccccc\n\n${writer.word(isHidden)}\n`;
  return { title, text: text.join("\n"), minutes, source, notes: writeNotes(shape, writer), plainNote };
}

function writeNotes({ notes, privateFrom, privateFile }: Shape, writer: Writer): string {
  const texts = notes.flatMap(({ isPrivate, style, blocks }, at) => {
    const hides = isPrivate || at >= privateFrom || privateFile === "notes";
    const place = isPrivate ? ["label", "quotation", "body", "comment"][style % 4] : undefined;
    const tagIn = (part: string): string => (place === part ? " #private" : "");
    const note = [
      `**Note** on p. 1${tagIn("label")} ^n-aaaaaaaaa${at}`,
      `> ${writer.word(hides)}${tagIn("quotation")}\n>\n> — tides, p. 1`,
      // Comments do not nest.
      writer.paragraph(hides, place === "body", place === "comment" ? 0 : style),
      // Earlier releases copied a note's words into a link to it. This one leads to a note on another paper.
      ...(style % 5 === 0 ? [`[[other#^n-bbbbbbbbbb|${writer.word(true)}]]`] : []),
      ...writer.blocks(place === "comment" ? [] : blocks, hides, false),
    ];
    const heading = at === privateFrom ? [`## ${writer.word(true)} #private`] : [];
    return [...heading, ...(place === "comment" ? ["<!--", ...note, "-->"] : note)];
  });
  return `${privateFile === "notes" ? "---\ntags:\n  - private\n---\n\n" : ""}# Notes\n\n${texts.join("\n\n")}\n`;
}

const publicWordsIn = (...texts: readonly string[]): readonly string[] =>
  wordsIn(texts.join(" ")).filter((word) => !isSecret(word));

type Files = ReturnType<typeof write>;

/** A session's prose must be there only once it `hasMoved`. A note with any mark stays behind whole. */
function expectOutputs(
  written: Season,
  { title, notes: notesText, plainNote, ...files }: Files,
  hasMoved: boolean,
): void {
  const [text, minutes] = hasMoved ? [files.text, files.minutes] : ["", ""];
  const own = written.sessions[0]!;
  const season = publicSeason(written);
  const session = publicSession(own);
  const all = [notesText, own.isPrivate ? "" : plainNote].flatMap((each) => readNotes(each, "", own).notes);
  const { notes } = selectNotes(all, textAround(own, written)).paper;
  const sharedNotes = [
    plainNote,
    ...all.filter(({ id }) => notes.some((each) => each.id === id)).map(({ body }) => body),
  ];
  const options = { content: { session: "s1", readings: [], pictures: [], notes }, locale: "en-GB" };
  const agenda = agendaOf(season, session, registry, true);
  const recap = recapOf([], agenda.minuted, (id) => agenda.minutes[id] ?? noMinutes);
  const items = all.map((note) => ({
    key: note.id,
    note,
    heading: "",
    passage: note.citation?.quotation ?? "",
    text: note.body,
  }));
  const questions = own.points.map((point) => ({ context: "", text: point.text }));
  const lists = [exportedItems(items, () => ""), questions].map((each) => ({ title: "List", items: each }));
  const brief = publicNotebook({ title: "Brief", subtitle: "", lists }, own);
  const everything = [title, text, minutes, ...sharedNotes];
  const outputs = {
    html: [renderHtmlExport(season, session, registry, { ...options, css: "" }), everything],
    markdown: [
      renderMarkdownExport(season, session, registry, { ...options, pictureFile: () => "", drawingFile: () => "" }),
      everything,
    ],
    annotations: [writeAnnotations(session, notes, { season: "club", member: "" }), sharedNotes],
    hypothesis: [JSON.stringify(hypothesisFiles(session, notes, "")), []],
    "brief as HTML": [
      notebookAsHtml(brief, { css: "", linkBase: "", renderNote: createNoteRenderer(season, session, registry) }),
      [plainNote, ...session.points.map((point) => point.text)],
    ],
    "brief as Markdown": [notebookAsMarkdown(brief, ""), [plainNote]],
    calendar: [
      calendar(season, season.sessions, { stamp: 0, locale: "en-GB" })?.replaceAll("\r\n ", "") ?? "",
      [title],
    ],
    "group page": [writeGroupPage(season), [title]],
    meeting: [JSON.stringify(agenda), [title, minutes]],
    recap: [recapMessage(agenda, recap, () => undefined), [title, minutes]],
  } as const;
  for (const [name, [output, expected]] of Object.entries(outputs)) {
    const words = wordsIn(output);
    expect(words.filter(isSecret), `leaked by: ${name}`).toEqual([]);
    expect(
      publicWordsIn(...expected).filter((word) => !words.includes(word)),
      `missing from: ${name}`,
    ).toEqual([]);
  }
}

/** Answers most questions in memory first, because each answer on the disk has the whole season read again. */
async function moveEverything(folder: string): Promise<void> {
  mkdirSync(join(folder, "members-only"), { recursive: true });
  for (const fileName of readdirSync(folder).filter((name) => name.endsWith("-a.md")))
    for (const file of movedFiles({ fileName, source: readFileSync(join(folder, fileName), "utf8") }))
      writeFileSync(join(folder, file.fileName), file.source);
  await moveLosingNothing(folder);
}

/** A later session that has nothing private of its own repeats the minutes. */
async function expectStoppedThenMoved(files: Files): Promise<void> {
  const later = `---\nid: s2\nnumber: 2\ntitle: Later\nmeeting: 2001-03-18\n---\n\n${files.minutes}\n`;
  const texts = { "club/season.md": seasonText, "club/1-a.md": files.source, "club/2-a.md": later };
  const folder = join(folderWith(texts), "club");
  const read = async (): Promise<Season> => (await readSeasonFolder(folder, registry)).season;
  const before = await read();
  const [own] = before.sessions;
  expect(own?.isPrivate ?? own?.doubts?.length).toBeTruthy();
  expectOutputs(before, files, false);
  await moveEverything(folder);
  const after = await read();
  expect(after.sessions.flatMap(({ doubts = [], isPrivate }) => (isPrivate ? [] : doubts))).toEqual([]);
  expectOutputs(after, files, true);
  expect(wordsIn(JSON.stringify(publicSession(after.sessions[1]!))).filter(isSecret)).toEqual([]);
}

const numRuns = Number(process.env["FUZZ_RUNS"] ?? 10);

it("exports, the brief and the meeting get no private word, and after the move every public one", () =>
  fc.assert(
    fc.property(shapes, fc.integer({ min: 1, max: 4 }), async (shape, wordsPerLine) => {
      await expectStoppedThenMoved(write(shape, new Writer(wordsPerLine), 1));
      const files = write(shape, new Writer(Infinity), 1);
      await expectStoppedThenMoved({
        ...files,
        source: await formatted(files.source),
        notes: await formatted(files.notes),
      });
    }),
    { numRuns },
  ));

it("a public website stops, and after the move its data, search and calendars get every public word and no private one", async () => {
  const { root, out, write: writeFile } = siteProject();
  onTestFinished(() => rmSync(root, { recursive: true }));
  const installation = installationIn(root);
  writeFile("sessions/club/season.md", seasonText);
  const writer = new Writer(3);
  const expected = (await fc.sample(shapes, { numRuns })).flatMap((shape, at) => {
    const { title, text, source, notes, plainNote } = write(shape, writer, at + 1);
    const attached = `${writer.word(shape.privateFile === "session")}\n`;
    writeFile(`sessions/club/${at + 1}.txt`, attached);
    writeFile(
      `sessions/club/${at + 1}-a.md`,
      source.replace("## Discussion", `## Handout\n\n[zz0zz](${at + 1}.txt) <!-- public -->\n\n$&`),
    );
    writeFile(`notes/club/${at + 1}-a.member.md`, notes);
    writeFile(`notes/club/${at + 1}-a.other.md`, plainNote);
    return shape.privateFile === "session" ? [] : [title, text, plainNote, attached];
  });
  const folder = join(root, "sessions/club");
  await expect(prepareSite({ folders: [folder], out, installation })).rejects.toThrow(DoubtError);
  await moveEverything(folder);
  await (await prepareSite({ folders: [folder], out, installation })).write();
  const paths = readdirSync(out, { recursive: true, encoding: "utf8" }).filter((path) =>
    /\.(?:html|json|ics|txt)$/.test(path),
  );
  const bytes = paths.map((path) => readFileSync(join(out, path), "utf8").replaceAll("\r\n ", "")).join(" ");
  const words = wordsIn(bytes);
  expect(words.filter(isSecret)).toEqual([]);
  expect(publicWordsIn(...expected).filter((word) => !words.includes(word))).toEqual([]);
});
