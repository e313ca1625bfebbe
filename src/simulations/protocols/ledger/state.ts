// The state of a replica, and the hashes of its entries.
import type { Context, NodeId } from "../lab-kit";

export interface Replica {
  readonly entries: readonly string[];
  /** The replicas whose last hashes have arrived. Null until this replica starts a comparison. */
  readonly heard: readonly NodeId[] | null;
  /** The replicas whose last hash differs from this replica's. */
  readonly differs: readonly NodeId[];
  // History variables, which neither a new comparison nor a forgery erases.
  /** Whether this replica has completed a comparison, and whether its entries have changed since. */
  readonly compared: "never" | "earlier entries" | "current entries";
  /** The replicas whose last hash it has ever found to differ. */
  readonly found: readonly NodeId[];
  /** While only its earlier entries have been compared, the replicas to which it has sent its new last hash. */
  readonly shownTo: readonly NodeId[];
}
export type Message = { readonly type: "Ask" } | { readonly type: "Head"; readonly head: string };
type Request = { readonly type: "alter" | "compare" };
type Settings = { readonly reach: number };
export type Rules = "chain" | "heads";

/** The protocol's types, bundled as one type argument for the lab kit (see `Types` there). */
export interface Ledger {
  readonly state: Replica;
  readonly message: Message;
  readonly request: Request;
  readonly settings: Settings;
  readonly rule: Rules;
}

export const originalEntries = ["Ann pays Ben 5", "Ben pays Cleo 3", "Cleo pays Ann 1"] as const;
export const forgedEntries = [originalEntries[0], "Ben pays Cleo 300", originalEntries[2]] as const;
export const isAltered = ({ entries }: Replica): boolean => entries[1] !== originalEntries[1];
export const hasFoundAny = ({ found }: Replica): boolean => found.length > 0;

/** A 24-bit variant of FNV-1a. It is not a cryptographic hash, but it is short enough to read. */
export function hashOf(text: string): string {
  let low = 0x811c9dc5;
  let high = 0xcbf29ce4;
  for (const character of text) {
    const code = character.charCodeAt(0);
    low = Math.imul(low ^ code, 0x01000193);
    high = Math.imul(high ^ ((code << 7) | (code >>> 9)) ^ low, 0x01000193);
  }
  return (high >>> 8).toString(16).padStart(6, "0");
}

export type Here = Context<Ledger>;
