// Numbers reported in the papers, each paired with our simulation's result, by simulation id.
import type { Figure } from "./figure";
import { bandits } from "./bandits";
import { clocks } from "./clocks";
import { commitWait } from "./commit-wait";
import { cops } from "./cops";
import { crdts } from "./crdts";
import { doubleSpending } from "./double-spending";
import { elections } from "./elections";
import { epaxos } from "./epaxos";
import { f4 } from "./f4";
import { emergentConsensus } from "./emergent-consensus";
import { grpc } from "./grpc";
import { fastPaxos } from "./fast-paxos";
import { memcache } from "./memcache";
import { locks } from "./locks";
import { zookeeperLock } from "./locks-zookeeper";
import { kafka } from "./kafka";
import { mapreduce } from "./mapreduce";
import { spark } from "./spark";
import { gfs } from "./gfs";
import { paxos } from "./paxos";
import { parrots } from "./parrots";
import { multiPaxos } from "./multi-paxos";
import { pbft } from "./pbft";
import { physicalClocks } from "./physical-clocks";
import { placement } from "./placement";
import { spanner } from "./spanner";
import { transactionCommit } from "./transaction-commit";
import { truetime } from "./truetime";
import { raft } from "./raft";
import { rumours } from "./rumours";

export const figures: Readonly<Record<string, readonly Figure[]>> = {
  bandits,
  clocks,
  paxos,
  "fast-paxos": fastPaxos,
  "multi-paxos": multiPaxos,
  epaxos,
  elections,
  raft,
  "transaction-commit": transactionCommit,
  pbft,
  crdts,
  "physical-clocks": physicalClocks,
  spanner,
  parrots,
  truetime,
  "commit-wait": commitWait,
  f4,
  "emergent-consensus": emergentConsensus,
  rumours,
  placement,
  grpc,
  memcache,
  locks,
  "locks-zookeeper": zookeeperLock,
  kafka,
  mapreduce,
  spark,
  gfs,
  "double-spending": doubleSpending,
  cops,
};
