// Each refusal by which the publisher and the terminal program protect privacy. `npm test` always runs this file.
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { readGuideFile, refusePrivateGuide } from "#programs/cli/papers/guide-file";
import { SharedPapers } from "#programs/cli/papers/shared-papers";
import { attachedGuideFolders, redactGuide } from "#programs/site/read/guide-folders";
import { checkOutputFolder, writeOutputFolder } from "#programs/site/write/output-folder";
import { publishUserLabs } from "#programs/site/check/own-labs";
import { redactSeason } from "#programs/site/check/private-text";
import { prepareSite } from "#programs/site/publish";
import { createLabRegistry, findUserLabs } from "#programs/site/read/read-labs";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { remarkOn, remarksPath, sessionSource } from "#test/reading/remarks/annotated";
import { folderWith, publishable, publishableAfterMove } from "./publishable";
import { pdfSaying } from "#test/support/small-pdf";

const season = (fields = ""): string => `---\nid: club\ntitle: Club\n${fields}\n---\n`;
const session = (text = "Words.", fields = "", file = "paper.pdf"): string => `---
id: s1
number: 1
title: Boats
meeting: 2020-03-04
readings: [{ id: boats, role: primary, kind: paper, title: Boats, authors: [], file: ${file} }]
groups: [{ id: members, title: Members }]
${fields}
---

Hello.

## More

${text}
`;
const question = (text: string, by = "Ada"): string => `::: point s1.members.1 by="${by}"\n${text}\n:::\n`;
const notes = (text: string, id = "club/s1/ada"): string => `---\nidsrg: ${id}\n---\n\n**Note** ^n-1\n\n${text}\n`;
const registry = createLabRegistry([]);

type Files = Record<string, string>;

/** Paths start from the season's folder, which is returned. */
function seasonWith(files: Files): string {
  const all = Object.entries({ "season.md": season(), "1-boats.md": session(), ...files });
  const folder = "project/sessions/club";
  return join(folderWith(Object.fromEntries(all.map(([name, text]) => [join(folder, name), text]))), folder);
}

it.each<[string, Files, RegExp]>([
  ["a private season", { "season.md": season("private: true") }, /season.md is marked as private/],
  ["a session's copy", { "1-boats 2.md": session() }, /1-boats 2.md:1: .* copy of 1-boats.md/],
  ["a lone copy", { "questions/s1.members.1 (conflicted copy 2027-01-05).md": question("Why?") }, /file that is gone/],
  ["the season's copy", { "season-PC.md": season() }, /season-PC.md:1: .* copy of season.md/],
  ["a private file with a session's id", { "2-oars.md": session("", "private: true") }, /2-oars.md.*1-boats.md/],
  [
    "a page's more private copy",
    { "about.md": "Hello.\n\nWe owe rent.\n", "about-laptop.md": "Hello.\n\nWe owe rent. #private\n" },
    /about-laptop.md:1: .* copy of about.md/,
  ],
  [
    "a question's more private copy",
    { "questions/s1.members.1.md": question("Why?"), "questions/s1.members.1 2.md": question("Why? #private") },
    /copy of questions\/s1.members.1.md/,
  ],
  ...[
    ["about.md", "Copy of about.md"],
    ["about (us).md", "about (us) - Kopie.md"],
    ["questions/s1.members.1.md", "questions/Copy of s1.members.1.md"],
    ["questions/s1.members.1.md", "questions 2/s1.members.1.md"],
    ["remarks/boats.md", "Copy of remarks/boats.md"],
  ].map(([original = "", copy = ""]): [string, Files, RegExp] => {
    const write = original.startsWith("questions") ? question : (text: string) => `Hello.\n\n${text}\n`;
    const files = { [original]: write("We owe rent."), [copy]: write("We owe rent. #private") };
    return [`a tag that only ${copy} has`, files, /:1: This file is a conflict copy of/];
  }),
  ...["about.md", "budget.md"].map((name): [string, Files, RegExp] => [
    `a Git conflict in ${name}`,
    { [name]: "Hello.\n<<<<<<< HEAD\nRent. #private\n=======\nRent.\n>>>>>>> main\n" },
    /\.md:2: Unresolved Git conflict/,
  ]),
  ["minutes under an encoded heading", { "1-boats.md": session("## Min&#117;tes\n\nSECRET") }, /looks like minutes/],
])("publishing stops at %s", async (_, files, message) => {
  const installation = folderWith({});
  const request = { folders: [seasonWith(files)], out: installation, installation, audience: "public" } as const;
  await expect(prepareSite(request)).rejects.toThrow(message);
});

it.each([
  " [conflicted]",
  "_PC_Jan-05-101500-2027_Conflict",
  "_conflict-20270105-101500",
  "(1)",
  " 2 2",
  "-MacBook.local",
  "-ada-thinkpad",
  " - Kopie",
  ".Conflict",
])("a withdrawn note is not published from a copy that ends in “%s”", async (suffix) => {
  const copy = { [`../../notes/club/1-boats.ada${suffix}.md`]: notes("We owe rent.") };
  const { text } = await publishable(seasonWith({ "season.md": season("publish: [notes]"), ...copy }));
  expect(text).not.toContain("We owe rent");
});

describe("of two notes files", () => {
  const kept = notes("Kept");
  const withdrawn = notes("Withdrawn").replace("n-1", "n-2");
  const both = `${kept}\n**Note** ^n-2\n\nWithdrawn\n`;

  async function publishNotes(files: Files) {
    const paths = Object.entries(files).map(([name, text]) => [`../../notes/club/${name}`, text]);
    const site = await publishable(
      seasonWith({ "season.md": season("publish: [notes]"), ...Object.fromEntries(paths) }),
    );
    const bodies = site.content.notes.get("s1")?.map(({ body }) => body);
    const withheld = site.disclosure().withheld.filter((line) => line.includes("note"));
    return { bodies: bodies?.toSorted(), withheld, warnings: site.warnings() };
  }

  it.each([
    ["1-boats.ada.md", "1-boats.ada-ada-thinkpad.md", withdrawn],
    ["Harbours.md", "Harbours.Conflict.md", withdrawn],
    ["Harbours.md", "Kopie von Harbours.md", withdrawn],
    ["Harbours (Ada).md", "Harbours (Ada) - Kopie.md", both],
  ])("%s is the original of %s", async (original, copy, text) => {
    expect(await publishNotes({ [original]: kept, [copy]: text })).toEqual({
      bodies: ["Kept"],
      withheld: [`The notes in “${copy}”, which is a conflict copy of “${original}”`],
      warnings: [],
    });
  });

  it.each([
    ["no note", withdrawn, undefined],
    ["a note", both, ["Kept"]],
  ])("with unrelated names and %s in common, what either lacks is withheld", async (_, text, published) => {
    const { bodies, withheld } = await publishNotes({ "Boats.md": text, "Harbours.md": kept });
    expect(bodies).toEqual(published);
    expect(withheld).toContainEqual(expect.stringContaining("1 note that “Boats.md” has and “Harbours.md” lacks"));
  });

  it.each(["club/s1/ada-marie", undefined])("another member's, with the id %s, stays apart", async (id) => {
    const other = id ? notes("Hers", id) : "**Note** ^n-1\n\nHers\n";
    expect(await publishNotes({ "1-boats.ada.md": kept, "1-boats.ada-marie.md": other.replace("n-1", "n-2") })).toEqual(
      {
        bodies: ["Hers", "Kept"],
        withheld: [],
        warnings: [],
      },
    );
  });
});

describe("an attached file", () => {
  const text = "Agenda\nWe owe the landlord rent.\n";
  const attach = async (name: string, others: Files) => {
    const { files } = (await publishable(seasonWith({ [name]: text, ...others }))).content;
    return [files.publish(name) !== undefined, files.warnings];
  };

  it.each([
    ["m.txt", "m (conflicted copy 2027-01-05).txt", "Reworded #private"],
    ["m.txt", "m-ada-thinkpad.txt", text.replace("We owe the landlord rent.", "$& <!-- private -->")],
    ["m.txt", "m 2.txt", text.replace("We owe the landlord rent.", "%% $& %%")],
    ["m 2.txt", "m.txt", `${text}#private`],
    ["data/m.csv", "data/Copy of m.csv", `${text}#private`],
    ["data/m.csv", "data 2/m.csv", `${text}#private`],
  ])("%s is withheld while %s is more private", async (name, copy, marked) => {
    expect(await attach(name, { [copy]: marked })).toEqual([false, [expect.stringContaining(`“${copy}”`)]]);
  });

  it.each([
    ["m 2.txt", `${text}More.`],
    ["m and money.txt", "Salaries #private"],
    ["memo.txt", `${text}#private`],
  ])("is published beside %s", async (name, other) => {
    expect(await attach("m.txt", { [name]: other })).toEqual([true, []]);
  });
});

describe("a website", () => {
  const ada = "../../notes/club/1-boats.ada";

  it.each<[string, Files]>([
    ["notes", { [`${ada}.md`]: notes("SECRET") }],
    ["pdfs", { "paper.pdf": pdfSaying("SECRET") }],
    ["minutes", { "1-boats.md": session("## Minutes\n\nSECRET") }],
    ["names", { "1-boats.md": session(question("Why?", "SECRET")) }],
    ["call-links", { "1-boats.md": session("Join https://uni.zoom.us/j/123?pwd=SECRET") }],
  ])("has %s only by choice", async (choice, files) => {
    expect((await publishableAfterMove(seasonWith(files))).text).not.toContain("SECRET");
    const chosen = seasonWith({ ...files, "season.md": season(`publish: [${choice}]`) });
    expect((await publishable(chosen)).text).toContain("SECRET");
  });

  it.each<[string, Files]>([
    ["a private page", { "SECRET.md": "---\nprivate: true\n---\nWords." }],
    ["minutes before their meeting", { "1-boats.md": session("## Minutes\n\nSECRET").replace("2020", "2099") }],
    ["a PDF from outside the project", { "1-boats.md": session("", "", "../../../a.pdf"), "../../../a.pdf": "SECRET" }],
    ["a private note", { [`${ada}.md`]: notes("SECRET #private") }],
    ["a personal notes file", { "../../notes/club/1-boats.md": notes("SECRET", "club (project)/s1") }],
    ["a lone copy of notes", { [`${ada}-PC.md`]: notes("SECRET") }],
    ["a note that a copy tags", { [`${ada}.md`]: notes("SECRET"), [`${ada} 2.md`]: notes("Reworded #private") }],
    [
      "words that a copy hides",
      { [`${ada}.md`]: notes("Our SECRET plan"), [`${ada} 2.md`]: notes("Our <!-- SECRET --> plan") },
    ],
    [
      "notes in a copied folder",
      { [`${ada}.md`]: notes("Plain"), "../../notes/club 2/1-boats.ada.md": notes("SECRET").replace("n-1", "n-2") },
    ],
    ["notes in a hidden folder", { "../../notes/.trash/a.md": notes("SECRET") }],
    [
      "a private session's notes under another's name",
      { "2-oars.md": session("", "private: true").replace("s1", "s2"), [`${ada}.md`]: notes("SECRET", "club/s2/ada") },
    ],
    [
      "the notes of the season that it was copied from",
      {
        "season.md": season("publish: [notes]").replace("club", "spring"),
        "../spring/season.md": "",
        "../../notes/spring/1-boats.ada.md": notes("SECRET", "spring/s1/ada"),
      },
    ],
  ])("never has %s", async (_, files) => {
    const site = await publishableAfterMove(
      seasonWith({ "season.md": season("publish: [notes, pdfs, minutes]"), ...files }),
    );
    expect([site.text, ...Object.keys(site.redacted.pages)].join()).not.toContain("SECRET");
  });

  it.each([
    ["members-only", "library", "members-only", false],
    ["members-only", "library", "library", false],
    ["library", "members-only", "library", false],
    ["Members-Only", "library", "Members-Only", false],
    ["library", "old/members-only", "library", false],
    ["library", "archive", "library", true],
  ])("where %s is a link to %s, has a PDF in %s: %s", async (link, target, named, isPublished) => {
    const folder = seasonWith({
      "season.md": season("publish: [pdfs]"),
      "1-boats.md": session("", "", `../../papers/${named}/a.pdf`),
      [`../../papers/${target}/a.pdf`]: pdfSaying("SECRET"),
    });
    symlinkSync(join(folder, "../../papers", target), join(folder, "../../papers", link), "junction");
    expect((await publishable(folder)).text.includes("SECRET")).toBe(isPublished);
  });

  it.each([
    ["public", "papers/members-only/a.pdf", false],
    ["public", "other/a.pdf", true],
    ["internal", "papers/members-only/a.pdf", true],
  ] as const)("that is %s copies a reading's %s when the text links to it: %s", async (audience, name, isCopied) => {
    const folder = seasonWith({
      "season.md": season(`audience: ${audience}\npublish: [pdfs]`),
      "1-boats.md": session("", "", name),
      [name]: pdfSaying(),
    });
    const { files } = (await publishable(folder, audience)).content;
    expect(files.publish(name) !== undefined).toBe(isCopied);
    expect(files.warnings).toEqual(isCopied ? [] : [expect.stringContaining("only for an internal site")]);
  });

  it("does not copy a reading's PDF for members under its other name", async () => {
    const folder = seasonWith({
      "season.md": season("publish: [pdfs]"),
      "1-boats.md": session("", "", "members-only/a.pdf"),
      "pdfs/a.pdf": "%PDF-1.4",
    });
    symlinkSync(join(folder, "pdfs"), join(folder, "members-only"), "junction");
    expect((await publishable(folder)).content.files.publish("pdfs/a.pdf")).toBeUndefined();
  });

  it.each([
    ["../../diary.txt", "Words.", "outside the season's folder"],
    ["notes/a.txt", "Words.", "never copied"],
    [".env", "Words.", "never copied"],
    ["old/private.md", "---\nprivate: true\n---\n", "marked as private"],
    ["old/source.md", "Words.", "become pages"],
    ["tagged.csv", "Rent, #private", "marked as private"],
    ["range.csv", "<!-- private -->\nRent\n<!-- /private -->", "marked as private"],
    ["wide.svg", "<\0s\0v\0g\0", "UTF-16"],
    ["paper.pdf", "%PDF-1.4", "attached papers are private"],
    ["members-only/unattached.pdf", "%PDF-1.4", "never published"],
    ["../../papers/members-only/a.pdf", "%PDF-1.4", "only for an internal site"],
    ["photo.heic", "\0\0\0\x18ftypheic\0\0\0\0mif1heic", "Export it as a PDF"],
  ])("does not copy %s", async (name, text, reason) => {
    const { files } = (await publishable(seasonWith({ [name]: text }))).content;
    expect([files.publish(name), files.warnings]).toEqual([undefined, [expect.stringContaining(reason)]]);
  });

  it.each(["draft", "paxos-b3"])("omits the simulation %s", async (id) => {
    const folder = seasonWith({ [`labs/${id}.lab.ts`]: "export default {};" });
    const found = await findUserLabs([join(folder, "labs")]);
    const { redacted } = await publishable(folder);
    const { labs } = await publishUserLabs(found, [redacted], { runner: undefined, isCancelled: undefined });
    expect([found.length, labs]).toEqual([1, []]);
  });

  it("omits a guide that no session borrows", async () => {
    const folder = seasonWith({ "../draft/guide.md": session().replaceAll("Boats", "Oars of Another Kind") });
    expect(await attachedGuideFolders([folder], [await readSeasonFolder(folder, registry)], registry)).toEqual([]);
  });

  it("lets no guide opt in to publishing", async () => {
    const guide = await readSeasonFolder(seasonWith({ "season.md": season("publish: [notes]") }), registry);
    expect(redactGuide(guide, [], (each) => redactSeason(each, "public", registry, 0)).season.publish).toEqual([]);
  });

  it("is not written among other files, which would be uploaded with it", async () => {
    await expect(checkOutputFolder(folderWith({ "diary.txt": "" }))).rejects.toThrow("is not empty");
  });

  it("is not written through a link", async () => {
    const out = folderWith({});
    symlinkSync(folderWith({}), join(out, "club"), "junction");
    await expect(writeOutputFolder(out, new Map([["club/a.html", ""]]), [])).rejects.toThrow("is a link");
  });
});

describe("remarks", () => {
  const secret = remarkOn("Some words", "SECRET");
  const plain = remarkOn("Other words", "PLAIN");
  const planned = (...steps: readonly string[]): string =>
    sessionSource.replace(/ +- read:[^]*(?=---)/, steps.map((step) => `      - read: ${step}\n`).join(""));
  const wordsIn = (text: string): readonly string[] => [...new Set(text.match(/SECRET|PLAIN/g))];

  it.each([
    [
      "shares its number",
      planned('"§3 Result: Lemma 2"', '"§3 Result: Lemma 3 #private"'),
      `## §3 Result: Lemma 2\n\n${plain}## §3 Result: Lemma 3\n\n${secret}`,
    ],
    [
      "is the first with its number",
      planned('"§3 Lemma 2" #private', '"§3 Lemma 3"'),
      `## §3\n\n${secret}## §3 Lemma 3\n\n${plain}`,
    ],
    ["shares its name", planned('"§3" #private', '"§3"', '"§4"'), `## §3\n\n${secret}## §4\n\n${plain}`],
    ["comes first and has no heading", planned('"§1 Tides #private"', '"§2"'), `${secret}## §2\n\n${plain}`],
    [
      "goes on below an empty heading",
      planned('"§1"', '"§2 Tides #private"'),
      `${plain}## §2\n\n${secret}##\n\n${secret}`,
    ],
  ])("are withheld with a private step that %s", async (_, source, remarks) => {
    const { text } = await publishableAfterMove(seasonWith({ "1-boats.md": source, [remarksPath]: remarks }));
    expect(wordsIn(text)).toEqual(["PLAIN"]);
  });

  it.each([
    ["a paragraph", "remarks/tides 2.md", "A doubt. #private\n"],
    ["a row", "remarks/tides (conflicted copy 2027-01-05).md", "| A | B |\n|---|---|\n| x | y #private |\n"],
    ["a paragraph", "remarks 2/tides.md", "A doubt. #private\n"],
  ])("are not published while %s is private in %s", async (_, name, added) => {
    const folder = seasonWith({ "1-boats.md": sessionSource, [remarksPath]: secret, [name]: secret + added });
    await expect(publishable(folder)).rejects.toThrow("is a conflict copy of remarks/tides.md");
  });

  describe("in two files with similar names", () => {
    const other = "remarks/tides-Made-Simple.md";
    const files = {
      "1-boats.md": sessionSource,
      "2-oars.md": sessionSource.replace("s1", "s2").replace("number: 1", "number: 2").replace(remarksPath, other),
      [remarksPath]: `## §1\n\n${plain}`,
      [other]: `## §1\n\n${plain}${secret}`,
    };

    it("are not copies if readings name both", async () => {
      const folder = seasonWith(files);
      expect(wordsIn((await publishable(folder)).text)).toEqual(["PLAIN", "SECRET"]);
    });

    it.each([" 2", " (conflicted copy 2027-01-05)"])("are withheld by their own copy “%s”", async (mark) => {
      const folder = seasonWith({ ...files, [other.replace(".md", `${mark}.md`)]: `${files[other]}So. #private\n` });
      await expect(publishable(folder)).rejects.toThrow(`${mark}.md:1: This file is a conflict copy of ${other}`);
      const guide = await readGuideFile(join(folder, "2-oars.md"));
      expect(() => refusePrivateGuide(guide)).toThrow("conflict copy");
    });
  });

  it.each<[string, Files]>([
    ["a private section", { [remarksPath]: `## §1\n\n${plain}## SECRET doubts #private\n\n${secret}` }],
    ["a private remark", { [remarksPath]: `## §1\n\n${plain}> [A headline](lab:none)\n\nSECRET #private\n` }],
    ["a private field", { "1-boats.md": sessionSource.replace(remarksPath, "remarks/SECRET.md #private") }],
    [
      "a private reading",
      { "1-boats.md": sessionSource.replace("title: Tides", "$& #private"), [remarksPath]: `## SECRET\n\n${secret}` },
    ],
  ])("hold nothing up with a mistake in %s", async (_, files) => {
    const { errors, warnings } = await readSeasonFolder(
      seasonWith({ "1-boats.md": sessionSource, ...files }),
      registry,
    );
    expect([errors, wordsIn(warnings.join())]).toEqual([[], []]);
  });
});

describe("an assistant is refused", () => {
  it("a file outside the sessions", async () => {
    const path = "../../notes/club/1-boats.md";
    await expect(readGuideFile(join(seasonWith({ [path]: session() }), path))).rejects.toThrow("There is no session");
  });

  it.each(["1-boats.md", "1-boats-PC.md"])("a session that is private in %s", async (name) => {
    const guide = await readGuideFile(join(seasonWith({ [name]: session("", "private: true") }), "1-boats.md"));
    expect(() => refusePrivateGuide(guide)).toThrow("private");
  });

  it("a paper that has been withdrawn", () => {
    vi.stubEnv("IDSRG_SHARED_PAPERS", folderWith({}));
    onTestFinished(() => void vi.unstubAllEnvs());
    const papers = new SharedPapers();
    const id = papers.add({
      title: "Boats",
      authors: [],
      pdf: "a.pdf",
      project: ".",
      content: { pages: [], labels: [] },
    });
    papers.remove(papers.require(id));
    expect(() => papers.require(id)).toThrow("is not shared");
  });
});
