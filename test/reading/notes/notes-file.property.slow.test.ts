// A notes file is edited by hand and through its page in turn. Every piece of text carries a word of its own, such as
// "w7", by which the test follows it: it must stay in the file once, in its place, and with its note or in the summary.
// In between, the file is renamed, moved, reformatted, nested and merged, and no mark may move.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { parse, stringify } from "yaml";
import { citedQuote } from "#reading/model/note";
import type { NoteChange } from "#reading/notes/note-change";
import type { Note } from "#programs/wire/note";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { home, Machine, openSession, pause } from "#test/support/stand-in/window";
import { sessionText } from "../session/session-text";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const byHand = ["section", "opening", "property", "remark", "cut", "heading"] as const;
const byVault = ["rename", "reformat", "nest", "requote", "copy", "git"] as const;
const byPage = ["add", "quote", "extend", "colour", "delete", "prepend", "append", "reword", "strike"] as const;

const steps = fc.array(
  fc.record({
    act: fc.constantFrom(...byHand, "section", ...byVault, ...byPage, "quote", "quote", "reword"),
    pick: fc.nat(50),
    /** Whether the page has yet to hear of the edits by hand. */
    isStale: fc.boolean(),
  }),
  { minLength: 8, maxLength: 24 },
);

/** Markdown that a careless reader or writer of the file would change. */
const shapes = [
  (word: string) => `Plain ${word}.`,
  (word: string) => `*  odd   spacing ${word}  \n*  and a tab\there`,
  (word: string) => `\`\`\`\n## in code ${word}\n\`\`\``,
  (word: string) => `See [[a|b]] and $$x^2$$ in ${word}, $& and $1.`,
  (word: string) => `### Small heading ${word}`,
];

const nestings = [
  (note: string) => `> [!tip] ${note.replaceAll("\n", "\n> ")}`,
  (note: string) => `- ${note.replace(/^- /, "").replaceAll("\n", "\n\t")}`,
];

/** Merges two versions of a file with Git, and keeps both sides of each conflict. */
function keepBothSides(...versions: readonly [ours: string, base: string, theirs: string]): string {
  const folder = mkdtempSync(join(tmpdir(), "notes-file-"));
  try {
    versions.forEach((text, index) => writeFileSync(join(folder, `${index}`), text));
    return execFileSync("git", ["merge-file", "--union", "--stdout", "0", "1", "2"], { cwd: folder, encoding: "utf8" });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const wordsIn = (text: string): string[] => text.match(/\bw\d+\b/g) ?? [];
const at = <T>(items: readonly T[], pick: number): T | undefined => items[pick % items.length];
const isSummary = ({ answers }: Note): boolean => answers === "summary";

it("hand edits and page edits of one file lose, move and duplicate nothing", async () => {
  const machine = new Machine({ "/club/sessions/spring/9-test.md": sessionText() });
  machine.disk.guides = "none";
  const services = await machine.open("/club");
  const entry = (await services.library.session("s9"))!;
  const { call } = await openSession(services, entry);
  const start = services.notes.index.destinationOf(entry);
  const { disk } = machine;
  let path = start.markdown.path;
  let anchorsPath = start.anchors.path;
  const read = (file = path): string => disk.textsUnder(home)[file.slice(home.length + 1)] ?? "";
  const move = (from: string, to: string): string => {
    const text = read(from);
    disk.remove(from);
    disk.put(to, text);
    return to;
  };
  world.answer = choosing(["Merge"]);
  const shown = async (): Promise<readonly Note[]> => {
    await services.files.revalidate();
    return (await call("ready", {})).notes;
  };

  await fc.assert(
    fc.property(steps, fc.constantFrom("\n", "\r\n"), async (all, eol) => {
      const write = (text: string): void => disk.put(path, text.replaceAll(/\r?\n/g, eol));
      for (const file of Object.keys(disk.textsUnder(home))) disk.remove(`${home}/${file}`);
      path = start.markdown.path;
      anchorsPath = start.anchors.path;
      write("# Mine\n");
      /** By the note's id: its page and the words that were selected. */
      const marks = new Map<string, string>();
      const nested = new Set<string>();
      /** By word: the id of its note, "summary", or "" for the front matter. */
      const owners = new Map<string, string>();
      /** By word: text that was typed into the file, and that no page has been asked to change. */
      const typed = new Map<string, string>();
      let count = 0;
      const fresh = (owner: string): string => {
        owners.set(`w${++count}`, owner);
        return `w${count}`;
      };
      const forget = (words: readonly string[]): void => words.forEach((word) => owners.delete(word));
      const send = (change: NoteChange) => call("changeNote", { change, records: [] });
      let seen = await shown();

      for (const { act, pick, isStale } of all) {
        const before = read().replaceAll("\r\n", "\n");
        const now = await shown();
        if (!isStale) seen = now;
        const paragraph = (owner: string): string => at(shapes, pick)!(fresh(owner));
        const insert = (offset: number, text: string, end = "\n\n"): void => {
          typed.set(`w${count}`, text);
          const lead = end === "\n\n" && !before.slice(0, offset).endsWith("\n\n") ? "\n" : "";
          write(before.slice(0, offset) + lead + text + end + before.slice(offset));
        };
        const headings = [...before.matchAll(/^(?:## (?!in code)|### Part).*|^.*(?:\n {6}| )\^n-\w+$/gm)];
        const endOf = (offset: number): number => headings.find(({ index }) => index > offset)?.index ?? before.length;
        const card = at(
          seen.filter((note) => !isSummary(note) && now.some(({ id }) => id === note.id)),
          pick,
        );
        const cardStart = headings.find(([line]) => line.endsWith(`^${card?.id}`))?.index ?? 0;
        const summary = seen.find(isSummary);
        const paragraphs = summary?.body.split("\n\n") ?? [];
        const chosen = at(paragraphs, pick) ?? "";
        const content = { kind: "note", done: false, target: { session: "" } } as const;
        const rewrite = (note: Note | undefined, parts: readonly string[]) => {
          const body = parts.join("\n\n");
          return note
            ? send({ kind: "edit", id: note.id, fields: { body }, base: { kind: "note", body: note.body } })
            : send({ kind: "add", note: { ...content, id: "n-new", answers: "summary", body } });
        };

        const add = (isQuoted: boolean, page = pick): Promise<unknown> => {
          const id = `n-0000000${count}`;
          const kind = pick % 3 === 0 ? "question" : "note";
          const around = { prefix: "a", suffix: "z", start: count };
          const citation = isQuoted
            ? { reading: "one", page: `${page}`, quotation: `2*f <${fresh(id)}>`, around }
            : undefined;
          if (citation) marks.set(id, `${page} ${citation.quotation}`);
          // Git keeps only one of the lines that end both sides of a conflict, such as a closing fence.
          const body = act === "git" ? `Plain ${fresh(id)}.` : paragraph(id);
          return send({ kind: "add", note: { ...content, id, kind, citation, body } });
        };
        /** Adds a note on each of two computers. Returns each file's ancestor and the other computer's text. */
        const diverge = async () => {
          const bases = [path, anchorsPath].map((file) => ({ file, base: read(file) }));
          await add(true);
          const versions = bases.map((each) => ({ ...each, theirs: read(each.file) }));
          for (const { file, base } of bases) disk.put(file, base);
          await shown();
          await add(true, pick + (pick % 2));
          return versions;
        };
        const hasId = before.includes("\nidsrg:");
        const cardText = before.slice(cardStart, endOf(cardStart)).trimEnd();

        switch (act) {
          case "rename": {
            if (!hasId) break;
            const stem = `${home}/${at(["", "spring (club)/", "a/b/"], pick)}Name ${pick}`;
            path = move(path, `${stem}.md`);
            if (pick % 2 === 0) anchorsPath = move(anchorsPath, `${stem}.anchors.json`);
            await pause(1000);
            break;
          }
          case "reformat": {
            for (const [word, owner] of owners) if (owner === "") typed.delete(word);
            const restyled = before.replace(/(?<=^---\n)[^]*?(?=---\n)/, (yaml) => stringify(parse(yaml)));
            write(restyled.replaceAll(/^(- \[.\] .* p\. \d+) (?=\^)/gm, "$1\n      "));
            break;
          }
          case "nest":
            if (!card?.citation || nested.has(card.id) || /^#|\n {6}\^/.test(cardText)) break;
            nested.add(card.id);
            wordsIn(cardText).forEach((word) => typed.delete(word));
            write(before.replace(cardText, () => at(nestings, pick)!(cardText)));
            break;
          case "requote":
            write(before.replace(/(?<=> )2\\\*f (.*)/, at(["[…] ==$1==", "[[f]] $1 and more"], pick)!));
            break;
          case "copy":
            if (!hasId) break;
            for (const { file, theirs } of await diverge())
              disk.put(file.replace(/\.\w+$/, `.sync-conflict-20270105-1015${count + 10}-ABC$&`), theirs);
            await shown();
            await pause(10_000);
            break;
          case "git":
            if (!hasId) break;
            for (const { file, base, theirs } of await diverge())
              disk.put(file, keepBothSides(read(file), base, theirs));
            break;
          case "section": {
            const offset = at([...headings.map(({ index }) => index), before.length], pick)!;
            const heading = `${pick % 2 ? "##" : "###"} Part ${fresh("summary")}\n\n`;
            insert(offset, heading.trimEnd());
            const text = read().replaceAll("\r\n", "\n");
            const added = paragraph("summary");
            typed.set(`w${count}`, added);
            write(text.replace(heading, () => `${heading}${added}\n\n`));
            break;
          }
          case "opening":
            insert(before.indexOf("# Mine\n") + "# Mine\n".length, paragraph("summary"));
            break;
          case "property":
            if (before.startsWith("---\n")) insert(4, `key${count}:   ${fresh("")}  # mine`, "\n");
            break;
          case "remark":
            // A heading would end the note, as the end of its list or callout does.
            if (card && !nested.has(card.id)) insert(endOf(cardStart), at(shapes.slice(0, -1), pick)!(fresh(card.id)));
            break;
          case "cut":
            if (!card) break;
            forget(wordsIn(before.slice(cardStart, endOf(cardStart))));
            write(before.slice(0, cardStart) + before.slice(endOf(cardStart)));
            break;
          case "heading":
            // Earlier releases started each note with a heading.
            if (nested.size > 0) break;
            write(before.replaceAll("\n      ^", " ^").replaceAll(/^(?:- (\[.\] ))?\*\*(\w+)\*\*/gm, "## $1$2"));
            break;
          case "add":
          case "quote":
            await add(act === "quote");
            break;
          case "extend":
            if (card) await rewrite(card, [card.body, paragraph(card.id)]);
            break;
          case "colour":
            if (card) await send({ kind: "edit", id: card.id, fields: { colour: pick % 2 ? "green" : "yellow" } });
            break;
          case "delete": {
            if (!card) break;
            const deleting = send({ kind: "delete", id: card.id, seenBody: card.body });
            if (await deleting.catch(() => undefined)) forget(wordsIn(`${card.body} ${card.citation?.quotation}`));
            break;
          }
          case "prepend":
            await rewrite(summary, [paragraph("summary"), ...paragraphs]);
            break;
          case "append":
            await rewrite(summary, [...paragraphs, `## Also ${fresh("summary")}`, paragraph("summary")]);
            break;
          case "reword":
            if (!summary) break;
            wordsIn(chosen).forEach((word) => typed.delete(word));
            await rewrite(summary, paragraphs.with(paragraphs.indexOf(chosen), chosen.replace(/w\d+/, "$& too")));
            break;
          case "strike":
            // Text whose heading is removed has to join the section above.
            if (paragraphs.length < 2 || /^(?:## |### Part)/.test(chosen)) break;
            forget(wordsIn(chosen));
            await rewrite(summary, paragraphs.toSpliced(paragraphs.indexOf(chosen), 1));
        }

        const text = read();
        const notes = await shown();
        if (![...byHand, ...byVault].some((each) => each === act)) seen = notes;
        expect(read(), "reading writes nothing").toBe(text);
        const words = wordsIn(text);
        expect(words.toSorted(), `${act} keeps each word once`).toEqual([...owners.keys()].toSorted());
        const old = wordsIn(before).filter((word) => owners.has(word));
        expect(
          words.filter((word) => old.includes(word)),
          `${act} moves nothing`,
        ).toEqual(old);
        const found = notes.flatMap((note) =>
          wordsIn(`${note.citation?.quotation} ${note.body}`).map((word) => [
            word,
            isSummary(note) ? "summary" : note.id,
          ]),
        );
        expect(found.toSorted(), `after ${act}, the page shows each word of:\n${text}`).toEqual(
          [...owners].filter(([, id]) => id).toSorted(),
        );
        const marked = notes.filter(({ id }) => marks.has(id));
        expect(
          marked.map(({ citation }) => citation?.around && `${citation.page} ${citedQuote(citation).exact}`),
          `${act} moves no mark`,
        ).toEqual(marked.map(({ id }) => marks.get(id)));
        const files = Object.keys(disk.textsUnder(home)).filter((file) => /^[^.].*\.md$/.test(file));
        expect(files, "there is one file").toEqual([path.slice(home.length + 1)]);
        for (const [word, raw] of typed) if (owners.has(word)) expect(text).toContain(raw.replaceAll("\n", eol));
        expect(text.replaceAll(eol, ""), "line endings stay alike").not.toMatch(/[\r\n]/);
      }
    }),
    { numRuns: Number(process.env["FUZZ_RUNS"] ?? 20), endOnFailure: true },
  );
});
