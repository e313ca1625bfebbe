import { request, type Scenario, type Snapshot, type Step, type Trace } from "../lab-kit";
import {
  type BitcoinTypes,
  confirmations,
  containsBlock,
  honestNodes,
  isAttackerBlock,
  spendsIn,
  tipOf,
} from "./state";

type Event = Step<BitcoinTypes>;

const pay = request(0, "Attacker", { type: "pay" } as const);
const publish = (at: number) => request(at, "Attacker", { type: "publish" } as const);
const mine = (at: number, miner: string) => request(at, miner, { type: "mine" } as const);
const mineInOrder = (...finders: string[]) => finders.map((miner, nth) => mine(200 + 200 * nth, miner));
const forgeAfterShipping = [pay, ...mineInOrder("A", "B"), request(600, "Attacker", { type: "forge" } as const)];

const tip = ({ stateOf }: Snapshot<BitcoinTypes>, node: string) => tipOf(stateOf(node).chain);
const owner = ({ stateOf }: Snapshot<BitcoinTypes>) => spendsIn(stateOf("Shop").chain)[0];
const tipsAgree = (run: Trace<BitcoinTypes>) => honestNodes.every((node) => tip(run, node) === tip(run, "Shop"));
const receivesBlock =
  (who: string, id: string) =>
  ({ node, message }: Event) =>
    node === who && message?.type === "Blocks" && containsBlock(message.blocks, id);
const shippedMoment = { title: "The shop hands over the goods", when: ({ stateOf }: Event) => stateOf("Shop").shipped };

export const scenarios: Readonly<Record<string, Scenario<BitcoinTypes>>> = {
  chain: {
    title: "Blocks bury a payment",
    question: "When can a shop trust a payment?",
    premise:
      "The buyer may be an attacker who wants the coin back. The shop ships only once miners have recorded the payment and built on it.",
    spotlight: { on: "A1", text: "Each block after this one makes the payment harder to erase" },
    poster: "shipped",
    watch: "Each block names the one before it, so the payment sinks deeper with every block.",
    schedule: [pay, ...mineInOrder("A", "B", "A", "A")],
    moments: {
      included: {
        title: "A finds a block with the payment",
        when: ({ stateOf }) => confirmations(stateOf("A").chain) > 0,
      },
      shipped: shippedMoment,
      buried: {
        title: "The payment has four confirmations",
        when: ({ stateOf }) => confirmations(stateOf("Shop").chain) === 4,
      },
    },
    claim:
      "The nodes agree on one chain without ever exchanging votes. To undo the payment, an attacker would now have to outdo four blocks of work.",
    shows: (run) => tipsAgree(run) && confirmations(run.stateOf("Shop").chain) === 4,
    tryNext: { text: "Let two miners find a block at once", scenario: "tie" },
  },
  tie: {
    title: "Two blocks at once",
    question: "What happens when two miners find a block at once?",
    premise:
      "Miners A and B have both recorded a payment to the shop. The buyer may be an attacker, so the shop waits for one chain to win.",
    spotlight: { on: "B1", text: "Equally long: which chain counts?" },
    watch: "A and B each find a block before hearing of the other's.",
    schedule: [pay, mine(200, "A"), mine(205, "B"), mine(600, "B")],
    moments: {
      tied: { title: "A receives the rival block", when: receivesBlock("A", "B1") },
      switched: { title: "A switches to the longer branch", when: receivesBlock("A", "B2") },
    },
    predictions: {
      rival: {
        ask: "A has found A1, and now receives B1, which has the same parent. What does A do?",
        when: receivesBlock("A", "B1"),
        answers: [
          { text: "It switches to B1", holds: (step) => tip(step, "A") === "B1" },
          { text: "It discards B1", holds: ({ stateOf }) => !containsBlock(stateOf("A").blocks, "B1") },
          {
            text: "It saves B1 and keeps working on A1",
            reason:
              "A node works on the block that it saw first, but saves the other branch in case that one becomes longer.",
            holds: (step) => tip(step, "A") === "A1" && containsBlock(step.stateOf("A").blocks, "B1"),
          },
        ],
      },
    },
    claim:
      "Each block is proof of costly computation, so miners follow the longest chain, and the next block broke the tie. The payment survived because both branches contained it.",
    shows: (run) => tipsAgree(run) && !containsBlock(run.stateOf("A").chain, "A1") && owner(run) === "Shop",
    tryNext: { text: "Let an attacker mine in secret", scenario: "outpaced" },
  },
  outpaced: {
    title: "The honest miners outpace an attacker",
    question: "Can an attacker take a payment back?",
    watch: "The attacker pays the shop, then secretly mines a branch in which it keeps the coin.",
    schedule: [pay, ...mineInOrder("A", "Attacker", "B", "A", "Attacker"), publish(1200)],
    moments: {
      shipped: shippedMoment,
      ignored: { title: "The shop receives the shorter branch", when: receivesBlock("Shop", "X1") },
    },
    claim:
      "The attacker's blocks are valid, but its branch is shorter, so no honest node follows it and the payment stands.",
    shows: (run) => tipsAgree(run) && owner(run) === "Shop" && run.stateOf("Shop").blocks.some(isAttackerBlock),
    tryNext: { text: "Give the attacker more luck", scenario: "race" },
  },
  race: {
    title: "A secret branch overtakes",
    question: "Can a lucky attacker spend the same coin twice?",
    premise:
      "The shop was paid and sent the goods. The attacker now reveals a longer chain, in which the same coin goes elsewhere.",
    opens: true,
    watch:
      "Miners record payments in blocks, but finding one is a lottery, and an attacker who has paid a shop will win three of the next five.",
    settings: { attacker: 3 },
    schedule: [pay, ...mineInOrder("A", "Attacker", "B", "Attacker", "Attacker"), publish(1200)],
    moments: {
      shipped: shippedMoment,
      ahead: {
        title: "Nodes follow the longest chain, and the attacker secretly has a longer one",
        subjects: { shapes: ["X1"] },
        when: ({ stateOf }) => stateOf("Attacker").secret.length > stateOf("A").chain.length,
      },
      reversed: { title: "The shop loses the payment", when: (step) => owner(step) === "Attacker" },
    },
    predictions: {
      longer: {
        ask: "The shop has accepted the payment and handed over the goods. Now it receives a longer chain without that payment. What does it do?",
        when: receivesBlock("Shop", "X1"),
        answers: [
          { text: "It rejects the chain as a double spend", holds: (step) => owner(step) === "Shop" },
          {
            text: "It switches, and loses the payment",
            reason:
              "The new chain spends the coin only once, so it is valid. Nodes always take the longest valid chain to be the correct one.",
            holds: (step) => owner(step) === "Attacker",
          },
        ],
      },
    },
    claim:
      "The attacker has both the goods and the coin, although every honest node followed the rules. Waiting for more blocks makes this less likely, but never impossible.",
    shows: (run) => run.stateOf("Shop").shipped && owner(run) === "Attacker",
    tryNext: { text: "Make blocks free to produce", breakRule: "work" },
  },
  "short-race": {
    title: "The shop waits, and loses nothing",
    question: "Why not hand over the goods at the first confirmation?",
    watch: "The attacker will overturn the payment while it is only one block deep. Watch the goods.",
    schedule: [pay, ...mineInOrder("A", "Attacker", "Attacker"), publish(800)],
    moments: { published: { title: "The shop loses the payment", when: receivesBlock("Shop", "X1") } },
    claim: "The payment was undone before it had two confirmations, so the shop still has its goods.",
    shows: (run) => !run.stateOf("Shop").shipped && owner(run) === "Attacker",
    tryNext: { text: "Ship at the first confirmation", breakRule: "wait" },
  },
  respend: {
    title: "A block spends the coin again",
    question: "Does proof-of-work make a block valid?",
    watch: "The attacker will mine a real block, in which it spends the shop's coin a second time.",
    schedule: [pay, ...mineInOrder("A", "B"), request(600, "Attacker", { type: "respend" } as const)],
    moments: { shipped: shippedMoment, rejected: { title: "The shop rejects X3", when: receivesBlock("Shop", "X3") } },
    claim: "The block had its proof-of-work, but its chain had already spent the coin, so every node rejected it.",
    shows: (run) => tipsAgree(run) && tip(run, "Shop") === "B2",
    tryNext: { text: "Accept any block that has proof-of-work", breakRule: "unspent" },
  },
  forgery: {
    title: "A forged chain is rejected",
    question: "Why can't the attacker just write a longer chain?",
    watch: "The attacker will make up three blocks without doing their work.",
    schedule: forgeAfterShipping,
    moments: {
      shipped: shippedMoment,
      rejected: { title: "The shop rejects the forged blocks", when: receivesBlock("Shop", "X1") },
    },
    claim: "The forged chain was longer, but it had no proof-of-work, so the payment stands.",
    shows: (run) => tipsAgree(run) && owner(run) === "Shop",
    tryNext: { text: "Make blocks free to produce", scenario: "no-work" },
  },
  "no-work": {
    title: "Blocks without proof-of-work",
    question: "What if blocks cost nothing to make?",
    premise: "The shop has sent the goods. The attacker forges a longer chain at no cost, and takes the payment back.",
    poster: "reversed",
    watch: "The shop waits for two confirmations as before, but nobody checks the proof-of-work.",
    without: ["work"],
    schedule: forgeAfterShipping,
    moments: {
      shipped: shippedMoment,
      reversed: { title: "The shop loses the payment", when: (step) => owner(step) === "Attacker" },
    },
    claim:
      "The attacker made up a longer branch in a single step. Without proof-of-work, no number of confirmations protects the shop.",
    shows: (run) => run.stateOf("Shop").shipped && owner(run) === "Attacker",
    tryNext: { text: "Make the attacker work for its blocks", scenario: "outpaced" },
  },
};
