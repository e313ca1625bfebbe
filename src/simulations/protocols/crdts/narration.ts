// How each step, node and message is described.
import {
  type ActionText,
  type Definition,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  type Table,
  valueRef,
  type World,
} from "../lab-kit";
import { divergentPair } from "./properties";
import { comparedTypes, dataTypeNamed, isSetType, valueText } from "./protocol";
import {
  authorTint,
  type CrdtTypes,
  exampleElement,
  formatSet,
  includesUpdate,
  type Message,
  nameOf,
  type Request,
  type UpdateId,
} from "./state";

const nouns: Readonly<Record<Request["type"], string>> = {
  add: "addition",
  remove: "removal",
  raise: "increment",
  lower: "decrement",
  write: "write",
};

const changePhrase = ({ by, does }: UpdateId): Phrase => phrase`${by}'s ${nouns[does]}`;

/** Describes the replica's value after a step, as a clause. */
function resultOf({ before, after }: NodeStep<CrdtTypes>): Phrase {
  const current = valueText(after);
  const adverb = valueText(before) === current ? "still" : "now";
  if (after.of === "counter") return phrase`the value is ${adverb} ${valueRef(current)}`;
  if (!isSetType(after.of)) return phrase`the register ${adverb} holds ${valueRef(current)}`;
  return current === formatSet(true)
    ? phrase`the list contains ${exampleElement}`
    : phrase`the list is ${adverb} empty`;
}

function describeDelivery(message: Message, from: NodeId, step: NodeStep<CrdtTypes>): Phrase {
  const { self, before, after } = step;
  const change = changePhrase(message.change);
  switch (message.type) {
    case "Ack":
      return phrase`${self} learns that ${from} has received the ${nouns[message.change.does]}.`;
    case "State":
      return phrase`${self} merges ${from}'s state, and ${resultOf(step)}.`;
    case "Change": {
      if (after.waiting.length > before.waiting.length) return phrase`${self} buffers ${change} without applying it.`;
      if (includesUpdate(before.known, message.change) || !includesUpdate(after.known, message.change))
        return phrase`${self} discards a duplicate of ${change}.`;
      const released = before.waiting.length - after.waiting.length;
      const buffered = released > 0 ? `, followed by the ${released > 1 ? "updates" : "update"} in the buffer` : "";
      return phrase`${self} applies ${change}${buffered}, and ${resultOf(step)}.`;
    }
  }
}

/** Returns a request as an imperative and in the third person, without the replica. */
function verbsOf(request: Request): readonly [command: Phrase, event: Phrase] {
  switch (request.type) {
    case "add":
      return [phrase`Add ${exampleElement}`, phrase`adds ${exampleElement}`];
    case "remove":
      return [phrase`Remove ${exampleElement}`, phrase`removes ${exampleElement}`];
    case "raise":
      return [phrase`Increment the counter`, phrase`increments the counter`];
    case "lower":
      return [phrase`Decrement the counter`, phrase`decrements the counter`];
    case "write":
      return [phrase`Write ${valueRef(request.value)}`, phrase`writes ${valueRef(request.value)}`];
  }
}

function describeRequest(request: Request, step: NodeStep<CrdtTypes>): Phrase {
  const action = phrase`${step.self} ${verbsOf(request)[1]}`;
  if (!isSetType(step.after.of))
    return request.type === "write" ? phrase`${action}.` : phrase`${action}, and ${resultOf(step)}.`;
  const tookEffect = valueText(step.after) === formatSet(request.type === "add");
  return tookEffect
    ? phrase`${action} ${request.type === "add" ? "to" : "from"} the list.`
    : phrase`${action}, but ${resultOf(step)}.`;
}

const narration: Narration<CrdtTypes> = {
  delivered: describeDelivery,
  request: (request, self): ActionText => {
    const [command, event] = verbsOf(request);
    return { event: phrase`A client ${event} at ${self}.`, command: phrase`${command} at ${self}` };
  },
  requested: describeRequest,
  sending: (message, from, to) =>
    phrase`${from} sends ${message.type === "State" ? "the whole state" : `the ${nouns[message.change.does]}`} to ${nodeList(to)}.`,
  timer: () => "retransmission timeout",
  timeout: (_, self) => ({
    event: phrase`${self} times out waiting for an acknowledgement.`,
    command: phrase`Let ${self} retransmit`,
  }),
};

const operationLabels: Readonly<Record<Request["type"], string>> = {
  add: `add ${exampleElement}`,
  remove: `remove ${exampleElement}`,
  raise: "increment",
  lower: "decrement",
  write: "write",
};
const changesText = (known: readonly UpdateId[]): string =>
  known.map(({ by, does }) => `${operationLabels[does]} (${nameOf(by)})`).join(", ") || "none";

/** Tabulates the result of the same updates in each set type. */
function setComparisonTable({ states }: World<CrdtTypes>): readonly Table[] {
  const all = Object.entries(states);
  const of = all[0]?.[1].of ?? "";
  if (!isSetType(of)) return [];
  return [
    {
      title: "Five sets",
      says: "A cross marks replicas that have diverged despite receiving the same updates.",
      columns: ["", ...all.map(([id]) => nameOf(id))],
      rows: comparedTypes(of).map((name) => {
        const differ = divergentPair(states, name);
        return [
          dataTypeNamed(name).title,
          ...all.map(([id, state]) => ({
            text: valueText(state, name),
            ...(differ?.includes(id) && { mark: "bad" as const, says: "differs" }),
          })),
        ];
      }),
    },
  ];
}

export const presenter: Pick<Definition<CrdtTypes>, "status" | "inspect" | "label" | "exhibits" | "narration"> = {
  status: (replica) => valueText(replica),
  inspect: ({ of, payloads, known, waiting }) => [
    { label: dataTypeNamed(of).title, value: dataTypeNamed(of).formatPayload(payloads[of]) },
    { label: "applied", value: changesText(known) },
    ...(waiting.length > 0 ? [{ label: "buffered", value: changesText(waiting.map(({ change }) => change)) }] : []),
  ],
  label: (message) => {
    if (message.type === "Ack") return { says: "got it" };
    const { of, change, sent } = message;
    const { sendsState, tagged, formatPayload, formatValue } = dataTypeNamed(of);
    const tint = authorTint(change);
    if (sendsState)
      return { name: "State", detail: formatPayload(sent[of]), says: `I have ${formatValue(sent[of])}`, tint };
    const detail = tagged?.(sent[of]) ?? exampleElement;
    return { name: change.does === "add" ? "Add" : "Remove", detail, says: operationLabels[change.does], tint };
  },
  exhibits: setComparisonTable,
  narration,
};
