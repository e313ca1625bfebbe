// The frame on which a guide's scene rests holds the evidence for its headline.
import { expect, test } from "vitest";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { findLab } from "#simulations/index";
import { present } from "#simulator/views/diagram/board/draw";
import { drawnBoard, labelLines } from "../drawn-board";

test.each([
  ["anti-entropy", "late-push", "ignored", /^stale push: tea, too late$/m],
  ["chord", "lookup", "found", /^last pointer: next: N56$/m],
  ["dynamo", "read-repair", "repaired", /was stale/],
  ["transaction-commit", "coordinator-gone", "done", /^tally: tally lost in the crash$/m],
  ["transaction-commit", "lost-decision", "done", /: commit, resent$/m],
  ["transaction-commit", "lost-decision", "inquiry", /^C state: C: parcel locked, with other customers queuing/m],
  ["dynamo", "missed-write", "read", /^C: C, a replica, has book \(missed write\)/m],
  ["dynamo", "five-versions", "cup", /^v2: .*; still at A\.$/m],
  ["dynamo", "deleted-item", "back", /^v4: .*; the book is back\.$/m],
  ["locks-zookeeper", "waiter-leaves", "rewatched", /^lock-3: lock-3 \| behind lock-1$/m],
  ["zookeeper-data", "sync", "stale", /^S1 x: \/x = 1$/m],
  ["primary-backup", "output-rule", "held", /^A reply: At A: reply held/m],
  ["primary-backup", "interrupt", "told", /^B tape: B executed: input, lock, timer, add, reply/m],
  ["primary-backup", "backup-replies", "crashed", /^B reply: At B: reply discarded/m],
  ["paxos", "power-cut", "again", /^callout: Lima restarted, and remembers tea/m],
  ["memcache", "writer-dies", "refilled", /^deed \d+: deletes/m],
  ["raft", "seven-logs", "equal", /^S7 next: mended \| from 4$/m],
  ["flp", "defused", "harmless", /P1's message reaches P3, too late/],
])("%s/%s#%s shows %s", (lab, scenario, moment, evidence) => {
  const played = playCue(findLab(lab)!, { lab, scenario, moment }, {});
  expect(labelLines({ ...played, cursor: played.to }, false).join("\n")).toMatch(evidence);
});

test("a GFS reply travels along the arrow that records it, so it is drawn once", () => {
  const played = playCue(findLab("gfs")!, { lab: "gfs", scenario: "stale-read", moment: "stale" }, {});
  const { board } = drawnBoard({ ...played, cursor: played.to });
  const { message, from, to, id } = played.run.events[played.to - 1]!.packet!;
  const arrow = present(board.arrows).find((each) => each.id === "read");
  expect(board.message?.(message, from, to, id)?.to).toBe(arrow!.to);
});
