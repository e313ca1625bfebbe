// Every protocol's referees, by the simulation's id.
import { bitcoin } from "./bitcoin";
import { chord } from "./chord";
import { fastPaxos } from "./fast-paxos";
import { flp } from "./flp";
import { paxos } from "./paxos";
import { pbft } from "./pbft";
import { register } from "./register";
import { transactionCommit } from "./transaction-commit";
import type { AnyReferee } from "./referee";

export const referees: Readonly<Record<string, Readonly<Record<string, AnyReferee>>>> = {
  bitcoin,
  chord,
  "fast-paxos": fastPaxos,
  flp,
  paxos,
  pbft,
  register,
  "transaction-commit": transactionCommit,
};
