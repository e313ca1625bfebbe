// The rules that can be switched off.
import type { Rule, Trace } from "../lab-kit";
import { findLoss } from "./properties";
import { designCitation, type KafkaTypes, kip101 } from "./state";

/** Builds a cause from the broker that committed a message and the later leader that lacks it. */
const lossCause = (sentence: (committer: string, leader: string) => string) => (run: Trace<KafkaTypes>) => {
  const loss = findLoss("commits", run);
  return loss && loss.promiser !== loss.leader ? sentence(loss.promiser, loss.leader) : "";
};

export const rules: Readonly<Record<KafkaTypes["rule"], Rule<KafkaTypes>>> = {
  allInSync: {
    title: "A commit waits for all in-sync replicas",
    statement: "The high watermark covers what every in-sync replica has.",
    withoutIt: "it covers what the leader has.",
    section: "§2",
    protects: "durable",
    cause: lossCause(
      (committer, leader) =>
        `${committer} committed the message without waiting for ${leader}. The controller elected ${leader} because it was an in-sync replica, which no longer guaranteed anything.`,
    ),
  },
  recorded: {
    title: "Record a dropped replica in ZooKeeper first",
    statement: "The leader waits for a slow follower until its removal is recorded.",
    withoutIt: "it stops waiting at once.",
    section: designCitation,
    protects: "durable",
    cause: lossCause(
      (committer, leader) =>
        `${committer} dropped ${leader} from the in-sync replicas on its own authority and committed alone. In the controller's record ${leader} was still in sync, so it was eligible to lead.`,
    ),
  },
  clean: {
    title: "Elect only an in-sync replica",
    statement: "If no in-sync replica is alive, the partition waits.",
    withoutIt: "any live replica is elected.",
    section: designCitation,
    protects: "durable",
    cause: lossCause(
      (committer, leader) =>
        `${leader} was no longer in sync, so ${committer} committed the message without it. An unclean election then made ${leader} the leader anyway.`,
    ),
  },
  epochs: {
    title: "Followers truncate by leader epoch",
    statement: "A follower asks the leader where its last epoch ends.",
    withoutIt: "it truncates to its own high watermark.",
    section: kip101,
    protects: "durable",
    cause: lossCause(
      (committer, leader) =>
        `${leader} fetched the message, which allowed ${committer} to commit it, but restarted before learning of the commit. It truncated to its stale high watermark, and was elected before it could fetch the message again.`,
    ),
  },
  foundEpoch: {
    title: "The leader names the epoch that it found",
    statement: "A follower whose last epoch the leader never saw truncates further and asks again.",
    withoutIt: "it uses the offset alone.",
    section: "KIP-279, § Motivation",
    protects: "identical",
    settings: { nodes: 4, crashes: 0, expiries: 2, lags: 0 },
    cause: () =>
      "After two quick elections, a follower asked about an epoch that the new leader's log did not contain. The offset in the answer belonged to an earlier epoch, so the follower kept a message that differs from the leader's.",
  },
};
