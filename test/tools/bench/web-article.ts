// `npm run bench web-article` gets generated articles from a mock host, and prints the CPU time of this process and
// the browser's until the PDF is ready. Each run has a new page, so it includes loading the typesetter. Linux only.
import { downloadArticle } from "#programs/host/library/download/articles";
import { launchBrowser } from "#test/editor/browser";
import { cpuTime, untilIdle } from "#test/editor/cpu-time";
import { openTypesetter } from "#test/pages/typesetter";
import { blogPage, proseOf, startMockHost } from "#test/support/papers/web-pages";

const WORDS = 10_000;
const SECONDS_MAX = 3;
const RUNS = 3;

/** Has a heading, a block of code, a list and a link for every few paragraphs. */
function articleOf(words: number): string {
  let html = "";
  let count = 0;
  for (const [index, text] of proseOf(words / 20).entries()) {
    if (count >= words) break;
    if (index % 6 === 0)
      html += `<h2>Section ${index}</h2><pre>for clerk in clerks:\n    clerk.count(${index})</pre><ul><li>One<li><a href="/${index}">Two</a></ul>`;
    html += `<p>${text}</p>`;
    count += text.split(" ").length;
  }
  return blogPage("A long article", html);
}

const host = await startMockHost({ "/1": articleOf(WORDS), "/10": articleOf(10 * WORDS) });
const browser = await launchBrowser();

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return cpuTime() / 1000 + (user + system) / 1e6;
}

async function measure(path: string): Promise<number> {
  const times: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    const { page, typesetter } = await openTypesetter(browser);
    await untilIdle();
    const before = cpuSeconds();
    await downloadArticle([host.origin + path], {
      signal: new AbortController().signal,
      progress: () => {},
      typesetter,
    });
    times.push(cpuSeconds() - before);
    await page.close();
  }
  return times.toSorted((one, other) => one - other)[RUNS >> 1]!;
}

const [short, long] = [await measure("/1"), await measure("/10")];
console.log(`An article of ${WORDS} words: ${short.toFixed(2)} CPU seconds (target: at most ${SECONDS_MAX})`);
console.log(`Ten times the words: ${(long / short).toFixed(1)} times the CPU time (target: at most 10)`);
await browser.close();
host.close();
