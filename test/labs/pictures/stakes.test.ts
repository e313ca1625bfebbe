// The pictures that the guides ask for by name: each crossed-out rule must end with somebody harmed, and only then.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { playGuide } from "../../../src/cli/proofs/proof-of";
import { knownLabs } from "../../../src/host/library/simulations/known-labs";
import type { Lab } from "../../../src/lab-kit/lab";
import type { Clip } from "../../../src/lab-kit/story/clip";
import { pairOfSwitch } from "../../../src/lab-kit/story/guide-runs";
import { parseSession } from "../../../src/reading/session/parse-session";
import type { Mark } from "../../../src/views/diagram/board/contract";
import { masked } from "../../../src/views/diagram/board/masking";
import { describeProp } from "../../../src/views/diagram/board/props/describe-prop";
import { allMarks, isProp } from "../../../src/views/diagram/board/tree";
import { projectRoot } from "../../editor/paths";
import { drawnBoard } from "../drawn-board";

function pairIn(file: string, link: string) {
  const { session } = parseSession(readFileSync(join(projectRoot, "sessions", file), "utf8"), file, knownLabs);
  const guide = playGuide(session);
  const switches = guide.scenes.flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })));
  const placed = switches.find(({ rule }) => `${rule.lab}/${rule.id}` === link)!;
  return pairOfSwitch(guide.lab(placed.rule.lab) as Lab, guide.scenes, placed)!;
}

const boardAtEnd = (clip: Clip) => drawnBoard({ ...clip, cursor: clip.to }).board;
const shownBy = (root: Mark): string => allMarks(root).filter(isProp).map(describeProp).join(" ");

const time = "summer-2021/4-time.md";
const grpc = "summer-2021/6-grpc.md";
const raft = "classics/1-raft.md";
const bossSeesIt = /boss's view shows a photo of the party/;

describe("only the side without the rule harms somebody", () => {
  it.each([
    [time, "spanner/wait", bossSeesIt],
    [time, "spanner/start", bossSeesIt],
    [time, "spanner/bound", bossSeesIt],
    [time, "spanner/safe", /Ben's phone shows Uploads with no photo and Party with no photo/],
    [time, "clocks/IR1", /“renames it” and “makes it private” are both 0/],
    [time, "clocks/IR2", /“hears of that” before its cause, “makes it private”/],
    [time, "clocks/tie-break", /“renames it” and “writes a caption” are both 1/],
    [time, "clocks/rule-5ii", /The album is yours.*The album is yours/],
    [time, "clocks/by-hand", bossSeesIt],
    [grpc, "rollout/unknown", /Your order has no discount/],
    [grpc, "grpc/status", /“Payment failed”, then “Paid €42”/],
    [grpc, "grpc/number", /Shop −€42.00 and Shop −€42.00/],
    [grpc, "grpc/oneDeadline", /after 330 ms/],
    [raft, "raft/upToDate", /x=1 saved.{0,3}which is wrong/],
    [raft, "raft/match", /x=2 saved.{0,3}which is wrong/],
    [raft, "raft/stillLeads", /x=2 saved”, then “Read: x=1: out of date/],
  ])("%s: %s", (file, link, harm) => {
    const { kept, broken } = pairIn(file, link);
    expect(shownBy(boardAtEnd(broken).root)).toMatch(harm);
    expect(shownBy(boardAtEnd(kept).root)).not.toMatch(harm);
    expect(shownBy(boardAtEnd(kept).root)).not.toContain("which is wrong");
  });
});

it.each([
  ["raft/upToDate", "S3 leads without it"],
  ["raft/match", "S1 skips it"],
  ["raft/ownTerm", "S5 leads without it"],
  ["raft/serial", "run twice"],
])("%s: the ending says what the client's phone cannot know", (link, breach) => {
  const { broken } = pairIn(raft, link);
  expect(broken.ending.at(-1)?.text).toContain(breach);
  expect(shownBy(boardAtEnd(broken).root)).not.toContain(breach);
});

it.each(["paxos/promise", "paxos/ledger"])("%s: the decision's ring is on Lima", (link) => {
  const { broken } = pairIn("summer-2021/2-part-time-parliament.md", link);
  expect(broken.staging.decision?.mark).toMatch(/ Lima$/);
});

it("clocks/IR2: the ending cites the event that sent the message", () => {
  const { ending } = pairIn(time, "clocks/IR2").broken;
  expect(ending.map(({ text }) => text)).toEqual(["stamps an event 2", "stamps its effect 1"]);
});

it("physical-clocks/forward: both endings follow the same message", () => {
  const { kept, broken } = pairIn(time, "physical-clocks/forward");
  expect(kept.ending[0]).toEqual(broken.ending[0]);
});

describe("while a question is open", () => {
  const board = () => boardAtEnd(pairIn(grpc, "grpc/oneDeadline").broken);

  it("a hidden prop shows nothing", () => {
    const { root } = masked(board(), { hidesId: (id) => id === "Ada" || id === "statement", hidesText: () => false });
    expect(shownBy(root)).not.toMatch(/failed|330|42/);
  });

  it("the other props keep their words, but lose their verdicts", () => {
    const { root } = masked(board(), { hidesId: () => false, hidesText: () => false });
    expect(shownBy(root)).toContain("after 330 ms");
    expect(JSON.stringify(allMarks(root).filter(isProp))).not.toMatch(/"wrong":true|:"wrong"|shocked|disagrees/);
  });
});
