import { expect, it } from "vitest";
import { meetingTimeLabels } from "#reading/schedule/meeting";

const zoneLabel = (name: string, zone: string, meeting: string): string | undefined =>
  meetingTimeLabels({ zones: [{ name, zone }] }, { meeting }, "en-US")[0]?.replace(/.*[AP]M /, "");

it("labels each meeting with the abbreviation that is in force on its day", () => {
  expect(zoneLabel("CET", "Europe/Paris", "2027-03-16T17:00:00Z")).toBe("CET");
  expect(zoneLabel("CET", "Europe/Paris", "2027-04-06T16:00:00Z")).toBe("CEST");
  expect(zoneLabel("EDT", "America/New_York", "2027-11-10T23:00:00Z")).toBe("EST");
  expect(zoneLabel("BST", "Europe/London", "2027-11-10T18:00:00Z")).toBe("London");
});

it("adjusts an abbreviation in any zone that uses it", () => {
  expect(zoneLabel("CET", "Europe/Zurich", "2027-03-16T17:00:00Z")).toBe("CET");
  expect(zoneLabel("CET", "Europe/Zurich", "2027-04-06T16:00:00Z")).toBe("CEST");
});

it("keeps a label that does not fix the offset, or that means something else in its zone", () => {
  expect(zoneLabel("ET", "America/New_York", "2027-11-10T23:00:00Z")).toBe("ET");
  expect(zoneLabel("Zurich time", "Europe/Zurich", "2027-04-06T16:00:00Z")).toBe("Zurich time");
  expect(zoneLabel("CST", "Asia/Shanghai", "2027-04-06T10:00:00Z")).toBe("CST");
  expect(zoneLabel("IST", "Asia/Jerusalem", "2027-01-06T10:00:00Z")).toBe("IST");
});
