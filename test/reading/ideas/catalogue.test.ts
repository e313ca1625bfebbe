import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { mergeIdeas } from "#reading/ideas/idea";
import { readIdeas } from "#reading/ideas/read-ideas";
import { shippedBackground, shippedIdeas } from "./shipped-ideas";

describe("the built-in ideas", () => {
  const { ideas, problems } = shippedIdeas;
  it("have no problems", () => expect(problems).toEqual([]));

  it("fit on their cards", () => {
    const long = ideas.filter(({ summary, text, topic }) => summary.length > 72 || text.length > 400 || !topic);
    expect(long.map(({ id }) => id)).toEqual([]);
  });

  it("lead to sections that exist", () => {
    const { more } = shippedBackground();
    const broken = ideas.filter(({ id, guide }) => guide && (guide.section ? !more[id]?.anchor : !more[id]));
    expect(broken.map(({ id, guide }) => [id, guide])).toEqual([]);
  });
});

describe("a group's ideas", () => {
  const own = (fields: string, id = "witness"): string =>
    `ideas:\n  - id: ${id}\n    title: Witnesses\n    summary: They vote.\n    text: No data.\n    names: [witness]\n${fields}`;
  const read = (source: string) => readIdeas(source, knownLabs, shippedIdeas.ideas);

  it("add to the built-in ones, or replace them", () => {
    const files = [own("    needs: [quorum]\n"), `\uFEFF${own("", "lease").replaceAll("\n", "\r\n")}`].map(read);
    expect(files.flatMap(({ problems }) => problems)).toEqual([]);
    const merged = mergeIdeas([shippedIdeas, ...files].map(({ ideas }) => ideas));
    expect(merged).toHaveLength(shippedIdeas.ideas.length + 1);
    expect(merged.filter(({ title }) => title === "Witnesses").map(({ id }) => id)).toEqual(["lease", "witness"]);
  });

  it.each([
    ["    clip: raft/first-electon\n    notice: See.\n", 6, /first-electon/],
    ["    clip: raft/first-election\n    until: never\n    notice: See.\n", 7, /no key step "never"/],
    ["    clip: raft/first-election\n", 1, /has no "notice"/],
    ["    needs: [quorom]\n", 6, /no idea "quorom"/],
    ["    near:\n      witnes: [vote]\n", 7, /one of the names/],
    ["    near: [vote]\n", 6, /one of the names/],
    ["    unles: [court]\n", 6, /Did you mean "unless"/],
  ])("reports %j and keeps the idea", (fields, line, message) =>
    expect(read(own(fields))).toMatchObject({
      ideas: [{ id: "witness", clip: undefined }],
      problems: [{ line, message: expect.stringMatching(message) }],
    }),
  );

  it.each([
    ["- id: witness\n", /below a line "ideas:"/],
    ["ideas:\n  - id: witness\n", /has no "title"/],
    ["ideas: [", /Invalid YAML/],
    [own("") + own("").replace("ideas:\n", ""), /An earlier idea has the id/],
  ])("explains %j", (source, message) =>
    expect(read(source).problems.map((problem) => problem.message)).toContainEqual(expect.stringMatching(message)),
  );
});
