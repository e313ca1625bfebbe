// Each writer edits a file that holds arbitrary Unicode and line endings, and leaves every other byte as it was.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { splitIntoParts } from "#reading/importer/merge/file-parts";
import { assertJoinsUp, withLineFeeds } from "#reading/lossless";
import { noMinutes } from "#reading/minutes/minutes";
import { writeMinutes } from "#reading/minutes/write-minutes";
import { addNote, changeSummary, deleteNote, editNote, type NoteChangeResult, summaryIn } from "#reading/notes/notes";
import { withPaperDetails } from "#reading/notes/paper-details";
import { undatedSession } from "#reading/papers/identity/paper-session";
import { textsAfterMove, withMovedText } from "#reading/season/moved-text";
import { commentOutField, quoted, setField } from "#reading/session/edit-front-matter";
import { setKeptLines } from "#reading/session/kept-lines";
import { paste } from "./importer/table-folder";

const options = { seed: 11, numRuns: Number(process.env["FUZZ_RUNS"] ?? 60) };

/** Any text but line endings and ASCII markup, with plenty of what a pattern may take for a line break or a space. */
const words = fc.string({
  unit: fc.oneof(
    fc.constantFrom(
      "\u2028",
      "\u2029",
      "\u0085",
      "\v",
      "\f",
      "\u00a0",
      "\uFEFF",
      " ",
      "\t",
      "$&",
      "\u2028## ",
      "\u2028> ",
    ),
    fc.string({ unit: "binary", minLength: 1, maxLength: 1 }).filter((character) => character > "~"),
  ),
  maxLength: 6,
});

/** Fills each "…" of a template with text, and gives its lines any endings. A lone CR follows only such text. */
const filling = fc
  .record({
    texts: fc.array(words, { minLength: 7, maxLength: 7 }),
    endings: fc.array(fc.constantFrom("\n", "\r\n"), { minLength: 1, maxLength: 5 }),
    inner: fc.constantFrom("", "\rx"),
    last: fc.constantFrom("", "\n", "  \r\n\r\n"),
  })
  .map(({ texts, endings, inner, last }) => (template: string): string => {
    let count = 0;
    const next = (items: readonly string[]): string => items[count++ % items.length]!;
    return (
      template
        .replaceAll("\n", () => next(endings))
        .replaceAll(/^…/gm, `…${inner}`)
        .replaceAll("…", () => `x${next(texts)}`) + last
    );
  });

/** Requires `after` to be `before` with one stretch inserted, which it returns. */
function inserted(before: string, after: string): string {
  let start = 0;
  while (start < before.length && before[start] === after[start]) start++;
  const end = after.length - (before.length - start);
  expect(after.slice(0, start) + after.slice(Math.max(start, end))).toBe(before);
  return after.slice(start, end);
}

/** Requires the two texts to differ only in one word, and perhaps in the ending of its line. */
function expectReplaced(before: string, after: string, from: string, to: string): void {
  const marked = (text: string, word: string): string => text.replace(new RegExp(`${word}([^\\r\\n]*)\\r?\\n`), "§$1");
  expect(after).toContain(to);
  expect(marked(after, to)).toBe(marked(before, from));
}

const sheet = (presenter: string): string =>
  `Date,Paper,Presenter\n2099-03-03,Counting Ferries,${presenter}\n2099-03-10,Tide Tables,Ben`;
const name = "1-counting-ferries.md";
const session =
  '---\nid: s1 # …\npresenter: "Ann" # …\n# …\nwhere: Here\n---\n\n…\n\n## Minutes\n\n…\n\n## Later …\n\n…';

it("importing again", async () => {
  const folder = (await paste({}, sheet("Ann"))).save();
  const template = `${folder[name]!.replace("readings:", "readings: # …\n  # …")}\n## Minutes\n\n…\n\n## …\n\n## Minutes\n\n…`;
  await fc.assert(
    fc.property(filling, async (fill) => {
      const before = fill(template);
      expectReplaced(before, (await paste({ ...folder, [name]: before }, sheet("Cai"))).save()[name]!, "Ann", "Cai");
    }),
    options,
  );
});

it("the importer's parts restore any text", async () => {
  const unit = fc.oneof(
    words,
    fc.constantFrom(
      "\n",
      "\n---\n",
      "\na:",
      "\n  - id: b",
      "\n    c: ",
      "[",
      "{",
      '"',
      "\n? ",
      "\n## d",
      "\n::: point e",
      "\n```",
    ),
  );
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 30 }), (rest) => {
      const text = `---\n${rest}\n---\n${rest}`;
      expect(
        splitIntoParts(text)
          .map((part) => part.text)
          .join(""),
      ).toBe(text);
    }),
    { ...options, numRuns: 10 * options.numRuns },
  );
});

it("a file that cannot be split is refused, with its line", async () => {
  expect(() => assertJoinsUp(["a\n", "c"], "a\nb\u2028c")).toThrow("Line 2 could not be read");
  const folder = (await paste({}, sheet("Ann"))).save();
  const broken = { ...folder, [name]: folder[name]!.replace("\nnumber:", "\nwhere: Room: 4\nnumber:") };
  await expect(paste(broken, sheet("Cai"))).rejects.toThrow(
    `${name} cannot be changed. Its front matter has an error on line 3`,
  );
});

it("the planner's fields and unplaced lines", () =>
  fc.assert(
    fc.property(filling, (fill) => {
      const before = fill(session);
      expectReplaced(before, setField("presenter", quoted("Cai"))(before), "Ann", "Cai");
      expect(inserted(before, setField("cancelled", "true")(before))).toContain("cancelled: true");
      const kept = setKeptLines(["Holiday"])(before);
      expect(inserted(before, kept)).toContain("Holiday");
      expectReplaced(kept, setKeptLines(["Strike"])(kept), "Holiday", "Strike");
    }),
    options,
  ));

it("a field that shares its line with another is refused", () =>
  expect(() => commentOutField("a")("---\n{\n a: 1, b: 2\n}\n---\n")).toThrow("would also change “b”"));

it("minutes", () =>
  fc.assert(
    fc.property(filling, fc.constantFrom(session, session.replace("Minutes", "Other")), (fill, template) => {
      const before = fill(template);
      const change = { question: { id: "q", text: "Why?" }, base: noMinutes, text: "Agreed", answered: false };
      const minuted = writeMinutes(before, change);
      expect(inserted(before, minuted)).toContain("Agreed");
      expectReplaced(minuted, writeMinutes(minuted, { ...change, base: change, text: "Refuted" }), "Agreed", "Refuted");
    }),
    options,
  ));

it("notes, their summary and their properties", () =>
  fc.assert(
    fc.property(filling, (fill) => {
      const paper = undatedSession("p", 0, { title: "Tides" });
      const markdown = fill(
        "---\nmine: a # …\n---\n\n# …\n\nGist\n\n## Annotations\n\n**Note** … ^n-a\n\n…\n\n**Note** ^n-b\n\nFirst\n\n**Note** ^n-c\n\n…\n\n## Mine\n\n…x",
      );
      const texts = { markdown, anchors: "" };
      const written = (result: NoteChangeResult): string =>
        result.kind === "changed" ? result.texts.markdown : result.reason;
      const outside = (text: string, word: string) => text.split(new RegExp(`[\\r\\n]+${word}[\\r\\n]+`));
      const note = { id: "n-d", kind: "note", done: false, body: "Added", target: { session: "p" }, at: "" } as const;
      expect(inserted(markdown, written(addNote(texts, paper, note)))).toContain("Added");
      expect(outside(written(editNote(texts, paper, { id: "n-b", body: "Second", at: "" })), "Second")).toEqual(
        outside(markdown, "First"),
      );
      expect(written(deleteNote(texts, paper, "n-a"))).toBe(markdown.replace(/\*\*Note[^]*?(?=\*\*Note)/, ""));
      expect(inserted(markdown, withPaperDetails(texts, paper, { linkBase: "", id: "pdfs/p" }).markdown)).toContain(
        "Tides",
      );
      const body = summaryIn(texts, paper, "")!.body.replace("Gist", "Point");
      const summarised = changeSummary(texts, paper, { kind: "edit", id: "", fields: { body } }, "");
      expect("markdown" in summarised && outside(summarised.markdown, "Point")).toEqual(outside(markdown, "Gist"));
    }),
    options,
  ));

it("moving lines out of a file, one after another, and putting them back", () =>
  fc.assert(
    fc.property(filling, fc.array(fc.nat(), { minLength: 1, maxLength: 4 }), (fill, choices) => {
      const whole = withLineFeeds(fill(session));
      let file = { text: whole, moved: "" };
      for (const choice of choices) {
        const lines = file.text.split("\n");
        const shown = lines.toSpliced(choice % (lines.length - 1), 1).join("\n");
        const texts = textsAfterMove("1.md", file, shown);
        file = { text: texts.get("1.md")!, moved: texts.get("members-only/1.md")! };
        expect([file.text, withMovedText(file.text, file.moved)]).toEqual([shown, whole]);
      }
    }),
    { ...options, numRuns: 5 * options.numRuns },
  ));
