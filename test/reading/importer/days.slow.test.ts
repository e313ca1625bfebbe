// Dates, times and days off in the forms that groups use.
import { describe, expect, it } from "vitest";
import { table, writtenDown } from "./written-down";

describe("a date", () => {
  it("may have its year directly after a comma", () => {
    expect(writtenDown(table("Date | Topic", "4th July,2020 | Logs", "July 11,2020 | Locks"))).toEqual([
      "2020-07-04 | Logs | ",
      "2020-07-11 | Locks | ",
    ]);
  });

  it("may have its time in brackets", () => {
    expect(writtenDown(table("Date | Topic", "2027-03-18 (10h30-12h30) | Logs", "2027-03-25 (6pm) | Locks"))).toEqual([
      "2027-03-18T10:30 | Logs | ",
      "2027-03-25T18:00 | Locks | ",
    ]);
  });

  it("may abbreviate am and pm to one letter", () => {
    expect(writtenDown(table("Date | Topic", "Jan 5, 2027 2p-3p | Logs"))).toEqual(["2027-01-05T14:00 | Logs | "]);
  });

  it("takes its year from a heading that lacks a space", () => {
    expect(writtenDown(["##Schedule (2015)", "", ...table("Date | Topic", "April 7 | Logs")])).toEqual([
      "2015-04-07 | Logs | ",
    ]);
  });
});

describe("there is no meeting", () => {
  it.each(["Adjourned", "Postponed", "Happy finals week!", "*Long Memorial Day weekend*"])("on %s", (words) => {
    expect(writtenDown(table("Date | Topic", `2027-05-31 | ${words}`))).toEqual(["2027-05-31 off"]);
  });

  it("when an entry gives only a reason", () => {
    const page = ["- date: 2027-04-01", "  reason: Open day", "- date: 2027-04-08", "  speaker: Ada", "  title: Logs"];
    expect(writtenDown(page)).toEqual(["2027-04-08 | Logs | Ada | Logs", "2027-04-01 off"]);
  });
});

it("does not cancel a meeting about postponed writes", () => {
  expect(writtenDown(table("Date | Topic", "2027-05-31 | Postponed Writes"))).toEqual([
    "2027-05-31 | Postponed Writes | ",
  ]);
});
