// Fuzzes run files, code fences and links. Any input must yield either a run that replays and renders or a short error
// message, never an exception or an unbounded replay. FUZZ_RUNS sets the number of cases.
import { describe, expect, it } from "vitest";
import { readLink, writeRunLink } from "#programs/wire/link-text";
import { findLabFences } from "#reading/markdown/lab-fences";
import { keyedRandom, uniformIndex, randomPurpose } from "#simulator/kernel/random";
import { labs } from "#simulations/index";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { type SavedRun, runStepsMax } from "#simulator/lab-kit/runs/run";
import { shortRun, type DisplayedRun, wholeRun } from "#simulator/lab-kit/runs/write-run";
import { readEmbed } from "#reading/markdown/lab-embed";
import { Problems } from "#reading/model/problem";
import { spaceTimeAltText } from "#simulator/views/static-space-time.tsx";
import {
  listRuns,
  parseRun,
  readRunFile,
  type RunParseResult,
  runOfReference,
  writeRunFence,
  writeRunFile,
} from "#programs/wire/run-text";
import { anyRun } from "#test/simulations/any-run";

const runs = Number(process.env["FUZZ_RUNS"] ?? 25);
const sources = labs.flatMap((lab) =>
  lab.scenarios.slice(0, 3).map((scenario, index) => anyRun(lab, scenario, 11 + index, 24)),
);

/** Returns a deterministic generator of small random integers. */
function dice(seed: number): (sides: number) => number {
  let drawn = 0;
  return (sides) => uniformIndex(keyedRandom(seed, randomPurpose.pick, drawn++), sides);
}

const pieces = [
  "",
  "\u0000",
  '"',
  "{",
  "}",
  "[",
  "]",
  ",",
  ":",
  "-",
  "1e999",
  "-1",
  "null",
  "true",
  "steps",
  "__proto__",
  "\n",
  "```",
  "&",
  "%",
  "𝔘",
  "\ud800",
  "9".repeat(30),
];

/** Randomly truncates the text, or deletes, replaces or duplicates parts of it. */
function mangled(text: string, roll: (sides: number) => number): string {
  let out = text;
  for (let cuts = 1 + roll(4); cuts > 0; cuts--) {
    const [a, b] = [roll(out.length + 1), roll(out.length + 1)].toSorted((x, y) => x - y) as [number, number];
    const piece = pieces[roll(pieces.length)] ?? "";
    const near = Math.min(b, a + roll(6));
    out =
      [
        out.slice(0, a),
        out.slice(0, a) + out.slice(near),
        out.slice(0, a) + piece + out.slice(near),
        out.slice(0, near) + out.slice(a),
      ][roll(4)] ?? out;
  }
  return out;
}

const junk: readonly unknown[] = [
  null,
  0,
  -1,
  1.5,
  1e308,
  2 ** 53,
  "",
  "A",
  [],
  {},
  true,
  ["A", "A"],
  { type: "input", node: "A", input: {} },
  { action: { type: "crash", node: "A" }, at: 1e308 },
  { action: { type: "deliver", packet: 1 }, at: -1 },
  { action: { type: "delay", packet: 0, by: 1e308 } },
  99_999,
  [{ a: [[[]]] }],
  { toString: 1, valueOf: 2 },
];

/** Randomly replaces, inserts or removes one nested part of a value. */
function twisted(value: unknown, roll: (sides: number) => number): unknown {
  if (roll(6) === 0 || typeof value !== "object" || value === null) return junk[roll(junk.length)];
  if (Array.isArray(value)) {
    const at = roll(value.length + 1);
    return value.toSpliced(at, roll(2), ...(roll(2) === 0 ? [] : [twisted(value[at], roll)]));
  }
  const entries = Object.entries(value);
  const at = roll(entries.length);
  return Object.fromEntries(
    entries.flatMap(([name, held], index) =>
      index !== at ? [[name, held]] : roll(5) === 0 ? [] : [[name, twisted(held, roll)]],
    ),
  );
}

function expectSound(answer: RunParseResult, what: string): "opened" | "refused" {
  if (answer.kind === "refused") {
    expect(answer.sentence, what).toMatch(/^[“A-Z].*[.!?]$/s);
    expect(answer.sentence.length, what).toBeLessThan(300);
    return "refused";
  }
  const lab = labs.find(({ id }) => id === answer.run.lab);
  if (!lab) return "refused";
  const replay = replayRun(lab, answer.run);
  const { recording } = replay;
  expect(recording.length, what).toBeLessThanOrEqual(runStepsMax);
  const others = listRuns(answer.run).flatMap(({ read }) => {
    const other = read();
    return other.kind === "run" ? replayRun(lab, other.run).changes : other.sentence;
  });
  for (const sentence of [...replay.changes, ...others]) expect(sentence, what).toMatch(/^[“"A-Z].*[.!?]$/s);
  spaceTimeAltText(recording, lab.presenter, Math.min(recording.length, 60));
  return "opened";
}

function source(seed: number): { readonly whole: SavedRun; readonly short: SavedRun } {
  const told = sources[seed % sources.length];
  if (!told) throw new Error("There is no run to mangle.");
  return { whole: forked(wholeRun(told), told), short: shortRun(told) };
}

/** Adds branches as a run file stores them, making `run` a fork of another run. */
function forked(run: SavedRun, { recording: { steps, length } }: DisplayedRun): SavedRun {
  const root = { id: 0, parent: null, at: 0, title: "The root", steps: steps.slice(0, length - 2) };
  return {
    ...run,
    more: {
      shown: 1,
      branches: [
        root,
        { id: 1, parent: 0, at: length - 4, title: "A fork" },
        { ...root, id: 2, parent: 1, at: 3, title: "Another" },
      ],
    },
  };
}

const fence = (text: string): RunParseResult => {
  const [first] = findLabFences(text);
  const embed = readEmbed(first?.content ?? text, 0, new Problems());
  return embed ? runOfReference(embed.reference) : { kind: "refused", sentence: "No lab." };
};

async function link(text: string): Promise<RunParseResult> {
  const at = text.indexOf("?");
  const answer = await readLink(text.slice(text.indexOf("/run"), at), text.slice(at + 1));
  return answer.kind === "run" || answer.kind === "refused" ? answer : { kind: "refused", sentence: "Another link." };
}

const seeds = Array.from({ length: runs }, (_, seed) => seed);

describe("a corrupted run", () => {
  it("opens or is rejected with a message when read from a file", () => {
    const ends = seeds.map((seed) =>
      expectSound(readRunFile(mangled(writeRunFile(source(seed).whole, "1.0.0"), dice(seed))), `seed ${seed}`),
    );
    expect(new Set(ends).size).toBe(2);
  });

  it("opens or is rejected with a message when read from a code fence", () => {
    const ends = seeds.map((seed) =>
      expectSound(fence(mangled(writeRunFence(source(seed).short, "Why?"), dice(seed))), `seed ${seed}`),
    );
    expect(new Set(ends).size).toBe(2);
  });

  it("opens or is rejected with a message when read from a link", async () => {
    for (const seed of seeds)
      expectSound(
        await link(mangled(await writeRunLink("vscode://a.b", source(seed).short), dice(seed))),
        `seed ${seed}`,
      );
  });

  it("opens or is rejected with a message when its fields have the wrong types", () => {
    const ends = seeds.map((seed) => {
      const value = twisted(seed % 2 === 0 ? source(seed).whole : source(seed).short, dice(seed));
      return expectSound(parseRun(value), `seed ${seed}: ${JSON.stringify(value).slice(0, 400)}`);
    });
    expect(new Set(ends).size).toBe(2);
  });
});

describe("random bytes", () => {
  it("are rejected as a run file, and handled safely in a code fence or link", async () => {
    for (const seed of seeds) {
      const roll = dice(seed);
      const bytes = new TextDecoder().decode(Uint8Array.from({ length: roll(400) }, () => roll(256)));
      expect(readRunFile(bytes).kind).toBe("refused");
      expectSound(fence(`\`\`\`lab\n${bytes}\n\`\`\``), `seed ${seed}`);
      const more = btoa(String.fromCharCode(...Array.from({ length: roll(300) }, () => roll(256))));
      expectSound(await link(`vscode://a.b/run?lab=paxos&more=${more}`), `seed ${seed}`);
    }
  });
});
