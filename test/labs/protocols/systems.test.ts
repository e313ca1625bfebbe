// Raft and the Systems simulations under settings and faults that their scenarios do not cover.
import { describe, expect, it } from "vitest";
import { runToEnd } from "../../../src/base/generators";
import { defaultSearchBounds } from "../../../src/checker/search/bounds";
import type { Recording } from "../../../src/kernel/recording";
import { chooseByCue, simulate } from "../../../src/kernel/step-choosers";
import { modelCheckingSetup, runFromPath, searchSafety } from "../../../src/lab-kit/checks/ablation";
import { cue } from "../../../src/lab-kit/public/kit-cues";
import { ScriptRunner } from "../../../src/lab-kit/runs/script-runner";
import { stallOf } from "../../../src/lab-kit/runs/stall";
import { openScenario, type SetupOverrides, setupFor } from "../../../src/lab-kit/settings";
import { findLab } from "../../../src/labs/index";
import { scenarioOf } from "../scenario-run";
import { injectActions } from "../inject-actions";

/** Plays "lab/scenario" with these values of `--after` and 25 steps more or, without any, to its end. */
function play(name: string, overrides: SetupOverrides = {}, ...after: readonly string[]) {
  const [id = "", scenarioId = ""] = name.split("/");
  const lab = findLab(id)!;
  const scenario = scenarioOf(lab, scenarioId);
  const setup = setupFor(lab, scenario, overrides);
  const run = openScenario(lab, scenario, setup);
  const script = new ScriptRunner(scenario);
  injectActions({ lab, setup, run }, script, after);
  simulate(run, () => script.next(run), after.length > 0 ? run.length + 25 : scenario.steps);
  return { run, stall: () => stallOf(lab, setup, run), stateOf: (node: string) => run.last.nodes[node]!.state };
}

const violated = ({ model, worlds }: Recording): readonly string[] =>
  model.properties
    .filter((each) => each.kind === "always" && !worlds.every((world) => each.holds(world)))
    .map(({ id }) => id);

describe("GFS", () => {
  it("says why a scenario that writes cannot start when clients append", () => {
    const { stall } = play("gfs/figure-2", { parameters: { mutation: "append" } });
    expect(stall()?.waiting).toBe("The scenario's next request is for Ann, which cannot accept it.");
  });

  it("reads Ann's record once the stale replica is out of the client's reach too", () => {
    const { run } = play("gfs/stale-read", {}, "31:crash S1");
    const results = run.worlds.slice(32).map(({ nodes }) => nodes["Bob"]!.state);
    expect(results).toContainEqual(
      expect.objectContaining({
        reader: expect.objectContaining({ reads: 2, result: { from: "S3", chunk: ["Ann"] } }),
      }),
    );
  });
});

describe("MapReduce", () => {
  const deliveries = ({ events }: Recording): readonly string[] =>
    events.flatMap(({ packet, action }) =>
      action.type === "deliver" ? (packet!.message as { type: string }).type : [],
    );
  const shuffleOf = (earlyShuffle: boolean) => {
    const { run, stateOf } = play("mapreduce/figure-1", { parameters: { M: 5, R: 4, earlyShuffle } });
    expect([violated(run), stateOf("Master")]).toEqual([[], expect.objectContaining({ job: "done" })]);
    return deliveries(run);
  };

  it("shuffles before the last map task is completed only if it starts early", () => {
    const overlaps = (types: readonly string[]): boolean => types.indexOf("Read") < types.lastIndexOf("MapDone");
    expect([true, false].map((early) => overlaps(shuffleOf(early)))).toEqual([true, false]);
  });

  it("shuffles in a second wave if there are more reduce tasks than workers, as in Figure 3", () => {
    const types = shuffleOf(true);
    expect(types.lastIndexOf("Region")).toBeGreaterThan(types.indexOf("ReduceDone"));
  });

  it("fetches each region once, however early it starts", () => {
    expect(shuffleOf(true).filter((type) => type === "Read").length).toBeLessThanOrEqual(5 * 4);
  });
});

describe("memcache", () => {
  it("is consistent in every state with two writers", () => {
    const lab = findLab("memcache")!;
    const setup = modelCheckingSetup(lab, { parameters: { ...lab.smallest.parameters, twoWriters: true, crashes: 0 } });
    const result = runToEnd(searchSafety(lab, { setup, bounds: defaultSearchBounds }));
    expect(result).toMatchObject({ complete: true, violations: [] });
  });

  it("applies a repeated update once, although the other writer has written in between", () => {
    const lab = findLab("memcache")!;
    const setup = setupFor(lab, lab.scenarios[0]!, { parameters: { twoWriters: true } });
    const run = runFromPath({ ...lab, scenarios: [{ ...lab.scenarios[0]!, schedule: [] }] }, setup, []);
    const write = (node: string) => [cue.request(node, { type: "write" }), cue.deliver("Update", node, "DB")];
    for (const next of [...write("Ann"), ...write("Bob"), cue.timer("Ann"), cue.deliver("Update", "Ann", "DB")])
      run.append(chooseByCue(run, next as never)!);
    expect(run.last.nodes["DB"]!.state).toMatchObject({ value: 2 });
  });
});

describe("Kafka", () => {
  it("loses an acknowledged message with acks=1, but not with acks=all", () => {
    expect(violated(play("kafka/acks-1").run)).toEqual(["acknowledged"]);
    expect(violated(play("kafka/acks-1", { parameters: { acks: "all" } }).run)).toEqual([]);
  });

  it.each([
    [{ minIsr: 2 }, 1],
    [{ minIsr: 1 }, 2],
    [{ minIsr: 2, acks: "leader" }, 2],
  ])("with %o, accepts %d of two messages, of which the first finds the leader alone", (parameters, count) => {
    expect(play("kafka/min-isr", { parameters }).stateOf("A")).toHaveProperty("log.length", count);
  });

  it("loses a committed message only if the last replica loses its page cache", () => {
    expect(violated(play("kafka/kip-966").run)).toEqual(["durable"]);
    expect(violated(play("kafka/kip-966", { parameters: { pageCache: false } }).run)).toEqual([]);
  });

  it("does not let a broker that lost its page cache lead while another is in sync", () => {
    const { run, stateOf } = play("kafka/replicate", { parameters: { pageCache: true } }, "18:crash A", "19:restart A");
    expect(violated(run)).toEqual([]);
    expect(stateOf("A")).toMatchObject({ role: "follower", log: [0, 0] });
  });
});

describe("Raft", () => {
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
});

it.each([
  ["raft/one-command", ["5:crash S1", "5:crash S2"], "Without a majority", true, "Restart S1"],
  ["raft/one-command", ["12:crash S1"], "x=1 survived", false, "Send the command"],
  ["gfs/figure-2", ["0:crash Master"], "cannot ask the master", true, "Restart Master"],
  ["gfs/figure-2", ["0:crash S1", "0:crash S2", "0:crash S3"], "any up-to-date replica", true, "Restart S"],
  ["gfs/figure-2", ["0:cut S1 S2"], "replaces only the replicas that it cannot reach", true, "link"],
  ["kafka/replicate", ["0:crash Controller", "0:crash A"], "The leader, A, has crashed", true, "Restart"],
  ["kafka/replicate", ["0:crash Controller", "0:crash C"], "waiting for C to fetch", true, "Restart"],
  ["locks/keep-alive", ["0:crash Master"], "while the master is down", true, "Restart Master"],
  ["locks-zookeeper/queue", ["0:crash ZK"], "until ZooKeeper is back", true, "Restart ZooKeeper"],
  ["locks-zookeeper/orphan", [], "its own orphan", true, "Go back"],
  ["mapreduce/figure-1", ["3:crash Master"], "without the master", true, "Restart Master and submit the job"],
  ["mapreduce/figure-1", ["0:crash GFS"], "while GFS is down", true, "Restart GFS"],
  ["memcache/stale-set", ["0:crash DB"], "Database is down", true, "Restart Database"],
  ["spark/narrow", ["3:crash Driver"], "without the driver", true, "Restart Driver"],
  ["cops/photo", ["0:cut W1 E1"], "while replication waits", true, "link"],
  ["bitcoin/chain", ["0:crash A"], "next request is for A, which is down", undefined, "Restart A"],
])("explains why %s stalls after %j", (name, after, waiting, blocks, next) => {
  const stall = play(name, {}, ...after).stall();
  expect(`${stall?.waiting} ${stall?.explanation}`).toContain(waiting);
  expect(stall).toMatchObject({
    blocks,
    next: { label: expect.stringContaining(next) },
  });
});
