// Private text stays private in another version of its file, and in a note that quotes it. "qq" is a private word.
import { describe, expect, it } from "vitest";
import type { Note } from "#reading/model/note";
import type { BorrowedGuide, Session } from "#reading/model/session";
import { newPrivateLineTest, withCoverAsTag } from "#reading/publishing/privacy";
import { hasNewMarks, sharesMostLines } from "#reading/publishing/versions";
import { publicNotes } from "#reading/publishing/public-notes";
import {
  goneFrom,
  isAmidWithheldText,
  nothingKnown,
  textAround,
  withheldTest,
} from "#reading/publishing/withheld-passages";
import { readSeason } from "#reading/season/read-season";
import { movedFiles } from "#test/programs/site/moved-files";
import { lines } from "#test/programs/site/marked-texts";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { sessionText } from "../session/session-text";

const blank = { id: "n-1", kind: "note", done: false, target: { session: "s" }, created: "", modified: "" } as const;
const note = (body: string, fields: Partial<Note> = {}): Note => ({ ...blank, body, ...fields });
const afterMove = (source: string): Session =>
  readSeason(undefined, "club", movedFiles({ fileName: "1.md", source }), knownLabs).season.sessions[0]!;
const sessionOf = (body: string): Session => afterMove(sessionText({}, lines(body)));

it.each([
  ["one|two|three", "one|*Two* #private|four", true],
  ["one|two", "one|two|three|four|five", true],
  ["one|two", "one|three", false],
  ["one||two", "one||three", false],
])("%j and %j are versions of one text: %s", (one, other, areVersions) =>
  expect(sharesMostLines(lines(one), lines(other))).toBe(areVersions),
);

it.each([
  ["a short line that the other leaves", "- Boats|- qq #private", "- Boats|- qq", true],
  ["some words that the other leaves", "Boats %% the qq master leaves %%", "Boats, and the qq master leaves", true],
  ["the same as the other", "- Boats|- qq #private", "- Boats|- qq #private|- Oars", false],
])("whether a version is more private than another, if it marks %s", (_, version, other, isMore) =>
  expect(hasNewMarks(lines(version), lines(other))).toBe(isMore),
);

it.each([
  ["qq", "qq\n\n#private"],
  ["", "#private"],
])("the note %j takes a tag with it out of a file that is held back", (body, tagged) =>
  expect(withCoverAsTag(note(body, { coveredBy: "other mark" }))).toEqual(note(tagged, { coveredBy: "other mark" })),
);

it.each([
  ["- qq #private", false],
  ["qq, private", true],
])("after a version with the line %j, a tag on those words is new: %s", (known, isNew) =>
  expect(newPrivateLineTest(`Boats\n${known}`)("qq #private")).toBe(isNew),
);

it.each([
  ["section-qq--2", "qq"],
  ["section-qq--12", "qq"],
  ["section-qq-section-costs", "qq-section-costs"],
  ["section-qq--2-years", "qq--2-years"],
])("a note loses the anchor %s if its heading is gone", (anchor, heading) => {
  const under = (section: string): Note => note("a", { target: { session: "s", section } });
  const known = { ...nothingKnown, isGone: (words: string) => words === heading };
  expect(publicNotes([under(anchor), under("section-open")], known)).toEqual([note("a"), under("section-open")]);
});

it.each([
  ["Ann says the ", " is leaving us", true],
  ["Public words\n", " is leaving us", true],
  ["Ann says the ", " rings the bell", false],
  ["We thank the ", " for the boats", false],
  ["Ann says the\n", "\nis leaving us", false],
])("a highlight on public words between %j and %j is amid private text: %s", (prefix, suffix, isAmid) => {
  const published = "We thank the harbour master for the boats. The harbour master rings the bell.";
  const isWithheld = withheldTest(`${published} Ann says the harbour master is leaving us.`, published);
  expect(isAmidWithheldText({ exact: "harbour master", prefix, suffix, start: 0 }, isWithheld)).toBe(isAmid);
});

it("a way out recognises the private text of its own session, and of any other in the season", () => {
  const own = sessionOf("Boats leave at dawn.||- The qq ledger loses writes #private");
  const sessions = [sessionOf("Gulls follow them home."), sessionOf("- The qq master is leaving #private")];
  const passages = ["qq ledger loses writes", "qq master is leaving", "Gulls follow them home"];
  expect(passages.map(textAround(own, { sessions }).isWithheld)).toEqual([true, true, false]);
});

describe("a borrowed guide", () => {
  const passages = ["Gulls follow them home", "The qq master is leaving"];
  const borrower = (): Session => {
    const guide = { session: sessionOf(`${passages[0]}.||- ${passages[1]} #private`) } as BorrowedGuide;
    return { ...sessionOf("Boats leave at dawn."), borrowed: [guide] };
  };

  it("counts as published, apart from its private text", () =>
    expect(passages.map(textAround(borrower(), { sessions: [] }).isPublished)).toEqual([true, false]));

  it("vouches only for the notes on its public text", () =>
    expect(passages.map(goneFrom(borrower()))).toEqual([false, true]));
});

it("a note may quote the public lessons of a route, which are not in the session's body", () => {
  const source = lines(
    "---|id: s|number: 1|title: Boats|readings: []|route:" +
      "|  - predict: paxos/b3-bites|    title: Two captains|    text: Which time *wins*?|    result: The ferry sails." +
      "|    options:|      - wrong: The later one.|      - right: The earlier one.|        why: It was chosen." +
      "|  - watch: paxos/one-president|    text: 'The qq master leaves. #private'|---",
  );
  const session = afterMove(`${source}\n`);
  const shown = ["Two captains", "Which time wins?", "The later one", "It was chosen", "The ferry sails"];
  expect([...shown, "The qq master"].filter(goneFrom(session))).toEqual(["The qq master"]);
});
