// How each protocol must cope with a single fault, by simulation id.
import { antiEntropy } from "../protocols/anti-entropy/recovery";
import { bayou } from "../protocols/bayou/recovery";
import { bitcoin } from "../protocols/bitcoin/recovery";
import { chord } from "../protocols/chord/recovery";
import { clocks } from "../protocols/clocks/recovery";
import { chainReplication } from "../protocols/chain-replication/recovery";
import { consistency } from "../protocols/consistency/recovery";
import { cops } from "../protocols/cops/recovery";
import { crdts } from "../protocols/crdts/recovery";
import { dynamo } from "../protocols/dynamo/recovery";
import { epaxos } from "../protocols/epaxos/recovery";
import { f4 } from "../protocols/f4/recovery";
import { fastPaxos } from "../protocols/fast-paxos/recovery";
import { flp } from "../protocols/flp/recovery";
import { grpc } from "../protocols/grpc/recovery";
import { ledger } from "../protocols/ledger/recovery";
import { memcache } from "../protocols/memcache/recovery";
import { locks } from "../protocols/locks/recovery";
import { zookeeperData } from "../protocols/zookeeper-data/recovery";
import { zookeeperLock } from "../protocols/locks-zookeeper/recovery";
import { kafka } from "../protocols/kafka/recovery";
import { mapreduce } from "../protocols/mapreduce/recovery";
import { spark } from "../protocols/spark/recovery";
import { gfs } from "../protocols/gfs/recovery";
import { multiPaxos } from "../protocols/multi-paxos/recovery";
import { paxos } from "../protocols/paxos/recovery";
import { pbft } from "../protocols/pbft/recovery";
import { physicalClocks } from "../protocols/physical-clocks/recovery";
import { primaryBackup } from "../protocols/primary-backup/recovery";
import { raft } from "../protocols/raft/recovery";
import type { Recovery } from "./recovery";
import { register } from "../protocols/register/recovery";
import { shards } from "../protocols/shards/recovery";
import { snapshots } from "../protocols/snapshots/recovery";
import { spanner } from "../protocols/spanner/recovery";
import { trainingStep } from "../protocols/training-step/recovery";
import { transactionCommit } from "../protocols/transaction-commit/recovery";
import { zab } from "../protocols/zab/recovery";

export const recoveries: Readonly<Record<string, Recovery>> = {
  paxos,
  clocks,
  register,
  raft,
  "transaction-commit": transactionCommit,
  dynamo,
  pbft,
  crdts,
  bayou,
  snapshots,
  "chain-replication": chainReplication,
  zab,
  flp,
  chord,
  consistency,
  ledger,
  "anti-entropy": antiEntropy,
  "fast-paxos": fastPaxos,
  "multi-paxos": multiPaxos,
  epaxos,
  grpc,
  "physical-clocks": physicalClocks,
  spanner,
  f4,
  memcache,
  locks,
  "locks-zookeeper": zookeeperLock,
  "zookeeper-data": zookeeperData,
  kafka,
  "primary-backup": primaryBackup,
  shards,
  "training-step": trainingStep,
  mapreduce,
  spark,
  gfs,
  bitcoin,
  cops,
};
