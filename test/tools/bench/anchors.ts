// `PAPERS=folder npm run bench anchors`: prints the line at which each step of the built-in reading plans is anchored,
// for someone to check. The PDFs are named after their readings, as in `gfs.pdf` or `gfs.acm.pdf`.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { allSessions } from "#programs/host/library/catalogue";
import { anchorPlan } from "#reading/papers/plans/plan-anchors";
import { textOf } from "#test/support/papers/read-pdf";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";

const folder = process.env["PAPERS"];
const readings = allSessions(shippedCatalogue()).flatMap(({ session }) => session.readings);
let files = 0;
let anchored = 0;
let all = 0;
for (const name of folder === undefined ? [] : readdirSync(folder)) {
  const plan = readings.find(({ id }) => name.startsWith(`${id}.`))?.plan;
  if (!plan) continue;
  const { lines } = await textOf(readFileSync(join(folder ?? "", name)));
  files++;
  for (const [index, range] of anchorPlan(plan, lines).entries()) {
    const line = range && lines[range.start];
    const { number = "", title = "" } = plan[index] ?? {};
    console.log(`${name}  §${number} ${title}  →  ${line ? `p. ${line.page}: ${line.text}` : "no position"}`);
    anchored = anchored + Number(line !== undefined);
    all = all + 1;
  }
}
console.log(
  files === 0 ? "Set PAPERS to a folder of PDFs." : `${anchored} of ${all} steps anchored in ${files} files (aim: 95%)`,
);
