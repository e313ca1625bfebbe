// Castro and Liskov, §3 and §4.2.
import type { PbftTypes } from "#simulations/protocols/pbft/state";
import type { Referees, RunOf } from "../../referees/referee";
import { conflict, differ, sentOfType } from "../../referees/relations";

type Fields = "role" | "prepared" | "executed" | "result";
type Run = RunOf<PbftTypes, Fields>;

const correctStates = ({ everHeld }: Run) => everHeld.flatMap(({ state }) => (state.role === "replica" ? [state] : []));
const executed = (run: Run) => correctStates(run).flatMap((state) => state.executed ?? []);
const requested = ({ steps }: Run): readonly string[] =>
  sentOfType(steps, "Request").flatMap(({ step, message }) =>
    step.after.role === "client" ? [message.operation] : [],
  );

export const pbft: Referees<PbftTypes, Fields> = {
  agreement: (run) => differ(executed(run)),
  prepared: (run) =>
    conflict(
      correctStates(run).flatMap(({ prepared }) => (prepared ? [[prepared.view, prepared.operation] as const] : [])),
    ),
  // The correct result of a request is its name.
  result: (run) =>
    run.everHeld.some(
      ({ state }) => state.role === "client" && state.result !== null && !requested(run).includes(state.result),
    ),
  // Without a client node, both requests are taken to have been made before the run.
  requested: (run) =>
    Object.values(run.initial).some(({ role }) => role === "client") &&
    executed(run).some((one) => !requested(run).includes(one)),
};
