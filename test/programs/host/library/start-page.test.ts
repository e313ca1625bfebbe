import { expect, it } from "vitest";
import { allSessions, type Catalogue } from "#programs/host/library/catalogue";
import { featuredSession } from "#programs/host/library/featured-session";
import { PaperProgress } from "#programs/host/library/paper-progress";
import { tabTitle } from "#programs/host/library/session-names";
import { startPage } from "#programs/host/library/start-page";
import { renderStartHere, type StartHere } from "#reading/page/start-here";
import { outlineSteps, withAllSteps } from "#reading/path/outline";
import { pathNotStarted } from "#reading/path/progress";
import { progressEntries } from "#reading/path/progress-changes";
import { formatDaysUntil, formatMeetingDay } from "#reading/schedule/meeting-day";
import type { ReadingPosition } from "#programs/wire/reader";
import { groupFile, groupSeasonEntry } from "../fixtures/group-sessions";
import { MemoryStore } from "../fixtures/memory-store";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const shipped = shippedCatalogue();
const now = Date.parse("2099-01-10T23:30:00Z");
const noProgress = (): PaperProgress =>
  new PaperProgress({ person: new MemoryStore(), folder: new MemoryStore(), folderId: "" });
const pageFor = (
  catalogue: Catalogue,
  progress = noProgress(),
  annotated: Parameters<typeof startPage>[1]["annotated"] = [],
  hasPdfs = true,
  place?: ReadingPosition,
): StartHere =>
  startPage(featuredSession(catalogue, progress, now)!, {
    catalogue,
    progress,
    places: { placeIn: () => place },
    posters: {},
    pdfs: new Map(
      allSessions(catalogue).map((each) => [
        each,
        Object.fromEntries(each.session.readings.map(({ id }) => [id, hasPdfs])),
      ]),
    ),
    noteCount: 3,
    missingCount: 0,
    annotated,
    now,
    zone: "UTC",
    locale: "en-GB",
  });
const textOf = (page: StartHere): string => renderStartHere(page).replaceAll(/(?:<[^>]*>|\s)+/g, " ");

it("offers a newcomer one of Paxos's sentences to cross out, and then the six sessions", () => {
  const page = pageFor(shipped);
  expect(page.featured.staged?.scene.switches[0]?.id).toBe("B3");
  expect(textOf(page)).toMatch(
    /Cross it out.* A leader that hears of an earlier vote.*Start with Paxos.*Summer 2021, in six sessions\. .*\?.* Paxos How three.* gRPC .*Browse the library/,
  );
  expect(page.shelf.cards.filter(({ picture }) => picture.startsWith("<svg"))).toHaveLength(6);
});

it("shows a returning reader the section and the picture at which they stopped", async () => {
  const progress = noProgress();
  const entry = shipped[0]!.sessions[1]!;
  await progress.change(entry, progressEntries({ at: "guide", isOpen: false, done: [] }));
  const scene = entry.session.scenes[2]!;
  const page = pageFor(shipped, progress, [], true, { block: 9, offset: 0, heading: "Tea <b>", scene: scene.id });
  expect(textOf(page)).toMatch(/You stopped at Tea &lt;b&gt;\. .*Continue Paxos.* Paxos In progress/);
  expect(page.featured.staged?.scene.id).toBe(scene.id);
});

it("does not call the end of a guide Discussion, which is the name of another part", async () => {
  const progress = noProgress();
  await progress.change(shipped[0]!.sessions[1]!, progressEntries({ at: "guide", isOpen: false, done: [] }));
  const page = pageFor(shipped, progress, [], true, { block: 99, offset: 0, heading: "Discussion" });
  expect(textOf(page)).toMatch(/You stopped at the end of the guide\. .*Continue Paxos/);
});

it("leads with the reader's own annotated papers if there is no progress, as on a new computer", () => {
  const [raft, other] = shipped[1]!.sessions;
  const note = {
    id: "n",
    kind: "question",
    done: false,
    body: "",
    target: { session: "" },
    created: "",
    modified: "",
  } as const;
  const annotated = [
    { entry: other!, notes: [{ ...note, author: "ada" }] },
    { entry: raft!, notes: [note, { ...note, kind: "todo" }, { ...note, done: true }] },
  ] as const;
  const text = textOf(pageFor(shipped, noProgress(), annotated));
  expect(text).toMatch(/^ Welcome back.* Recently annotated Raft Consensus · 3 notes · 1 open question · 1 to-do /);
});

it("shows a member their place, the next meeting and what follows", async () => {
  const own = groupSeasonEntry([
    groupFile(1, ["In Search of an Understandable Consensus Algorithm"]),
    groupFile(2, ["Boats <b>"]),
  ]);
  const progress = noProgress();
  const steps = outlineSteps(own.sessions[0]!.session).map(({ id }) => id);
  const at = steps.findIndex((id) => id.endsWith("/5.3"));
  await progress.change(own.sessions[0]!, progressEntries({ at: steps[at], isOpen: false, done: steps.slice(0, at) }));
  const text = textOf(pageFor([...shipped, own], progress));
  expect(text).toMatch(
    /Your next meeting is 1\..*Continue .*Lead the meeting.*meets in 3 days · 13 January.*3 notes so far · You stopped at §5\.3/,
  );
  expect(text).toMatch(/After that 2\. Boats &lt;b&gt; 13 January.*Schedule/);
});

it("names no section of a paper that the reader lacks, and keeps the rest of the season on offer", async () => {
  const progress = noProgress();
  for (const entry of shipped[0]!.sessions.slice(1, 3)) {
    const at = outlineSteps(entry.session).findLast(({ part }) => part === "read")!.id;
    await progress.change(entry, progressEntries({ at, isOpen: false, done: [] }));
  }
  const text = textOf(pageFor(shipped, progress, [], false));
  expect(text).toMatch(/You stopped at “[^§]*Also in progress [^§]* Summer 2021/);
  for (const { session } of shipped[0]!.sessions.slice(0, 6)) expect(text).toContain(session.short);
});

it("lists everything in progress, each paper once, and nothing that is finished", async () => {
  const own = groupSeasonEntry([groupFile(1, ["In Search of an Understandable Consensus Algorithm"])]);
  const progress = noProgress();
  const begun = [own.sessions[0]!, ...shipped[2]!.sessions.slice(0, 8)];
  for (const entry of begun) {
    const at = outlineSteps(entry.session).find(({ part }) => part === "read")!.id;
    await progress.change(entry, progressEntries({ at, isOpen: false, done: [] }));
  }
  const finished = shipped[0]!.sessions[1]!;
  await progress.change(finished, progressEntries(withAllSteps(pathNotStarted, finished.session, true)));
  const page = pageFor([...shipped, own], progress);
  expect([page.featured, ...page.inProgress].map(({ title }) => title).toSorted()).toEqual(
    begun.map(tabTitle).toSorted(),
  );
  expect(textOf(page)).toMatch(/Also in progress .*§1.* 5 more /);
  expect(textOf(page)).not.toMatch(/\d min/);
});

it("starts a session through a link that survives a folder name with a space", () => {
  const own = groupSeasonEntry([{ ...groupFile(1, ["Boats", "Ferries"], "choose-one"), fileName: "a%20b/1.md" }]);
  const [command, query = ""] = pageFor([own]).featured.href.split("?");
  expect(command).toBe("command:idsrg.startRoute");
  expect(JSON.parse(decodeURIComponent(query))).toEqual([{ session: "file:///club/a%20b/1.md" }]);
});

it.each([
  ["2099-01-11T17:00:00Z", "UTC", "tomorrow"],
  ["2099-01-11T17:00:00Z", "Europe/Berlin", "today"],
  ["2099-01-12", "America/New_York", "in 2 days"],
  ["2099-01-10", "Europe/Berlin", undefined],
  ["", "UTC", undefined],
])("a meeting at %s, seen from %s, is %s", (meeting, zone, days) =>
  expect(formatDaysUntil(meeting, now, zone)).toBe(days),
);

it("dates a meeting by the group's calendar", () => {
  const zones = [{ name: "EST", zone: "America/New_York" }];
  for (const meeting of ["2099-01-13T01:00:00Z", "2099-01-12"])
    expect(formatMeetingDay({ zones }, { meeting }, "en-GB", "short")).toBe("12 Jan");
  expect(formatMeetingDay({ zones: [] }, { meeting: "2099-01-12T20:00:00-05:00" }, "en-GB", "short")).toBe("12 Jan");
});

it("counts a member's question that has no name", () =>
  expect(textOf(pageFor([groupSeasonEntry([groupFile(1, ["Boats"])])]))).toContain("1 question from members"));
