// Every protocol's referees, by the simulation's id.
import { antiEntropy } from "../protocols/anti-entropy/referees";
import { bayou } from "../protocols/bayou/referees";
import { bitcoin } from "../protocols/bitcoin/referees";
import { chainReplication } from "../protocols/chain-replication/referees";
import { chord } from "../protocols/chord/referees";
import { cleaner } from "../protocols/cleaner/referees";
import { clocks } from "../protocols/clocks/referees";
import { consistency } from "../protocols/consistency/referees";
import { cops } from "../protocols/cops/referees";
import { crdts } from "../protocols/crdts/referees";
import { dynamo } from "../protocols/dynamo/referees";
import { epaxos } from "../protocols/epaxos/referees";
import { f4 } from "../protocols/f4/referees";
import { fastPaxos } from "../protocols/fast-paxos/referees";
import { flp } from "../protocols/flp/referees";
import { gfs } from "../protocols/gfs/referees";
import { grpc } from "../protocols/grpc/referees";
import { kafka } from "../protocols/kafka/referees";
import { ledger } from "../protocols/ledger/referees";
import { locks } from "../protocols/locks/referees";
import { zookeeperData } from "../protocols/zookeeper-data/referees";
import { zookeeperLock } from "../protocols/locks-zookeeper/referees";
import { mapReduce } from "../protocols/mapreduce/referees";
import { memcache } from "../protocols/memcache/referees";
import { multiPaxos } from "../protocols/multi-paxos/referees";
import { oneCopy } from "../protocols/one-copy/referees";
import { paxos } from "../protocols/paxos/referees";
import { pbft } from "../protocols/pbft/referees";
import { physicalClocks } from "../protocols/physical-clocks/referees";
import { primaryBackup } from "../protocols/primary-backup/referees";
import { raft } from "../protocols/raft/referees";
import { register } from "../protocols/register/referees";
import { rollout } from "../protocols/rollout/referees";
import { shards } from "../protocols/shards/referees";
import { snapshots } from "../protocols/snapshots/referees";
import { spanner } from "../protocols/spanner/referees";
import { spark } from "../protocols/spark/referees";
import { trainingStep } from "../protocols/training-step/referees";
import { storageEngine } from "../protocols/storage-engine/referees";
import { transactionCommit } from "../protocols/transaction-commit/referees";
import { transactions } from "../protocols/transactions/referees";
import { zab } from "../protocols/zab/referees";
import type { AnyReferee } from "./referee";

export const referees: Readonly<Record<string, Readonly<Record<string, AnyReferee>>>> = {
  "anti-entropy": antiEntropy,
  bayou,
  bitcoin,
  "chain-replication": chainReplication,
  chord,
  cleaner,
  clocks,
  consistency,
  cops,
  crdts,
  dynamo,
  epaxos,
  f4,
  "fast-paxos": fastPaxos,
  flp,
  gfs,
  grpc,
  kafka,
  ledger,
  locks,
  "locks-zookeeper": zookeeperLock,
  "zookeeper-data": zookeeperData,
  mapreduce: mapReduce,
  memcache,
  "multi-paxos": multiPaxos,
  "one-copy": oneCopy,
  paxos,
  pbft,
  "physical-clocks": physicalClocks,
  "primary-backup": primaryBackup,
  raft,
  register,
  rollout,
  shards,
  snapshots,
  spanner,
  spark,
  "training-step": trainingStep,
  "storage-engine": storageEngine,
  "transaction-commit": transactionCommit,
  transactions,
  zab,
};
