import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { agendaOf } from "#reading/meeting/render-agenda";
import { renderHeader } from "#reading/page/session-header";
import { composePage, type ReaderRecord } from "#reading/path/compose-page";
import { outlineSteps, withAllSteps } from "#reading/path/outline";
import { chosenNames, listedTopics, type Path, type PathPart } from "#reading/path/path";
import { minutesLeft, pathNotStarted } from "#reading/path/progress";
import { renderPath } from "#reading/path/render-path";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { groupFile, groupSessions } from "#test/programs/host/fixtures/group-sessions";
import { classics, summer, systems } from "../session/shipped-sessions";

function group(titles: readonly string[], role?: string, fields?: string) {
  const entry = groupSessions([groupFile(1, titles, role, fields)])[0]!;
  const full = renderPath(entry.season, entry.session, knownLabs, "en-GB");
  return { ...entry, compose: (record: ReaderRecord = {}) => composePage(full, record) };
}

const idsOf = ({ steps }: Pick<Path, "steps">, part?: PathPart) =>
  steps.filter((step) => step.part === (part ?? step.part)).map(({ id }) => id);

it.each(["lamport-clocks", "corbett-spanner"])("the discussions have every point if %s is chosen", (paper) => {
  const shown = summer.season.sessions.flatMap((session) => {
    const { steps, topics } = composePage(renderPath(summer.season, session, knownLabs, "en-GB"), { chosen: [paper] });
    const points = topics.flatMap(({ source, questions }) => (source === "guide" ? [] : questions));
    return steps.some(({ part }) => part === "discuss") ? points.map(({ id }) => id) : [];
  });
  const all = summer.season.sessions.flatMap(({ points }) => points.map(({ id }) => id));
  expect(all.length).toBeGreaterThanOrEqual(72);
  expect(shown.toSorted()).toEqual(all.toSorted());
});

describe("choosing one of two papers", () => {
  const session = summer.season.sessions[3]!;
  const full = renderPath(summer.season, session, knownLabs, "en-GB");
  const lamport = composePage(full, {});
  const spanner = composePage(full, { chosen: ["corbett-spanner"] });
  const both = composePage(full, { chosen: ["lamport-clocks", "corbett-spanner"] });

  it("divides the stops, sections, questions and recap between them", () => {
    expect([lamport, spanner, both].map(chosenNames)).toEqual([["Lamport"], ["Spanner"], ["Lamport", "Spanner"]]);
    for (const part of ["guide", "read", "check"] as const) {
      expect(new Set([...idsOf(lamport, part), ...idsOf(spanner, part)])).toEqual(new Set(idsOf(both, part)));
      for (const page of [lamport, spanner]) expect(idsOf(page, part)).not.toEqual([]);
    }
    expect([...lamport.recapHtml, ...spanner.recapHtml]).toEqual(both.recapHtml);
    expect(lamport.picture?.lab).not.toBe(spanner.picture?.lab);
    expect(spanner.steps.find(({ part }) => part === "check")?.name).toBe("question 1");
  });

  it("lists the chosen paper's points first, and numbers them alike for every member", () => {
    expect([spanner.topics, lamport.topics]).toEqual([both.topics, both.topics]);
    expect(new Set(listedTopics(spanner))).toEqual(new Set(both.topics));
    expect(listedTopics(spanner)[0]?.reading).toBe("corbett-spanner");
    expect(listedTopics(lamport).at(-1)?.reading).toBe("corbett-spanner");
  });

  it("offers only the objections to the chosen paper", () => {
    expect(new Set(spanner.objections.map(({ reading }) => reading))).toEqual(new Set(["corbett-spanner"]));
    expect(lamport.objections.filter(({ reading }) => reading === "corbett-spanner")).toEqual([]);
  });

  it("is done with one paper, and then needs only the other's minutes for both", () => {
    const progress = withAllSteps(pathNotStarted, session, true);
    expect(minutesLeft(outlineSteps(session, progress), progress)).toBe(0);
    const others = spanner.steps.filter(({ id }) => !idsOf(lamport).includes(id));
    expect(minutesLeft(both.steps, progress)).toBeCloseTo(minutesLeft(others, pathNotStarted));
  });

  it.each([
    [{ at: "read:corbett-spanner/3" }, ["Spanner"]],
    [{ done: ["read:lamport-clocks/The Partial Ordering", "read:corbett-spanner/1"] }, ["Lamport", "Spanner"]],
    [{ done: ["read:corbett-spanner/1"], chosen: ["lamport-clocks"] }, ["Lamport"]],
    [{ chosen: ["removed"] }, ["Lamport"]],
  ])("follows %j", (record, names) => {
    expect(chosenNames(composePage(full, record))).toEqual(names);
  });

  it("asks the standard questions only about a paper without a guide", () => {
    const { compose } = group(["Raft", "The Tail at Scale"], "choose-one");
    const standard = (...chosen: string[]) =>
      compose({ chosen }).steps.filter((step) => step.part === "check" && step.standard).length;
    expect([standard("r1"), standard("r2"), standard("r1", "r2")]).toEqual([0, 3, 3]);
    expect(compose({ chosen: ["r2"] })).toMatchObject({ picture: undefined, suggestions: [], recapHtml: [] });
  });
});

describe("a group's session", () => {
  const raft = group(["Raft"]);

  it("has its guide's steps, and the answers to its readers' questions", () => {
    const guide = idsOf({ steps: outlineSteps(classics.season.sessions[0]!) });
    expect(idsOf(raft.compose())).toEqual(guide.map((id) => id.replace("read:ongaro-raft", "read:r1")));
    const [question] = raft.compose().readings[0]!.steps.flatMap(({ passages = [] }) => passages);
    expect(question?.html).toContain('data-paper="r1"');
  });

  it("prefers the parts that it has written itself", () => {
    const page = group(["Raft"], "primary", "check: [{ ask: Why?, answer: So. }]\nrecap: [Ours.]").compose();
    expect(page.steps.filter(({ part }) => part === "check")).toMatchObject([{ ask: "Why?" }]);
    expect(page.recapHtml).toEqual(["Ours."]);
    expect(idsOf(page, "guide")).toEqual(idsOf(raft.compose(), "guide"));
  });

  it("borrows only its own paper's half of a guide to two", () => {
    const { season, session, compose } = group(["Spanner"]);
    const { suggestions, steps, recapHtml } = compose();
    expect(new Set(suggestions.map(({ id }) => id.split(".")[1]))).toEqual(new Set(["spanner"]));
    expect(JSON.stringify([recapHtml, steps.filter(({ part }) => part === "check")])).not.toContain("Lamport");
    expect(agendaOf(publicSeason(season), publicSession(session), knownLabs, true).questions).toMatchObject(
      [...session.points, ...suggestions, { text: "Would this work? A show of hands" }].map(({ text }) => ({ text })),
    );
  });

  it("offers no choice of paper, and takes the title, link and words that it lacks from the guide", () => {
    const page = raft.compose();
    const { title, link } = classics.season.sessions[0]!.readings[0]!;
    expect(chosenNames(page)).toEqual([]);
    expect(page.readings).toMatchObject([{ title, link }]);
    expect(page.words.length).toBeGreaterThan(0);
    expect(page.words.filter(({ terms }) => terms === "")).toEqual([]);
  });

  it("keeps its own link, and does not pair it with the guide's PDF", () => {
    const session = {
      ...raft.session,
      readings: raft.session.readings.map((each) => ({ ...each, link: "https://a.example/" })),
    };
    const [reading] = renderPath(raft.season, session, knownLabs, "en-GB").readings;
    expect([reading?.link, reading?.pdf]).toEqual(["https://a.example/", undefined]);
  });

  it("lists a signed question among the members', whatever its group, and the guide's questions after them", () => {
    const [point] = raft.session.points;
    const points = [point!, { ...point!, id: "s1.own.1", group: "own", text: "Why?", by: "Member A" }];
    const { topics } = composePage(renderPath(raft.season, { ...raft.session, points }, knownLabs, "en-GB"), {});
    expect(topics[0]?.questions.map(({ id }) => id)).toEqual(["s1.members.1", "s1.own.1"]);
    expect([...new Set(topics.map(({ source }) => source))]).toEqual(["members", "guide"]);
  });

  it("gives the plain ids of the standard questions to the paper that needs them", () => {
    const ids = (...titles: string[]) => idsOf(group(titles).compose(), "check").slice(-3);
    expect(ids("Raft", "Scheduling Boats in a Small Harbour")).toEqual(ids("Scheduling Boats in a Small Harbour"));
  });

  it("warns about a question on a reading that it does not have", () => {
    const { problems } = group(["Raft"], "primary", "check: [{ ask: Why?, answer: So., reading: r9 }]");
    expect(problems).toMatchObject([{ severity: "warning" }]);
  });

  describe("begun before it had a guide", () => {
    const plans = {
      r1: [
        { depth: "read", minutes: 0 },
        { depth: "read", title: "Motivation" },
      ],
    } as const;
    const before = { steps: outlineSteps({ ...raft.session, borrowed: [] }, { plans }) };

    it("keeps the reader's plan and answers", () => {
      const page = raft.compose({ plans, done: ["read:r1/"], notes: { [idsOf(before, "check")[0]!]: "n-1" } });
      expect(idsOf(page)).toEqual(expect.arrayContaining([...idsOf(before), ...idsOf(raft.compose(), "guide")]));
    });

    it("keeps a step that has only an unsaved answer", () => {
      for (const id of ["read:r1/", ...idsOf(before, "check")])
        expect(idsOf(raft.compose({ drafts: { [id]: "Half" } }))).toContain(id);
    });

    it("stays finished", () => {
      const progress = { ...pathNotStarted, plans, done: idsOf(before) };
      const { steps } = raft.compose(progress);
      expect(idsOf({ steps: steps.filter(({ part }) => part !== "guide") })).toEqual(idsOf(before));
      expect(minutesLeft(steps, progress)).toBe(0);
    });

    it("gets the guide's other steps once the reader opens one of them", () => {
      const lessons = idsOf(raft.compose(), "guide");
      expect(idsOf(raft.compose({ plans, done: idsOf(before), at: lessons[0] }))).toEqual(
        expect.arrayContaining(idsOf(raft.compose(), "check")),
      );
    });

    it("gets the guide's plan if the reader had only opened the paper", () => {
      expect(idsOf(raft.compose({ plans, at: "read:r1/" }))).toEqual(idsOf(raft.compose()));
    });
  });
});

it("announces once an article that several readings share, and lists each of them once", () => {
  const { season } = systems;
  const session = season.sessions.find(({ id }) => id === "kafka")!;
  const html = renderHeader({
    path: renderPath(season, session, knownLabs, "en-GB"),
    agenda: agendaOf(publicSeason(season), publicSession(session), knownLabs, false),
    masthead: "",
    meeting: "",
    banner: "",
    date: undefined,
    hasDetails: false,
    urlFor: undefined,
  });
  const leads = [...html.matchAll(/class="header-reading">(\w+)/g)].map(([, word]) => word);
  expect(leads).toEqual(["Our", "and", "and", "and"]);
  expect(html).not.toContain("related-readings");
});
