// `npm start`: builds the product and shows it. See launcher/launch.ts.
import { join } from "node:path";
import { importTypeScript } from "./import-typescript.mjs";
import { root, runNode } from "./project.mjs";

function build() {
  console.log("Building IDSRG Reader, which takes a minute or two");
  runNode("scripts/build.mjs");
  runNode("scripts/package.mjs");
}

try {
  const { launch } = await importTypeScript("scripts/launcher/launch.ts");
  await launch({ root, vsix: join(root, "reading-group.vsix"), build });
} catch (error) {
  console.error(`\n${error.message}`);
  process.exitCode = 1;
}
