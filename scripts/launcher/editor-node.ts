// Provides the Node that runs the editor's server, which may be newer than the one that runs this script.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Release, runsOn } from "./releases";

/** "own" is the Node that runs this script. micromamba fetches conda-forge's. */
export type NodeSource = "own" | "conda-forge";

export const nodeIn = (folder: string): string => join(folder, "bin/node");

export const hasMicromamba = (): boolean => spawnSync("micromamba", ["--version"]).status === 0;

export function installNode(release: Release, source: NodeSource, folder: string): void {
  if (source === "conda-forge") {
    const from = ["--override-channels", "--channel", "conda-forge", `nodejs=${release.node}`];
    execFileSync("micromamba", ["create", "--quiet", "--yes", "--prefix", folder, ...from], { stdio: "inherit" });
    return;
  }
  if (!runsOn(release, process.versions.node)) {
    throw new Error(
      `The editor needs Node ${Number.parseInt(release.node)} or later, and this is ${process.versions.node}. ` +
        "Use a newer Node, or install micromamba, which will fetch one from conda-forge.",
    );
  }
  mkdirSync(dirname(nodeIn(folder)), { recursive: true });
  symlinkSync(process.execPath, nodeIn(folder));
}
