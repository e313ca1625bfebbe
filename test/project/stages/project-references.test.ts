// `tsc -b` rechecks a project only when one that it references directly has changed, although types reach it from
// further away. So each project lists its indirect references too.
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, it } from "vitest";
import { projectRoot } from "#test/editor/paths";

function referencesOf(project: string): readonly string[] {
  const config = readFileSync(join(projectRoot, project, "tsconfig.json"), "utf8");
  return [...config.matchAll(/"path": "(.*?)"/g)].map(([, path = ""]) => posix.join(project, path));
}

it.each(referencesOf("."))("%s references every project that its references do", (project) => {
  const direct = referencesOf(project);
  expect(direct.flatMap(referencesOf).filter((each) => !direct.includes(each))).toEqual([]);
});
