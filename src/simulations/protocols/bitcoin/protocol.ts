// Nakamoto, “Bitcoin: A Peer-to-Peer Electronic Cash System” (2008), §4, §5 and §11, with a single coin.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import {
  appendBlock,
  attemptName,
  type BitcoinTypes,
  type Block,
  type Chain,
  chainTo,
  confirmations,
  containsBlock,
  forkOf,
  type Here,
  isAttackerBlock,
  miners,
  spendsIn,
  type State,
  tipOf,
} from "./state";

/** A stand-in for the numerical value of a block's hash, which only one proposal compares. */
const hashOf = ({ id }: Block): number => [...id].reduce((hash, char) => (hash * 41 + char.charCodeAt(0)) % 97, 0);

/** Whether `other` beats `chain`: by its length or, under the proposal about hashes, by its hash at the fork. */
export function outranks(other: Chain, chain: Chain, rules: Here["rules"]): boolean {
  // Chains are compared by the work in them, for which their length stands.
  const fork = rules.mostWork ? undefined : forkOf(other, chain);
  return fork ? hashOf(fork[0]) < hashOf(fork[1]) : other.length > chain.length;
}

/** Whether a node leaves its chain for `other`, whose last block it may just have received. */
function prefers(other: Chain, chain: Chain, isNew: boolean, { rules }: Here): boolean {
  // An extension of the node's own chain involves no choice between branches.
  if (!rules.mostWork || !forkOf(other, chain)) return outranks(other, chain, rules);
  // Of two branches of equal length, keep the one that arrived first.
  const winsTie = !rules.firstSeen && isNew && other.length === chain.length;
  if (winsTie) return rules.longest;
  // [longest] §5: a node switches to another branch as soon as that is longer than its own chain. Without the rule, it
  // never does.
  return rules.longest && other.length > chain.length;
}

/** Stores blocks, and moves to the longest valid chain. A chain of equal length does not displace the current one. */
function receiveBlocks(s: State, received: Chain, here: Here): State {
  const { self, rules, settings } = here;
  // [work] §4: a node accepts a block only if it carries a valid proof-of-work.
  const proven = rules.work ? received.filter((block) => block.hasWork) : received;

  if (proven.length < received.length) why.rejectsUnproven(here);
  const fresh = proven.filter(({ id }) => !containsBlock(s.blocks, id));
  const known = [...s.blocks, ...fresh];
  why.validates(fresh, here);
  // §5, step 5: a node rejects a block that spends a coin which the block's chain has already spent.
  const spendsOnce = ({ id }: Block): boolean => spendsIn(chainTo(id, known) ?? []).length < 2;
  const valid = rules.unspent ? known.filter(spendsOnce) : known;

  const blocks = valid.sort((a, b) => a.height - b.height || (a.id < b.id ? -1 : 1));
  if (blocks.length < known.length) why.rejectsSpent(here);

  let chain = s.chain;
  for (const { id } of blocks) {
    const other = chainTo(id, blocks);
    if (other && prefers(other, chain, !containsBlock(s.blocks, id), here)) chain = other;
  }
  if (!containsBlock(chain, tipOf(s.chain))) why.switches(s.chain, chain, here);

  // §11: the shop hands over the goods only once the payment has z confirmations: its own block and those on top of it.
  const needed = rules.wait ? settings.z : 1;
  const ships = self === "Shop" && !s.shipped && confirmations(chain) >= needed;

  if (ships) why.ships(chain, here);
  return { ...s, blocks, chain, shipped: s.shipped || ships };
}

function publishBlocks(s: State, blocks: Chain, here: Here): State {
  here.broadcast({ type: "Blocks", blocks });
  return receiveBlocks(s, blocks, here);
}

const mineSecretly = (s: State): State => ({
  ...s,
  found: s.found + 1,
  secret: appendBlock(s.secret, attemptName(s), s.found === 0 ? "Attacker" : null),
});

/** Begins a new secret chain from the last block in which the coin is unspent. */
function startAgain(s: State): State {
  const spent = s.chain.findIndex(({ pays }) => pays !== null);
  const secret = spent < 0 ? s.chain : s.chain.slice(0, spent);
  return { ...s, attack: "paid", found: 0, secret, restarts: (s.restarts ?? 0) + 1 };
}

/** Returns what a node can do, given how many blocks each may find. */
export function requestsOf(
  s: State,
  self: string,
  budget: Omit<BitcoinTypes["settings"], "z">,
): readonly BitcoinTypes["request"][] {
  if (self !== "Attacker") return self !== "Shop" && s.found < budget.honest ? [{ type: "mine" }] : [];
  if (s.attack !== "paid") return s.attack === "unpaid" ? [{ type: "pay" }] : [];
  const canMine = s.found < budget.attacker;
  const types: BitcoinTypes["request"]["type"][] = canMine ? ["mine"] : [];
  if (s.found > 0) types.push("publish");
  else types.push("forge", ...(canMine && confirmations(s.chain) > 0 ? (["respend"] as const) : []));
  return types.map((type) => ({ type }));
}

export const handlers: Handlers<BitcoinTypes> = {
  init: () => ({ chain: [], blocks: [], heard: false, found: 0, shipped: false, attack: "unpaid", secret: [] }),
  volatile: ["heard"],
  requests: (s, self, { settings }) => requestsOf(s, self, settings),
  onRequest: (s, { type }, here) => {
    const over: State = { ...s, attack: "over", secret: [] };
    switch (type) {
      case "pay":
        for (const miner of miners) here.send(miner, { type: "Transaction" });
        return { ...s, attack: "paid", secret: s.chain };
      // §5, steps 2 to 4: a miner puts the transaction in a block, finds the proof-of-work and broadcasts the block.
      case "mine": {
        const next = { ...s, found: s.found + 1 };
        if (here.self === "Attacker") return mineSecretly(s.attack === "over" ? startAgain(s) : s);
        const pays = s.heard && spendsIn(s.chain).length === 0 ? "Shop" : null;
        return publishBlocks(next, appendBlock(s.chain, here.self, pays).slice(-1), here);
      }
      case "publish":
        return publishBlocks(over, s.secret.filter(isAttackerBlock), here);
      case "respend":
        return publishBlocks({ ...over, found: 1 }, appendBlock(s.chain, "X", "Attacker").slice(-1), here);
      case "forge": {
        let forged = appendBlock(s.secret, "X", "Attacker", false);
        while (forged.length <= Math.max(s.chain.length, s.secret.length + here.settings.z))
          forged = appendBlock(forged, "X", null, false);
        here.broadcast({ type: "Blocks", blocks: forged.filter(isAttackerBlock) });
        // Blocks without proof-of-work do not count, even for the attacker that made them.
        return here.rules.work ? over : receiveBlocks(over, forged, here);
      }
    }
  },
  onMessage: {
    Transaction: (s) => ({ ...s, heard: true }),
    Blocks: (s, { blocks }, from, here) => {
      const next = receiveBlocks(s, blocks, here);
      const [first] = blocks;
      if (first && containsBlock(next.blocks, first.id) && !chainTo(first.id, next.blocks)) {
        why.asksForParent(here);
        here.send(from, { type: "GetBlock", id: first.parent });
      }
      return next;
    },
    GetBlock: (s, { id }, from, here) => {
      const blocks = chainTo(id, s.blocks);
      if (blocks) here.send(from, { type: "Blocks", blocks });
    },
  },
};
