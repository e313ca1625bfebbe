// Both sides of every built-in switch tell the truth on the frames at which they come to rest. Red means harm, green
// never marks one, and the side with the rule leaves nobody harmed.
import { describe, expect, it } from "vitest";
import { labelsIn } from "#programs/proofs/transcript";
import { handleMarks } from "#simulator/lab-kit/handles/handle-marks";
import { endingOf } from "#simulator/lab-kit/story/ending";
import { partMark } from "#simulator/views/diagram/shape-marks";
import type { Shape } from "#simulator/views/diagram/shapes";
import type { Hue } from "#simulator/views/draw/colours";
import { applyVocabulary } from "#simulator/views/presenter";
import { RunIndex } from "#simulator/views/run-index";
import { guideSwitches, type RestingFrame } from "./switch-frames";

/** Returns the keys of the shapes whose fill, stroke or text uses a hue. */
function keysIn(hue: Hue, { shapes, played }: RestingFrame): readonly string[] {
  const { tints } = new RunIndex(played.lab.presenter).extend(played.run);
  const uses = (shape: Shape) => JSON.stringify({ ...partMark(shape, tints), text: "" }).includes(`"${hue}"`);
  return shapes.filter(uses).map(({ key }) => key);
}

const wordsOf = ({ shapes }: RestingFrame, key = ""): string =>
  shapes.flatMap((shape) => (shape.kind === "text" && shape.key.startsWith(key) ? shape.text : [])).join(" ");

/**
 * The marks that may be green beside a harm, by simulation. Each is a true report of something else, usually the write
 * that a later read misses. Chord's are arcs of its ring.
 */
const innocentMarks: Readonly<Record<string, RegExp>> = {
  chord: /^arcs N\d+/,
  dynamo: /^writer answer/,
  pbft: /^R\d request/,
  raft: /^receipt \d/,
  register: /^earlier outcome/,
  spanner: /^(?:Ann|Ben) status/,
  "zookeeper-data": /^Ann/,
};

function misplacedGreen(frame: RestingFrame): readonly string[] {
  const red = keysIn("red", frame);
  return keysIn("green", frame).filter((key) => {
    const mark = innocentMarks[frame.played.lab.id]?.exec(key)?.[0];
    return mark === undefined || red.some((other) => other.startsWith(mark));
  });
}

/** The width of a handle's strips in a window that is 1010 pixels wide. */
const STRIPS_WIDTH = 460;

/** Returns the harms at which a frame's handles rest, and whose zone is too narrow to carry its name. */
function unnamedHarms({ panel, played }: RestingFrame): readonly string[] {
  const strips = panel?.();
  if (!strips) return [];
  const words = labelsIn(handleMarks(strips, STRIPS_WIDTH, 0).marks).join(" ");
  return strips.rows
    .map(({ strip, track, value }) => applyVocabulary(strip![track.stops.indexOf(value)]!.name, played.lab.presenter))
    .filter((name) => !words.includes(name));
}

it("finds the built-in switches", () => expect(guideSwitches.length).toBeGreaterThan(120));

describe.each(guideSwitches.map((each) => [each.guide, each.name, each] as const))("in %s, %s", (_, __, { frames }) => {
  it("shows harm without the rule, and only there", () => {
    const all = frames();
    const safe = all.filter(({ hasRule }) => hasRule);
    const harmed = all.filter(({ hasRule }) => !hasRule);
    expect([safe.length, harmed.length]).not.toContain(0);
    // A closing summary, the paper's margin and the brief play the pair, even of a switch that stands beside handles.
    expect.soft(all.map(({ place }) => place)).toContain("pair");
    for (const frame of safe) {
      const side = `${frame.place}, with the rule`;
      expect.soft(keysIn("red", frame), side).toEqual([]);
      expect
        .soft(
          endingOf(frame.played).filter(({ isMishap }) => isMishap),
          side,
        )
        .toEqual([]);
      expect
        .soft(
          harmed.map((other) => wordsOf(other)),
          side,
        )
        .not.toContain(wordsOf(frame));
    }
    for (const frame of harmed) {
      const side = `${frame.place}, without the rule`;
      expect.soft(keysIn("red", frame), side).not.toEqual([]);
      expect.soft(misplacedGreen(frame), side).toEqual([]);
    }
    for (const frame of harmed) expect.soft(unnamedHarms(frame)).toEqual([]);
    expect(all.flatMap(({ shapes }) => shapes.map(({ key }) => key))).not.toContain("decision");
  });
});

const framesOf = (guide: string, name: string): readonly RestingFrame[] =>
  guideSwitches.find((each) => each.guide === guide && each.name === name)!.frames();

it.each([
  ["s2", "paxos/promise"],
  ["raft", "raft/oneVote"],
  ["raft", "raft/disk"],
  ["raft", "raft/upToDate"],
  ["raft", "raft/match"],
  ["pbft", "pbft/signature"],
  ["pbft", "pbft/proof"],
  ["zab", "zab/promise"],
  ["locks", "locks/sequencer"],
  ["bitcoin", "bitcoin/work"],
  ["vmware-ft", "primary-backup/testAndSet"],
  ["zookeeper", "zookeeper-data/session"],
])("in %s, %s marks its refusal with the shield", (guide, name) => {
  for (const { shapes, hasRule } of framesOf(guide, name))
    expect(shapes.some((shape) => shape.kind === "path" && shape.paint === "assent")).toBe(hasRule);
});

it.each([
  ["zab", "zab/epoch", "S1 account", "€150"],
  ["mapreduce", "mapreduce/firstCompletion", "file 1", "bee 2, dog 1"],
])("in %s, %s plays on until “%s” reads “%s”", (guide, name, mark, words) => {
  for (const frame of framesOf(guide, name)) expect(wordsOf(frame, mark) === words, frame.place).toBe(frame.hasRule);
});

it.each([
  ["memcache/leases", "Cache value"],
  ["memcache/mcsqueal", "Cache value"],
  ["memcache/remoteMarker", "Replica value"],
])("%s marks the stale “%s” in red, and not the database's correct one", (name, stale) => {
  for (const frame of framesOf("memcache", name).filter(({ hasRule }) => !hasRule))
    expect(keysIn("red", frame).filter((key) => key.includes(" value"))).toEqual([`${stale} ring`]);
});

it.each([
  ["memcache", "memcache/tokenRate", "hit: “single”"],
  ["bitcoin", "bitcoin/wait", "keeps its goods"],
])("in %s, the safe side of %s ends with “%s”", (guide, name, words) => {
  for (const frame of framesOf(guide, name).filter(({ place }) => place === "pair"))
    expect(wordsOf(frame).includes(words)).toBe(frame.hasRule);
});
