// Unless a protocol assumes that no message is duplicated, a copy that follows the original must leave its receiver's
// state as it is. A vote or a reply that is counted twice shows here, even if no search goes on to a violation.
import { expect, it } from "vitest";
import { deepEqual } from "#simulator/kernel/canonical";
import { chooseFirst } from "#simulator/kernel/choice-source";
import type { Recording } from "#simulator/kernel/recording";
import { playWithRulesOn } from "#simulator/lab-kit/checks/survey/claims";
import { testedLabs } from "../selection";

/** The types of message whose copies do change the state. */
const HEEDED_AGAIN: Readonly<Record<string, readonly string[]>> = {
  // Duplicates of the migration's messages, Kept and Mirror, are assumed away. Replicas of a key give different replies
  // only during its deletion, when a read may fail anyway. An operand of the XOR adds to the cost of the read again.
  f4: ["Bytes", "Decoded", "Kept", "KeyIs", "Mirror"],
  // The verdicts count distinct senders.
  ledger: ["Head"],
  // A reduce task that has finished runs again, as it would on a backup.
  mapreduce: ["Reduce"],
  // Both votes are logged, but a quorum counts replicas.
  pbft: ["Commit", "Prepare"],
  // The command is logged again, and its serial number keeps it from being executed twice.
  raft: ["ClientRequest"],
  // The log is replicated again. A request for a lock queues again, and a release removes both.
  spanner: ["lock", "pass", "schema"],
};

function typesHeededAgain({ model, events, worlds }: Recording): readonly string[] {
  const { protocol, nodes, assumptions = [] } = model;
  if (assumptions.some(({ excludes }) => excludes.includes("duplicate"))) return [];
  const essence = (state: unknown): unknown => protocol.withoutHistory?.(state) ?? state;
  return events.flatMap(({ action, packet, index, at, clock = at }) => {
    if (action.type !== "deliver" || !packet) return [];
    const { from, to: self, message } = packet;
    const once = worlds[index + 1]!.nodes[self]!.state;
    const env = { self, peers: nodes.filter((node) => node !== self), now: clock, pick: chooseFirst };
    const [twice] = protocol.on(once, { type: "message", from, message }, env);
    return deepEqual(essence(once), essence(twice)) ? [] : [(message as { readonly type: string }).type];
  });
}

it.each(testedLabs)("$id is not changed by a second copy of any message in its scenarios", (lab) => {
  const heeded = new Set(lab.scenarios.flatMap((scenario) => typesHeededAgain(playWithRulesOn(lab, scenario).run)));
  expect([...heeded].filter((type) => !HEEDED_AGAIN[lab.id]?.includes(type))).toEqual([]);
});
