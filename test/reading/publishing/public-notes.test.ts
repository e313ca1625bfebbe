// A member's shared note must not carry a season's private text onto its website.
import { expect, it } from "vitest";
import type { Note } from "#reading/model/note";
import type { Session } from "#reading/model/session";
import { noteLinkLabel } from "#reading/publishing/note-link-labels";
import { omittedNotes, publicNotes } from "#reading/publishing/public-notes";
import { publicQuestion } from "#reading/publishing/public-question";
import { isAmidWithheldText, withheldIn, withheldTest } from "#reading/publishing/withheld-passages";
import { parse, sessionText } from "../session/session-text";

const written = "Leases *expire* in time.\n\n- Is our [ledger](a.md) losing writes in time? #private\n\nClocks drift.";
const known = {
  isWithheld: withheldTest(written, "Leases *expire* in time.\n\nClocks drift."),
  isPublished: (words: string) => words === "clocksdrift",
};

const blank = { id: "n-1", kind: "note", done: false, target: { session: "s" }, created: "", modified: "" } as const;
const note = (body: string, fields: Partial<Note> = {}): Note => ({ ...blank, body, ...fields });
const on = (exact: string, prefix = "", suffix = ""): Note =>
  note("", { target: { session: "s", quote: { exact, prefix, suffix, start: 0 } } });

it.each([
  ["a note tagged #private", note("So it is. #private")],
  ["a highlight on a private line", on("Is our ledger losing writes")],
  ["a highlight on one private word", on("ledger")],
  ["a highlight that runs on into a private line", on("expire in time. Is")],
  ["a view on a private question", note("Is our ledger losing writes in time?\n\nYes.", { answers: "point:1" })],
])("a website withholds %s", (_, withheld) => expect(publicNotes([withheld], known)).toEqual([]));

it.each([
  ["a highlight on public text, with its context", on("expire", "Leases ", " in time.")],
  ["a highlight on words that are also public", on("in time")],
  ["a highlight in a built-in guide", on("A leader sends heartbeats")],
  ["a note that happens to use private words", note("We fear losing writes in time.")],
  ["an answer that happens to use them", note("Why?\n\nIt is losing writes in time.", { answers: "check:1" })],
])("a website publishes %s", (_, shown) => expect(publicNotes([shown], known)).toEqual([shown]));

it.each([
  ["time", "expire in ", ". Is our"],
  ["Clocks drift", "time? #private ", "."],
  ["Clocks drift", "losing writes in time?\n", "."],
])("a highlight on “%s” is published without the private text beside it", (exact, prefix, suffix) =>
  expect(publicNotes([on(exact, prefix, suffix)], known)).toEqual([on(exact)]),
);

const reasonsFor = (...notes: readonly Note[]) => omittedNotes(notes, known).map(({ omission }) => omission);

it.each([
  ["Fine. %%Ann is leaving%%", "private"],
  ["Fine. <!-- a --> b -->", "private"],
  ["Fine.\n\n[//]: # (an aside)", "private"],
  ["Fine.\n\n<!-- private -->\n\nAnn is leaving.\n\n<!-- /private -->", "private"],
  ["Join at https://zoom.us/j/123456789?pwd=abc", "doubt"],
  ["a\n\n[^2]: Cited by a private note", "footnote"],
  ["a\n\n[^n^2]: Only other programs accept this label", "footnote"],
])("the note %j stays behind whole: %s", (body, omission) => {
  expect(publicNotes([note(body)], known)).toEqual([]);
  expect(reasonsFor(note(body))).toEqual([omission]);
});

it("a comment in a quotation makes a note private, unless the paper printed it", () => {
  const cited = (around?: { readonly printed?: string }): Note =>
    note("", {
      citation: {
        reading: "r",
        page: "1",
        quotation: "a %%b%%",
        around: around && { prefix: "", suffix: "", start: 0, ...around },
      },
    });
  expect(publicNotes([on("a %%b%%"), cited(), cited({ printed: "a" }), cited({})])).toEqual([cited({})]);
});

const doubtfulLinks = [
  "[[Private/Ann’s review]]",
  "![[Work/_private/Ann.png|the chart]]",
  "[a](../members-only/review.md)",
  "[a](<Private/Ann is leaving.md>)",
  "[[q#^n-9|Our ledger\nloses]]",
  "[[q#^n-9\\|Our ledger loses]]",
  "[[Diary#Ann]]",
  "[a](#ann)",
  "[a](Diary.md#ann)",
  "[a][b]\n\n[b]: Diary.md#ann",
  '<a href="Diary.md#ann">a</a>',
  "[a](session:s1#our-ledger-losing)",
  "vscode://idsrg.reading-group/session?id=s9&season=other&at=section-ann",
];

it.each(doubtfulLinks)("neither a note nor a question goes out with the link %j", (link) => {
  expect(publicNotes([note(`See ${link}`)], known)).toEqual([]);
  expect(() => publicQuestion({ text: `Why? ${link}` }, known)).toThrow("Remove the link");
});

it.each([
  "[[p|Raft]] and [[Private information retrieval]]",
  "[[p#^n-2|note on p. 4]] and [[p#^n-2]] and [a](#^n-2)",
  "[[p#^n-1|this very note]]",
  "[[paper.pdf#page=3]] and [a](paper.pdf#page=3)",
  "[a](session:s1#clocks-drift) and [b](session:classics/raft#terms)",
  "https://example.org/private/keys.md#rotation",
  "A --> B, and a[^1]\n\n[^1]: its own footnote",
])("the note %j goes out unchanged", (body) => expect(publicNotes([note(body)], known)).toEqual([note(body)]));

it("a note stays behind if its link's label may copy one that does", () => {
  const notes = [
    note("[[p#^n-2|Our ledger loses]]"),
    note("[[p#^n-3|Our ledger loses]]", { id: "n-2" }),
    note("Our ledger loses #private", { id: "n-3" }),
    note("Fine", { id: "n-4" }),
  ];
  expect(publicNotes(notes)).toEqual([notes[3]]);
});

it.each([
  ["Why? %% Ann says so %%", "has a comment"],
  ["Why `a %% b` and %% c", "has a comment"],
  ["Why?\n\n- Ann says so #private", "tagged #private"],
])("the question %j is refused, because it %s", (text, reason) =>
  expect(() => publicQuestion({ text })).toThrow(reason),
);

it("a question goes out whole, but without a passage that has a mark", () => {
  const text = "What does `%%timeit` measure?";
  expect(["Plain", "Part of a %% comment"].map((passage) => publicQuestion({ text, passage }))).toEqual([
    { text, passage: "Plain" },
    { text },
  ]);
});

it.each([
  [undefined, "note"],
  [{ reading: "r", page: "12", quotation: "SECRET" }, "note on p. 12"],
  [{ reading: "r", page: "1", quotation: "", heading: "SECRET" }, "note"],
])("a link to a note that cites %j is labelled “%s”, which may be published", (citation, label) => {
  const link = `[[Boats#^n-1|${noteLinkLabel({ citation })}]]`;
  expect(publicNotes([note(link, { id: "n-2" })])).toMatchObject([{ body: `[[Boats#^n-1|${label}]]` }]);
});

it("a note that another session has found to be on text that is gone stays withheld", () => {
  const notes = [true, undefined].map((isOnGoneText) => note(String(isOnGoneText), { isOnGoneText }));
  expect(publicNotes(notes, known)).toEqual([notes[1]]);
});

it("an answer to a group's question that is gone is withheld, but not an answer to a guide's", () => {
  const notes = ["point:1", "check:1"].map((answers) => note("Who left?\n\nAnn.", { answers }));
  expect(publicNotes(notes, { ...known, isGone: (passage) => passage === "Who left?" })).toEqual([notes[1]]);
});

it.each(["losing writes ", "One.\nTwo.\nlosing writes "])(
  "public words at the end of a private line are amid private text, after %j",
  (prefix) =>
    expect(isAmidWithheldText({ exact: "in time", prefix, suffix: "", start: 0 }, known.isWithheld)).toBe(true),
);

it("a session's private text is recognised outside its body too", () => {
  const { session } = parse(sessionText());
  const text = "The harbour master is leaving";
  const versions: Session[] = [
    { ...session, points: session.points.map((point) => ({ ...point, text })) },
    { ...session, recap: [text] },
    { ...session, readings: session.readings.map((reading) => ({ ...reading, title: text })) },
    session,
  ];
  expect(versions.map((each) => withheldIn({ ...each, publicVersion: session })(text))).toEqual([
    true,
    true,
    true,
    false,
  ]);
});
