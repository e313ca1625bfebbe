// Who a website is for, whose notes it takes, and what its organiser is told before it is written.
import { closeSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { addNotes } from "#reading/notes/notes";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { readFolders } from "#programs/site/read/read-sources";
import { publishingHint } from "#programs/site/check/disclosure";
import { prepareSite } from "#programs/site/publish";
import { installationIn } from "#test/support/installation";
import { recordAudience } from "#programs/site/write/record-audience";
import { parse } from "#test/reading/session/session-text";
import { folderWith, publishableAfterMove } from "./publishable";
import { pdfSaying } from "#test/support/small-pdf";

type Files = Readonly<Record<string, string>>;

const season = (fields = "", id = "club"): string => `---\nid: ${id}\ntitle: Club\n${fields}\n---\n`;
const session = (number: number, reading = `title: Paper ${number}`, fields = "", text = "Words."): string => `---
id: s${number}
number: ${number}
title: Boats
meeting: 2020-03-0${number}
readings: [{ id: r${number}, role: primary, kind: paper, authors: [], ${reading} }]
groups: [{ id: members, title: Members }]
${fields}
---

${text}
`;

describe("a website's audience", () => {
  const folderFiles = (name: string, audience: string): Files => ({
    [`${name}/${name === "guide" ? "guide" : "1-a"}.md`]: session(1),
    ...(audience !== "" && { [`${name}/season.md`]: season(`audience: ${audience}`, name) }),
  });
  function foldersWith(audiences: Files): readonly string[] {
    const files = Object.entries(audiences).flatMap((each) => Object.entries(folderFiles(...each)));
    const root = folderWith(Object.fromEntries(files.map(([path, text]) => [`sessions/${path}`, text])));
    return Object.keys(audiences).map((name) => join(root, "sessions", name));
  }

  async function readAudience(folders: readonly string[]): Promise<string> {
    const root = folderWith({});
    return (await prepareSite({ folders, out: join(root, "site"), installation: installationIn(root) })).audience;
  }

  it.each<[Files, string]>([
    [{ spring: "" }, "public"],
    [{ spring: "internal" }, "internal"],
    [{ spring: "internal", autumn: "" }, "public"],
    [{ spring: "internal", autumn: "public" }, "public"],
    [{ spring: "", autumn: "public" }, "public"],
    [{ spring: "", guide: "internal" }, "public"],
    [{ spring: "internal", guide: "" }, "internal"],
    [{ guide: "" }, "public"],
    [{ guide: "public" }, "public"],
  ])("of %j is %s", async (audiences, expected) => {
    expect(await readAudience(foldersWith(audiences))).toBe(expected);
  });

  it.each<[Files, readonly string[]]>([
    [{ spring: "internal", autumn: "", guide: "internal" }, ["public", "public", "internal"]],
    [{ guide: "internal" }, ["public"]],
  ])("is recorded in %j as %j", async (audiences, expected) => {
    const folders = foldersWith(audiences);
    await recordAudience(await readFolders(folders), "public");
    expect(await Promise.all(folders.map((folder) => readAudience([folder])))).toEqual(expected);
    expect(readFileSync(join(folders[0]!, "season.md"), "utf8")).toContain("title: Club");
  });

  it.skipIf(process.platform === "win32")(
    "replaces season.md in one step, so that an interruption cannot truncate it",
    async () => {
      const [folder = ""] = foldersWith({ spring: "internal" });
      const file = join(folder, "season.md");
      // A file that is replaced by a rename keeps its old text for a program that has it open.
      const opened = openSync(file, "r");
      await recordAudience(await readFolders([folder]), "public");
      expect([opened, file].map((each) => readFileSync(each, "utf8"))).toEqual(
        ["internal", "public"].map((audience) => season(`audience: ${audience}`, "spring")),
      );
      closeSync(opened);
    },
  );
});

/** Paths start from the project's folder. */
function publish(files: Files, settings = "publish: [notes]") {
  const all = { "sessions/club/season.md": season(settings), "sessions/club/1-a.md": session(1), ...files };
  const root = folderWith(Object.fromEntries(Object.entries(all).map(([path, text]) => [join("project", path), text])));
  return publishableAfterMove(join(root, "project/sessions/club"));
}

async function notesIn(files: Files): Promise<readonly string[]> {
  const { notes } = (await publish(files)).content;
  return [...notes].flatMap(([id, all]) => all.map(({ author, body }) => `${id}, ${author}: ${body}`));
}

/** Returns a pair of files with one note on the first session's paper. They record no id, as in early releases. */
function pairAt(stem: string, anchorFields: object = {}): Files {
  const citation = { reading: "r1", page: "1", quotation: "the tide" };
  const note = { id: "n-1", kind: "note", done: false, body: "Mine", citation, created: "", modified: "" } as const;
  const texts = addNotes({ markdown: "", anchors: "" }, parse(session(1)).session, [
    { ...note, target: { session: "s1" } },
  ])!;
  return {
    [`notes/${stem}.md`]: texts.markdown,
    [`notes/${stem}.anchors.json`]: JSON.stringify({ ...JSON.parse(texts.anchors), ...anchorFields }),
  };
}

describe("a notes file", () => {
  it.each<[string, object, readonly string[]]>([
    ["club/1-a", {}, ["s1, The organiser: Mine"]],
    ["club/1-a.ada", {}, ["s1, ada: Mine"]],
    ["club/1-former-name.ada", {}, ["s1, ada: Mine"]],
    ["archive/Harbours", { id: "club/s1/ada" }, ["s1, ada: Mine"]],
    ["club/2-private", {}, []],
    ["club/2-private.ada", {}, []],
    ["club/Harbours", { id: "club/s2" }, []],
    ["club/Harbours", { id: "club/removed" }, []],
    ["club/Harbours", { id: "autumn/s1" }, []],
    ["club/1-a", { id: "club (project)/s1" }, []],
    ["autumn/1-a", {}, []],
  ])("at %s with %j gives the website %j", async (stem, fields, expected) => {
    const hidden = { "sessions/club/2-private.md": session(2, undefined, "private: true") };
    expect(await notesIn({ ...hidden, ...pairAt(stem, fields) })).toEqual(expected);
  });

  const title = "Scheduling Boats in a Small Harbour";
  const fingerprint = fingerprintOfBytes(new TextEncoder().encode("%PDF boats"));

  it.each([
    [`title: ${title}`, "s2"],
    ["title: That one from ATC, file: boats.pdf", "s2"],
    ["title: That one from ATC, file: gulls.pdf", "s1"],
    ["title: That one from ATC, file: boats.pdf, sameAs: none", "s1"],
    ["title: That one from ATC, file: ../../../outside.pdf", "s1"],
    ["title: That one from ATC", "s1"],
  ])("on a replaced paper, when the next session reads %s, is shown with %s", async (reading, id) => {
    const files = {
      ...pairAt("club/1-a.ada", { papers: [{ id: "r1", title, fingerprint }] }),
      "sessions/club/2-b.md": session(2, reading),
      "sessions/club/boats.pdf": "%PDF boats",
      "sessions/club/gulls.pdf": "%PDF gulls",
      "../outside.pdf": "%PDF boats",
    };
    expect(await notesIn(files)).toEqual([`${id}, ada: Mine`]);
  });
});

describe("the review before publishing", () => {
  const questions = ["Ada", "Bo"].map((name, at) => `::: point s1.members.${at + 1} by="${name}"\nWhy ${at}?\n:::\n`);
  const fields = "presenter: Cy\nslides: https://example.org/slides\nrecording: https://example.org/film";
  const files = {
    "sessions/club/1-a.md": session(
      1,
      "title: Tides, file: tides.pdf",
      fields,
      `Oars row home.\n\n${questions.join("\n")}\n## Minutes\n\nWe met.\n\n## Rent #private\n\nIt is due.`,
    ),
    "sessions/club/2-b.md": session(2, undefined, "private: true"),
    "sessions/club/tides.pdf": pdfSaying(),
    "notes/club/1-a.bo.md": [
      "## Note ^n-a\n\nPlain  words",
      "## Note on a passage ^n-b\n\n> Oars row",
      "## Note ^n-c\n\nMine #private",
    ].join("\n\n"),
    "notes/club/9-gone.md": "---\nidsrg: club/gone\n---\n\n## Note ^n-d\n\nOld",
  };
  const settings = "ask: club@example.org\nwhere: https://uni.zoom.us/j/123456789";
  const reviewOf = async (materials: string) =>
    (await publish(files, `${settings}\npublish: [${materials}]`)).disclosure();

  it("lists everything that goes out", async () => {
    expect(await reviewOf("minutes, names, call-links, notes, pdfs")).toMatchInlineSnapshot(`
      {
        "published": [
          "“Club”: the schedule and the text of 1 session",
          "The minutes of session 1",
          "2 questions, with the names Ada and Bo",
          "Presenters: Cy",
          "The address for questions: club@example.org",
          "Links to the slides of session 1",
          "Links to the recording of session 1",
          "A note on session 1 (bo): “Plain words”",
          "A note on session 1 (bo): “Oars row”",
          "Call links and their passcodes",
          "The PDF tides.pdf",
        ],
        "withheld": [
          "All of 2-b.md, which is marked as private",
          "The text in members-only/1-a.md",
          "1 note, marked as private or on text that is private or has changed",
          "The notes in “9-gone.md”, whose session has been removed",
        ],
      }
    `);
  });

  it("lists no question, presenter or address that the season lacks", async () => {
    expect((await publish({})).disclosure()).toEqual({
      published: ["“Club”: the schedule and the text of 1 session"],
      withheld: [],
    });
  });

  it.each(["", "names"])("does not take a guide for an asker, with “publish: [%s]”", async (materials) => {
    const text = questions[0]!.replace("Ada", "guide");
    const site = await publish({ "sessions/club/1-a.md": session(1, undefined, "", text) }, `publish: [${materials}]`);
    expect(site.disclosure()).toEqual({
      published: ["“Club”: the schedule and the text of 1 session", "1 question"],
      withheld: [],
    });
  });

  it("says how to publish the material that has no tick box", () =>
    expect(publishingHint("answers")).toBe('To publish them, add "publish: [answers]" to season.md.'));

  it("names a single asker", async () => {
    const site = await publish({ "sessions/club/1-a.md": session(1, undefined, "", questions[0]) }, "publish: [names]");
    expect(site.disclosure().published).toContain("1 question, with the name Ada");
  });

  it("counts the lines of an imported schedule that it withholds", async () => {
    const site = await publish({
      "sessions/club/1-a.md": session(1, undefined, "", "```page\nSECRET one\nSECRET two\n```"),
    });
    expect([site.disclosure().withheld, site.text.includes("SECRET")]).toEqual([
      ["2 unplaced lines of the imported schedule"],
      false,
    ]);
  });

  it("lists everything that is withheld, and how to publish it", async () => {
    expect(await reviewOf("")).toMatchInlineSnapshot(`
      {
        "published": [
          "“Club”: the schedule and the text of 1 session",
          "2 questions",
          "Presenters: Cy",
          "The address for questions: club@example.org",
          "Links to the slides of session 1",
          "Links to the recording of session 1",
        ],
        "withheld": [
          "The minutes of session 1. To publish them, tick “Minutes” in the schedule, under “Time, place and website…”.",
          "The names on questions. To publish them, tick “Names on questions” in the schedule, under “Time, place and website…”.",
          "All of 2-b.md, which is marked as private",
          "The text in members-only/1-a.md",
          "3 notes",
          "The notes in “9-gone.md”, whose session has been removed",
          "Call links. To publish them, tick “Call links” in the schedule, under “Time, place and website…”.",
          "1 attached PDF. To publish them, tick “Attached PDFs” in the schedule, under “Time, place and website…”.",
        ],
      }
    `);
  });
});
