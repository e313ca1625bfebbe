// The structure of the Sessions view.
import { expect, it } from "vitest";
import { allSessions, type Catalogue, findSession } from "../../../src/host/library/catalogue";
import { childrenOf, nodeId, rootNodes, type SidebarNode } from "../../../src/host/trees/session-nodes";
import { studies } from "../../../src/labs/index";
import { outlineSteps, withPartOpen } from "../../../src/reading/path/outline";
import { groupFile, groupSeasonEntry } from "./group-sessions";
import { shippedCatalogue } from "./shipped-catalogue";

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
    .join(" ")
    .replace(/topic:Consensus .*(?= papers)/, "TOPICS");

it("begins with Start here, and opens only Summer 2021", () => {
  expect(outline(catalogue)).toBe("?startHere ?openLibrary summer-2021* TOPICS papers ?newSession");
});

it("lists a group's seasons first, and opens only the one with the next meeting", () => {
  const empty = { ...groupSeasonEntry([]), name: "empty", folder: "file:///empty" };
  expect(outline([...catalogue, empty, groupSeasonEntry([groupFile(1, ["Boats"])])])).toBe(
    "?startHere ?openLibrary empty club* summer-2021 TOPICS papers",
  );
});

it("lists a session's four parts, and then its simulations", () => {
  const children = childrenOf({ kind: "session", entry: findSession(catalogue, "s4")! });
  const names = children.map((node) => (node.kind === "part" ? node.part : node.kind));
  expect(names.join(" ")).toMatch(/^guide read check ready( lab)+$/);
});

it("lists what is in progress above the seasons, under ids of its own", () => {
  const nodes = rootNodes(catalogue, 0, [findSession(catalogue, "raft")!, findSession(catalogue, "s2")!]);
  expect(nodes.slice(2, 4).map(({ kind }) => kind)).toEqual(["inProgress", "season"]);
  const ids = nodes.flatMap(below).map(nodeId);
  expect(new Set(ids).size).toBe(ids.length);
});

it("opens a part where the reader left it, and the guide without losing that place", () => {
  const { session } = findSession(catalogue, "raft")!;
  const [first, second] = outlineSteps(session).filter(({ part }) => part === "check");
  const opened = withPartOpen({ isOpen: false, done: [first!.id] }, session, "check");
  expect(opened).toMatchObject({ isOpen: true, at: second!.id });
  expect(withPartOpen(opened, session, "guide")).toMatchObject({ isOpen: false, at: second!.id });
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
