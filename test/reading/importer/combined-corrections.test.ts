// A line that a stored correction marks as a reading.
import { describe, expect, it } from "vitest";
import { noCorrections } from "#reading/importer/corrections";
import { withLineRole } from "./stored-corrections";
import { link, read, summary } from "./previewed";

const logs = link("Old Logs");
const locks = link("New Locks");

describe("a line that is marked as a reading", () => {
  const marked = withLineRole(noCorrections, "Quiet Clocks", "reading");
  const paragraphs = [`5 January 2027: ${logs}`, "", "Quiet Clocks", "", `12 January 2027: ${locks}`];

  it("fills the dated session above", () => {
    expect(summary(read(paragraphs, marked))).toEqual([
      "2027-01-05 | Old Logs | Quiet Clocks",
      "2027-01-12 | New Locks",
    ]);
  });

  it("remains a session if a stored correction treats it as one", () => {
    const typed = [{ line: "Quiet Clocks", field: "date" as const, read: "", text: "2027-01-07" }];
    expect(summary(read(paragraphs, { ...marked, typed }))).toContain("2027-01-07 | Quiet Clocks");
  });
});
