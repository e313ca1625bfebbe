// What the snapshot reports, beside the truth.
import { type Ending, formatCount } from "../lab-kit";
import { matchingPeriod } from "./global-states";
import { recordedTotal } from "./properties";
import { historyOf, isSnapshotComplete, latestSnapshot, type SnapshotTypes } from "./state";

export const ending: Ending<SnapshotTypes> = {
  /** Says where a complete snapshot has the token or, in the example of §4, whether its state ever occurred. */
  outcome(view) {
    const snapshot = latestSnapshot(view);
    const parts = Object.values(snapshot);
    if (view.settings.system === "letters" && isSnapshotComplete(parts))
      return matchingPeriod(view)
        ? { name: "it happened", sentence: "The run passes through the very state that the snapshot records." }
        : { name: "it never happened", tone: "plain", sentence: "No moment of this run matches the snapshot." };
    if (view.settings.system !== "token" || !isSnapshotComplete(parts)) return undefined;
    const holders = view.nodes.filter((id) => snapshot[id]?.recorded === "token");
    const crossing = historyOf(view).flights.find((flight) => flight.crossing !== undefined);
    const [holder] = holders;
    if (holder === undefined && crossing) {
      const cause = `The token left before ${crossing.from} recorded and arrived after ${crossing.to} recorded`;
      return crossing.crossing === "recorded"
        ? { name: "in flight", sentence: `${cause}, so it is written down as in flight.` }
        : { name: "lost", sentence: `${cause}, so no record has it.` };
    }
    if (holder === undefined || holders.length > 1 || crossing) return undefined;
    const sentence =
      view.stateOf(holder).recordedAfter > 0
        ? `The token reached ${holder} before ${holder} recorded, so it is in ${holder}'s record.`
        : `${holder} recorded while it still had the token, which can only travel behind the marker.`;
    return { name: `at ${holder}`, sentence };
  },
  observe(view) {
    const { system } = view.settings;
    if (system === "letters") return [];
    const parts = Object.values(latestSnapshot(view));
    const truth = { who: "System", text: `has exactly one ${system}` };
    if (!isSnapshotComplete(parts)) return [truth, { who: "Snapshot", text: "is not complete", isWaiting: true }];
    const count = recordedTotal(parts);
    const found = count === 0 ? `no ${system}` : formatCount(count, system);
    return [truth, { who: "Snapshot", text: `reports ${found}`, isWrong: count !== 1 }];
  },
};
