// What the pure functions in src/programs/host/notes/plans decide to put in each file.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { detailsFor } from "#programs/host/notes/plans/file-details";
import { decideDeletion, editOfNote, withAdded } from "#programs/host/notes/plans/file-edits";
import type { Access, Plan, Snapshot } from "#programs/host/notes/plans/plan";
import { planChange, planDroppedPictures, routeOf } from "#programs/host/notes/plans/plan-change";
import {
  decideMove,
  inOrderOfRemoval,
  noteToMove,
  planCopy,
  planMerge,
  planPersonalCopies,
  planRemoval,
  planRemovalFromCopy,
  planRemovalOfCopied,
  withDoubtfulNotes,
  writtenCopy,
} from "#programs/host/notes/plans/plan-move";
import { divideNotes, withoutPrivateContext } from "#programs/host/notes/plans/sharing";
import { type Note, type Quote, summaryStep } from "#reading/model/note";
import { notesOfBothSides } from "#reading/notes/git-conflict";
import { addNotes } from "#reading/notes/notes";
import { fake } from "#test/support/stand-in/fake";
import { harbourEntry as entry, secret, targets } from "../fixtures/harbour-notes";

const { session } = entry;
const noTexts = { markdown: "", anchors: "" };

const noteOf = (body: string, fields: Partial<Note> = {}): Note => ({
  id: "n-1",
  kind: "note",
  done: false,
  target: targets["the session"],
  body,
  created: "2021",
  modified: "2021",
  ...fields,
});

/** The plans only compare and pass on URIs, so a name stands for each. */
const fileOf = (access: Access, notes: readonly Note[] = [], name: string = access): Snapshot => ({
  entry,
  files: fake({ markdown: name, anchors: `${name} anchors` }),
  access,
  picturePath: `${name}-pictures`,
  texts: noTexts,
  notes,
});
const personal = fileOf("personal");
const shared = fileOf("shared");

const pictureIn = (folder: string, name: string): string => `![](${folder}-pictures/n-${name}.pasted.png)`;

/** Describes each step in a line, with the file that it changes and the text that it writes or expects there. */
const described = (plan: Plan): readonly string[] =>
  plan.map((step) => {
    switch (step.kind) {
      case "change": {
        const { change } = step;
        const text =
          change.kind === "add" ? change.note.body : "fields" in change ? change.fields.body : change.seenBody;
        return `${change.kind} in ${String(step.place.files.markdown)}: ${text}`;
      }
      case "append":
        return `append to ${String(step.place.files.markdown)}: ${step.notes.map(({ body }) => body).join()}`;
      case "remove original":
        return `remove from ${String(step.place.files.markdown)}: ${step.seenBody}`;
      case "remove anchor":
        return `remove from ${String(step.files.anchors)}`;
      default:
        return step.kind;
    }
  });

const share = (note: Note, from = personal, isPrivateInCopy = false) =>
  decideMove({ from, to: shared, note, names: {}, isPrivateInCopy });

describe("whatever the note", () => {
  const notes = fc.record({
    body: fc.constantFrom("Plain", pictureIn("personal", "a"), `${secret} #private`),
    target: fc.constantFrom(...Object.values(targets), {
      ...targets["public words"],
      quote: { ...targets["public words"].quote!, prefix: `#private ${secret} ` },
    }),
    coveredBy: fc.constantFrom(undefined, undefined, "copy" as const, "file" as const),
  });
  const isPrivate = ({ body, target, coveredBy }: Note): boolean =>
    coveredBy !== undefined || `${body}${target.quote?.exact}`.includes(secret);

  /** Each returns the note as a group would get it, if at all. */
  const ways: Record<string, (note: Note) => unknown> = {
    added: (note) => {
      const change = withoutPrivateContext({ kind: "add", note }, session);
      return routeOf(change, [], session).to === "same file" ? change : undefined;
    },
    imported: (note) => {
      const divided = divideNotes([note], session);
      expect(divided.personal).toEqual(divided.shared.length === 0 ? [note] : []);
      return divided.shared[0];
    },
    moved: (note) => {
      try {
        return share(note).copy;
      } catch (error) {
        return void expect(String(error)).toContain("stays personal");
      }
    },
  };

  it.each(Object.entries(ways))("a group gets nothing private, and any other note, when it is %s", (_, way) =>
    fc.assert(
      fc.property(notes, (fields) => {
        const note = noteOf(fields.body, fields);
        const given = way(note);
        expect(JSON.stringify(given ?? "")).not.toContain(secret);
        // A tag in the context may either be cut off, or keep the note personal.
        if (isPrivate(note) || !note.target.quote?.prefix) expect(given === undefined).toBe(isPrivate(note));
      }),
      { numRuns: 60 },
    ),
  );
});

it.each<[string, Partial<Note>]>([
  ["a passage", { target: { session: "", quote: { exact: "Oars", prefix: "#private ", suffix: "", start: 0 } } }],
  [
    "a citation",
    {
      citation: { reading: "one", page: "1", quotation: "Oars", around: { prefix: "", suffix: " #private", start: 0 } },
    },
  ],
])("a note with the tag in the text around %s is kept from the group", (_, fields) => {
  const note = noteOf("Plain", fields);
  expect(divideNotes([note], session)).toEqual({ personal: [note], shared: [] });
});

it.each<[Access, boolean]>([
  ["personal", true],
  ["formerly personal", false],
  ["shared", false],
])("a %s file gets the reader's tags and the path of their PDF: %s", (access, isGiven) => {
  const facts = { linkBase: "", pdf: "file:///mine.pdf", hasOtherFile: false };
  for (const tagChange of [undefined, { tags: [`${secret}-new`], formerTags: [`${secret}-old`] }]) {
    const details = JSON.stringify(detailsFor(fileOf(access), noTexts, facts, { tagChange }));
    expect([details.includes(secret), details.includes("mine.pdf")]).toEqual([isGiven, isGiven]);
  }
});

describe("the private text around a passage", () => {
  const beside = targets["words before private text"];
  const within = { ...targets["private words"], quote: { ...targets["private words"].quote!, suffix: " lasted" } };

  it.each([
    ["is private", noteOf("Mine #private", { target: beside })],
    ["is on private words", noteOf("Mine", { target: within })],
  ])("stays with a new note that %s", (_, note) => {
    expect(withoutPrivateContext({ kind: "add", note }, session)).toEqual({ kind: "add", note });
  });

  it.each([
    ["public words", beside, ""],
    ["private words", within, " lasted"],
  ])("stays with a note that is reattached to %s only if those are private", (_, target, suffix) => {
    expect(withoutPrivateContext({ kind: "edit", id: "n-1", fields: { target } }, session)).toMatchObject({
      fields: { target: { quote: { exact: target.quote!.exact, suffix } } },
    });
  });
});

it("a note that is held back is not shared, and takes a tag with it to the personal folder", () => {
  const note = noteOf("Plain", { coveredBy: "other mark" });
  expect(() => share(note)).toThrow("stays personal");
  const { copy } = decideMove({ from: fileOf("shared"), to: personal, note, names: {}, isPrivateInCopy: false });
  expect(copy.body).toBe("Plain\n\n#private");
});

describe("on a computer without the members-only folder, where moved text is simply gone", () => {
  const moved = "The vendor has offered us a discount";
  const { quote } = targets["public words"];
  const noteOn = (words: Partial<Quote>): Note =>
    noteOf("Plain", { target: { ...targets["public words"], quote: { ...quote!, ...words } } });

  it("a note on that text is not shared", () => {
    expect(() => share(noteOn({ exact: moved }))).toThrow("no longer has the text");
  });

  it("a note beside that text is shared without its context", () => {
    const { copy } = share(noteOn({ suffix: ` ${moved}` }));
    expect(copy.target.quote).toMatchObject({ exact: quote!.exact, suffix: "" });
  });
});

it("a change in a personal file needs no picture to be copied", () => {
  const change = { kind: "add", note: noteOf(pictureIn("personal", "a")) } as const;
  expect(planChange(change, personal, personal)).toEqual([{ kind: "change", place: personal, change }]);
});

describe("a change in a group's file", () => {
  it.each([
    { kind: "edit", id: "n-1", fields: { body: "" } },
    { kind: "delete", id: "n-1" },
  ] as const)("moves nothing if the $kind leaves no note", (change) => {
    expect(routeOf(change, [noteOf("Mine #private")], session)).toEqual({ to: "same file" });
  });

  it("withdraws no picture of another note", () => {
    const before = fileOf("shared", [noteOf("Mine"), noteOf(pictureIn("shared", "a"), { id: "n-2" })]);
    expect(planDroppedPictures(before, "n-1", noteOf("Edited"))).toEqual([]);
  });

  it("that makes a note private takes the other private notes along, and no public one", () => {
    const notes = [noteOf("Mine"), noteOf("Open", { id: "n-2" }), noteOf("Hidden", { id: "n-3", isExposed: true })];
    const route = routeOf({ kind: "edit", id: "n-1", fields: { body: "Mine #private" } }, notes, session);
    expect(route).toEqual({ to: "personal file", leaving: [notes[0], notes[2]] });
  });

  it.each([
    ["keeps its pictures", `${pictureIn("shared", "a")} ${pictureIn("shared", "b")} More`, []],
    ["drops one", pictureIn("shared", "a"), ["withdraw pictures"]],
    ["is deleted", undefined, ["withdraw pictures"]],
  ])("withdraws pictures as needed if the note %s", (_, body, steps) => {
    const before = fileOf("shared", [noteOf(`${pictureIn("shared", "a")} ${pictureIn("shared", "b")}`)]);
    expect(described(planDroppedPictures(before, "n-1", body === undefined ? body : noteOf(body)))).toEqual(steps);
  });
});

describe("an edit that is retried", () => {
  const saying = (body: string, fields: Partial<Note> = {}) =>
    addNotes(noTexts, session, [noteOf("Above", { id: "n-0" }), noteOf(body, fields)])!;
  const ours = { id: "n-1", body: "Ours", at: "2022" };

  it("keeps what another window has written since its first attempt", () => {
    const edit = editOfNote(session, ours);
    const attempts = ["First", "First", "Theirs"].map((body) => edit(saying(body), "markdown").markdown);
    expect(attempts.map((text) => /Ours|Theirs/.exec(text)?.[0])).toEqual(["Ours", "Ours", "Theirs"]);
  });

  it("still applies if the other window has changed only another field", () => {
    const edit = editOfNote(session, ours);
    edit(saying("First"), "markdown");
    expect(edit(saying("First", { kind: "question" }), "markdown").markdown).toContain("Ours");
  });

  it("is merged with the other window's text if it says where it started", () => {
    const edit = editOfNote(session, { ...ours, base: noteOf("First") });
    edit(saying("First"), "markdown");
    expect(edit(saying("Theirs"), "markdown").markdown).toMatch(/^(?=.*Ours).*Theirs/s);
  });
});

it("a deleted note is put back as it was typed, although another file has had a deletion since", () => {
  const [typed, other] = ["1", "2"].map((id) => ({ markdown: `## My *own* label ^n-${id}\n\nMine\n`, anchors: "" }));
  const deletions = [decideDeletion(typed!, session, { id: "n-1" })!, decideDeletion(other!, session, { id: "n-2" })!];
  const { note, after } = deletions[0]!;
  const { texts } = withAdded({ markdown: after, anchors: "" }, session, [{ ...note, at: "2022" }], deletions);
  expect(texts.markdown).toBe(typed!.markdown);
});

describe("a move", () => {
  const summary = noteOf("Opening\n\n## More\n\nLater", { answers: summaryStep });
  const withSummary = (access: Access): Snapshot => {
    const texts = addNotes(noTexts, session, [summary])!;
    return { ...fileOf(access, notesOfBothSides(texts, session, "n-summary-1")), texts };
  };

  it("gives a group the first section of a summary, and leaves the rest", () => {
    const from = withSummary("personal");
    const move = share(from.notes[0]!, from);
    expect(described([...planCopy(move), ...planRemoval(move)])).toEqual([
      "append to shared: Opening",
      "edit in personal: ## More\n\nLater",
    ]);
  });

  it.each(["personal", "formerly personal"] as const)("takes all of a summary to a %s file", (access) => {
    const from = withSummary("shared");
    const move = decideMove({ from, to: fileOf(access), note: from.notes[0]!, names: {}, isPrivateInCopy: false });
    expect(described([...planCopy(move), ...planRemoval(move)])).toEqual([
      `append to ${access}: ${summary.body}`,
      `delete in shared: ${summary.body}`,
      "withdraw pictures",
    ]);
  });

  it("takes a note's pictures along, with links that work in the new file", () => {
    expect(planCopy(share(noteOf(pictureIn("personal", "a"))))).toMatchObject([
      { notes: [{ body: pictureIn("shared", "a") }], pictures: { from: personal, names: ["n-a.pasted.png"] } },
    ]);
  });

  it("stops if the note is gone, cannot be removed, is private in a conflict copy, or has not arrived", () => {
    const note = noteOf("Mine");
    const damaged = { ...fileOf("personal", [note]), texts: { markdown: "", anchors: "{" } };
    expect(() => noteToMove(damaged, "n-2")).toThrow("no longer exists");
    expect(() => noteToMove(damaged, "n-1")).toThrow("anchors");
    expect(() => share(note, personal, true)).toThrow("stays personal");
    expect(() => writtenCopy(note, fileOf("shared", [noteOf("Other", { id: "n-2" })]))).toThrow("removed it");
  });

  it("keeps both texts if an earlier attempt has left another at the destination", () => {
    const move = share(noteOf("Mine"));
    expect(planMerge(move, noteOf("Mine, extended"))).toEqual([]);
    expect(planMerge(share(noteOf("One\n\nTwo")), noteOf("One\n\nOther\n\nTwo"))).toEqual([]);
    expect(described(planMerge(move, noteOf("Other")))).toEqual([expect.stringMatching(/^edit(?=.*Mine).*Other/s)]);
  });

  it("says which text it has merged with, so that a later edit at the destination is kept too", () => {
    const written = noteOf("Other");
    expect(planMerge(share(noteOf("Mine")), written)).toMatchObject([{ change: { base: written } }]);
  });
});

describe("a move to the personal folder", () => {
  const tagged = noteOf("Mine #private");
  const doubtful = noteOf("Doubtful", { id: "n-2", coveredBy: "note above" });
  const open = noteOf("Open", { id: "n-3" });

  it("takes along the text that may belong to a private note, and tags it", () => {
    const from = fileOf("shared", [tagged, doubtful, open]);
    expect(withDoubtfulNotes([open], from)).toEqual([open]);
    expect(withDoubtfulNotes([open, tagged], from)).toEqual([open, tagged, doubtful]);
    expect(described(planPersonalCopies(withDoubtfulNotes([tagged], from), from, personal))).toEqual([
      "append to personal: Mine #private,Doubtful\n\n#private",
    ]);
  });

  it("removes no note whose copy has disappeared", () => {
    expect(() => planRemovalOfCopied(open, fileOf("shared", [open]), personal)).toThrow("removed it");
  });

  it("removes the notes with a tag last", () =>
    expect(inOrderOfRemoval([doubtful, open, tagged])).toEqual([open, doubtful, tagged]));

  it.each<[string | undefined, string, string]>([
    ["Doubtful", "Doubtful\n\n#private", "Doubtful"],
    ["Doubtful, and edited since", "Doubtful\n\n#private", "Doubtful"],
    ["Doubtful", "Another text", "Another text"],
    ["Doubtful\n", "Doubtful\n\n#private", "Doubtful\n"],
    [undefined, "Doubtful\n\n#private", "Doubtful"],
  ])("expects to remove only text that was copied: %j, copied as %j", (current, copied, expected) => {
    const from = fileOf("shared", current === undefined ? [open] : [open, { ...doubtful, body: current }]);
    const to = fileOf("personal", [{ ...doubtful, body: copied }]);
    expect(described(planRemovalOfCopied(doubtful, from, to))).toEqual([`remove from shared: ${expected}`]);
  });
});

describe("a note that leaves a group's file", () => {
  const note = noteOf("Mine, in full");
  const cleanUp = ["remove from copy anchors", "withdraw pictures"];
  const arrived = fileOf("personal", [note]);
  const merge = expect.stringMatching(/^edit in personal(?=.*in full).*Other/s);

  it.each<[string, Note, Snapshot | undefined, readonly unknown[]]>([
    ["another note", noteOf("Other", { id: "n-2" }), undefined, cleanUp],
    ["part of its text", noteOf("Mine"), undefined, ["remove from copy: Mine", ...cleanUp]],
    ["other text, and it is deleted", noteOf("Other"), undefined, ["warn of conflict copy"]],
    ["other text, and it is moved", noteOf("Other"), arrived, [merge, "remove from copy: Other", ...cleanUp]],
  ])("loses nothing of a conflict copy that has %s", (_, version, destination, steps) => {
    const place = fileOf("shared", [version], "copy");
    const copy = { original: shared, place, contents: place, anchors: [place.files.anchors] };
    expect(described(planRemovalFromCopy(note, copy, destination))).toEqual(steps);
  });

  it("takes along the pictures that only a conflict copy showed", () => {
    const texts = { ...noTexts, markdown: pictureIn("shared", "a") };
    const copy = { original: shared, place: shared, contents: { texts, notes: [] }, anchors: [] };
    expect(planRemovalFromCopy(note, copy, undefined)).toMatchObject([{ before: texts.markdown }]);
  });

  it("goes no further if it has disappeared from its destination", () => {
    const place = fileOf("shared", [noteOf("Other")], "copy");
    const copy = { original: shared, place, contents: place, anchors: [] };
    expect(() => planRemovalFromCopy(note, copy, personal)).toThrow("removed it");
  });
});
