// Global setup for `npm run test:unit`: updates as much of dist/ as the selected files read.
import { execFileSync } from "node:child_process";
import { relative } from "node:path";
import type { TestProject } from "vitest/node";
import { projectRoot } from "../../editor/paths.ts";
import { ImportGraph } from "./import-graph.ts";
import { needsPictures } from "./test-files.ts";

export function setup({ vitest }: TestProject): void {
  const paths = vitest.state.getPaths().map((path) => relative(projectRoot, path).replaceAll("\\", "/"));
  const graph = new ImportGraph(projectRoot);
  if (!paths.some((path) => needsPictures(path) || graph.needsBuild(path))) return;
  const flags = paths.some(needsPictures) ? [] : ["--quick"];
  execFileSync(process.execPath, ["scripts/build.mjs", ...flags], { cwd: projectRoot, stdio: "inherit" });
}
