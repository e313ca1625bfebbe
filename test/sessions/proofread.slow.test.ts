// Plants mistakes in a correct guide and in its simulation, and proofreads it.
import { describe, expect, it } from "vitest";
import { numbersMissingFrom } from "#programs/cli/proofs/claims";
import { playGuide, proofOf } from "#programs/cli/proofs/proof-of";
import { proofread } from "#programs/cli/proofs/proofread";
import { proofsPage } from "#programs/cli/proofs/proofs-page";
import { subjectsOf } from "#programs/cli/proofs/subjects";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { Lab } from "#simulator/lab-kit/lab";
import { findLab } from "#simulations/index";
import { parseSession } from "#reading/session/parse-session";
import { mapMarks } from "#simulator/views/diagram/board/tree";

const correct = `---
id: own
number: 1
title: Drinks
when: soon
readings: []
check:
  - ask: "Lima has voted, and Oslo crashes. Is tea lost?"
    answer: "No."
    lab: paxos/leader-leaves#chosen
    play: "wait; shows: Rome … tea"
  - proposals: [paxos/majorityVotes]
groups: [{ id: ours, title: Ours }]
---

\`\`\`cast
paxos: Lima = Cairo
colours: tea = yellow
\`\`\`

## Drinks

> [What will Rome propose?](lab:paxos/leader-leaves#asked "from: chosen; hide: Oslo")

Oslo has crashed after [ballot 1](run:), and Rome asks Cairo. Tea is <b>hot</b>.

- [ ] Coffee. <!-- shows: proposes coffee -->
  Cairo has voted.
- [x] Tea. <!-- shows: Rome … propose tea; never: Violated -->
  It may have been chosen.

> [Rome gives up its coffee](lab:paxos/leader-leaves#again)

[A leader adopts an earlier vote.](rule:paxos/B3 "Tea is chosen again / Agreement is violated / Rome ignored Cairo.")

> [Make coffee win](turn:paxos/overtaken)

> [A celebrity](lab:placement/overload#0)

Press **Try a celebrity**.

::: entry lab:paxos Agree on a drink
Press [Propose tea at Oslo](control:).
:::

::: entry lab:stomping Break a tie
Under [Assignment of IDs](control:), choose [Reversed](control:).
:::

## Discussion

::: point own.ours.1
How long does a write wait?

For [138 ms](run: "latency at epsilon=50").

[Try it](lab:commit-wait/window "value: latency at epsilon=50 / latency at epsilon=25 is 1.4 to 1.5")
:::
`;

function guideOf(source: string) {
  const { session, problems } = parseSession(source, "1-own.md", knownLabs);
  expect(problems).toEqual([]);
  return { folder: "", session, source, registry: knownLabs, labFiles: new Map<string, string>() };
}

const proofsOf = (source: string, only?: readonly string[]) => proofread(guideOf(source), { frames: "none", only });

/** Proofreads only the lines around the change, unless its check needs the whole guide. */
async function messagesAfter(right: string, wrong: string): Promise<readonly string[]> {
  expect(correct).toContain(right);
  const line = correct.slice(0, correct.indexOf(right)).split("\n").length;
  const only = /^\w+ = |^##/.test(right) ? undefined : [`${line - 5}-${line + 5}`];
  const { problems } = await proofsOf(correct.replace(right, wrong), only);
  return problems.map(({ severity, message }) => `${severity}: ${message}`);
}

it("finds nothing wrong with a correct guide", async () => {
  expect((await proofsOf(correct)).problems).toEqual([]);
});

it.each([
  ["#again)", "#99)", /^error: The run ends at step \d+, so it has no step 99/],
  ["from: chosen", "from: again", /^error: “from: again” comes after/],
  ["from: chosen", "fault: drop * Nothing", /^error: This fault cannot happen/],
  ["hide: Oslo", "hide: Paris", /^error: “hide: Paris” hides nothing/],
  ["[ballot 1]", "[ballot 11]", /^error: The run does not show “ballot 11”/],
  [
    "shows: Rome … propose tea; never",
    "shows: tea … Rome crashes; never",
    /^error: The ticked answer .* lacks “Rome crashes”/,
  ],
  ["never: Violated", "never: tea", /^error: The ticked answer .* should never show “tea”/],
  ["wait; shows: Rome … tea", "wait; shows: coffee is chosen", /^error: The run does not show “coffee is chosen”/],
  ["gives up its coffee", "gives up in ballot 17", /^warning: The headline says 17/],
  ["leader-leaves#again", "one-leader", /^error: Switching off “B3”/],
  ['#asked "from', '#again "from', /^warning: This scene already plays .* “Rome … propose tea”/],
  ["Tea is chosen again / Agreement is violated", "Rome ignores the vote / Rome wants tea", /^warning: Judging by/],
  ["after [ballot 1](run:), and", "after ballot 1. Patience: [1](run:). And", /^warning: .* 1 only in another sense/],
  ["Tea is chosen again /", "Tea wins ballot 17 /", /^warning: The switch's title says 17/],
  ["overload#0", "overload", /^error: The text names the button “Try a celebrity”/],
  ["Lima = Cairo", "Lima = Cairo, Paris = Bern", /^warning: No run of this guide has “Paris”/],
  ["[Propose tea at Oslo]", "[Propose cocoa]", /^error: .* no control “Propose cocoa”; it has “Propose tea at Oslo”/],
  ["entry lab:paxos ", "entry lab:paxos/one-leader ", /^error: .* no control “Propose tea at Oslo”; it has “Play”/],
  ["[Reversed]", "[Backwards]", /^error: .* no control “Backwards”/],
  ["entry lab:stomping Break a tie\n", "entry lab:parrots Tell a tale\nOpen [Runs](control:). ", /no control “Runs”/],
  ["tea = yellow", "tea = mauve", /^error: “mauve” is not one of/],
  ["[138 ms]", "[90 ms]", /^error: The text says “90 ms”, but .* is 137.8/],
  ["is 1.4 to 1.5", "is 1 to 1.4", /^error: .* is [\d.]+, and not 1 to 1.4/],
  ["is 1.4 to 1.5", "is above 1", /^error: Write “value: /],
  ["## Discussion\n", "## Discussion\n\nIt takes [5 ms](run:).\n", /^error: There is no run beside “5 ms”/],
])("reports %j changed to %j", async (right, wrong, message) => {
  expect(await messagesAfter(right, wrong)).toContainEqual(expect.stringMatching(message));
});

it.each(["Eve", "Lima"])("reports the stale name %s", async (name) => {
  const { problems } = await proofsOf(correct.replace("Rome asks Cairo", `Rome asks ${name}`));
  expect(problems.map(({ message }) => message)).toEqual([expect.stringContaining(`The text names “${name}”`)]);
});

it("reports a headline's crash that does not happen", async () => {
  const source = `${correct.split("## Drinks")[0]}## Drinks\n\n> [Oslo crashes](lab:paxos/one-leader)\n\nOslo leads.\n`;
  const { problems } = await proofsOf(source, ["one-leader"]);
  expect(problems.map(({ message }) => message)).toEqual([expect.stringContaining("nothing crashes")]);
});

it("reports a number without a run, although another passage has the same one", async () => {
  const { problems } = await proofsOf(correct.replace("## Discussion\n", "## Discussion\n\nSee [ballot 1](run:).\n"));
  expect(problems.map(({ message }) => message)).toEqual(["There is no run beside “ballot 1”."]);
});

it("gives a repeated message once, with its other lines", async () => {
  const source = correct
    .replace("[ballot 1]", "[ballot 11]")
    .replace("#again)\n", "#again)\n\nIn [ballot 11](run:).\n");
  const { problems } = await proofsOf(source, ["#asked", "#again"]);
  expect(problems.map(({ message }) => message)).toEqual([expect.stringMatching(/“ballot 11”\. Also on line \d+\.$/)]);
});

it("does not take a list's numerals for numbers", () => {
  expect(numbersMissingFrom("", "1. Read.\n2. Write 5 rows.")).toEqual(["5"]);
});

it("reports a tick that has moved to another answer", async () => {
  const moved = correct.replace("- [ ] Coffee", "- [x] Coffee").replace("- [x] Tea", "- [ ] Tea");
  const { problems } = await proofsOf(moved, ["#again"]);
  expect(problems.map(({ line, message }) => [moved.split("\n")[line]?.slice(0, 9), message])).toEqual([
    ["- [x] Cof", expect.stringMatching(/^The ticked answer is “Coffee.”/)],
    ["- [ ] Tea", "The run bears out “Tea.”, which is not the ticked answer."],
  ]);
});

describe("a mistake in the simulation", () => {
  const paxos = findLab("paxos")!;
  const { session } = parseSession(correct, "1-own.md", knownLabs);
  const faultsWith = (id: string, changes: Partial<Lab>): readonly string[] => {
    const guide = playGuide(session, { ...paxos, ...changes });
    const { subjects } = subjectsOf(session, correct, knownLabs);
    const subject = subjects.find((each) => each.id.includes(id))!;
    return proofOf(guide, subject, "none").faults.map(({ message }) => message);
  };

  it("is a proposal with the wrong verdict", () => {
    const proposals = paxos.proposals.map(
      (each) => ({ ...each, verdict: each.verdict === "works" ? "breaks" : "works" }) as const,
    );
    expect(faultsWith("majorityVotes", { proposals })).toEqual([
      expect.stringMatching(/^The proposal "majorityVotes" states the verdict/),
    ]);
  });

  it.each([
    [false, "The challenge's own “showMe” does not win it."],
    [true, "This challenge is won before the reader has made a move."],
  ])("is a challenge whose goal is always %s", (isReached, message) => {
    const challenges = paxos.play.challenges.map((each) => ({ ...each, reached: () => isReached }));
    expect(faultsWith("turn:", { play: { ...paxos.play, challenges } })).toEqual([message]);
  });

  it("is a label that is too long for its cell", () => {
    const text = "Averyveryveryveryveryveryveryveryveryveryverylongword";
    const picture: Lab["picture"] = (...parameters) => {
      const board = paxos.picture!(...parameters)!;
      return { ...board, root: mapMarks(board.root, (mark) => (mark.kind === "cell" ? { ...mark, text } : mark)) };
    };
    expect(faultsWith("#again", { picture })).toContainEqual(
      expect.stringMatching(/“Avery\w*longword” of “.+” is cut short at “Avery\w*…”/),
    );
    expect(faultsWith("rule:", { picture })).toContainEqual(expect.stringMatching(/^In the paper's margin, the label/));
  });
});

describe("the proofs", () => {
  it("show a question before and after its answer", async () => {
    const [row] = (await proofsOf(correct, ["question-1"])).rows;
    const [before, after] = row!.panels.map(({ lines }) => lines.join(" "));
    expect([before, after]).toEqual([expect.not.stringContaining("Rome wants"), expect.stringContaining("Rome wants")]);
  });

  it("keep the guide's text as text", async () => {
    expect(proofsPage(await proofsOf(correct, ["#asked"]))).toContain("Tea is &lt;b&gt;hot&lt;/b&gt;.");
  });

  it("refuse a selection that matches nothing", async () => {
    await expect(proofsOf(correct, ["raft"])).rejects.toThrow(/No scene.* has "raft"/);
  });
});
