// The pictures of the guides to deployed systems show the mechanism that their passages describe.
import { expect, test } from "vitest";
import { withCast } from "#simulator/lab-kit/story/cast";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { findLab } from "#simulations/index";
import { present } from "#simulator/views/diagram/board/draw";
import { drawnBoard, labelLines } from "../drawn-board";

function frameAt(lab: string, scenario: string, moment: string, pictures: Readonly<Record<string, string>> = {}) {
  const played = playCue(withCast(findLab(lab)!, { pictures }), { lab, scenario, moment }, {});
  const state = { ...played, cursor: played.to };
  const { board } = drawnBoard(state);
  const arrows = present(board.arrows).map(({ from, to }) => `${from} → ${String(to)}`);
  return { board, arrows, words: labelLines(state, false).join("\n") };
}

test.each([
  ["cops", "nearest", "renamed", /album 2\.2\nE2 album rival: renamed \| album 3\.4/],
  ["cops", "crossing", "resolved", /^W1 event rival: 8 pm \| event 1\.1/m],
  ["memcache", "figure-1", "hit", /: miss[^]*: hit/],
  ["memcache", "remote-marker", "read", /finds marker[^]*reads “married”/],
  ["bitcoin", "short-race", "published", /^shelf: goods/m],
  ["kafka", "left-behind", "offline", /^C 1: paid \| looks uncommitted/m],
  ["kafka", "kip-101", "elected", /^B 1: paid \| epoch 0/m],
  ["mapreduce", "slow-mapper", "ignored", /^W3 m2 : m2: ignored/m],
  ["paxos", "bank-restart", "again", /^disk B: \w+ 2: east \| promised 2/m],
  ["zookeeper-data", "write", "written", /^S1 master: \/master/m],
  ["one-copy", "patient", "5", /link down[^]*London says 1–0/],
  ["gfs", "overtaken", "done", /^S1 offset 0: bread \| was apples/m],
])("%s/%s#%s shows %s", (lab, scenario, moment, evidence) => {
  expect(frameAt(lab, scenario, moment).words).toMatch(evidence);
});

test("only the Bayou server that rolled back shows a booking as undone", () => {
  const { root } = frameAt("bayou", "rollback", "redone").board;
  expect(JSON.stringify(root).match(/Undone: [^"]+/g)).toEqual(["Undone: Ben at 1:30."]);
});

test("COPS ties the post to Alice's album, and Bob's album to nothing", () => {
  const east = frameAt("cops", "nearest", "renamed").arrows.filter((arrow) => arrow.startsWith("E"));
  expect(east.toSorted()).toEqual(["E1 post → E1 photo", "E1 post → E2 album", "E2 album → E1 photo"]);
});

test("memcache keeps Gutter out of sight until the guide has asked about it", () => {
  expect(frameAt("memcache", "cache-dies", "asked", { memcache: "no-spare" }).words).not.toContain("Gutter");
});

test("a local lease starts and ends before the master's, although its grant is slow", () => {
  const { root } = frameAt("locks", "slow-reply", "replaced").board;
  const items = root.kind === "column" ? root.marks.flatMap((mark) => (mark.kind === "plot" ? mark.items : [])) : [];
  const [local, granted] = ["A estimate 0", "lease 0"].map((id) =>
    items.flatMap((item) => (item.kind === "pin" && "id" in item.mark && item.mark.id === id ? item.x : [])),
  );
  for (const end of [0, 1]) expect(local![end]).toBeLessThan(granted![end]!);
});

test("Spark's links feed every iteration", () => {
  const { arrows } = frameAt("spark", "iterative", "done");
  for (const iteration of [1, 2, 3]) expect(arrows).toContain(`feed ranks${iteration}.0 → ranks${iteration}.0`);
});

test("a crashed worker's ant still leads to the file that counted it", () => {
  expect(frameAt("mapreduce", "two-finished", "done").arrows).toEqual(
    expect.arrayContaining(["W1 m0 ant → W1 r0 ant", "W1 r0 → file 0", "W2 m0 bee → W2 r1 bee"]),
  );
});
