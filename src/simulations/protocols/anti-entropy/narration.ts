// How each step, node and message is described, and the tables of values and rewards.
import {
  type ActionText,
  type Definition,
  formatCount,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  type Sentence,
  type Table,
  valueRef,
  type World,
} from "../lab-kit";
import {
  type AntiEntropyTypes,
  type Config,
  type Entries,
  formatEntries,
  hostRegions,
  keyName,
  type Message,
  regionOf,
  replicaNames,
  type Request,
  tieIn,
  valueName,
} from "./state";

type Step = NodeStep<AntiEntropyTypes>;
type Arrival = Step & { readonly message: Message; readonly from: NodeId };

/** Names a single value, and counts several. */
function valuesPhrase(entries: Entries): Phrase {
  const [first, ...rest] = Object.values(entries);
  return first && rest.length === 0
    ? phrase`“${valueRef(valueName(first.value), first.value)}”`
    : phrase`${formatCount(rest.length + 1, "value")}`;
}

const keysPhrase = (keys: readonly string[]): string =>
  keys.length === 1 ? keyName(keys[0] ?? "") : formatCount(keys.length, "key");

/** Returns the entries that a step changed, or undefined if it changed none. */
function changedEntries({ before, after }: Step): Entries | undefined {
  const changed = Object.entries(after.entries).filter(([key, entry]) => before.entries[key]?.value !== entry.value);
  return changed.length > 0 ? Object.fromEntries(changed) : undefined;
}

function describeComparison({ self, from, sent, before, message }: Arrival): Phrase {
  const listed = message.type === "Pull" ? message.entries : {};
  const areTied = (keys: readonly string[]): boolean =>
    keys.every((key) => listed[key] && listed[key].count === before.entries[key]?.count);
  const reply = sent[0]?.message;
  const { entries = {}, wanted = [] } = reply?.type === "Answer" ? reply : {};
  if (Object.keys(entries).length > 0)
    return phrase`${self} ${areTied(Object.keys(entries)) ? "wins the tie with" : "is ahead of"} ${from} and returns ${valuesPhrase(entries)}${wanted.length > 0 ? `, but requests ${keysPhrase(wanted)}` : ""}.`;
  return wanted.length > 0
    ? phrase`${self} finds that ${from} ${areTied(wanted) ? "wins the tie" : "is ahead"}, and requests ${keysPhrase(wanted)}.`
    : phrase`${self} finds nothing to exchange among the keys that ${from} listed.`;
}

function pullResult(step: Arrival): Phrase {
  const { self, from } = step;
  const stored = changedEntries(step);
  const push = step.sent[0]?.message;
  const pushed = push?.type === "Push" ? valuesPhrase(push.entries) : undefined;
  if (stored)
    return phrase`${self} stores ${valuesPhrase(stored)} from ${from} and ${pushed ? phrase`pushes ${pushed} in return` : "ends the session"}.`;
  return pushed
    ? phrase`${self} pushes ${pushed} to ${from}, as requested.`
    : phrase`${self} learns nothing new from ${from}, and ends the session.`;
}

function describeDelivery(step: Arrival): Phrase {
  const { self, from, message, before, after, sent } = step;
  const stale = phrase`${self} ignores ${from}'s reply to a session that has already ended.`;
  const hasAdvanced = before.session?.stage !== after.session?.stage;
  switch (message.type) {
    case "Connect":
      return phrase`${self} accepts a connection from ${from}.`;
    case "Connected": {
      const pull = sent[0]?.message;
      if (pull?.type !== "Pull") return stale;
      const [only, ...others] = Object.entries(pull.entries);
      const list = only && others.length === 0 ? `: version ${only[1].count} of ${keyName(only[0])}` : "";
      return phrase`${self} is connected, and sends ${from} a list of its versions${list}.`;
    }
    case "Pull":
      return describeComparison(step);
    case "Answer": {
      if (hasAdvanced) return pullResult(step);
      const stored = changedEntries(step);
      return stored ? phrase`${self} stores ${valuesPhrase(stored)} from ${from}'s late reply.` : stale;
    }
    case "Push": {
      const stored = changedEntries(step);
      return stored
        ? phrase`${self} stores ${valuesPhrase(stored)} from ${from}'s push.`
        : phrase`${from}'s push brings nothing newer, so ${self} keeps what it has.`;
    }
    case "Taken":
      return hasAdvanced ? phrase`${from} has acknowledged the push, so ${self} ends the session.` : stale;
  }
}

const requestText = (input: Request, self: NodeId): ActionText =>
  input.type === "write"
    ? { event: phrase`A client writes to ${self}.`, command: phrase`Write to ${self}` }
    : {
        event: phrase`${self} starts a session with ${input.peer}.`,
        command: phrase`Start a session between ${self} and ${input.peer}`,
      };

const timeoutText = (timer: string, self: NodeId): ActionText =>
  timer === "give up"
    ? {
        event: phrase`${self}'s connection times out.`,
        command: phrase`Let ${self}'s timeout expire`,
      }
    : {
        event: phrase`${self}'s pause between sessions ends.`,
        command: phrase`Let ${self} start its next session`,
      };

function describeTimeout(timer: string, { self, before, after }: Step): Sentence {
  if (before.session && !after.session)
    return phrase`${self} times out and abandons its session with ${before.session.peer}.`;
  return after.session && !before.session
    ? phrase`${self} chooses ${after.session.peer} for its next session.`
    : timeoutText(timer, self).event;
}

export const narration: Narration<AntiEntropyTypes> = {
  delivered: (message, from, step) => describeDelivery({ ...step, message, from }),
  summary: (step) => {
    const tie = tieIn(step);
    if (!tie) return undefined;
    const lost = valuesPhrase({ x: tie.lost });
    const winner = valuesPhrase({ x: tie.winner });
    return {
      sentence: phrase`${winner} stomps ${lost} at ${tie.node}.`,
      reason: `Both are version ${tie.lost.count}, so the higher Precedence ID wins. The client that lost is not told.`,
    };
  },
  expired: describeTimeout,
  request: requestText,
  timeout: timeoutText,
  requested: (input, step) => {
    const changed = changedEntries(step);
    return changed
      ? phrase`A client writes ${valuesPhrase(changed)} to ${step.self}.`
      : requestText(input, step.self).event;
  },
  // Every other message is a reply, which the sentence for the delivery covers.
  sending: ({ type }, from, to) =>
    type === "Connect"
      ? phrase`${from} opens a connection to ${nodeList(to)}.`
      : phrase`${from} sends ${nodeList(to)} a list of its versions.`,
  timer: (timer) => (timer === "give up" ? "connection timeout" : timer),
};

/** The label of a message in the picture. */
function labelOf(message: Message): string {
  const entries = "entries" in message ? Object.values(message.entries) : [];
  const only = entries.length === 1 ? entries[0] : undefined;
  switch (message.type) {
    case "Connect":
      return "connect?";
    case "Connected":
      return "connected";
    case "Pull":
      return only ? `I have version ${only.count}` : "my versions";
    case "Answer":
    case "Push":
      if (entries.length > 0) return only ? valueName(only.value) : formatCount(entries.length, "value");
      return message.type === "Answer" && message.wanted.length > 0 ? "send me yours" : "nothing newer";
    case "Taken":
      return "received";
  }
}

export const label: NonNullable<Definition<AntiEntropyTypes>["label"]> = (message) => {
  const held = "entries" in message ? formatEntries(message.entries) : "";
  const requestText =
    "wanted" in message && message.wanted.length > 0 ? `requests ${message.wanted.map(keyName).join(", ")}` : "";
  const detail = [held, requestText].filter((part) => part !== "").join("; ");
  return { detail, says: labelOf(message) };
};

export const status: NonNullable<Definition<AntiEntropyTypes>["status"]> = ({ entries, session }) =>
  session
    ? `${session.stage === "connects" ? "connecting to" : session.stage === "pulls" ? "pulling from" : "pushing to"} ${session.peer}`
    : Object.keys(entries).length > 1
      ? `has ${formatCount(Object.keys(entries).length, "value")}`
      : formatEntries(entries);

export const inspect: NonNullable<Definition<AntiEntropyTypes>["inspect"]> = ({ entries }) =>
  Object.entries(entries).map(([key, entry]) => ({
    label: keyName(key),
    value: `${valueName(entry.value)} (version ${entry.count})`,
    tint: entry.value,
  }));

type Nodes = World<AntiEntropyTypes>["states"];

export function antiEntropyExhibits({ states, settings }: Config & World<AntiEntropyTypes>): readonly Table[] {
  const names = hostRegions.flatMap((host) => replicaNames.filter((name) => states[name] && regionOf(name) === host));
  const keys = [...new Set(Object.values(states).flatMap((state) => Object.keys(state.entries)))].sort();
  return [
    valuesTable(states, names, keys),
    // Uniform selection ignores the rewards, so their table would be misleading.
    ...(settings.strategy !== "uniform" &&
    Object.values(states).some((state) => state.called.some((times) => times > 0))
      ? [rewardTable(states, names)]
      : []),
  ];
}

const valuesTable = (states: Nodes, names: readonly string[], keys: readonly string[]): Table => ({
  title: "Values at each replica",
  columns: ["Replica", ...keys],
  none: "Nothing has been written yet.",
  rows:
    keys.length === 0
      ? []
      : names.map((name) => [
          name,
          ...keys.map((key) => {
            const held = states[name]?.entries[key];
            return held ? { text: valueName(held.value), tint: held.value } : "–";
          }),
        ]),
});

function rewardTable(states: Nodes, names: readonly string[]): Table {
  const listed = Object.keys(states);
  return {
    title: "Average reward per peer",
    columns: ["Replica", ...names],
    says: "Each row shows one replica's average reward from its peers, from 0 (nothing exchanged) to 1 (fast, with updates in both directions).",
    rows: names.map((name) => {
      const { worth = [], called = [] } = states[name] ?? {};
      const self = listed.indexOf(name);
      const rewards = names.map((peer) => {
        const index = listed.indexOf(peer);
        const arm = index - (index > self ? 1 : 0);
        return peer === name || worth.length < names.length - 1 || !called[arm] ? "–" : (worth[arm] ?? 0).toFixed(2);
      });
      return [name, ...rewards];
    }),
  };
}
