import { expect, it } from "vitest";
import { play, verdictOn } from "../../played-verdict";

it("does not say that a crashed client believes that it holds the lock", () => {
  expect(verdictOn(play("locks-zookeeper/holder-cut-off", {}, ["12:crash A"], 24), "unaware")).toBe("not reached");
});

it("does not take the third znode for the last while another is behind it", () => {
  const run = play("locks-zookeeper/queue", {}, ["22:Let A lock", "26:Let B unlock"], 45);
  expect(run.worlds.at(-1)?.nodes["C"]?.state).toMatchObject({ phase: "holding", n: 3 });
  expect(verdictOn(run, "last")).toBe("not reached");
});

it("sees a client wait for its own znode after its session has expired", () => {
  const run = play("locks-zookeeper/orphan", {}, ["7:pause A", "9:resume A"], 12);
  expect(verdictOn(run, "noOrphan")).toBe("violated after step 11");
});

it("does not take one client's three turns for a queue of three", () => {
  const after = ["0:Let A lock", "5:Let A unlock", "7:Let A lock", "12:Let A unlock", "14:Let A lock"];
  const run = play("locks-zookeeper/queue", {}, after, 19);
  expect(run.worlds.at(-1)?.nodes["A"]?.state).toMatchObject({ phase: "holding", n: 3 });
  expect(verdictOn(run, "last")).toBe("not reached");
});

it("does not let a duplicated create reopen an earlier session", () => {
  const sessions = ["0:Let A lock", "2:crash A", "3:restart A", "4:Let A lock", "5:crash A", "6:restart A"];
  const race = ["8:Duplicate Create to ZooKeeper", "11:Let B lock", "13:Delay Create to ZooKeeper by 15 ms"];
  const run = play("locks-zookeeper/queue", {}, [...sessions, "7:Let A lock", ...race], 28);
  expect(verdictOn(run, "exclusive")).toBe("holds");
  expect(run.last.nodes["ZK"]?.state).toMatchObject({ sessions: { A: 3 } });
});

it("lets a waiting client give up, after which its successor watches the holder", () => {
  const run = play("locks-zookeeper/queue", {}, ["17:Let B give up"], 25);
  const stateOf = (node: string): unknown => run.worlds.at(-1)?.nodes[node]?.state;
  expect(stateOf("ZK")).toMatchObject({ znodes: [{ owner: "A", watchers: ["C"] }, { owner: "C" }] });
  expect(["A", "B", "C"].map(stateOf)).toMatchObject([{ phase: "holding" }, { phase: "done" }, { phase: "watch" }]);
  expect(verdictOn(run, "exclusive")).toBe("holds");
});
