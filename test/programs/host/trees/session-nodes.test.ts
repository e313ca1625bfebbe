// The structure of the Sessions view.
import { expect, it } from "vitest";
import { allSessions, type Catalogue, findSession } from "#programs/host/library/catalogue";
import { placeAfterMove, withOptionAdded } from "#programs/host/library/reading-state";
import { childrenOf, nodeId, rootNodes, type SidebarNode } from "#programs/host/trees/session-nodes";
import { studies } from "#simulations/index";
import { outlineSteps, stepsOfPart, stepsOfReading, withStepsOpen } from "#reading/path/outline";
import { groupFile, groupSeasonEntry } from "../fixtures/group-sessions";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";
import type { ReadingPosition } from "#programs/wire/reader";

const catalogue = shippedCatalogue();
const below = (node: SidebarNode): readonly SidebarNode[] => [
  node,
  ...(node.kind === "papers" ? [] : childrenOf(node)).flatMap(below),
];
const all = rootNodes(catalogue, 0).flatMap(below);

/** Names the top-level rows, with a star on each open season. */
const outline = (seasons: Catalogue): string =>
  rootNodes(seasons, 0)
    .map((node) => (node.kind === "season" ? `${node.season.name}${node.isHome ? "*" : ""}` : nodeId(node)))
    .join(" ");

it("begins with Start here, and opens only Summer 2021", () => {
  expect(outline(catalogue)).toBe("?startHere continue summer-2021* library papers ?newSession");
});

it("lists a group's seasons first, and opens only the one with the next meeting", () => {
  const empty = { ...groupSeasonEntry([]), name: "empty", folder: "file:///empty" };
  expect(outline([...catalogue, empty, groupSeasonEntry([groupFile(1, ["Boats"])])])).toBe(
    "?startHere continue empty club* summer-2021 library papers",
  );
});

const namesBelow = (node: SidebarNode): string =>
  below(node)
    .slice(1)
    .map((child) => {
      if (child.kind === "reading") return child.reading.id;
      return child.kind === "lab" ? `lab:${child.lab.id}` : child.kind === "part" ? child.part : child.kind;
    })
    .join(" ");

it("repeats a session's bar, and then lists its simulations and related readings", () => {
  const names = namesBelow({ kind: "session", entry: findSession(catalogue, "s3")! });
  expect(names).toMatch(
    /^guide muralidhar-f4 check ready simulations lab:f4( lab:\S+)+ related lu-existential santry-elephant$/,
  );
  expect(names).toMatch(/lab:existential lab:elephant/);
});

it("lists both of Session 4's papers and its talks, but only one of the papers under a topic", () => {
  expect(namesBelow({ kind: "session", entry: findSession(catalogue, "s4")! })).toMatch(
    /^guide lamport\S* corbett-spanner check ready .* se-radio-howard kleppmann-spanner$/,
  );
  const spanner = all.find((node) => node.kind === "session" && node.paper?.reading.id === "corbett-spanner")!;
  expect(namesBelow(spanner)).toMatch(/^guide corbett-spanner check/);
});

it("has the same rows, whatever the reader has begun", () => {
  const begun = rootNodes(catalogue, 0, findSession(catalogue, "s2")!);
  expect(begun.flatMap(below).map(nodeId)).toEqual(all.map(nodeId));
});

it("opens a part where the reader left it, and the guide without losing that place", () => {
  const { session } = findSession(catalogue, "raft")!;
  const [first, second] = outlineSteps(session).filter(({ part }) => part === "check");
  const before = { isOpen: false, done: [first!.id], at: "ready", worked: second!.id };
  const opened = withStepsOpen(before, stepsOfPart(session, before, "check"));
  expect(opened).toMatchObject({ isOpen: true, at: second!.id });
  expect(withStepsOpen(opened, stepsOfPart(session, opened, "guide"))).toMatchObject({ isOpen: false, at: second!.id });
});

it("opens the discussion on the group's points, and has no steps for a related paper", () => {
  const { session } = findSession(catalogue, "s3")!;
  const start = { isOpen: false, done: [] };
  const discussing = withStepsOpen(start, stepsOfPart(session, start, "check"));
  expect(discussing).toMatchObject({ isOpen: true, at: "discuss" });
  expect(stepsOfReading(session, start, "santry-elephant")).toEqual([]);
});

it("adds a paper to the one that the reader has begun, and replaces one that they have not", () => {
  const { session } = findSession(catalogue, "s4")!;
  const lamport = session.readings[0]!.id;
  const start = { isOpen: false, done: [] };
  expect(withOptionAdded(session, start, "corbett-spanner").chosen).toEqual(["corbett-spanner"]);
  const begun = { ...start, done: [stepsOfReading(session, { ...start, chosen: [lamport] }, lamport)[0]!.id] };
  expect(withOptionAdded(session, begun, "corbett-spanner").chosen).toEqual([lamport, "corbett-spanner"]);
});

it("lists every simulation of every session, except the charts that are part of another", () => {
  const listed = allSessions(catalogue)
    .map(({ session }) => session.labs)
    .flatMap((labs) => labs.filter((id) => !labs.includes(studies.find((one) => one.id === id)?.partOf ?? "")));
  expect(new Set(all.flatMap((node) => (node.kind === "lab" ? node.lab.id : [])))).toEqual(new Set(listed));
});

it("gives every node a unique id", () => {
  expect(new Set(all.map(nodeId)).size).toBe(all.length);
});

it.each([
  [[2, 4, 7], 7],
  [[2, 4, 7, 0, 3], 7],
  [[20], 1],
  [[20, 20, 22], 3],
])("after pauses at the scenes %j, counts %i as read", (pauses, read) => {
  const { session } = findSession(catalogue, "s2")!;
  const place = pauses.reduce<ReadingPosition | undefined>(
    (from, at) =>
      placeAfterMove(session, { isOpen: false, done: [] }, from, {
        block: 0,
        offset: 0,
        scene: session.scenes[at]!.id,
      }),
    undefined,
  );
  expect(place?.furthest).toBe(session.scenes[read]!.id);
});
