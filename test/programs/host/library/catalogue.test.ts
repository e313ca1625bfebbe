// Recognising session files, and resolving a link's target to a session.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { builtInSeasons } from "#programs/host/library/built-in-sessions";
import { allSessions, findSession, withFormerNames } from "#programs/host/library/catalogue";
import { isSessionFile } from "#reading/session/session-file";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const session = "---\nid: x\ntitle: X\nreadings: []\n---\nText\n";

describe("isSessionFile", () => {
  it.each([
    ["1-x.md", session, false],
    ["x.md", session, false],
    ["x.md", session.replaceAll("\n", "\r\n"), false],
    ["1-x.md", "---\nid: [broken\n---\n", false],
    ["x.md", "---\nid: x\nnumber: 3", false],
    ["1-x.md", "No front matter at all", true],
    ["x.md", "---\nid: x\ntitle: X\n---\n", true],
  ])("accepts %s: %j (beside a season.md: %s)", (name, source, hasSeason) =>
    expect(isSessionFile(name, source, hasSeason)).toBe(true),
  );

  it.each([
    ["season.md", session, true],
    ["x.txt", session, true],
    ["README.md", "# About", true],
    ["prep.md", "---\ntitle: X\ntags: [private]\n---\n", true],
    ["post.md", "---\ntitle: My holidays\nlayout: post\n---\n", false],
    ["1-post.md", "# No front matter", false],
  ])("rejects %s: %j (beside a season.md: %s)", (name, source, hasSeason) =>
    expect(isSessionFile(name, source, hasSeason)).toBe(false),
  );
});

describe("builtInSeasons", () => {
  it("lists exactly the files in sessions/", () => {
    const root = join(import.meta.dirname, "../../../../sessions");
    const visible = (folder: string): string[] => readdirSync(folder).filter((name) => !name.startsWith("."));
    const folders = visible(root).filter((name) => !name.includes("."));
    const found = folders.map((folder) => ({
      folder,
      sessions: visible(join(root, folder))
        .filter((name) => name !== "season.md" && name !== "remarks")
        .toSorted((a, b) => a.localeCompare(b, "en", { numeric: true })),
      ...(visible(join(root, folder)).includes("remarks") && {
        remarks: visible(join(root, folder, "remarks")).toSorted(),
      }),
    }));
    expect(
      builtInSeasons.toSorted((a, b) => (a.folder < b.folder ? -1 : 1)),
      "Name every file of sessions/ in src/programs/host/library/built-in-sessions.ts",
    ).toEqual(found);
  });
});

describe("findSession", () => {
  const here = shippedCatalogue("file:///here");
  const there = shippedCatalogue("file:///there");
  const catalogue = [...here, ...there];

  it("finds a session by its URI", () => {
    expect(findSession(catalogue, "file:///there/summer-2021/4-time.md")?.session.id).toBe("s4");
  });

  it("finds a session by its id, preferring the linking session's season", () => {
    const near = allSessions(there)[0];
    expect(findSession(catalogue, "s4", near)?.uri).toBe("file:///there/summer-2021/4-time.md");
    expect(findSession(catalogue, "s4")?.uri).toBe("file:///here/summer-2021/4-time.md");
  });

  it("returns undefined for an unknown id", () => expect(findSession(catalogue, "s99")).toBeUndefined());
});

describe("withFormerNames", () => {
  const shipped = shippedCatalogue().slice(0, 1);
  const former = (...seasons: readonly (readonly [name: string, id: string])[]) =>
    withFormerNames(
      seasons.flatMap(([name, id]) => shipped.map((each) => ({ ...each, name, season: { ...each.season, id } }))),
    ).map(({ sessions }) => sessions[0]?.formerSeasonName);

  it("uses the id of a renamed season as its former folder name, where its notes are", () =>
    expect(former(["first", "spring"], ["b", "b"])).toEqual(["spring", undefined]));

  it("assigns no former name that another season has as its folder or id", () => {
    expect(former(["copy", "spring"], ["spring", "spring"])).toEqual([undefined, undefined]);
    expect(former(["copy", "spring"], ["another", "spring"])).toEqual([undefined, undefined]);
    expect(former(["later", "spring"], ["spring", "anew"])).toEqual([undefined, "anew"]);
  });

  it("rejects an id that is empty or could escape the notes folder", () =>
    expect(former(["a", "../b"], ["c", ".."], ["d", ""])).toEqual([undefined, undefined, undefined]));
});
