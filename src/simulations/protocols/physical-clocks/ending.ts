// The timestamps of one message: the first that arrived before it was sent, or else the first of all. If it
// begins a series of corrections, the ending gives the error that the latest one leaves in the receiver's clock.
import type { Ending, Face, NodeId } from "../lab-kit";
import { correction } from "./measures";
import { formatClock, formatSpan, type PhysicalTypes } from "./state";

const faces: readonly Face[] = ["long hair", "short hair", "curls"];

export const ending: Ending<PhysicalTypes> = {
  observe({ nodes, steps }) {
    const receipts = steps.flatMap((step) => {
      const { message, envelope, stateOf } = step;
      if (!message || !envelope) return [];
      return [{ ...envelope, step, sent: message.stamp, received: stateOf(envelope.to).stamp ?? 0 }];
    });
    const receipt = receipts.find(({ sent, received }) => received < sent) ?? receipts[0];
    if (!receipt) return [];
    const { from, to, sent, received } = receipt;
    const corrections = receipts.filter((each) => each.to === to && correction(each.step) > 0);
    const personOf = (who: NodeId) => ({ who, face: faces[nodes.indexOf(who)] });
    const isWrong = received < sent;
    const latest = !isWrong && corrections[0] === receipt ? corrections.slice(1).at(-1) : undefined;
    const error = latest ? latest.received - latest.step.at : 0;
    return [
      {
        ...personOf(from),
        text:
          receipt === receipts[0]
            ? `sent the first message at ${formatClock(sent)}`
            : `sent a message at ${formatClock(sent)}`,
      },
      {
        ...personOf(to),
        text: latest
          ? `kept catching up, and ended ${formatSpan(Math.abs(error))} ${error < 0 ? "slow" : "fast"}`
          : `got it ${isWrong ? "earlier" : "no earlier"}, at ${formatClock(received)}`,
        isWrong,
      },
    ];
  },
};
