// What the two replicas of the latest meeting hold.
import type { Ending } from "../lab-kit";
import { type AntiEntropyTypes, type Replica, valueName } from "./state";

const valuesOf = ({ entries }: Replica): string =>
  Object.values(entries)
    .map(({ value }) => valueName(value))
    .join(", ") || "nothing";

export const ending: Ending<AntiEntropyTypes> = {
  observe({ steps, nodes, stateOf }) {
    const regressed = nodes.find((node) => stateOf(node).regressed);
    const written = steps.findLast(({ request }) => request?.type === "write");
    const meeting = steps.findLast(({ request }) => request?.type === "meet");
    if (meeting?.node === undefined || meeting.request?.type !== "meet" || written?.node === undefined) return [];
    if (written.index > meeting.index) {
      const who = written.node;
      return [
        { who, text: `writes ${valuesOf(written.stateOf(who))}` },
        { who, text: `now has ${valuesOf(stateOf(who))}`, isWrong: regressed === who },
      ];
    }
    const { peer } = meeting.request;
    const ours = valuesOf(stateOf(meeting.node));
    const theirs = valuesOf(stateOf(peer));
    const pair = nodes.filter((node) => node === meeting.node || node === peer);
    const hasWritten = (id: string): boolean =>
      steps.some(({ node, request }) => node === id && request?.type === "write");
    // When both have written, neither value is the wrong one.
    if (pair.every(hasWritten)) {
      const isWrong = ours !== theirs;
      return [
        { who: pair[0] ?? peer, text: `and ${pair[1]} both write, then meet` },
        { who: "They", text: isWrong ? "keep different values" : "end with the same value", isWrong },
      ];
    }
    return [
      { who: meeting.node, text: `has ${ours}` },
      { who: peer, text: `has ${theirs} after they meet`, isWrong: ours !== theirs },
    ];
  },
};
