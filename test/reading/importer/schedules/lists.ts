// Schedules that are headings, lists, paragraphs or data.
import { type KnownSchedule, site } from "./known-schedule";

export const lists: readonly KnownSchedule[] = [
  {
    name: "paragraphs that begin with a date",
    text: `# Quiet Papers

### Spring 2026

**Jan 20**: [Islands](${site}/i) (Vale et al., OSDI '12). Discussion lead: Kim.

**Jan 27**: [Bridges](${site}/b) (Ode, VLDB 2013). Discussion lead: Lee.
`,
    sessions: [
      ["2026-01-20", "Islands", `${site}/i`],
      ["2026-01-27", "Bridges", `${site}/b`],
    ],
  },
  {
    name: "weeks in summaries that unfold",
    text: `# Summer School 2025

<details>
<summary>Week 3 (23rd June)</summary>

* [Consensus for Cats](${site}/cats)

</details>
<details>
<summary>Week 4 (30th June)</summary>

* [Dogs and Logs](${site}/dogs)
</details>
`,
    sessions: [
      ["2025-06-23", "Consensus for Cats", `${site}/cats`],
      ["2025-06-30", "Dogs and Logs", `${site}/dogs`],
    ],
  },
  {
    name: "a list whose items begin with a date",
    text: `## Schedule 2026

- **Sep 3**: [Gossip in Practice](${site}/g) (Ada)
- **Sep 10**: [Vectors of Time](${site}/v), presented by Ben
- **Sep 17**: no meeting
- **Sep 24**: [Quiet Leaders](${site}/l)
`,
    sessions: [
      ["2026-09-03", "Gossip in Practice", `${site}/g`],
      ["2026-09-10", "Vectors of Time", `${site}/v`],
      ["2026-09-24", "Quiet Leaders", `${site}/l`],
    ],
  },
  {
    name: "YAML with a list of sessions",
    text: `sessions:
  - date: 2026-02-04
    title: Chains of Copies
    authors: Robin Vale, Sam Ode
    venue: OSDI 2019
    link: ${site}/chains
  - date: 2026-02-11
    title: "Clocks: a Story"
    authors: [Kim Roe]
    link: ${site}/clocks
`,
    sessions: [
      ["2026-02-04", "Chains of Copies", `${site}/chains`],
      ["2026-02-11", "Clocks: a Story", `${site}/clocks`],
    ],
  },
  {
    name: "a list of papers with authors and years after them, under headings that are dates",
    text: `# Friday Papers

## January 8, 2027

[Simple Votes](${site}/votes) (Vale, 2001)

## January 15, 2027

[Hard Votes](${site}/hard) (Vale and Ode, 2004)
`,
    sessions: [
      ["2027-01-08", "Simple Votes", `${site}/votes`],
      ["2027-01-15", "Hard Votes", `${site}/hard`],
    ],
  },
  {
    name: "headings of weeks with labels below",
    text: `# Distributed Reading 2026

### Week 1: Logs
**When:** Thursday, May 7, noon EDT
**Paper:** [The Log](${site}/log)
**Presenter:** Max

### Week 2: Locks
**When:** Thursday, May 14, noon EDT
**Paper:** [The Lock](${site}/lock)
**Presenter:** Mia
`,
    sessions: [
      ["2026-05-07T16:00:00Z", "The Log", `${site}/log`],
      ["2026-05-14T16:00:00Z", "The Lock", `${site}/lock`],
    ],
  },
  {
    name: "numbered sessions and one more that has a heading of its own",
    text: `# Evening Club 2026

## Session 1: Storage

**Date**: March 4

**Reading**: [Disks](${site}/disks)

## Bonus: the last evening

**Date**: March 11

**Reading**: [Tapes](${site}/tapes)
`,
    sessions: [
      ["2026-03-04", "Disks", `${site}/disks`],
      ["2026-03-11", "Tapes", `${site}/tapes`],
    ],
  },
  {
    name: "front matter with a list of meetings",
    text: `---
title: Verified Things
schedule:
  - {date: 2026-08-05, paper: "[Proofs at Work](${site}/proofs)", speaker: Ida}
  - {date: 2026-08-12, paper: "[Models at Rest](${site}/models)", speaker: Udo}
---

Come as you are.
`,
    sessions: [
      ["2026-08-05", "Proofs at Work", `${site}/proofs`],
      ["2026-08-12", "Models at Rest", `${site}/models`],
    ],
  },
  {
    name: "a numbered list with papers in quotation marks",
    text: `# Classics, 2026

1. 12 May 2026 - "On Old Machines" by Rosa Dahl, 1978
2. 19 May 2026 - "On Older Machines" by Rosa Dahl, 1981
`,
    sessions: [
      ["2026-05-12", "On Old Machines"],
      ["2026-05-19", "On Older Machines"],
    ],
  },
  {
    name: "a list of papers with their dates after them",
    text: `# Spring 2026 reading list

Without further ado:

1. Ports of Call: Ships as Messages – April 7th
2. [Tides](${site}/tides) (April 14)
3. Have We Agreed? - April 21st
`,
    sessions: [
      ["2026-04-07", "Ports of Call: Ships as Messages"],
      ["2026-04-14", "Tides", `${site}/tides`],
      ["2026-04-21", "Have We Agreed?"],
    ],
  },
  {
    name: "a list of papers with what belongs to each below it",
    text: `# Harbour Group 2026

## Current Schedule (Papers ##11-12)

  • The schedule is on our calendar as well.

- The Quiet Log [HotOS'25]
  - Authors: Robin Vale, Sam Ode
  - What: A log that nobody reads.
  - When: September 10th
- [A Store for Cats](${site}/cats) [SOSP’25]
  - Authors: Jo Lim
  - When: September 17th
`,
    sessions: [
      ["2026-09-10", "The Quiet Log"],
      ["2026-09-17", "A Store for Cats", `${site}/cats`],
    ],
  },
  {
    name: "files beside the page instead of URLs",
    text: `# Papers We Have 2026

- Sep 3: [Gossip at Home](papers/gossip.pdf)
- Sep 10: [Vectors at Home]({{ site.baseurl }}/vectors.pdf), presented by Ben
`,
    sessions: [
      ["2026-09-03", "Gossip at Home", "papers/gossip.pdf"],
      ["2026-09-10", "Vectors at Home", "/vectors.pdf"],
    ],
  },
];
