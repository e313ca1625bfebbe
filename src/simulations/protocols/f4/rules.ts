// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import type { F4Types, Proposals, Rules } from "./state";
import { causes } from "./violations";

const proposals: Readonly<Record<Proposals, Rule<F4Types>>> = {
  apartFromBuddy: {
    title: "The XOR is away from both volumes",
    statement: "The XOR of two volumes is stored in a third datacentre.",
    section: "§5.4",
    protects: "remote",
    proposal: {
      text: "The XOR only has to be away from the volume that we are protecting. Could it share a datacentre with the buddy?",
      instead: "The XOR of volumes A and B is stored in the same datacentre as B.",
      verdict: "breaks",
      reason:
        "Protection is mutual. Losing that datacentre loses both the buddy and the XOR, and the first volume alone can rebuild neither.",
      changes: "thirdDatacentre",
    },
  },
  lastKeyStore: {
    title: "Wait for the last key store",
    statement: "A deletion is confirmed once every replica has destroyed the key.",
    section: "§5.3, our addition",
    protects: "deleted",
    settings: { copies: 3, operations: 2, crashes: 0 },
    proposal: {
      text: "One slow key store holds up every deletion. Why not confirm it once two of the three have destroyed the key?",
      instead: "A deletion is confirmed once a majority of the key stores have destroyed the key. Reads are unchanged.",
      verdict: "breaks",
      reason:
        "A read needs the key from only one store, so the third can still decrypt the deleted photo. A write quorum helps only if every read quorum overlaps it.",
      changes: "everyCopy",
      play: { copies: 3 },
    },
  },
};

export const rules: Readonly<Record<Rules | Proposals, Rule<F4Types>>> = {
  distinctRacks: {
    title: "Each block on a different rack",
    section: "§5.5",
    inPaper: { phrase: "attempt to lay out the blocks", clause: "on a different rack", before: "on a different node" },
    protects: "local",
    settings: { failures: 1 },
    statement: "No two blocks of a stripe share a rack. f4 only attempts this, and corrects violations later.",
    withoutIt: "each rack holds two.",
    cause: causes.distinctRacks,
  },
  anyTen: {
    title: "Parity can rebuild any block",
    section: "§5.3",
    protects: "local",
    settings: { failures: 1 },
    statement: "With a Reed–Solomon code over n data blocks, any n blocks can reconstruct a lost one.",
    withoutIt: "the parity blocks are plain copies of the last data blocks.",
    cause: causes.anyTen,
  },
  thirdDatacentre: {
    title: "The XOR is kept in a third datacentre",
    section: "§5.4",
    inPaper: { phrase: "by storing the XOR of blocks", clause: "in a third", before: "as shown" },
    protects: "remote",
    statement: "The XOR of two volumes is stored in a datacentre that holds neither.",
    withoutIt: "it is stored with volume A.",
    cause: causes.thirdDatacentre,
  },
  keysLikeData: {
    title: "Keys are replicated like data",
    section: "§5.3, our addition",
    protects: "keys",
    settings: { failures: 1 },
    statement: "The key store has several replicas that fail independently.",
    withoutIt: "only one replica holds the keys.",
    cause: causes.keysLikeData,
  },
  onlyTheBytes: {
    title: "Decode only the bytes that are needed",
    section: "§5.3",
    inPaper: { phrase: "from only the equivalent subsets" },
    protects: "lean",
    settings: { failures: 1, crashes: 0 },
    statement: "To recover a photo, only the bytes at its position are read from each block.",
    withoutIt: "whole blocks are read.",
    cause: causes.onlyTheBytes,
  },
  everyCopy: {
    title: "A deletion reaches every replica of the key",
    section: "§5.3, our addition",
    protects: "deleted",
    settings: { operations: 2, crashes: 0 },
    statement: "A photo counts as deleted only once every replica has destroyed its key.",
    withoutIt: "the first confirmation is enough.",
    cause: causes.everyCopy,
  },
  ...proposals,
};
