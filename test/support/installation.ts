// An installation for the tests of privacy. It has stand-in posters, so a quick build is enough. It has no built-in
// guides, which take most of the time to render, and its pages' scripts are empty, because the last check reads all
// of them before it refuses a site.
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { iconPath } from "#programs/site/posters";
import { shippedLabs } from "#programs/site/read/read-labs";
import { projectRoot } from "#test/editor/paths";

/** Creates the installation inside `root`, and returns its path. */
export function installationIn(root: string): string {
  const installation = join(root, "installation");
  const dist = join(installation, "dist");
  for (const folder of ["posters", "webview/labs"]) mkdirSync(join(dist, folder), { recursive: true });
  writeFileSync(join(dist, "posters/posters.json"), "{}");
  for (const path of [iconPath, "ThirdPartyNotices.txt", ...shippedLabs.map(({ id }) => `webview/labs/${id}.js`)])
    writeFileSync(join(dist, path), "");
  const thread = "webview/pdf-thread.js";
  writeFileSync(join(dist, thread), `import "${pathToFileURL(join(projectRoot, "dist", thread)).href}";`);
  // The last check finds the pages' own labels here.
  copyFileSync(join(projectRoot, "dist/publishing.js"), join(dist, "publishing.js"));
  return installation;
}
