// `npm run bench site`: how long the built `idsrg site` takes for a season of 100 sessions, each a full-length guide.
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "#test/editor/paths";
import { siteProject } from "#test/support/site-project";

const sessions = 100;
const targetSeconds = 10;

const guide = readFileSync(join(projectRoot, "sessions/classics/1-raft.md"), "utf8")
  // The remarks are on the paper, and not part of the guide's page.
  .replace(/^ +remarks: .*\n/m, "")
  // The copies cannot link to the other sessions of the guide's own season.
  .replaceAll(/\]\((?:session|point|reading):[^)]*\)/g, "](https://papers.example/)");

const project = siteProject();
for (let number = 4; number <= sessions; number++) {
  const text = guide
    .replace(/^id: raft$/m, `id: s${number}`)
    .replace(/^number: .*$/m, `number: ${number}`)
    .replaceAll(/\braft(?=\.\w+\.\d)/g, `s${number}`);
  project.write(`sessions/spring/${number}-copy.md`, text);
}
const start = performance.now();
execFileSync(process.execPath, [join(projectRoot, "dist/cli.js"), "site", project.season, "--out", project.out], {
  // The output quotes all the text that becomes public, which is more than a pipe's buffer holds.
  stdio: ["ignore", "ignore", "pipe"],
  encoding: "utf8",
  env: { ...process.env, IDSRG_PERSONAL_FOLDER: join(project.root, "personal") },
});
const seconds = (performance.now() - start) / 1000;
rmSync(project.root, { recursive: true });
console.log(`Published ${sessions} sessions in ${seconds.toFixed(1)} s (target: at most ${targetSeconds} s).`);
