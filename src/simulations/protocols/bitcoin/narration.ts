// Describes each step of Bitcoin in the paper's terms.
import { formatCount, type MessageLook, type Narration, type NodeStep } from "../lab-kit";
import { type BitcoinTypes, type Block, confirmations, containsBlock, formatBlockIds, spendsIn, tipOf } from "./state";

type Step = NodeStep<BitcoinTypes>;

export const nodeName = (node: string) => (node.length > 1 ? `the ${node.toLowerCase()}` : node);
export const capitalisedNodeName = (node: string) => nodeName(node).replace(/^t/, "T");
const publishedBlocks = ({ sent }: Step) => (sent[0]?.message.type === "Blocks" ? sent[0].message.blocks : []);

const requests = {
  pay: {
    command: "Pay the shop",
    event: "The attacker signs its coin over to the shop and sends the transaction to the miners.",
  },
  publish: { command: "Publish the secret branch", event: "The attacker publishes its secret branch." },
  forge: { command: "Forge a chain without proof-of-work", event: "The attacker forges a chain." },
  respend: { command: "Spend the coin again on the same chain", event: "The attacker spends the coin again." },
};

function describeMining({ self, after }: Step): string {
  const block = (self === "Attacker" ? after.secret : after.chain).at(-1);
  if (!block) return "";
  const { id, parent, pays, height } = block;
  if (self === "Attacker")
    return `The attacker finds ${id}${pays ? ", which pays the same coin back to itself," : ""} and keeps it secret.`;
  return `${self} finds block ${id}${pays ? ", which contains the payment," : height > 1 ? ` after ${parent}` : ""} and broadcasts it.`;
}

function describeReaction(blocks: readonly Block[], from: string, { before, after, sent }: Step): string {
  const names = formatBlockIds(blocks);
  const tip = tipOf(after.chain);
  const rejected = blocks.filter(({ id }) => !containsBlock(after.blocks, id));
  if (rejected.length > 0)
    return `rejects ${formatBlockIds(rejected)} for ${rejected[0]?.hasWork ? "spending the coin a second time" : "lack of proof-of-work"}`;
  if (sent.length > 0) return `receives ${names} but has missed an earlier block, and asks ${nodeName(from)} for it`;
  if (tip === tipOf(before.chain))
    return before.blocks.length === after.blocks.length
      ? `already has ${names}`
      : `saves ${names} but stays with ${tip}`;
  const abandoned = before.chain.filter(({ id }) => !containsBlock(after.chain, id));
  return abandoned.length > 0
    ? `abandons ${formatBlockIds(abandoned)} for the ${after.chain.length > before.chain.length ? "longer" : after.chain.length < before.chain.length ? "shorter" : "equally long"} chain to ${tip}`
    : `adds ${formatBlockIds(after.chain.slice(before.chain.length))} to its chain`;
}

/** Describes the step's effect on the shop's payment, preceded by a space. Returns "" if there is none. */
function describePaymentOutcome({ self, before, after }: Step): string {
  const depth = confirmations(after.chain);
  if (self !== "Shop" || depth === confirmations(before.chain)) return "";
  if (depth === 0) return " The payment is no longer in its chain.";
  const count = formatCount(depth, "confirmation");
  return after.shipped && !before.shipped ? ` With ${count}, it hands over the goods.` : ` The payment has ${count}.`;
}

export const narration: Narration<BitcoinTypes> = {
  request: ({ type }, self) =>
    type === "mine"
      ? { command: `Let ${nodeName(self)} find a block`, event: `${capitalisedNodeName(self)} finds a block.` }
      : requests[type],
  requested: ({ type }, step) => {
    switch (type) {
      case "pay":
        return requests.pay.event;
      case "mine":
        return describeMining(step);
      case "publish":
        return `The attacker publishes its secret branch, ${formatBlockIds(publishedBlocks(step))}.`;
      case "forge":
        return `The attacker makes up ${formatBlockIds(publishedBlocks(step))} without proof-of-work and broadcasts them.`;
      case "respend":
        return `The attacker finds ${formatBlockIds(publishedBlocks(step))}, which spends the coin again on top of the payment, and broadcasts it.`;
    }
  },
  delivered: {
    Transaction: (_, __, { self, after }) =>
      spendsIn(after.chain).length > 0
        ? `${self} receives the payment, but the coin is already spent on its chain.`
        : `${self} collects the payment into the block that it is working on.`,
    Blocks: ({ blocks }, from, step) =>
      `${capitalisedNodeName(step.self)} ${describeReaction(blocks, from, step)}.${describePaymentOutcome(step)}`,
    GetBlock: ({ id }, from, { self, sent }) =>
      sent.length > 0
        ? `${capitalisedNodeName(self)} sends ${nodeName(from)} the chain up to ${id}.`
        : `${capitalisedNodeName(self)} does not have the chain up to ${id} either.`,
  },
  sending: () => "",
};

export function messageLabel(message: BitcoinTypes["message"]): MessageLook {
  switch (message.type) {
    case "Transaction":
      return { says: "pay the shop", tint: "pays Shop" };
    case "Blocks": {
      const { blocks } = message;
      const detail = blocks.length > 1 ? `${blocks[0]?.id}–${tipOf(blocks)}` : tipOf(blocks);
      const [payee] = spendsIn(blocks);
      return { detail, says: `block${blocks.length > 1 ? "s" : ""} ${detail}`, tint: payee && `pays ${payee}` };
    }
    case "GetBlock":
      return { detail: message.id, says: `send ${message.id}` };
  }
}
