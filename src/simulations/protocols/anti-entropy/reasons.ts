// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, type Phrase, phrase, ruleRef, valueRef } from "../lab-kit";
import {
  type Entries,
  type Entry,
  type Here,
  keyName,
  overwritesNewer,
  precedenceOf,
  type Replica,
  type Session,
  valueName,
} from "./state";

function explainMerge(replica: Replica, accepted: Entries, here: Here): Phrase {
  const keys = Object.keys(accepted);
  if (overwritesNewer(replica, accepted, here))
    return phrase`${ruleRef("later")} is off, so ${here.self} overwrites a newer value with an older one.`;
  if (keys.length === 0) return phrase`The message carries no version that is later than ${here.self}'s own.`;
  const [tie] = Object.entries(accepted).flatMap(([key, { count, by }]) => {
    const held = replica.entries[key];
    return held?.count === count && held.by !== by ? [{ winner: by, loser: held.by }] : [];
  });
  if (tie && here.rules.alike)
    return phrase`The versions tie, and ${tie.winner}'s Precedence ID, ${precedenceOf(tie.winner, here)}, beats ${tie.loser}'s, ${precedenceOf(tie.loser, here)}.`;
  return keys.every((key) => replica.entries[key] === undefined)
    ? phrase`${here.self} had no value for ${keys.length === 1 ? "that key" : "those keys"} yet.`
    : phrase`The higher version counter wins.`;
}

export const why = {
  skipsVersions: (heard: number, entry: Entry, here: Here): void =>
    here.explain(
      () =>
        phrase`${here.self} has heard of version ${heard} without seeing its value, so this write becomes version ${entry.count}.`,
      { section: "store.go, § Update" },
    ),
  pulls(session: Session, here: Here): void {
    if (!here.rules.dial)
      here.explain(
        () => phrase`${here.self} contacts ${session.peer} without connecting first, so it has no timeout.`,
        { rule: "dial" },
      );
  },
  timesOut: (here: Here): void =>
    here.explain("Without a timeout, one unresponsive peer could block the replica for ever.", {
      section: "client.go, § timeout",
      rule: "dial",
    }),
  answers(replica: Replica, listed: Entries, here: Here): void {
    if (here.rules.alike) return;
    const [key = "", tied] =
      Object.entries(listed).find(
        ([one, { count, by }]) => replica.entries[one]?.count === count && replica.entries[one].by !== by,
      ) ?? [];
    const kept = replica.entries[key];
    if (kept && tied)
      here.explain(
        () =>
          phrase`“${valueRef(valueName(kept.value))}” and “${valueRef(valueName(tied.value))}” are both version ${tied.count} and there is no tie-break, so each replica keeps its own.`,
        { rule: "alike" },
      );
  },
  storesPulled: (replica: Replica, accepted: Entries, here: Here): void =>
    here.explain(() => explainMerge(replica, accepted, here), { section: "entropy.go, § AntiEntropy", rule: "later" }),
  pushes: (here: Here): void => here.cite("push"),
  withholds: (wanted: readonly string[], from: NodeId, here: Here): void =>
    here.explain(
      () => phrase`${from} requested ${valueRef(wanted.map(keyName).join(", "))}, but the session has no push phase.`,
      { rule: "push" },
    ),
  storesPushed: (replica: Replica, accepted: Entries, here: Here): void =>
    here.explain(
      () =>
        here.rules.comparePush
          ? explainMerge(replica, accepted, here)
          : phrase`${here.self} asked for ${Object.keys(accepted).length === 1 ? "this key" : "these keys"}, so it does not compare the versions again.`,
      { section: "entropy.go, § Push", rule: "later" },
    ),
};
