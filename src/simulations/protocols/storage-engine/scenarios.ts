// One short scenario for each idea.
import { type Cue, cue, type Moment, type Scenario, type Step, type Trace } from "../lab-kit";
import { lostWrites } from "./properties";
import { lookUp } from "./protocol";
import { type Design, engine, isDirty, type State, type StorageTypes, type Task } from "./state";

const write = cue.request(engine, { type: "write" });
const read = (key: string): Cue => cue.request(engine, { key });
const task = (type: Task): Cue => cue.request(engine, { type });
const log = task("log");
const flush = task("flush");
const compact = task("compact");
const hash = task("hash");
const powerCut = [cue.request(engine, { type: "crash" }), task("restart"), task("replay")];

const scripted = (design: Design, ...script: readonly Cue[]) => ({
  settings: { design },
  script,
  steps: script.length,
});

type Test = (state: State) => boolean;
const ends =
  (test: Test) =>
  ({ stateOf }: Trace<StorageTypes>): boolean =>
    test(stateOf(engine));

/** A key step at which a task runs, or at which Ann reads a key. `shape` is the mark to highlight. */
const when = (cause: Task | { readonly key: string }, shape: string, test: Test = () => true) =>
  ({
    subjects: { shapes: [shape] },
    when: ({ request, stateOf }: Step<StorageTypes>) =>
      (typeof cause === "string" ? request?.type === cause : request?.type === "read" && request.key === cause.key) &&
      test(stateOf(engine)),
  }) satisfies Partial<Moment<StorageTypes>>;

const compaction = (nth: number, title: string, meanwhile: string): Moment<StorageTypes> => ({
  title,
  meanwhile,
  ...when("compact", "ratio", ({ sent }) => sent === nth + 1),
});

const isHamOnDisk: Test = ({ pages }) => pages.some(({ entries }) => entries.some(({ seq }) => seq > 0));

export const scenarios: Readonly<Record<string, Scenario<StorageTypes>>> = {
  "write-ahead-log": {
    title: "Write-ahead logging",
    question: "How does a write survive a power cut?",
    premise: "Ann's changes go into memory, which a power cut wipes. The data file on disk is stale.",
    watch: "Ann hears “saved” only after the log has reached the disk.",
    ...scripted("log", write, log, write, log, write, ...powerCut),
    poster: "recovered",
    moments: { recovered: { title: "The log is replayed", ...when("replay", "memory") } },
    claim: "The log reaches the disk before the reply, so recovery can redo every acknowledged write.",
    shows: ends((state) => state.acknowledged.length === 2 && state.status === "up" && lostWrites(state).length === 0),
    tryNext: { text: "Reply before flushing", breakRule: "flush" },
  },
  checkpoint: {
    title: "Checkpoints",
    question: "Must recovery redo everything since the start?",
    premise: "Every change goes into a log, which would take longer and longer to replay after a crash.",
    watch: "Count the records that recovery has to replay.",
    ...scripted("checkpoint", write, write, task("checkpoint"), task("trim"), write, ...powerCut),
    poster: "recovered",
    moments: { recovered: { title: "Only the newest records are replayed", ...when("replay", "memory") } },
    claim: "Recovery starts from the checkpoint, and redoes only the work since then.",
    shows: ends(
      (state) =>
        state.status === "up" && state.log.length < state.acknowledged.length && lostWrites(state).length === 0,
    ),
  },
  lsm: {
    title: "LSM trees",
    question: "If files never change, where is the latest value?",
    premise: "A log-structured merge tree collects writes in memory, and saves each batch as a new sorted file.",
    watch: "The same read checks two files before compaction, and one afterwards.",
    ...scripted("lsm", write, flush, write, flush, write, read("ham"), compact, read("ham")),
    poster: "slow-read",
    moments: {
      "slow-read": { title: "A read checks two files", ...when({ key: "ham" }, "entry 3") },
      "fast-read": {
        title: "A read checks one file",
        ...when({ key: "ham" }, "entry 3", ({ files }) => files.length === 1),
      },
    },
    claim: "Writes never modify a file, so reads have to check several until compaction merges them.",
    shows: ({ steps, stateOf }) =>
      steps.some(
        (step) => lookUp(step.stateOf(engine), "ham").opened.length > lookUp(stateOf(engine), "ham").opened.length,
      ),
  },
  bloom: {
    title: "Bloom filters",
    question: "Can a few bits tell whether a key is in a file?",
    premise: "Reading a file is slow, so the engine first asks a small summary of its keys.",
    watch: "One bit that is not set rules a key out.",
    ...scripted("bloom", hash, hash, hash, read("fig"), read("date"), read("lime")),
    poster: "false-positive",
    moments: {
      "ruled-out": { title: "A key is ruled out", ...when({ key: "fig" }, "answer") },
      "false-positive": { title: "A false positive", ...when({ key: "lime" }, "answer") },
    },
    claim: "A Bloom filter's “no” is always right, but its “maybe” is sometimes wrong, which wastes a read.",
    shows: ends((state) => lookUp(state, "lime").opened.length > 0 && !lookUp(state, "lime").found),
  },
  amplification: {
    title: "Write amplification",
    question: "Ann writes each record once. How often does the disk?",
    premise: "Ann adds records to an LSM tree, which logs them, saves them in files and later merges those files.",
    watch: "Compare Ann's bar with all the bars below it.",
    ...scripted("amplification", write, flush, ...[1, 2, 3].flatMap(() => [write, flush, compact])),
    poster: "third",
    moments: {
      flushed: { title: "Two copies", ...when("flush", "ratio") },
      first: compaction(1, "Three copies", "The next records take the same path."),
      second: compaction(2, "The second compaction", "More records arrive, and form another small file."),
      third: compaction(3, "The third compaction", "Ann's last records are logged and flushed."),
    },
    claim: "Logging, flushing and compaction all copy the same data, so the disk writes far more than Ann does.",
    shows: ({ steps }) => steps.some(({ request }) => request?.type === "compact"),
  },
  "b-tree": {
    title: "B-trees",
    question: "How do you find one key without reading every page?",
    premise: "Keys are stored in order, a few to a page. A root page records which range each page holds.",
    watch: "When a page overflows, the tree grows wider rather than deeper.",
    ...scripted("b-tree", read("52"), write, write, task("split"), read("67")),
    poster: "lookup",
    moments: {
      split: { title: "A page splits", ...when("split", "separator 58") },
      lookup: { title: "A lookup reads two pages", ...when({ key: "67" }, "page 58") },
    },
    claim: "A lookup reads one page per level, and since real pages hold hundreds of keys, a few levels are enough.",
    shows: ends((state) => state.pages.length === 4 && lookUp(state, "67").found !== undefined),
  },
  "buffer-pool": {
    title: "The buffer pool",
    question: "What if the data is larger than memory?",
    premise: "The disk holds five pages, but memory has room for only two.",
    watch: "Ann's update reaches the page on disk only when the pool evicts it.",
    ...scripted("pool", read("ham"), read("oil"), read("ham"), write, read("tea"), read("oil")),
    poster: "write-back",
    moments: {
      "write-back": { title: "A dirty page is written back", ...when({ key: "oil" }, "page ham", isHamOnDisk) },
    },
    claim: "The pool keeps recently used pages in memory, and writes a dirty page back before evicting it.",
    shows: ends((state) => isHamOnDisk(state) && !state.pool.some((frame) => isDirty(state, frame))),
  },
};
