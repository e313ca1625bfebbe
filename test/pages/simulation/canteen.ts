// A small guide with scenes, switches and entries, for the tests of a simulation beside the text.
import { sessionFrom } from "../session-page";

/** Gives each passage room to scroll, and the text the 300 words that make it a guide. */
const filler = Array.from(
  { length: 4 },
  () =>
    "The kettle boils, the cups are rinsed, and another round of messages crosses the sea before anything is poured.",
).join("\n\n");

export const canteen = sessionFrom(`---
id: own
number: 1
title: One Drink for Three Canteens
meeting: 2031-05-01T10:00:00Z
readings:
  - id: orders
    role: choose-one
    kind: paper
    title: Taking Orders by Post
    authors: [Nobody]
    plan:
      - { read: "§1 Introduction", minutes: 5, text: "Start here. ${"Each canteen keeps a list. ".repeat(40)}" }
      - { read: "§2 Ballots", minutes: 5, text: "A ballot has two phases. ${"Each needs a majority. ".repeat(40)}", lab: paxos/six-steps }
      - { read: "§3 Lists", minutes: 5, text: "${"One ballot fills one line. ".repeat(60)}", lab: multi-paxos/weekend }
      - { read: "§4 Costs", minutes: 5, text: "${"Every letter needs a stamp. ".repeat(60)}" }
  - id: clocks
    role: choose-one
    kind: paper
    title: The Canteen Clock
    authors: [Nobody]
    plan: [{ read: "§1 Closing Time", minutes: 5, text: No two clocks agree. }]
labs: [paxos, multi-paxos, consistency, truetime, clocks]
groups: [{ id: stock, title: Stock }]
---
\`\`\`cast
paxos: NextBallot = Question
clocks: P0 = Ann, P1 = Ben, P2 = Cleo
multi-paxos: A = Oslo, B = Lima, C = Rome, Client = Ben
\`\`\`

## One drink

> [One leader orders](lab:paxos/one-leader#chosen)

${filler}

**What should a second leader propose?**

- [x] The earlier value.
  It may have been chosen.
- [ ] Its own value.
  That could undo a decision.

> [A second leader yields](lab:paxos/leader-leaves#again)

The second leader [repeats the earlier value](step:has-to-propose#proposal), and so [keeps the decision](step:end).

[A leader adopts the latest vote.](rule:paxos/B3 "It proposes tea / It proposes coffee / It ignored a vote.")

${filler}

> [Any pair has heard](lab:paxos/any-pair#again)

Any two canteens include a voter, whichever pair the leader asks.

${filler}

> [Two majorities overlap](lab:elections/majorities)

Five canteens behave alike. **Drag the loops apart.**

${filler}

## Many drinks

> [A canteen misses an order](lab:multi-paxos/missed-entry#passed)

A broken link leaves one list short.

${filler}

::: entry lab:multi-paxos Try it: keep a list
Each line of the list is one decision.

**Press [Ask Oslo to add butter](control:).**
:::

${filler}

::: entry lab:consistency Try it: read an old list
A short list gives an old answer.

**Press [Let Ann write](control:).**
:::

## Closing time

> [The doubt returns](lab:truetime/sawtooth)

${filler}

> [The doubt grows](lab:truetime/far-master)

A distant clock is a poor guide.

${filler}

::: entry lab:truetime/sawtooth Try it: doubt a clock
The margin of error grows between polls.
:::

${filler}

## Discussion

::: point own.stock.1
Where should a new drink be stored?

Near the counter, until its sales are known.

[Try it: a new drink arrives](lab:placement/new-type)
:::
`);
