// The pictures of shared notes, and of a reading plan's notes, on a website.
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { renderPath } from "#reading/path/render-path";
import { createLabRegistry } from "#programs/site/read/read-labs";
import { sessionText } from "#test/reading/session/session-text";
import { folderWith, publishable } from "./publishable";

const png = (pixels: string): Buffer =>
  Buffer.from(`\x89PNG\r\n\x1A\n\0\0\0\x03IDAT${pixels}CRC.\0\0\0\x03eXIfGPSCRC.\0\0\0\0IENDCRC.`, "latin1");
const pasted = (name: string): string => `![Picture](../pictures/n-${name}.pasted.png)`;

function project(body: string, publish = "[notes]"): string {
  return folderWith({
    "sessions/club/season.md": `---\nid: club\ntitle: Club\npublish: ${publish}\n---\n`,
    "sessions/club/9-test.md": sessionText(),
    "notes/club/9-test.ada.md": `# Notes\n\n## Note ^n-1\n\n${body}\n`,
    "notes/pictures/n-one.pasted.png": png("ONE"),
    "notes/pictures/n-two.pasted.png": png("TWO"),
    "notes/pictures/n-1.ab12cd34-70-24.png": png("CROP"),
    "notes/pictures/n-text.pasted.png": "Words",
    "notes/pictures/passport.png": png("OWN"),
  });
}

async function publish(root: string) {
  const site = await publishable(join(root, "sessions/club"));
  const html = [...site.content.notes.values()]
    .flat()
    .map((note) => JSON.stringify(note))
    .join();
  return { site, html, paths: site.copies().map(([path]) => path) };
}

it("a published note's picture is copied without its metadata, and is disclosed", async () => {
  const { site, html, paths } = await publish(project(`${pasted("one")} ![Far](https://example.org/a.png)`));
  expect(html.match(/<img[^>]*>/g)).toEqual([String.raw`<img src=\"pictures/n-one.pasted.png\" alt=\"Picture\">`]);
  expect(paths).toEqual(["sessions/club/pictures/n-one.pasted.png"]);
  expect([site.text.includes("IDATONE"), site.text.includes("GPS")]).toEqual([true, false]);
  expect(site.disclosure().published.join()).toContain("The picture n-one.pasted.png in a note (ada");
});

it("a picture that is shown twice is disclosed once", async () => {
  const { site } = await publish(project(`${pasted("one")} ${pasted("one")}`));
  expect(site.disclosure().published.filter((line) => line.startsWith("The picture"))).toEqual([
    "The picture n-one.pasted.png in a note (ada, 1 kB)",
  ]);
});

it.each([
  `Open %%${pasted("two")}%%`,
  `Open\n\n<!-- private -->\n\n${pasted("two")}\n\n<!-- /private -->`,
  `Open\n\n#private/start\n${pasted("two")}\n#private/end`,
  `${pasted("two")} #private`,
  `Open \`${pasted("two")}\``,
])("the picture in %j is not published", async (body) => {
  const { html, paths } = await publish(project(body));
  expect([paths, html.includes("<img")]).toEqual([[], false]);
});

it("a private note's quotation and the picture of its formula are not published", async () => {
  const crop = "n-1.ab12cd34-70-24.png";
  const quoted = `> ![Area on p. 3](../pictures/${crop})\n>\n> Hence [formula] holds.\n>\n> — one, p. 3\n\nWhy?`;
  const open = await publish(project(quoted));
  expect([...open.site.content.notes.values()].flat()).toMatchObject([
    { citation: { quotation: "Hence [formula] holds.", picture: `../pictures/${crop}` } },
  ]);
  const { site, html, paths } = await publish(project(`${quoted} #private`));
  expect(paths).toEqual([]);
  expect(site.text + html).not.toMatch(/IDATCROP|ab12cd34|\[formula]/);
});

it("no picture is published unless notes are", async () => {
  expect((await publish(project(pasted("one"), "[]"))).paths).toEqual([]);
});

it.skipIf(process.platform === "win32")("any other file is left out, with a warning", async () => {
  const root = project(`![Mine](../pictures/passport.png) ${["link", "gone", "text"].map(pasted).join(" ")}`);
  symlinkSync(join(root, "notes/pictures/passport.png"), join(root, "notes/pictures/n-link.pasted.png"));
  const { site, html, paths } = await publish(root);
  expect([paths, html.includes("<p>Mine Picture Picture Picture</p>")]).toEqual([[], true]);
  expect(site.warnings().filter((warning) => warning.includes("is left out"))).toHaveLength(4);
});

it("a reading plan's note gets the addresses of its images and files", async () => {
  const plan = '[{ read: "§1", text: "See ![a tide](tide.png) and [the table](tides.csv)." }]';
  const readings = `[{ id: one, role: primary, kind: paper, title: Tides, authors: [], plan: ${plan} }]`;
  const root = folderWith({
    "sessions/club/1.md": `---\nid: s1\nnumber: 1\ntitle: Tides\nmeeting: 2099-03-04\nreadings: ${readings}\n---\n`,
  });
  const { season } = (await publishable(join(root, "sessions/club"))).content;
  const path = renderPath(season, season.sessions[0]!, createLabRegistry([]), "en-GB", (target) =>
    target.kind === "file" ? `files/${target.path}` : undefined,
  );
  expect(path.readings[0]!.steps[0]!.html).toMatch(/<img [^>]*src="files\/tide.png".*<a href="files\/tides.csv"/);
});
