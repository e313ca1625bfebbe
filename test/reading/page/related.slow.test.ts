// A question that is asked at a passage is shown what the library already says about it, or nothing.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { pageWords } from "#reading/anchors/page-words";
import { readIdeas } from "#reading/ideas/read-ideas";
import { renderPage } from "#reading/page/page";
import { renderRemarks } from "#reading/remarks/reading-remarks";
import { relatedFinder } from "#reading/search/related-texts";
import { searchableSession } from "#reading/search/searchable-session";
import { projectRoot } from "#test/editor/paths";
import { shippedSeasons } from "../session/shipped-sessions";

const { ideas } = readIdeas(readFileSync(join(projectRoot, "sessions/ideas.yaml"), "utf8"), knownLabs);
const guides = shippedSeasons.flatMap(({ season }) =>
  season.sessions.map((session) => ({
    name: `${season.id}/${session.id}`,
    title: session.short ?? session.title,
    text: session.body,
    read: () => ({
      session: searchableSession(session, (reading) => renderRemarks({ season, session, reading }, knownLabs)),
      page: pageWords(renderPage(season, session, [], knownLabs)),
    }),
  })),
);
const own = guides.find(({ name }) => name === "summer-2021/s4");
const library = guides.filter((guide) => guide !== own);
const onSpanner = relatedFinder(
  { own: own?.read(), isOwnAGuide: true, loans: [], library, ideas, more: {} },
  "corbett-spanner",
);
const titles = (question: string, selection = "", section = "3"): readonly string[] =>
  onSpanner({ question, selection, section }).items.map(({ title }) => title);

it("gives a remark with its first paragraph, its label and its anchor, and ten texts for a model", () => {
  const { items, context } = onSpanner({ question: "why wait before abdicating?", selection: "", section: "4.1.1" });
  expect(items[0]).toMatchObject({
    kind: "remark",
    title: "Why must a leader wait before abdicating?",
    source: "Spanner §4.1.1",
    link: { anchor: expect.stringMatching(/^section-step-read-corbett-spanner-4-1-1--/) as string },
  });
  expect(items[0]?.text.startsWith(`${items[0].lead} `)).toBe(true);
  expect([context.length, context[0]]).toEqual([10, items[0]]);
});

it("names the simulation that a remark shows, so that a private one's remarks can be withheld", () => {
  const { context } = onSpanner({ question: "why wait before abdicating?", selection: "", section: "4.1.1" });
  expect(context[0]?.lab).toBe("timestamps");
});

it("takes the subject from the selection when the question has none", () => {
  expect(titles("what is this?", "wound-wait", "4.2.1")[0]).toBe("What is wound-wait?");
  expect(titles("", "wound-wait", "4.2.1")[0]).toBe("What is wound-wait?");
  expect(titles("what is this?", "", "4.2.1")).toEqual([]);
});

it("finds the remark whose title restates the question, whatever is selected", () => {
  const paxos = guides.find(({ name }) => name === "summer-2021/s2")?.read();
  const find = relatedFinder({ own: paxos, isOwnAGuide: true, loans: [], library: [], ideas, more: {} }, undefined);
  for (const selection of ["Rome", "Rome cannot tell whether tea was chosen, so it assumes that it was."])
    expect(find({ question: "Why copy a vote from an earlier ballot?", selection }).items).toContainEqual(
      expect.objectContaining({ title: "Why copy a vote from a failed ballot?" }),
    );
});

it("puts the definition of a selected term before its mentions, and leads to that paragraph", () => {
  expect(onSpanner({ question: "", selection: "safe time", section: "4.1.3" }).items[0]).toMatchObject({
    lead: expect.stringContaining("its safe time, the timestamp") as string,
    link: { anchor: expect.stringMatching(/^:~:text=So%20a%20read%20without%20locks/) as string },
  });
});

it("prefers the paper's own remark to another guide's", () => {
  const [first] = onSpanner({ question: "Does Spanner beat the CAP theorem?", selection: "", section: "1" }).items;
  expect(first).toMatchObject({ title: "Does Spanner beat the CAP theorem?", source: "Spanner §1" });
});

it("finds “Is this CP or AP?” in the guide to CAP", () => {
  const question = "Is this CP or AP?";
  const found = onSpanner({ question, selection: "", section: "1" }).items.find(({ source }) => source === "CAP");
  expect(found).toMatchObject({ text: expect.stringContaining("Spanner") as string });
  expect(found?.link?.session).toBe("more-classics/cap");
});

it.each(["what about leap-second smearing?", "which compression do the logs use?", "why?", "(((", ""])(
  "“%s” finds nothing",
  (question) => expect(titles(question)).toEqual([]),
);

it("offers nothing on the guide's other paper", () => {
  const { context } = onSpanner({ question: "What is the acknowledgment for? A logical clock?", selection: "" });
  expect(context.filter(({ source }) => source.startsWith("Lamport"))).toEqual([]);
});

it("finds only ideas for a paper without a guide", () => {
  const find = relatedFinder({ own: undefined, isOwnAGuide: true, loans: [], library, ideas, more: {} }, "any");
  const { items, context } = find({ question: "what is two-phase locking?", selection: "" });
  expect([items[0]?.title, new Set(context.map(({ kind }) => kind))]).toEqual(["Two-phase locking", new Set(["idea"])]);
});

it("gives a model the guide to a paper that the question names, and no idea that merely shares a word", () => {
  const find = relatedFinder({ own: undefined, isOwnAGuide: true, loans: [], library: guides, ideas, more: {} }, "any");
  const { context } = find({
    question: "How does Megastore compare with spanner for reads and writes?",
    selection: "",
  });
  expect(context.map(({ title }) => title.replace(/:.*/, ""))).toEqual(Array(6).fill("From our guide to Spanner"));
  expect(context.map(({ text }) => text).join()).toMatch(/TrueTime|timestamp/);
  expect(
    find({ question: "Why do the clocks drift?", selection: "" }).context.filter(({ kind }) => kind !== "idea"),
  ).toEqual([]);
});

it("keeps an invitation to handle the picture, to which its link leads", () => {
  const [remark] = onSpanner({ question: "Why keep old versions of the data?", selection: "", section: "1" }).items;
  expect(remark?.lead).toMatch(/^So that you can read .* its own timestamp\. Drag the read along the line\.$/);
  expect(remark?.link?.anchor).toMatch(/^section-step-read-corbett-spanner-/);
});

it("shows a reader the session's own prose, but offers a model only its remarks", () => {
  const find = relatedFinder(
    { own: own?.read(), isOwnAGuide: false, loans: [], library: [], ideas: [], more: {} },
    undefined,
  );
  const { items, context } = find({ question: "", selection: "safe time", section: "4.1.3" });
  expect(items[0]?.kind).toBe("passage");
  expect(new Set(context.map(({ kind }) => kind))).toEqual(new Set(["remark"]));
});
