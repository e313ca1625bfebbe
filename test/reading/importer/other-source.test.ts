// Updating a season from a different file changes only what that file mentions.
import { describe, expect, it } from "vitest";
import { mergeThreeWay } from "#reading/importer/merge/merge";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { parse } from "./imported";

const page = `# Distributed Systems Reading Group, Winter 2027

Please read the paper beforehand. Questions? Ask Ada.

| When | Who | What | Notes |
|------|-----|------|-------|
| Jan 14 | Ada | [MapReduce, the original paper](https://papers.example/mapreduce) (OSDI '04) | pizza! |
| Jan 28 | Bo | [Dynamo](https://papers.example/dynamo) (DeCandia et al., 2007) | room 2.14 |

## Past papers

- Autumn 2026: Chord, Bigtable
`;
const sheet = (day: string): string =>
  `Day,Discussion lead,Reading,URL,Room
14/01/2027,Ada,MapReduce,https://papers.example/mapreduce,2.14
${day}/01/2027,Cy,Dynamo,https://papers.example/dynamo,2.14
`;

const first = seasonFiles(readGroupPage(page, "schedule"));
const before = parse(first);
const names = new Map(first.map(({ name, text }) => [name, text]));

/** The season after the spreadsheet was imported into it. */
function updated(text: string, now: ReadonlyMap<string, string> = names): ReturnType<typeof parse> {
  const files = seasonFiles(readGroupPage(text, "schedule"), before.season);
  return parse(
    files.map((file) => {
      const versions = { before: names.get(file.name), now: now.get(file.name), next: file.text, isOtherSource: true };
      const { text: joined, differences } = mergeThreeWay(versions);
      expect(differences).toEqual([]);
      return { ...file, text: joined };
    }),
  );
}

describe("an update from another file", () => {
  const { season, sessions } = updated(sheet("27"));

  it("keeps the season's title, introduction and other sections", () => {
    expect(season.title).toBe("Distributed Systems Reading Group, Winter 2027");
    expect(season.group).toBe(before.season.group);
    expect(season.body).toContain("Questions? Ask Ada.");
    expect(season.body).toContain("Autumn 2026: Chord, Bigtable");
  });

  it("keeps years, venues, authors and notes that it does not mention", () => {
    expect(sessions.map(({ session }) => session.readings)).toMatchObject([
      [{ title: "MapReduce", venue: "OSDI '04", year: 2004 }],
      [{ title: "Dynamo", authors: ["DeCandia", "et al."], year: 2007 }],
    ]);
    expect(sessions[0]?.session.body).toContain("pizza!");
  });

  it("applies its dates, presenters and rooms", () => {
    expect(sessions.map(({ session: { meeting, presenter, where } }) => [meeting, presenter, where])).toEqual([
      ["2027-01-14", "Ada", "2.14"],
      ["2027-01-27", "Cy", "2.14"],
    ]);
    expect(sessions.flatMap(({ problems }) => problems)).toEqual([]);
  });
});

it.each([
  ["Raft", true],
  ["Raft (part 2)", false],
])("“%s” is the reading that was planned under Raft's full title: %s", (name, isSame) => {
  const pageOn = (title: string) => readGroupPage(`Date,Paper\n2027-01-07,${title}\n`, "schedule");
  const { season } = parse(
    seasonFiles(pageOn("Raft")).map((file) => ({
      ...file,
      text: file.text.replaceAll('"Raft"', '"In Search of an Understandable Consensus Algorithm (Extended Version)"'),
    })),
  );
  const [after] = parse(seasonFiles(pageOn(name), season)).season.sessions;
  expect(after!.readings[0]!.id === season.sessions[0]!.readings[0]!.id).toBe(isSame);
});
