// What a website omits of a season whose private text has moved, and how the organiser is told.
import { describe, expect, it } from "vitest";
import { correctionsFileName } from "#reading/importer/session-files";
import type { Audience } from "#reading/model/session";
import type { RedactedFolder } from "#programs/site/check/private-text";
import { clubFolder, type Files, season, session } from "./club-folder";
import { publishableAfterMove } from "./publishable";

const redact = async (files: Files, audience: Audience = "internal"): Promise<RedactedFolder> =>
  (await publishableAfterMove(clubFolder(files), audience)).redacted;

const minuted = (number: number): string => session(number, "## Minutes\n\nWe met.");
const haveMinutes = ({ season: { sessions } }: RedactedFolder): readonly boolean[] =>
  sessions.map(({ body }) => body.includes("We met."));

it.each<[Audience, Audience, boolean]>([
  ["internal", "public", false],
  ["public", "internal", true],
])("a season whose audience is %s, on a site whose audience is %s, has minutes: %s", async (own, chosen, expected) => {
  const redacted = await redact({ "season.md": season(`audience: ${own}`), "1-a.md": minuted(1) }, chosen);
  expect([redacted.season.audience, ...haveMinutes(redacted)]).toEqual([chosen, expected]);
});

it("an internal site lacks only the minutes of a meeting that has not begun", async () => {
  const redacted = await redact({ "1-a.md": minuted(1), "2-b.md": minuted(2).replace("2020", "2099") }, "internal");
  expect(haveMinutes(redacted)).toEqual([true, false]);
  expect(redacted.withheld).toEqual(["The minutes of session 2, because the meeting has not begun"]);
});

it("a page is withheld whole if its name or its front matter marks it as private, or if it holds minutes", async () => {
  const files = {
    "Budget #private.md": "Rent.",
    "plans.md": "---\nprivate: true\n---\nRent.",
    "minutes.md": "Rent.",
    "rules.md": "Be kind.",
    "1-a.md": session(1, "[Last week](minutes.md) <!-- public -->"),
  };
  expect((await redact(files, "public")).pages).toEqual({ "rules.md": "Be kind." });
});

describe("of an imported schedule", () => {
  const dayOff = "25 March: no meeting, Ann is ill";
  const sheet = "| Date | Paper | Notes |\n|---|---|---|\n| 2020-03-01 | Tides | Bo is slow |";
  const imported = { "group-page.md": `Bring a mug.\n\n${dayOff}\n\n${sheet}\n` };
  const kept = (...lines: string[]): string => ["```page", ...lines, "```"].join("\n");

  it("the prose is published, and a day off without its reason", async () => {
    const redacted = await redact({ ...imported, "season.md": season("", kept("Bring a mug.", dayOff, "Ask Cy.")) });
    expect(redacted.about.trim()).toBe(kept("Bring a mug."));
    expect(redacted.season.body.trim()).toBe(`${kept("Bring a mug.")}\n\n25 March: No meeting`);
    expect(redacted.withheld).toEqual([
      "The reasons for days off and cancellations",
      "1 unplaced line of the imported schedule",
    ]);
  });

  it("no day off is published if a tag covers all of the season's text", async () => {
    const text = `${kept(dayOff)}\n\n## Us\n\nSECRET.\n\n---\n#private\n`;
    expect((await redact({ ...imported, "season.md": season("", text) })).season.body.trim()).toBe("");
  });

  it("a column that the organiser has chosen is published, and is not listed as withheld", async () => {
    const redacted = await redact({
      ...imported,
      [correctionsFileName]: JSON.stringify({ publicColumns: ["Notes"] }),
      "1-a.md": session(1, kept("Notes: Bo is slow")),
    });
    expect(JSON.stringify(redacted.season)).toContain("Bo is slow");
    expect(redacted.withheld).toEqual([]);
  });

  it("an extra column is withheld, and named", async () => {
    const redacted = await redact({ ...imported, "1-a.md": session(1, kept("Notes: Bo is slow")) });
    expect(JSON.stringify(redacted.season)).not.toContain("slow");
    expect(redacted.withheld).toEqual([
      "Extra columns: “Notes”. To publish one, choose “Note on the website” for it when you import the schedule.",
    ]);
  });
});

it.each<[Files, string]>([
  [{ "1-a.md": session(1, "Words. %% Rent %%") }, "The text in members-only/1-a.md"],
  [{ "rules.md": "---\nprivate: true\n---\nRent.\n\n#private/end\n" }, "All of rules.md, which is marked as private"],
  [{ "rules.md": "---\ntitle: A\n---\nRent.\n\n---\n#private\n" }, "The text in members-only/rules.md"],
  [{ "season.md": season("", "Rent.\n\n---\n#private\n") }, "The text in members-only/season.md"],
])("the review of %j lists as withheld: %s", async (files, line) => {
  expect((await redact(files)).withheld).toEqual([line]);
});

it("a public site lacks the minutes in the season's own text", async () => {
  const { about } = await redact({ "season.md": season("", "We row.\n\n## Minutes\n\nWe met.") }, "public");
  expect(about.trim()).toBe("We row.");
});

it.each(["season.md", "rules.md"])("a link does not reveal a private heading of %s", async (name) => {
  const text = "We row.\n\n## Rent arrears #private\n\nDue.\n";
  const redacted = await redact({
    [name]: name === "season.md" ? season("", text) : text,
    "1-a.md": session(1, `Boats.\n\nSee [Rent arrears](${name}#rent-arrears).`),
  });
  expect(redacted.season.sessions[0]?.body).toContain("Boats.");
  expect(JSON.stringify(redacted.season)).not.toContain("arrears");
});
