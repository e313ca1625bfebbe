// Column names, dates and papers in spreadsheets.
import { describe, expect, it } from "vitest";
import { parseMeeting } from "#reading/dates/meeting-text";
import { readGroupPage } from "#reading/importer/read-page";

describe("a spreadsheet", () => {
  const rows = [
    ["Readings on replication", "", "", ""],
    ["", "", "", ""],
    ["When", "Paper", "Link", "Who"],
    ["Jan 8, 2027", "Viewstamped Replication, revisited", "https://example.org/vr.pdf", "Ada"],
    ["Jan 15, 2027", "no meeting", "", ""],
    ["Jan 22, 2027", "Chain replication\nand its cost", "https://example.org/chain.pdf", "Bo"],
  ];
  const saved = (sign: string, end = "\n"): string =>
    rows.map((row) => row.map((cell) => (/[\n,;\t]/.test(cell) ? `"${cell}"` : cell)).join(sign)).join(end) + end;

  it.each([
    ["commas", ","],
    ["semicolons", ";"],
    ["tabs, as it is copied", "\t"],
  ])("delimited by %s yields its sessions without losing a line", (_, sign) => {
    const text = saved(sign, sign === ";" ? "\r\n" : "\n");
    const page = readGroupPage(text, "schedule");
    expect(page.sessions.map(({ title, readings }) => [title, readings[0]?.link])).toEqual([
      ["Viewstamped Replication, revisited", "https://example.org/vr.pdf"],
      ["Chain replication and its cost", "https://example.org/chain.pdf"],
    ]);
    expect(page.sessions.map(({ meeting }) => String(meeting).slice(0, 10))).toEqual(["2027-01-08", "2027-01-22"]);
    expect(page.importReport.map((line) => line.text)).toEqual(text.split(/\r?\n/));
    expect(page.season.group).toBe("Readings on replication");
    expect(page.season.body).toContain("no meeting");
  });

  it("may have several papers in a cell, titles with quotation marks, more links than papers, and notes in rows of their own", () => {
    const [both, whole, ...more] = readGroupPage(
      [
        "Spring 2027,,,,",
        "Week,Date,Paper,Links,Who",
        `1,Jan 8,"Dynamo\nBayou","https://a.example/d\nhttps://a.example/b","Ada\nBo"`,
        `2,Jan 15,"""Harvest, Yield"" and Scalable Systems",https://a.example/h https://a.example/slides,Cy`,
        `"Later: Spanner, Calvin",,,,`,
      ].join("\n"),
      "schedule",
    ).sessions;
    expect(both).toMatchObject({ meeting: "2027-01-08", presenter: "Ada, Bo" });
    expect(both?.readings.map(({ title, link }) => [title, link])).toEqual([
      ["Dynamo", "https://a.example/d"],
      ["Bayou", "https://a.example/b"],
    ]);
    expect(whole).toMatchObject({
      title: `"Harvest, Yield" and Scalable Systems`,
      kept: ["Links: https://a.example/slides"],
    });
    expect(more).toEqual([]);
  });

  it.each([
    ["Date,Title,Link to paper,Title 2,Paper URL 2", "1/8/2027,Dynamo,https://a.example/d,Bayou,https://a.example/b"],
    ["Date,Paper,Paper link", `1/8/2027,"Dynamo\nBayou","https://a.example/d\nhttps://a.example/b"`],
  ])("gives each paper its own link: %s", (header, row) => {
    const readings = readGroupPage(`${header}\n${row}`, "schedule").sessions.flatMap((each) => each.readings);
    expect(readings.map(({ title, link }) => [title, link])).toEqual([
      ["Dynamo", "https://a.example/d"],
      ["Bayou", "https://a.example/b"],
    ]);
  });

  it("groups the papers under a merged date cell, and keeps the backlog separate", () => {
    const papers = (...rows: readonly string[]): readonly (readonly (readonly [string, string?])[])[] =>
      readGroupPage(["Date,Who,Paper,Link", ...rows].join("\n"), "schedule").sessions.map(({ readings }) =>
        readings.map(({ title, link }) => (link === undefined ? [title] : [title, link])),
      );
    const first = ["1/8/2027,Ada,Dynamo,https://a.example/d", ",Bo,Bayou,"];
    const second = ["1/15/2027,Cy,Chubby,https://a.example/c", ",,Borg,"];
    const both = [["Dynamo", "https://a.example/d"], ["Bayou"]];
    expect(papers(...first, ...second)).toEqual([both, [["Chubby", "https://a.example/c"], ["Borg"]]]);
    expect(papers(...first, ...second, ",,Omega,")).toEqual([
      both,
      [["Chubby", "https://a.example/c"]],
      [["Borg"]],
      [["Omega"]],
    ]);
  });

  it("drops the sheet name from its title, and may have bracketed links, dated venues and weeks off", () => {
    const { season, sessions } = readGroupPage(
      [
        "Week,Topic,Paper,Authors,Venue,Year",
        "1,Logs,Raft (https://a.example/raft),,,",
        "2,Break,,,,",
        '3,Order,Zab,"Junqueira, Reed",DSN,2011',
      ].join("\n"),
      "Paper Club - Sheet1",
    );
    expect(season.title).toBe("Paper Club");
    expect(sessions.map(({ title }) => title)).toEqual(["Logs", "Order"]);
    expect(sessions.flatMap(({ readings }) => readings)).toMatchObject([
      { title: "Raft", link: "https://a.example/raft" },
      { title: "Zab", venue: "DSN", year: 2011 },
    ]);
  });

  it.each(["1/8/2027", "08.01.2027", "8-Jan-27", "Fri 1/8/27", "Friday, January 8, 2027", "2027-01-08"])(
    "accepts the date format %s",
    (day) => {
      const { sessions } = readGroupPage(
        `Date,Paper,Assigned to\n"${day}",Dynamo,Ada\n${day.includes(".") ? "15.01.2027" : "1/15/2027"},Bayou,Bo`,
        "schedule",
      );
      expect(sessions[0]).toMatchObject({ meeting: "2027-01-08", presenter: "Ada" });
    },
  );

  it.each([
    [
      "German",
      "Datum;Titel;Autoren;Wer",
      "8.1.;Dynamo;DeCandia;Ada",
      "15. Januar;Ferien;;",
      "Freitag, 5. März;Bayou;Terry;Bo",
    ],
    [
      "French",
      "Jour;Lecture;Auteurs;Présenté par",
      "8 janvier;Dynamo;DeCandia;Ada",
      "15 janv.;Vacances;;",
      "vendredi 5 mars;Bayou;Terry;Bo",
    ],
    [
      "German, with hours",
      "Termin;Aufsatz;Autorin;Moderation",
      "8.1. 16:00;Dynamo;DeCandia;Ada",
      "15.1.27;fällt aus;;",
      "5. 3. 2027;Bayou;Terry;Bo",
    ],
  ])("may be in %s", (_, ...lines) => {
    const { sessions } = readGroupPage(["Logs 2027;;;", ...lines].join("\n"), "schedule");
    expect(sessions).toMatchObject([
      { meeting: "2027-01-08", presenter: "Ada", readings: [{ title: "Dynamo", authors: ["DeCandia"] }] },
      { meeting: "2027-03-05", presenter: "Bo", readings: [{ title: "Bayou", authors: ["Terry"] }] },
    ]);
  });

  it("accepts every month name in English, German and French", () => {
    for (const language of ["en", "de", "fr"])
      for (const month of ["long", "short"] as const)
        for (let nth = 0; nth < 12; nth++) {
          const said = new Intl.DateTimeFormat(language, {
            day: "numeric",
            month,
            year: "numeric",
            timeZone: "UTC",
          }).format(Date.UTC(2027, nth, 9));
          expect(parseMeeting(said, {}).meeting, said).toBe(`2027-${String(nth + 1).padStart(2, "0")}-09`);
        }
  });

  it("keeps a meeting whose note mentions a holiday, and drops a cancelled one", () => {
    const { sessions } = readGroupPage(
      "Date,Paper,Notes\n1/8/2027,Dynamo,Holiday party afterwards\n1/15/2027,Bayou,Cancelled",
      "schedule",
    );
    expect(sessions).toMatchObject([{ title: "Dynamo", kept: ["Notes: Holiday party afterwards"] }]);
  });

  it("keeps titles verbatim, even if they look like Markdown", () => {
    const titles = ["*stars* and _lines_", "`code` here", "a:b?c*d", "-1 or 0?", "R&D <draft>", "1e3"];
    const rows = titles.map((title, at) => `2031-01-0${at + 1},${title},Ada Example`);
    const page = readGroupPage(["Date,Topic,Presenter", ...rows].join("\n"), "titles.csv");
    expect(page.sessions.map(({ title }) => title)).toEqual(titles);
  });

  it("in YAML keeps dates and rooms verbatim, even if they look like numbers", () => {
    const text = "sessions:\n  - date: 13.10\n    paper: Raft\n    room: 0070\n  - date: 20.10\n    paper: Spanner\n";
    const { sessions } = readGroupPage(text, "schedule.yml", { today: "2026-09-01" });
    expect(sessions.map(({ meeting, where }) => [meeting, where])).toEqual([
      ["2026-10-13", "0070"],
      ["2026-10-20", undefined],
    ]);
  });

  it("is not detected in prose with commas", () => {
    expect(readGroupPage("On Monday, we read, and talk.\nThe paper, by Ada, is long.", "page").sessions).toEqual([]);
  });
});
