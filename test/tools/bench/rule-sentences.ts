// `PAPERS=folder npm run bench rule-sentences`: prints the sentence that is found for each rule in a folder's PDFs.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { statedRules } from "#simulations/descriptions";
import { knownPapers } from "#reading/papers/identity/known-papers";
import { lacksTitle } from "#reading/papers/identity/lacks-title";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { SentenceFinder } from "#reading/papers/quotations/sentence-finder";
import { textOf } from "#test/support/papers/read-pdf";

async function printSentences(folder: string): Promise<void> {
  let found = 0;
  let all = 0;
  for (const name of readdirSync(folder).filter((each) => each.endsWith(".pdf"))) {
    const text = await textOf(readFileSync(join(folder, name)));
    const finder = new SentenceFinder(new PassageFinder(text));
    const opening = text.text.slice(0, 600).toLowerCase().replaceAll(/\P{L}/gu, "");
    const paper = knownPapers.find(
      ({ title }) =>
        !lacksTitle(text, title) && opening.includes(title.toLowerCase().replaceAll(/\P{L}/gu, "").slice(0, 20)),
    );
    for (const { lab, id, phrase, ...bounds } of statedRules.filter(
      (each) => paper && isSamePaper({ title: each.paper }, paper),
    )) {
      const sentence = finder.find(phrase, bounds)?.spans.map(({ start, end }) => text.text.slice(start, end));
      console.log(`${name}, ${lab} ${id}: ${sentence?.join("").replaceAll(/\s+/g, " ") ?? "NOT FOUND"}`);
      found += Number(sentence !== undefined);
      all++;
    }
  }
  console.log(`${found} of ${all} rules found`);
}

const folder = process.env["PAPERS"];
if (folder) await printSentences(folder);
else console.log("Set PAPERS to a folder of papers that have simulations.");
