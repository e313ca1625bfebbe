// Sample schedules in the layouts of public pages, with their expected sessions.

export interface KnownShape {
  readonly name: string;
  readonly text: string;
  readonly sessions: readonly (readonly [day: string, title: string, presenter: string, reading: string])[];
  /** Days without a meeting. */
  readonly cancelled: readonly string[];
  /** How many topics may be readings, and so get a warning. */
  readonly doubtedTopics?: number;
}

export const shapes: readonly KnownShape[] = [
  {
    name: "a presenter, an empty line, and the reading",
    text: `## Session 1: Who Lends the Lease?

Date: January 6, 2027

Presenter: Ada Holm

- [Leases for Quiet Replicas](https://example.org/l.pdf)
`,
    sessions: [["2027-01-06", "Who Lends the Lease?", "Ada Holm", "https://example.org/l.pdf"]],
    cancelled: [],
  },
  {
    name: "a topic that is the link to the paper",
    text: `| Date | Presenter | Topic |
|---|---|---|
| Jan 5, 2027 | Ada | [Leases for Quiet Replicas](https://example.org/l.pdf) |
| Jan 12, 2027 | Bo | Discussion: Bo Lind, ["Clocks in the Attic" (2019)](papers/clocks.pdf) |
`,
    sessions: [
      ["2027-01-05", "Leases for Quiet Replicas", "Ada", "https://example.org/l.pdf"],
      ["2027-01-12", "Clocks in the Attic", "Bo", "papers/clocks.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "a date on its own line",
    text: `## Session 1: Who Lends the Lease?

January 6, 2027

- [Leases for Quiet Replicas](https://example.org/l.pdf)
`,
    sessions: [["2027-01-06", "Who Lends the Lease?", "", "https://example.org/l.pdf"]],
    cancelled: [],
  },
  {
    name: "weeks with a table of dates below",
    text: `## Week 1

| Date | Title |
|---|---|
| 2027-04-02 | [Leases for Quiet Replicas](https://example.org/l.pdf) |
| 2027-04-04 | [Clocks in the Attic](https://example.org/c.pdf) |

## Week 2

| Date | Title |
|---|---|
| 2027-04-09 | [Rumours by Post](https://example.org/r.pdf) |
`,
    sessions: [
      ["2027-04-02", "Leases for Quiet Replicas", "", "https://example.org/l.pdf"],
      ["2027-04-04", "Clocks in the Attic", "", "https://example.org/c.pdf"],
      ["2027-04-09", "Rumours by Post", "", "https://example.org/r.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "terms with their meetings, newest first",
    text: `- term: Spring 2027
  meetings:
    - date: Feb 8
      paper: Leases for Quiet Replicas (Holm et al., 2016)
    - date: Feb 15
      paper: Clocks in the Attic (Lind et al., 2017)

- term: Fall 2026
  meetings:
    - date: Sept 14
      paper: A Vote of Sheep (Dill et al., 2014)
    - date: Sept 21
      paper: Ten Quiet Disks (Ege et al., 2015)

- term: Summer 2026
  meetings:
    - date: June 1
      paper: Rumours by Post (Fey et al., 2014)
`,
    sessions: [
      ["2026-06-01", "Rumours by Post", "", "Rumours by Post"],
      ["2026-09-14", "A Vote of Sheep", "", "A Vote of Sheep"],
      ["2026-09-21", "Ten Quiet Disks", "", "Ten Quiet Disks"],
      ["2027-02-08", "Leases for Quiet Replicas", "", "Leases for Quiet Replicas"],
      ["2027-02-15", "Clocks in the Attic", "", "Clocks in the Attic"],
    ],
    cancelled: [],
  },
  {
    name: "a spreadsheet whose headers have no spaces",
    text: `Date,Presenters,PresentersWebsites,PaperTitles,PaperLinks
5/8/27,Ada Holm,http://example.org/~ada,Leases for Quiet Replicas,http://example.org/leases.pdf
5/15/27,Bo Lind,http://example.org/~bo,Clocks in the Attic,http://example.org/clocks.pdf
`,
    sessions: [
      ["2027-05-08", "Leases for Quiet Replicas", "Ada Holm", "http://example.org/leases.pdf"],
      ["2027-05-15", "Clocks in the Attic", "Bo Lind", "http://example.org/clocks.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "headings that are links and begin with a date",
    text: `# Club

## [2027-01-14 First evening: Leases for Quiet Replicas](https://example.org/e/1)
Ada presents.

## [2027-02-11 Clocks in the Attic](https://example.org/e/2)
Bo presents.
`,
    sessions: [
      ["2027-01-14", "First evening: Leases for Quiet Replicas", "Ada", "https://example.org/e/1"],
      ["2027-02-11", "Clocks in the Attic", "Bo", "https://example.org/e/2"],
    ],
    cancelled: [],
  },
  {
    name: "data whose description is the title",
    text: `- date: "2027-03-11"
  leader: Ada Holm
  description: "Leases for Quiet Replicas"
  url: "https://example.org/leases.pdf"
- date: "2027-03-18"
  leader: Bo Lind
  description: "Clocks in the Attic"
  url: "https://example.org/clocks.pdf"
`,
    sessions: [
      ["2027-03-11", "Leases for Quiet Replicas", "Ada Holm", "https://example.org/leases.pdf"],
      ["2027-03-18", "Clocks in the Attic", "Bo Lind", "https://example.org/clocks.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "dates and presenters without papers",
    text: `| S.No. | Date | Presenter |
|---|---|---|
| 1 | 09/11/2027 | Ada Holm |
| 2 | 09/25/2027 | Bo Lind |
`,
    sessions: [
      ["2027-09-11", "Session 1", "Ada Holm", ""],
      ["2027-09-25", "Session 2", "Bo Lind", ""],
    ],
    cancelled: [],
  },
  {
    name: "a link that wraps",
    text: `# Club

* Aug 18, 2027: [Leases for Quiet Replicas](https://example.org/l.pdf)
* Sep 15, 2027: [Clocks in the Attic:
Time You Own](https://example.org/c.pdf)
* Oct 13, 2027: [Rumours by Post](https://example.org/r.pdf)
`,
    sessions: [
      ["2027-08-18", "Leases for Quiet Replicas", "", "https://example.org/l.pdf"],
      ["2027-09-15", "Clocks in the Attic: Time You Own", "", "https://example.org/c.pdf"],
      ["2027-10-13", "Rumours by Post", "", "https://example.org/r.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "a table between rules",
    text: `|------|-----------|-------|
| Date | Presenter | Paper |
|------|-----------|-------|
| Jan 5, 2027 | Ada | [Leases for Quiet Replicas](https://example.org/l.pdf) |
|------|-----------|-------|
`,
    sessions: [["2027-01-05", "Leases for Quiet Replicas", "Ada", "https://example.org/l.pdf"]],
    cancelled: [],
  },
  {
    name: "weekdays after dates, and no year",
    text: `### Jan 5 Tuesday
[Leases for Quiet Replicas](https://example.org/l.pdf)

### Jan 7 Thursday
[Clocks in the Attic](https://example.org/c.pdf)
`,
    sessions: [
      ["2027-01-05", "Leases for Quiet Replicas", "", "https://example.org/l.pdf"],
      ["2027-01-07", "Clocks in the Attic", "", "https://example.org/c.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "a date that is struck out",
    text: `| Date | Paper | Presenter |
|---|---|---|
| Jan 4, 2027 | [Leases for Quiet Replicas](https://example.org/l.pdf) | Ada |
| ~~Jan 11, 2027~~ | ~~[Rumours by Post](https://example.org/r.pdf)~~ | Canceled |
`,
    sessions: [["2027-01-04", "Leases for Quiet Replicas", "Ada", "https://example.org/l.pdf"]],
    cancelled: ["2027-01-11"],
  },
  {
    name: "a cancelled session with a heading",
    text: `## Session 1: Who Lends the Lease?

- When: January 6, 2027
- Paper: [Leases for Quiet Replicas](https://example.org/l.pdf)

## Session 2: Cancelled (winter break)

- When: January 13, 2027
`,
    sessions: [["2027-01-06", "Who Lends the Lease?", "", "https://example.org/l.pdf"]],
    cancelled: ["2027-01-13"],
  },
  {
    name: "an HTML table",
    text: `<table>
<tr><th>Date</th><th>Presenter</th><th>Paper</th></tr>
<tr><td>28 Aug 2027</td><td>Ada</td><td><a href="https://example.org/l.pdf">Leases for Quiet Replicas</a></td></tr>
<tr><td>4 Sep 2027</td><td>Bo</td><td><a href="https://example.org/c.pdf">Clocks in the Attic</a></td></tr>
</table>
`,
    sessions: [
      ["2027-08-28", "Leases for Quiet Replicas", "Ada", "https://example.org/l.pdf"],
      ["2027-09-04", "Clocks in the Attic", "Bo", "https://example.org/c.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "a calendar in Spanish",
    text: `# Calendario

| Fecha | Tema | Notas |
|---|---|---|
| 11 mar | MapReduce | |
| 18 mar | Raft | |
| 1 abr | FERIADO | |
`,
    sessions: [
      ["2027-03-11", "MapReduce", "", ""],
      ["2027-03-18", "Raft", "", ""],
    ],
    cancelled: ["2027-04-01"],
    doubtedTopics: 2,
  },
  {
    name: "a wiki table",
    text: `{| class="wikitable"
! Date !! Presenter !! Paper
|-
| 2027-01-15 || Ada || [https://example.org/l.pdf Leases for Quiet Replicas]
|-
| 2027-01-22 || Bo || [https://example.org/c.pdf Clocks in the Attic]
|}
`,
    sessions: [
      ["2027-01-15", "Leases for Quiet Replicas", "Ada", "https://example.org/l.pdf"],
      ["2027-01-22", "Clocks in the Attic", "Bo", "https://example.org/c.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "German headers between semicolons",
    text: `Datum;Paper;Vortragende
06.10.2027;Zeit und Übertragung in verteilten Systemen;Jürgen Müller
13.10.2027;Paxos Made Simple;Zoë Groß
20.10.2027;Raft – In Search of an Understandable Consensus;Frédéric Lefèvre
`,
    sessions: [
      [
        "2027-10-06",
        "Zeit und Übertragung in verteilten Systemen",
        "Jürgen Müller",
        "Zeit und Übertragung in verteilten Systemen",
      ],
      ["2027-10-13", "Paxos Made Simple", "Zoë Groß", "Paxos Made Simple"],
      [
        "2027-10-20",
        "Raft – In Search of an Understandable Consensus",
        "Frédéric Lefèvre",
        "Raft – In Search of an Understandable Consensus",
      ],
    ],
    cancelled: [],
  },
];
