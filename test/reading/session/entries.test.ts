// A simulation's entry: its syntax, what opens at it, and what it leaves in place.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { enclosingSpan, pageWords } from "#reading/anchors/page-words";
import { introductionOf } from "#reading/path/introduction";
import { publicSession } from "#reading/publishing/privacy";
import { renderMarkdown } from "#reading/render/markdown";
import { parseSession } from "#reading/session/parse-session";
import { movedSession } from "#test/programs/site/moved-files";

const entry = `::: entry lab:paxos Agree on a drink
**Press [Propose tea at A](control:),** or drag [the handle](control: "Delay").
:::

`;

const textWith = (part: string): string => `## Drinks

> [One leader](lab:paxos/one-leader)

Before.

${part}After.

## More

Last.
`;

const frontMatter = "---\nid: own\nnumber: 1\ntitle: Drinks\nwhen: soon\nreadings: []\n---\n\n";
const parse = (part: string) => parseSession(frontMatter + textWith(part), "1-own.md", knownLabs);
const render = (part: string): string =>
  renderMarkdown(textWith(part), { groups: [], registry: knownLabs, defaultPaper: undefined, home: () => undefined });
const wordsOf = (part: string) => pageWords(`<div class="body">${render(part)}</div>`);

it("reads an entry's run and controls", () => {
  const { session, problems } = parse(entry);
  expect(problems).toEqual([]);
  expect(session.entries).toMatchObject([
    { anchor: "section-agree-on-a-drink", run: { lab: "paxos" }, controls: ["Propose tea at A", "Delay"] },
  ]);
});

it("opens a simulation at its entry, with the entry's run", () => {
  const { session } = parse(entry.replace("lab:paxos", "lab:paxos/two-leaders"));
  const atEntry = { anchor: "section-agree-on-a-drink", run: { lab: "paxos", scenario: "two-leaders" } };
  expect(introductionOf(session, { lab: "paxos" })).toEqual(atEntry);
  expect(introductionOf(session, { lab: "paxos", scenario: "two-leaders" })).toEqual(atEntry);
});

it.each([
  ["a link to another scenario", entry, "one-leader"],
  ["a simulation without an entry", "", undefined],
  ["a folded part that is only titled “Try it”", "::: more Try it: agree\n[Paxos](lab:paxos)\n:::\n\n", undefined],
])("opens at the first scene, and chooses no run, for %s", (_, part, scenario) => {
  const { session } = parse(part);
  expect(introductionOf(session, { lab: "paxos", scenario })).toEqual({
    anchor: expect.stringMatching(/one-leader$/),
    scene: session.scenes[0],
  });
});

it.each([
  [entry.replace("lab:paxos ", ""), /^error: An entry needs a run and a title/],
  [entry.replace(" Agree on a drink", ""), /^error: An entry needs a run and a title/],
  [entry.replace("lab:paxos", "lab:paxoss"), /^error: Unknown simulation "paxoss"/],
  [entry.replace(":::\n\n", "\n"), /^error: The folded part "Agree on a drink" is not closed/],
  [entry + entry, /^error: The simulation "paxos" already has an entry, on line 15/],
  ["Press [Play](control:).\n\n", /^error: A control can be named only inside/],
  ["::: entry lab:paxos Agree\nLook.\n:::\n\n", /^warning: Name the reader's first move/],
])("reports %j", (part, message) => {
  const { problems } = parse(part);
  expect(problems.map((each) => `${each.severity}: ${each.message}`)).toContainEqual(expect.stringMatching(message));
});

it("withholds a private entry from the public version", () => {
  const session = movedSession(frontMatter + textWith(entry.replace("a drink", "a drink #private")), knownLabs);
  expect(session.entries).toHaveLength(1);
  expect(publicSession(session).entries).toEqual([]);
  expect(publicSession(session).body).not.toContain("Press");
});

it("renders a control as a link to the entry's run", () => {
  expect(render(entry)).toMatch(/<a class="run-link control-name" [^>]*data-lab="paxos">Propose tea at A<\/a>/);
});

it("leaves the other blocks their numbers and sections, to which positions and notes refer", () => {
  const blocksOf = ({ blocks, text }: ReturnType<typeof wordsOf>) =>
    blocks.map(({ block, section, start, end }) => [block, section, text.slice(start, end)]);
  const words = wordsOf(entry);
  expect(blocksOf(words)).toEqual(expect.arrayContaining(blocksOf(wordsOf(""))));
  expect(new Set(words.blocks.map(({ block }) => block)).size).toBe(words.blocks.length);
  const span = enclosingSpan(words, { section: "section-drinks" });
  expect(words.text.slice(span?.start, span?.end)).toMatch(/After\.$/);
});
