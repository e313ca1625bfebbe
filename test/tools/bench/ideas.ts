// `npm run bench ideas`: the CPU time of finding a paper's ideas, as a share of extracting its text. Each paper is
// measured once, as a reader would open it. `PAPERS` names a folder of PDFs to use instead of ours.
//
// The target is at most 10% of the CPU time of extracting the text.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { sum } from "#base/numbers";
import { findIdeas } from "#reading/ideas/find-ideas";
import { placeIdeaCards } from "#reading/ideas/place-ideas";
import { readIdeas } from "#reading/ideas/read-ideas";
import { findFloats } from "#reading/papers/structure/floats";
import { findSections } from "#reading/papers/plans/plan-anchors";
import { textOf } from "#test/support/papers/read-pdf";
import { slipway } from "#test/support/papers/slipway";

const aimPercent = 10;
const anyLab = { ids: [], lab: () => ({ title: "", scenarios: [], partial: true as const }) };
const { ideas } = readIdeas(readFileSync("sessions/ideas.yaml", "utf8"), anyLab);

async function timed<T>(work: () => T | Promise<T>): Promise<readonly [T, number]> {
  const before = process.cpuUsage();
  const result = await work();
  const { user, system } = process.cpuUsage(before);
  return [result, (user + system) / 1000];
}

const folder = process.env["PAPERS"];
const files: readonly (readonly [string, Buffer])[] = folder
  ? readdirSync(folder)
      .filter((name) => name.endsWith(".pdf"))
      .map((name) => [name, readFileSync(join(folder, name))])
  : [
      ["generated paper", slipway(15)],
      ["generated book", slipway(500)],
    ];
const share = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(1)}%`;
const extractions: number[] = [];
const detections: number[] = [];
for (const [name, file] of files) {
  const [paper, extraction] = await timed(async () => {
    const text = await textOf(file);
    // The reader finds these in any case, before it looks for ideas.
    findFloats(text.lines);
    findSections(text.lines);
    return text;
  });
  // A copy, because each page builds its own index of the catalogue.
  const [cards, detection] = await timed(() => placeIdeaCards(findIdeas(paper, [...ideas])));
  extractions.push(extraction);
  detections.push(detection);
  console.log(
    `${name}: ${cards.length} underlines in ${detection.toFixed(0)} ms, text ${extraction.toFixed(0)} ms, ${share(detection, extraction)}`,
  );
}
console.log(`All: ${share(sum(detections), sum(extractions))} (aim: at most ${aimPercent}%)`);
