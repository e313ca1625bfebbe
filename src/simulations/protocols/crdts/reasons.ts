// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { joinList, listPhrase, type Phrase, phrase, ruleRef, valueRef } from "../lab-kit";
import {
  type Counter,
  type DataType,
  exampleElement,
  type Explanation,
  formatSigned,
  formatStamp,
  type Here,
  includesUpdate,
  nameOf,
  type Replica,
  tagName,
  type TimestampedValue,
  type TwoPhaseSet,
  type UpdateId,
  type UpdateMessage,
  type Versioned,
} from "./state";

export const explainCounter: Explanation<Counter> = (_before, _after, { by }, { self, rules }) =>
  !rules.merge
    ? phrase`${self} adds ${by}'s counts to the local ones, because ${ruleRef("merge")} is off.`
    : rules.own
      ? phrase`Merging takes the maximum of each replica's count, so no update is lost or counted twice.`
      : phrase`Merging takes the maximum of a single shared count, because ${ruleRef("own")} is off.`;

export const explainLastWriter: Explanation<TimestampedValue<unknown>> = (before, after, { by }, { self }) =>
  before === after
    ? phrase`${by}'s timestamp is no later than the one that ${self} already has, ${formatStamp(after)}.`
    : phrase`The incoming timestamp, ${formatStamp(after)}, is later than ${self}'s, ${formatStamp(before)}, so the incoming value wins.`;

export const explainMultiValue: Explanation<readonly Versioned[]> = (before, after, _, { self }) =>
  before.length > 0 && after.length > before.length && before.every((one) => after.includes(one))
    ? phrase`The two versions are concurrent, so ${self} keeps the contents of both.`
    : phrase`Merging discards a version only if another version vector dominates it.`;

const tagsPhrase = (tags: readonly string[]): Phrase =>
  listPhrase(tags.map((tag) => valueRef(tagName(tag).replace("'s", `'s ${exampleElement}`), tag.charAt(0))));

export const explainOrdinarySet: Explanation<boolean> = () =>
  phrase`In an ordinary set, whichever update arrives last wins.`;

export const explainTwoPhase: Explanation<TwoPhaseSet> = (_, { added, removed }, { by, does }) => {
  if (removed) return phrase`A tombstone is permanent, so ${exampleElement} can never return.`;
  if (!added) return phrase`Neither state contains ${exampleElement}.`;
  return does === "add"
    ? phrase`${by} has added ${exampleElement}, and neither state has a tombstone for it.`
    : phrase`${by}'s state has no trace of the removal, because ${ruleRef("tombstones")} is off.`;
};

export const explainPnSet: Explanation<number> = (before, after) =>
  phrase`The counter goes from ${formatSigned(before)} to ${formatSigned(after)}, and ${exampleElement} is present only while it is positive.`;

export const explainOrSet: Explanation<readonly string[]> = (before, after, { by, does }, { self, rules }) => {
  if (does === "add") return phrase`Additions are kept apart, so ${self} now holds ${tagsPhrase(after)}.`;
  if (!rules.tags) return phrase`The removal deletes every addition, because ${ruleRef("tags")} is off.`;
  const removed = before.filter((tag) => !after.includes(tag));
  if (after.length > 0)
    return phrase`${by} had not seen ${tagsPhrase(after)}, so the removal leaves ${after.length === 1 ? "it" : "them"} alone.`;
  return removed.length === 0
    ? phrase`${self} has nothing to delete.`
    : phrase`The removal deletes ${tagsPhrase(removed)}, which ${by} had seen.`;
};

export const why = {
  retransmits: (here: Here): void =>
    here.explain("Replicas converge only if every update eventually reaches all of them.", { section: "§2.2" }),
  updates(type: DataType<unknown, unknown>, update: UpdateId, here: Here): void {
    const rule = type.ruleFor?.(update, "source");
    if (rule) here.cite(rule);
  },
  applies(type: DataType<unknown, unknown>, before: unknown, after: unknown, update: UpdateId, here: Here): void {
    const rule = type.ruleFor?.(update, "downstream");
    if (rule) here.cite(rule);
    here.explain(() => type.explain(before, after, update, here), { section: type.section });
  },
  ignoresDuplicate: (here: Here): void =>
    here.explain("An operation must be applied exactly once at each replica.", { section: "§2.2.2" }),
  checksOrder: (here: Here): void => here.cite("causal"),
  skipsAhead: (here: Here): void =>
    here.explain(
      () =>
        phrase`${here.self} does not wait for the updates that came before this one, because ${ruleRef("causal")} is off.`,
      { rule: "causal" },
    ),
  buffers: (replica: Replica, message: UpdateMessage, here: Here): void =>
    here.explain(
      () => {
        const missing = message.after.filter((one) => !includesUpdate(replica.known, one)).map(({ by }) => by);
        return `Causal delivery makes ${nameOf(here.self)} wait for what ${nameOf(message.change.by)} had already seen from ${joinList([...new Set(missing)].map(nameOf))}.`;
      },
      { rule: "causal" },
    ),
};
