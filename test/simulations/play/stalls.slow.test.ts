// A run that stalls says why, and what would get it going again.
import { expect, it } from "vitest";
import { play } from "../faulted-scenario";

it.each([
  ["raft/one-command", "leads", ["crash S1", "crash S2"], "Without a majority", true, "Restart S1"],
  ["raft/one-command", "committed", ["crash S1"], "x=1 survived", false, "Send the command"],
  ["gfs/figure-2", "start", ["crash Master"], "cannot ask the master", true, "Restart Master"],
  ["gfs/figure-2", "start", ["crash S1", "crash S2", "crash S3"], "any up-to-date replica", true, "Restart S"],
  ["gfs/figure-2", "start", ["cut S1 S2"], "replaces only the replicas that it cannot reach", true, "link"],
  ["kafka/replicate", "start", ["crash Controller", "crash A"], "The leader, A, has crashed", true, "Restart"],
  ["kafka/replicate", "start", ["crash Controller", "crash C"], "waiting for C to fetch", true, "Restart"],
  ["locks/keep-alive", "start", ["crash Master"], "while the master is down", true, "Restart Master"],
  ["locks-zookeeper/queue", "start", ["crash ZK"], "until ZooKeeper is back", true, "Restart ZooKeeper"],
  ["locks-zookeeper/orphan", "start", [], "its own orphan", true, "Go back"],
  [
    "mapreduce/figure-1",
    "start",
    ["Submit the job", "crash Master"],
    "without the master",
    true,
    "Restart Master and submit the job",
  ],
  ["mapreduce/figure-1", "start", ["crash GFS"], "while GFS is down", true, "Restart GFS"],
  ["memcache/stale-set", "start", ["crash DB"], "Database is down", true, "Restart Database"],
  ["spark/narrow", "lost", ["crash Driver"], "without the driver", true, "Restart Driver"],
  ["cops/photo", "start", ["cut W1 E1"], "while replication waits", true, "link"],
  ["bitcoin/chain", "start", ["crash A"], "next request is for A, which is down", undefined, "Restart A"],
])("explains why %s stalls if, at “%s”, the reader chooses %j", (name, moment, faults, waiting, blocks, next) => {
  const stall = play(name, {}, moment, ...faults).stall();
  expect(`${stall?.waiting} ${stall?.explanation}`).toContain(waiting);
  expect(stall).toMatchObject({
    blocks,
    next: { label: expect.stringContaining(next) },
  });
});
