// Sessions that use the syntax of scenes, old and new. The tests in Node and in the browser share them.
import { knownLabs } from "#programs/host/library/simulations/known-labs";

const sentence = "The ferry crosses the water, and the keeper writes the crossing in a book. ";
/** Two paragraphs, which together fill a small window. */
export const filler = `${sentence.repeat(5).trim()}\n\n`.repeat(2);

export const challenge = knownLabs.lab("paxos")!.challengeIds![0]!;

const island = `  - id: island
    role: primary
    kind: paper
    title: The Lock Service of a Small Island
    authors: [Nobody]
    year: 1998
    link: https://example.org/island.pdf
    plan:
      - { read: "§1 Introduction", minutes: 20, text: Start here. }
      - { read: "§2.1 Leases", minutes: 20, text: A lease is a lock that expires. }
      - { read: "§7 Many Locks", minutes: 20, text: Now there are many. }`;

export const sourceWith = (fields: string, body: string, readings = island): string =>
  `---\nid: own\nnumber: 1\ntitle: Locks\nwhen: soon\nreadings:\n${readings}\n${fields}\n---\n\n${body}`;

/** A guide with cues. */
export const storySource = sourceWith(
  `standfirst: How three keepers agree.
picture: paxos/one-leader#chosen
rewordedFrom: https://example.org/notes
groups: [{ id: tides, title: Tides }, { id: boats, title: Boats }]
recap: [Quorums overlap.]
check:
  - { ask: Why two rounds?, answer: The first one asks. }
  - { ask: Why a majority?, answer: Any two overlap. }`,
  `\`\`\`cast
paxos: Oslo = Bergen
\`\`\`

<!-- formerly: The idea -->
## One leader

> [An island](figure:island)

The keepers of [the paper](reading:island) never meet (§1).[^half] Each keeper sends a messenger, who may be late.

[^half]: Any two majorities share a keeper.

${filler}> [Bergen asks first](lab:paxos/one-leader#promised)

A value is [chosen by the last vote](lab:paxos/one-leader#chosen).

${filler}## Two leaders

> [What does Rome propose?](lab:paxos/tea-or-coffee#8 "hide: Lima")

Rome wants coffee (§7). **What does it propose?**

<!-- id: predict:paxos/b3-bites; answers: 2, 1 -->
- [ ] Coffee.
  Another vote may be hidden.
- [x] Tea.
  It may have been *chosen*.

> [Rome gives in](lab:paxos/tea-or-coffee)

Rome adopts the earlier vote.

[The latest vote decides the value.](rule:paxos/B3 "Rome proposes tea / Rome proposes coffee / Tea was chosen already.")

${filler}## Rivals

> [Can they stall?](lab:paxos/two-leaders#2)

Both try at once.

- [x] Yes.
  Each outbids the other.
- [ ] No.

> [They outbid each other](lab:paxos/two-leaders#again)

Nobody yields in the corridor.

${filler}## Your turn

> [Try it yourself](turn:paxos/${challenge})

The group asked [who rows](point:own.boats.2), and [noted the tide](point:own.tides.1). [Write the rule](lab:paxos-b3).

${filler}## More about ferries

::: more Why a ferry?
It is slow, like an olive press.

| Keepers | Majority |
|--:|--:|
| 5[^cell] | 3 |

[^cell]: ${"More than half of them. ".repeat(9)}
:::

<!-- formerly: Old terms -->
::: more Glossary
<!-- key -->
| On the island | Today |
| --- | --- |
| keeper | server |
| messenger | network |

[The cleaner's landmark](lab:cleaner/burst#landmark) has no network.
:::

## Discussion

::: point own.tides.1
The tide turns twice a day.

It does, and the ferry waits for it.
:::

::: point own.tides.2
Does the moon matter?

Only through the tide.
:::

::: point own.boats.1
How large is a boat?

It holds three.
:::

::: point own.boats.2
Who rows?

Whoever leads.

The others bail.

[Try it: one leader](lab:paxos/one-leader#chosen)
:::

${[3, 4, 5].map((number) => `::: point own.boats.${number}\nIs boat ${number} late?\n\nIt is.\n:::\n`).join("\n")}`,
);

const block = (scenario: string, at: string): string =>
  `\`\`\`lab\nlab: paxos\nscenario: ${scenario}\nat: ${at}\ncaption: The picture of ${scenario}. It has more to say.\n\`\`\`\n\n`;

/** A guide as the last release had it: a route, and an article with blocks and links. */
export const routeSource = sourceWith(
  `route:
  - { watch: "paxos/one-leader#2", until: chosen, title: One ballot, text: Follow one *ballot*. }
  - predict: paxos/tea-or-coffee#8
    title: A second leader
    text: Rome wants coffee. What does it propose?
    options:
      - { wrong: Coffee, why: Another vote may be hidden. }
      - { right: Tea, why: It may have been chosen. }
    result: "Rome gives up its coffee. It cannot know better."
  - { inject: "paxos/one-leader#next-ballot", fault: crash, node: Lima, title: A crash, text: Crash Lima., result: Two are enough. }
  - { predict: paxos/b3-bites, text: Look again. }
  - { break: paxos/tea-or-coffee, rule: B3, text: Ignore earlier votes. }
  - { solve: paxos/goal-fewest, text: Be brief. }
  - { finding: parrots/size, text: Compare them. }
  - { conclude: Quorums overlap. }
  - { write: paxos-b3, text: Write it. }`,
  `## One leader

Oslo asks first (§1).

${block("one-leader", "promised")}${filler}Then it proposes.

${block("one-leader", "chosen")}## Leases

- [x] Read §2.1
- [ ] Bring biscuits

[Write the rule](lab:paxos-b3), or see [two leaders](lab:paxos/two-leaders#again) and [one](lab:paxos/one-leader).

${filler}## A drawing

\`\`\`figure
name: ballots
caption: Four ballots.
\`\`\`

[The latest vote decides the value.](rule:paxos/B3)

${filler}::: more A fold
${block("two-leaders", "again")}:::
`,
);

const option = (id: string, title: string): string =>
  `  - { id: ${id}, role: choose-one, kind: paper, title: ${title}, authors: [Nobody], plan: [{ read: "§1", text: Begin. }] }`;

/** Two papers with an article each. */
export const twoArticlesSource = sourceWith(
  `check:
  - { ask: Why row?, answer: No wind., reading: oars }
  - { ask: Why sail?, answer: No arms., reading: sails }`,
  `## Two ways across

> [An island](figure:island)

Choose a way.

<!-- reading: oars -->
## Rowing

> [Will it be chosen?](lab:paxos/one-leader#promised)

Oars are explained in §1.

- [x] Yes.
- [ ] No.

> [It is chosen](lab:paxos/one-leader#chosen)

${filler}${filler}${filler}<!-- reading: sails -->
## Sailing

> [Two leaders](lab:paxos/two-leaders#again)

Sails are explained in §1.

${filler}${filler}${filler}${filler}${filler}<!-- reading: all -->
## The far shore

Both arrive.
`,
  [option("oars", "Oars"), option("sails", "Sails")].join("\n"),
);
