// `npm run bench first-look`: the CPU time from a PDF's bytes to its first look and reading plan, compared with
// pdf.js extracting the text alone. Drawing is not included. `PAPERS` names a folder of PDFs to use instead of ours.
//
// The target is at most twice the CPU time of extracting the text.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { getDocument, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";
import { firstLook } from "#reading/papers/plans/first-look";
import { suggestPlan } from "#reading/papers/plans/suggested-plan";
import { textOf } from "#test/support/papers/read-pdf";
import { slipway } from "#test/support/papers/slipway";

const runs = 5;
const aim = 2;

async function extractOnly(file: Buffer): Promise<number> {
  const task = getDocument({ data: new Uint8Array(file), verbosity: VerbosityLevel.ERRORS });
  const pdf = await task.promise;
  for (let page = 1; page <= pdf.numPages; page++) await (await pdf.getPage(page)).getTextContent();
  await task.destroy();
  return pdf.numPages;
}

async function analyse(file: Buffer): Promise<void> {
  const paper = await textOf(file);
  firstLook(paper);
  suggestPlan(paper.lines);
}

async function cpuMs(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

const median = (times: readonly number[]): number => times.toSorted((a, b) => a - b)[times.length >> 1] ?? NaN;

const folder = process.env["PAPERS"];
const files: readonly (readonly [string, Buffer])[] = folder
  ? readdirSync(folder)
      .filter((name) => name.endsWith(".pdf"))
      .map((name) => [name, readFileSync(join(folder, name))])
  : [
      ["generated paper", slipway(15)],
      ["generated book", slipway(500)],
    ];
for (const [name, file] of files) {
  const pages = await extractOnly(file);
  const theirs: number[] = [];
  const ours: number[] = [];
  for (let run = 0; run < (pages > 100 ? 1 : runs); run++) {
    theirs.push(await cpuMs(() => extractOnly(file)));
    ours.push(await cpuMs(() => analyse(file)));
  }
  const base = median(theirs);
  const total = median(ours);
  console.log(
    `${name}, ${pages} pages: ${total.toFixed(0)} ms, pdf.js ${base.toFixed(0)} ms, ratio ${(total / base).toFixed(2)} (aim: ${aim})`,
  );
}
