// The command palette lists each paper's main simulation and those of Summer 2021, under the names that readers know.
import { describe, expect, it } from "vitest";
import strings from "../../../package.nls.json";
import { allSessions } from "../../../src/host/library/catalogue";
import { labRows, rowMatches } from "../../../src/host/library/session-picks";
import { builtInLabs } from "../../../src/host/library/simulations/known-labs";
import { papersSimulatedBy } from "../../../src/host/library/simulations/paper-names";
import { withoutParts } from "../../../src/lab-kit/charts/study-parts";
import { shippedCatalogue } from "./shipped-catalogue";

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

describe("the palette", () => {
  it("offers the Synod first for “paxos”, in its alphabetical order", () => {
    const found = listed.filter(({ title }) => /paxos/i.test(title));
    expect(found.toSorted((one, other) => one.title.localeCompare(other.title))[0]?.id).toBe("paxos");
  });

  it.each(summer)("finds $id by the name that the sidebar shows", ({ id, title }) => {
    expect(listed.find((lab) => lab.id === id)?.title.toLowerCase()).toContain(title.toLowerCase());
  });

  it("lists the main simulation of every paper in the sidebar, those of Summer 2021, and no other", () => {
    const main = builtInLabs
      .map(({ id }) => id)
      .filter((id) => sidebarNames(id).length > 0 || summer.some((lab) => lab.id === id));
    expect(listed.map(({ id }) => id).toSorted()).toEqual(main.toSorted());
  });

  it.each(listed.filter(({ id }) => sidebarNames(id).length > 0))(
    "starts the title of $id with its paper's name or its own",
    ({ id, title }) => {
      const [names = ""] = title.split(":");
      for (const name of names.split(" and "))
        expect([...sidebarNames(id), builtInLabs.find((lab) => lab.id === id)?.title].join("\n")).toContain(name);
    },
  );

  it.each([
    ["parrot", "parrots"],
    ["parliament", "paxos"],
    ["lamport", "paxos"],
    ["lamport", "clocks"],
    ["gossip", "bandits"],
    ["erasure", "f4"],
    ["truetime", "spanner"],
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
    expect(found(title.replace(/^.*\((?=[^)]*:)|:.*| and /g, " "))).toContain(
      builtInLabs.find((lab) => lab.id === id)?.partOf ?? id,
    );
  });
});
