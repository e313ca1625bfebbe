import { describe, expect, it } from "vitest";
import { allSessions, type SessionEntry } from "#programs/host/library/catalogue";
import { featuredSession, homeSeason } from "#programs/host/library/featured-session";
import { topicsOf } from "#programs/host/library/topics";
import { pathNotStarted, type PathProgress } from "#reading/path/progress";
import { readingRemainder, sessionProgress } from "#programs/host/library/reading-state";
import { withAllSteps } from "#reading/path/outline";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";
import { PaperProgress } from "#programs/host/library/paper-progress";
import { progressEntries } from "#reading/path/progress-changes";
import { groupFile, groupSeasonEntry } from "../fixtures/group-sessions";
import { MemoryStore } from "../fixtures/memory-store";

const catalogue = shippedCatalogue();
const sessions = allSessions(catalogue);
const progressFrom = (stored?: unknown): PaperProgress =>
  new PaperProgress({
    person: new MemoryStore(),
    folder: new MemoryStore({ "idsrg.progress": stored }),
    folderId: "a",
  });
const now = Date.parse("2021-06-20T00:00:00Z");

function entry(id: string): SessionEntry {
  const found = sessions.find(({ session }) => session.id === id);
  if (!found) throw new Error(`There is no session ${id}.`);
  return found;
}

it("offers Summer 2021's Paxos first, and the next paper of a topic once one is finished", async () => {
  const progress = progressFrom();
  expect(featuredSession(catalogue, progress, now)?.session.id).toBe("s2");
  await progress.change(entry("raft"), progressEntries(withAllSteps(pathNotStarted, entry("raft").session, true)));
  expect(featuredSession(catalogue, progress, now)).toBe(topicsOf(catalogue)[0]!.papers[1]!.entry);
});

it("prefers the group's next meeting, unless it is cancelled", () => {
  const own = groupSeasonEntry([groupFile(1, ["Boats"], "primary", "cancelled: true"), groupFile(2, ["Ferries"])]);
  expect(featuredSession([...catalogue, own], progressFrom(), now)?.session.title).toBe("Ferries");
  const summer = catalogue.map((season) => ({
    ...season,
    sessions: season.sessions.map((each) => ({ ...each, origin: "workspace" as const })),
  }));
  expect(featuredSession(summer, progressFrom(), now)?.session.id).toBe("s2");
});

it.each([
  [2022, "2023"],
  [2023, "2024"],
  [2024, "2025"],
  [2026, "2025"],
])("in the summer of %i, opens the season of the next meeting or else of the last: %s", (year, expected) => {
  const template = groupSeasonEntry([groupFile(1, ["Boats"])]);
  const seasons = ["2023", "2024", "2025"].map((folder) => ({
    ...template,
    folder,
    sessions: template.sessions.map((each) => ({
      ...each,
      folder,
      uri: `file:///${folder}/1.md`,
      session: { ...each.session, meeting: `${folder}-01-13T17:00:00Z` },
    })),
  }));
  const today = Date.UTC(year, 6);
  for (const first of seasons.keys()) {
    const listed = [...catalogue, ...seasons.slice(first), ...seasons.slice(0, first)];
    expect(homeSeason(listed, today)?.folder).toBe(expected);
    expect(featuredSession(listed, progressFrom(), today)?.folder).toBe(expected);
  }
});

it("returns to a route that was started in version 0.2, at the guide that has replaced it", () => {
  const progress = progressFrom({
    version: 1,
    places: [],
    routes: [[entry("s2").uri, { current: 1, done: [0], active: true }]],
  });
  expect(featuredSession(catalogue, progress, now)?.session.id).toBe("s2");
  expect(progress.pathIn(entry("s2"))).toEqual({ at: "guide:s2", done: [], isOpen: false });
});

it("leads with the next meeting, even if it is read and a later one has been opened", async () => {
  const own = groupSeasonEntry([groupFile(1, ["Boats"]), groupFile(2, ["Ferries"])]);
  const [next, later] = own.sessions;
  const progress = progressFrom();
  await progress.change(next!, progressEntries(withAllSteps(pathNotStarted, next!.session, true)));
  await progress.change(later!, progressEntries({ ...pathNotStarted, at: "ready" }));
  expect(featuredSession([...catalogue, own], progress, now)).toBe(next);
});

describe("work in a paper, with no section ticked", () => {
  const spanner = "corbett-spanner";
  const { session } = entry("s4");
  const inPaper = { at: `read:${spanner}/3`, chosen: [spanner], readAt: { [spanner]: 1000 } };
  async function after(...visits: readonly (readonly [string, Partial<PathProgress>])[]): Promise<PaperProgress> {
    const progress = progressFrom();
    for (const [id, path] of visits) await progress.change(entry(id), progressEntries({ ...pathNotStarted, ...path }));
    return progress;
  }
  const featured = (progress: PaperProgress) => featuredSession(catalogue, progress, now)?.session.id;

  it("outranks a scroll through another guide, whether before or after it", async () => {
    expect(featured(await after(["s2", { at: "guide" }], ["s4", inPaper]))).toBe("s4");
    expect(featured(await after(["s4", inPaper], ["s2", { at: "guide" }]))).toBe("s4");
  });

  it("gives way only to later work", async () => {
    expect(featured(await after(["s4", inPaper], ["s2", { at: "guide", workedAt: 2000 }]))).toBe("s2");
    expect(featured(await after(["s4", inPaper], ["s2", { at: "guide", workedAt: 500 }]))).toBe("s4");
  });

  it("marks the session and that paper as in progress, until it is marked as unread", async () => {
    const path = (await after(["s4", inPaper])).pathIn(entry("s4"));
    const marks = (each: PathProgress) => [
      sessionProgress(session, each, undefined).status,
      ...[spanner, "lamport-clocks"].flatMap((id) => [
        sessionProgress(session, each, undefined, id).status,
        readingRemainder(session, each, id).status,
      ]),
    ];
    expect(marks(path)).toEqual(["started", "started", "started", "new", "new"]);
    expect(new Set(marks(withAllSteps(path, session, false)))).toEqual(new Set(["new"]));
  });
});
