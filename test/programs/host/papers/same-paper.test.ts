// What the readings of one paper share: its file, its guide and its terms.
import { describe, expect, it } from "vitest";
import { allSessions, type SessionEntry } from "#programs/host/library/catalogue";
import { describePaper, findShippedPaper } from "#programs/host/library/papers/mentions";
import { missingReadings } from "#programs/host/library/papers/missing-readings";
import { findCitedPaper } from "#programs/host/library/papers/paper-aids";
import { homeOf, isGuideTo, readingsSharingFile } from "#programs/host/library/papers/same-paper";
import { seasonEntry } from "#programs/host/library/season-entry";
import { builtInLabs, knownLabs } from "#programs/host/library/simulations/known-labs";
import * as typesetting from "#reading/typesetting";
import { fake } from "#test/support/stand-in/fake";
import { groupFile, groupSeasonEntry, groupSessions } from "../fixtures/group-sessions";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const shipped = shippedCatalogue();
const raftGuide = allSessions(shipped).find(({ session }) => session.id === "raft")!;
const raft = raftGuide.session.readings[0]!;
const boats = "Scheduling Boats in a Small Harbour";

function standalone(title: string, id: string): SessionEntry {
  const [entry] = groupSessions([groupFile(1, [title])]);
  return { ...entry!, uri: id, origin: "pdf", session: { ...entry!.session, id: "r1" } };
}

describe("a reading's file", () => {
  const sharing = (entry: SessionEntry, entries: readonly SessionEntry[]) =>
    readingsSharingFile({ entry, reading: "r1" }, entries).map((each) => `${each.entry.uri} ${each.reading}`);

  it("serves the same paper in a group's session, then in a guide, and then on its own", () => {
    const [first, second] = groupSessions([groupFile(1, [raft.title]), groupFile(2, [boats, raft.title])]);
    const [one, other] = ["one", "other"].map((id) => standalone(raft.title, id));
    const entries = [one!, other!, raftGuide, first!, second!];
    const sessions = [`${second!.uri} r2`, `${raftGuide.uri} ${raft.id}`];
    expect(sharing(first!, entries)).toEqual([...sessions, "one r1", "other r1"]);
    expect(sharing(one!, entries)).toEqual([`${first!.uri} r1`, ...sessions]);
  });

  it.each([
    ["Harbours, chapter 1", "Harbours, chapter 2", ["club", "other"]],
    ["Harbours, chapter 1", "Lighthouses, chapter 2", []],
    ["Chapter 1", "Chapter 2", ["club"]],
  ])("for “%s” serves “%s” in the seasons %j", (title, otherTitle, expected) => {
    const [own, next] = groupSessions([groupFile(1, [title]), groupFile(2, [otherTitle])]);
    const entries = [own!, { ...next!, uri: "club" }, { ...next!, uri: "other", folder: "other" }];
    expect(sharing(own!, [...entries, standalone(otherTitle, "pdf")])).toEqual(expected.map((uri) => `${uri} r1`));
  });

  it("is found by the reading's id, and serves nothing if the session has no such reading", () => {
    const [both, second] = groupSessions([groupFile(1, [raft.title, boats]), groupFile(2, [boats])]);
    const sharingWith = (reading: string) => readingsSharingFile({ entry: both!, reading }, [second!]);
    expect(["r1", "r2", "gone"].map(sharingWith)).toEqual([[], [{ entry: second, reading: "r1" }], []]);
  });

  it("is missing only if the season needs it", async () => {
    const season = groupSeasonEntry([
      groupFile(1, ["Present", "Absent"]),
      groupFile(2, ["Cancelled"], "primary", "cancelled: true"),
      { fileName: "3.md", source: groupFile(3, ["Talk"]).source.replace('"paper"', '"lecture"') },
    ]);
    const files = {
      existing: async ({ session }: SessionEntry, id: string) =>
        session.id + id === "s1r1" ? { path: "/club/1.pdf" } : undefined,
    };
    expect((await missingReadings(season, fake(files))).map(({ reading }) => reading.title)).toEqual(["Absent"]);
  });
});

it("a PDF is at home in a session that is about its paper, and not in one that only cites it", () => {
  const pdf = standalone(raft.title, "pdf");
  const [citing, about] = groupSessions([groupFile(1, [raft.title], "related"), groupFile(2, [raft.title])]);
  const homeAmong = (entry: SessionEntry, others: readonly SessionEntry[]) =>
    homeOf({ entry, reading: "r1" }, others).entry.uri;
  expect([homeAmong(pdf, [citing!]), homeAmong(pdf, [citing!, about!]), homeAmong(about!, [raftGuide])]).toEqual([
    "pdf",
    about!.uri,
    about!.uri,
  ]);
  const pairs = [
    [raftGuide, pdf],
    [about!, pdf],
    [raftGuide, about!],
    [raftGuide, raftGuide],
    [raftGuide, standalone(boats, "boats")],
  ] as const;
  expect(pairs.map(([guide, entry]) => isGuideTo(guide, entry))).toEqual([true, false, false, false, false]);
});

describe("the viewer", () => {
  const key = (term: string): string => `<!-- key -->\n\n| Term | Meaning |\n|---|---|\n| ${term} | Something. |\n\n`;
  const withText = ({ fileName, source }: ReturnType<typeof groupFile>, text: string) => ({
    fileName,
    source: source.replace("## Discussion", `${text}\n\n$&`),
  });
  const seasonOf = (name: string, file: ReturnType<typeof groupFile>, guides: readonly SessionEntry[] = []) =>
    seasonEntry(
      typesetting.readSeason(`---\nid: ${name}\ntitle: Season\n---\n`, name, [file], knownLabs),
      { folder: name, name, origin: "workspace", uriOf: (fileName) => `${name}/${fileName}` },
      { guides: [...shipped, ...guides].map(({ season }) => season), labIndex: knownLabs, typesetting },
    );
  const folder = seasonOf("boats", {
    ...withText(groupFile(1, [boats]), `## Tides\n\nBoats wait for the tide.\n\n${key("berth")}`),
    fileName: "guide.md",
  });
  const club = seasonOf(
    "club",
    withText(groupFile(2, [raft.title, boats, "Counting Gulls"]), key("ours")),
    folder.sessions,
  );
  const [entry] = club.sessions;
  const describeAll = () =>
    entry!.session.readings.map((reading) => describePaper(entry!, reading, [...shipped, folder, club], builtInLabs));

  it("offers each paper its own guide, with the guide's terms before the session's", () => {
    const own = entry!.session.key;
    const [onRaft, onBoats, onGulls] = describeAll();
    expect([onRaft, onBoats, onGulls].map((each) => [each!.guide?.session, each!.words])).toEqual([
      [raftGuide.uri, [...raftGuide.session.key, ...own]],
      ["boats/guide.md", [...folder.sessions[0]!.session.key, ...own]],
      [undefined, own],
    ]);
    expect(onBoats!.words).toHaveLength(2);
  });

  it("offers a built-in guide neither itself nor its mentions twice", () => {
    const [onRaft] = describeAll();
    const inGuide = describePaper(raftGuide, raft, shipped, builtInLabs);
    const inCopy = describePaper({ ...raftGuide, origin: "workspace" }, raft, shipped, builtInLabs);
    expect([inGuide.guide, inCopy.mentions, onRaft!.mentions]).toEqual([undefined, inGuide.mentions, inGuide.mentions]);
  });

  it("takes the terms of a guide folder that has no article, without offering it as a guide", () => {
    const terms = seasonOf("terms", {
      fileName: "guide.md",
      source: `${groupFile(1, [boats]).source}\n${key("berth")}`,
    });
    const [week] = seasonOf("week", withText(groupFile(2, [boats]), key("ours")), terms.sessions).sessions;
    const { guide, words } = describePaper(week!, week!.session.readings[0]!, [terms], []);
    expect([guide, words]).toEqual([undefined, [...terms.sessions[0]!.session.key, ...week!.session.key]]);
    expect(words).toHaveLength(2);
  });

  it("shows a season's own mentions, and those of the guide that differ in their place or their sentence", () => {
    const mentioning = (source: SessionEntry, ...mentions: readonly (readonly [string, string])[]) => {
      const paperMentions = mentions.map(([place, sentence]) => ({ reading: raft.id, place, sentence, anchor: "" }));
      const changed = { ...source, session: { ...source.session, paperMentions } };
      return { ...club, sessions: [changed] };
    };
    const own = mentioning({ ...raftGuide, origin: "workspace", folder: "copy" }, ["§1", "A"]);
    const guide = mentioning(raftGuide, ["§1", "A"], ["§1", "B"], ["§2", "A"]);
    const other = mentioning({ ...raftGuide, origin: "workspace", folder: "other" }, ["§9", "Z"]);
    const { mentions } = describePaper(own.sessions[0]!, raft, [other, own, guide], []);
    expect(mentions.map(({ place, sentence }) => place + sentence)).toEqual(["§1A", "§1B", "§2A"]);
  });

  it("gets the details of a PDF on its own, and the chapter of a session's reading", () => {
    const reading = { ...raft, title: "Harbours, chapter 2" };
    const [alone, inSession] = (["pdf", "workspace"] as const).map((origin) =>
      describePaper({ ...entry!, origin }, reading, [], []),
    );
    const { title, authors, year } = reading;
    expect([alone!.details, alone!.chapter]).toMatchObject([{ title, authors, year, isGuess: false }, undefined]);
    expect([inSession!.details, inSession!.chapter]).toMatchObject([undefined, { book: "Harbours" }]);
  });

  it("offers further reading its own simulation, and counts it as shipped only if it has one", () => {
    const asRole = (role: "primary" | "related") => ({
      ...raftGuide,
      uri: role,
      session: { ...raftGuide.session, readings: [{ ...raft, role }] },
    });
    const [about, citing] = [asRole("primary"), asRole("related")];
    const labOf = (each: SessionEntry, labs = builtInLabs) =>
      describePaper(each, each.session.readings[0]!, [], labs).lab;
    expect([labOf(citing), labOf(citing, []), labOf(about)]).toEqual(["raft", undefined, undefined]);
    const shippedIn = (sessions: readonly SessionEntry[], labs = builtInLabs) =>
      findShippedPaper(raft, [{ ...club, sessions }], labs)?.entry.uri;
    expect([shippedIn([citing, about]), shippedIn([citing]), shippedIn([citing], [])]).toEqual([
      "primary",
      "related",
      undefined,
    ]);
  });

  it("leads from a bibliography's entry to that paper's guide and to the reader's copy of it", async () => {
    const library = { annotatable: async () => [...shipped, club] };
    const files = {
      all: async (entries: readonly SessionEntry[]) =>
        [
          { entry: entry!, reading: raft.id },
          ...["other", raft.id].map((reading) => ({ entry: raftGuide!, reading })),
        ].filter((file) => entries.includes(file.entry)),
    };
    const find = (text: string) => findCitedPaper(text, fake(library), fake(files));
    expect([await find(`D. Ongaro and J. Ousterhout. ${raft.title}. In ATC, 2014.`), await find("Unknown.")]).toEqual([
      { guide: raftGuide.uri, lab: "raft", copy: { session: raftGuide.uri, reading: raft.id } },
      {},
    ]);
  });

  it("finds the copy of a paper that two sessions list, and not that of another reading with the same id", async () => {
    const season = groupSeasonEntry(
      [groupFile(1, [boats]), groupFile(2, ["Counting Gulls on the Pier", boats])].map((file) => ({
        ...file,
        source: file.source.replaceAll('"authors":[]', '"authors":["Ann Author"]'),
      })),
    );
    const [, second] = season.sessions;
    const library = { annotatable: async () => [season] };
    const files = { all: async () => ["r1", "r2"].map((reading) => ({ entry: second!, reading })) };
    const { copy } = await findCitedPaper(`A. Author. ${boats}. 2020.`, fake(library), fake(files));
    expect(copy).toEqual({ session: second!.uri, reading: "r2" });
  });
});
