// A generated test paper about a fictional lock service, several pages long.
import type { Block } from "./set-paper";

const subjects = [
  "The clerk",
  "A replica",
  "Every ferry",
  "The register",
  "One keeper",
  "The second office",
  "A late messenger",
  "The session",
];
const verbs = [
  "acknowledges",
  "postpones",
  "reconstructs",
  "invalidates",
  "forwards",
  "recapitulates",
  "counts",
  "withholds",
];
const objects = [
  "the outstanding requests",
  "an unconfirmed reservation",
  "the oldest lease",
  "its neighbour's sequence number",
  "a configuration that was superseded",
  "whatever the previous owner wrote",
  "the acknowledgement of the quorum",
  "the incomplete transaction",
];
const ends = [
  "before the tide turns",
  "unless the epoch has advanced",
  "while communication is interrupted",
  "after three consecutive heartbeats",
  "although nobody requested it",
  "as soon as the administration agrees",
  "without consulting the archive",
  "in the order of their timestamps",
];

/** Returns a deterministic sentence that is unique to `number`. */
function sentence(number: number): string {
  const pick = (from: readonly string[], step: number): string => from[Math.floor(number / step) % from.length] ?? "";
  return `${pick(subjects, 1)} ${pick(verbs, 3)} ${pick(objects, 5)} ${pick(ends, 7)}, in case ${number + 17}.`;
}

const paragraph = (from: number): Block => ({
  kind: "text",
  text: Array.from({ length: 7 }, (_, index) => sentence(from * 7 + index)).join(" "),
});

const section = (number: string, title: string, from: number, paragraphs = 4): readonly Block[] => [
  { kind: "heading", text: `${number} ${title}` },
  ...Array.from({ length: paragraphs }, (_, index) => paragraph(from + index)),
];

export const island: readonly Block[] = [
  { kind: "title", text: "The Lock Service of a Small Island" },
  ...section("1", "Introduction", 0),
  ...section("2", "The Single Lock", 10, 2),
  ...section("2.1", "Leases", 20),
  ...section("2.2", "Sequencers", 30),
  { kind: "figure", height: 90 },
  { kind: "caption", text: "Figure 1: Two offices and the ferry between them." },
  ...section("2.3", "The Basic Protocol", 40),
  {
    kind: "text",
    text: "Figure 1 shows why a lease that has run out is no lock. 2.3 is also a number, as Table 4 is a table.",
  },
  ...section("3", "Many Locks", 50),
  { kind: "caption", text: "Table 4: Locks held at noon." },
  ...section("4", "Related Work", 60),
];

/** Extends the paper by `paragraphs` paragraphs, for tests that need a long one. */
export const longIsland = (paragraphs: number): readonly Block[] => [
  ...island,
  ...Array.from({ length: paragraphs }, (_, index) => paragraph(100 + index)),
];
