// `npm run bench train` measures the time and memory needed to count all n-grams of up to five words in 5 MB of text,
// compared with a plain string map. Each runs in its own process, so that memory freed late is not charged to the
// other.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { NgramCounts } from "#simulations/charts/language-model/ngram-counts";
import { Vocabulary } from "#simulations/charts/language-model/vocabulary";
import { keyedRandom, randomPurpose } from "#simulator/kernel/random";

const order = 5;
const bytes = 5_000_000;
const vocabulary = 40_000;
const runs = 3;

/**
 * Generates invented words with a Zipf distribution. Every second word depends on its predecessor, as in natural
 * language.
 */
function textOf(): string {
  const syllables = "ba de fi ko lu ma ne pi ro su ta ve".split(" ");
  const word = (number: number): string =>
    (number < syllables.length ? "" : word(Math.floor(number / syllables.length) - 1)) +
    (syllables[number % syllables.length] ?? "");
  const words = Array.from({ length: vocabulary }, (_, number) => word(number));
  const parts: string[] = [];
  for (let at = 0, length = 0, last = 0; length < bytes; at++) {
    const drawn = keyedRandom(1, randomPurpose.pick, at);
    last = at % 2 === 0 ? Math.floor(vocabulary ** drawn) - 1 : (last * 31 + Math.floor(12 ** drawn)) % vocabulary;
    const next = words[last] ?? "";
    parts.push(next);
    length += next.length + 1;
  }
  return parts.join(" ");
}

function withTable(text: string) {
  const vocabulary = new Vocabulary();
  const sequences = new NgramCounts(order);
  sequences.add(vocabulary.read(text));
  return { size: sequences.distinct, kept: [vocabulary, sequences] };
}

function withMap(text: string) {
  const words = text.split(" ");
  const counts = new Map<string, number>();
  for (const end of words.keys()) {
    let key = "";
    for (let length = 1; length <= order && length <= end + 1; length++) {
      key = length === 1 ? (words[end] ?? "") : `${words[end + 1 - length]} ${key}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  }
  return { size: counts.size, kept: counts };
}

interface Measured {
  readonly ms: number;
  readonly megabytes: number;
  readonly size: number;
}

function measured(train: typeof withTable | typeof withMap): Measured {
  const text = textOf();
  const used = (): number => {
    globalThis.gc?.();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return (heapUsed + arrayBuffers) / 1e6;
  };
  const before = used();
  const start = performance.now();
  const trained = train(text);
  const ms = performance.now() - start;
  const megabytes = used() - before;
  // Referencing `kept` here keeps it alive until the memory has been measured.
  return { ms, megabytes, size: trained.kept ? trained.size : 0 };
}

const only = process.env.BENCH_TRAIN;
if (only !== undefined) console.log(JSON.stringify(measured(only === "table" ? withTable : withMap)));
else {
  const self = ["--expose-gc", "--max-old-space-size=4096", fileURLToPath(import.meta.url)];
  const run = (which: string): Measured =>
    JSON.parse(
      execFileSync(process.execPath, self, { env: { ...process.env, BENCH_TRAIN: which }, encoding: "utf8" }),
    ) as Measured;
  // Alternate, so that background load affects both.
  const all = Array.from({ length: runs }, () => ({ table: run("table"), map: run("map") }));
  const best = (which: "table" | "map"): Measured =>
    all.map((one) => one[which]).reduce((one, other) => (other.ms < one.ms ? other : one));
  const table = best("table");
  const map = best("map");
  for (const [name, { ms, megabytes, size }] of [
    ["typed table", table],
    ["map of strings", map],
  ] as const) {
    const taken = `${ms.toFixed(0)} ms`.padStart(10) + `${megabytes.toFixed(0)} MB`.padStart(9);
    console.log(name.padEnd(16), taken, `  ${size.toLocaleString("en")} sequences`);
  }
  const memory = (100 * table.megabytes) / map.megabytes;
  console.log(
    `${(map.ms / table.ms).toFixed(1)} times as fast (> 5), in ${memory.toFixed(0)} % of the memory (< 25 %)`,
  );
}
