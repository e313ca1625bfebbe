// Who has voted for a request. A replica discards its votes, so they are read from the run.
import type { NodeId, View } from "../lab-kit";
import { quorumSize } from "./protocol";
import { type PbftTypes, type PreparedCertificate, primaryOf, type Vote } from "./state";

/** Returns the first quorum of votes that `node` has counted in one phase, or as many as it has. */
export function votersAt(
  node: NodeId,
  phase: Vote["type"],
  request: Pick<PreparedCertificate, "view" | "operation">,
  view: View<PbftTypes>,
): readonly NodeId[] {
  const isForRequest = (other: typeof request | null): boolean =>
    other?.view === request.view && other.operation === request.operation;
  const received = view.steps.flatMap(({ envelope, message }) =>
    envelope?.to === node && message?.type === phase && isForRequest(message) ? [envelope.from] : [],
  );
  // The liar votes for whatever the replica has accepted, and the primary's pre-prepare counts as its prepare.
  const own = view.nodes.filter((id) => id === node || id === view.settings.liar);
  const isPrepared = [view, ...view.steps].some(({ stateOf }) => {
    const state = stateOf(node);
    return state.role === "replica" && isForRequest(state.prepared);
  });
  const implied = phase === "Prepare" ? [primaryOf(request.view, view.nodes), ...own] : isPrepared ? own : [];
  return [...new Set([...implied, ...received])].slice(0, quorumSize(view));
}
