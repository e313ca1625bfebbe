// Each branch grows to the right, in a row of its own, so that their lengths compare. The shop's chain is solid.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type CellMark,
  clamp,
  draw,
  type Extent,
  formatCount,
  type Trace,
  type View,
} from "../lab-kit";
import { hashOfTip } from "./hash";
import {
  attemptName,
  type BitcoinTypes,
  type Block,
  chainTo,
  confirmations,
  containsBlock,
  genesis,
  isAttackerBlock,
  miners,
  spendsIn,
  tipOf,
} from "./state";

const { board, callout, cell, column, label, person, pin, plot, server } = draw;

type Facts = View<BitcoinTypes>;
type Branch = "fork" | "main" | "attacker";

/** Longer branches lose their oldest blocks. */
const maxHeight = 5;
/** Where the two miners, the shop and the attacker stand. */
const places: readonly Extent[] = [
  [0, 0.16],
  [0.19, 0.35],
  [0.36, 0.62],
  [0.78, 1],
];
/** The goods stay beside the shop until it hands them over. */
const shelf = { x: 0.66, y: 0.9 };
/** The edges of the area that the branches share. */
const left = 0.17;
const bottom = 0.68;

/** Every block in the order in which it was made, including forged ones that no node has stored. */
function blocksOf({ steps, stateOf }: Trace<BitcoinTypes>): Block[] {
  const made = steps.flatMap(({ kind, sent, states }) =>
    kind === "request"
      ? [
          ...sent.flatMap(({ message }) => (message.type === "Blocks" ? message.blocks : [])),
          ...(states["Attacker"]?.secret ?? []),
        ]
      : [],
  );
  // The attacker has one row, so a new attempt replaces the blocks of the last.
  const attempt = attemptName(stateOf("Attacker"));
  const current = made.filter((block) => !isAttackerBlock(block) || block.id === `${attempt}${block.height}`);
  return [...new Map(current.map((block) => [block.id, block])).values()];
}

/** Each miner finds at most one block per height, so two rows are enough for the honest blocks. */
function branchesOf(blocks: readonly Block[]): ReadonlyMap<string, Branch> {
  const branches = new Map<string, Branch>();
  for (const block of blocks) {
    const rival = blocks.find((one) => one.height === block.height && !isAttackerBlock(one) && branches.has(one.id));
    const isFork = rival ? branches.get(rival.id) === "main" : branches.get(block.parent) === "fork";
    branches.set(block.id, isAttackerBlock(block) ? "attacker" : isFork ? "fork" : "main");
  }
  return branches;
}

/** Returns why honest nodes reject a block, or undefined if they accept it. */
function flawOf({ id, hasWork }: Block, blocks: readonly Block[], { rules }: Facts) {
  if (rules.work && !hasWork) return { note: "no proof-of-work", rule: "Require proof-of-work" };
  const isRespent = rules.unspent && spendsIn(chainTo(id, blocks) ?? []).length > 1;
  return isRespent ? { note: "coin already spent", rule: "Reject coins that are already spent" } : undefined;
}

function blockCell(block: Block, blocks: readonly Block[], view: Facts): CellMark {
  const { id, pays, hasWork } = block;
  const { chain } = view.stateOf("Shop");
  const branch = chainTo(id, blocks) ?? [];
  const spends = spendsIn(branch);
  const isSecret = id.startsWith("X") && containsBlock(view.stateOf("Attacker").secret, id);
  const flaw = flawOf(block, blocks, view);
  const isFollowed = containsBlock(chain, id);
  const isErased =
    pays === "Shop" &&
    (spendsIn(chain)[0] === "Attacker" ||
      (view.violation?.on.includes(id) === true && view.violation.invariant === "paid"));
  const hash = `${pays ? `${id}:` : "hash"} ${hashOfTip(branch)}`;
  const note = pays === "Attacker" ? `${id}: same coin` : undefined;
  return cell(id, {
    text: pays ? (pays === "Shop" ? "pays shop" : "pays attacker") : `block ${id}`,
    short: id,
    detail: flaw?.note ?? note ?? (hasWork ? hash : "forged for free"),
    icon: pays && !flaw ? "coin" : undefined,
    sign: flaw && "refusal",
    tint: spends.length > 0 ? `pays ${spends.at(-1)}` : undefined,
    state: flaw || isErased ? "discarded" : isSecret ? "pending" : isFollowed ? "final" : "context",
    click: isSecret
      ? { label: `Secret block ${id}`, node: "Attacker", requests: [{ type: "publish" }, { type: "mine" }] }
      : undefined,
  });
}

/** Says how long a branch is, and what the shop makes of it. */
function verdict(branch: Branch, tip: Block | undefined, hasFork: boolean, align: "start" | "end", view: Facts) {
  const { chain, blocks } = view.stateOf("Shop");
  const name = { main: hasFork ? "First chain" : "Honest chain", fork: "Rival chain", attacker: "Attacker's chain" }[
    branch
  ];
  const say = (outcome: string, tone: "strong" | "good" | "bad" = "strong", detail = "") =>
    label(`${branch} name`, `${name}: ${outcome}`, { tone, align, detail });
  if (!tip) return undefined;
  const length = formatCount(tip.height, "block");
  if (tip.id.startsWith("X") && containsBlock(view.stateOf("Attacker").secret, tip.id)) return say(`${length}, secret`);
  const depth = confirmations(chain) > 0 ? `the payment has ${formatCount(confirmations(chain), "confirmation")}` : "";
  if (!containsBlock(blocks, tip.id))
    return say(length, "strong", tip.parent === tipOf(chain) && branch !== "attacker" ? depth : "");
  if (!containsBlock(chain, tip.id) && tip.height === chain.length) return say(`${length}, tied`);
  if (!containsBlock(chain, tip.id)) return say(`${length}, ${tip.height < chain.length ? "loses" : "set aside"}`);
  if (tip.id !== tipOf(chain)) return say(length);
  if (spendsIn(chain).length > 1) return say(length, "strong", "accepted, with both payments");
  const hasRival = blocks.some(({ id }) => !containsBlock(chain, id));
  const isLongest = blocks.every(({ id, height }) => id === tip.id || height < tip.height);
  if (!hasRival || !isLongest) return say(length, "strong", depth);
  // The attacker's win is a harm only if the shop has already parted with its goods.
  return say(`${length}, wins`, branch !== "attacker" ? "good" : view.violation ? "bad" : "strong", depth);
}

/** Returns the marks of those blocks that are drawn. The first block stands for the older ones. */
export function blockMarks(ids: readonly string[], trace: Trace<BitcoinTypes>): readonly string[] {
  const blocks = blocksOf(trace);
  const sunk = Math.max(0, ...blocks.map(({ height }) => height - maxHeight));
  return [...new Set(ids.map((id) => (blocks.some((block) => block.id === id && block.height > sunk) ? id : genesis)))];
}

function focus(blocks: readonly Block[], shown: (id: string) => string, view: Facts): BoardFocus | undefined {
  const { chain, shipped } = view.stateOf("Shop");
  if (!view.rules.longest) return undefined;
  const { secret } = view.stateOf("Attacker");
  if (secret.some(isAttackerBlock) && secret.length > chain.length) {
    const text = "Once it is published, every node will switch to it.";
    return { on: [shown(secret.find(isAttackerBlock)?.id ?? genesis)], title: "The secret chain is longer", text };
  }
  if (!shipped || !blocks.some(isAttackerBlock)) return undefined;
  const rejected = blocks.findLast((block) => block.height > chain.length && flawOf(block, blocks, view));
  if (rejected) {
    const text = `That chain is longer, but breaks the rule “${flawOf(rejected, blocks, view)?.rule}”.`;
    return { on: [shown(rejected.id)], title: `${rejected.id} is invalid`, text };
  }
  const text = "To take the coin back, the attacker needs a longer one.";
  return { on: [shown(tipOf(chain))], title: "The shop trusts the longest chain", text };
}

export function picture(_: unknown, view: Facts): Board<BitcoinTypes["message"]> {
  const blocks = blocksOf(view);
  const all = blocksOf(view.whole);
  const branches = branchesOf(blocks);
  const used = new Set([...branchesOf(all).values(), ...branches.values()]);
  const lanes: readonly Branch[] = !used.has("fork")
    ? ["main", "attacker"]
    : used.has("attacker")
      ? ["main", "fork", "attacker"]
      : ["main", "fork"];
  const tallest = (some: readonly Block[]) => Math.max(0, ...some.map(({ height }) => height));
  const floors = clamp(tallest([...all, ...blocks]), 3, maxHeight);
  const sunk = Math.max(0, tallest(blocks) - floors);
  const visible = blocks.filter(({ height }) => height > sunk);
  const shown = (id: string) => (containsBlock(visible, id) ? id : genesis);
  const pitch = (1 - left) / floors;
  const height = bottom / lanes.length;
  const rowTop = (branch: Branch = "main") => lanes.indexOf(branch) * height;

  const stack = visible.map((block) => {
    const x = left + (block.height - sunk - 1) * pitch;
    const y = rowTop(branches.get(block.id));
    return pin([x + 0.01, x + pitch * 0.9], [y + 0.11, y + height * 0.93], blockCell(block, blocks, view));
  });
  const names = lanes.flatMap((branch) => {
    // A branch that leaves another part of the way along has its name at the right, over its own blocks.
    const first = visible.find(({ id }) => branches.get(id) === branch);
    const align = first && first.height - sunk > floors / 2 ? "end" : "start";
    const mark = verdict(
      branch,
      blocks.findLast(({ id }) => branches.get(id) === branch),
      used.has("fork"),
      align,
      view,
    );
    return mark ? [pin([left + 0.01, 1], rowTop(branch) + 0.05, mark)] : [];
  });
  const links = visible.map(({ id, parent }): BoardArrow => {
    return {
      id: `${id} parent`,
      from: shown(parent),
      to: id,
      route:
        parent !== genesis && branches.get(parent) !== branches.get(id) && shown(parent) === parent
          ? "elbow"
          : undefined,
      headless: true,
      weight: "thick",
      state: "context",
    };
  });

  const { shipped, chain } = view.stateOf("Shop");
  const minerRole = (id: string) => {
    const tip = tipOf(view.stateOf(id).chain);
    return (used.has("fork") || !used.has("attacker")) && tip !== genesis ? `on ${tip}` : "miner";
  };
  const payment = spendsIn(chain).length > 1 ? "coin spent again!" : "paid";
  const unshipped = spendsIn(chain)[0] === "Attacker" ? "keeps its goods" : "waits";
  const paid = confirmations(chain) > 0 ? payment : shipped ? "unpaid!" : unshipped;
  const cast = [
    ...miners.map((id) => server(id, { role: minerRole(id) })),
    person("Shop", { figure: "shop", nameAt: "below", role: paid, tint: "pays Shop" }),
    person("Attacker", { figure: "mask", nameAt: "below", role: "the buyer", tint: "pays Attacker" }),
  ];
  const base = cell(genesis, { state: "context", text: "older blocks", short: "older" });
  const pins = [
    ...cast.map((mark, i) => pin(places[i] ?? 0, i < miners.length ? [0.83, 0.95] : [0.8, 0.995], mark)),
    !shipped &&
      !view.live &&
      pin(
        shelf.x,
        shelf.y,
        cell("shelf", { icon: "parcel", text: "goods", state: "context", tint: "pays Shop", size: "small" }),
      ),
    ...stack,
    ...names,
    pin([0, left - 0.04], [bottom / 2 - 0.06, bottom / 2 + 0.12], base),
  ];
  const root = column([callout(focus(blocks, shown, view)), plot("blocks", pins, { height: 440 })], { gap: "tight" });
  return board(root, {
    description: `The shop's chain ends at ${tipOf(chain)}, and its payment has ${formatCount(confirmations(chain), "confirmation")}.`,
    arrows: [...links, shipped && { id: "goods", from: "Shop", to: "Attacker", text: "goods", icon: "parcel" }],
    message: () => ({ route: "arch" }),
  });
}
