// Schedules that are tables.
import { type KnownSchedule, site } from "./known-schedule";

export const tables: readonly KnownSchedule[] = [
  {
    name: "a table with a date, a paper and a presenter",
    text: `# Paper Club

| Date | Paper | Presenter |
|---|---|---|
| 2026-01-09 | [Raft](${site}/raft.pdf) | Ada |
| 2026-01-16 | [Paxos](${site}/paxos) | Ben |
`,
    sessions: [
      ["2026-01-09", "Raft", `${site}/raft.pdf`],
      ["2026-01-16", "Paxos", `${site}/paxos`],
    ],
  },
  {
    name: "a table without outer pipes, newest first, across New Year",
    text: `# Systems Reading Group, Winter 2026

Date | Title | Led by
--- | --- | ---
Jan 13 | [Late Clocks](${site}/c) | Eve
Jan 6 | [Queues](${site}/q) | Dan
Dec 16 | [Old Logs](${site}/l) | Cy
Dec 9 | [Leases](${site}/s) | Bo
`,
    sessions: [
      ["2026-12-09", "Leases", `${site}/s`],
      ["2026-12-16", "Old Logs", `${site}/l`],
      ["2027-01-06", "Queues", `${site}/q`],
      ["2027-01-13", "Late Clocks", `${site}/c`],
    ],
  },
  {
    name: "canceled rows and a break",
    text: `# Seminar 2026

| When | What we read |
|:--|:--|
| March 3, 2026 | [One](${site}/1) |
| March 10, 2026 | *Canceled* |
| March 17, 2026 | Spring break |
| March 24, 2026 | [Two](${site}/2) |
`,
    sessions: [
      ["2026-03-03", "One", `${site}/1`],
      ["2026-03-24", "Two", `${site}/2`],
    ],
  },
  {
    name: "reference links, and a sentence above whose time is not used",
    text: `# Storage Group

We meet every Friday, 4-5pm ET, in room 3.

| Date | Reading |
| --- | --- |
| Fri, Jan 8, 2027 | [A Warm Store][warm] |
| Fri, Jan 15, 2027 | [Codes] |

[warm]: ${site}/warm.pdf
[Codes]: ${site}/codes.pdf
`,
    sessions: [
      ["2027-01-08", "A Warm Store", `${site}/warm.pdf`],
      ["2027-01-15", "Codes", `${site}/codes.pdf`],
    ],
  },
  {
    name: "day before month, with slashes",
    text: `# Lesekreis

| Date | Topic | Paper |
|---|---|---|
| 07/01/2027 | Storage | [Cold Disks](${site}/cold) |
| 14/01/2027 | Time | [Slow Ticks](${site}/ticks) |
`,
    sessions: [
      ["2027-01-07", "Cold Disks", `${site}/cold`],
      ["2027-01-14", "Slow Ticks", `${site}/ticks`],
    ],
  },
  {
    name: "two time zones",
    text: `# Across the Sea

| Date | Paper |
|---|---|
| June 16, 2026 5PM PT / 8PM ET | [Far Replicas](${site}/far) |
| June 23, 2026 5PM PT / 8PM ET | [Near Replicas](${site}/near) |
`,
    sessions: [
      ["2026-06-17T00:00:00Z", "Far Replicas", `${site}/far`],
      ["2026-06-24T00:00:00Z", "Near Replicas", `${site}/near`],
    ],
  },
  {
    name: "no year anywhere",
    text: `# Lunch Papers

| Date | Paper |
|---|---|
| Oct 2 | [Soup](${site}/soup) |
| Oct 9 | [Bread](${site}/bread) |
`,
    sessions: [
      [undefined, "Soup", `${site}/soup`],
      [undefined, "Bread", `${site}/bread`],
    ],
  },
  {
    name: "a column for the link, one for the authors, and one that is not recognised",
    text: `# ML Systems 2026

| # | Date | Title | Authors | Link | Slides |
|---|---|---|---|---|---|
| 1 | 2026-04-01 | Small Models | Lee Moor, Ann Poe | [pdf](${site}/small.pdf) | [slides](${site}/s1) |
| 2 | 2026-04-08 | Large Models | Jo Lim | [pdf](${site}/large.pdf) | |
`,
    sessions: [
      ["2026-04-01", "Small Models", `${site}/small.pdf`],
      ["2026-04-08", "Large Models", `${site}/large.pdf`],
    ],
  },
  {
    name: "two seasons, each with its year in its heading",
    text: `# Theory Lunch

## Spring 2026

| Date | Paper |
|---|---|
| Feb 4 | [Lower Bounds](${site}/lb) |

## Fall 2025

| Date | Paper |
|---|---|
| Oct 1 | [Upper Bounds](${site}/ub) |
`,
    sessions: [
      ["2025-10-01", "Upper Bounds", `${site}/ub`],
      ["2026-02-04", "Lower Bounds", `${site}/lb`],
    ],
  },
  {
    name: "time ranges and a UTC offset",
    text: `# Calls

| Date | Time | Paper | Room |
|---|---|---|---|
| 2026-11-05 | 14:00-15:30 UTC+1 | [Calls Within Calls](${site}/calls) | Zoom |
| 2026-11-12 | 14:00-15:30 UTC+1 | TBD | Zoom |
`,
    sessions: [
      ["2026-11-05T13:00:00Z", "Calls Within Calls", `${site}/calls`],
      ["2026-11-12T13:00:00Z", undefined],
    ],
  },
  {
    name: "weeks whose column is the only one with dates, and two papers in a cell",
    text: `# Databases 2026

| Week | Papers |
|---|---|
| 9/7 | [Trees](${site}/trees) and [Hashes](${site}/hashes) |
| 9/14 | [Joins](${site}/joins) |
`,
    sessions: [
      ["2026-09-07", "Trees", `${site}/trees`],
      ["2026-09-14", "Joins", `${site}/joins`],
    ],
  },
  {
    name: "a weekday that implies the year",
    text: `# Night Readers, Winter 2026

| Date | Paper |
|---|---|
| Wednesday, January 6 | [Snow](${site}/snow) |
| Wednesday, January 13 | [Ice](${site}/ice) |
`,
    sessions: [
      ["2027-01-06", "Snow", `${site}/snow`],
      ["2027-01-13", "Ice", `${site}/ice`],
    ],
  },
  {
    name: "links as HTML tags, one of them empty",
    text: `# Fall 2026

|Date|Subject|<a href="Link">Reading</a>|Presented by|
|---|---|---|---|
|9/23/2026|Intro|<a href="">None</a>|Me|
|9/30/2026|Calls|<a href="${site}/calls.pdf">Far Calls</a>, <a class='more' href='${site}/note.pdf' >A Note</a>|Vera|
`,
    sessions: [
      ["2026-09-23", undefined],
      ["2026-09-30", "Far Calls", `${site}/calls.pdf`],
    ],
  },
  {
    name: "two meetings a row",
    text: `# Seminar 2026

| Topic | Date 1 | Paper 1 | Date 2 | Paper 2 |
|---|---|---|---|---|
| Time | Jan 13 | [Late Clocks](${site}/c) | Jan 15 | [Ticks](${site}/t) |
| Logs | Jan 20 | [Old Logs](${site}/l) | | |
`,
    sessions: [
      ["2026-01-13", "Late Clocks", `${site}/c`],
      ["2026-01-15", "Ticks", `${site}/t`],
      ["2026-01-20", "Old Logs", `${site}/l`],
    ],
  },
];
