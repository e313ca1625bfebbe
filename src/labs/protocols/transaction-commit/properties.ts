// The safety requirements of transaction commit (§2), judged from the states that each participant has been in.
import {
  type Definition,
  type HistoryVariables,
  type NodeId,
  nodeList,
  nodeRef,
  phrase,
  type Snapshot,
  type Violation,
} from "../lab-kit";
import { type CommitTypes, type Server, usesPaxos } from "./state";

type State = Server["participant"];

const isFinal = (state: State): boolean => state === "committed" || state === "aborted";
const hasBeen =
  (state: State) =>
  ({ passed }: Server): boolean =>
    passed.includes(state);
const hasReverted = ({ passed }: Server): boolean => passed.slice(0, -1).some(isFinal);

const serversThat = ({ states }: Snapshot<CommitTypes>, matches: (server: Server) => boolean): readonly NodeId[] =>
  Object.entries(states).flatMap(([id, server]) => (matches(server) ? [id] : []));

function explainAbort(aborted: NodeId, view: Violation<CommitTypes>): string | undefined {
  const step = view.steps.find(({ stateOf }) => stateOf(aborted).participant === "aborted");
  if (step?.kind === "request") return `The coordinator did not wait for ${aborted}'s vote.`;
  if (usesPaxos(view)) return view.rules.keep ? undefined : "A new leader ignored the stored votes.";
  if (step?.kind === "timer" && !view.rules.wait) return `${aborted} said yes, then timed out and gave up.`;
  return view.rules.disk ? undefined : "The coordinator forgot its decision in a crash.";
}

export const historyVariables: HistoryVariables<CommitTypes> = {
  passed: (past, { before, after }) => (after.participant === before.participant ? past : [...past, after.participant]),
};

export const invariants: Definition<CommitTypes>["invariants"] = {
  agreement: {
    title: "No participant commits what another aborts",
    holds: (all) => !all.some(hasBeen("committed")) || !all.some(hasBeen("aborted")),
    violated: (_, view) => {
      const [committed, aborted] = [serversThat(view, hasBeen("committed")), serversThat(view, hasBeen("aborted"))];
      return {
        sentence: phrase`${nodeList(committed)} committed the transaction, but ${nodeList(aborted)} aborted it.`,
        callout: {
          title: `${committed[0]} commits, but ${aborted[0]} has aborted`,
          text: explainAbort(aborted[0] ?? "", view),
        },
        on: [`${committed[0]} state`, `${aborted[0]} state`],
        conflict: true,
      };
    },
  },
  validity: {
    title: "No participant commits unless every participant has prepared",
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
        on: [`${unprepared[0]} state`],
      };
    },
  },
  stability: {
    title: "Stability: a participant that has committed or aborted stays that way",
    holds: (all) => !all.some(hasReverted),
    violated: (_, world) =>
      phrase`${nodeRef(serversThat(world, hasReverted)[0] ?? "")} went back on the transaction's outcome.`,
  },
};
