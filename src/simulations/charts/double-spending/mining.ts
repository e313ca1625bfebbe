// A short chain that the reader tampers with and mines again. It has the same hashes as the Bitcoin simulation's.
import { findNonce, hashOf, meetsTarget } from "../../protocols/bitcoin/hash";
import { appendBlock, type Block } from "../../protocols/bitcoin/state";

export interface Header {
  readonly block: Block;
  /** The hash of the block before, as it was when this one was mined. */
  readonly previous: number;
  readonly nonce: number;
}

export const moves = { changePayee: "p", mine: "m" } as const;

export const hashOfHeader = ({ previous, block, nonce }: Header): number => hashOf(previous, block, nonce);
export const triesOf = ({ nonce }: Header): number => nonce + 1;

function mine(block: Block, parent: Header | undefined): Header {
  const previous = parent ? hashOfHeader(parent) : 0;
  return { block, previous, nonce: findNonce(previous, block) };
}

export const follows = ({ previous }: Header, parent: Header | undefined): boolean =>
  !parent || previous === hashOfHeader(parent);

/** Counts the blocks before the first that lacks its proof-of-work or names the wrong predecessor. */
export function validLength(chain: readonly Header[]): number {
  const first = chain.findIndex((one, at) => !meetsTarget(hashOfHeader(one)) || !follows(one, chain[at - 1]));
  return first < 0 ? chain.length : first;
}

function afterMove(chain: readonly Header[], move: string): readonly Header[] {
  return chain.map((header, at): Header => {
    const { block } = header;
    if (move === moves.changePayee && block.pays)
      return { ...header, block: { ...block, pays: block.pays === "Shop" ? "Attacker" : "Shop" } };
    return move === moves.mine && at === validLength(chain) ? mine(block, chain[at - 1]) : header;
  });
}

export function chainAfter(played: string): readonly Header[] {
  const honest: Header[] = [];
  for (const block of appendBlock(appendBlock(appendBlock([], "A", "Shop"), "B", null), "A", null))
    honest.push(mine(block, honest.at(-1)));
  return played.split("").reduce<readonly Header[]>(afterMove, honest);
}
