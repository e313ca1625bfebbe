// Free play: the user stands in for luck, and decides who finds each block.
import {
  describeObstacles,
  formatCount,
  type FreePlay,
  type Move,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  type WinReport,
} from "../lab-kit";
import { findReversal } from "./properties";
import { requestsOf } from "./protocol";
import {
  type BitcoinTypes,
  confirmations,
  containsBlock,
  forkOf,
  honestNodes,
  isAttackerBlock,
  miners,
  spendsIn,
  type State,
  tipOf,
} from "./state";

type Facts = PlayView<BitcoinTypes>;
type Request = BitcoinTypes["request"];

const ask = (node: string, type: Request["type"]): Move<Request> => requestMove(node, { type });
/** Whether an attempt has ended with none of its blocks in the attacker's own chain, so that it may try again. */
const hasFailed = ({ attack, chain }: State): boolean => attack === "over" && !chain.some(isAttackerBlock);
const isReversed = ({ stateOf }: Facts): boolean => spendsIn(stateOf("Shop").chain)[0] === "Attacker";

function describePayment({ stateOf, settings, rules, connected }: Facts): string {
  const { chain, shipped } = stateOf("Shop");
  if (stateOf("Attacker").attack === "unpaid") return "The attacker has not paid the shop yet.";
  const depth = confirmations(chain);
  const isBehind = miners.some((id) => !connected("Shop", id) && stateOf(id).chain.length > chain.length);
  const subject = isBehind ? "As far as the shop knows, the payment" : "The payment";
  const status =
    depth > 0 ? `${subject} has ${formatCount(depth, "confirmation")}` : "The payment is not in the shop's chain";
  if (shipped) return `${status}, and the goods have been handed over.`;
  return depth > 0 && rules.wait ? `${status}, and the shop wants ${settings.z}.` : `${status}.`;
}

const describeMining = ({ stateOf }: Facts): string =>
  hasFailed(stateOf("Attacker")) && !stateOf("Shop").chain.some(isAttackerBlock)
    ? "None of the attacker's blocks is in the shop's chain, but it can start a new secret branch."
    : "Mining is a lottery, and you decide who wins each block.";

export function situation(view: Facts): Outlook<Request> {
  return { ...race(view), ...blockWait(view) };
}

/** The sides of a partition cannot agree until it heals (§5). Anything else waits only for the user to mine a block. */
function blockWait({ connected, stateOf }: Facts): Partial<Outlook<Request>> {
  const [first = "", ...others] = honestNodes.filter((node) => connected(node, node));
  const isSplit = others.some(
    (node) => !connected(first, node) && tipOf(stateOf(node).chain) !== tipOf(stateOf(first).chain),
  );
  return { isUnfinished: isSplit, section: "§5" };
}

function race(view: Facts): Outlook<Request> {
  const { stateOf, rules, inFlight } = view;
  const { chain, shipped } = stateOf("Shop");
  const { secret, attack } = stateOf("Attacker");
  if (isReversed(view))
    return {
      headline: shipped
        ? "The attacker has both the goods and the coin."
        : "The attacker has its coin back, but the shop still has the goods.",
      detail: "The shop now follows a chain in which the attacker paid itself.",
      tone: shipped ? "bad" : "good",
      isOver: true,
    };
  if (spendsIn(chain).length > 1)
    return { headline: "The shop's chain spends the same coin twice.", tone: "bad", isOver: true };
  const obstacles = describeObstacles(view, "Shop", view.nodes);
  const detail = describePayment(view) + obstacles;
  const offer =
    repairOf(view) ?? (attack === "unpaid" ? ask("Attacker", "pay") : ask(miners[chain.length % 2] ?? "A", "mine"));
  if (secret.some(isAttackerBlock)) {
    const needed = chain.length + 1 - secret.length;
    return needed > 0
      ? {
          headline: `The attacker needs ${formatCount(needed, "more block")} to overtake the shop's chain.`,
          detail,
          offer,
        }
      : {
          headline: "The attacker's secret branch is longer than the shop's chain.",
          detail,
          tone: "warning",
          offer: shipped ? ask("Attacker", "publish") : offer,
        };
  }
  if (attack === "over" && inFlight.some(({ from, to }) => from === "Attacker" && to === "Shop"))
    return { headline: "The attacker's blocks are on their way to the shop.", detail, offer: repairOf(view) };
  const a = stateOf("A").chain;
  const b = stateOf("B").chain;
  if (forkOf(a, b))
    return {
      headline: `The chain has forked: A is building on ${tipOf(a)}, and B on ${tipOf(b)}.`,
      detail:
        (rules.longest ? "A miner switches as soon as it has a longer branch." : "Neither miner will ever switch.") +
        obstacles,
      tone: "warning",
      offer,
    };
  const isKnown =
    inFlight.some(({ message }) => message.type === "Transaction") ||
    miners.some((id) => stateOf(id).heard || confirmations(stateOf(id).chain) > 0);
  if (attack !== "unpaid" && !isKnown)
    return {
      headline: "Neither miner has the payment.",
      detail: "In this simulation, it is sent only once.",
      tone: "warning",
      isOver: true,
    };
  return {
    headline: describePayment(view),
    detail: describeMining(view) + obstacles,
    offer,
  };
}

const attacks: Readonly<Record<Request["type"], string>> = {
  pay: "pay",
  mine: "find a block",
  publish: "publish",
  forge: "forge blocks",
  respend: "spend again",
};

const buyGoods = [ask("Attacker", "pay"), ask("A", "mine"), ask("B", "mine")];

/** Returns a block that an honest miner has found, but that is no longer in its own chain. */
const abandonedBlock = ({ stateOf }: Facts) =>
  miners.flatMap((miner) =>
    stateOf(miner)
      .blocks.filter(({ id }) => id.startsWith(miner) && !containsBlock(stateOf(miner).chain, id))
      .map(({ id }) => ({ miner, id })),
  )[0];

function describeAbandonment(view: Facts): WinReport | undefined {
  const block = abandonedBlock(view);
  return (
    block && {
      title: `${block.miner} abandons ${block.id}`,
      text: `${block.miner} found block ${block.id} itself, but has switched to the branch that ends in ${tipOf(view.stateOf(block.miner).chain)}.`,
      on: [block.miner],
    }
  );
}

export const play: FreePlay<BitcoinTypes> = {
  requests: (node, { stateOf }) =>
    hasFailed(stateOf(node))
      ? [{ type: "mine" }]
      : requestsOf(stateOf(node), node, { honest: Infinity, attacker: Infinity }),
  from: "chain#0",
  settings: ["z"],
  label: (move) =>
    move.kind === "request" && move.node === "Attacker" ? `Let Attacker ${attacks[move.request.type]}` : undefined,
  challenges: {
    "double-spend": {
      title: "Keep both the goods and the coin",
      hint: "Once the shop has shipped, let the attacker find blocks until its secret branch is the longest, and then publish it.",
      opening: buyGoods,
      reached: (view) => {
        const node = findReversal(view);
        return node !== undefined && spendsIn(view.stateOf(node).chain)[0] === "Attacker";
      },
      showMe: (view, isAtRest) => {
        if (!isAtRest) return undefined;
        const { shipped, chain } = view.stateOf("Shop");
        const isAhead = view.stateOf("Attacker").secret.length > chain.length;
        return repairOf(view) ?? (shipped ? ask("Attacker", isAhead ? "publish" : "mine") : ask("B", "mine"));
      },
    },
    abandoned: {
      title: "Make an honest miner abandon its own block",
      hint: "Cut the line between A and B. Let A find one block and B two, and then restore the line.",
      opening: buyGoods,
      reached: (view) => abandonedBlock(view) !== undefined,
      won: describeAbandonment,
      showMe: [
        { kind: "cut", links: [["A", "B"]] },
        ask("A", "mine"),
        ask("B", "mine"),
        ask("B", "mine"),
        { kind: "heal", links: [["A", "B"]] },
      ],
    },
  },
};
