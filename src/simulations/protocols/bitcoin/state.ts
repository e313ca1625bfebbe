// The state and messages of Bitcoin, and queries on chains.
import { type Context, joinList } from "../lab-kit";

export interface Block {
  /** Stands for the block's hash: its finder and its height, such as “A2”. The attacker's begin with X. */
  readonly id: string;
  readonly height: number;
  readonly parent: string;
  readonly hasWork: boolean;
  /** Who receives the coin, if the block contains a transaction. */
  readonly pays: "Shop" | "Attacker" | null;
}
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "firstSeen" | "mostWork";

export interface BitcoinTypes {
  state: {
    /** The chain that the node considers correct, without the genesis block. */
    readonly chain: readonly Block[];
    /** Every block that it has received or published, on any branch. */
    readonly blocks: readonly Block[];
    // A miner: whether it has heard of the payment, and how many blocks it has found.
    readonly heard: boolean;
    readonly found: number;
    // The shop: whether it has handed over the goods.
    readonly shipped: boolean;
    // The attacker, whose secret chain begins as a copy of its chain at the time of payment.
    readonly attack: "unpaid" | "paid" | "over";
    readonly secret: readonly Block[];
    /** How often it has started again, which only free play allows. Absent during the first attempt. */
    readonly restarts?: number;
  };
  message:
    | { readonly type: "Transaction" }
    | { readonly type: "Blocks"; readonly blocks: readonly Block[] }
    | { readonly type: "GetBlock"; readonly id: string };
  request: { readonly type: "pay" | "mine" | "publish" | "forge" | "respend" };
  rule: "work" | "unspent" | "longest" | "wait" | Proposals;
  settings: { z: number; honest: number; attacker: number };
}
/** One node's state. Miners, the shop and the attacker share this type, and each uses only some fields. */
export type State = BitcoinTypes["state"];
export type Here = Context<BitcoinTypes>;
export type Chain = readonly Block[];

export const genesis = "genesis";
export const miners = ["A", "B"];
export const honestNodes = ["Shop", ...miners];

export const tipOf = (chain: Chain) => chain.at(-1)?.id ?? genesis;
export const containsBlock = (blocks: Chain, id: string) => id === genesis || blocks.some((block) => block.id === id);
export const spendsIn = (chain: Chain) => chain.flatMap(({ pays }) => pays ?? []);
export const isAttackerBlock = ({ id }: Block) => id.startsWith("X");
export const formatBlockIds = (blocks: Chain) => joinList(blocks.map(({ id }) => id)) || genesis;

/** The number of blocks from the payment to the tip, both included, or 0 if the chain lacks the payment. */
export function confirmations(chain: Chain): number {
  const payment = chain.find(({ pays }) => pays === "Shop");
  return payment ? chain.length - payment.height + 1 : 0;
}

export function appendBlock(chain: Chain, finder: string, pays: Block["pays"], hasWork = true): Chain {
  const height = chain.length + 1;
  return [...chain, { id: `${finder}${height}`, height, parent: tipOf(chain), hasWork, pays }];
}

/** Follows the parents back to the genesis block. Returns undefined if one of them is missing. */
export function chainTo(id: string, blocks: Chain): Chain | undefined {
  if (id === genesis) return [];
  const block = blocks.find((one) => one.id === id);
  const before = block && chainTo(block.parent, blocks);
  return before && [...before, block];
}

/** Returns the first block of each branch after a fork, or undefined if one chain extends the other. */
export function forkOf(a: Chain, b: Chain): readonly [Block, Block] | undefined {
  const height = a.findIndex(({ id }, at) => b[at]?.id !== id);
  const first = a[height];
  const second = b[height];
  return first && second && [first, second];
}

/** Returns the prefix of the ids of the attacker's blocks, which differs between attempts: X, X′, X′′. */
export const attemptName = ({ restarts = 0 }: State): string => `X${"′".repeat(restarts)}`;
