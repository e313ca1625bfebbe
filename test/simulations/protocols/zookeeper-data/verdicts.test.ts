import { expect, it } from "vitest";
import { brokenAssumptions } from "#simulator/kernel/assumptions";
import { outlookOf } from "#simulator/lab-kit/play/turn";
import { editedCopy } from "../../edited-copy";
import { atRest, play, turnAfter, verdictOn } from "../../played-verdict";

const write = "Ann: set /x to 1";
const read = "Ann: read /x";
const expire = "Expire Ann's session";

it("notices a client that misses its own write", () => {
  const copy = editedCopy("zookeeper-data", "const value = treeAt(s).x;", "const value = s.waiting ? treeAt(s).x : 0;");
  const moves = [`0:${write}`, ...atRest(read)];
  expect(verdictOn(play([copy, "write"], {}, moves), "sequential")).toMatch(/^violated/);
  expect(verdictOn(play("zookeeper-data/write", {}, moves), "sequential")).toBe("holds");
});

it("goes on judging reads after a duplicated request, which breaks an assumption", () => {
  const run = play("zookeeper-data/write", {}, ["1:Duplicate Forward /x = 1 to S1"]);
  expect(verdictOn(run, "fresh")).toBe("holds");
  expect(brokenAssumptions(run, run.length)).toMatchObject([{ step: 2 }]);
});

it.each([
  [[expire], "Ann's session has expired, so /master is gone."],
  [[expire, "Ben: create /master"], "Ben has created /master."],
  [["Ben: create /master"], "Ben could not create /master, because it already existed."],
  [[expire, "Ann: set /x to 2"], "Ann's call was refused, because her session has expired."],
  [[expire, read], "Ann's call was refused, because her session has expired."],
  [["crash S1"], "The leader is down, so writes and sync must wait."],
])("reports the result of %j", (moves, headline) => {
  expect(outlookOf(turnAfter("zookeeper-data/write", atRest(...moves))).headline).toBe(headline);
});
