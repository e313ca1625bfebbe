// The pictures that the guides ask for by name: each crossed-out rule must end with somebody harmed, and only then.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { clipPicture } from "#programs/proofs/panels";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { labelsIn } from "#programs/proofs/transcript";
import { turnProof } from "#programs/cli/proofs/turn-proof";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { Lab } from "#simulator/lab-kit/lab";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { startChallenge, startTurn } from "#simulator/lab-kit/play/start";
import { act, settle } from "#simulator/lab-kit/play/turn";
import { winOf } from "#simulator/lab-kit/play/win";
import type { Clip } from "#simulator/lab-kit/story/clip";
import { pairOfSwitch } from "#simulator/lab-kit/scenes/guide-runs";
import { findLab } from "#simulations/index";
import { albumProps } from "#simulations/protocols/spanner/album";
import { parseSession } from "#reading/session/parse-session";
import type { Mark } from "#simulator/views/diagram/board/contract";
import { masked } from "#simulator/views/diagram/board/masking";
import { describeProp } from "#simulator/views/diagram/board/props/describe-prop";
import { allMarks, isProp } from "#simulator/views/diagram/board/tree";
import { projectRoot } from "#test/editor/paths";
import { drawnBoard } from "../drawn-board";

function guideIn(file: string) {
  const { session } = parseSession(readFileSync(join(projectRoot, "sessions", file), "utf8"), file, knownLabs);
  return playGuide(session);
}

function pairIn(file: string, link: string) {
  const guide = guideIn(file);
  const switches = guide.scenes.flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })));
  const placed = switches.find(({ rule }) => `${rule.lab}/${rule.id}` === link)!;
  return pairOfSwitch(guide.lab(placed.rule.lab) as Lab, guide.scenes, placed)!;
}

const boardAtEnd = (clip: Clip) => drawnBoard({ ...clip, cursor: clip.to }).board;
const shownBy = (root: Mark): string => allMarks(root).filter(isProp).map(describeProp).join(" ");

const isRed = (root: Mark): boolean => /"wrong":true|:"wrong"/.test(JSON.stringify(allMarks(root).filter(isProp)));

const paxos = "summer-2021/2-part-time-parliament.md";
const f4 = "summer-2021/3-fantastic-failures.md";
const time = "summer-2021/4-time.md";
const grpc = "summer-2021/6-grpc.md";
const raft = "classics/1-raft.md";
const bossSeesIt = /boss's view, in red, shows a photo of the party/;

describe("only the side without the rule harms somebody", () => {
  it.each([
    [time, "spanner/wait", bossSeesIt],
    [time, "spanner/start", bossSeesIt],
    [time, "spanner/bound", bossSeesIt],
    [time, "spanner/safe", /Ben's phone, in red, shows Uploads with no photo and Party with no photo/],
    [time, "clocks/IR2", /“hears of that” before its cause, “makes it private”/],
    [time, "clocks/rule-5ii", /The resource is yours.*The resource is yours/],
    [time, "clocks/by-hand", bossSeesIt],
    [grpc, "rollout/unknown", /Your order has no discount/],
    [grpc, "grpc/number", /Shop −€42.00 and Shop −€42.00/],
    [grpc, "grpc/oneDeadline", /after 330 ms/],
    [raft, "raft/upToDate", /x=1 saved: promise broken.{0,3}which is wrong/],
    [raft, "raft/match", /x=2 saved: promise broken.{0,3}which is wrong/],
    [raft, "raft/ownTerm", /x=2 committed: promise broken.{0,3}which is wrong/],
    [raft, "raft/stillLeads", /x=2 saved.*“Read x=1: stale, from S1”, which is wrong/],
    [paxos, "paxos/B3", /ordered coffee and tea/],
    [paxos, "paxos/quorumVoted", /Oslo is served tea/],
    [f4, "f4/everyCopy", /Key store 2 holds the moon's key.*Deleted, yet here/],
    [f4, "f4/keysLikeData", /Key store 1 has no keys.*Key store 2 has no keys.*No reply/],
  ])("%s: %s", (file, link, harm) => {
    const { kept, broken } = pairIn(file, link);
    expect(shownBy(boardAtEnd(broken).root)).toMatch(harm);
    expect(shownBy(boardAtEnd(kept).root)).not.toMatch(harm);
    expect(isRed(boardAtEnd(kept).root)).toBe(false);
  });
});

it("grpc/oneDeadline: the charge for a payment that is said to have failed is marked, as well as the wait", () => {
  const marks = JSON.stringify(allMarks(boardAtEnd(pairIn(grpc, "grpc/oneDeadline").broken).root).filter(isProp));
  expect(marks).toContain('"sign":"disagrees"');
  expect(marks).toContain('"amount":"−€42.00","state":"wrong"');
});

it("f4/thirdDatacentre: the buddy that survives is still shown", () => {
  expect(shownBy(boardAtEnd(pairIn(f4, "f4/thirdDatacentre").broken).root)).toMatch(/a balloon.*No reply/);
});

it.each(["raft/oneVote", "raft/disk", "raft/joint"])("%s: only the side without the rule loses the write", (link) => {
  const { kept, broken } = pairIn(raft, link);
  expect(kept.ending.map(({ text }) => text)).toEqual(["is told: x=1 is saved", "then reads x=1"]);
  expect(broken.ending).toMatchObject([{ text: "is told: x=1 is saved" }, { text: "then finds no x", isWrong: true }]);
});

it("raft/oneVote: the client of whom the captions speak is in the picture", () => {
  const marks = allMarks(boardAtEnd(pairIn(raft, "raft/oneVote").broken).root);
  expect(marks.find((mark) => "id" in mark && mark.id === "receipt 2")).toMatchObject({
    text: "Read: no x",
    wrong: true,
  });
});

it("paxos/promise: an islander who has not been told the result is not served", () => {
  expect(shownBy(boardAtEnd(pairIn(paxos, "paxos/promise").broken).root)).not.toContain("served");
});

it.each([
  ["clocks/IR1", /renames, 0; private, 0.*Or else: private, 0; renames, 0/],
  ["clocks/tie-break", /renames, 1; caption, 1.*Or else: caption, 1; renames, 1/],
])("%s: the same timestamps give two histories", (link, histories) => {
  const { kept, broken } = pairIn(time, link);
  expect(boardAtEnd(broken).description).toMatch(histories);
  expect(boardAtEnd(kept).description).not.toContain("Or else");
});

it("raft/joint: a candidate counts the old and the new members apart", () => {
  const marks = allMarks(boardAtEnd(pairIn(raft, "raft/joint").kept).root);
  expect(marks.find((mark) => "id" in mark && mark.id === "S3 votes")).toMatchObject({
    text: "1 of old 3",
    detail: "3 of new 5",
  });
});

it("zab/whole: the ending names the payment that is lost", () => {
  expect(pairIn("classics/8-zab.md", "zab/whole").broken.ending.at(-1)?.text).toContain("the €50 has gone");
});

it.each([
  ["Ann has not written", undefined, { at: 100, began: 100, told: 108 }],
  ["the two writes overlap", { at: 108, began: 100, told: 108 }, { at: 100, began: 100, told: 109 }],
  ["Ann's earlier write is still waiting", { at: 108, began: 100 }, { at: 120, began: 120, told: 128 }],
])("the boss is no victim if %s", (_, lock, post) => {
  const root = albumProps({ lock: lock && { id: "A1.1", ...lock }, post: { id: "B1.1", ...post }, hasCalled: false });
  expect(isRed(root)).toBe(false);
});

it.each([
  ["raft/upToDate", "S3 leads without it"],
  ["raft/match", "S1 skips it"],
  ["raft/ownTerm", "S5 leads without it"],
  ["raft/serial", "run twice"],
])("%s: the ending says what the client cannot know", (link, breach) => {
  const { broken } = pairIn(raft, link);
  expect(broken.ending.at(-1)?.text).toContain(breach);
  expect(shownBy(boardAtEnd(broken).root)).not.toContain(breach);
});

it.each(["paxos/promise", "paxos/ledger"])("%s: the decision's ring is on Lima", (link) => {
  const { broken } = pairIn(paxos, link);
  expect(broken.staging.decision?.mark).toMatch(/ Lima$/);
});

it("clocks/IR2: the ending cites the event that sent the message", () => {
  const { ending } = pairIn(time, "clocks/IR2").broken;
  expect(ending.map(({ text }) => text)).toEqual(["stamps an event 2", "stamps its effect 1, which sorts first"]);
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

  it("a photo in a folder loses its red rim", () => {
    const shared = boardAtEnd(pairIn(time, "clocks/rule-5ii").broken);
    expect(isRed(masked(shared, { hidesId: () => false, hidesText: () => false }).root)).toBe(false);
  });

  it("the other props keep their words, but lose their verdicts", () => {
    const { root } = masked(board(), { hidesId: () => false, hidesText: () => false });
    expect(shownBy(root)).toContain("after 330 ms");
    expect(JSON.stringify(allMarks(root).filter(isProp))).not.toMatch(/"wrong":true|:"wrong"|shocked|disagrees/);
  });
});

it("spanner/wait: A1's interval keeps up with the true time for as long as that is drawn", () => {
  const { kept } = pairIn(time, "spanner/wait");
  const labelsAt = (state: number) => labelsIn(clipPicture(kept, state));
  expect(labelsAt(3)).toEqual(expect.arrayContaining(["true time 109", "109 to 117"]));
  expect(labelsAt(kept.to)).toContain("109 to 117");
});

it("spanner: the ending, like the picture, finds no victim if the two writes overlap", () => {
  const lab = findLab("spanner")!;
  const writing = ["A", "B"].reduce(
    (turn, groups) => act(turn, { kind: "request", node: `${groups}1`, request: { type: "write", groups } }),
    startTurn(lab, { parameters: { extensions: 0 } }, "telephone#0"),
  );
  const boss = lab.ending?.observe(settle(writing, 20)).at(-1);
  expect(boss).toMatchObject({ text: "can see Ben's photo", isWrong: false });
});

it.each([
  [[], "is lost", false],
  [["disk"], "is committed, but no server has it", true],
])("raft: every server crashes after a receipt, with %j off", (off, text, isBreached) => {
  const lab = guideIn(raft).lab("raft") as Lab;
  const told = startTurn(lab, { off }, "succession#told");
  const end = ["S1", "S2", "S3"].reduce((turn, node) => act(turn, { kind: "crash", node }), told);
  expect(lab.ending?.observe(end).at(-1)?.text).toBe(text);
  expect(isRed(drawnBoard(end).board.root)).toBe(isBreached);
});

describe("a turn in f4", () => {
  const lab = () => guideIn(f4).lab("f4") as Lab;

  it("remembers that the user has seen the photo", () => {
    const end = demonstrate(startDemonstration(lab(), "everywhere"));
    expect(shownBy(drawnBoard(end, true).board.root)).toContain("Saw it earlier");
  });

  it("is proofread as the reader sees it, with all three datacentres", () => {
    const { panels } = turnProof(lab(), "everywhere", "Your turn");
    expect(panels.map(({ marks }) => labelsIn(marks).includes("its buddy"))).toEqual([true, true]);
  });

  it.each([
    ["disk", "The photo is lost"],
    ["rack", "The photo is out of reach"],
  ])("with an unrelated rack away, reports the failure of the only copy's %s as “%s”", (what, title) => {
    const failures = [
      { what: "rack", block: 3 },
      { what, block: 0 },
    ];
    const end = failures.reduce(
      (turn, failure) => settle(act(turn, { kind: "request", node: "Cell A", request: { type: "fail", ...failure } })),
      startChallenge(findLab("f4")!, "alone", [], { off: ["anyTen"] }),
    );
    expect(winOf(end)?.report?.title).toBe(title);
  });
});

it.each([
  ["grpc", "streams", /Ada's phone/],
  ["grpc", "throttle", /Ada's phone/],
  ["f4", "volume-locks", /the moon/],
  ["spanner", "two-groups", /Ann's phone.*Ben's phone/],
  ["spanner", "telephone", /Ann's phone.*Ben's phone.*boss/],
  ["clocks", "crossing", /folder Album/],
  ["rollout", "old-order", /Your order/],
])("%s/%s has its people and props without a guide, in a story and in a turn", (id, name, props) => {
  const lab = findLab(id)!;
  const turn = startTurn(lab, {}, name);
  for (const live of [false, true]) expect(shownBy(drawnBoard(turn, live).board.root)).toMatch(props);
});
