// Calendar exports are checked with an independent iCalendar parser.
import * as fc from "fast-check";
import ICAL from "ical.js";
import { describe, expect, it } from "vitest";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { calendar, formatIcsLines, foldIcsLine, escapeIcsText } from "#reading/schedule/calendar";
import { toLocalDateTime, instantAtOffset, parseInstant, zoneOffsetMinutes } from "#reading/dates/instant";
import { anyString } from "#test/support/any-string";
import { summer } from "../session/shipped-sessions";

const stamp = Date.parse("2021-06-01T12:00:00Z");
const made =
  calendar(publicSeason(summer.season), summer.season.sessions.map(publicSession), { stamp, locale: "en-US" }) ?? "";

function eventsOf(source: string): readonly ICAL.Event[] {
  return new ICAL.Component(ICAL.parse(source) as unknown[])
    .getAllSubcomponents("vevent")
    .map((component) => new ICAL.Event(component));
}

const bytes = (line: string): number => new TextEncoder().encode(line).length;

describe("season calendar", () => {
  it("parses as six one-hour events at the meeting times", () => {
    const events = eventsOf(made);
    expect(events.map(({ startDate }) => startDate.toJSDate().toISOString())).toEqual([
      "2021-06-17T00:30:00.000Z",
      "2021-06-24T00:30:00.000Z",
      "2021-07-01T00:30:00.000Z",
      "2021-07-08T00:30:00.000Z",
      "2021-07-15T00:30:00.000Z",
      "2021-07-22T00:30:00.000Z",
    ]);
    expect(events.map(({ summary }) => summary)).toEqual(
      summer.season.sessions.slice(0, 6).map(({ number, title }) => `${number}. ${title}`),
    );
    for (const { component, duration } of events) {
      expect(duration.toSeconds()).toBe(3600);
      expect(component.getFirstPropertyValue("transp")).toBe("OPAQUE");
      expect(String(component.getFirstPropertyValue("dtstamp"))).toBe("2021-06-01T12:00:00Z");
    }
    expect(events[4]?.component.getFirstPropertyValue("url")).toBe("https://kelehers.me/papers/get.pl?tag=icdcs018");
  });

  it("marks a meeting without a time as free, and omits a day off", () => {
    const [first, second] = summer.season.sessions;
    if (first === undefined || second === undefined) throw new Error("There are no sessions.");
    const sessions = [
      { ...first, meeting: "2021-06-17" },
      { ...second, title: "Cancelled (winter break)", readings: [] },
    ];
    const text =
      calendar(publicSeason(summer.season), sessions.map(publicSession), { stamp: 0, locale: "en-US" }) ?? "";
    expect(text.split("BEGIN:VEVENT")).toHaveLength(2);
    expect(text).toContain("DTSTART;VALUE=DATE:20210617\r\n");
    expect(text).toContain("TRANSP:TRANSPARENT");
  });

  it("describes each event with the time in the group's zones and the required readings", () => {
    const second = eventsOf(made)[1]?.description ?? "";
    expect(second.replaceAll("\u00a0", " ")).toContain(
      "Wednesday, June 23, 2021 at 8:30 PM EDT\nThursday, June 24, 2021 at 8:30 AM HKT",
    );
    expect(second).toContain("Leslie Lamport (1998). The part-time parliament.");
    expect(eventsOf(made)[3]?.description).not.toContain("Heidi Howard");
  });

  it("keeps UIDs stable across exports, so that a re-import updates events instead of duplicating them", () => {
    const later =
      calendar(publicSeason(summer.season), summer.season.sessions.map(publicSession), {
        stamp: stamp + 86_400_000,
        locale: "de",
      }) ?? "";
    const ids = (source: string): readonly string[] => eventsOf(source).map(({ uid }) => uid);
    expect(new Set(ids(made)).size).toBe(6);
    expect(ids(later)).toEqual(ids(made));
  });

  it("takes the duration, location and URL from the session, or else from the season", () => {
    const season = { ...summer.season, minutes: 90, where: "Room 3, or https://meet.example/club" };
    const sessions = season.sessions.map((each) =>
      each.number === 2 ? { ...each, minutes: 45, where: "The library", presenter: "Ada" } : each,
    );
    const [first, second] = eventsOf(
      calendar(publicSeason(season), sessions.map(publicSession), { stamp, locale: "en" }) ?? "",
    );
    expect([first, second].map((each) => [each?.endDate.toJSDate().toISOString(), each?.location])).toEqual([
      ["2021-06-17T02:00:00.000Z", "Room 3, or https://meet.example/club"],
      ["2021-06-24T01:15:00.000Z", "The library"],
    ]);
    expect(first?.component.getFirstPropertyValue("url")).toBe("https://meet.example/club");
    expect(second?.description).toContain("Presented by Ada");
  });

  it("exports a meeting without a time as an all-day event", () => {
    const [first] = summer.season.sessions;
    const [event] = eventsOf(
      calendar(publicSeason(summer.season), [publicSession({ ...first!, meeting: "2027-01-06" })], {
        stamp,
        locale: "en",
      }) ?? "",
    );
    expect([event?.startDate.isDate, event?.startDate.toString(), event?.endDate.toString()]).toEqual([
      true,
      "2027-01-06",
      "2027-01-07",
    ]);
  });

  it.each([
    ["Zoom: https://zoom.us/j/123456789, passcode 42", "https://zoom.us/j/123456789"],
    ["Read https://en.example/wiki/Raft_(algorithm).", "https://en.example/wiki/Raft_(algorithm)"],
    ["Room 3 (or https://meet.example/club?a=1&b=2)", "https://meet.example/club?a=1&b=2"],
  ])("extracts the URL from “%s”", (where, address) => {
    const [event] = eventsOf(
      calendar(publicSeason({ ...summer.season, where }), summer.season.sessions.map(publicSession), {
        stamp,
        locale: "en",
      }) ?? "",
    );
    expect(event?.component.getFirstPropertyValue("url")).toBe(address);
  });

  it("keeps the legacy UIDs for a season without a `uid`", () => {
    expect(eventsOf(made)[0]?.uid).toBe("summer-2021.s1@reading-group");
  });

  it("includes the season's `uid` in event UIDs, and raises the sequence number on later exports", () => {
    const uids = (season: typeof summer.season): readonly string[] =>
      eventsOf(calendar(publicSeason(season), season.sessions.map(publicSession), { stamp, locale: "en" }) ?? "").map(
        ({ uid }) => uid,
      );
    expect(uids({ ...summer.season, uid: "summer-2021-x" })[0]).toBe("s1.summer-2021-x@reading-group");
    const sequence = (at: number): number =>
      eventsOf(
        calendar(publicSeason(summer.season), summer.season.sessions.map(publicSession), { stamp: at, locale: "en" }) ??
          "",
      )[0]?.sequence ?? 0;
    expect(sequence(stamp + 60_000)).toBeGreaterThan(sequence(stamp));
  });

  it("revises only the events that were moved or cancelled, even within a minute", () => {
    const changes = [{ meeting: "2021-06-18T00:30:00Z" }, { cancelled: true }] as const;
    const sessions = summer.season.sessions.slice(0, 3).map((each, at) => ({ ...each, ...changes[at] }));
    const options = { stamp, locale: "en-US", previous: made.replaceAll("\r", "") };
    const revised = calendar(publicSeason(summer.season), sessions.map(publicSession), options) ?? "";
    expect(
      eventsOf(revised).map(({ uid, sequence, component }) => [
        uid,
        sequence - stamp / 60_000,
        component.getFirstPropertyValue("status"),
      ]),
    ).toEqual([
      ["summer-2021.s1@reading-group", 1, "CONFIRMED"],
      ["summer-2021.s2@reading-group", 1, "CANCELLED"],
      ["summer-2021.s3@reading-group", 0, "CONFIRMED"],
    ]);
    expect(
      calendar(publicSeason(summer.season), sessions.map(publicSession), {
        ...options,
        stamp: stamp + 86_400_000,
        previous: revised,
      }),
    ).toBe(revised);
  });

  it("ends every line with CRLF and limits it to 75 octets", () => {
    expect(made.replaceAll("\r\n", "")).not.toMatch(/[\r\n]/);
    expect(made.endsWith("END:VCALENDAR\r\n")).toBe(true);
    for (const line of made.split("\r\n")) expect(bytes(line)).toBeLessThanOrEqual(75);
  });

  it("exports a single session, or nothing if the session has no date", () => {
    const [first] = summer.season.sessions;
    if (!first) throw new Error("There is no first session.");
    expect(
      eventsOf(calendar(publicSeason(summer.season), [first].map(publicSession), { stamp, locale: "en" }) ?? ""),
    ).toHaveLength(1);
    const { meeting: _, ...undated } = first;
    expect(
      calendar(publicSeason(summer.season), [undated].map(publicSession), { stamp, locale: "en" }),
    ).toBeUndefined();
  });
});

const anyText = fc.oneof(
  anyString(),
  fc
    .array(fc.constantFrom(";", ",", "\\", "\n", "\r\n", "é", "漢", "🦜", "long word ", ":", '"'), { maxLength: 120 })
    .map((parts) => parts.join("")),
);

describe("iCalendar text encoding", () => {
  it("round-trips arbitrary text through an independent parser", async () => {
    await fc.assert(
      fc.property(anyText, (value) => {
        const source = formatIcsLines([
          ["BEGIN", "VCALENDAR"],
          ["BEGIN", "VEVENT"],
          ["SUMMARY", escapeIcsText(value)],
          ["END", "VEVENT"],
          ["END", "VCALENDAR"],
        ]);
        // oxlint-disable-next-line no-control-regex
        const kept = value.replace(/\r\n?/g, "\n").replace(/[\u0000-\u0008\u000b-\u001f\u007f]/g, "");
        expect(eventsOf(source)[0]?.summary ?? "").toBe(kept);
      }),
      { numRuns: 500 },
    );
  });

  it("folds lines to 75 octets, and unfolds to the original", async () => {
    await fc.assert(
      fc.property(
        anyText.map((value) => value.replace(/[\r\n]/g, "")),
        (line) => {
          const folded = foldIcsLine(line);
          expect(folded.replaceAll("\r\n ", "")).toBe(line);
          for (const part of folded.split("\r\n")) expect(bytes(part)).toBeLessThanOrEqual(75);
        },
      ),
      { numRuns: 500 },
    );
  });
});

describe("time zone arithmetic", () => {
  it("computes the same wall-clock time as Date, and converts it back to the instant", async () => {
    await fc.assert(
      fc.property(
        fc.date({ min: new Date("1800-01-01T00:00:00Z"), max: new Date("2200-01-01T00:00:00Z"), noInvalidDate: true }),
        fc.integer({ min: -840, max: 840 }),
        (date, ahead) => {
          const at = Math.floor(date.getTime() / 1000) * 1000;
          const shifted = new Date(at + ahead * 60_000);
          const face = toLocalDateTime(at, ahead);
          expect([face.year, face.month, face.day, face.hour, face.minute, face.second, face.weekday]).toEqual([
            shifted.getUTCFullYear(),
            shifted.getUTCMonth() + 1,
            shifted.getUTCDate(),
            shifted.getUTCHours(),
            shifted.getUTCMinutes(),
            shifted.getUTCSeconds(),
            shifted.getUTCDay(),
          ]);
          expect(instantAtOffset(face, ahead)).toBe(at);
        },
      ),
      { numRuns: 1000 },
    );
  });

  it("returns a zone's UTC offset in summer and winter", () => {
    const at = (text: string): number => parseInstant(text) ?? 0;
    expect(zoneOffsetMinutes(at("2021-06-24T00:30:00Z"), "America/New_York")).toBe(-240);
    expect(zoneOffsetMinutes(at("2021-12-24T00:30:00Z"), "America/New_York")).toBe(-300);
    expect(zoneOffsetMinutes(at("2021-06-24T00:30:00Z"), "Asia/Hong_Kong")).toBe(480);
    expect(zoneOffsetMinutes(at("2021-06-24T00:30:00Z"), "Asia/Kolkata")).toBe(330);
  });
});
