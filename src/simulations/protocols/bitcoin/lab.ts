// The Bitcoin simulation: settings, properties and labels.
import { formatCount, protocol } from "../lab-kit";
import { ending } from "./ending";
import { messageLabel, narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, findDoubleSpend, findInvalidBlock, findLaggingNode, findReversal } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { scenarios } from "./scenarios";
import { type BitcoinTypes, forkOf, honestNodes, miners, type State, tipOf } from "./state";
import { describeDoubleSpend, describeInvalidChain, describeLag, describeReversal } from "./violations";

export default protocol<BitcoinTypes>({
  ...handlers,
  title: "Bitcoin",
  summary: "Bitcoin records payments without a bank, in a chain of blocks where the longest branch wins.",
  paper: "Nakamoto, “Bitcoin: A Peer-to-Peer Electronic Cash System”, 2008",
  session: "bitcoin",
  simplifications: [
    "There is one coin. Signatures, Merkle trees, rewards and changes of difficulty are left out.",
    "The picture gives each block a hash of four digits, of which the first two must be zeros. Real hashes have 64.",
    "You or the checker decide who finds the next block, and a budget of blocks stands for CPU power. The chart “Double-spending” gives the probabilities.",
    "A payment is safe only within the checked budgets. An attacker that finds z + 1 blocks can undo it with every rule on, and a fork among the honest miners can lower that number.",
    "The z confirmations include the payment's own block, as in the formula of §11. Its text counts z blocks after that one.",
    "Nodes send blocks directly to each other and do not relay them. Messages wait for a node that is down.",
  ],
  nodes: [...honestNodes, "Attacker"],
  settings: {
    z: { title: "Confirmations that the shop waits for (z)", min: 1, max: 6, initial: 2 },
    honest: { title: "Blocks that each honest miner may find", min: 1, max: 6, initial: 4 },
    attacker: { title: "Blocks that the attacker may find", min: 0, max: 7, initial: 2 },
  },
  faults: { crashes: 1, drops: 1, cuts: 4 },
  channels: "fifo",
  latency: [20, 60],
  smallest: { z: 2, honest: 1, attacker: 2 },
  rules: { ...rules, ...proposals },
  assumptions,

  invariants: {
    paid: {
      title: "No double-spending: a payment that the shop has accepted is never reversed",
      holds: (_, run) => !findReversal(run),
      violated: (_, view) => describeReversal(view),
      caveat: ({ z, honest, attacker }) =>
        attacker > z || miners.length * honest < z
          ? undefined
          : `The payment is safe only because the attacker may find at most ${formatCount(attacker, "block")}. With ${z + 1}, it can take the payment back while every rule is on. Bitcoin makes that unlikely, not impossible (§11).`,
    },
    once: {
      title: "No honest node's chain spends the coin twice",
      holds: (_, run) => !findDoubleSpend(run),
      violated: (_, view) => describeDoubleSpend(view),
    },
    caughtUp: {
      title: "Every honest node follows the longest valid chain that it knows",
      applies: (_, { rules }) => rules.mostWork,
      exemption: "Nodes compare hashes instead of lengths.",
      holds: (_, run) => !findInvalidBlock(run) && !findLaggingNode(run),
      violated: (_, view) => describeInvalidChain(view) ?? describeLag(view),
    },
  },
  reachable: {
    shipped: { title: "The shop accepts the payment", holds: (_, { stateOf }) => stateOf("Shop").shipped },
    fork: {
      title: "The honest miners work on different branches",
      holds: (_, { stateOf, down }) =>
        !miners.some((id) => down.includes(id)) && forkOf(stateOf("A").chain, stateOf("B").chain) !== undefined,
    },
  },

  status: ({ chain }) => `at ${tipOf(chain)}`,
  inspect: (s, self) => {
    const ids = (blocks: State["blocks"]) => blocks.map(({ id }) => id).join(" ");
    const common = { chain: ids(s.chain), blocks: ids(s.blocks) };
    if (self === "Shop") return { ...common, shipped: s.shipped ? "yes" : "no" };
    const found = formatCount(s.found, "block");
    return self === "Attacker" ? { ...common, found, secret: ids(s.secret) } : { ...common, found };
  },
  tints: ["pays Shop", "pays Attacker"],
  picture,
  label: messageLabel,
  narration,
  situation,
  ending,
  play,
  scenarios,
  featured: ["race", "chain", "tie", "no-work"],
});
