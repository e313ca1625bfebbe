// The invariants of transaction commit (§2), what each says when it is violated, and how each missing rule leads to a
// violation.
import {
  type Counterexample,
  type Definition,
  type NodeId,
  nodeList,
  phrase,
  type Phrase,
  receives,
  type Snapshot,
  type Violation,
  type World,
} from "../lab-kit";
import { hasBeen, hasReverted } from "./properties";
import { type CommitTypes, type Rules, type Server, usesPaxos } from "./state";

const serversThat = ({ states }: Snapshot<CommitTypes>, matches: (server: Server) => boolean): readonly NodeId[] =>
  Object.entries(states).flatMap(([id, server]) => (matches(server) ? [id] : []));

/** A card has no room for a ring around its goods, so the whole card is marked. */
/** A sign between two cards would cover a crashed server's badge, so it then goes between their goods. */
const markOf = (node: NodeId | undefined, view: Violation<CommitTypes>): string =>
  usesPaxos(view) || view.down.length > 0 ? `${node} state` : `${node}`;

function explainAbort(aborted: NodeId, view: Violation<CommitTypes>): string | undefined {
  const step = view.steps.find(({ stateOf }) => stateOf(aborted).participant === "aborted");
  if (step?.kind === "request") return `The coordinator did not wait for ${aborted}'s vote.`;
  if (usesPaxos(view)) return view.rules.keep ? undefined : "A new leader ignored the stored votes.";
  if (step?.kind === "timer" && !view.rules.wait) return `${aborted} said yes, then timed out and gave up.`;
  return view.rules.disk ? undefined : "The coordinator forgot its decision in a crash.";
}

export const invariants: Definition<CommitTypes>["invariants"] = {
  agreement: {
    title: "Consistency: no participant commits what another aborts",
    holds: (all) => !all.some(hasBeen("committed")) || !all.some(hasBeen("aborted")),
    violated: (_, view) => {
      const committed = serversThat(view, hasBeen("committed"));
      const aborted = serversThat(view, hasBeen("aborted"));
      return {
        sentence: phrase`${nodeList(committed)} committed the transaction, but ${nodeList(aborted)} aborted it.`,
        callout: {
          title: `${committed.at(-1)} commits, but ${aborted[0]} has aborted`,
          text: explainAbort(aborted[0] ?? "", view),
        },
        on: [markOf(committed.at(-1), view), markOf(aborted[0], view)],
        conflict: true,
      };
    },
  },
  validity: {
    title: "A participant commits only if every participant has prepared",
    holds: (all) => !all.some(hasBeen("committed")) || all.every(hasBeen("prepared")),
    violated: (_, view) => {
      const committed = serversThat(view, hasBeen("committed"));
      const unprepared = serversThat(view, ({ passed }) => !passed.includes("prepared"));
      return {
        sentence: phrase`${nodeList(committed)} committed the transaction, although ${nodeList(unprepared)} had not prepared.`,
        callout: {
          title: `${committed[0]} commits without ${unprepared[0]}'s vote`,
          text: "Until it votes yes, a server may abort.",
        },
        on: [markOf(unprepared[0], view)],
      };
    },
  },
  stability: {
    title: "Stability: a participant that has committed or aborted stays that way",
    holds: (all) => !all.some(hasReverted),
    violated: (_, world) => phrase`${serversThat(world, hasReverted)[0] ?? ""} went back on the transaction's outcome.`,
  },
};

type CommitWorld = World<CommitTypes>;

const serversIn = ({ states }: CommitWorld, participant: Server["participant"]): readonly NodeId[] =>
  Object.entries(states).flatMap(([id, state]) => (state.participant === participant ? [id] : []));

export const causes: Readonly<Record<Rules, (run: Counterexample<CommitTypes>) => Phrase>> = {
  all: (run) => {
    const coordinator = run.missed.at(-1)?.node;
    return coordinator === undefined
      ? []
      : phrase`${coordinator} decided to commit without a vote from ${nodeList(serversIn(run, "aborted"))}. Until a participant has prepared, it is free to abort.`;
  },
  wait: ({ missed }) => {
    const participant = missed.at(-1)?.node;
    return participant === undefined
      ? []
      : phrase`${participant} voted to commit, then timed out and aborted. The coordinator knew nothing of the abort and still counted the vote.`;
  },
  disk: (run) => {
    const { node, index = 0 } = run.steps.findLast(({ kind }) => kind === "restart") ?? {};
    const decided = run.steps
      .slice(0, index)
      .map(({ states }) => states[node ?? ""])
      .findLast((state) => state?.decision);
    return node === undefined || !decided
      ? []
      : phrase`${node} had decided to ${decided.decision ?? ""}, but lost that decision in a crash. After restarting, it decided to abort.`;
  },
  keep: (run) => {
    const leader = run.missed.findLast(receives("Report"))?.node;
    return leader === undefined
      ? []
      : phrase`${nodeList(serversIn(run, "committed"))} had committed because Prepared was chosen for every participant. The acceptors reported those votes to the new leader, ${leader}, which proposed Aborted anyway.`;
  },
};
