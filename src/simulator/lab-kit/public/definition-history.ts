// Maintains a definition's history variables. They are computed from each step after its handler has run, so what they
// record does not depend on the protocol's own bookkeeping.
import {
  citedRulesOf,
  clientEventsOf,
  type Effect,
  type NodeEvent,
  type Protocol,
  type TrueTime,
} from "#simulator/kernel/protocol";
import type { AnyConfig, AnyDefinition, AnyMessage, AnyTypes } from "./any-types";
import type { CallGuard } from "./call-guard";
import type { LocalStep, StepTime } from "../contract/contract";
import { handlerErrorOf, stoppedBy } from "./definition-handlers";
import { sortSets } from "./definition-symmetry";

type AnyProtocol = Protocol<object, AnyMessage, object>;
type AnyStep = LocalStep<AnyTypes>;
type Fields = Readonly<Record<string, unknown>>;
type Update = (past: unknown, step: AnyStep) => unknown;

export const historyFields = ({ historyVariables = {} }: AnyDefinition): readonly string[] =>
  Object.keys(historyVariables);

export function withHistoryVariables(
  protocol: AnyProtocol,
  definition: AnyDefinition,
  run: AnyConfig,
  calls: CallGuard,
): AnyProtocol {
  const fields = historyFields(definition);
  if (fields.length === 0) return protocol;
  const { nodes, settings, rules } = run;
  const record = recorder(definition, calls);
  const silentStep = (self: string, kind: AnyStep["kind"], before: object, after: object): AnyStep => ({
    ...run,
    self,
    kind,
    before,
    after,
    sent: [],
    timerCalls: [],
    recorded: [],
    cited: [],
  });
  return {
    ...protocol,
    on: (before, event, env) => {
      const result = protocol.on(before, event, env);
      const after = result[0];
      const effects = result.slice(1) as Effect<AnyMessage>[];
      const { self, now, trueTime } = env;
      const step: AnyStep = {
        nodes,
        settings,
        rules,
        self,
        before,
        after,
        sent: effects.filter((effect) => effect.type === "send"),
        timerCalls: effects.filter((effect) => effect.type === "setTimer" || effect.type === "clearTimer"),
        recorded: clientEventsOf(result),
        cited: citedRulesOf(result),
        time: timeOf(now, trueTime),
        ...causeOf(event),
      };
      const recorded = record(step);
      return recorded === after ? result : [recorded, ...effects];
    },
    recover: (before, self, all) =>
      record(silentStep(self, "crash", before, protocol.recover?.(before, self, all) ?? before)),
    clockChanged: (state, self, now, trueTime) =>
      record({ ...silentStep(self, "clock", state, state), time: timeOf(now, trueTime) }),
    withoutHistory: (state) => Object.fromEntries(Object.entries(state).filter(([key]) => !fields.includes(key))),
  };
}

/** Returns a function that completes a step's new state with the new values of the history variables. */
function recorder({ historyVariables = {}, sets }: AnyDefinition, calls: CallGuard): (step: AnyStep) => object {
  const updates = Object.entries(historyVariables as Readonly<Record<string, Update>>);
  const record = (step: AnyStep): object => {
    const before = step.before as Fields;
    let state = step.after as Fields;
    for (const [field, update] of updates) {
      if (!(field in before)) continue;
      const value = update(before[field], step);
      if (value !== state[field]) state = { ...state, ...sortSets({ [field]: value }, sets) };
    }
    return state;
  };
  if (!calls.catchesErrors) return record;
  return (step) =>
    handlerErrorOf(step.after) === undefined
      ? calls.attempt(
          () => calls.make("historyVariables", () => record(step)),
          (error) => stoppedBy(error, step.after),
        )
      : step.after;
}

const timeOf = (now: number, { at, rate }: TrueTime = { at: now, rate: 1 }): StepTime => ({
  at,
  clock: now,
  whenClockReads: (reading) => (rate === 1 && at === now ? reading : at + (reading - now) / rate),
});

function causeOf(
  event: NodeEvent<AnyMessage, object>,
): Pick<AnyStep, "kind" | "request" | "message" | "from" | "timer"> {
  switch (event.type) {
    case "start":
      return { kind: event.initial ? "start" : "restart" };
    case "input":
      return { kind: "request", request: event.input };
    case "timer":
      return { kind: "timer", timer: event.timer };
    case "message":
      return { kind: "deliver", message: event.message, from: event.from };
  }
}
