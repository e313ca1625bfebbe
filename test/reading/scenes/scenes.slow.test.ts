// Reads and renders scenes: written cues, converted routes and blocks, and an article for each paper.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { renderMarkdownExport } from "#reading/export/export-markdown";
import { pathAnchor } from "#reading/model/anchor";
import { renderPage } from "#reading/page/page";
import { pageWords } from "#reading/anchors/page-words";
import { progressScope } from "#reading/season/session-papers";
import { composePage } from "#reading/path/compose-page";
import { outlineOf } from "#reading/path/outline";
import { pathNotStarted } from "#reading/path/progress";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { sceneNearStep } from "#reading/path/guide-scenes";
import { parseSession } from "#reading/session/parse-session";
import type { BorrowedGuide, Session } from "#reading/model/session";
import { groupFile, groupSessions } from "#test/programs/host/fixtures/group-sessions";
import { challenge, routeSource, sourceWith, storySource, twoArticlesSource } from "./scene-sources";

function read(source: string) {
  const { session, problems } = parseSession(source, "1.md", knownLabs);
  const [{ season }] = groupSessions([{ fileName: "1.md", source }]) as [ReturnType<typeof groupSessions>[number]];
  return { session, problems, season };
}

const story = read(storySource);
const pageOf = (session: Session, options = {}) =>
  renderPage(story.season, session, [], knownLabs, { locale: "en-GB", ...options });
const marked = (html: string): readonly string[] => [...html.matchAll(/data-scene="([^"]*)"/g)].map(([, id]) => id!);
const textOf = (session: Session): string => pageWords(pageOf(session)).text;

describe("a guide with cues", () => {
  const { session, problems, season } = story;
  const { scenes, casts } = session;

  it("has a scene for each cue, with its options, prediction and switches", () => {
    expect(problems).toEqual([]);
    expect(casts).toEqual({ paxos: { Oslo: "Bergen" } });
    expect(scenes).toMatchObject([
      { cue: { kind: "figure", name: "island" }, headline: "An island" },
      { cue: { kind: "run", target: { lab: "paxos", scenario: "one-leader", moment: "promised" } } },
      { hide: ["Lima"], prediction: { id: "predict:paxos/b3-bites", question: "What does it propose?" } },
      {
        switches: [
          { id: "B3", decisions: ["Rome proposes tea", "Rome proposes coffee"], cause: "Tea was chosen already." },
        ],
      },
      { prediction: { id: "predict:paxos/two-leaders#2", answers: [{ choice: 0, isRight: true }, { choice: 1 }] } },
      { headline: "They outbid each other" },
      { cue: { kind: "turn", lab: "paxos", challenge } },
    ]);
  });

  it("stores answers under their earlier numbers", () => {
    expect(scenes[2]?.prediction?.answers).toEqual([
      { choice: 1, text: "Coffee.", feedback: "Another vote may be hidden.", isRight: false },
      { choice: 0, text: "Tea.", feedback: "It may have been chosen.", isRight: true },
    ]);
  });

  it("marks where each scene starts, and opens with the first one on the stage", () => {
    const html = pageOf(session);
    expect(marked(html)).toEqual(scenes.map(({ id }) => id));
    expect(html).toMatch(/<h2[^>]*data-scene="figure:island"/);
    expect(html).toMatch(/class="guide-stage[^]*An island[^]*<svg/);
  });

  it("keeps answers and the cast out of the text that is searched and annotated", () => {
    expect(textOf(session)).toContain("Rome adopts the earlier vote.");
    expect(textOf(session)).not.toMatch(/Another vote|Coffee\.|Oslo = Bergen/);
  });

  const content = { session: "own", readings: [], notes: [], pictures: [] };

  it("is exported as HTML with stills, and with each prediction's answer", () => {
    const reference = { lab: "paxos", scenario: "one-leader", moment: "promised" };
    const html = pageOf(session, { paper: { ...content, pictures: [{ reference, svg: "<svg>still</svg>" }] } });
    expect(html).toMatch(/<svg>still<\/svg>.*Bergen asks first/);
    expect(html).toContain(
      "<li>Coffee.</li><li>Tea.</li></ol><p><b>Answer:</b> Tea. It may have been <em>chosen</em>.",
    );
    expect(html).not.toMatch(/<button|guide-stage/);
  });

  it("is exported as Markdown without our own syntax", () => {
    const files = { pictureFile: () => "run.svg", drawingFile: (name: string) => `${name}.svg` };
    const text = renderMarkdownExport(publicSeason(season), publicSession(session), knownLabs, {
      content,
      locale: "en-GB",
      ...files,
    });
    for (const part of ["![An island](island.svg)", "![Rome gives in](run.svg)", "- [x] Tea."])
      expect(text).toContain(part);
    expect(text).not.toMatch(/\]\((?:lab|rule|turn|figure):|<!--|```cast/);
  });

  it.each([
    ["predict:paxos/b3-bites", "What does Rome propose?"],
    ["watch:paxos/two-leaders", "Can they stall?"],
    ["inject:paxos/one-leader:2", "Bergen asks first"],
    ["break:paxos/gone", "Bergen asks first"],
    ["finding:parrots/size", undefined],
  ])("leads a link to the lesson %s to the scene %j", (id, headline) => {
    expect(sceneNearStep(scenes, pathAnchor(id))?.headline).toBe(headline);
  });

  it("lists the discussion in the file's order, and then asks its own questions", () => {
    const { steps, topics } = composePage(outlineOf(session), {});
    expect(steps.map(({ part }) => part).join(" ")).toBe("guide read read read discuss check check ready");
    const points = topics.flatMap(({ questions }) => questions);
    expect(points.map(({ id }) => id).toSorted()).toEqual(session.points.map(({ id }) => id).toSorted());
    expect(topics.map(({ questions }) => questions[0]?.id.slice(4)).toSorted()).toEqual(["boats.1", "tides.1"]);
    expect(points.map(({ text }) => text)).toContain("The tide turns twice a day.");
  });
});

it.each([
  ["> [Go](turn:paxos/nothing)", /has no challenge "nothing"/],
  ["> [Go](turn:nowhere/win)", /Unknown simulation "nowhere"/],
  ["> [See](figure:mainland)", /There is no drawing "mainland"/],
  ["See [the island](figure:island).", /on a line of its own/],
  ['> [See](lab:paxos/one-leader "speed: 2")', /"speed: 2" is ignored/],
  ['> [See](lab:paxos/one-leader "until: never")', /has no moment "never"/],
  ['> [See](lab:paxos/one-leader "fault: melt Lima")', /The fault "melt Lima" is ignored/],
  ["> [Ask](lab:paxos/one-leader)\n\n- [x] Yes\n- [ ] No", /has no outcome/],
  [
    "> [Ask](lab:paxos)\n\n<!-- id: a; answers: 1, 1 -->\n- [x] Yes\n- [ ] No\n\n> [So](figure:island)",
    /2 different numbers/,
  ],
  ["```cast\nnowhere: A = Oslo\n```", /Unknown simulation "nowhere"/],
  ["```cast\npaxos: Oslo\n```", /This line is ignored/],
  ["<!-- reading: mainland -->\n## There", /There is no reading "mainland"/],
])("reports %j", (body, message) => {
  const { problems, session } = read(sourceWith("", body));
  expect(problems).toMatchObject([{ message: expect.stringMatching(message) }]);
  expect(problems[0]?.line).toBeGreaterThanOrEqual(session.bodyLine);
});

describe("a guide in the last release's syntax", () => {
  const { session, problems } = read(routeSource);
  const { scenes } = session;
  const inText = scenes.filter(({ passage }) => !passage);

  it("turns its stops into scenes above the text, and leaves the rest to the brief", () => {
    expect(problems).toEqual([]);
    expect(outlineOf(session).scenes.slice(0, -inText.length)).toMatchObject([
      { id: "watch:paxos/one-leader", from: "2", until: "chosen" },
      {
        cue: { target: { step: 8 } },
        prediction: { id: "predict:paxos/tea-or-coffee", answers: [{ choice: 0 }, { choice: 1 }] },
      },
      { from: "8", headline: "Rome gives up its coffee" },
      { cue: { target: { moment: "next-ballot" } }, prediction: { answers: [] } },
      { fault: { type: "crash", node: "Lima" } },
      { ownQuestion: "asked" },
      { ownQuestion: "answered" },
      { switches: [{ id: "B3", sentence: "The latest vote decides the value." }] },
      { cue: { kind: "turn", challenge: "goal:goal-fewest" } },
      { cue: { kind: "run", target: { lab: "parrots" } } },
    ]);
    expect(marked(pageOf(session))).toEqual(scenes.map(({ id }) => id));
    expect(textOf(session)).toMatch(/Follow one ballot\.[^]*It cannot know better[^]*Oslo asks first/);
    expect(textOf(session)).not.toMatch(/Quorums overlap|Write it\./);
  });

  it("gets scenes from its blocks and its first links, but not from folds, exercises or a checklist", () => {
    expect(inText).toMatchObject([
      { headline: "The picture of one-leader.", detail: "It has more to say." },
      { cue: { target: { moment: "chosen" } } },
      { cue: { target: { scenario: "two-leaders" } } },
      { cue: { kind: "figure", name: "ballots" }, switches: [{ id: "B3" }] },
    ]);
    expect(pageOf(session)).toMatch(/<p[^>]*data-scene="[^"]*chosen"[^>]*>Then it proposes/);
    expect(textOf(session)).toContain("Bring biscuits");
  });

  it("keeps the numbers of the text's blocks, which stored positions refer to", () => {
    const own = (each: Session) => pageWords(pageOf(each)).blocks.filter(({ block }) => block < 1000);
    expect(own(session).map(({ block }) => block)).toEqual(
      own({ ...session, scenes: inText }).map(({ block }) => block),
    );
  });

  it("has a stage for a switch that stands alone", () => {
    const alone = read(sourceWith("", "[Votes survive.](rule:paxos/ledger)")).session;
    expect(alone.scenes).toMatchObject([{ cue: { target: { lab: "paxos" } }, switches: [{ id: "ledger" }] }]);
  });
});

describe("an article for each paper", () => {
  const { session, problems, season } = read(twoArticlesSource);
  const full = outlineOf(session);

  it("gives each reader their paper's scenes, minutes and questions", () => {
    expect(problems).toEqual([]);
    const [oars, sails] = ["oars", "sails"].map((id) => composePage(full, { chosen: [id] }));
    expect(sails?.scenes.map(({ headline }) => headline)).toEqual(["An island", "Two leaders"]);
    expect(oars?.steps).toMatchObject([{ id: "guide:oars", minutes: 3 }, {}, { ask: "Why row?" }, {}]);
    expect(sails?.steps).toMatchObject([{ id: "guide:sails", minutes: 5 }, {}, { ask: "Why sail?" }, {}]);
  });

  it("hides the other article from the start, and cites each paper in its own", () => {
    const html = pageOf(session, { progress: { ...pathNotStarted, chosen: ["sails"] } });
    const parts = [...html.matchAll(/<div class="guide-part"([^>]*)>[^]*?data-paper="(\w+)"/g)];
    expect(parts.slice(0, 2).map(([, attributes, paper]) => [paper, attributes?.includes("hidden")])).toEqual([
      ["oars", true],
      ["sails", false],
    ]);
  });

  it("stores a prediction with its own paper", () => {
    const holders = progressScope("own", session).papers.map(({ steps }) =>
      steps.some((id) => id.startsWith("predict:")),
    );
    expect(holders).toEqual([true, false]);
  });

  it("lends only the article on the paper that is borrowed, with its scenes", () => {
    const own = parseSession(groupFile(1, ["Sails"]).source, "1.md", knownLabs).session;
    const source: BorrowedGuide = {
      reading: "r1",
      season,
      session,
      listed: session.readings[1],
      isRelated: false,
      labs: [],
    };
    const borrower = { ...own, borrowed: [source] };
    expect(textOf(borrower)).toMatch(/Choose a way[^]*Sails are explained[^]*Both arrive/);
    expect(textOf(borrower)).not.toContain("Oars are explained");
    expect(marked(pageOf(borrower))).toEqual(outlineOf(borrower).scenes.map(({ id }) => id));
    expect(pageOf(borrower)).toMatch(/Sails are explained in <a[^>]*data-paper="r1"/);
    expect(outlineOf(borrower).steps[0]?.id).toBe("guide:sails");
  });
});
