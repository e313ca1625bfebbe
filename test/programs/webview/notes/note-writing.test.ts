// What the note editor does with typed text, and which audience it saves for.
import { afterEach, expect, it } from "vitest";
import { withHeadingsDemoted } from "#reading/notes/note-body";
import { changeFromDraft, draftFromNote, emptyDraft } from "#programs/webview/notes/note-drafts";
import { guideLocator } from "#programs/webview/notes/note-location";
import { pageGroup } from "#programs/webview/notes/page-group";
import { formulasIn, listContinuation } from "#programs/webview/notes/typed-markdown";
import type { Note } from "#programs/wire/note";

afterEach(() => pageGroup.dispatch(undefined));

it.each([
  ["- a|", "- a\n- "],
  ["x\n  9. a|b", "x\n  9. a\n  10. b"],
  ["19)  a|", "19)  a\n20)  "],
  ["a - b|", undefined],
  ["- [x] a|", "- [x] a\n- [ ] "],
  ["- a\n- |", "- a\n\n"],
  ["|- a", undefined],
  ["**a**|", undefined],
  ["$$\n- x|", undefined],
  ["```\n- x|", undefined],
])("Enter at %j gives %j", (marked, expected) => {
  const caret = marked.indexOf("|");
  const text = marked.replace("|", "");
  const edit = listContinuation(text, caret);
  expect(edit && text.slice(0, edit.start) + edit.text + text.slice(caret)).toBe(expected);
});

it("previews formulas, but not prices, code or escapes", () =>
  expect(formulasIn("$5 or $6\n`$a$` \\$b\\$ $c^2$ \\(d\\)\n$$\ne\n$$ $$f")).toEqual(["c^2", "d", "e"]));

it.each([
  ["## My take\n### Why", "### My take\n#### Why"],
  ["# A\n```sh\n# comment\n```\n###### B", "### A\n```sh\n# comment\n```\n###### B"],
  ["- ```sh\n  # install\n  ```\n## B", "- ```sh\n  # install\n  ```\n### B"],
  ["#### Deep\n#tag", "#### Deep\n#tag"],
])("demotes the headings of %j", (typed, saved) => expect(withHeadingsDemoted(typed)).toBe(saved));

const note: Note = {
  id: "n-1",
  kind: "note",
  done: false,
  target: { session: "" },
  body: "A",
  created: "",
  modified: "",
};

it.each([
  ["personal", "group", "personal"],
  ["group", "personal", "personal"],
  ["group", "group", undefined],
] as const)("a draft of a %s note that is now %s asks for %s", (before, now, audience) => {
  const draft = { ...draftFromNote({ ...note, audience: before }, guideLocator), text: "B" };
  const change = changeFromDraft(draft, [{ ...note, audience: now }], guideLocator);
  expect(change.kind === "edit" && change.fields.audience).toBe(audience);
});

it.each([
  ["group", "personal"],
  ["personal", "group"],
] as const)("a draft of a %s note asks for %s if the reader chooses that", (before, audience) => {
  const edited = { ...note, audience: before };
  const draft = { ...draftFromNote(edited, guideLocator), audience };
  expect(changeFromDraft(draft, [edited], guideLocator)).toMatchObject({ fields: { audience } });
});

it("a draft stays personal if it was begun before sharing, names no audience or is tagged", () => {
  const begin = () => ({ ...emptyDraft("note", { kind: "session" }), text: "B" });
  const earlier = begin();
  pageGroup.dispatch({ defaultAudience: "group", isOnlyForPaper: false });
  const drafts = [earlier, { ...begin(), audience: undefined }, { ...begin(), text: "B #private" }, begin()];
  expect(drafts.map((draft) => changeFromDraft(draft, [], guideLocator))).toMatchObject(
    ["personal", "personal", "personal", "group"].map((audience) => ({ note: { audience } })),
  );
});
