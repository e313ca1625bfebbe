// Kafka's replication design, and KIP-101. An epoch and an offset identify a message.
import type { KafkaTypes } from "#simulations/protocols/kafka/state";
import type { Referees, RunOf } from "../../referees/referee";
import { diverge, startsWith } from "../../referees/relations";

type Fields = "role" | "partition" | "log" | "hw";
type Run = RunOf<KafkaTypes, Fields>;

const isMissingLater = ({ everHeld }: Run, epoch: number, messages: readonly number[]): boolean =>
  everHeld.some(
    ({ state }) => state.role === "leader" && state.partition.epoch > epoch && !startsWith(state.log, messages),
  );

export const kafka: Referees<KafkaTypes, Fields> = {
  durable: (run) =>
    run.steps.some(
      ({ before, after: { role, hw, partition, log } }) =>
        role === "leader" && hw > before.hw && isMissingLater(run, partition.epoch, log.slice(0, hw)),
    ),
  // Producers are not nodes, so the acknowledgement is implicit in the append.
  acknowledged: {
    only: { settings: { acks: "leader" } },
    objects: (run) =>
      run.steps.some(({ request, after }) => request && isMissingLater(run, after.partition.epoch, after.log)),
  },
  identical: ({ everHeld }) => diverge(everHeld.map(({ state: { log, hw } }) => log.slice(0, hw))),
};
