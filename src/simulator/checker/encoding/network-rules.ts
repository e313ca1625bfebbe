// The transition rules of a network, each reading as few fields as possible: a node's own actions, deliveries on one
// channel, and the faults that the budget allows.
import { mustExpire } from "#simulator/kernel/timer-window";
import { blockedDirection, type Cut, mayCrash } from "#simulator/kernel/world";
import { discardAllItem, encodeSend } from "./channel";
import type { LocalTransition } from "./node-states";
import type { NetworkEncoding } from "./network-encoding";
import type { RuleOutcome } from "../search/outcome-pool";
import type { TransitionRule } from "./transition-rule";
import { noTransition } from "./network-faults";

type Changes = RuleOutcome["changes"];

export function networkRules<S, M, I>(encoding: NetworkEncoding<S, M, I>): readonly TransitionRule[] {
  const {
    nodes,
    init: { budget, cuts },
  } = encoding.model;
  const mayBeCut = budget.cut + budget.oneWayCut + cuts.length > 0;
  return [
    ...nodes.flatMap((name, node) => [
      spontaneousRule(encoding, node),
      ...nodes.map((__, from) => deliveryRule(encoding, from, node, mayBeCut)),
      ...(budget.crash > 0 && mayCrash(encoding.model, name) ? [crashRule(encoding, node)] : []),
    ]),
    ...(budget.drop + budget.duplicate > 0
      ? nodes.flatMap((_, to) => nodes.map((__, from) => messageFaultRule(encoding, from, to)))
      : []),
    ...(mayBeCut ? [linkRule(encoding)] : []),
    ...(encoding.timeField === undefined ? [] : [waitRule(encoding, encoding.timeField)]),
  ];
}

const spontaneousRule = <S, M, I>(encoding: NetworkEncoding<S, M, I>, node: number): TransitionRule => ({
  fields: [node, ...clockFields(encoding)],
  changes: [node],
  orderedAppends: [...orderedFields(encoding, node), ...lostOnRestart(encoding, node)],
  outcomes: (ids) => {
    const discarded = encoding.locals.state(node, ids[node] as number).up ? [] : lostOnRestart(encoding, node);
    return encoding.locals
      .spontaneous(node, ids[node] as number, timeIndex(encoding, ids))
      .map((transition) => toOutcome(encoding, node, transition, [], discarded));
  },
});

function deliveryRule<S, M, I>(
  encoding: NetworkEncoding<S, M, I>,
  from: number,
  to: number,
  mayBeCut: boolean,
): TransitionRule {
  const { locals, faults, faultField } = encoding;
  const field = encoding.channelField(from, to);
  const channel = encoding.channel(field);
  return {
    fields: [to, field, ...(mayBeCut ? [faultField] : []), ...clockFields(encoding)],
    changes: [to, field],
    orderedAppends: orderedFields(encoding, to),
    outcomes: (ids) =>
      faults.optionsIn(ids[faultField] as number).cut[to]?.[from]
        ? []
        : channel
            .deliverable(ids[field] as number)
            .flatMap(({ message, rest }) =>
              locals
                .deliveries(to, ids[to] as number, message, timeIndex(encoding, ids))
                .map((transition) => toOutcome(encoding, to, transition, [[field, rest]])),
            ),
  };
}

const crashRule = <S, M, I>(encoding: NetworkEncoding<S, M, I>, node: number): TransitionRule => ({
  fields: [node, encoding.faultField],
  conflictsWithAll: encoding.model.channels === "connections",
  outcomes: (ids) => {
    const { crash: after } = encoding.faults.optionsIn(ids[encoding.faultField] as number).after;
    const crash = after === noTransition ? undefined : encoding.locals.crash(node, ids[node] as number);
    return crash ? [toOutcome(encoding, node, crash, [[encoding.faultField, after]], lostOnCrash(encoding, node))] : [];
  },
});

/** Returns the rule that drops or duplicates any one message in a channel. */
function messageFaultRule<S, M, I>(encoding: NetworkEncoding<S, M, I>, from: number, to: number): TransitionRule {
  const { locals, faults, faultField } = encoding;
  const field = encoding.channelField(from, to);
  const channel = encoding.channel(field);
  return {
    fields: [field, faultField],
    // In an ordered channel, a duplicate's position depends on the sends around it.
    conflictsWithAll: channel.order !== "any",
    outcomes: (ids) => {
      const { after } = faults.optionsIn(ids[faultField] as number);
      const id = ids[field] as number;
      return channel.contents(id).flatMap((message, index, all) => {
        const nth = all.slice(0, index).filter((other) => other === message).length;
        // In an unordered channel, equal messages are interchangeable.
        if (nth > 0 && channel.order === "any") return [];
        const envelope = locals.envelopes.value(message);
        const faultOutcome = (type: "drop" | "duplicate", nextChannelId: () => number): readonly RuleOutcome[] =>
          after[type] === noTransition
            ? []
            : [
                {
                  action: locals.code({ type, envelope, nth }),
                  changes: [
                    [field, nextChannelId()],
                    [faultField, after[type]],
                  ],
                  sends: [],
                },
              ];
        return [
          ...faultOutcome("drop", () => channel.without(id, index)),
          ...faultOutcome("duplicate", () => channel.add(id, encodeSend(message))),
        ];
      });
    },
  };
}

/** Returns the rule that cuts or heals any one link. */
const linkRule = <S, M, I>(encoding: NetworkEncoding<S, M, I>): TransitionRule => ({
  fields: [encoding.faultField],
  conflictsWithAll: encoding.model.lastingCuts === true,
  outcomes: (ids) =>
    encoding.faults.optionsIn(ids[encoding.faultField] as number).linkChanges.map(({ code, faults, healed }) => ({
      action: code,
      changes: [[encoding.faultField, faults]],
      sends: discardAll(healed ? lostOnHeal(encoding, healed) : []),
    })),
});

/** Returns the rule that advances to the model's next time. It is disabled while a timer must expire first. */
function waitRule<S, M, I>({ locals, model }: NetworkEncoding<S, M, I>, time: number): TransitionRule {
  const timedNodes = model.timerDrift === undefined ? [] : [...model.nodes.keys()];
  return {
    fields: [time, ...timedNodes],
    changes: [time],
    outcomes: (ids) => {
      const now = ids[time] as number;
      const until = model.times?.[now + 1];
      const timers = timedNodes.flatMap((node) => locals.state(node, ids[node] as number).timers);
      return until === undefined || timers.some(({ window }) => mustExpire(window, now))
        ? []
        : [{ action: locals.code({ type: "wait", until }), changes: [[time, now + 1]], sends: [] }];
    },
  };
}

/** Returns the time field, if there is one, because handlers may read the clock. */
const clockFields = <S, M, I>({ timeField }: NetworkEncoding<S, M, I>): readonly number[] =>
  timeField === undefined ? [] : [timeField];
const timeIndex = <S, M, I>({ timeField }: NetworkEncoding<S, M, I>, ids: Int32Array): number =>
  timeField === undefined ? 0 : (ids[timeField] as number);

const incomingFields = <S, M, I>(encoding: NetworkEncoding<S, M, I>, node: number): readonly number[] =>
  encoding.model.nodes.map((_, from) => encoding.channelField(from, node));
const outgoingFields = <S, M, I>(encoding: NetworkEncoding<S, M, I>, node: number): readonly number[] =>
  encoding.model.nodes.map((_, to) => encoding.channelField(node, to));

/**
 * Returns the fields for which the order of a node's appends matters: the client history, and its outgoing channels if
 * a send can be skipped as a retransmission or discarded by a restart.
 */
function orderedFields<S, M, I>(encoding: NetworkEncoding<S, M, I>, node: number): readonly number[] {
  const { history, model } = encoding;
  const sendsCanBeDiscarded = model.copies !== undefined || model.channels === "connections";
  return [...(history ? [history.field] : []), ...(sendsCanBeDiscarded ? outgoingFields(encoding, node) : [])];
}

const lostOnRestart = <S, M, I>(encoding: NetworkEncoding<S, M, I>, node: number): readonly number[] =>
  encoding.model.channels === "connections" ? incomingFields(encoding, node) : [];
const lostOnCrash = <S, M, I>(encoding: NetworkEncoding<S, M, I>, node: number): readonly number[] =>
  encoding.model.channels === "connections"
    ? [...incomingFields(encoding, node), ...outgoingFields(encoding, node)]
    : [];

function lostOnHeal<S, M, I>(encoding: NetworkEncoding<S, M, I>, cut: Cut): readonly number[] {
  const { nodeIndex, lastingCuts } = encoding.model;
  if (!lastingCuts) return [];
  const oneWay = blockedDirection(cut);
  const [from, to] = oneWay ?? cut.link;
  const a = nodeIndex.of(from);
  const b = nodeIndex.of(to);
  return [encoding.channelField(a, b), ...(oneWay ? [] : [encoding.channelField(b, a)])];
}

const discardAll = (channels: readonly number[]): RuleOutcome["sends"] =>
  channels.map((field) => [field, discardAllItem]);

const toOutcome = <S, M, I>(
  encoding: NetworkEncoding<S, M, I>,
  node: number,
  { code, local, sends, events }: LocalTransition,
  changes: Changes = [],
  discarded: readonly number[] = [],
): RuleOutcome => ({
  action: code,
  changes: [[node, local], ...changes],
  sends: [
    ...discardAll(discarded),
    ...sends.map(([to, item]) => [encoding.channelField(node, to), item] as const),
    ...events.map((event) => [encoding.history?.field ?? 0, event] as const),
  ],
});
