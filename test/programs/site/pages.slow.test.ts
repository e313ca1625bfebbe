// What the schedule, a session's page and the built-in guides show on a group's website.
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { DomUtils, parseDocument } from "htmlparser2";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readSeason } from "#reading/typesetting";
import { brandColours, contrast } from "#programs/site/brand";
import { withoutMeetings } from "#programs/site/check/public-season";
import { prepareSite } from "#programs/site/publishing";
import { createLabRegistry } from "#programs/site/read/read-labs";
import { projectRoot } from "#test/editor/paths";
import { siteProject } from "#test/support/site-project";
import { parse } from "#test/reading/session/session-text";
import { listedTopics } from "#reading/library-topics";
import { moveAsOrganiser } from "./publishable";

interface Sources {
  /** Each session's extra front matter and its body. */
  readonly sessions: readonly (readonly [fields: string, body?: string])[];
  readonly seasonFields?: string;
  readonly seasonBody?: string;
  /** The shipped season to publish as guides. */
  readonly guides?: string;
}

const roots: string[] = [];
afterAll(() => roots.forEach((root) => rmSync(root, { recursive: true })));

/** Publishes a season, and returns a function that reads the site's files. */
async function publish({
  sessions,
  seasonFields = "",
  seasonBody = "",
  guides,
}: Sources): Promise<(path: string) => string> {
  const { root, out, write } = siteProject();
  roots.push(root);
  const installation = join(root, "installation");
  mkdirSync(installation);
  symlinkSync(join(projectRoot, "dist"), join(installation, "dist"), "junction");
  if (guides)
    cpSync(join(projectRoot, "sessions", guides), join(installation, "sessions", guides), { recursive: true });
  write("club/season.md", `---\nid: club\ntitle: Club\naudience: internal\n${seasonFields}---\n${seasonBody}`);
  for (const [index, [fields, body = ""]] of sessions.entries())
    write(`club/${index + 1}.md`, `---\nid: s${index + 1}\nnumber: ${index + 1}\nwhen: Soon\n${fields}\n---\n${body}`);
  await moveAsOrganiser(join(root, "club"));
  await (await prepareSite({ folders: [join(root, "club")], out, installation })).write();
  return (path) => readFileSync(join(out, path), "utf8");
}

const reading = (
  id: string,
  title: string,
  role = "primary",
  link = `, link: "https://papers.example/${id}"`,
): string => `\n  - { id: ${id}, role: ${role}, kind: paper, title: "${title}", authors: []${link} }`;
const topic = "title: Topic\nreadings: []";

let library: ReturnType<typeof publish> | undefined;
const publishLibrary = () =>
  (library ??= publish({ sessions: [[topic]], guides: "summer-2021", seasonFields: "library: all\n" }));

type Element = ReturnType<typeof DomUtils.findAll>[number];

const hasClass = ({ attribs }: Element, name: string): boolean => attribs["class"]?.split(" ").includes(name) ?? false;

/** Finds elements by a tag's name, or by ".class". */
const select = (within: string | Element, selector: string): Element[] =>
  DomUtils.findAll(
    (element) => (selector.startsWith(".") ? hasClass(element, selector.slice(1)) : element.name === selector),
    (typeof within === "string" ? parseDocument(within) : within).children,
  );
const texts = (html: string, selector: string): string[] => select(html, selector).map(DomUtils.textContent);
const anchorsIn = (within: string | Element) =>
  select(within, "a").map((link) => ({ text: DomUtils.textContent(link), href: link.attribs["href"] }));
const previewOf = (html: string, name: string): string | undefined =>
  select(html, "meta").find(({ attribs }) => attribs["property"] === `og:${name}`)?.attribs["content"];

const rowsOf = (index: string): Element[] => select(select(index, ".site-schedule")[0]!, "li");
const linksOf = (row: Element): Record<string, string | undefined> =>
  Object.fromEntries(
    select(row, "a").flatMap(({ attribs }) =>
      attribs["class"]?.startsWith("to-") ? [[attribs["class"].slice(3), attribs["href"]]] : [],
    ),
  );
const wordsOf = (row: Element): string =>
  DomUtils.filter(({ type }) => type === "text", row)
    .map(DomUtils.textContent)
    .join(" ")
    .replaceAll(/[ \n]+/g, " ")
    .trim();

describe("in a season with a past meeting, a choice of papers and an open slot", () => {
  let read: (path: string) => string;
  beforeAll(async () => {
    read = await publish({
      guides: "summer-2021",
      seasonFields: "ask: club@example.org\nsite: https://club.example\n",
      sessions: [
        [
          `title: Paxos\nslides: https://slides.example/1\nrecording: https://video.example/1\nreadings:${reading("a", "The Part-Time Parliament", "primary", "")}`,
          "## Plan\n\nRead.\n\n## Minutes\n\n- We agreed.\n\n## Afterwards\n\nPizza.\n",
        ],
        [`title: Storage\nreadings:${reading("b", "Disks <b>")}${reading("c", "Drums", "related")}`, "## Minutes\n"],
        [`title: Time\nreadings:${reading("d", "Spanner", "choose-one")}${reading("e", "Days", "choose-one")}`],
        ["title: Open slot\nopenSlot: true\nreadings: []"],
      ],
    });
  });
  const row = (at: number): Element => rowsOf(read("index.html"))[at]!;

  it("a row links to the paper, guide, simulation, slides, recording and minutes, as far as they exist", () => {
    expect(linksOf(row(0))).toEqual({
      paper: expect.stringMatching(/^https:.*lamport-paxos\.pdf$/),
      guide: "guides/summer-2021/s2.html",
      simulation: "simulations/paxos.html",
      slides: "https://slides.example/1",
      recording: "https://video.example/1",
      minutes: "sessions/club/s1.html#section-minutes",
    });
    expect(linksOf(row(1))).toEqual({ paper: "https://papers.example/b" });
  });

  it("a row names its readings", () => {
    expect(wordsOf(row(1))).toBe("Storage Disks <b> Related: Drums Paper");
    expect(wordsOf(row(2))).toBe("Time “Spanner” or “Days” Papers Guide Simulation");
  });

  it("the open slot invites a leader", () => {
    expect(anchorsIn(row(3)).find(({ text }) => text.startsWith("Offer to lead"))?.href).toMatch(
      /^mailto:club@example\.org/,
    );
  });

  it("a page starts with its minutes after the meeting, and with its readings before", () => {
    const headings = (id: string): string => texts(read(`sessions/club/${id}.html`), "h2").join("; ");
    expect(headings("s1")).toMatch(/^Minutes; Plan; Afterwards; .*; Missed it\?$/);
    expect(headings("s3")).toMatch(/^Read one of these; See it run; Agenda; .*; More about time$/);
  });

  it("an empty agenda borrows the guide's questions and its show of hands", () => {
    const page = read("sessions/club/s3.html");
    expect(page.match(/From the guide/g)).toHaveLength(5);
    expect(anchorsIn(page).filter(({ text }) => text.startsWith("Would this work? A show of hands"))).toMatchObject([
      { href: "#/meeting" },
    ]);
  });

  it("a guide leads back to the session that reads its paper", () => {
    expect(read("guides/summer-2021/s4.html")).toContain('data-session="https://club.example/sessions/club/s3.html"');
  });

  it("the minutes can be searched", () => {
    expect(read("search.json")).toContain("We agreed.");
  });

  it("a link's preview has the page's address and its simulation's picture", () => {
    const page = read("sessions/club/s1.html");
    expect(previewOf(page, "url")).toBe("https://club.example/sessions/club/s1.html");
    const picture = previewOf(page, "image")!;
    expect(picture).toMatch(/^https:\/\/club\.example\/.*paxos\.png$/);
    expect(read(new URL(picture).pathname)).toMatch(/^.PNG/);
  });
});

it("the schedule shows the season's days off between the meetings around them", async () => {
  const read = await publish({
    sessions: ["03-16", "03-30", "04-06", "04-27"].map((day) => [`${topic}\nmeeting: 2027-${day}`]),
    seasonBody: "- 2027-03-23: No meeting (spring & break)\n- 12–23 April: holidays\n- 2026-03-23: No meeting\n",
  });
  expect(rowsOf(read("index.html")).map(wordsOf)).toEqual([
    "Mar 16 Topic",
    "Mar 23 No meeting (spring & break)",
    "Mar 30 Topic",
    "Apr 6 Topic",
    "12–23 April: holidays",
    "Apr 27 Topic",
  ]);
});

it("the schedule stays true after a cancellation, weeks off, trial minutes and the change to summer time", async () => {
  const read = await publish({
    seasonFields:
      "zones: [{ name: GMT, zone: Europe/London }]\ndaysOff: [2099-02-24, 2099-03-03, 2099-03-17, 2099-04-14]\n",
    sessions: [
      ["title: Dropped\nreadings: []\nmeeting: 2099-03-03T18:00Z\ncancelled: true"],
      ["title: Tried\nshort: Raft\nreadings: []\nmeeting: 2099-03-10T18:00Z", "## Minutes\n\nA trial.\n"],
      [`${topic}\nmeeting: 2099-04-07T18:00+01:00`],
    ],
  });
  expect(rowsOf(read("index.html")).map((row) => wordsOf(row).replaceAll("\u00a0", " "))).toEqual([
    "Feb 24 No meeting",
    "Mar 3 Cancelled: Dropped",
    "Mar 10 Tried Raft · Tuesday 6:00 PM GMT",
    "Mar 17 No meeting",
    "Apr 7 Topic Tuesday 6:00 PM London",
    "Apr 14 No meeting",
  ]);
  const kickers = select(read("index.html"), "p").filter((each) => DomUtils.textContent(each) === "Next meeting");
  expect(kickers.map(({ next }) => DomUtils.textContent(next!))).toEqual(["Tried", "Topic"]);
  const says = (id: string) => read(`sessions/club/${id}.html`).match(/is cancelled|Met on|Add to calendar|id="ask"/g);
  expect([says("s1"), says("s2")]).toEqual([["is cancelled"], ["Add to calendar", 'id="ask"']]);
  expect(
    read("sessions/club/calendar.ics")
      .match(/(?<=DTSTART:|STATUS:)\w+/g)
      ?.join(" "),
  ).toBe("20990303T180000Z CANCELLED 20990310T180000Z CONFIRMED 20990407T170000Z CONFIRMED");
  expect(read("sessions/.gitattributes")).toBe("*.ics -text\n");
});

it("the schedule states the usual place and duration once, and exceptions in their rows", async () => {
  const read = await publish({
    sessions: ["Attic", "Cellar", "Attic"].map((room) => [`${topic}\nwhere: ${room}\nminutes: 90\npresenter: Ada`]),
  });
  expect(read("index.html")).toContain("Usually: Soon · Attic · 90 minutes");
  expect(rowsOf(read("index.html")).map(wordsOf)).toEqual([
    "Topic led by Ada",
    "Topic led by Ada · Cellar",
    "Topic led by Ada",
  ]);
});

it("a guide keeps nothing of its meeting", () => {
  const fields = "meeting: 2021-06-16\npresenter: SECRET\nslides: SECRET.pdf\nrecording: https://SECRET.example\n";
  const { session } = parse(
    `---\nid: s1\nnumber: 1\n${topic}\n${fields}---\n## Minutes\n\n### SECRET\n\n## Idea\n\nKept.\n`,
  );
  const { season } = readSeason(undefined, "club", [], createLabRegistry([]));
  const [guide] = withoutMeetings({ ...season, sessions: [session] }).sessions;
  expect(JSON.stringify(guide)).not.toMatch(/SECRET|2021|Minutes/);
  expect(guide?.body).toContain("Kept.");
});

it("the library and the gallery have the editor's topics", async () => {
  const read = await publishLibrary();
  const titles = listedTopics.map(({ title }) => title);
  expect(texts(read("simulations.html"), "h2")).toEqual([...titles, "Building blocks"]);
  // No session of Summer 2021 is listed under Replication, and its closing article has no topic.
  expect(texts(read("guides.html"), "h2")).toEqual([
    ...titles.filter((title) => title !== "Replication"),
    "More guides",
  ]);
});

it("any accent is legible on the pages and cards of both themes", () => {
  const levels = ["00", "33", "66", "99", "cc", "ff"];
  for (const accent of levels.flatMap((r) => levels.flatMap((g) => levels.map((b) => `#${r}${g}${b}`)))) {
    const { light, dark, deep } = brandColours(accent);
    expect(
      Math.min(contrast(light, "#e6e6e6"), contrast(dark, "#3a3a3a"), contrast(deep, "#e8e8e8")),
      accent,
    ).toBeGreaterThan(4.5);
  }
});

it("a shipped session appears as a guide, without its meeting or number", async () => {
  const read = await publishLibrary();
  const guide = read("guides/summer-2021/s4.html");
  expect([...texts(guide, ".kicker"), ...texts(guide, ".when")]).toEqual(["Guide"]);
  // This site publishes only one season of guides, so the advice cannot link to the others.
  expect(guide).toMatch(/Contents[^]*Read next.*<span>Distributed Snapshots<\/span>/);
  expect(read("search.json")).not.toContain('"season":"Summer 2021"');
  expect(read("sessions/club/s1.html")).toMatch(/href="\.\.\/\.\.\/guides\.html">Guides<[^]*Session 1/);
  expect(read("guides.html")).toContain('href="guides/summer-2021/s4.html"');
});

it("a site without guides has no link to them", async () => {
  expect((await publish({ sessions: [[topic]] }))("index.html")).not.toContain("guides.html");
});

it("omits an empty discussion, and the empty sections of the season's text", async () => {
  const read = await publish({
    sessions: [
      [topic, "\n## Discussion\n"],
      [topic, "## Plan\n\nRead.\n\n## Discussion\n\n## Afterwards\n\nPizza.\n"],
      [topic, "## Discussion\n\nBring questions.\n"],
    ],
    seasonBody: "## Papers\n\n\n## Contact\n\n```sh\n## first\n## second\n```\n",
  });
  const hasDiscussion = (id: string): boolean => read(`sessions/club/${id}.html`).includes("Discussion");
  expect(["s1", "s2", "s3"].map(hasDiscussion)).toEqual([false, false, true]);
  expect(read("index.html")).not.toContain("Papers");
  expect(read("index.html")).toMatch(/Contact[^]*## first\n## second/);
});

it.each([
  ["publish: [call-links]\n", ["Join the call"]],
  ["", []],
])("with %j, a session's page has the buttons %j, and names a move", async (fields, buttons) => {
  const read = await publish({
    seasonFields: `where: Room 4\ncall: https://meet.example/abc\n${fields}`,
    sessions: [[`${topic}\nmeeting: 2099-03-06\nmovedFrom: 2099-03-05`]],
  });
  const page = read("sessions/club/s1.html");
  expect(
    anchorsIn(page)
      .filter(({ href }) => href === "https://meet.example/abc")
      .map(({ text }) => text),
  ).toEqual(buttons);
  expect(read("index.html")).toContain("Moved from Thursday, March 5");
});

it("draws a built-in guide's first picture before any script has run", async () => {
  const read = await publishLibrary();
  for (const path of ["guides/summer-2021/s1.html", "guides/summer-2021/s3.html"])
    expect(/scene-cover.*?class="stage-caption"/s.exec(read(path))?.[0], path).toContain("<svg");
});
