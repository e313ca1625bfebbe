// Video call links that must not be published, web links that the editor opens, and the links in an exported session.
import { expect, it } from "vitest";
import { exportedLinks } from "#programs/host/library/export-links";
import { renderHtmlExport } from "#reading/export/export-html";
import { formatPlainCitation } from "#reading/model/citation";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import type { Reading } from "#reading/model/session";
import { publicPart } from "#reading/publishing/location";
import { questionLink } from "#programs/wire/question-url";
import { readLink, writeRunLink } from "#programs/wire/link-text";
import { parseWebLink, withAnchor } from "#programs/wire/site-links";
import { known } from "#test/reading/session/known-labs";
import { parse, sessionText } from "#test/reading/session/session-text";
import { summer } from "#test/reading/session/shipped-sessions";

const season = { ...summer.season, body: "", sessions: [] };

it.each([
  ["Room 4.12, second floor", "Room 4.12, second floor"],
  ["https://meet.example/abc", "Online (call link not published)"],
  ["Library or meet.google.com/abc-defg-hij", "Library (call link not published)"],
  ["[Zoom](https://zoom.us/j/1?pwd=x)", "Zoom (call link not published)"],
  ["Zoom 812 3456 7890, code lamp", "Zoom (call link not published)"],
  ["Teams, password lamp", "Teams (call link not published)"],
])("publishes the place “%s” as “%s”", (where, shown) => expect(publicPart(where)).toBe(shown));

const site = "https://club.example/a/b/";
const opened = async (url: string): Promise<unknown> => {
  const link = parseWebLink(url);
  return link && readLink(link.path, link.query);
};

it("the editor opens a website's links", async () => {
  const run = { lab: "raft", step: 2, off: ["ownTerm"], steps: [2] };
  for (const page of ["simulations/raft.html", "guides/classics/raft.html"])
    expect(await opened(await writeRunLink(`${site}${page}#`, run))).toEqual({ kind: "run", run });
  expect(await opened(`${site}simulations/raft`)).toEqual({ kind: "run", run: { lab: "raft" } });
  const page = `${site}sessions/spring%202027/s2.html`;
  for (const at of ["section-plan", ":~:text=any%20two"])
    expect(await opened(withAnchor(page, at))).toEqual({ kind: "session", id: "s2", season: "spring 2027", at });
  expect(await opened(`${page}#s2.log.1`)).toEqual({ kind: "point", id: "s2.log.1", season: "spring 2027" });
  expect(await opened("https://club.example/about.html")).toBeUndefined();
});

it("a question prefills an email", () => {
  const { protocol, pathname, searchParams } = new URL(questionLink("club@example.org", "A & B", "x\ny").url);
  expect([protocol, pathname, searchParams.get("subject")]).toEqual([
    "mailto:",
    "club@example.org",
    "Question on “A & B”",
  ]);
  expect(searchParams.get("body")).toMatch(/^x\r\ny$/);
});

const raft: Reading = { id: "raft", role: "primary", kind: "paper", title: "Raft", authors: [], line: 0 };

it("a citation omits the fields that a reading lacks", () => {
  const readings = [raft, { ...raft, year: 2014 }, { ...raft, authors: ["Ongaro"] }];
  expect(readings.map((reading) => formatPlainCitation(reading))).toEqual(["Raft.", "Raft (2014).", "Ongaro. Raft."]);
});

it.each([
  [{}, "vscode://idsrg.reading-group/session?id=raft&amp;season=classics"],
  [{ site }, `${site}guides/classics/raft.html`],
])("an exported session links to the group's copy of a paper and to its guide", (settings, guide) => {
  const session = { ...parse(sessionText()).session, readings: [{ ...raft, file: "../../my papers/raft.pdf" }] };
  const entry = { season: { ...season, ...settings }, session };
  const target = {
    linkBase: "vscode://idsrg.reading-group",
    path: "/club/out/1.html",
    resolve: () => "/club/my papers/raft.pdf",
  };
  const linksOf = (reading: Reading) => exportedLinks(entry, target, reading);
  const content = { session: session.id, readings: session.readings, pictures: [], notes: [], linksOf };
  const html = renderHtmlExport(publicSeason(entry.season), publicSession(session), known, {
    content,
    css: "",
    locale: "en-US",
  });
  expect(html).toContain('<a href="./../my%20papers/raft.pdf">');
  expect(html).toContain(`<a href="${guide}">Guide to this paper</a>`);
});

it.each([
  ["why ", 200, true],
  ["why ", 500, false],
  ["я", 350, false],
  ["问", 230, false],
])("a link to a question of %j × %i is short enough for Windows", (word, count, fits) => {
  const { url, hasMessage } = questionLink("club@example.org", "Raft", word.repeat(count));
  expect(url.length).toBeLessThanOrEqual(2081);
  expect([hasMessage, new URL(url).searchParams.get("body")]).toEqual([fits, fits ? word.repeat(count) : ""]);
});
