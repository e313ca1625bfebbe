// Whether the user gets the photo, after storing or deleting it.
import type { Ending } from "../lab-kit";
import { excessiveCost, nodeIds, type F4Types } from "./state";

const user = { who: nodeIds.router, face: "long hair" } as const;

export const ending: Ending<F4Types> = {
  observe({ states, stateOf, steps }) {
    const router = stateOf(nodeIds.router);
    if (router.role !== "router" || !steps.some(({ request }) => request?.type === "read")) return [];
    const { memory, disk, deletions } = router;
    const isDeleted = deletions.requested.length > 0;
    const before = { ...user, text: isDeleted ? "has deleted the photo" : "has stored a photo" };
    // A decoder that fetches whole blocks is slow, but it does deliver the photo.
    if (memory !== null && Object.values(states).some((node) => node.role === "worker" && node.excess > 0))
      return [before, { ...user, text: "waits while whole blocks are read", isWaiting: true }];
    if (memory !== null || !disk.last)
      return [before, { ...user, text: "asks for it, and gets nothing", isWaiting: true, isWrong: !isDeleted }];
    if (disk.last.text === null)
      return [before, { ...user, text: `cannot get it back: ${disk.last.why}`, isWrong: !isDeleted }];
    const cost = excessiveCost(disk.last);
    if (cost !== undefined && !isDeleted)
      return [before, { ...user, text: `gets it back, but it took ${cost}`, isWrong: true }];
    return [
      before,
      { ...user, text: isDeleted ? "can still read it" : "gets it back", isWrong: deletions.read !== null },
    ];
  },
};
