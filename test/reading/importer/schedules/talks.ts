// Schedules of talks and seminars, in the shapes that public pages have.
import type { KnownShape } from "./shapes";

export const talks: readonly KnownShape[] = [
  {
    name: "terms with their years, newest first",
    text: `## Summer 2026

| Date | Paper |
|---|---|
| Jun 16 | [Leases for Quiet Replicas](https://example.org/l.pdf) |

## Spring 2026

| Date | Paper |
|---|---|
| Jan 22 | [Clocks in the Attic](https://example.org/c.pdf) |
`,
    sessions: [
      ["2026-01-22", "Clocks in the Attic", "", "https://example.org/c.pdf"],
      ["2026-06-16", "Leases for Quiet Replicas", "", "https://example.org/l.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "no year, and a link to each talk",
    text: `| Date | Speaker | Topic |
|---|---|---|
| Mar 20 | Ada Holm | [Old Logs](/talks/2026-03-20-ada-holm.html) |
| Mar 27 | Bo Lind | [Lost Clocks](/talks/2026-03-27-bo-lind.html) |
`,
    sessions: [
      ["2026-03-20", "Old Logs", "Ada Holm", ""],
      ["2026-03-27", "Lost Clocks", "Bo Lind", ""],
    ],
    cancelled: [],
  },
  {
    name: "paragraphs that name the speaker before a title in French quotation marks",
    text: `## Programme du séminaire

2027-03-19 (10h30-12h30 CET). **Ada Holm (Lyon)** : « Les vieux journaux »

2027-03-05 (10h30-12h30 CET). **Bo Lind** : « L’horloge du grenier »

2027-02-05 (14h-16h CET). **Cy Ege (Delft)** : « Dix disques »
`,
    sessions: [
      ["2027-02-05T13:00:00Z", "Dix disques", "Cy Ege (Delft)", ""],
      ["2027-03-05T09:30:00Z", "L’horloge du grenier", "Bo Lind", ""],
      ["2027-03-19T09:30:00Z", "Les vieux journaux", "Ada Holm (Lyon)", ""],
    ],
    cancelled: [],
  },
  {
    name: "rooms and pages of people before titles",
    text: `# Seminar

- 14.07.2027 (MA 12): [Ada Holm](https://example.org/~ada) *Leases for Quiet Replicas.*
- 21.07.2027 (MA 14): [Bo Lind (Delft)](https://example.org/~bo), *Clocks in the Attic*
`,
    sessions: [
      ["2027-07-14", "Leases for Quiet Replicas", "Ada Holm", ""],
      ["2027-07-21", "Clocks in the Attic", "Bo Lind (Delft)", ""],
    ],
    cancelled: [],
  },
  {
    name: "names after a dash",
    text: `# Talks schedule

2027-07-23 - Leases for Quiet Replicas - Ada Holm

2027-07-16 - [Clocks in the Attic](https://example.org/c.pdf) - Bo Lind

2027-07-09 - Rumours by Post - Cy ([notes](notes/rumours.pdf))
`,
    sessions: [
      ["2027-07-09", "Rumours by Post - Cy", "", ""],
      ["2027-07-16", "Clocks in the Attic", "Bo Lind", "https://example.org/c.pdf"],
      ["2027-07-23", "Leases for Quiet Replicas - Ada Holm", "", ""],
    ],
    cancelled: [],
  },
  {
    name: "titles after the link to a paper",
    text: `# Journal Club

* 2027-05-28: Ada Holm
  [Dill & Ege 1997 (Quarterly 38)](https://example.org/q/38): "_Clouds of Quiet Replicas_"
* 2027-05-14: Bo Lind
  [Fey et al. 2009 (Quarterly 46)](https://example.org/q/46): "_Clocks in the Attic_"
`,
    sessions: [
      ["2027-05-14", "Clocks in the Attic", "Bo Lind", "https://example.org/q/46"],
      ["2027-05-28", "Clouds of Quiet Replicas", "Ada Holm", "https://example.org/q/38"],
    ],
    cancelled: [],
  },
  {
    name: "fields in small headings",
    text: `# Club

### Leases for Quiet Replicas
#### Date: 2027-06-17
#### Topic: Time
[Paper link](https://example.org/l.pdf)

Date proposed: 2027-05-22

### Clocks in the Attic
#### Date: 2027-06-24
#### Topic: Time
[Paper link](https://example.org/c.pdf)
`,
    sessions: [
      ["2027-06-17", "Leases for Quiet Replicas", "", "https://example.org/l.pdf"],
      ["2027-06-24", "Clocks in the Attic", "", "https://example.org/c.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "blocks of HTML, and a talk in a comment",
    text: `<!DOCTYPE html>
<html>
<head><style>p { margin: 0 }</style></head>
<body>
<!-- <h2>A title</h2>
<p>Date: May 5, 2027</p> -->
<div class="event">
  <h2>Leases for
    Quiet Replicas</h2>
  <p>Speaker: Ada Holm</p>
  <p>Date: May 27, 2027</p>
</div>
<div class="event">
  <h2>Clocks &amp; Attics</h2>
  <p><strong>Oradora:</strong> Bo Lind</p>
  <p>🗓️ <strong>Jueves 3 de junio de 2027</strong><br>
     📍 Sala 12</p>
</div>
</body>
</html>
`,
    sessions: [
      ["2027-05-27", "Leases for Quiet Replicas", "Ada Holm", ""],
      ["2027-06-03", "Clocks & Attics", "Bo Lind", ""],
    ],
    cancelled: [],
  },
  {
    name: "German dates with their titles below",
    text: `---
title: Lesekreis Herbst 2026
author:
  - Ada
---

## 21.09.

**Alte Protokolle**

[Holm 2019](https://example.org/h.pdf)

## 05.10.

-Kein Seminar-
`,
    sessions: [["2026-09-21", "Alte Protokolle", "", "https://example.org/h.pdf"]],
    cancelled: ["2026-10-05"],
  },
  {
    name: "events of a calendar",
    text: `BEGIN:VCALENDAR
VERSION:2.0
X-WR-CALNAME:Club
BEGIN:VEVENT
DTSTART;TZID=Europe/Berlin:20270107T180000
DTEND;TZID=Europe/Berlin:20270107T193000
SUMMARY:Seminar: Ada Holm – Leases for
  Quiet Replicas
LOCATION:Room 12\\, Delft
DESCRIPTION:Paper: https://example.org/l.pdf
END:VEVENT
BEGIN:VEVENT
DTSTART;VALUE=DATE:20270114
SUMMARY:Seminar: Bo Lind
END:VEVENT
BEGIN:VEVENT
DTSTART;VALUE=DATE:20270121
STATUS:CANCELLED
SUMMARY:Seminar: Cy Ege
END:VEVENT
END:VCALENDAR
`,
    sessions: [
      ["2027-01-07T17:00:00Z", "Ada Holm – Leases for Quiet Replicas", "", "https://example.org/l.pdf"],
      ["2027-01-14", "Bo Lind", "", ""],
    ],
    cancelled: ["2027-01-21"],
  },
  {
    name: "a German time with its zone",
    text: `# Lesekreis

- 8. Juli 2027, 18:00 Uhr MESZ: [Alte Protokolle](https://example.org/p.pdf)
- 15. Juli 2027, 18:00 Uhr MESZ: [Uhren](https://example.org/u.pdf)
`,
    sessions: [
      ["2027-07-08T16:00:00Z", "Alte Protokolle", "", "https://example.org/p.pdf"],
      ["2027-07-15T16:00:00Z", "Uhren", "", "https://example.org/u.pdf"],
    ],
    cancelled: [],
  },
  {
    name: "German columns, the date last",
    text: `Sitzung|Thema|Tag
---|---|---
1|Uhren|19.04.2027
2|Protokolle|26.04.2027
`,
    sessions: [
      ["2027-04-19", "Uhren", "", ""],
      ["2027-04-26", "Protokolle", "", ""],
    ],
    cancelled: [],
  },
];
