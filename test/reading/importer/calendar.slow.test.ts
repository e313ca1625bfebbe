// Calendars with recurrences, exceptions and time zones.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { warningsOf } from "./findings";

const windowsZone = `BEGIN:VTIMEZONE
TZID:W. Europe Standard Time
BEGIN:STANDARD
DTSTART:16010101T030000
TZOFFSETFROM:+0200
TZOFFSETTO:+0100
RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10
END:STANDARD
BEGIN:DAYLIGHT
DTSTART:16010101T020000
TZOFFSETFROM:+0100
TZOFFSETTO:+0200
RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3
END:DAYLIGHT
END:VTIMEZONE`;
const at = (day: string, time = "1600"): string => `;TZID=W. Europe Standard Time:2027${day}T${time}00`;
const read = (...events: readonly (readonly string[])[]) => {
  const lines = events.flatMap((event) => ["BEGIN:VEVENT", "UID:1", ...event, "END:VEVENT"]);
  return readGroupPage(["BEGIN:VCALENDAR", windowsZone, ...lines, "END:VCALENDAR"].join("\n"), "club");
};
const series = (...lines: readonly string[]) => [
  "SUMMARY:Club",
  `DTSTART${at("0316")}`,
  `DTEND${at("0316", "1730")}`,
  ...lines,
];

it("expands a series with a changed meeting, a week off and a zone that the file defines", () => {
  const changed = [
    "SUMMARY:The Google File System",
    `RECURRENCE-ID${at("0316")}`,
    `DTSTART${at("0317")}`,
    "DURATION:PT1H",
  ];
  const page = read(series("RRULE:FREQ=WEEKLY;COUNT=3", `EXDATE${at("0323")}`), changed);
  expect(
    page.sessions.map(({ meeting, minutes, title, readings }) => [meeting, minutes, title, readings.length]),
  ).toEqual([
    ["2027-03-17T15:00:00Z", 60, "The Google File System", 1],
    ["2027-03-30T14:00:00Z", 90, "Club", 0],
  ]);
  expect(page.cancelled).toMatchObject([{ meeting: "2027-03-23T15:00:00Z" }]);
});

it("lists the first date of a series that has only additional ones", () => {
  expect(read(series(`RDATE${at("0323")}`)).sessions.map(({ meeting }) => meeting?.slice(5, 10))).toEqual([
    "03-16",
    "03-23",
  ]);
});

it.each([
  ["RRULE:FREQ=WEEKLY", 52, /no end.* 52 /],
  ["RRULE:FREQ=DAILY;COUNT=999999999", 520, /very long.* 520 /],
  ["RRULE:FREQ=WEEKLY;UNTIL=20200101T000000Z", 1, /does not fit its rule/],
  ["RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30", 1, /not supported/],
])("stops expanding %s, and says so", (rule, count, warning) => {
  const page = read(series(rule));
  expect([page.sessions.length, warningsOf(page)]).toEqual([count, [expect.stringMatching(warning)]]);
});

const listed = (...events: readonly (readonly string[])[]): readonly string[] => {
  const { sessions, sources } = read(...events);
  return sessions.map(({ meeting = "undated", title }, nth) =>
    [meeting.replace(/^2027-|:00Z$/g, ""), title, sources[nth]?.warning].filter(Boolean).join(" | "),
  );
};
const twice = series("RRULE:FREQ=WEEKLY;COUNT=2");
const moved = (id: string, ...more: readonly string[]) => [
  "SUMMARY:Logs",
  `RECURRENCE-ID${id}`,
  `DTSTART${at("0324")}`,
  ...more,
];

it.each([":20270323T150000Z", ";TZID=America/New_York:20270323T110000", ";VALUE=DATE:20270323", ":20270323T160000"])(
  "matches the exception with RECURRENCE-ID%s",
  (id) => expect(listed(twice, moved(id))).toEqual(["03-16T15:00 | Club", "03-24T15:00 | Logs"]),
);

it("matches an exception to an all-day series by its day", () => {
  const allDay = ["SUMMARY:Club", "DTSTART;VALUE=DATE:20270316", "RRULE:FREQ=WEEKLY;COUNT=2"];
  expect(listed(allDay, moved(at("0323", "0000")))).toEqual(["03-16 | Club", "03-24T15:00 | Logs"]);
});

it("lists an exception that matches no meeting, with a warning", () => {
  expect(listed(twice, moved(at("0323", "0900"))).slice(1)).toEqual([
    "03-23T15:00 | Club",
    expect.stringMatching(/^03-24T15:00 \| Logs \| .*series does not have/),
  ]);
});

it("moves all later meetings with an exception that has a range", () => {
  expect(listed(series("RRULE:FREQ=WEEKLY;COUNT=3"), moved(`;RANGE=THISANDFUTURE${at("0323")}`)).slice(1)).toEqual([
    "03-24T15:00 | Logs",
    "03-31T14:00 | Logs",
  ]);
});

it("gives each meeting its own exception or else the latest range before it, whatever their order in the file", async () => {
  const days = ["0406", "0413", "0420", "0427", "0504"];
  const weekly = ["SUMMARY:Club", `DTSTART${at("0406")}`, `RRULE:FREQ=WEEKLY;COUNT=${days.length}`];
  const hourOf = (week: number): number => 17 + week;
  const changes = fc.uniqueArray(fc.record({ week: fc.nat(days.length - 1), isRange: fc.boolean() }), {
    selector: ({ week }) => week,
  });
  await fc.assert(
    fc.property(changes, (exceptions) => {
      const events = exceptions.map(({ week, isRange }) => [
        "SUMMARY:Club",
        `RECURRENCE-ID${isRange ? ";RANGE=THISANDFUTURE" : ""}${at(days[week]!)}`,
        `DTSTART${at(days[week]!, `${hourOf(week)}00`)}`,
      ]);
      const localHours = days.map((_, nth) => {
        const applying = exceptions.filter(({ week, isRange }) => week === nth || (isRange && week < nth));
        return Math.max(16, ...applying.map(({ week }) => hourOf(week)));
      });
      const { sessions } = read(weekly, ...events);
      expect(sessions.map(({ meeting = "" }) => new Date(meeting).getUTCHours() + 2)).toEqual(localHours);
    }),
    { numRuns: 40 },
  );
});

it("uses the latest revision of an event, and names the other", () => {
  expect(listed(["SUMMARY:New", `DTSTART${at("0317")}`, "SEQUENCE:2"], series("SEQUENCE:1"))).toEqual([
    expect.stringMatching(/^03-17T15:00 \| New \| .*left out \(line 23\)/),
  ]);
});

it.each([
  ["a date in the rule and in a list", series("RRULE:FREQ=WEEKLY;COUNT=2", `RDATE${at("0323")}`), ["16", "23"]],
  ["a period", series("RDATE;VALUE=PERIOD:20270323T150000Z/PT2H"), ["16", "23"]],
  ["an end without a time", series("RRULE:FREQ=WEEKLY;UNTIL=20270323"), ["16", "23"]],
  ["an excluded day", series("RRULE:FREQ=WEEKLY;COUNT=2", "EXDATE;VALUE=DATE:20270316"), ["23"]],
  [
    "an exclusion after a stray one",
    series("RRULE:FREQ=WEEKLY;COUNT=2", `EXDATE${at("0317")}`, `EXDATE${at("0318")}`, `EXDATE${at("0323")}`),
    ["16"],
  ],
])("reads %s", (_, event, days) => {
  expect(listed(event)).toEqual(days.map((day) => `03-${day}T15:00 | Club`));
});

it("names a malformed event and keeps the others", () => {
  const page = read(["SUMMARY:Broken", "no colon"], ["SUMMARY:Logs", "DTSTART:20270316"]);
  expect(page.sessions).toMatchObject([{ title: "Broken", meeting: undefined }, { meeting: "2027-03-16" }]);
  expect(warningsOf(page)).toEqual([expect.stringContaining("cannot be read")]);
});

it("prefers the file's definition of a zone whose name is an abbreviation", () => {
  const event = "BEGIN:VEVENT\nDTSTART;TZID=CST:20270316T160000\nEND:VEVENT";
  const text = `BEGIN:VCALENDAR\n${windowsZone.replace(/TZID:.*/, "TZID:CST")}\n${event}\nEND:VCALENDAR`;
  expect(readGroupPage(text, "club").sessions[0]?.meeting).toBe("2027-03-16T15:00:00Z");
});

it("says when a zone is unknown", () => {
  const page = read(["SUMMARY:Club", "DTSTART;TZID=Moon Time:20270316T160000"]);
  expect([page.sessions[0]?.meeting, warningsOf(page)]).toEqual(["2027-03-16", [expect.stringContaining("Moon Time")]]);
});
