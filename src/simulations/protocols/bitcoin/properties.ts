// What must hold of the honest nodes' chains, and of the payment that the shop has accepted.
import type { Definition, Run, Snapshot } from "../lab-kit";
import { outranks } from "./protocol";
import {
  type BitcoinTypes,
  type Block,
  type Chain,
  chainTo,
  honestNodes,
  isAttackerBlock,
  miners,
  spendsIn,
} from "./state";

type Nodes = Pick<Snapshot<BitcoinTypes>, "stateOf">;

/**
 * Finds an honest node whose chain undoes the accepted payment: the shop's own, one that outranks every chain with
 * the payment, or a miner's once no miner builds on the payment. The shop need not have heard of it.
 */
export function findReversal({ stateOf, rules }: Nodes & Pick<Run<BitcoinTypes>, "rules">): string | undefined {
  if (!stateOf("Shop").shipped) return undefined;
  const hasPayment = (node: string): boolean => spendsIn(stateOf(node).chain)[0] === "Shop";
  if (!hasPayment("Shop")) return "Shop";
  // If nodes never leave their branch, a longer one replaces nothing.
  if (rules.mostWork && !rules.longest) return undefined;
  const keepers = honestNodes.filter(hasPayment);
  const overtaker = honestNodes.find((node) =>
    keepers.every((keeper) => outranks(stateOf(node).chain, stateOf(keeper).chain, rules)),
  );
  return overtaker ?? (miners.some(hasPayment) ? undefined : miners[0]);
}

export const findDoubleSpend = ({ stateOf }: Nodes) =>
  honestNodes.find((node) => spendsIn(stateOf(node).chain).length > 1);

/** Returns a chain's first block that lacks proof-of-work (§4) or spends the coin a second time (§5). */
const firstInvalid = (chain: readonly Block[]): Block | undefined =>
  chain.find(({ hasWork }, at) => !hasWork || spendsIn(chain.slice(0, at + 1)).length > 1);

export function findInvalidBlock({ stateOf }: Nodes) {
  for (const node of honestNodes) {
    const block = firstInvalid(stateOf(node).chain);
    if (block) return { node, block };
  }
  return undefined;
}

export function findLaggingNode({ stateOf }: Nodes) {
  for (const node of honestNodes) {
    const { chain, blocks } = stateOf(node);
    const longer = blocks.findLast(({ id, height }) => {
      const other = height > chain.length && chainTo(id, blocks);
      return other && !firstInvalid(other);
    });
    if (longer) return { node, chain, longer };
  }
  return undefined;
}

/** Whether a valid branch that lacks a payment is long enough to replace it even after z confirmations. */
function outgrowsPayment(branch: Chain, { states, settings }: Snapshot<BitcoinTypes> & Run<BitcoinTypes>): boolean {
  const payments = Object.values(states).flatMap(({ blocks }) => blocks.filter(({ pays }) => pays === "Shop"));
  return (
    !firstInvalid(branch) &&
    spendsIn(branch)[0] !== "Shop" &&
    payments.some(({ height }) => branch.length >= height + settings.z)
  );
}

/** These are limits of the model, and cite no section: the paper makes both events unlikely, not impossible. */
export const assumptions: Required<Definition<BitcoinTypes>>["assumptions"] = {
  majority: {
    that: "the attacker cannot overtake z confirmations",
    excludes: ["request"],
    invariants: ["paid"],
    when: (_, run) => {
      const { secret, chain } = run.stateOf("Attacker");
      return [secret, chain].some((one) => one.some(isAttackerBlock) && outgrowsPayment(one, run));
    },
  },
  broadcast: {
    that: "a fork among the honest miners ends within z blocks",
    excludes: ["request"],
    invariants: ["paid"],
    when: (_, run) => miners.some((id) => outgrowsPayment(run.stateOf(id).chain, run)),
  },
};
