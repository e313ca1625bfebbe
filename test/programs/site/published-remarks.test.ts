// Remarks reach a website in a file of their own.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { prepareSite } from "#programs/site/publishing";
import { installationIn } from "#test/support/installation";
import { remarkOn, remarksPath, sessionSource } from "#test/reading/remarks/annotated";
import { first, folderOf, wordsIn } from "./remarks-folder";

async function writeSite(folder: string) {
  const out = join(folder, "../../site");
  const installation = installationIn(join(folder, "../.."));
  const site = await prepareSite({ folders: [folder], out, installation });
  await site.write();
  return { site, out };
}

it("publishes remarks beside their page and in the search index, but never their file", async () => {
  const source = Buffer.from(`\uFEFF${first}`, "utf16le");
  const folder = folderOf(source, `${sessionSource}\n[The source](${remarksPath})\n`);
  const { site, out } = await writeSite(folder);
  const found = readdirSync(out, { recursive: true, encoding: "utf8" })
    .filter((path) => /\.(?:html|json|md)$/.test(path))
    .flatMap((path) =>
      wordsIn(readFileSync(join(out, path), "utf8")).map((word) => `${path.replaceAll("\\", "/")} ${word}`),
    );
  expect(found.toSorted()).toEqual(["search.json PLAIN1", "sessions/club/s1.remarks.json PLAIN1"]);
  expect(site.unseen.flatMap(({ lines }) => lines)).toContain("PLAIN1");
});

it("links a remark's images and files from its page", async () => {
  const remarks = `## §1\n\n${remarkOn("First words", "See ![a tide](tide.svg) and [the table](tides.csv).")}`;
  const files = { "tide.svg": '<svg xmlns="http://www.w3.org/2000/svg"/>', "tides.csv": "High, low" };
  const { out } = await writeSite(folderOf(remarks, sessionSource, files));
  const json = readFileSync(join(out, "sessions/club/s1.remarks.json"), "utf8");
  const urls = [...json.matchAll(/(?:src|href)=\\"(.*?)\\"/g)].map(([, url = ""]) => url);
  expect(urls.map((url) => existsSync(join(out, "sessions/club", url)))).toEqual([true, true]);
});
