// Where every simulation and every kind of row opens, from each thing that can be in front.
import { describe, expect, it } from "vitest";
import { allSessions, findSession, type SessionEntry } from "#programs/host/library/catalogue";
import { builtInLabs, knownLabs } from "#programs/host/library/simulations/known-labs";
import { type SimulationSource, whereToOpen, type Workbench } from "#programs/host/library/where-to-open";
import { childrenOf, type SidebarNode } from "#programs/host/trees/session-nodes";
import type { LabDescription } from "#simulations/descriptions";
import { outlineSteps } from "#reading/path/outline";
import { partOf } from "#reading/path/parts";
import { pathNotStarted, type PathProgress } from "#reading/path/progress";
import { textsOf } from "#reading/path/introduction";
import { groupFile, groupSeasonEntry } from "../fixtures/group-sessions";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const catalogue = shippedCatalogue();
const session = (id: string): SessionEntry => findSession(catalogue, id)!;
const club = groupSeasonEntry([groupFile(1, ["Boats"]), groupFile(2, ["The Part-Time Parliament"])]).sessions;
const pdf: SessionEntry = { ...club[0]!, origin: "pdf" };

const showing = (entry: SessionEntry | undefined, path = pathNotStarted): Workbench => ({
  catalogue,
  open: entry ? [entry] : [],
  front: entry && { entry, reading: entry === pdf ? "boats" : undefined },
  pathIn: () => path,
});

function situations(own: SessionEntry | undefined, path: PathProgress = pathNotStarted) {
  const other = session(own?.session.id === "spark" ? "gfs" : "spark");
  return {
    nothing: showing(undefined, path),
    own: showing(own, { ...path, chosen: own?.session.readings.map(({ id }) => id) }),
    other: showing(other, path),
    pdf: showing(pdf, path),
    // A source file hides the sessions' tabs.
    source: { ...showing(undefined, path), open: [other, pdf] },
  };
}

/** Returns "tab", or the session's id followed by the simulation whose entry it opens at, if any. */
function placeOf(lab: LabDescription, workbench: Workbench, source: SimulationSource = { kind: "name" }): string {
  const place = whereToOpen({ kind: "simulation", lab, source }, workbench);
  if (place.kind === "tab") return "tab";
  const name = place.entry === pdf ? "pdf" : place.entry === club[1] ? "club" : place.entry.session.id;
  if (!place.passage) return name;
  const { anchor } = place.passage;
  const entry = textsOf(place.entry.session)
    .flatMap(({ entries }) => entries)
    .find((each) => each.anchor === anchor);
  return `${name} at ${entry?.run.lab ?? "a scene"}`;
}

const table = (own: SessionEntry | undefined, find: (workbench: Workbench) => string) =>
  Object.fromEntries(Object.entries(situations(own)).map(([name, workbench]) => [name, find(workbench)]));

const homeOf = (lab: LabDescription): SessionEntry =>
  allSessions(catalogue).find(({ session: { entries } }) => entries.some(({ run }) => run.lab === lab.id))!;

/** Only a reading without a guide keeps a simulation from its entry. */
function placesOf(lab: LabDescription): Readonly<Record<string, string>> {
  const entry = `${homeOf(lab).session.id} at ${lab.id}`;
  return { nothing: entry, own: entry, other: entry, pdf: "pdf", source: entry };
}

it.each(builtInLabs)("opens $id by name at its entry", (lab) => {
  expect(table(homeOf(lab), (workbench) => placeOf(lab, workbench))).toEqual(placesOf(lab));
});

const below = (node: SidebarNode): readonly SidebarNode[] =>
  node.kind === "papers" ? [] : childrenOf(node).flatMap((child) => [child, ...below(child)]);

describe.each(allSessions(catalogue))("the rows of $session.id", (entry) => {
  const rows = below({ kind: "session", entry });
  const labs = rows.flatMap((row) => (row.kind === "lab" ? [row.lab] : []));

  it.runIf(labs.length > 0)("open a simulation where its command does", () => {
    for (const lab of labs)
      expect(table(entry, (workbench) => placeOf(lab, workbench, { kind: "row", entry }))).toEqual(placesOf(lab));
  });

  it("open the part that they name, whatever is remembered", () => {
    const steps = outlineSteps(entry.session);
    const shown = (place: ReturnType<typeof whereToOpen>): string | undefined => {
      if (place.kind === "paper") return place.reading;
      const step = steps.find((each) => each.id === place.path.at)!;
      return !place.path.isOpen ? "guide" : step.part === "read" ? step.reading : partOf(step);
    };
    for (const path of [pathNotStarted, { isOpen: true, at: "ready", done: [] }])
      for (const [name, workbench] of Object.entries(situations(entry, path))) {
        expect(shown(whereToOpen({ kind: "session", entry }, workbench))).toBe(
          name === "own" && path.isOpen ? "ready" : "guide",
        );
        for (const row of rows) {
          if (row.kind === "part") expect(shown(whereToOpen(row, workbench))).toBe(row.part);
          if (row.kind === "reading")
            expect(shown(whereToOpen({ ...row, reading: row.reading.id }, workbench))).toBe(row.reading.id);
        }
      }
  });
});

const paxos = knownLabs.find("paxos")!;

it("leaves another built-in guide that uses the simulation", () => {
  expect(placeOf(paxos, showing(session("paxos-simple")))).toBe("s2 at paxos");
});

it("treats a group's guide without an entry as before: a name leaves its text in place, and a row goes to its scene", () => {
  const guide = session("paxos-simple");
  const entry: SessionEntry = { ...guide, origin: "workspace", session: { ...guide.session, entries: [] } };
  expect(placeOf(paxos, showing(entry))).toBe("paxos-simple");
  expect(placeOf(paxos, showing(entry), { kind: "row", entry })).toBe("paxos-simple at a scene");
});

it("leaves Notes, and the guide to the session's other paper", () => {
  expect(placeOf(paxos, showing(session("s2"), { isOpen: true, at: "ready", done: [] }))).toBe("s2 at paxos");
  expect(placeOf(knownLabs.find("spanner")!, showing(session("s4")))).toBe("s4 at spanner");
});

it.each([
  ["spanner", "s4", "corbett-spanner", "s4"],
  ["spanner", "s4", "lamport-clocks", "s4 at spanner"],
  ["elephant", "s3", "santry-elephant", "s3"],
  ["existential", "s3", "santry-elephant", "s3 at existential"],
  ["truetime", "s4", "corbett-spanner", "s4"],
  ["f4", "s3", "santry-elephant", "s3 at f4"],
])("opens %s, from the PDF of %s's %s, in %s", (lab, id, reading, expected) => {
  const entry = session(id);
  expect(placeOf(knownLabs.find(lab)!, { ...showing(entry), front: { entry, reading } })).toBe(expected);
});

it("runs what the entry describes, even beside a reading without a guide", () => {
  const lab = knownLabs.find("durability")!;
  const run = homeOf(lab).session.entries.find((each) => each.run.lab === lab.id)!.run;
  for (const front of [undefined, pdf])
    expect(whereToOpen({ kind: "simulation", lab, source: { kind: "name" } }, showing(front))).toMatchObject({ run });
});

it("does not stay beside the Notes of a session without a guide", () => {
  expect(placeOf(paxos, showing(club[0], { isOpen: true, at: "ready", done: [] }))).toBe("s2 at paxos");
});

it("uses the open tab of a group's session that borrows the guide", () => {
  expect(placeOf(paxos, { ...showing(session("s3")), open: [session("s3"), club[1]!] })).toBe("club at paxos");
});

it("stays within a group's copy of a season, unless a built-in session's row asks", () => {
  const season = catalogue.find(({ sessions }) => sessions.includes(session("s2")))!;
  const sessions = season.sessions.map((entry): SessionEntry => ({
    ...entry,
    origin: "workspace",
    folder: "copy",
    uri: `copy/${entry.session.id}`,
  }));
  const workbench = { ...showing(sessions[0]), catalogue: [...catalogue, { ...season, sessions }] };
  const from = (source: SimulationSource) => whereToOpen({ kind: "simulation", lab: paxos, source }, workbench);
  expect(from({ kind: "name" })).toMatchObject({ entry: { uri: "copy/s2" } });
  expect(from({ kind: "row", entry: session("s2") })).toMatchObject({ entry: { uri: session("s2").uri } });
});

it("keeps a link beside the text that holds it", () => {
  expect(placeOf(paxos, showing(session("s3")), { kind: "text" })).toBe("s3");
  expect(placeOf(paxos, showing(undefined), { kind: "text" })).toBe("tab");
});

it("gives a tab to the reader's own simulation, and to those who ask", () => {
  expect(placeOf({ ...paxos, id: "mine" }, showing(session("s3")))).toBe("tab");
  expect(placeOf(paxos, showing(session("s2")), { kind: "tab" })).toBe("tab");
});

it("reopens the paper that was being read before a look at Notes", () => {
  const entry = session("s2");
  const worked = outlineSteps(entry.session).findLast(({ part }) => part === "read")!.id;
  const workbench = showing(undefined, { isOpen: true, at: "ready", worked, done: [] });
  expect(whereToOpen({ kind: "session", entry }, workbench)).toMatchObject({ path: { isOpen: true, at: worked } });
});
