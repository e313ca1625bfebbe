// The command palette lists each paper's main simulation and those of Summer 2021, under the names that readers know.
import { describe, expect, it } from "vitest";
import strings from "../../../../package.nls.json";
import { allSessions } from "#programs/host/library/catalogue";
import { labRows, rowMatches } from "#programs/host/library/session-picks";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";
import { papersSimulatedBy } from "#programs/host/library/simulations/paper-names";
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const prefix = "command.runSimulation.";
const listed = Object.entries(strings)
  .filter(([key]) => key.startsWith(prefix))
  .map(([key, title]) => ({ id: key.slice(prefix.length), title }));
const sessions = allSessions(shippedCatalogue()).map(({ session }) => session);

/** Returns the sidebar's names for the papers whose main simulation this is: those of their sessions, and their own. */
function sidebarNames(lab: string): readonly string[] {
  const titles = papersSimulatedBy(lab).map(({ title }) => title);
  return sessions.flatMap(({ short = "", readings }) =>
    readings
      .filter(({ title }) => titles.some((known) => title.startsWith(known)))
      .flatMap(({ title }) => [short, title]),
  );
}

const summer = shippedCatalogue()
  .find(({ name }) => name === "summer-2021")!
  .sessions.flatMap(({ labs }) => withoutParts(labs));
/** The group's page names these, although no session lists them. */
const mentioned = ["fast-paxos", "epaxos"];
const nameIn = (title: string): string => title.replaceAll(/^\d\. | \(.*\)$/g, "");

it("gives every simulation a short name of its own", () => {
  const titles = builtInLabs.map(({ title }) => title);
  expect(titles.filter((title) => title.length > 24 || /[:(]/.test(title))).toEqual([]);
  expect(new Set(titles).size).toBe(titles.length);
});

describe("the palette", () => {
  const sorted = listed.toSorted((one, other) => one.title.localeCompare(other.title));

  it("offers the Synod first for “paxos”, in its alphabetical order", () => {
    expect(sorted.find(({ title }) => /paxos/i.test(title))?.id).toBe("paxos");
  });

  it("starts with Summer 2021's main simulations, under their sessions' numbers, and numbers no other", () => {
    const main = ["1. parrots", "2. paxos", "3. f4", "4. clocks", "4. spanner", "5. bandits", "6. grpc"];
    const numbered = sorted.map(({ id, title }) => `${/^\d\w*\. /.exec(title)?.[0] ?? ""}${id}`);
    expect(numbered.slice(0, main.length)).toEqual(main);
    expect(numbered.slice(main.length).filter((name) => name.includes(". "))).toEqual([]);
  });

  it.each(listed)("calls $id by the name that the sidebar and the pane show", ({ id, title }) => {
    expect(nameIn(title)).toBe(builtInLabs.find((lab) => lab.id === id)?.title);
  });

  it("lists the main simulation of every paper in the sidebar, those of Summer 2021, and no other", () => {
    const main = builtInLabs
      .map(({ id }) => id)
      .filter((id) => sidebarNames(id).length > 0 || summer.some((lab) => lab.id === id));
    expect(listed.map(({ id }) => id).toSorted()).toEqual([...main, ...mentioned].toSorted());
  });

  it.each([
    ["parrots", "parrots"],
    ["n-gram", "parrots"],
    ["parliament", "paxos"],
    ["lamport", "paxos"],
    ["lamport", "clocks"],
    ["gossip", "anti-entropy"],
    ["erasure", "durability"],
    ["warm", "f4"],
    ["bigtable", "storage-engine"],
    ["transactions", "spanner"],
    ["retries", "grpc"],
    ["double-spending", "bitcoin"],
  ])("finds by “%s” the simulation %s", (word, id) => {
    expect(listed.find((lab) => lab.id === id)?.title.toLowerCase()).toContain(word);
  });
});

describe("Run Simulation…", () => {
  const found = (query: string): readonly string[] =>
    labRows(builtInLabs).flatMap((row) => (rowMatches(row, query) ? [row.value.id] : []));

  it("finds a paper's minor simulations by the paper's name", () => {
    const minor = ["grpc-retries", "grpc-hedging", "grpc-deadlines", "grpc-real", "protobuf", "rollout"];
    expect(found("grpc")).toEqual(expect.arrayContaining(minor));
    expect(found("parrot")).toEqual(expect.arrayContaining(["in-context", "tokens", "toxicity"]));
  });

  it.each(listed)("finds $id by the name that the palette gives it", ({ id, title }) => {
    expect(found(nameIn(title))).toContain(builtInLabs.find((lab) => lab.id === id)?.partOf ?? id);
  });
});
