import type { Entries, State, StorageTypes } from "#simulations/protocols/storage-engine/state";
import type { Claim, Facts } from "../../play/claims";

const stateIn = ({ stateOf }: Facts<StorageTypes>): State => stateOf("Engine");
const keysInFiles = (facts: Facts<StorageTypes>): readonly string[] =>
  stateIn(facts).files.flatMap(({ entries }) => entries.map(({ key }) => key));
const lastRead = ({ steps }: Facts<StorageTypes>): string => Reflect.get(steps.at(-1)!.request!, "key");

/** Counts the records that have reached the disk: each appended to the log, and each in a new file. */
const diskWrites = ({ steps }: Facts<StorageTypes>): number =>
  steps.reduce((total, { previous, stateOf }) => {
    const before = previous.stateOf("Engine");
    const after = stateOf("Engine");
    const created = after.files.filter(({ id }) => !before.files.some((file) => file.id === id));
    return total + Math.max(after.log.length - before.log.length, 0) + created.flatMap(({ entries }) => entries).length;
  }, 0);

export const claims: readonly Claim<StorageTypes>[] = [
  [/The power is off/, ({ steps }) => steps.at(-1)?.request?.type === "crash"],
  [/Recovery has (\d+) log record/, (facts, count) => stateIn(facts).log.length === +count],
  [
    /The log on disk still lacks (\w+) = (\d)/,
    (facts, key, value) => !stateIn(facts).log.some((entry) => entry.key === key && entry.value === value),
  ],
  [
    /has saved (\d+) write/,
    ({ steps }, count) =>
      steps.flatMap(({ request }) => (request?.type === "write" ? request.batch : [])).length >= +count,
  ],
  [
    /Page (\d) is dirty, but its change is in the log/,
    (facts, page) => {
      const { log, pages, pool } = stateIn(facts);
      const stored = pages[+page - 1]!;
      const seqs = (entries: Entries) => entries.map(({ seq }) => seq);
      const cached = seqs(pool.find(({ low }) => low === stored.low)!.entries);
      const changes = cached.filter((seq) => !seqs(stored.entries).includes(seq));
      return changes.length > 0 && changes.every((seq) => seqs(log).includes(seq));
    },
    { seed: 9 },
  ],
  [
    /^reply (\d): .*, saved/,
    (facts, seq) => !facts.rules.flush || stateIn(facts).log.some((entry) => entry.seq === +seq),
    { picture: true },
  ],
  [/^cost: (\d) replayed/, (facts, count) => stateIn(facts).log.length === +count, { picture: true }],
  [
    /^cost: (\d) files? read/,
    (facts, count) => {
      const { memory, files } = stateIn(facts);
      const depth = [memory, ...files.map(({ entries }) => entries)].findIndex((layer) =>
        layer.some(({ key }) => key === lastRead(facts)),
      );
      return +count === (depth < 0 ? files.length : depth);
    },
    { picture: true },
  ],
  [
    /^Ann: Ann: .*, (\d) files? read/,
    (facts, count) => {
      const { files } = stateIn(facts);
      const holders = files.filter(({ entries }) => entries.some(({ key }) => key === lastRead(facts)));
      // A filter may rule out only the files that lack the key.
      return facts.settings.filters ? holders.length <= +count && +count <= files.length : +count === files.length;
    },
    { picture: true },
  ],
  [
    /^Ann: Ann: gets ([\d:]+)/,
    (facts, time) =>
      !facts.rules.flush ||
      !facts.rules.tombstones ||
      stateIn(facts).acknowledged.findLast(({ key }) => key === lastRead(facts))?.value === time,
    { picture: true },
  ],
  [/^answer: Definitely not/, (facts) => !keysInFiles(facts).includes(lastRead(facts)), { picture: true }],
  [/^outcome: False positive/, (facts) => !keysInFiles(facts).includes(lastRead(facts)), { picture: true }],
  [/^outcome: Found “(\w+)”/, (facts, key) => keysInFiles(facts).includes(key), { picture: true }],
  [/^ratio: Write amplification: (\d+)/, (facts, total) => diskWrites(facts) === +total, { picture: true }],
  [/^cost: 2 of (\d) pages read/, (facts, all) => stateIn(facts).pages.length + 1 === +all, { picture: true }],
];
