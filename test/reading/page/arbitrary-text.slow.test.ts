// Property tests on arbitrary text: parsing never throws, the page is well-formed HTML, and notes files round-trip byte
// for byte.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseInstant } from "#reading/dates/instant";
import { bodyOf, noteBlocks, parseNotesFile, rawTextOf, serializeNotesFile } from "#reading/notes/notes-file";
import { withBody, withNotes, withoutNote } from "#reading/notes/edit-notes-file";
import { renderPage } from "#reading/page/page";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";
import { anyString } from "#test/support/any-string";
import { readHtml } from "./read-html";
import { sessionText } from "../session/session-text";

/** Generates text from the given syntax fragments in any order, mixed with random strings. */
function made(...pieces: readonly string[]): fc.Arbitrary<string> {
  const piece = fc.oneof({ weight: 4, arbitrary: fc.constantFrom(...pieces) }, { weight: 1, arbitrary: anyString(8) });
  return fc.array(piece, { maxLength: 40 }).map((all) => all.join(""));
}

const sessionish = made(
  "---\n",
  "\n",
  "\r\n",
  "  ",
  "- ",
  "id: s1\n",
  "title: ",
  "readings:\n",
  "groups: ",
  "[",
  "]",
  "{",
  "}",
  '"',
  "'",
  "&a ",
  "*a",
  "? ",
  "!!x ",
  "|\n",
  ": ",
  "## ",
  "::: ",
  "point s1.a.1\n",
  "under=s1.a.1",
  ":::\n",
  "```lab\n",
  "```\n",
  "lab: paxos\n",
  "at: 3\n",
  "[x](lab:paxos)",
  "[y](point:s1.a.1)",
  "![z](a)",
  "<script>",
  "](",
  "`",
  "| a |\n|:-|\n",
  "&#0;",
  "\\",
  "> ",
  "1. ",
  "\t",
  "$",
  "$$\n",
  "\\frac{",
  "^",
  "_",
  "[^n]",
  "[^n]: ",
  "[^n] ",
);
const notesish = made(
  "\n",
  "\r\n",
  "\n\n",
  "# Title",
  "## Note on s1.a.1 ^n-a1",
  "## Note ^n-b2",
  "## Note on a passage ^n-c3",
  "### Part",
  "## Other",
  "> quoted",
  "> — s1, p. 7",
  "text",
  "```",
  "~~~",
  "\\## x",
  "^n-a1",
  "  ",
  "\t",
);

describe("arbitrary text", () => {
  it("parses as a session with in-range problem lines, and renders as well-formed HTML", async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          sessionish,
          anyString(),
          sessionish.map((text) => sessionText({}, text)),
        ),
        (source) => {
          const { season, sessions } = readSeason(source, "season", [{ fileName: "1-any.md", source }], known);
          const parsed = sessions[0];
          expect(parsed?.session.title).not.toBe("");
          const lines = source.split(/\r\n|\r|\n/).length;
          for (const { line, message } of parsed?.problems ?? []) {
            expect(line >= 0 && line < lines, `${message} on line ${line} of ${lines}`).toBe(true);
          }
          if (parsed) readHtml(renderPage(season, parsed.session, parsed.problems, known));
        },
      ),
      { numRuns: 400 },
    );
  });

  it("round-trips as a notes file byte for byte", async () => {
    await fc.assert(
      fc.property(fc.oneof(notesish, anyString()), (text) => {
        expect(serializeNotesFile(parseNotesFile(text))).toBe(text);
      }),
      { numRuns: 1000 },
    );
  });

  it("is preserved in a notes file when one note is edited or deleted", async () => {
    await fc.assert(
      fc.property(
        notesish,
        notesish.filter((body) => body.trim() !== ""),
        (text, body) => {
          const file = parseNotesFile(text);
          const [first] = noteBlocks(file);
          if (!first) return;
          const kept = serializeNotesFile(withoutNote(file, first.id));
          expect(kept.length).toBe(text.length - rawTextOf(first).length);
          const others = (from: typeof file): readonly string[] =>
            from.parts.filter((part) => part.kind === "text" || part.id !== first.id).map(rawTextOf);
          expect(others(parseNotesFile(serializeNotesFile(withBody(file, first.id, body))))).toEqual(others(file));
        },
      ),
      { numRuns: 1000 },
    );
  });

  it("is saved idempotently as a note's body", async () => {
    await fc.assert(
      fc.property(
        notesish,
        notesish.filter((body) => body.trim() !== ""),
        (text, body) => {
          fc.pre(!text.includes("^n-new"));
          const note = { id: "n-new", kind: "note", done: false, target: { session: "s1" }, body } as const;
          const added = parseNotesFile(
            withNotes(
              parseNotesFile(text),
              [{ note: { ...note, label: "Is it [any] good?" }, before: undefined }],
              "Notes",
            ),
          );
          const block = noteBlocks(added).at(-1);
          expect(block?.id).toBe("n-new");
          const again = withBody(added, "n-new", block ? bodyOf(block) : "");
          expect(serializeNotesFile(again)).toBe(serializeNotesFile(added));
          // The note goes after the last one, and so before any text that ends the file.
          const { parts } = parseNotesFile(text);
          const split = parts.findLastIndex(({ kind }) => kind === "note") + 1 || parts.length;
          const [above = "", below = ""] = [parts.slice(0, split), parts.slice(split)].map((some) =>
            serializeNotesFile({ ...added, parts: some }),
          );
          const written = serializeNotesFile(added);
          expect([written.startsWith(above), written.endsWith(below)]).toEqual([true, true]);
        },
      ),
      { numRuns: 1000 },
    );
  });
});

describe("parseInstant", () => {
  it("agrees with Date from 1800 to 2200, and rejects invalid or incomplete timestamps", async () => {
    await fc.assert(
      fc.property(
        fc.date({ min: new Date("1800-01-01T00:00:00Z"), max: new Date("2200-01-01T00:00:00Z"), noInvalidDate: true }),
        (date) => {
          expect(parseInstant(`${date.toISOString().slice(0, 19)}Z`)).toBe(Math.floor(date.getTime() / 1000) * 1000);
        },
      ),
      { numRuns: 2000 },
    );
    expect(parseInstant("2021-06-16T21:52:01-04:00")).toBe(Date.parse("2021-06-17T01:52:01Z"));
    for (const wrong of ["2021-02-29T00:00:00Z", "2021-06-24", "2021-06-24T00:30:00", "2021-13-01T00:00:00Z", "now"])
      expect(parseInstant(wrong)).toBeUndefined();
  });
});
