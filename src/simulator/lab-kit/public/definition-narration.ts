// Adapts the `narration` in a simulation's definition to the `Presenter` interface that the views use.
import { nodeRef, type Phrase, phrase } from "#simulator/kernel/phrase";
import type { NodeId } from "#simulator/kernel/protocol";
import type { ActionText, DeliveryStep } from "#simulator/views/presenter";
import type { AnyDefinition, AnyLab, AnyMessage, AnyPresenter, AnyTypes, ConfigOf } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import type * as Contract from "../contract/contract";
import { isAwaitingStart, startTimerName } from "./definition-handlers";
import { toPhrase } from "./sentences";
import { PublicStep } from "./traces";

/** The text shown when the author's function throws. */
export const failedText = "error";

/** A single node without messages, timers or faults is shown as a system whose requests are its events. */
export const isSingleSystem = ({ nodes, onMessage, onTimer, faults }: AnyDefinition): boolean =>
  Array.isArray(nodes) && nodes.length === 1 && Object.keys(onMessage).length === 0 && !onTimer && !faults;

/** Summarises a step of a single-node system as its request, followed by all of its explanations. */
export const summarizeRequest =
  ({ request }: AnyPresenter): NonNullable<AnyLab["summarizeStep"]> =>
  ({ action, explanations }) =>
    action.type !== "input"
      ? undefined
      : {
          phrase: request(action.input, action.node).event,
          reason: explanations.flatMap(({ phrase: why }, at) => phrase`${at > 0 ? " " : ""}${why}`),
          ...(explanations[0] && { section: explanations[0].section }),
          usual: true,
        };

export function adaptNarration(
  definition: AnyDefinition,
  names: readonly NodeId[],
  calls: CallGuard,
): Partial<AnyPresenter> {
  const { narration = {} } = definition;
  const { delivered, sending, request, requested, timer: timerName, expired, time } = narration;
  const say = (call: () => Contract.Sentence, ...actors: readonly NodeId[]): Phrase =>
    callWithFallback(calls, () => toPhrase(call(), names, actors), phrase`${failedText}`);
  const sayAction = (call: () => Contract.ActionText, self: NodeId): ActionText => ({
    event: say(() => call().event, self),
    command: say(() => call().command, self),
  });
  const noun = (timer: string): string =>
    timerName ? callWithFallback(calls, () => `${timerName(timer)}`, failedText) : `“${timer}” timer`;
  const timeout = (timer: string, self: NodeId): ActionText => {
    const node = nodeRef(self);
    if (timer === startTimerName) return { event: phrase`${node} starts.`, command: phrase`Start ${node}` };
    const { timeout: describe } = narration;
    return describe
      ? sayAction(() => describe(timer, self), self)
      : { event: phrase`${node}'s ${noun(timer)} expires.`, command: phrase`Let ${node}'s ${noun(timer)} expire` };
  };
  return {
    ...(isSingleSystem(definition) && { alone: true, time: () => "" }),
    timeout,
    timer: (timer) => (timer === startTimerName ? "start" : timerName ? noun(timer) : timer),
    ...(delivered && { delivered: (step) => say(() => describeDelivery(delivered, step), step.self, step.from) }),
    ...(sending && { sending: (message, from, to) => say(() => sending(message, from, to), from, ...to) }),
    ...(request && { request: (input, self) => sayAction(() => request(input, self), self) }),
    ...(requested && { requested: (input, step) => say(() => requested(input, step), step.self) }),
    ...(expired && {
      expired: (timer, step) =>
        isAwaitingStart(step.before) ? timeout(timer, step.self).event : say(() => expired(timer, step), step.self),
    }),
    ...(time && { time: (amount) => callWithFallback(calls, () => `${time(amount)}`, failedText) }),
  };
}

function describeDelivery(
  delivered: NonNullable<Contract.Narration<AnyTypes>["delivered"]>,
  { message, from, ...step }: DeliveryStep<object, AnyMessage>,
): Contract.Sentence {
  const describe = typeof delivered === "function" ? delivered : delivered[message.type];
  return describe?.(message, from, step) ?? `${step.self} receives ${message.type} from ${from}.`;
}

export const adaptSummary =
  (
    summary: NonNullable<Contract.Narration<AnyTypes>["summary"]>,
    names: readonly NodeId[],
    configOf: ConfigOf,
    calls: CallGuard,
  ): NonNullable<AnyLab["summarizeStep"]> =>
  (event, after, before, setup) =>
    callWithFallback(
      calls,
      () => {
        const { sentence, reason, section, usual } =
          summary(new PublicStep(event, after, before), configOf(setup)) ?? {};
        if (sentence === undefined) return undefined;
        return {
          phrase: toPhrase(sentence, names, event.node === undefined ? [] : [event.node]),
          ...(reason !== undefined && { reason: toPhrase(reason, names) }),
          ...(section !== undefined && { section: `${section}` }),
          ...(usual && { usual }),
        };
      },
      undefined,
    );
