// The pictures that a note shows on its card and in the exports.
import { expect, it, vi } from "vitest";
import { home, sharingAs } from "#test/support/stand-in/window";
import { noteSaying, openBoats, openClub } from "../fixtures/club";
import type { User } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const pasted = (name: string): string => `![Picture](../pictures/n-${name}.pasted.png)`;
const files = {
  [`${home}/pictures/n-mine.pasted.png`]: "MINE",
  [`${home}/pictures/n-secret.pasted.png`]: "SECRET",
  [`${home}/attachments/My sketch.jpg`]: "SKETCH",
  "/reader/passport.png": "PASSPORT",
  "/club/notes/pictures/n-bo.pasted.png": "BO",
};

/** Returns what each of a note's images loads. */
async function imagesOn({ call }: Awaited<ReturnType<typeof openBoats>>, id: string): Promise<readonly string[]> {
  const { html = "" } = (await call("ready", {})).notes.find((note) => note.id === id)!;
  const images = [...html.matchAll(/<img (?:data-file="(.*?)" data-from="(.*?)")?/g)];
  return Promise.all(
    images.map(([, path = "", from]) =>
      call("image", { path, from }).then(
        ({ bytes }) => new TextDecoder().decode(bytes),
        () => "missing",
      ),
    ),
  );
}

it.each([
  [pasted("mine"), ["MINE"]],
  ["![[n-mine.pasted.png|200]] ![[My sketch.jpg]] ![](../attachments/My%20sketch.jpg)", ["MINE", "SKETCH", "SKETCH"]],
  [`${pasted("gone")} ![](../../passport.png)`, ["missing", "missing"]],
  ["![](https://example.org/a.png) ![](//example.org/a.png) ![](data:image/png;base64,a.png) [[My sketch.jpg]]", []],
])("a personal note with %s shows %j", async (body, expected) => {
  const page = await openBoats((await openClub({ files })).services);
  await page.change({ kind: "add", note: noteSaying(body) });
  expect(await imagesOn(page, "n-1")).toEqual(expected);
});

it("another member's note shows only the group's pictures", async () => {
  const theirs = `## Note ^n-c\n\n${pasted("bo")} ${pasted("mine")} ![](../../../reader/passport.png) ![[My sketch.jpg]]\n`;
  const { services } = await openClub({ files: { ...files, "/club/notes/spring/1-boats.bo.md": theirs } });
  expect(await imagesOn(await openBoats(services), "n-c")).toEqual(["BO", "missing", "missing", "missing"]);
});

it.each([
  ["/club/notes/pictures/n-secret.pasted.png", "/reader/passport.png"],
  ["/club/notes/pictures", `${home}/pictures`],
])("a link at %s does not make another member's note show the reader's file", async (path, target) => {
  const theirs = `## Note ^n-c\n\n${pasted("secret")}\n`;
  const { services, disk } = await openClub({ files: { ...files, "/club/notes/spring/1-boats.bo.md": theirs } });
  disk.symlink(path, target);
  expect(await imagesOn(await openBoats(services), "n-c")).toEqual(["missing"]);
});

it("an exported note does not get the picture that a private note shows under the same name", async () => {
  const user: User = ({ kind, choices }) =>
    kind === "notification" ? undefined : kind === "save" ? "/reader/out/brief.html" : choices[0];
  const { services, disk, settle } = await openClub({ files, user, settings: sharingAs("ada") });
  const { call, change } = await openBoats(services);
  const text = "Shared ![[My sketch.jpg]]";
  await change({ kind: "add", note: noteSaying(text) });
  await change({ kind: "add", note: noteSaying("![[My sketch.jpg]] #private", "n-2") });
  const items = [{ context: "", text }];
  await call("exportNotebook", { title: "Brief", subtitle: "", lists: [{ title: "Notes", items }] });
  await settle();
  expect(disk.textsUnder("/reader/out")["brief.html"]).toContain("Shared My sketch.jpg");
});

it("both HTML exports render a note as its card does, and no picture of a private note", async () => {
  let count = 0;
  const user: User = ({ kind, choices }) =>
    kind === "notification" ? undefined : kind === "save" ? `/reader/out/${count++}.html` : choices[0];
  const { services, disk, settle } = await openClub({ files, user });
  const { call, change } = await openBoats(services);
  const text = String.raw`**Half** is $\frac{n}{2}$ ${pasted("mine")} ![Far](https://example.org/a.png)`;
  const texts = [text, `${pasted("secret")} #private`, `${pasted("secret")} <!-- Aside -->`];
  for (const [at, body] of texts.entries()) await change({ kind: "add", note: noteSaying(body, `n-${at}`) });
  await services.run("idsrg.exportSession", undefined);
  const items = texts.map((each) => ({ context: "", text: each }));
  await call("exportNotebook", { title: "Brief", subtitle: "", lists: [{ title: "Notes", items }] });
  await settle();
  const exports = Object.values(disk.textsUnder("/reader/out"));
  expect(exports).toHaveLength(2);
  for (const html of exports) {
    expect(html).toMatch(/<strong>Half<\/strong> is <math.*<mfrac/);
    expect(html).toContain("img-src data:;");
    expect(html.match(/<img[^>]*>/g)).toEqual([`<img src="data:image/png;base64,${btoa("MINE")}" alt="Picture">`]);
    expect(html).not.toContain(btoa("SECRET"));
  }
});

/** Exports notes with a pasted picture, an embedded one, an area's image, and four that must not leave. */
async function exportPictures(name: string, format: string) {
  const user: User = ({ kind, choices }) =>
    kind === "notification"
      ? undefined
      : kind === "save"
        ? `/reader/out/${name}`
        : choices[format === "Markdown" && choices[0] === "HTML" ? 1 : 0];
  const area = { [`${home}/pictures/n-2.png`]: "AREA", [`${home}/pictures/n-3.png`]: "SECRET" };
  const { services, disk, settle } = await openClub({ files: { ...files, ...area }, user });
  const { call, change } = await openBoats(services);
  const text = `${pasted("mine")} ![[My sketch.jpg|200]] ![Mine](../../passport.png)`;
  const commented = `${pasted("secret")} %%${pasted("secret")}%%`;
  await change({ kind: "add", note: noteSaying(text) });
  await change({ kind: "add", note: noteSaying(commented, "n-4") });
  for (const [id, body] of Object.entries({ "n-2": "A figure", "n-3": `${pasted("secret")} #private` })) {
    const box = { left: 0, right: 9, top: 9, bottom: 0 };
    const citation = { reading: "boats", page: "1", quotation: "", area: box, picture: `../pictures/${id}.png` };
    await change({ kind: "add", note: { ...noteSaying(body, id), citation } });
  }
  const items = [text, commented].map((each) => ({ context: "", text: each }));
  if (format !== "brief") await services.run("idsrg.exportSession", undefined);
  else await call("exportNotebook", { title: "B", subtitle: "", lists: [{ title: "N", items }] });
  await settle();
  const { [name]: main = "", ...others } = disk.textsUnder("/reader/out");
  return { main, others };
}

it("a Markdown export links to copies of its notes' pictures, and copies no others", async () => {
  const { main, others } = await exportPictures("my (1).md", "Markdown");
  const linked = [...main.matchAll(/!\[.*?\]\((.*?)\)/g)].map(([, href = ""]) => others[decodeURIComponent(href)]);
  expect(linked.toSorted()).toEqual(["AREA", "MINE", "SKETCH"]);
  expect(Object.keys(others)).toHaveLength(3);
});

it.each([
  ["a.html", "HTML", ["AREA", "MINE", "SKETCH"]],
  ["a.md", "brief", ["MINE", "SKETCH"]],
])("%s, exported as %s, contains the pictures %j", async (name, format, expected) => {
  const { main } = await exportPictures(name, format);
  expect([...main.matchAll(/base64,([\w+/=]+)/g)].map(([, data = ""]) => atob(data)).toSorted()).toEqual(expected);
});
