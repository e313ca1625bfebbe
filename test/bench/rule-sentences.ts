// `npm run bench rule-sentences`: lists the rules that have a sentence in a paper but that no scenario applies, so that
// the sentence never lights up. With `PAPERS=folder`, prints instead the sentence found for each rule in those PDFs.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { labs } from "../../src/labs/index";
import { ruleLocators } from "../../src/labs/rule-locators";
import { knownPapers } from "../../src/reading/papers/known-papers";
import { lacksTitle } from "../../src/reading/papers/lacks-title";
import { PassageFinder } from "../../src/reading/papers/passages";
import { SentenceFinder } from "../../src/reading/papers/sentence-finder";
import { openStop, scenarioEnd } from "../../src/webview/path/see/stop-runs";
import { rulesInPlay } from "../../src/webview/player/rules-in-play";
import { textOf } from "../papers/read-pdf";

const locators = Object.entries(ruleLocators).flatMap(([paper, byLab]) =>
  Object.entries(byLab).flatMap(([lab, rules]) =>
    Object.entries(rules).map(([id, rule]) => ({ paper, lab, id, ...rule })),
  ),
);

async function printSentences(folder: string): Promise<void> {
  let [found, all] = [0, 0];
  for (const name of readdirSync(folder).filter((each) => each.endsWith(".pdf"))) {
    const text = await textOf(readFileSync(join(folder, name)));
    const finder = new SentenceFinder(new PassageFinder(text));
    const opening = text.text.slice(0, 600).toLowerCase().replaceAll(/\P{L}/gu, "");
    const paper = knownPapers.find(
      ({ title }) =>
        !lacksTitle(text, title) && opening.includes(title.toLowerCase().replaceAll(/\P{L}/gu, "").slice(0, 20)),
    );
    for (const { lab, id, phrase } of locators.filter((each) => each.paper === paper?.id)) {
      const sentence = finder.find(phrase)?.spans.map(({ start, end }) => text.text.slice(start, end));
      console.log(`${name}, ${lab} ${id}: ${sentence?.join("").replaceAll(/\s+/g, " ") ?? "NOT FOUND"}`);
      found += Number(sentence !== undefined);
      all++;
    }
  }
  console.log(`${found} of ${all} rules found`);
}

function printUnlit(): void {
  const unlit = labs.flatMap((lab) => {
    const applied = lab.scenarios.flatMap(({ id: scenario }) => {
      const state = openStop(lab, { target: { lab: lab.id, scenario } });
      return Array.from(
        { length: scenarioEnd(state) },
        (_, at) => rulesInPlay({ ...state, cursor: at + 1 }).applied,
      ).flat();
    });
    return locators.filter((each) => each.lab === lab.id && each.fit !== "opposite" && !applied.includes(each.id));
  });
  for (const { lab, id } of unlit) console.log(`${lab} ${id}`);
  console.log(`${unlit.length} of ${locators.length} located rules never light up (aim: 0)`);
}

const folder = process.env["PAPERS"];
if (folder) await printSentences(folder);
else printUnlit();
