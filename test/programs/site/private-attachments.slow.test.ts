// What a website takes from attached files and members-only papers.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { PDFDocument, PDFName, type PDFPage, PDFString } from "pdf-lib";
import { describe, expect, it } from "vitest";
import { prepareSite } from "#programs/site/publish";
import { installationIn } from "#test/support/installation";
import { reading, season, session } from "./club-folder";
import { secret } from "./remarks-folder";
import { website } from "./website";

const call = "Join at https://uni.zoom.us/j/123456789";
const address = "Write to ann@example.org";

/** Returns a PDF with a line on each page. `change` receives the last page. */
async function slides(lines: readonly string[], change?: (page: PDFPage) => void): Promise<Uint8Array> {
  const pdf = await PDFDocument.create();
  for (const line of lines) pdf.addPage().drawText(line, { x: 20, y: 400, size: 12 });
  change?.(pdf.getPage(lines.length - 1));
  return pdf.save({ updateFieldAppearances: false });
}

type Fields = Readonly<Record<string, unknown>>;

const register = ({ doc: { context } }: PDFPage, fields: Fields) => context.register(context.obj(fields as never));

const annotated =
  (fields: Fields) =>
  (page: PDFPage): void =>
    page.node.addAnnot(register(page, { Type: "Annot", Rect: [10, 390, 200, 420], ...fields }));

/** `settings` returns the layers' default configuration. */
const layered =
  (settings: (layer: unknown) => Fields, fields: Fields = {}) =>
  (page: PDFPage): void => {
    const layer = register(page, { Type: "OCG", ...fields });
    page.node.set(PDFName.of("Resources"), register(page, { Properties: { L: layer } }));
    page.doc.catalog.set(PDFName.of("OCProperties"), register(page, { OCGs: [layer], D: settings(layer) }));
  };

const drawing = (content: string): string => `<svg xmlns="http://www.w3.org/2000/svg">\n${content}</svg>`;

const attaching = (name: string, content: string | Uint8Array, settings = "") =>
  website(`[PLAIN1](${name})`, { [name]: content, "season.md": season(settings) });

/** The first session has the file as its reading's own. */
const assigning = (path: string, content: string | Uint8Array, settings = "", others = {}) =>
  website("", {
    "season.md": season(`publish: [pdfs, notes]\n${settings}`),
    "1-a.md": session(1, "PLAIN1 and more.", reading("tides", `title: On Tides and Harbours, file: ${path}`)),
    [path]: content,
    ...others,
  });

const hasPdf = ({ out }: { readonly out: string }): boolean =>
  readFileSync(join(out, ".idsrg-site.json"), "utf8").includes('.pdf"');

describe("a PDF", () => {
  it.each<[string, (page: PDFPage) => void, string]>([
    ["a black box", annotated({ Subtype: "Square", IC: [0, 0, 0] }), "is painted over"],
    ["a scribble", annotated({ Subtype: "Ink" }), "is painted over"],
    ["a text box", annotated({ Subtype: "FreeText" }), "is painted over"],
    ["a redaction that was never applied", annotated({ Subtype: "Redact" }), "is painted over"],
    ["a black highlight", annotated({ Subtype: "Highlight", C: [0, 0, 0] }), "is painted over"],
    ["a highlight in black ink", annotated({ Subtype: "Highlight", C: [0, 0, 0, 1] }), "is painted over"],
    ["an opaque field", annotated({ Subtype: "Widget", MK: { BG: [0] } }), "is painted over"],
    ["a filled-in field", annotated({ Subtype: "Widget", V: PDFString.of("Bo") }), "has a filled-in form field"],
    ["a ticked box", annotated({ Subtype: "Widget", Parent: { V: "Yes" } }), "has a filled-in form field"],
    ["a layer that is off", layered((layer) => ({ OFF: [layer] })), "has a hidden layer"],
    ["layers that start off", layered(() => ({ BaseState: "OFF" })), "has a hidden layer"],
    ["a layer for printing", layered(() => ({}), { Usage: { View: { ViewState: "OFF" } } }), "has a hidden layer"],
  ])("with %s is left out, and the page is named", async (_, change, reason) => {
    const site = attaching("a.pdf", await slides(["One", "Two"], change));
    const { warnings } = await site.publish();
    expect([warnings, hasPdf(site)]).toEqual([[expect.stringContaining(`a.pdf is left out: page 2 ${reason}`)], false]);
  });

  it("with marks that hide nothing is published, and so is a scan", async () => {
    const site = website("[a](a.pdf) [b](b.pdf)", {
      "a.pdf": await slides(["One"], (page) => {
        annotated({ Subtype: "Highlight", C: [1, 1, 0] })(page);
        annotated({ Subtype: "Text" })(page);
        annotated({ Subtype: "Widget", V: PDFString.of("") })(page);
        annotated({ Subtype: "Widget", V: "Off" })(page);
        layered((layer) => ({ BaseState: "OFF", ON: [layer] }))(page);
      }),
      "b.pdf": await slides([""]),
    });
    expect((await site.publish()).warnings).toEqual([]);
    expect(["a", "b"].map((name) => existsSync(join(site.out, `sessions/club/files/${name}.pdf`)))).toEqual([
      true,
      true,
    ]);
  });

  it.each([
    ["painted over", () => slides(["One"], annotated({ Subtype: "Square" })), "page 1 is painted over"],
    ["tagged", () => slides(["One", "Rent #private"]), "page 2 is marked as private"],
  ])("that is %s is left out, whether it is linked or a reading's own", async (_, make, reason) => {
    for (const site of [attaching("a.pdf", await make()), assigning("../../papers/a.pdf", await make())])
      expect([(await site.publish()).warnings, hasPdf(site)]).toEqual([[expect.stringContaining(reason)], false]);
  });
});

describe("the gate", () => {
  const link = annotated({ Subtype: "Link", A: { URI: PDFString.of("https://uni.zoom.us/j/123456789") } });

  it.each<[string, string, () => string | Promise<Uint8Array>, RegExp]>([
    ["a call", "a.pdf", () => slides(["One", call]), /a\.pdf.*page 2/i],
    ["a call behind a link", "a.pdf", () => slides(["One", "Two", "Here"], link), /a\.pdf.*page 3/i],
    ["a label", "a.pdf", () => slides(["Costs (confidential)"]), /a\.pdf.*looks private/],
    ["a contact", "a.pdf", () => slides([address]), /a\.pdf.*email address/],
    ["a call", "a.txt", () => `One\r\n${call}`, /a\.txt:2: .*call/],
    ["a contact", "a.csv", () => `One\n${address}`, /a\.csv:2: .*email address/],
    ["a comment", "a.txt", () => "One\nTwo <!-- Bo is late -->", /a\.txt:2: .*comment/],
    ["a comment between signs", "a.tsv", () => "One %% Bo is\nlate %%", /a\.tsv:1: .*comment/],
    ["a call", "a.svg", () => drawing("<text>zoom.us/j/<tspan>123456789</tspan></text>"), /a\.svg:2: .*call/],
  ])("stops at %s in %s", async (_, name, make, message) => {
    const site = attaching(name, await make());
    await expect(site.prepare()).rejects.toThrow(message);
    expect(existsSync(site.out)).toBe(false);
  });

  it("lets a paper print its authors' addresses, but not a call", async () => {
    expect(await assigning("a.pdf", await slides([address])).doubts()).toEqual([]);
    expect(await assigning("../../papers/a.pdf", await slides([call])).doubts()).toHaveLength(1);
  });

  it("lets an internal site have contacts, and any site the calls that it publishes", async () => {
    expect(await attaching("a.txt", address, "audience: internal").doubts()).toEqual([]);
    expect(await attaching("a.txt", call, "publish: [call-links]").doubts()).toEqual([]);
  });

  it("leaves a text as it was written", async () => {
    const text = "name,,share\r\nOars,,5% of 10%\r\n";
    const site = attaching("a.csv", text);
    await site.publish();
    expect(site.read("sessions/club/files/a.csv")).toBe(text);
  });

  it.each([
    ["// Ann is leaving #private", "oars.lab.ts"],
    [`// ${call}`, "oars.lab.ts"],
    ["// Ann is leaving #private", "parts.ts"],
  ])("stops at “%s” in a simulation's %s", async (comment, name) => {
    const files = { "oars.lab.ts": 'import "./parts";\nexport default {};', "parts.ts": "export {};\n" };
    const site = website("", {
      "1-a.md": session(1).replace("groups:", "labs: [oars]\ngroups:"),
      ...Object.fromEntries(
        Object.entries(files).map(([each, code]) => [
          `../../labs/${each}`,
          each === name ? `\n${comment}\n${code}` : code,
        ]),
      ),
    });
    await expect(site.prepare()).rejects.toThrow(`${name}:2: `);
  });
});

it("a drawing is published without what it does not display", async () => {
  const svg = drawing('<text>PLAIN2</text><g display="none"><text>SECRET</text></g>');
  expect((await attaching("a.svg", svg).publish()).words).toEqual(["PLAIN1", "PLAIN2"]);
});

describe.each(["public", "internal"])("on a site that is %s", (audience) => {
  it.each([
    "private/a.txt",
    "old/Private/a.svg",
    "members-only/a.txt",
    "members-only/a.pdf",
    "papers/members-only/a.txt",
  ])("%s is left out", async (name) => {
    const content = name.endsWith("pdf") ? await slides(["SECRET"]) : drawing("<text>SECRET</text>");
    const { words, warnings } = await attaching(name, content, `audience: ${audience}`).publish();
    expect([words, warnings]).toEqual([["PLAIN1"], [expect.stringContaining("is never published")]]);
  });

  it.each([
    ["../../papers/members-only/a.pdf", audience === "internal"],
    ["../../papers/private/a.pdf", false],
    ["members-only/a.pdf", false],
  ])("a reading's %s is published: %s", async (path, isPublished) => {
    const site = assigning(path, await slides(["One"]), `audience: ${audience}`);
    await site.publish();
    expect(hasPdf(site)).toBe(isPublished);
  });
});

describe("what is derived from a members-only paper", () => {
  const paper = "../../papers/members-only/a.pdf";
  const remarks = `## In brief\n\nA SECRET summary.\n\n## Introduction\n\n${secret}`;
  const onTides = (fields: string): string => reading("tides", `title: On Tides and Harbours, ${fields}`);
  const note = (text: string) => ({ "../../notes/club/1-a.bo.md": text });
  const citing = "## Note ^n-a\n\n> SECRET\n>\n> — tides, p. 1\n\nWell put.";

  describe.each<[string, Readonly<Record<string, string>>]>([
    [
      "a shared commentary",
      {
        "../tides/guide.md": `---\nid: tides\ntitle: Tides\ndrafted: assistant\nreadings:${onTides("remarks: remarks/tides.md")}\n---\n`,
        "../tides/remarks/tides.md": remarks,
      },
    ],
    [
      "the session's own remarks",
      {
        "1-a.md": session(1, "PLAIN1", onTides(`file: ${paper}, remarks: remarks/tides.md`)),
        "remarks/tides.md": remarks,
      },
    ],
    ["a note that quotes it", note(citing)],
    ["a note on the whole session", note("## Note ^n-a\n\nIts SECRET is out.")],
    [
      "a note from another session on it",
      { "2-b.md": session(2, "", onTides("year: 2020")), "../../notes/club/2-b.bo.md": citing },
    ],
  ])("such as %s", (_, files) => {
    it("is on an internal site", async () => {
      const site = assigning(paper, await slides(["One"]), "audience: internal", files);
      expect((await site.publish()).words).toContain("SECRET");
    });

    it("stays off a public site, even where Git has not brought the paper", async () => {
      const site = assigning(paper, "", "", files);
      rmSync(join(site.folder, paper));
      const { words, withheld } = await site.publish();
      expect([words, withheld.join("\n")]).toEqual([["PLAIN1"], expect.stringContaining("a members-only paper")]);
    });
  });

  it("does not include the notes on the session's own text or on its other papers", async () => {
    const site = assigning(paper, "", "", {
      "1-a.md": session(1, "PLAIN1 and more.", onTides(`file: ${paper}`) + reading("gulls")),
      ...note(
        "## Note ^n-a\n\n> Wings\n>\n> — gulls, p. 1\n\nPLAIN2\n\n## Note on a passage ^n-b\n\n> and more\n\nPLAIN3",
      ),
    });
    expect((await site.publish()).words).toEqual(["PLAIN1", "PLAIN2", "PLAIN3"]);
  });
});

describe("the review", () => {
  it("shows the text of attachments as it is, but only the name of a reading's PDF", async () => {
    const site = assigning("paper.pdf", await slides(["The whole paper"]), "", {
      "2-b.md": session(2, "[a](a.pdf) ![b](b.svg) [c](c.txt) [d](paper.pdf)", reading("gulls")),
      "a.pdf": await slides(["First slide", "Second slide"]),
      "b.svg": drawing('<style>a{}</style><text>Oars &amp;<tspan x="0">sails</tspan></text><text>Mast</text>'),
      "c.txt": "- **Rope**",
    });
    const { unseen } = await site.prepare();
    expect(Object.fromEntries(unseen.map(({ place, lines }) => [place, lines]))).toMatchObject({
      "a.pdf": ["First slide", "Second slide"],
      "b.svg": ["Oars & sails", "Mast"],
      "c.txt": ["- **Rope**"],
      Attached: expect.arrayContaining([expect.stringMatching(/^paper\.pdf/)]),
    });
    expect(JSON.stringify(unseen)).not.toContain("The whole paper");
  });

  it.each(["", "publish: [call-links]"])("mentions the calls of two seasons once: %j", async (settings) => {
    const text = season(`call: https://uni.zoom.us/j/123456789\n${settings}`);
    const { root, folder, out } = website("Words.", {
      "season.md": text,
      "../next/season.md": text.replace("club", "next"),
      "../next/1-a.md": session(1),
    });
    const folders = [folder, join(folder, "../next")];
    const { published, withheld, unseen } = await prepareSite({ folders, out, installation: installationIn(root) });
    const count = (lines: readonly string[]): number => lines.filter((line) => line.startsWith("Call links")).length;
    expect([count([...published, ...withheld]), count(unseen.flatMap(({ lines }) => lines))]).toEqual([
      1,
      settings === "" ? 0 : 1,
    ]);
  });
});

describe("an answer about an attached file", () => {
  const lines = [call, address];

  it.each(["a.txt", "a.pdf"])("that a line of %s is public leaves every other doubt", async (name) => {
    const site = attaching(name, name === "a.txt" ? lines.join("\n") : await slides(lines));
    const [first] = await site.doubts();
    expect(first?.answers().public?.text).toBe(call);
    first?.answers().public?.write();
    const remaining = await site.doubts();
    expect(remaining.map(({ line }) => line)).toEqual([1]);
    remaining[0]?.answers().public?.write();
    expect((await site.publish()).warnings).toEqual([]);
  });

  it("that it is private keeps the file, off the website", async () => {
    const site = attaching("a.txt", `SECRET\n${call}`);
    (await site.doubts())[0]?.answers().moves[0]?.write();
    expect((await site.publish()).words).toEqual(["PLAIN1"]);
    expect(readFileSync(join(site.folder, "members-only/a.txt"), "utf8")).toBe(`SECRET\n${call}`);
  });
});

describe("a reading's id", () => {
  const listing = (id: string, title: string, text = "") =>
    website("", { "1-a.md": session(1, text, reading(id, `title: "${title}"`)) });

  it.each([
    ["zqacme-outage", "Outage postmortem", ""],
    ["zqacme", "An outage", ""],
    ["zqacme-outage", "Outage postmortem", "See [the report](reading:zqacme-outage)."],
  ])("stops publishing if it is %s and the title has become “%s”", async (id, title, text) => {
    const site = listing(id, title, text);
    await expect(site.prepare()).rejects.toThrow(/1-a\.md:8: This reading's id(?![^]*zqacme)/);
    const answers = (await site.doubts())[0]?.answers();
    expect([answers?.moves, answers?.public?.text]).toEqual([[], id]);
    answers?.public?.write();
    expect(await site.doubts()).toEqual([]);
  });

  it.each([
    ["zqacme-outage-2", "Zqacme outage postmortem"],
    ["gfs", "A File System"],
    ["tohab", "Tides, Oars, Harbours and Boats"],
    ["main-paper", "On Tides"],
    ["nonblocking2020", "Non-blocking Oars"],
    ["creme-brulee", "Crème brûlée"],
  ])("is no doubt if it is %s and the title is “%s”", async (id, title) => {
    expect(await listing(id, title).doubts()).toEqual([]);
  });
});
