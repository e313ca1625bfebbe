// Schedules as people keep them: days off, asides, corrections in place, day numbers and paths.
import { expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { linesToCheck, warningsOf } from "./findings";

const read = (text: string) => readGroupPage(text, "Club", { today: "2027-01-01", place: "UTC" });
const first = "2027-01-07\tRaft\tMember A";
const withRow = (row: string, header = "Date\tPaper\tPresenter") => read([header, first, row].join("\n"));
const summary = ({ meeting, title, presenter, readings }: ReturnType<typeof read>["sessions"][number]): string =>
  [meeting, title, presenter, ...readings.flatMap(({ link }) => link ?? [])].filter(Boolean).join(" | ");

it.each([
  ["No group meeting: public holiday", "public holiday"],
  ["No paper club (offsite)", "offsite"],
  ["No reading group meeting - retreat", "retreat"],
  ["Half term", "Half term"],
  ["Week off", "Week off"],
  ["Week off (conference)", "Week off (conference)"],
  ["Easter break", "Easter break"],
])("“%s” is a day off", (text, reason) => {
  const page = withRow(`2027-01-21\t${text}\t`);
  expect([page.sessions.length, page.cancelled[0]?.title, warningsOf(page)]).toEqual([1, reason, []]);
});

it.each(["No Silver Bullet", "Skip Graphs", "Logs - A Survey", "Raft (part 2)", "Seq → Seq Learning"])(
  "“%s” is a paper",
  (title) => {
    const page = withRow(`2027-01-21\t${title}\tMember B`);
    expect([page.sessions[1]?.readings[0]?.title, linesToCheck(page)]).toEqual([title, []]);
  },
);

it.each([
  "~~2027-01-14~~ 2027-01-21\tChubby\tMember B",
  "2027-01-14 → 2027-01-21\tChubby\tMember B",
  "14 Jan 2027 (moved to 21 Jan 2027)\tChubby\tMember B",
  "21 Jan 2027 (was 14 Jan)\tChubby\tMember B",
  "2027-01-21\t~~Borg~~ Chubby\tMember B",
  "2027-01-21\tSpanner -> Chubby\tMember B",
  "2027-01-21\tChubby (was: Borg)\tMember B",
  "2027-01-21\tChubby (bring laptops)\tMember B",
  "2027-01-21\tChubby - NOTE: room change\tMember B",
  "2027-01-21\tChubby\t~~Member A~~ Member B",
  "2027-01-21\tChubby\tMember A => Member B",
  "2027-01-21\tChubby\tMember B (instead of Member A)",
])("reads “%s” as it stands today, and keeps and marks what else was written", (row) => {
  const page = withRow(row);
  expect([summary(page.sessions[1]!), linesToCheck(page).map(({ line }) => line)]).toEqual([
    "2027-01-21 | Chubby | Member B",
    [2],
  ]);
  expect(row).toContain(page.sessions[1]!.kept[0]!.replace(/^\w+: /, ""));
});

it("applies corrections in a list", () => {
  const link = (name: string): string => `[${name}](https://example.org/${name}.pdf)`;
  const page = read(
    `# Club 2027\n\n- ~~7 Jan~~ 14 Jan: ${link("Logs")}\n- 21 Jan: ~~${link("Gone")}~~ ${link("Locks")}`,
  );
  expect(page.sessions.map(summary)).toEqual([
    "2027-01-14 | Logs | https://example.org/Logs.pdf",
    "2027-01-21 | Locks | https://example.org/Locks.pdf",
  ]);
});

it("reads a spreadsheet's day numbers and fractions of a day", () => {
  const page = read("Date,Time,Paper\n46394,12:30,Raft\n46408.75,,Dynamo\n46422,,No meeting\n46436,0.5,Spanner");
  expect(page.sessions.map(({ meeting }) => meeting?.slice(0, 16))).toEqual([
    "2027-01-07T12:30",
    "2027-01-21T18:00",
    "2027-02-18T12:00",
  ]);
  expect(page.season.body).toContain("2027-02-04: no meeting");
});

it.each(["Title,Paper\nThe Tail at Scale,pdfs/week1.pdf", "Paper,Title\npdfs/week1.pdf,The Tail at Scale"])(
  "takes the path in %j for the title's file",
  (columns) => {
    const [header, row] = columns.split("\n");
    expect(read(`Date,${header}\n2027-01-07,${row}`).sessions[0]?.readings).toMatchObject([
      { title: "The Tail at Scale", link: "pdfs/week1.pdf" },
    ]);
  },
);

it.each(["code2graph: Programs as Graphs", "video2text: Captions at Scale"])("keeps the link of “%s”", (title) => {
  const page = read(`# Club\n\n- 2027-01-07: [${title}](https://example.org/a.pdf) by B. Two`);
  expect(page.sessions[0]?.readings).toMatchObject([{ title, link: "https://example.org/a.pdf" }]);
  expect(linesToCheck(page)).toEqual([]);
});

it("finds the paper, the slides and the recording among a meeting's materials", () => {
  const [paper, slides, recording] = ["a.pdf", "deck.pdf", "watch"].map((name) => `https://example.org/${name}`);
  for (const lines of [
    `Materials: [Paper](${paper}) · [Video](${recording}) · [Slides](${slides})`,
    `Paper: [Old Logs](${paper})\n\nSlides: [deck](${slides}) · [Recording](${recording})`,
    `Paper: [Old Logs](${paper})\n\nSlides: [our talk](${slides})\n\nVideo: <${recording}>`,
  ]) {
    const page = read(`### Evening 1: Old Logs\nDate: March 3, 2027\n${lines}`);
    expect(page.sessions).toMatchObject([{ slides, recording, readings: [{ title: "Old Logs", link: paper }] }]);
    expect(warningsOf(page)).toEqual([]);
  }
});

it("takes neither homework nor a deadline for a reading", () => {
  const cell =
    "Project plan due Friday<br>[Mender](https://example.org/m.pdf),<br>[Homework 1](https://example.org/hw1) out";
  const [session] = read(`| Date | Reading |\n|---|---|\n| 2027-09-08 | ${cell} |`).sessions;
  expect(session?.readings.map(({ title }) => title)).toEqual(["Mender"]);
  expect(session?.kept.join()).toMatch(/due Friday.*hw1/);
});

it("reads a column called Person, and takes a full stop for no paper", () => {
  const page = read("Date,Person,Paper\n2027-01-07,Ada,Raft\n2027-01-14,Bo,Yes\n2027-01-21,No JC,.\n2027-01-28,Cy,.");
  expect(page.sessions.map(({ presenter, readings }) => [presenter, readings.length])).toEqual([
    ["Ada", 1],
    ["Bo", 1],
    ["Cy", 0],
  ]);
});

it.each([
  ["Holm et al, Old Logs, OSDI’16.", "Old Logs"],
  ["Holm et al, Old Logs, MIT CS TR.", "Old Logs"],
  ["Holm et al, Old Logs, Locks and RAID.", "Old Logs, Locks and RAID"],
])("finds the title in “%s”", (cell, title) => {
  expect(withRow(`2027-01-14\t${cell}\tBo`).sessions[1]?.readings).toMatchObject([{ title }]);
});

it("takes a path in a column of links for the link", () => {
  const page = read("Date,Paper,URL\n2027-01-07,Raft,\n2027-01-14,Old Logs,./talks/logs.txt");
  expect(page.sessions[1]?.readings).toMatchObject([{ title: "Old Logs", link: "./talks/logs.txt" }]);
});
