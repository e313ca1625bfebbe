// Notes that several people keep in one Git repository. Git merges their additions and edits, and in a conflict both
// versions are shown and nothing is lost.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { authorOfNotes } from "#reading/notes/note-author";
import { parseAuthorName } from "#programs/host/library/notes-path";
import {
  addNote,
  gitConflictMessage,
  deleteNote,
  editNote,
  type NoteChangeResult,
  type NoteFileContents,
  readNotes,
} from "#reading/notes/notes";
import { publicNotes } from "#reading/publishing/public-notes";
import { parse, sessionText } from "../session/session-text";

const { session } = parse(sessionText());
const at = "2026-11-23T12:00:00Z";
const none: NoteFileContents = { markdown: "", anchors: "" };
const passage = (start: number) => ({
  session: "s9",
  quote: { exact: `Passage ${start}\nof two lines`, prefix: "", suffix: "", start },
});

function texts(change: NoteChangeResult): NoteFileContents {
  if (change.kind === "refused") throw new Error(change.reason);
  return change.texts;
}

const add = (before: NoteFileContents, id: string, start: number, body: string): NoteFileContents =>
  texts(addNote(before, session, { id, kind: "note", done: false, target: passage(start), body, at }));
const edit = (before: NoteFileContents, id: string, body: string): NoteFileContents =>
  texts(editNote(before, session, { id, body, at }));
const bodies = ({ markdown, anchors }: NoteFileContents): readonly string[] =>
  readNotes(markdown, anchors, session).notes.map(({ body }) => body);

/** The Markdown and anchors files for each file stem. */
type Files = Readonly<Record<string, NoteFileContents>>;

/** Commits `mine` and `theirs` on two branches from `base`, then runs `git merge`. */
function merge(
  base: Files,
  mine: Files,
  theirs: Files,
): { readonly clean: boolean; readonly of: (stem: string) => NoteFileContents } {
  const folder = mkdtempSync(join(tmpdir(), "notes-merge-"));
  const git = (...words: readonly string[]): void =>
    void execFileSync(
      "git",
      [
        "-c",
        "user.name=Reader",
        "-c",
        "user.email=reader@example.org",
        "-c",
        "init.defaultBranch=main",
        "-c",
        "commit.gpgsign=false",
        "-c",
        "core.autocrlf=false",
        ...words,
      ],
      { cwd: folder, stdio: "pipe" },
    );
  const commit = (files: Files): void => {
    for (const [stem, { markdown, anchors }] of Object.entries(files)) {
      writeFileSync(join(folder, `${stem}.md`), markdown);
      writeFileSync(join(folder, `${stem}.anchors.json`), anchors);
    }
    git("add", "-A");
    git("commit", "-q", "--allow-empty", "-m", "Notes");
  };
  try {
    git("init", "-q");
    commit(base);
    git("checkout", "-q", "-b", "theirs");
    commit(theirs);
    git("checkout", "-q", "main");
    commit(mine);
    let clean = true;
    try {
      git("merge", "-q", "--no-edit", "theirs");
    } catch {
      clean = false;
    }
    const all = new Map(
      [base, mine, theirs]
        .flatMap((files) => Object.keys(files))
        .map(
          (stem) =>
            [
              stem,
              {
                markdown: readFileSync(join(folder, `${stem}.md`), "utf8"),
                anchors: readFileSync(join(folder, `${stem}.anchors.json`), "utf8"),
              },
            ] as const,
        ),
    );
    return { clean, of: (stem) => all.get(stem) ?? none };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const base = add(add(add(none, "n-a", 10, "First."), "n-b", 50, "Second."), "n-c", 90, "Third.");

describe("notes in a shared repository", () => {
  it("merges cleanly when both users add notes at different positions", () => {
    const { clean, of } = merge(
      { n: base },
      { n: add(base, "n-m", 30, "Mine.") },
      { n: add(base, "n-t", 70, "Theirs.") },
    );
    expect(clean).toBe(true);
    expect(bodies(of("n"))).toEqual(["First.", "Mine.", "Second.", "Theirs.", "Third."]);
  });

  it("merges cleanly when both users annotate the same passage in their own files", () => {
    const { clean, of } = merge(
      { n: base },
      { "n.ada": add(none, "n-m", 30, "Mine.") },
      { "n.grace": add(none, "n-t", 30, "Theirs.") },
    );
    expect(clean).toBe(true);
    expect(["n", "n.ada", "n.grace"].flatMap((stem) => bodies(of(stem)))).toEqual([
      "First.",
      "Second.",
      "Third.",
      "Mine.",
      "Theirs.",
    ]);
    expect(["n.ada.md", "n.grace.md"].map((file) => authorOfNotes("n.md", file))).toEqual(["ada", "grace"]);
  });

  it("merges cleanly when one user edits a note and the other adds an adjacent one", () => {
    for (const start of [49, 51]) {
      const { clean, of } = merge(
        { n: base },
        { n: edit(base, "n-b", "Second, and more.\n\nOf mine.") },
        { n: add(base, "n-t", start, "Theirs.") },
      );
      expect(clean, `at ${start}`).toBe(true);
      const both =
        start < 50 ? ["Theirs.", "Second, and more.\n\nOf mine."] : ["Second, and more.\n\nOf mine.", "Theirs."];
      expect(bodies(of("n"))).toEqual(["First.", ...both, "Third."]);
    }
  });

  it.each([
    ["edit the same note", (who: string) => edit(base, "n-b", `Second, says ${who}.`)],
    ["add at the same position in one file", (who: string) => add(base, `n-${who}`, 30, `Of ${who}.`)],
  ])("reports the conflict, shows both versions and refuses writes when both users %s", (_, by) => {
    const { clean, of } = merge({ n: base }, { n: by("Ada") }, { n: by("Grace") });
    expect(clean).toBe(false);
    const left = of("n");
    const { notes, problems } = readNotes(left.markdown, left.anchors, session);
    const marks = left.markdown.split("\n").findIndex((line) => line.startsWith("<<<<<<<"));
    expect(problems).toContainEqual({ line: marks, message: gitConflictMessage, severity: "error" });
    const seen = notes.map(({ body }) => body).join("\n");
    for (const words of ["First.", "Third.", "Ada", "Grace"]) expect(seen).toContain(words);
    const tried = [
      addNote(left, session, { id: "n-x", kind: "note", done: false, target: passage(5), body: "New.", at }),
      editNote(left, session, { id: "n-a", body: "Other.", at }),
      deleteNote(left, session, "n-c"),
    ];
    expect(tried).toEqual(tried.map(() => ({ kind: "refused", reason: gitConflictMessage })));
    const chosen = { markdown: withoutMarks(left.markdown), anchors: by("Ada").anchors };
    expect(bodies(edit(chosen, "n-c", "Third again.")).at(-1)).toBe("Third again.");
  });

  it.each([5, 30, 95])(
    "has valid anchors for every note if both sides of a conflict at offset %i are kept",
    (start) => {
      const { of } = merge(
        { n: base },
        { n: add(base, "n-m", start, "Mine.") },
        { n: add(base, "n-t", start + 1, "Theirs.") },
      );
      const keepBoth = (text: string): string => text.replaceAll(/^(?:<{7}|={7}|>{7}).*\n/gm, "");
      const { markdown, anchors } = of("n");
      expect(Object.keys((JSON.parse(keepBoth(anchors)) as { notes: object }).notes)).toEqual(
        expect.arrayContaining(["n-m", "n-t"]),
      );
      // A vault's editor does not show the anchors, so their markers may stay.
      for (const text of [keepBoth(anchors), anchors]) {
        const saved = edit({ markdown: keepBoth(markdown), anchors: text }, "n-a", "First again.");
        const added = readNotes(saved.markdown, saved.anchors, session).notes.filter(({ id }) => /m|t/.test(id));
        expect(added).toMatchObject(["Mine.", "Theirs."].map((body, row) => ({ body, target: passage(start + row) })));
        expect(saved.anchors).not.toContain("<<<");
      }
    },
  );

  describe("when both sides of a conflict are kept, and Git has written their closing #private once", () => {
    const keptBoth = (side: (id: string, start: number) => NoteFileContents): NoteFileContents => {
      const { markdown, anchors } = merge({ n: base }, { n: side("n-m", 30) }, { n: side("n-t", 31) }).of("n");
      expect(markdown.match(/#private/g)).toHaveLength(1);
      return { markdown: markdown.replaceAll(/^(?:<{7}|={7}|>{7}).*\n/gm, ""), anchors };
    };
    const published = ({ markdown, anchors }: NoteFileContents): readonly string[] =>
      publicNotes(readNotes(markdown, anchors, session).notes).map(({ id }) => id);

    it("keeps a note private that was tagged in its card, however the file is tidied, until a card untags it", () => {
      const merged = keptBoth((id, start) => add(base, id, start, `Of ${id}.\n\n#private`));
      const tidied = { ...merged, markdown: merged.markdown.replace("Of n-m.\n", "$&\n") };
      expect(published(tidied)).toEqual(["n-a", "n-b", "n-c"]);
      expect(published({ ...edit(tidied, "n-a", "Saved."), anchors: "" })).toEqual(["n-a", "n-b", "n-c"]);
      expect(published(edit(tidied, "n-m", "Of n-m."))).toContain("n-m");
    });

    it("keeps a note private that was tagged in the file, even after the other is deleted", () => {
      const merged = keptBoth((id, start) => {
        const added = add(base, id, start, `Of ${id}.`);
        return { ...added, markdown: added.markdown.replace(`Of ${id}.`, "$&\n\n#private") };
      });
      for (const each of [merged, texts(deleteNote(merged, session, "n-t")), add(merged, "n-x", 30, "#private")])
        expect(published({ ...each, anchors: "" })).toEqual(["n-a", "n-b", "n-c"]);
      expect(published(edit(merged, "n-m", "Of n-m."))).toContain("n-m");
    });
  });

  it("ignores conflict markers inside a code block", () => {
    const shown = edit(base, "n-b", "```\n<<<<<<< HEAD\na\n=======\nb\n>>>>>>> theirs\n```");
    expect(readNotes(shown.markdown, shown.anchors, session).problems).toEqual([]);
    expect(bodies(edit(shown, "n-c", "Third again.")).at(-1)).toBe("Third again.");
  });
});

/** Resolves every conflict in favour of the first version. */
function withoutMarks(text: string): string {
  return text.replaceAll(/<{7}[^\n]*\n([\s\S]*?)={7}\n[\s\S]*?>{7}[^\n]*\n/g, "$1");
}

describe("parseAuthorName", () => {
  it.each(["Ada", " grace-2 ", "Žofie K", "東"])("accepts and trims %s", (name) =>
    expect(parseAuthorName(name)).toBe(name.trim()),
  );
  it.each(["", "a.b", "../up", "a/b", "-x", "x".repeat(41), 7, undefined])(
    "returns an empty string for the invalid name %s",
    (name) => expect(parseAuthorName(name)).toBe(""),
  );
});
