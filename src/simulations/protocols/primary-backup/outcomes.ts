// Names a failover's outcome under a scene's handle, and the phases on each node's lane.
import { type HandleOutcome, joinList, type NodeId, type NodePhase, type PlayView } from "../lab-kit";
import { lostAt } from "./properties";
import { type BackupTypes, items, lacking, leads, servers, type State } from "./state";

export function phase({ role, list, saved, adds }: State, self: NodeId): NodePhase | undefined {
  if (self === "Ann") {
    if (adds === 0) return undefined;
    return saved.includes(items[adds] ?? "") ? { name: "told “saved”" } : { name: "waits", tone: "waiting" };
  }
  if (role === "alone") return { name: "live", tone: "plain" };
  if (role === "halted") return { name: "halted", tone: "plain" };
  return list.length > 1 ? { name: `has the ${list.at(-1)}` } : undefined;
}

/** Returns undefined unless Ann has written, and one server is left to carry on alone. */
export function outcome(view: PlayView<BackupTypes>): HandleOutcome | undefined {
  const { stateOf, down } = view;
  const [survivor, rival] = servers.filter((server) => leads(stateOf(server)) && !down.includes(server));
  const { adds } = stateOf("Ann");
  if (adds === 0 || survivor === undefined || rival !== undefined || stateOf(survivor).role !== "alone")
    return undefined;
  const lost = lostAt(survivor, view);
  if (lost.length > 0) {
    const sentence = `${survivor} carries on without the ${joinList(lost)}, although Ann has been told “saved”.`;
    return { name: "told saved, and lost", sentence };
  }
  const added = items.slice(1, adds + 1);
  const unsaved = lacking(stateOf(survivor).list, added);
  if (unsaved.length > 0) {
    const sentence = `${survivor} carries on without the ${joinList(unsaved)}, which Ann was never promised.`;
    return { name: "never promised", tone: "plain", sentence };
  }
  return {
    name: "saved",
    sentence: `The ${joinList(added)} reached ${survivor}, so it carries on with nothing missing.`,
  };
}
