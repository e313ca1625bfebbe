// What the stage makes of a scene: its cast, what it hides, where it starts, and the article that the terminal prints.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { articleText } from "#programs/cli/proofs/article-text";
import { clipPanels } from "#programs/proofs/panels";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { proofread } from "#programs/cli/proofs/proofread";
import { labelsIn } from "#programs/proofs/transcript";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { Lab } from "#simulator/lab-kit/lab";
import { clipOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { stagedKeyframe } from "#simulator/lab-kit/story/staged-keyframe";
import { beatLeadingTo } from "#simulator/lab-kit/story/story";
import { wordReplacer } from "#simulator/lab-kit/word-replacer";
import { pathNotStarted } from "#reading/path/progress";
import { parseSession } from "#reading/session/parse-session";
import { fitChartLegibly } from "#simulator/views/chart/drawing";
import { RunIndex } from "#simulator/views/run-index";
import { hueOf } from "#simulator/views/diagram/shape-marks";
import { brokenRules, withBrokenRule } from "#programs/webview/session/notes/broken-rules";

const source = `---
id: own
number: 1
title: Drinks
when: soon
readings: []
---

\`\`\`cast
multi-paxos: A = Oslo, B = Lima, C = Rome, milk = tea, eggs = coffee
colours: tea = yellow, coffee = pink
\`\`\`

## Drinks

> [Tea is chosen](lab:paxos/leader-leaves#chosen)

> [Then Rome tries](lab:paxos/leader-leaves#again)

[A leader adopts an earlier vote.](rule:paxos/B3 "Tea / Coffee / Rome ignored Lima.")

> [What was chosen?](lab:paxos/lost-letter#asked "hide: Lima")

- [ ] Tea.
- [x] Coffee.

> [A list](lab:multi-paxos/shopping-list#second)

> [A crash](lab:paxos/leader-leaves#proposed "fault: crash Lima; until: 0")
`;
const { session } = parseSession(source, "1-own.md", knownLabs);
const story = playGuide(session);

function takeAt(index: number, isAsking = false) {
  const scene = story.scenes[index]!;
  const lab = story.lab(scene.cue.kind === "run" ? scene.cue.target.lab : "") as Lab;
  return clipOfScene(lab, story.scenes, scene, isAsking)!;
}

/** Returns a scene's captions, followed by the words in its last picture. */
const linesAt = (index: number, isAsking = false): readonly string[] =>
  clipPanels(takeAt(index, isAsking), "", "last").flatMap(({ lines, marks }) => [...lines, labelsIn(marks).join(" ")]);

function keyframeAt(index: number, isAsking = false) {
  const clip = takeAt(index, isAsking);
  return stagedKeyframe(clip, beatLeadingTo(clip, clip.to), {
    presenter: clip.lab.presenter,
    size: { width: 450, height: 380 },
  });
}

it("a scene plays only what the earlier ones have not shown, or else its fault", () => {
  expect([takeAt(0).from, takeAt(1).from]).toEqual([0, takeAt(0).to]);
  expect(linesAt(4).slice(0, -1)).toEqual(["1. Lima crashes."]);
});

it("an open question hides a node's cells, the verdict and the captions about it, until it is answered", () => {
  const wordsAt = (isAsking: boolean): string => {
    const { bodies, description } = keyframeAt(2, isAsking);
    return [...bodies.flatMap((shape) => (shape.kind === "text" ? shape.text : [])), description].join(" ");
  };
  expect([false, true].map((isAsking) => wordsAt(isAsking).match(/coffee voted/g)?.length)).toEqual([2, 1]);
  expect(linesAt(2, true).join("\n")).not.toMatch(/\d\. .*Lima|chosen/);
  expect(keyframeAt(2, true).description).not.toMatch(/chosen|Lima:/);
});

describe("a cast", () => {
  it("renames nodes and values in captions and pictures", () => {
    const text = linesAt(3).join("\n");
    expect(text).toMatch(/Oslo.*coffee/);
    expect(text).not.toMatch(/\b(milk|eggs|B|C)\b/);
  });

  it("gives a value one colour in every simulation", () => {
    const huesOf = (index: number): readonly string[] => {
      const { lab, run } = takeAt(index);
      const { tints } = new RunIndex(lab.presenter).extend(run);
      const labels = keyframeAt(index).bodies.filter((shape) => shape.kind === "text" && shape.text === "tea");
      const boxes = keyframeAt(index).bodies.filter((shape) =>
        labels.some(({ key }) => shape.tint !== undefined && shape.key.startsWith(key.replace(/( \S+){2}$/, " "))),
      );
      return boxes.map((shape) => hueOf(shape, tints));
    };
    for (const index of [0, 3]) expect(huesOf(index)).toContain("yellow");
  });

  it.each([
    ["A crashes, so A's vote is lost.", "Oslo crashes, so Oslo's vote is lost."],
    ["A quorum includes A and B.", "A quorum includes Oslo and Lima."],
    ["A has a plan. A majority agrees.", "Oslo has a plan. A majority agrees."],
    ["As B2 says, b is Milk or milks.", "As B2 says, b is Tea or teas."],
  ])("tells names from words in “%s”", (text, renamed) => {
    expect(wordReplacer({ A: "Oslo", B: "Lima", milk: "tea" })(text)).toBe(renamed);
  });
});

it("the printed article has each scene and both sides of a switch in place, and then the simplifications", async () => {
  const parts = ["┌ Tea is chosen", "┌ Then Rome tries", "With the rule: Tea", "Without it: Coffee"];
  const rest = ["Harm: Both tea and coffee", "Cause: Rome ignored Lima.", "- [x] Coffee.", "┌ A list", "” simplifies"];
  const guide = { folder: "", session, source, registry: knownLabs, labFiles: new Map() };
  const text = articleText(session, await proofread(guide, { frames: "last" }));
  const offsets = [...parts, ...rest].map((part) => text.indexOf(part));
  expect(offsets).not.toContain(-1);
  expect(offsets).toEqual(offsets.toSorted((a, b) => a - b));
  expect(text).not.toMatch(/lab:|rule:paxos|```/);
});

it("a chart on a small stage keeps the size of its text", () => {
  for (const [width, height] of [
    [450, 330],
    [620, 420],
    [370, 320],
  ] as const)
    expect(fitChartLegibly({ width, height }, true).scale).toBeGreaterThanOrEqual(1);
});

it("progress keeps the first failure that the reader saw, beside what an earlier version stored", () => {
  const earlier = { ...pathNotStarted, choices: { "rule:paxos/B2": 0 }, runs: { "seen:paxos/B2": "{" } };
  const seeing = (harm: string) => ({
    lab: "paxos",
    id: "B3",
    seen: { sentence: "Adopt.", harm, run: { lab: "paxos" } },
  });
  const progress = withBrokenRule(earlier, seeing("First"));
  expect(withBrokenRule(progress, seeing("Second"))).toBe(progress);
  expect(brokenRules(progress)).toEqual([{ lab: "paxos", id: "B2" }, seeing("First")]);
});

it("keeps the solution to Dynamo's turn in the turn's own section, where it is blurred", () => {
  const guide = readFileSync(new URL("../../sessions/classics/3-dynamo.md", import.meta.url), "utf8");
  const section = guide.split("\n## ").find((text) => text.includes("turn:dynamo/resurrected"));
  expect(section).toContain("lab:dynamo/undone-removal");
});
