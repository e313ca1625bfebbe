// What an export has of a session's minutes.
import { expect, it } from "vitest";
import { forAudience } from "#reading/minutes/public-minutes";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";

function exported(audience: string, body: string, minutes = ""): string {
  const source = `---\nid: s1\nnumber: 1\ntitle: Time\nreadings: []\n---\n${body}`;
  const settings = `---\nid: a\ntitle: A\naudience: ${audience}\n---\n`;
  const { season } = readSeason(
    settings,
    "a",
    [
      { fileName: "1.md", source },
      { fileName: "members-only/minutes/1.md", source: minutes },
    ],
    known,
  );
  return forAudience(season.sessions[0]!, season, []).body.replace(/\s+/g, " ").trim();
}

it.each([
  ["public", "## Talk (20 minutes) Words"],
  ["internal", "## Talk (20 minutes) Words Zq ## Minutes ### Why? - Zq ## Budget Zq"],
])("an export for a %s audience has the minutes whole or not at all", (audience, expected) => {
  const minutes = "Zq\n\n## Minutes\n\n### Why?\n\n- Zq\n\n## Budget\n\nZq";
  expect(exported(audience, "## Talk (20 minutes)\n\nWords", minutes)).toBe(expected);
});

it.each([
  "Minutes: Ann is leaving",
  "## Minutes\n\n- Zq",
  "### Minutes\n\n- Zq",
  "# Minutes\n\n## Decisions\n\n- Zq",
  "<!-- point: meeting.idea -->\n### Idea\n\n- Zq",
])("a public export stops at %j, and names the line", (text) => {
  expect(() => exported("public", `Words.\n\n${text}`)).toThrow("1.md:9: This looks like minutes");
});
