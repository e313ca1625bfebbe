// Names a run's outcome under a scene's handle, and the phases on each server's lane.
import { type HandleOutcome, joinList, type NodeId, type NodePhase, type PlayView, receives, sends } from "../lab-kit";
import { type CommitTypes, type Server, usesPaxos } from "./state";

type Facts = PlayView<CommitTypes>;

export function phase({ participant, decision }: Server): NodePhase | undefined {
  switch (participant) {
    case "working":
      return undefined;
    case "prepared":
      return { name: "locked", tone: "waiting" };
    case "committed":
      return decision === "abort" ? { name: "forgot", tone: "plain" } : { name: "committed" };
    case "aborted":
      return { name: "aborted", tone: "plain" };
  }
}

const serversIn = ({ nodes, stateOf }: Facts, state: Server["participant"]): readonly NodeId[] =>
  nodes.filter((node) => stateOf(node).participant === state);

const have = (nodes: readonly NodeId[]): string => `${joinList(nodes)} ${nodes.length > 1 ? "have" : "has"}`;

function blocked(view: Facts, waiting: readonly NodeId[]): HandleOutcome {
  const { down, stateOf } = view;
  const stay = `${joinList(waiting)} ${waiting.length > 1 ? "stay" : "stays"} locked`;
  if (usesPaxos(view) || !down.includes("A"))
    return { name: "stuck", tone: "waiting", sentence: `${stay}, for want of a decision.` };
  const peer = [...serversIn(view, "committed"), ...serversIn(view, "aborted")].find((node) => !down.includes(node));
  if (peer !== undefined) {
    const sentence = `${stay}, asking only A. But ${peer} has ${stateOf(peer).participant}, so comparing notes would settle it.`;
    return { name: "can ask", tone: "waiting", sentence };
  }
  const { decision } = stateOf("A");
  const truth = decision ? `A has decided to ${decision}` : "A has decided nothing";
  return { name: "stuck", tone: "waiting", sentence: `${truth}, but is not there to say so. ${stay}.` };
}

/** Returns why the running servers all reached this outcome, or "" if nothing unusual happened. */
function causeOf({ nodes, steps, stateOf }: Facts, hasCommitted: boolean): string {
  const heir = nodes.find((node) => stateOf(node).ballot > 0 && stateOf(node).decision !== null);
  if (heir !== undefined) return `${heir} takes over, and ${hasCommitted ? "finds" : "cannot find"} every yes.`;
  const restart = steps.find(({ kind, node }) => kind === "restart" && node === "A");
  if (restart && hasCommitted && stateOf("A").decision === "abort")
    return "A forgets its decision, but its abort comes too late to matter.";
  if (restart)
    return `A restarts, and finds ${restart.previous.stateOf("A").decision ? "its" : "no"} decision on disk.`;
  const refusal = steps.find((step) => receives("Aborted", "A")(step) && sends("Decision")(step));
  if (refusal) return `A has ${refusal.stateOf("A").ready.length} of ${nodes.length} votes when the no arrives.`;
  if (!steps.some(({ kind, node }) => kind === "crash" && node === "A")) return "";
  if (hasCommitted) return "The decision got out in time.";
  const hasPromised = nodes.some((node) => node !== "A" && stateOf(node).passed.includes("prepared"));
  return hasPromised ? "No server had committed, as it happens." : "The survivors had promised nothing.";
}

export function outcome(view: Facts): HandleOutcome | undefined {
  const committed = serversIn(view, "committed");
  const aborted = serversIn(view, "aborted");
  if (committed.length > 0 && aborted.length > 0)
    return { name: "split", sentence: `${have(committed)} committed, but ${have(aborted)} aborted.` };
  const waiting = serversIn(view, "prepared").filter((node) => !view.down.includes(node));
  if (waiting.length > 0) return blocked(view, waiting);
  if (committed.length > 0)
    return { name: "commits", sentence: `${causeOf(view, true)} ${have(committed)} committed.`.trim() };
  if (aborted.length === 0) return undefined;
  return { name: "aborts", tone: "plain", sentence: `${causeOf(view, false)} ${have(aborted)} aborted.`.trim() };
}
