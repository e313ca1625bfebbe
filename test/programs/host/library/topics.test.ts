import { describe, expect, it } from "vitest";
import { allSessions, findSession } from "#programs/host/library/catalogue";
import { readingStatus, withOptionChosen } from "#programs/host/library/reading-state";
import { paperShelves, simulationShelves } from "#programs/host/library/shelves";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { withAllSteps } from "#reading/path/outline";
import { pathNotStarted } from "#reading/path/progress";
import { topicsOf } from "#programs/host/library/topics";
import { mainReadings } from "#reading/path/steps";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const catalogue = shippedCatalogue();
const papers = topicsOf(catalogue).flatMap((topic) => topic.papers);

describe("the library's topics", () => {
  it("list every built-in guide's main papers exactly once", () => {
    const guided = allSessions(catalogue).flatMap(({ season, session }) =>
      mainReadings(session).map(({ id }) => `${season.id}/${session.id} ${id}`),
    );
    expect(
      papers.map(({ entry, reading }) => `${entry.season.id}/${entry.session.id} ${reading.id}`).toSorted(),
      "Give every guide a topic in sessions/topics.json",
    ).toEqual(guided.toSorted());
  });

  it("answer each of a topic's questions for each of its papers", () => {
    for (const { questions, papers: own } of topicsOf(catalogue))
      for (const { name, answers } of own) expect(answers, name).toHaveLength(questions.length);
  });

  it("give each paper a name of its own", () => {
    expect(new Set(papers.map(({ name }) => name)).size).toBe(papers.length);
  });
});

describe("the library's shelves", () => {
  const time = findSession(catalogue, "s4")!;
  const clocks = "lamport-clocks";
  const spanner = "corbett-spanner";
  const clocksRead = withAllSteps({ ...pathNotStarted, chosen: [clocks] }, time.session, true);

  it("tell apart the papers between which a session offers a choice", () => {
    const shelves = paperShelves(catalogue, (entry) => (entry === time ? clocksRead : pathNotStarted), {});
    const { cards } = shelves.find(({ title }) => title.startsWith("Time"))!;
    expect([cards[0], cards[1], cards.at(-1)]).toMatchObject([
      { title: "Time, Clocks", status: "done", detail: "1978 · Read" },
      { status: "new", detail: expect.stringMatching(/^\d{4} · Read next$/) },
      { title: "Spanner", status: "new", target: { reading: spanner } },
    ]);
    const switched = withOptionChosen(time.session, clocksRead, spanner);
    expect([switched.chosen, readingStatus(time.session, switched, clocks)]).toEqual([[spanner], "done"]);
  });

  it("picture a guide by its own poster, before its simulation's", () => {
    const poster = { light: "", dark: "" };
    const posters = { "guide-cap": poster, "one-copy": poster };
    const cards = paperShelves(catalogue, () => pathNotStarted, posters).flatMap((shelf) => shelf.cards);
    const posterOf = (name: RegExp) => cards.find(({ title }) => name.test(title))?.poster;
    expect([posterOf(/CAP/), posterOf(/^Linearizability/)]).toEqual(["guide-cap", "one-copy"]);
  });

  it("give every guide a line, and say whether it has a simulation", () => {
    const cards = paperShelves(catalogue, () => pathNotStarted, {}).flatMap((shelf) => shelf.cards);
    expect(cards.filter(({ line }) => !line)).toEqual([]);
    expect(cards.find(({ title }) => title === "Spanner")?.hasSimulation).toBe(true);
    const guides = new Set(cards.map(({ target }) => target?.kind === "paper" && target.session));
    expect(guides.size).toBe(32);
  });

  it("list every simulation once", () => {
    const listed = simulationShelves(knownLabs, {}).flatMap(({ cards }) => cards.map(({ target }) => target));
    expect(listed.map((target) => (target?.kind === "simulation" ? target.lab : "")).toSorted()).toEqual(
      knownLabs.all.flatMap(({ id, partOf }) => (partOf ? [] : [id])).toSorted(),
    );
  });
});
