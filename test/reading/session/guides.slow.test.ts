// The requirements for every built-in guide, so that a new guide needs no test of its own.
import { describe, expect, it } from "vitest";
import { builtInLabs, knownLabs } from "#programs/host/library/simulations/known-labs";
import { resolveLabReference } from "#reading/model/destination";
import { renderPage } from "#reading/page/page";
import { renderPath } from "#reading/path/render-path";
import { unsourcedFigures } from "../figures/sourced-figures";
import { classics, moreClassics, shippedSeasons, systems } from "./shipped-sessions";

const undated = { classics, systems, moreClassics };

it.each(Object.entries(undated))("reads the %s season without problems", (_, { problems, sessions }) => {
  expect(problems).toEqual([]);
  expect(sessions.length).toBeGreaterThan(0);
});

describe.each(Object.values(undated).flatMap(({ sessions }) => sessions))("the guide to $session.id", (parsed) => {
  const { session, problems } = parsed;

  it("has no problems and no broken links", () => {
    expect(problems).toEqual([]);
    const lost = [...session.labLinks, ...session.embeds].filter(
      ({ reference }) => resolveLabReference(reference, knownLabs).kind === "unknown",
    );
    expect(lost).toEqual([]);
  });

  it("has a paper with a link, a simulation in its text, and the questions that its season promises", () => {
    expect(session.readings.map(({ role }) => role).filter((role) => role === "primary")).toHaveLength(1);
    expect(session.readings.filter(({ link = "" }) => !link.startsWith("https://"))).toEqual([]);
    expect(session.scenes.length).toBeGreaterThan(0);
    if (moreClassics.sessions.includes(parsed)) return expect([...session.points, ...session.retired]).toHaveLength(4);
    expect(builtInLabs.find((lab) => lab.id === session.labs[0])?.session).toBe(session.id);
    expect(session.points).toHaveLength(5);
  });

  it("cites a source for every quoted number", () => {
    expect(unsourcedFigures(session.body)).toEqual([]);
  });
});

it.each(shippedSeasons.flatMap(({ season }) => season.sessions))(
  "the article of $id keeps to its length",
  (session) => {
    const { shared, byReading } = session.articleWords;
    const articles = Object.values(byReading).map((words) => words + shared);
    for (const words of articles.length > 0 ? articles : [shared]) {
      expect(words).toBeGreaterThanOrEqual(1200);
      expect(words).toBeLessThanOrEqual(3200);
    }
  },
);

describe("links between guides", () => {
  const guides = shippedSeasons.flatMap(({ season }) =>
    season.sessions.map((session) => ({ name: `${season.id}/${session.id}`, season, session })),
  );
  const names = guides.map(({ name }) => name);
  const linkedFrom = (html: string, season: string): readonly string[] =>
    [...html.matchAll(/ data-session="([^"]+)"/g)].map(([, id]) => (id!.includes("/") ? id! : `${season}/${id}`));

  it.each(guides)("$name recommends other guides, on its page and in the brief", ({ name, season, session }) => {
    const page = renderPage(season, session, [], knownLabs);
    const advice = /<nav class="read-next".*?<\/nav>/.exec(page)?.[0] ?? "";
    const targets = linkedFrom(advice, season.id);
    expect(targets).toHaveLength(session.next?.length ?? -1);
    expect(names.filter((each) => each !== name)).toEqual(expect.arrayContaining([...targets]));
    expect(linkedFrom(renderPath(season, session, knownLabs, "en-GB").nextHtml.join(""), season.id)).toEqual(targets);
    // Links in the front matter are not among the session's problems, but a dead one is rendered as inert.
    expect(page).not.toMatch(/-link inert/);
  });

  it("leads from Raft to Paxos Made Simple", () => {
    expect(classics.season.sessions[0]?.next?.[0]).toContain("(session:more-classics/paxos-simple)");
  });
});
