// What the snapshot reports, beside the truth.
import { type Ending, formatCount } from "../lab-kit";
import { isConserved, isSnapshotComplete, latestSnapshot, type SnapshotTypes } from "./state";

export const ending: Ending<SnapshotTypes> = {
  observe(view) {
    const { system } = view.settings;
    if (system === "letters") return [];
    const parts = Object.values(latestSnapshot(view));
    const truth = { who: "System", text: `has exactly one ${system}` };
    if (!isSnapshotComplete(parts)) return [truth, { who: "Snapshot", text: "is not complete", isWaiting: true }];
    const contents = parts.flatMap(({ recorded, underWay }) => [recorded ?? "", ...underWay.map((one) => one.content)]);
    const count = contents.filter(isConserved).length;
    const found = count === 0 ? `no ${system}` : formatCount(count, system);
    return [truth, { who: "Snapshot", text: `reports ${found}`, isWrong: count !== 1 }];
  },
};
