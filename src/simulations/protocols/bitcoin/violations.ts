// For each violated property, a sentence and the callout that marks it in the picture.
import type { Violation, ViolationReport } from "../lab-kit";
import { capitalisedNodeName } from "./narration";
import { blockMarks } from "./picture";
import { findDoubleSpend, findInvalidBlock, findLaggingNode, findReversal } from "./properties";
import { type BitcoinTypes, genesis, spendsIn, tipOf } from "./state";

type View = Violation<BitcoinTypes>;

export function describeReversal(view: View): ViolationReport {
  const { chain } = view.stateOf(findReversal(view) ?? "Shop");
  const payment = view.stateOf("Shop").blocks.find(({ pays }) => pays === "Shop");
  const on = blockMarks([payment?.id ?? genesis], view);
  const title = view.rules.firstSeen && view.rules.mostWork ? "The shop loses its payment" : "The other branch wins";
  if (spendsIn(chain).length === 0)
    return {
      sentence: "The shop has handed over the goods, but the winning chain does not contain the payment.",
      callout: { title, text: "A fork has left the payment behind." },
      on,
    };
  return {
    sentence: "The shop has handed over the goods, and the attacker has its coin back.",
    callout: chain.every(({ hasWork }) => hasWork)
      ? { title, text: "A lucky attacker erases its payment and keeps the goods." }
      : { title: "A forged chain wins", text: "Blocks cost nothing to make, so anyone can erase a payment." },
    on,
  };
}

export function describeDoubleSpend(view: View): ViolationReport {
  const node = findDoubleSpend(view) ?? "Shop";
  return {
    sentence: `${capitalisedNodeName(node)} accepts a chain that spends the same coin twice.`,
    callout: { title: "One coin is spent twice", text: "Both payments are in the same chain." },
    on: blockMarks(
      view.stateOf(node).chain.flatMap(({ id, pays }) => (pays ? id : [])),
      view,
    ),
  };
}

export function describeInvalidChain(view: View): ViolationReport | undefined {
  const found = findInvalidBlock(view);
  if (!found) return undefined;
  const { node, block } = found;
  const flaw = block.hasWork ? "spends the coin a second time" : "has no proof-of-work";
  return {
    sentence: `${capitalisedNodeName(node)} follows an invalid chain, in which ${block.id} ${flaw}.`,
    callout: { title: "An invalid chain is accepted", text: `${block.id} ${flaw}.` },
    on: blockMarks([block.id], view),
  };
}

export function describeLag(view: View): ViolationReport | undefined {
  const lag = findLaggingNode(view);
  if (!lag) return undefined;
  const { node, chain, longer } = lag;
  return {
    sentence: `${capitalisedNodeName(node)} ignores a longer chain, so the network has split for good.`,
    callout: {
      title: "The network has split",
      text: `${node} stays on ${tipOf(chain)}, although ${longer.id} ends a longer chain.`,
    },
    on: [...blockMarks([longer.id], view), node],
  };
}
