// Which of a season's papers, notes and pages a website takes, and what a guide keeps of its meeting.
import { basename } from "node:path";
import { describe, expect, it } from "vitest";
import { movedTextBetween } from "#reading/season/moved-text";
import { addNotes } from "#reading/notes/notes";
import { redactSeason, unredacted } from "#programs/site/check/private-text";
import {
  asGuides,
  publishableGuide,
  publishableSeason,
  type ReadingCopy,
  withoutMeetings,
} from "#programs/site/check/public-season";
import { folderName, readSeasonFolder } from "#programs/site/read/read-season-folder";
import { parse } from "#test/reading/session/session-text";
import { clubFolder, type Files, readClub, reading, registry, season, session } from "./club-folder";
import { folderWith, moveLosingNothing, paperRules } from "./publishable";
import { pdfSaying } from "#test/support/small-pdf";

const now = Date.UTC(2027, 0);
const notesPath = "../../notes/club/1-a.bo";
const link = "https://uni.zoom.us/j/123456789";

/** Each of `copies` changes a copy of the second session's reading "gulls". */
async function publish(settings: string, files: Files, copies: readonly Partial<ReadingCopy>[] = []) {
  const folder = clubFolder({ "season.md": season(settings), ...files });
  await moveLosingNothing(folder, now);
  const source = await readSeasonFolder(folder, registry);
  const copy: ReadingCopy = {
    folder: source.folder,
    session: "s2",
    reading: "gulls",
    name: "Gulls.pdf",
    bytes: Buffer.from(pdfSaying("Gulls")),
    kind: "article",
    isMembersOnly: false,
  };
  const chosen = copies.map((fields) => ({ ...copy, ...fields }));
  return publishableSeason(
    redactSeason(source, source.season.audience ?? "public", registry, now),
    registry,
    [],
    paperRules,
    [],
    chosen,
  );
}

describe("the organiser's copy of a reading", () => {
  const readings = reading("tides") + reading("gulls");
  const files = { "1-a.md": session(1, "Words.", readings), "2-b.md": session(2, "Words.", readings) };

  it("is published with that reading alone, which takes the copy's kind", async () => {
    const site = await publish("audience: public\npublish: [pdfs]", files, [{}]);
    const { sessions, pdfs } = site.content;
    const [[path = "", bytes] = []] = site.copies();
    expect([basename(path), String(bytes)]).toEqual(["Gulls.pdf", expect.stringContaining("(Gulls)")]);
    expect(sessions.flatMap((each) => each.readings).map((each) => [each.kind, pdfs.get(each)])).toEqual([
      ["paper", undefined],
      ["paper", undefined],
      ["paper", undefined],
      ["article", path],
    ]);
  });

  it("is not listed as withheld, and does not replace another copy of the same name", async () => {
    const copies = [{}, { session: "s1", bytes: Buffer.from(pdfSaying("Terns")) }];
    const site = await publish("publish: [pdfs]", files, copies);
    expect(site.copies().map(([, bytes]) => /Gulls|Terns/.exec(String(bytes))?.[0])).toEqual(["Gulls", "Terns"]);
    expect(site.disclosure().withheld).toEqual([]);
  });

  it.each<[string, Partial<ReadingCopy>, readonly string[]]>([
    ["audience: internal\npublish: [pdfs]", { isMembersOnly: true }, ["Gulls.pdf"]],
    ["audience: public\npublish: [pdfs]", { isMembersOnly: true }, []],
    ["publish: [pdfs]", { isMembersOnly: true }, []],
    ["audience: internal", {}, []],
    ["audience: internal\npublish: [pdfs]", { folder: "sessions/autumn" }, []],
  ])("with %j and %j gives the website %j", async (settings, copy, names) => {
    expect((await publish(settings, files, [copy])).copies().map(([path]) => basename(path))).toEqual(names);
  });

  it.each<[string, Files]>([
    ["session", { "2-b #private.md": session(2, "Words.", readings) }],
    ["reading", { "2-b.md": session(2, "Words.", reading("tides") + reading("gulls", 'title: "Gulls #private"')) }],
  ])("is withheld with a private %s", async (_, hidden) => {
    expect((await publish("publish: [pdfs]", hidden, [{}])).copies()).toEqual([]);
  });
});

describe("the review of the readings", () => {
  const readings = [
    reading("blog", "title: Blog", "article"),
    reading("manual", "title: Manual", "documentation"),
    reading("aside", "title: Aside", "article", "related"),
    reading("saved", "title: Saved, file: saved.pdf", "article"),
    reading("tides", "title: Tides, file: saved.pdf"),
    reading("gulls"),
  ];
  const files = { "1-a.md": session(1, "Words.", readings.join("")), "saved.pdf": pdfSaying() };
  const articles = "The text of 2 web articles";

  it.each([
    ["audience: public", [], ["2 attached PDFs"]],
    ["audience: internal", [], ["2 attached PDFs", articles]],
    ["audience: public\npublish: [pdfs]", ["The PDF saved.pdf"], [articles]],
  ])("with %j lists %j as published, and %j as withheld", async (settings, pdfs, subjects) => {
    const { published, withheld } = (await publish(settings, files)).disclosure();
    expect([published.slice(1), withheld.map((line) => line.split(".")[0])]).toEqual([pdfs, subjects]);
  });
});

describe("a shared note", () => {
  it.each([
    ["Is the harbour deep enough?", 1],
    ["Who owes the rent this month?", 0],
    ["Say lamp to the doorkeeper", 0],
  ])("that answers “%s” is published unless another session withholds those words", async (question, count) => {
    const note = { id: "n-1", kind: "note", done: false, answers: "check:1", created: "", modified: "" } as const;
    const { markdown, anchors } = addNotes({ markdown: "", anchors: "" }, parse(session(1)).session, [
      { ...note, body: `${question}\n\nYes.`, target: { session: "s1" } },
    ])!;
    const items = ["Is the harbour deep enough?", "Who owes the rent this month? #private"];
    const { content } = await publish("publish: [notes]", {
      "2-b.md": session(2, `- ${items.join("\n- ")}\n\n## Call\n\nSay lamp to the doorkeeper at ${link}`),
      [`${notesPath}.md`]: markdown,
      [`${notesPath}.anchors.json`]: anchors,
    });
    expect(content.notes.get("s1") ?? []).toHaveLength(count);
  });

  it.each([
    ["notes", [undefined, undefined]],
    ["notes, names", ["bo", undefined]],
  ])("names its asker only if it is a question and names are published: [%s]", async (materials, askers) => {
    const site = await publish(`audience: public\npublish: [${materials}]`, {
      [`${notesPath}.md`]: "## Question ^n-a\n\nWhy?\n\n## Note ^n-b\n\nBoats.",
    });
    expect(site.content.notes.get("s1")?.map(({ askedBy }) => askedBy)).toEqual(askers);
  });

  it("that only quotes a paper is published without a text of its own", async () => {
    const site = await publish("publish: [notes]", {
      [`${notesPath}.md`]: "## Note ^n-a\n\n> The sea\n>\n> — tides, p. 1\n",
    });
    expect(site.content.notes.get("s1")?.map(({ body, html }) => [body, html])).toEqual([["", undefined]]);
  });

  it("keeps its link to a heading that is published", async () => {
    const body = "See [Oars and sails](session:s1#section-oars-and-sails).";
    const site = await publish("publish: [notes]", {
      "1-a.md": session(1, "## Oars and sails\n\nWords."),
      [`${notesPath}.md`]: `## Note ^n-a\n\n${body}`,
    });
    expect(site.content.notes.get("s1")?.map((note) => note.body)).toEqual([body]);
  });

  it.each([true, false])("on moved text stays off the site (the members-only folder is there: %s)", async (isThere) => {
    const shown = session(1, "Oars row the boats.");
    const moved = movedTextBetween(session(1, "Oars row the boats.\n\nThe harbour master is leaving."), shown);
    const noteOn = (words: string, at: number): string => `## Note on a passage ^n-${at}\n\n> ${words}\n\nSo ${at}.\n`;
    const site = await publish("publish: [notes]", {
      "1-a.md": shown,
      ...(isThere && { "members-only/1-a.md": moved }),
      [`${notesPath}.md`]: ["master is leaving", "Oars row"].map(noteOn).join("\n"),
    });
    expect(site.content.notes.get("s1")?.map(({ body }) => body)).toEqual(["So 1."]);
  });

  it("with the season's only call is listed as withheld", async () => {
    const site = await publish("publish: [notes]", { [`${notesPath}.md`]: `## Note ^n-a\n\nAt ${link}` });
    expect(site.disclosure().withheld).toContainEqual(expect.stringMatching(/1 note on session 1 \(bo\).*a call/));
  });

  it("with the season's only call has that call listed as public, if calls are published", async () => {
    const site = await publish("publish: [notes, call-links]", { [`${notesPath}.md`]: `## Note ^n-a\n\nAt ${link}` });
    expect(site.disclosure().published).toContain("Call links and their passcodes");
    expect(site.content.notes.get("s1")?.[0]?.body).toBe(`At ${link}`);
  });

  it.each([
    [
      "notes",
      [
        "3 notes, marked as private or on text that is private or has changed",
        "Of those, 1 note on session 1 (bo), held back by a private mark elsewhere in the file",
      ],
    ],
    ["", ["3 notes"]],
  ])("inside a comment, under “publish: [%s]”, is reported as %j", async (materials, withheld) => {
    const site = await publish(`publish: [${materials}]`, {
      [`${notesPath}.md`]: "# Notes\n\n%%\n\n## Note ^n-a\n\nRent.\n\n## Note ^n-b\n\nDues.\n\n%%\n",
      "../../notes/club/1-a.cy.md": "## Note ^n-c\n\nMine. #private",
    });
    expect(site.disclosure().withheld).toEqual(withheld);
  });
});

it("a built-in season is published as it is, with nothing to review", async () => {
  const source = await readClub({ "season.md": season("", "We row."), [`${notesPath}.md`]: "## Note ^n-a\n\nMine." });
  const redacted = unredacted(source);
  const site = await publishableSeason(redacted, registry, [source.season], paperRules);
  expect(site.content).toMatchObject({ isShipped: true, about: "We row.", sessions: source.season.sessions });
  expect(site.texts().flatMap(({ lines }) => lines)).toEqual([]);
  expect(site.disclosure().withheld).toEqual(["1 note"]);
});

describe("a guide", () => {
  const question = '::: point s1.members.1 by="Ada"\nWhy?\n:::';
  const met = (text: string): string => session(1, text).replace("title: Boats", `$&\npresenter: Cy\nwhere: Attic`);
  const minuted = met(`${question}\n\n## Minutes\n\nWe met.`);

  it.each([
    ["## Idea\nWords.\n## Minutes\n### Rent\nDue.\n## Next\nMore.", "## Idea\nWords.\n\n\n\n## Next\nMore.\n"],
    ["## Idea\nWords.\n## Next\nMore.", "## Idea\nWords.\n## Next\nMore.\n"],
  ])("that is made of %j has the text %j", async (text, body) => {
    const [guide] = withoutMeetings((await readClub({ "1-a.md": session(1, text) })).season).sessions;
    expect([guide?.body, guide?.sections.map(({ title }) => title)]).toEqual([body, ["Idea", "Next"]]);
  });

  it("from a built-in season has a page only if it is wanted, and no detail of its meeting", async () => {
    const source = await readClub({ "season.md": season("where: Attic"), "1-a.md": minuted, "2-b.md": session(2) });
    const guides = asGuides(source, (name) => name === "club/s1");
    expect(guides).toMatchObject({
      isListed: false,
      isShipped: true,
      season: { title: "Guide" },
      sessions: [{ id: "s1", number: 0, points: [{ text: "Why?" }] }],
    });
    expect(guides.files.publish("1-a.md")).toEqual({ path: `${guides.path}s1.html` });
    expect(guides.sessions[0]?.points[0]).not.toHaveProperty("by");
    expect(JSON.stringify(guides.season)).not.toMatch(/Cy|Attic|We met|2020-03/);
  });

  it("from the group's own folder loses its meeting even on an internal site, and is reviewed as that folder", async () => {
    const folder = folderWith({ "guide.md": minuted });
    const source = redactSeason(await readSeasonFolder(folder, registry), "internal", registry, now);
    const guide = await publishableGuide(source, registry, [], paperRules);
    expect(guide.content).toMatchObject({ isListed: false, sessions: [{ id: "s1", number: 0 }] });
    expect(guide.disclosure()).toEqual({ published: [`The guide in ${folder}`, "1 question"], withheld: [] });
    const place = `guides/${folderName(folder)}`;
    expect(guide.texts().filter(({ lines }) => lines.length > 0)).toEqual([
      { place, page: `${place}/s1.html`, lines: ["Boats · tides", "Why?"] },
    ]);
  });
});

it("an attached file that only has “.pdf” amid its name is not published", async () => {
  const site = await publish("publish: [pdfs]", {
    "1-a.md": session(1, "Words.", reading("tides", "title: Tides, file: tides.pdf.txt")),
    "tides.pdf.txt": "Rent.",
  });
  expect([site.copies(), site.warnings(), site.content.isListed]).toEqual([[], [], true]);
});

it("a call that has been moved out of the season's files is withheld wherever it recurs", async () => {
  const site = await publish("", {
    "../../call-links.txt": "Call link: https://talk.example/club\n",
    "1-a.md": session(1, "Join https://talk.example/club"),
  });
  expect(site.content.sessions[0]?.body.trim()).toBe("");
});

it.each(["http", "https"])("the review lists a link to slides over %s", async (scheme) => {
  const text = session(1).replace("title: Boats", `$&\nslides: ${scheme}://example.org/slides`);
  expect((await publish("", { "1-a.md": text })).disclosure().published).toContain("Links to the slides of session 1");
});

it("a session borrows the group's guide to its paper", async () => {
  const paper = reading("boats", "title: Boats, link: https://example.org/boats");
  const guide = await readSeasonFolder(folderWith({ "guide.md": session(2, "Oars.", paper) }), registry);
  const source = redactSeason(await readClub({ "1-a.md": session(1, "Words.", paper) }), "public", registry, now);
  const { sessions } = (await publishableSeason(source, registry, [], paperRules, [guide.season])).content;
  expect(sessions[0]?.borrowed?.map((each) => each.session.id)).toEqual(["s2"]);
});
