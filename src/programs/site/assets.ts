// Reads the files that every website copies from the installation.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { decodeUnicode } from "#base/unicode";
import type { Covers } from "#reading/scenes/cover-key";
import { pdfResourceFolders } from "#programs/wire/paper-file";
import type { SiteLab, Stills } from "./content";
import { listFolder, readText } from "./files";
import type { SiteFiles } from "./write/output-folder";
import { guidePosterName } from "#reading/library-topics";
import { iconPath, type Poster, posterPath } from "./posters";
import { shippedLabs } from "./read/read-labs";

/** The panels' bundles, the site's own scripts, the posters, and the licences of what they contain. */
export async function readAssets(
  dist: string,
  pictured: readonly SiteLab[],
  guides: readonly string[],
): Promise<SiteFiles> {
  const isUsed =
    /^(?:(?:reader|ask|ask-tab|lab|site)\.css|(?:reader|ask|players|start|stage|drawings|read-it|run-view|discussion|meeting|engine|director|sandbox|tokenizer|highlighter|privacy-filter|site(?:-\w+)?|shared-[\w-]+)\.js|[\w-]+\.woff2)$/;
  const paths = [
    ...(await listFolder(join(dist, "webview"))).filter((name) => isUsed.test(name)),
    ...shippedLabs.map(({ id }) => `labs/${id}.js`),
  ];
  const assets = await Promise.all(
    paths.map(async (path) => [path, await readFile(join(dist, "webview", path))] as const),
  );
  const root = join(dist, "..");
  // A .vsix renames LICENSE to LICENSE.txt.
  const legal = (await listFolder(root))
    .filter((name) => /^(?:LICENSE|NOTICE)\b/.test(name))
    .map((name) => join(root, name));
  const notices = await Promise.all(
    [...legal, join(dist, "ThirdPartyNotices.txt")].map((path) => readFile(path).then(decodeUnicode)),
  );
  return new Map<string, string | Uint8Array>([
    ...assets,
    ...(await readViewer(dist)),
    ...(await readPosters(dist, pictured, guides)),
    ["licences.txt", `\uFEFF${notices.join("\n\n")}`],
  ]);
}

/** A quick build has none. */
export async function readStills(dist: string): Promise<Stills> {
  const [covers = "{}", opening] = await Promise.all(
    ["covers.json", "opening.html"].map((name) => readText(join(dist, "first-paint", name))),
  );
  return { covers: JSON.parse(covers) as Covers, opening };
}

/** The PDF viewer, with the character maps, fonts and decoders that pdf.js asks for. */
async function readViewer(dist: string): Promise<SiteFiles> {
  const isUsed = /^(?:paper\.css|(?:paper|annotated-pdf|pdf-(?:library|tools|worker-source|shared-\w+))\.js)$/;
  const files = new Map<string, Uint8Array>();
  for (const name of await listFolder(join(dist, "webview")))
    if (isUsed.test(name)) files.set(name, await readFile(join(dist, "webview", name)));
  for (const folder of Object.values(pdfResourceFolders))
    for (const name of await listFolder(join(dist, "pdf", folder)))
      files.set(`pdf/${folder}/${name}`, await readFile(join(dist, "pdf", folder, name)));
  return files;
}

/** `guides` are the ids of the built-in guides on the site. */
async function readPosters(dist: string, labs: readonly SiteLab[], guides: readonly string[]): Promise<SiteFiles> {
  const index = await readText(join(dist, "posters/posters.json"));
  if (index === undefined) throw new Error("This build has no posters, which a website needs. Run `npm run build`.");
  const drawn = JSON.parse(index) as Record<string, Poster>;
  const files = new Map<string, string | Uint8Array>();
  for (const [name, { light, dark }] of Object.entries(drawn)) {
    const isLab = labs.some(({ id }) => id === name);
    if (isLab || guides.some((id) => guidePosterName(id) === name))
      files.set(posterPath(name, "light"), light).set(posterPath(name, "dark"), dark);
    if (isLab) files.set(posterPath(name, "preview"), await readFile(join(dist, posterPath(name, "preview"))));
  }
  files.set(iconPath, await readFile(join(dist, iconPath)));
  return files;
}
