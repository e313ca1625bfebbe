// Collects the licence texts of the packages that the build bundled.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../project.mjs";

const RULE = "=".repeat(80);

/** Returns the folders of the packages that contributed code to these outputs of a metafile. */
function bundledPackages(outputs) {
  const folders = outputs
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .flatMap(([path]) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []);
  return [...new Set(folders)];
}

/** Reads a package's licence and notice files or, if it has none, the licence section of its README. */
function licenceText(folder) {
  const names = readdirSync(folder).toSorted();
  const read = (name) => readFileSync(join(folder, name), "utf8").replaceAll("\r\n", "\n").trim();
  const files = names.filter((name) => /^(licen[cs]e|copying|notice)/i.test(name));
  if (files.length > 0) return files.map(read).join("\n\n");
  const readme = names.find((name) => /^readme/i.test(name));
  const section = readme && /^#+ *licen[cs]e\s+([^]*copyright[^]*)/im.exec(read(readme))?.[1];
  // The Mozilla Public License asks only that recipients are told where to find it and the source.
  const { license, repository } = JSON.parse(read("package.json"));
  if (license === "MPL-2.0") {
    const terms = "Unmodified, under the Mozilla Public License (https://www.mozilla.org/MPL/2.0/).";
    return `${section ?? ""}\n\n${terms} The source is at ${repository}.`.trim();
  }
  if (!section) throw new Error(`${folder} is bundled, but has no licence text.`);
  return section;
}

export function writeNotices(outputs) {
  const sections = bundledPackages(outputs)
    .toSorted()
    .map((path) => {
      const folder = join(root, path);
      const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
      return `${RULE}\n${name} ${version} (${license})\n${RULE}\n\n${licenceText(folder)}\n`;
    });
  const fonts = `${RULE}\nNoto Sans, subsets (OFL-1.1)\n${RULE}\n\n${readFileSync(join(root, "media/fonts/OFL.txt"), "utf8")}`;
  const introduction = "IDSRG Reader includes the following packages. NOTICE credits the data that it includes.\n";
  writeFileSync(join(root, "dist/ThirdPartyNotices.txt"), [introduction, ...sections, fonts].join("\n"));
}
