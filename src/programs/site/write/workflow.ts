// Writes the GitHub Actions workflow that deploys a website to GitHub Pages.
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { promisify } from "node:util";
import type { Audience } from "#reading/model/session";
import { ignoring } from "#programs/wire/failures";
import { leavesFolder, listFolder, readText } from "../files";
import { editFiles } from "./write-files";

export const workflowPath = ".github/workflows/idsrg-site.yml";

/** Writes the workflow into the repository at `project`. An existing workflow is never overwritten. */
export async function writeWorkflow(project: string, folders: readonly string[], out: string): Promise<void> {
  const inProject = (path: string): string => {
    const route = relative(resolve(project), resolve(path));
    if (route === "" || leavesFolder(route))
      throw new Error(`The workflow cannot use ${path}, which is not a folder within ${resolve(project)}.`);
    // These paths go into YAML and a shell command, where anything else could be interpreted.
    const portable = route.split(sep).join("/");
    if (!/^[\p{L}\p{N}_.][\p{L}\p{N}_. /-]*$/u.test(portable))
      throw new Error(`The workflow cannot use ${path}. Use only letters, digits, spaces and hyphens in its name.`);
    return `"${portable}"`;
  };
  const text = workflowYaml(folders.map(inProject), inProject(out));
  const file = join(project, workflowPath);
  const existing = await readText(file);
  if (existing !== undefined && essentials(existing) === essentials(text)) return;
  if (existing !== undefined) throw new Error(`${workflowPath} already exists. Edit it, or delete it and try again.`);
  editFiles([{ path: file, before: undefined, after: text }]);
}

/** Omits what varies between releases and checkouts, so that a workflow written earlier counts as the same one. */
const essentials = (workflow: string): string =>
  workflow
    .split(/\r?\n/)
    .filter((line) => !line.startsWith("#") && !line.includes('-f "$IDSRG_PACKAGE"'))
    .map((line) => line.replace(/@v\d+$/, ""))
    .join("\n")
    .replace(/^ +- uses: actions\/setup-node\n(?: {8}.*\n)*/m, "");

const workflowYaml = (
  folders: readonly string[],
  out: string,
): string => `# Deploys the reading group's website. In Settings > Pages, set the source to "GitHub Actions".
# By default it deploys the committed folder ${out}. To rebuild the site on every push instead, set the repository
# variable IDSRG_PACKAGE to the path of IDSRG Reader's .tgz package in this repository.
name: Publish website

on:
  push:
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

jobs:
  deploy:
    if: github.ref_name == github.event.repository.default_branch
    runs-on: ubuntu-latest
    concurrency: pages
    environment:
      name: github-pages
      url: \${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        if: vars.IDSRG_PACKAGE != ''
        with:
          node-version: 26
      - name: Rebuild the site
        if: vars.IDSRG_PACKAGE != ''
        env:
          IDSRG_PACKAGE: \${{ vars.IDSRG_PACKAGE }}
        run: |
          if [ -f "$IDSRG_PACKAGE" ]; then IDSRG_PACKAGE="./$IDSRG_PACKAGE"; fi
          npm install --prefix "$RUNNER_TEMP/idsrg" "$IDSRG_PACKAGE"
          "$RUNNER_TEMP/idsrg/node_modules/.bin/idsrg" ${["site", ...folders, "--out", out].join(" ")}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${out}
      - id: deployment
        uses: actions/deploy-pages@v5
`;

const pagesArePublic = "A GitHub Pages site is normally public, even if its repository is private";

/** Returns why the repository at `project` must not get the workflow, which would replace its Pages site. */
export async function objectionToPages(project: string, audience: Audience): Promise<string | undefined> {
  if (audience === "internal") return `${pagesArePublic}, so an internal site gets no workflow.`;
  if (existsSync(join(project, workflowPath))) return undefined;
  const folder = join(project, dirname(workflowPath));
  const names = (await listFolder(folder)).filter((name) => /\.ya?ml$/.test(name));
  const workflows = await Promise.all(names.map((name) => readText(join(folder, name))));
  const branches = await promisify(execFile)("git", ["branch", "--all", "--list", "gh-pages", "*/gh-pages"], {
    cwd: project,
  }).catch(ignoring("a folder outside Git has no branches"));
  const hasSite =
    Boolean(branches?.stdout) ||
    workflows.some((text = "") => /deploy-pages|gh-pages|github-pages|gh-deploy/.test(text)) ||
    ["CNAME", "_config.yml", "docs/CNAME", "docs/_config.yml"].some((path) => existsSync(join(project, path)));
  return hasSite
    ? "This repository already has a Pages site, which the workflow would replace. Publish into a subfolder of that site instead."
    : undefined;
}

/** For an internal site. Throws if the workflow deploys `out`, so the workflow's own rebuild fails too. */
export async function refuseIfDeployed(out: string): Promise<void> {
  for (let project = resolve(out); project !== dirname(project);) {
    project = dirname(project);
    const workflow = await readText(join(project, workflowPath));
    if (workflow?.includes(`path: "${relative(project, resolve(out)).split(sep).join("/")}"`))
      throw new Error(
        `${join(project, workflowPath)} would deploy this internal site. ${pagesArePublic}. Delete the workflow, or make the site public.`,
      );
  }
}
