// The file to which a new note on a paper goes, among those of the sessions and PDFs that have the paper.
import { describe, expect, it, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { groupDestination, personalDestination, websiteOf } from "#programs/host/notes/note-destinations";
import { relatedSessions, type Source } from "#programs/host/notes/note-sources";
import type { Reading } from "#reading/model/session";
import { fake } from "#test/support/stand-in/fake";
import { entryNamed, filesWith, noteOf, openMemberStore } from "../fixtures/bare-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const titles = { boats: "Scheduling Boats in a Small Harbour", oars: "Rowing Against the Evening Tide" };

const readingOf = (id: string, paper: keyof typeof titles, role: Reading["role"] = "primary"): Reading => ({
  id,
  role,
  kind: "paper",
  title: titles[paper],
  authors: [],
  line: 0,
});

const entryOn = (id: string, origin: SessionEntry["origin"], ...readings: readonly Reading[]): SessionEntry =>
  entryNamed(
    id,
    { origin, ...(origin === "pdf" && { pdf: fake<NonNullable<SessionEntry["pdf"]>>({}) }) },
    { readings, paper: readings[0]!.id },
  );

const club = entryOn("club", "workspace", readingOf("in-club", "boats"));
const again = entryOn("again", "workspace", readingOf("in-again", "boats"));
const guide = entryOn("guide", "built-in", readingOf("in-guide", "boats"));
const pdf = entryOn("pdf", "pdf", readingOf("pdf", "boats"));
const both = entryOn("both", "workspace", readingOf("second", "oars"), readingOf("first", "boats"));
const rowing = entryOn("rowing", "workspace", readingOf("in-rowing", "oars"), readingOf("further", "boats", "related"));

const fileOf = (entry: SessionEntry, { folder = "/reader/spring", isSecondary = false } = {}) =>
  filesWith(`${folder}/${entry.session.id}`, [noteOf(`n-${entry.session.id}`, "Text")], { entry, isSecondary });

describe("a personal note on a paper", () => {
  async function destinationFor(page: SessionEntry, files: readonly Record<string, string>[], reading?: string) {
    const { index } = openMemberStore(...files);
    const entries = [rowing, club, again, pdf, guide];
    const lists = relatedSessions(page, page.session.readings, entries).map(async (session) =>
      (await index.filesOf(session.entry)).map((file) => ({ ...session, files: file }) as Source),
    );
    const sources = (await Promise.all(lists)).flat();
    return personalDestination(index, page, reading ?? page.session.paper!, { sources, entries });
  }

  it.each<[string, string, readonly Record<string, string>[]]>([
    ["there is none yet", "club", []],
    ["another session has one", "again", [fileOf(again)]],
    ["two sessions have one", "again", [fileOf(club), fileOf(again)]],
    ["a session and the PDF have one", "pdf", [fileOf(club), fileOf(pdf)]],
    ["the guide and the PDF have one", "guide", [fileOf(pdf), fileOf(guide)]],
    ["only the session's has the citation key", "club", [fileOf(guide, { isSecondary: true }), fileOf(club)]],
    ["the other is in the group's folder", "club", [fileOf(again, { folder: "/club/spring" })]],
    ["the other is in a former personal folder", "club", [fileOf(again, { folder: "/former/spring" })]],
    ["the other has the paper only as further reading", "club", [fileOf(rowing)]],
  ])("goes to a single file: if %s, to %s.md", async (_, name, files) => {
    expect((await destinationFor(club, files)).files.markdown.path).toBe(`/reader/spring/${name}.md`);
  });

  it.each([
    ["first", "again"],
    ["second", "rowing"],
  ])("of a session with two papers goes, for the %s, to %s.md", async (reading, name) => {
    const { files } = await destinationFor(both, [fileOf(again), fileOf(rowing)], reading);
    expect(files.markdown.path).toBe(`/reader/spring/${name}.md`);
  });

  it("that a session has as further reading goes to the file of the session that is about it", async () => {
    const { entry } = await destinationFor(rowing, [fileOf(rowing), fileOf(club, { isSecondary: true })], "further");
    expect(entry).toBe(club);
  });

  it("goes to the main file of a session that has a second", async () => {
    const { files } = await destinationFor(club, [
      fileOf(club),
      filesWith("/reader/spring/Another", [noteOf("n-2", "More")], { entry: club }),
    ]);
    expect(files.markdown.path).toBe("/reader/spring/club.md");
  });

  it("that is written on a PDF starts the guide's file, and is stored in the guide's terms", async () => {
    const { entry, files, papers } = await destinationFor(pdf, []);
    expect([entry, files.markdown.path]).toEqual([guide, "/reader/spring/guide.md"]);
    expect(papers).toMatchObject([{ from: { reading: "in-guide" }, to: { reading: "pdf" }, isSubject: true }]);
  });
});

describe("a shared note", () => {
  it.each([
    ["a session goes to that session's file", again, [club, again], "again", []],
    ["a PDF goes to the file of the group's session on it", pdf, [guide, rowing, club], "club", ["in-club"]],
  ])("on %s", (_, page, entries, name, readings) => {
    const { files, papers } = groupDestination(openMemberStore().index, page, entries)!;
    expect(files.markdown.path).toBe(`/club/spring/${name}.ada.md`);
    expect(papers.map(({ from }) => from.reading)).toEqual(readings);
  });

  it("on a PDF passes over a session whose notes are not shared", () => {
    const { index } = openMemberStore();
    const groupFilesOf = (entry: SessionEntry) => (entry === again ? undefined : index.groupFilesOf(entry));
    expect(groupDestination(fake({ groupFilesOf }), pdf, [again, club])?.entry).toBe(club);
  });

  it.each([
    ["a PDF that the group does not read", pdf, [guide, rowing]],
    ["a guide that the group does not use", guide, [club]],
  ])("on %s has nowhere to go", (_, page, entries) => {
    expect(groupDestination(openMemberStore().index, page, entries)).toBeUndefined();
  });

  it.each([
    [{ publish: ["notes"] }, "public"],
    [{ publish: ["notes"], audience: "public" }, "public"],
    [{ publish: ["notes"], audience: "internal" }, "internal"],
    [{ audience: "internal" }, undefined],
  ] as const)("in a season with %j appears on a website that is %s", (season, audience) => {
    expect(websiteOf(fake({ season }))).toBe(audience);
  });
});
