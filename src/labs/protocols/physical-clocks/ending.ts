// The timestamps of one message: the first that arrived before it was sent, or else the first of all.
import type { Ending, Face, NodeId } from "../lab-kit";
import { formatClock, type PhysicalTypes } from "./state";

const faces: readonly Face[] = ["long hair", "short hair", "curls"];

export const ending: Ending<PhysicalTypes> = {
  observe({ nodes, steps }) {
    const receipts = steps.flatMap(({ message, envelope, stateOf }) =>
      message && envelope ? [{ ...envelope, sent: message.stamp, received: stateOf(envelope.to).stamp ?? 0 }] : [],
    );
    const receipt = receipts.find(({ sent, received }) => received < sent) ?? receipts[0];
    if (!receipt) return [];
    const { from, to, sent, received } = receipt;
    const personOf = (who: NodeId) => ({ who, face: faces[nodes.indexOf(who)] });
    const isWrong = received < sent;
    return [
      {
        ...personOf(from),
        text:
          receipt === receipts[0]
            ? `sent the first message at ${formatClock(sent)}`
            : `sent a message at ${formatClock(sent)}`,
      },
      { ...personOf(to), text: `got it ${isWrong ? "earlier" : "no earlier"}, at ${formatClock(received)}`, isWrong },
    ];
  },
};
