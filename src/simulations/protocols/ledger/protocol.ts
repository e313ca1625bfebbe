// Compares a plain log with a hash chain when old entries are tampered with. Follows Nakamoto, "Bitcoin: A Peer-to-Peer
// Electronic Cash System", 2008, §3.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import { forgedEntries, hashOf, isAltered, type Ledger, originalEntries, type Replica } from "./state";

/** §3: each hash covers its own entry and the hash before it, so the last one covers the whole ledger. */
export const headHash = ({ entries }: Pick<Replica, "entries">, rules: { readonly chain: boolean }): string =>
  entries.reduce((before, entry) => hashOf(rules.chain ? before + entry : entry), "");

export const handlers: Handlers<Ledger> = {
  init: () => ({ entries: originalEntries, heard: null, differs: [], compared: "never", found: [], shownTo: [] }),
  requests: (replica, self, { nodes, settings }) =>
    replica.heard
      ? []
      : [
          { type: "compare" },
          ...(nodes.indexOf(self) < settings.reach && !isAltered(replica) ? [{ type: "alter" } as const] : []),
        ],
  onRequest: (replica, { type }, here) => {
    if (type === "alter") return { ...replica, entries: forgedEntries, heard: null, differs: [] };
    // A replica asks every other one for its last hash, to compare with its own. Without the rule, it trusts its own
    // copy.
    if (here.rules.heads) {
      here.broadcast({ type: "Ask" });
      return { ...replica, heard: [], differs: [] };
    }
    why.trustsItself(here);
    return { ...replica, heard: here.peers };
  },
  onMessage: {
    Ask: (replica, _, from, here) => here.send(from, { type: "Head", head: headHash(replica, here.rules) }),
    Head: (replica, { head }, from, here) => {
      const isSame = head === headHash(replica, here.rules);
      why.compares(isSame, here);
      return {
        ...replica,
        heard: [...(replica.heard ?? []), from].sort(),
        differs: isSame ? replica.differs : [...replica.differs, from].sort(),
      };
    },
  },
};
