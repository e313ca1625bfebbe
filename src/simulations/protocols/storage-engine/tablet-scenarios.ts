// The life of one Bigtable tablet, as its pages are crawled, read, deleted and recovered.
import { type Cue, cue, type Moment, type Scenario, type Values } from "../lab-kit";
import { lostWrites } from "./properties";
import { engine, isTombstone, type Request, type State, type StorageTypes, watchedPage } from "./state";
import { readOf } from "./tablet-narration";

const ask = (type: Request["type"]): Cue => cue.request(engine, { type });
const read = (key: string): Cue => cue.request(engine, { key });
const write = ask("write");
const flush = ask("flush");
const compact = ask("compact");
const recovery = [ask("crash"), ask("restart"), ask("replay")];

/** Fills two SSTables and starts on a third. `crawl` are the steps of one write. */
const twoFiles = (...crawl: readonly Cue[]): readonly Cue[] =>
  [crawl, crawl, crawl, flush, crawl, crawl, crawl, flush, crawl].flat();

const scripted = (settings: Values<StorageTypes>, ...script: readonly Cue[]) =>
  ({ settings: { design: "tablet", ...settings }, script, steps: script.length }) as const;

const after = (
  title: string,
  type: Request["type"],
  test: (state: State) => boolean = () => true,
): Moment<StorageTypes> => ({
  title,
  when: ({ request, stateOf }) => request?.type === type && test(stateOf(engine)),
});

const ends =
  (test: (state: State) => boolean): NonNullable<Scenario<StorageTypes>["shows"]> =>
  ({ stateOf }) =>
    test(stateOf(engine));

const merged = {
  ...after("The files are merged", "compact"),
  meanwhile: "The crawler fills two files, and a page is deleted.",
};

export const tabletScenarios: Readonly<Record<string, Scenario<StorageTypes>>> = {
  tablet: {
    title: "A Bigtable tablet",
    question: "How do you delete from files that never change?",
    premise: "A crawler stores web pages in a memtable, which is written out as one immutable file after another.",
    watch: "A read passes through every file, and the newest version wins.",
    ...scripted({}, ...twoFiles(write), read(watchedPage), write, compact),
    poster: "read",
    moments: {
      full: after("The memtable is full", "write", ({ sent }) => sent === 3),
      flushed: after("A minor compaction", "flush"),
      read: after("A read merges two files", "read"),
      deleted: after("A delete is a tombstone", "write", ({ memory }) => memory.some(isTombstone)),
      merged: after("A merging compaction", "compact"),
    },
    claim: "The tombstone has to stay for as long as an older file may hold the page.",
    shows: ends((state) => state.files.length === 2 && !readOf(state, watchedPage).page),
    tryNext: { text: "Drop the tombstone", breakRule: "tombstones" },
  },
  "tablet-filters": {
    title: "A tablet's Bloom filters",
    question: "Must a read open every file?",
    watch: "A 0 rules a file out. Two 1s may be a coincidence.",
    ...scripted({ filters: true }, ...twoFiles(write), read("fr.owl.www"), read("com.fox.www")),
    moments: {
      filled: {
        ...after("Two files, each with a filter", "write", ({ sent }) => sent === 7),
        meanwhile: "The crawler fills two files.",
      },
    },
    claim: "A Bloom filter sometimes costs a read in vain, but when it rules a file out, it is right.",
    shows: ends(
      (state) => readOf(state, "fr.owl.www").opened.length === 1 && readOf(state, "com.fox.www").opened.length === 0,
    ),
  },
  "tablet-major": {
    title: "A major compaction",
    question: "When is a deleted page really gone?",
    watch: "The compaction takes every file, and drops the tombstone.",
    ...scripted({ merged: 2 }, ...twoFiles(write), write, compact, read(watchedPage)),
    claim: "A compaction that takes every file can drop both the page and its tombstone.",
    shows: ends(({ files }) => files.every(({ entries }) => entries.every(({ key }) => key !== watchedPage))),
  },
  "tablet-recovery": {
    title: "Another server takes a tablet over",
    question: "What has to move when a tablet server dies?",
    watch: "The files stay in GFS, and the log rebuilds the memtable.",
    ...scripted({ merged: 2 }, ...twoFiles(write), write, compact, write, ...recovery),
    moments: { merged, crashed: after("Server A crashes", "crash") },
    claim: "The new server opens the files where they are, and replays the log since the last compaction.",
    shows: ends((state) => state.server === "B" && state.memory.length === 1),
  },
  "tablet-crash": {
    title: "A tablet server crashes during a write",
    question: "Which writes does a crash lose?",
    watch: "The server replies only once a write is in the log.",
    ...scripted(
      { merged: 2, groupCommit: true },
      ...twoFiles(write, ask("log")),
      write,
      ask("log"),
      compact,
      write,
      ask("log"),
      write,
      ...recovery,
    ),
    moments: { merged },
    claim: "The write that had not reached the log is lost, but it had not been acknowledged either.",
    shows: ends((state) => state.acknowledged.length === state.sent - 1 && lostWrites(state).length === 0),
    tryNext: { text: "Reply before logging", breakRule: "flush" },
  },
};
