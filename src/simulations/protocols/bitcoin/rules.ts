// The rules that the user can switch off, and the changes that a reader might propose.
import type { Rule, Snapshot } from "../lab-kit";
import { capitalisedNodeName, nodeName } from "./narration";
import { findDoubleSpend, findLaggingNode } from "./properties";
import { type BitcoinTypes, formatBlockIds, isAttackerBlock, type Proposals, tipOf } from "./state";

const attackersBlocks = ({ stateOf }: Snapshot<BitcoinTypes>) =>
  formatBlockIds(stateOf("Shop").chain.filter(isAttackerBlock));

export const rules: Readonly<Record<Exclude<BitcoinTypes["rule"], Proposals>, Rule<BitcoinTypes>>> = {
  work: {
    title: "Require proof-of-work",
    statement: "Nodes check the proof-of-work of every block.",
    withoutIt: "blocks cost nothing to make.",
    section: "§4",
    inPaper: { phrase: "by incrementing a nonce", clause: "until a value" },
    protects: "paid",
    cause: (run) =>
      `The attacker made up ${attackersBlocks(run)} without doing any work. That chain was the longest, so the shop switched to it.`,
  },
  wait: {
    title: "Wait for z confirmations",
    statement:
      "The shop hands over the goods once the payment is z blocks deep, counting its own block. The paper's text waits for one more.",
    withoutIt: "it hands them over as soon as the payment is in a block.",
    section: "§11",
    protects: "paid",
    cause: (run) =>
      `The shop handed over the goods after a single confirmation, so ${run.stateOf("Shop").chain.some(isAttackerBlock) ? `${attackersBlocks(run)} were` : "a short rival branch was"} enough to replace the payment.`,
  },
  unspent: {
    title: "Reject coins that are already spent",
    statement: "Nodes accept a block only if its transactions are not already spent.",
    withoutIt: "proof-of-work is enough.",
    section: "§5",
    inPaper: { phrase: "valid and not already spent", clause: "and not already" },
    protects: "once",
    cause: (run) => {
      const node = findDoubleSpend(run);
      return node
        ? `${formatBlockIds(run.stateOf(node).chain.filter(({ pays }) => pays))} spend the same coin. Both have proof-of-work, and ${nodeName(node)} checked nothing else.`
        : "";
    },
  },
  longest: {
    title: "Switch to the longest chain",
    statement: "A node switches to a branch that has become longer.",
    withoutIt: "it stays on the branch that it saw first.",
    section: "§5",
    protects: "caughtUp",
    cause: (run) => {
      const lag = findLaggingNode(run);
      return lag
        ? `${capitalisedNodeName(lag.node)} saw ${tipOf(lag.chain)} first, and stayed with it when another branch grew to ${lag.longer.id}. No later block on that branch can change its mind.`
        : "";
    },
  },
};

/** Each proposal is adopted by switching off the rule that it would replace. */
export const proposals: Readonly<Record<Proposals, Rule<BitcoinTypes>>> = {
  firstSeen: {
    title: "A tie goes to the first branch",
    statement: "Between two branches of equal length, a node stays with the one that it received first.",
    section: "§5",
    protects: "paid",
    proposal: {
      text: "When two branches are equally long, the one that arrived last has the most recent information. Why not switch to it?",
      instead: "A node switches to a newly received branch that is at least as long as its own.",
      verdict: "breaks",
      reason:
        "An attacker that withholds its blocks is always heard last. It now needs only to draw level, so z blocks undo a payment that used to take z + 1.",
      changes: "longest",
    },
  },
  mostWork: {
    title: "Length decides a fork",
    statement: "At a fork, a node follows the branch with the most blocks.",
    section: "§5",
    protects: "paid",
    proposal: {
      text: "Waiting for one branch to pull ahead is slow. Could everyone settle a fork at once, by comparing the two hashes?",
      instead: "At a fork, a node follows the branch whose first block has the lower hash, whatever the lengths.",
      verdict: "breaks",
      reason:
        "Later blocks no longer protect earlier ones. However deep a payment is buried, an attacker needs just one block at that height with a lower hash, and can keep trying for as long as it likes.",
      changes: "longest",
    },
  },
};
