// Packages the current build as reading-group.vsix. Arguments are passed on to `vsce package`.
import { runNode } from "./project.mjs";

const args = process.argv.slice(2);
runNode(
  "node_modules/@vscode/vsce/vsce",
  "package",
  ...args,
  ...(args.includes("--out") ? [] : ["--out", "reading-group.vsix"]),
  "--no-dependencies",
  "--allow-missing-repository",
  "--no-rewrite-relative-links",
  "--readme-path=dist/details.md",
  "--changelog-path=dist/changelog.md",
);
