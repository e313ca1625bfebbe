// `npm run bench paper-search`: searching the text of 100 papers, each with 14 pages of 900 words. The words follow
// Zipf's law over a vocabulary of 40,000, so the commonest are on every page, which is the worst case for a query.
import { PaperTextIndex } from "#reading/search/paper-text-index";

const papers = 100;
const pages = 14;
const words = 900;
const vocabulary = 40_000;
const aimMs = 200;
let seed = 1;
const random = (): number => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
const wordOf = (rank: number): string =>
  `con${rank.toString(26).replaceAll(/\d/g, (digit) => "qrstuvwxyz".charAt(Number(digit)))}o`;
const pageText = (): string =>
  Array.from(
    { length: words },
    (_, at) => wordOf(Math.floor(vocabulary ** random())) + (at % 20 === 19 ? "." : ""),
  ).join(" ");

function cpuMs(work: () => unknown): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

const index = new PaperTextIndex();
let indexing = 0;
for (let paper = 0; paper < papers; paper++) {
  const texts = Array.from({ length: pages }, (_, page) => ({ label: String(page + 1), text: pageText() }));
  indexing += cpuMs(() => index.add(String(paper), texts));
}
console.log(`indexing, per paper: ${(indexing / papers).toFixed(0)} ms of CPU time`);
for (const [name, query] of [
  ["a rare word", wordOf(30_000)],
  ["a word on every page", wordOf(1)],
  ["six common words", [1, 2, 3, 4, 5, 6].map(wordOf).join(" ")],
  ["the start of one word in twenty-six", "conb"],
] as const) {
  const ms = cpuMs(() => index.search(query));
  console.log(`${name.padEnd(38)} ${ms.toFixed(0).padStart(4)} ms, ${(ms / aimMs).toFixed(2)} of the ${aimMs} ms aim`);
}
