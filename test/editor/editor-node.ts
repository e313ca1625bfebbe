// Provides the Node that runs the editor's server, which may be newer than the one that runs the tests.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";

export const nodeIn = (folder: string): string => join(folder, "bin/node");

/** Installs conda-forge's build of `version` in `folder`. Without micromamba, links to this Node if new enough. */
export function installNode(version: string, folder: string): void {
  const hasMicromamba = spawnSync("micromamba", ["--version"]).status === 0;
  if (hasMicromamba) {
    const source = ["--override-channels", "--channel", "conda-forge", `nodejs=${version}`];
    execFileSync("micromamba", ["create", "--quiet", "--yes", "--prefix", folder, ...source], { stdio: "inherit" });
    return;
  }
  const major = Number.parseInt(version);
  if (Number.parseInt(process.versions.node) < major) {
    throw new Error(
      `The editor needs Node ${major} or later, and this is ${process.versions.node}. ` +
        "Use a newer Node, or install micromamba, which will fetch one from conda-forge.",
    );
  }
  mkdirSync(dirname(nodeIn(folder)), { recursive: true });
  symlinkSync(process.execPath, nodeIn(folder));
}
