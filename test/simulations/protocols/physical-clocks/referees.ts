// Lamport, “Physical Clocks”.
import type { PhysicalTypes } from "#simulations/protocols/physical-clocks/state";
import type { Referees, RunOf } from "../../referees/referee";

type Fields = "ahead" | "stamp";

/** Returns the steps that a process timestamped with its clock. A message refused as five minutes ahead is no event. */
const eventsOf = ({ steps }: RunOf<PhysicalTypes, Fields>) =>
  steps
    .map((step) => ({ ...step, time: step.clock + step.after.ahead }))
    .filter(
      ({ request, received, before, after, time }) =>
        request ||
        after.stamp !== before.stamp ||
        (received && after.stamp === time && received.stamp - time < 300_000),
    );

export const physicalClocks: Referees<PhysicalTypes, Fields> = {
  order: (run) =>
    eventsOf(run).some(({ node, time, received, origin }, at, events) => {
      const previous = events.findLast((other, i) => i < at && other.node === node);
      return (
        time < (previous?.time ?? -Infinity) ||
        (received?.type === "time" && time < origin!.clock + origin!.after.ahead)
      );
    }),
  stamps: ({ steps }) =>
    steps.some(({ sent, clock, after }) =>
      sent.some(({ message }) => message.type === "time" && message.stamp < clock + after.ahead),
    ),
  "no-anomaly": (run) =>
    eventsOf(run).some(({ time, received, origin }, _, events) => {
      if (received?.type !== "call") return false;
      const made = events.findLast(
        ({ node, index, request }) => node === origin!.node && index <= origin!.index && request?.type === "call",
      );
      return time < made!.time;
    }),
};
