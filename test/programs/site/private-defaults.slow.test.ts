// What a website holds when its organiser has changed no setting, and where its links lead.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PDFDocument, PDFName, PDFString } from "pdf-lib";
import { describe, expect, it } from "vitest";
import { hashedAnchor } from "#reading/model/anchor";
import { objectionToPages, writeWorkflow } from "#programs/site/write/workflow";
import { pdfSaying } from "#test/support/small-pdf";
import { season, session } from "./club-folder";
import { website } from "./website";

it("a season without an audience publishes no minutes and no names", async () => {
  const body = '::: point s1.members.1 by="SECRET"\nPLAIN1?\n:::\n\n## Minutes\n\nSECRET';
  expect(await website(body).publishAfterMove()).toMatchObject({ audience: "public", words: ["PLAIN1"] });
});

it.each([
  "## Time: minutes and hours\n\nPLAIN1",
  "1. One\n2. Ours #private\n  - SECRET\n3. PLAIN1",
  "- [PLAIN1](#private-keys)\n\n## Private keys",
])("the public text in %j is published", async (body) => {
  expect((await website(body).publishAfterMove()).words).toEqual(["PLAIN1"]);
});

it("a heading's former title is published only as a hash, by which a page finds it", async () => {
  const { words, text } = await website("<!-- renamed from: SECRET plans; Old -->\n## PLAIN1").publish();
  expect(words).toEqual(["PLAIN1"]);
  expect(text).not.toContain("secret-plans");
  for (const anchor of ["section-secret-plans", "old"]) expect(text).toContain(`id="${hashedAnchor(anchor)}"`);
});

describe("an attached file", () => {
  it("that is a PDF loses its comments, metadata and attachments, but keeps its pages and links", async () => {
    const pdf = await PDFDocument.load(Buffer.from(pdfSaying("PLAIN1")));
    const { context } = pdf;
    const note = context.register(context.obj({ Subtype: "Text", Contents: PDFString.of("SECRET") }));
    const link = context.obj({ Subtype: "Link", Contents: PDFString.of("SECRET"), A: { URI: PDFString.of("PLAIN2") } });
    pdf.getPage(0).node.set(PDFName.of("Annots"), context.obj([note, link]));
    pdf.catalog.set(PDFName.of("StructTreeRoot"), context.obj({ K: { Obj: note } }));
    pdf.catalog.set(PDFName.of("Metadata"), context.register(context.stream("SECRET")));
    pdf.catalog.set(PDFName.of("Names"), context.obj({ EmbeddedFiles: context.register(context.stream("SECRET")) }));
    context.register(context.stream("An earlier revision's SECRET"));
    pdf.setAuthor("Somebody");
    const site = website("[a](my%20paper.pdf)", { "my paper.pdf": await pdf.save() });
    await site.publish();
    const copy = readFileSync(join(site.out, "sessions/club/files/my paper.pdf"));
    const published = await PDFDocument.load(copy, { updateMetadata: false });
    const objects = Buffer.from(await published.save({ useObjectStreams: false })).toString();
    expect([objects.match(/SECRET|PLAIN\d/g)?.toSorted(), published.getAuthor()]).toEqual([
      ["PLAIN1", "PLAIN2"],
      undefined,
    ]);
  });

  it.each([
    ["handout.docx", "Export it as a PDF"],
    ["talk.pptx", "Export it as a PDF"],
    ["model.py", "Export it as a PDF"],
    ["damaged.pdf", "Print it to a new PDF"],
  ])("such as %s is left out, with advice", async (name, advice) => {
    const { words, warnings } = await website(`[PLAIN1](${name})`, { [name]: "SECRET" }).publish();
    expect([words, warnings]).toEqual([["PLAIN1"], [expect.stringContaining(advice)]]);
  });

  it("counts as new when it changes, even if its size does not, and a text is shown whole", async () => {
    const site = website("[a](a.pdf) [b](b.txt)", { "a.pdf": pdfSaying("One"), "b.txt": "One" });
    await site.publish();
    expect((await site.prepare()).unseen).toEqual([]);
    writeFileSync(join(site.folder, "a.pdf"), pdfSaying("Two"));
    writeFileSync(join(site.folder, "b.txt"), "Two");
    const lines = (await site.prepare()).unseen.flatMap((text) => text.lines);
    expect(lines.map((line) => line.split(" ")[0])).toEqual(["a.pdf", "b.txt", "Two"]);
  });
});

describe("the Pages workflow", () => {
  it("is refused for an internal site, which is not written where a workflow would deploy it", async () => {
    const site = website("Words.");
    await writeWorkflow(site.root, [site.folder], site.out);
    await site.publish();
    writeFileSync(join(site.folder, "season.md"), season("audience: internal"));
    await expect(site.prepare()).rejects.toThrow("would deploy this internal site");
    expect(await objectionToPages(site.root, "internal")).toContain("gets no workflow");
  });

  it.each(["workflow", "branch"])("is refused if another %s has a Pages site", async (rival) => {
    const { root } = website("Words.");
    const git = (...words: string[]) =>
      execFileSync("git", ["-c", "user.name=A", "-c", "user.email=a@example.org", ...words], { cwd: root });
    git("init", "-q", "-b", "main");
    git("commit", "-q", "--allow-empty", "-m", "Start");
    expect(await objectionToPages(root, "public")).toBeUndefined();
    mkdirSync(join(root, ".github/workflows"), { recursive: true });
    if (rival === "branch") git("branch", "gh-pages");
    else writeFileSync(join(root, ".github/workflows/docs.yml"), "uses: actions/deploy-pages@v4");
    expect(await objectionToPages(root, "public")).toContain("already has a Pages site");
  });
});

it("a link keeps its heading or page, however it is written and whatever the case of its file's name", async () => {
  const links = [
    ["[a](rules.md#late-arrivals)", "pages/rules.html#section-late-arrivals"],
    ["[a](Rules.md#Late%20arrivals)", "pages/rules.html#section-late-arrivals"],
    ["[a](2-b.md#open-points)", "s2.html#section-open-points"],
    ["[a](slides.pdf#page=3)", "files/slides.pdf#page=3"],
    ["[[rules#Late arrivals]]", "pages/rules.html#section-late-arrivals"],
    ["[[2-b|the next]]", "s2.html"],
    ["[[slides.pdf#page=2]]", "files/slides.pdf#page=2"],
    ["![a](pictures/board.svg)", "files/pictures/Board.SVG"],
    ["![[board.svg|300]]", "files/pictures/Board.SVG"],
  ];
  const site = website(links.map(([link]) => `Go ${link}`).join("\n\n"), {
    "rules.md": "# Rules\n\n## Late arrivals\n\nCome in quietly.",
    "2-b.md": session(2, "## Open points\n\nSome."),
    "slides.pdf": pdfSaying(),
    "pictures/Board.SVG": "<svg/>",
  });
  const { withheld, warnings } = await site.publish();
  const found = site
    .read("sessions/club/s1.html")
    .matchAll(/<p[^>]*>Go <[^>]*?(?:href|src)="[./]*sessions\/club\/([^"]*)"/g);
  expect([...found].map(([, url]) => url)).toEqual(links.map(([, url]) => url));
  expect([withheld, warnings]).toEqual([[], []]);
});
