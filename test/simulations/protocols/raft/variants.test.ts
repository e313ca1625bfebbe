// Raft under settings and faults that its scenarios do not cover.
import { expect, it } from "vitest";
import { play, violated } from "../../faulted-scenario";

it.each([
  [true, "follower"],
  [false, "leader"],
])("with CheckQuorum %s, a partitioned leader ends as a %s", (checkQuorum, role) => {
  expect(play("raft/etcd", { parameters: { checkQuorum } }).stateOf("S1")).toMatchObject({ role, currentTerm: 1 });
});

it("serves no stale read after a pause if the leader confirms its leadership", () => {
  expect(violated(play("raft/paused-leader").run)).toEqual(["linearizable"]);
  expect(violated(play("raft/paused-leader", { off: [] }).run)).toEqual([]);
});
