// The format of a remarks file, and how its remarks reach a session.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { remarkAt } from "#reading/model/anchor";
import { borrowGuides } from "#reading/path/borrow-guides";
import { outlineOf } from "#reading/path/outline";
import { renderPath } from "#reading/path/render-path";
import { withSettingsOf } from "#reading/model/scene";
import { publicSession } from "#reading/publishing/privacy";
import type { Remark } from "#reading/remarks/remark";
import { renderRemarks } from "#reading/remarks/reading-remarks";
import { SearchIndex } from "#reading/search/search-index";
import { searchableSession } from "#reading/search/searchable-session";
import { readSeason } from "#reading/season/read-season";
import { referencedLabIds } from "#reading/model/referenced-labs";
import { annotated, remarkOn, remarksPath, sessionSource } from "./annotated";

const full = `\`\`\`cast
paxos: Lima = p
\`\`\`

## §2

> [A vote is reported](lab:paxos/leader-leaves#again "from: chosen")

> To keep [the vote](step:asked) safe … [its value](watch:vote) ... [a leader adopts it](rule:paxos/B3 "Tea / Coffee / Why.") at last

The quorum of B<sub>2</sub> [answers](step:end).

<!-- key -->
| Symbol | Meaning |
|---|---|
| MaxVote(b, p) | the latest vote (of *p*) |
| B<sub>dec</sub> | a decree |
`;

it("reads a remark's cue, fragments, text and key", () => {
  const { remarks, casts, problems, session } = annotated(full);
  expect(problems).toEqual([]);
  expect(casts).toEqual({ paxos: { Lima: "p" } });
  expect(remarks).toMatchObject([
    {
      id: "to-keep-the-vote-safe",
      step: "read:tides/2",
      scene: {
        cue: { kind: "run", target: { lab: "paxos", moment: "again" } },
        from: "chosen",
        phrases: [{ step: "asked" }, { step: "end" }],
        switches: [{ id: "B3", decisions: ["Tea", "Coffee"] }],
      },
      paragraphs: [expect.stringContaining('B<sub>2</sub> <span class="step-phrase" data-phrase="1">answers</span>')],
      text: "The quorum of B2 answers.",
      symbols: [{ term: "MaxVote(b, p)" }, { term: "Bdec", html: { term: "B<sub>dec</sub>" } }],
    },
  ]);
  expect(remarks[0]?.isPrivate).toBeUndefined();
  expect(remarks[0]?.fragments).toEqual([
    { words: "To keep" },
    { words: "the vote", isJoined: true, phrase: 0 },
    { words: "safe", isJoined: true },
    { words: "its value", watch: "vote" },
    { words: "a leader adopts it at last" },
  ]);
  expect(referencedLabIds(session)).toContain("paxos");
});

const commented = full.replace("(step:end).", "$& <!-- Reword. -->");

it("makes a remark with a comment private as a whole", () => {
  const { remarks, season, session } = annotated(commented);
  expect(remarks).toMatchObject([{ text: "The quorum of B2 answers.", isPrivate: true }]);
  expect(renderRemarks({ season, session: publicSession(session), reading: "tides" }, knownLabs).remarks).toEqual([]);
});

const chart = "lab:parliament/ballots";

it("keeps every paragraph in view, and makes a walkthrough of a numbered list", () => {
  const text = `So [it is](step:ballot=29).

Mind the gap.

1. First, look.
2. [Two](step:ballot=2) and [five](step:ballot=5).
3. Look again.
4. [Then 14](step:ballot=14).`;
  const { remarks, problems } = annotated(`## §2\n\n${remarkOn("A [lease](step:ballot=27)", text, chart)}`);
  const [{ paragraphs, walkthrough, scene, text: words }] = remarks as [Remark];
  expect(problems).toEqual([]);
  expect(paragraphs).toEqual([expect.stringContaining("it is"), "Mind the gap."]);
  const shown = walkthrough.map(({ phrase = -1 }) => scene.phrases?.[phrase]?.step);
  expect(shown).toEqual([undefined, "ballot=2", "ballot=2", "ballot=14"]);
  expect(words).toContain("Look again.");
});

it.each(["A lease … expires", "A lease … [expires](watch:bal)"])("reads the page after “%s”", (quotation) => {
  const [bare, paged] = ["", " (p. 138)"].map((page) => annotated(remarkOn(quotation + page, "So.", chart)).remarks);
  expect(paged).toEqual([{ ...bare?.[0], page: "138" }]);
});

it("reads the settings with which a switch breaks a chart", () => {
  const quotation = "[A lease](rule:paxos/B3#suppose=differs)";
  const { remarks, problems } = annotated(`## §2\n\n${remarkOn(quotation, "So.", `${chart} "from: ballot=29"`)}`);
  const [{ scene }] = remarks as [Remark];
  expect(problems).toEqual([]);
  expect(withSettingsOf(scene, scene.switches[0]!).from).toBe("ballot=29,suppose=differs");
});

it("reads the same with a byte order mark and Windows line endings", () => {
  expect(annotated(`\uFEFF${full.replaceAll("\n", "\r\n")}`).remarks).toEqual(annotated(full).remarks);
});

it("keeps remarks out of the page, which learns only that they exist and have changed", () => {
  const [before, after] = [full, full.replace("quorum", "set")].map((source) => {
    const { season, session } = annotated(source);
    return renderPath(season, session, knownLabs, "en-GB");
  });
  expect(before?.readings[0]?.hasRemarks).toBe(true);
  expect(JSON.stringify(before)).not.toContain("quorum");
  expect(before?.readings[0]?.remarksVersion).not.toBe(after?.readings[0]?.remarksVersion);
});

it.each([
  [`## Nowhere\n\n${remarkOn("A lease")}`, /^1: The reading's plan has no step "Nowhere"/],
  ["## Leases\n\n> [A headline](lab:none)\n\nText.", /^3: This remark has no passage/],
  [`## Leases\n\n${remarkOn("A lease", "")}`, /^3: This remark has no text/],
  [`## Leases\n\nStray words.\n\n${remarkOn("A lease")}`, /^3: This is not shown/],
  [`## Leases\n\n${remarkOn("A lease", "So.", "lab:paxoss")}`, /^3: Unknown simulation "paxoss"/],
  [`## Leases\n\n${remarkOn("A lease", "So.", "turn:paxos/overtaken")}`, /^3: This picture is not shown/],
  [`## Leases\n\n${remarkOn("A lease", "[So](watch:x).")}`, /^7: A "watch:" link works only in the quotation/],
  [`## Leases\n\n${remarkOn("[A lease](rule:paxos/B3#a=1)")}`, /^3: Only a chart has settings/],
  [`## Leases\n\n${remarkOn("[A lease](step:end)")}`, /^3: Only a run or a chart has steps/],
  [`## Leases\n\n${remarkOn("A lease", "x ".repeat(160_000))}`, /^1: This file is too long/],
])("reports mistake %#", (source, message) => {
  expect(annotated(source).problems).toEqual([expect.stringMatching(message)]);
});

it.each<readonly [string, RegExp]>([
  ["remarks/other.md", /^12: There is no file "remarks\/other.md"/],
  ...["../remarks/tides.md", "remarks/../../tides.md", "/remarks/tides.md", "tides.md", "remarks/tides.pdf"].map(
    (path) => [path, /^12: Put the file in the folder "remarks"/] as const,
  ),
])("refuses the path %s", (path, message) => {
  const { problems, session } = annotated(full, sessionSource.replace(remarksPath, path));
  expect(problems).toEqual([expect.stringMatching(message)]);
  expect(outlineOf(session).readings[0]?.hasRemarks).toBeUndefined();
});

it("never takes a remarks file for a session", () => {
  const { season } = annotated(full, sessionSource, { "remarks/2-b.md": sessionSource.replace("s1", "s2") });
  expect(season.sessions.map(({ id }) => id)).toEqual(["s1"]);
});

it.each([
  ["lends a guide's remarks together with its plan", full, ["read:ours/2"]],
  ["lends no remark that has a comment", commented, []],
])("%s", (_, remarks, lent) => {
  const linked = sessionSource.replace("authors: []", "authors: []\n    link: https://example.org/tides.pdf");
  const files = Object.entries({ "guide.md": `${linked}An article.\n`, [remarksPath]: remarks });
  const guide = readSeason(
    undefined,
    "g",
    files.map(([fileName, source]) => ({ fileName, source })),
    knownLabs,
  ).season;
  const stepsFor = (plan: string): readonly string[] => {
    const written = `${linked.split("    remarks:")[0]?.replace("id: tides", "id: ours")}${plan}---\n`;
    const { season, session } = annotated("", written);
    const subject = { season, session: borrowGuides(session, [guide]), reading: "ours" };
    return renderRemarks(subject, knownLabs).remarks.map(({ step }) => step);
  };
  expect(stepsFor("")).toEqual(lent);
  expect(stepsFor("    plan: [{ read: Tides }]\n")).toEqual([]);
});

it("turns a beside link in a plan's note into a remark", () => {
  const note = '"Leases expire. [They are *slow*.](beside:in-case-184) So renew."';
  const written = sessionSource.replace("Leases expire.", note).replace(/ +remarks:.*\n/, "");
  const { remarks, problems, season, session } = annotated("", written);
  expect(problems).toEqual([]);
  expect(remarks).toMatchObject([
    { step: "read:tides/2", fragments: [{ words: "in case 184" }], paragraphs: ["They are <em>slow</em>."] },
  ]);
  expect(renderPath(season, session, knownLabs, "en-GB").readings).toMatchObject([
    { hasRemarks: true, steps: [{}, { html: "Leases expire. So renew." }] },
  ]);
});

it("keeps a beside link's text as one paragraph, and withholds it with its note", () => {
  const withNote = (note: string) => annotated(full, sessionSource.replace("Leases expire.", JSON.stringify(note)));
  const converted = (note: string) => withNote(note).remarks.find(({ id }) => id === "in-case-184");
  expect(converted("[1. First, *wait*.](beside:in-case-184)")).toMatchObject({
    isUntitled: true,
    scene: { headline: expect.stringContaining("§2") },
    paragraphs: [expect.stringContaining("1. First, <em>wait</em>.")],
  });
  const secret = "[SECRET](beside:in-case-184) #private";
  expect(converted(secret)).toMatchObject({ text: "SECRET", isPrivate: true });
  expect(JSON.stringify(withNote(secret).session.publicVersion)).not.toContain("SECRET");
});

it("is found by search, by its text and by its symbols", () => {
  const found = annotated(full);
  const index = new SearchIndex([]);
  index.update(
    "s1",
    searchableSession(found.session, () => found),
    { text: "", blocks: [], sideNotes: [] },
    [],
  );
  for (const query of ["quorum", "MaxVote"]) {
    const place = index.search(query)[0]?.place;
    expect(place?.kind === "step" && remarkAt(place.anchor, "read:tides/2")).toBe("to-keep-the-vote-safe");
  }
});
