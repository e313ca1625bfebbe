// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { KafkaTypes, State } from "#simulations/protocols/kafka/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const kafka = recovery<State, KafkaTypes["message"]>({
  scenarios: ["replicate"],
  steps: 120,
  // A running broker leads, and every running broker has its whole log and knows it to be committed.
  finished: (world) => {
    const brokers = liveStates(world).filter(({ role }) => role !== "controller");
    const leader = brokers.find(({ role }) => role === "leader");
    return !!leader && brokers.every(({ log, hw }) => log.join() === leader.log.join() && hw === log.length);
  },
});
