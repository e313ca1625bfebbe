// A notes file is edited by hand and through its page in turn. Every piece of text carries a word of its own, such as
// "w7", by which the test follows it: it must stay in the file once, in its place, and with its note or in the summary.
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { NoteChange } from "../../src/reading/notes/note-change";
import type { Note } from "../../src/wire/note";
import { Machine, openSession } from "../stand-in/window";
import { sessionText } from "../unit/reading/session/session-text";

vi.mock("vscode", () => import("../stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const byHand = ["section", "opening", "property", "remark", "cut", "heading"] as const;
const byPage = ["add", "quote", "extend", "colour", "delete", "prepend", "append", "reword", "strike"] as const;

const steps = fc.array(
  fc.record({
    act: fc.constantFrom(...byHand, "section", ...byPage, "quote", "reword"),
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

const wordsIn = (text: string): string[] => text.match(/\bw\d+\b/g) ?? [];
const at = <T>(items: readonly T[], pick: number): T | undefined => items[pick % items.length];
const isSummary = ({ answers }: Note): boolean => answers === "summary";

it("hand edits and page edits of one file lose, move and duplicate nothing", async () => {
  const machine = new Machine({ "/club/sessions/spring/9-test.md": sessionText() });
  machine.disk.guides = "none";
  const services = await machine.open("/club");
  const entry = (await services.library.session("s9"))!;
  const { call } = await openSession(services, entry);
  const { markdown, anchors } = services.notes.destinationOf(entry);
  const read = (): string => machine.disk.textsUnder("")[markdown.path.slice(1)] ?? "";
  const shown = async (): Promise<readonly Note[]> => {
    await services.files.revalidate();
    return (await call("ready", {})).notes;
  };

  await fc.assert(
    fc.asyncProperty(steps, fc.constantFrom("\n", "\r\n"), async (all, eol) => {
      const write = (text: string): void => machine.disk.put(markdown.path, text.replaceAll(/\r?\n/g, eol));
      machine.disk.put(anchors.path, "");
      write("# Mine\n");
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
        const headings = [...before.matchAll(/^## (?!in code).*|^.* \^n-\w+$/gm)];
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

        switch (act) {
          case "section": {
            const offset = at([...headings.map(({ index }) => index), before.length], pick)!;
            insert(offset, `## Part ${fresh("summary")}`);
            const text = read().replaceAll("\r\n", "\n");
            const heading = `## Part w${count}\n\n`;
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
            if (card) insert(endOf(cardStart), paragraph(card.id));
            break;
          case "cut":
            if (!card) break;
            forget(wordsIn(before.slice(cardStart, endOf(cardStart))));
            write(before.slice(0, cardStart) + before.slice(endOf(cardStart)));
            break;
          case "heading":
            // Earlier releases started each note with a heading.
            write(before.replaceAll(/^(?:- (\[.\] ))?\*\*(\w+)\*\*/gm, "## $1$2"));
            break;
          case "add":
          case "quote": {
            const id = `n-${count}`;
            const kind = pick % 3 === 0 ? "question" : "note";
            const citation = act === "quote" ? { reading: "one", page: `${pick}`, quotation: fresh(id) } : undefined;
            await send({ kind: "add", note: { ...content, id, kind, citation, body: paragraph(id) } });
            break;
          }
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
            if (paragraphs.length < 2 || chosen.startsWith("## ")) break;
            forget(wordsIn(chosen));
            await rewrite(summary, paragraphs.toSpliced(paragraphs.indexOf(chosen), 1));
        }

        const text = read();
        const notes = await shown();
        if (!byHand.some((each) => each === act)) seen = notes;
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
        expect(found.toSorted(), "the page shows each word").toEqual([...owners].filter(([, id]) => id).toSorted());
        for (const [word, raw] of typed) if (owners.has(word)) expect(text).toContain(raw.replaceAll("\n", eol));
        expect(text.replaceAll(eol, ""), "line endings stay alike").not.toMatch(/[\r\n]/);
      }
    }),
    { numRuns: Number(process.env["FUZZ_RUNS"] ?? 40), endOnFailure: true },
  );
});
