// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import type { DynamoTypes, Proposals } from "./state";
import { causes } from "./violations";

const proposals: Readonly<Record<Proposals, Rule<DynamoTypes>>> = {
  persistCarts: {
    title: "Replicas write to disk",
    statement: "A replica stores a version in its persistent store before acknowledging it.",
    section: "§5",
    protects: "shown",
    settings: { crashes: 1 },
    proposal: {
      text: "Two replicas hold every acknowledged write, so one crash cannot lose it. Could they keep carts in memory and skip the disk?",
      instead:
        "Replicas keep their versions in memory only, and restart empty. R and W are still 2, with a strict quorum.",
      verdict: "breaks",
      reason:
        "The write survives, but on one replica only. A read quorum made of the restarted replica and the third one misses it, because quorums overlap usefully only if their members remember.",
      changes: "overlap",
    },
  },
  writeTwice: {
    title: "A write waits for a second replica",
    statement: "In the usual configuration, reads and writes each wait for two of the three replicas.",
    section: "§4.5, §6",
    protects: "shown",
    proposal: {
      text: "Writes must never be slow. Could the coordinator acknowledge one that it alone has stored, if reads wait for all three replicas?",
      instead: "W is 1 and R is 3, with a strict quorum.",
      verdict: "works",
      reason:
        "With a strict quorum, R + W still exceeds N (§4.5), so every read includes the coordinator of every completed write. The price is that one unreachable replica blocks all reads, and that one lost disk can lose a write.",
      changes: "overlap",
      unlike: ["overlap"],
    },
  },
  syncBothWays: {
    title: "Anti-entropy goes both ways",
    statement: "Two replicas compare their versions, and each gets what it lacks.",
    section: "§4.7",
    protects: "converged",
    settings: { antiEntropy: true, reads: 0, drops: 1, crashes: 1, clients: 2, shows: "ring" },
    proposal: {
      text: "Anti-entropy sends data in both directions. Could we halve that, by having each replica just push to the next one round the ring?",
      instead: "Each replica periodically sends its versions to the next of the three, which sends nothing back.",
      verdict: "stuck",
      reason:
        "Versions go all the way round only while all three replicas are up. With one down, the survivors exchange data in one direction, and need never converge.",
      play: { antiEntropy: true },
    },
  },
  writeQuorum: {
    title: "Reads alone cannot make up a quorum",
    statement: "If reads wait for two of three replicas, writes must wait for two as well.",
    section: "§4.5",
    protects: "shown",
    proposal: {
      text: "A read asks a majority anyway, and every write is sent to all three. Could the coordinator acknowledge it without waiting?",
      instead: "W is 1 and R is 2, with a strict quorum.",
      verdict: "breaks",
      reason:
        "Sent is not stored. While the copies are in flight, only the coordinator has the write, and a read of the other two replicas misses it.",
      changes: "overlap",
    },
  },
  readTwice: {
    title: "A read waits for a second replica",
    statement: "In the usual configuration, a read waits for two of the three replicas.",
    section: "§4.5, §6",
    protects: "shown",
    proposal: {
      text: "Carts are read far more often than written. Why not read just one replica, and make writes wait for all three?",
      instead: "W is 3 and R is 1, with a strict quorum.",
      verdict: "works",
      reason:
        "With a strict quorum, a completed write is on every replica, and R + W still exceeds N (§4.5). The price is that one unreachable replica blocks all writes, unless another node may stand in for it.",
      changes: "overlap",
      unlike: ["overlap"],
    },
  },
  keepSiblings: {
    title: "Arrival order decides nothing",
    statement: "A replica keeps concurrent versions, whichever of them arrived last.",
    section: "§4.4",
    settings: { shows: "tree" },
    protects: "shown",
    proposal: {
      text: "Conflicting versions are a nuisance for the application. Why not let the last one to arrive win?",
      instead: "Of two concurrent versions, a node keeps the one that it received later.",
      verdict: "breaks",
      reason:
        "Neither writer had seen the other's cart, so each version has an item that the other lacks. Whichever arrives last erases an addition that has been acknowledged. Going by timestamps (§6) would only change which one.",
      changes: "clocks",
    },
  },
  keepSmaller: {
    title: "Size decides nothing",
    statement: "A replica keeps concurrent versions, however few items one of them has.",
    section: "§4.4",
    settings: { shows: "tree" },
    protects: "shown",
    proposal: {
      text: "Customers mind losing items most. When two versions conflict, could a replica keep the fuller cart?",
      instead: "Of two concurrent versions, a node keeps the one with more items, and breaks a tie alphabetically.",
      verdict: "breaks",
      reason:
        "Each writer added an item without seeing the other's, so either choice loses one. The tie is not to blame: a cart with ten new items would still lack the other writer's.",
      changes: "clocks",
    },
  },
};

export const rules: Readonly<Record<DynamoTypes["rule"], Rule<DynamoTypes>>> = {
  overlap: {
    title: "R + W is greater than N",
    section: "§4.5",
    inPaper: { phrase: "yields a quorum-like system", clause: "such that", before: "yields" },
    protects: "shown",
    statement: "A read waits for more than N − W replies, so it overlaps every write unless a stand-in took part.",
    withoutIt: "a read waits for only N − W replies.",
    applies: ({ replicas, readNodes, writeNodes }) => readNodes + writeNodes > replicas,
    isMetBy: ({ replicas, readNodes, writeNodes }) => readNodes + writeNodes > replicas,
    overrides: ["readNodes"],
    cause: causes.overlap,
  },
  clocks: {
    title: "Vector clocks decide what to keep",
    section: "§4.4",
    inPaper: { phrase: "of the data must be kept" },
    settings: { shows: "tree" },
    protects: "shown",
    statement: "A node discards a version only if another supersedes it.",
    withoutIt: "it keeps just the version with the most writes, breaking ties alphabetically.",
    cause: causes.clocks,
  },
  usual: {
    title: "Strict quorum",
    section: "§4.6",
    notInPaper: true,
    protects: "shown",
    statement: "Only the key's own replicas count towards a quorum.",
    withoutIt: "as in Dynamo's sloppy quorum, the next node on the ring stands in for an unreachable one.",
    cause: causes.usual,
  },
  ...proposals,
};
