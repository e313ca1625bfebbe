// How processes and messages are shown, and one sentence for each request and delivery.
import {
  type ActionText,
  type Definition,
  listPhrase,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  phrase,
  type Phrase,
  type Sentence,
  type Table,
  upperFirst,
  valueRef,
  type World,
} from "../lab-kit";
import { recordedTotal } from "./properties";
import { reasonToClose } from "./reasons";
import {
  inRound,
  isConserved,
  isSnapshotComplete,
  latestSnapshot,
  type Message,
  type Request,
  type SnapshotTypes,
} from "./state";

/** Names a message's content within a sentence: "the token", but "M". */
const contentPhrase = (content: string): Phrase =>
  phrase`${isConserved(content) ? "the " : ""}${valueRef(content, content)}`;

/** Describes a process's state as a predicate: "is in state A", "holds no token". */
export function statePhrase(state: string): Phrase {
  if (state.length === 1) return phrase`is in state ${valueRef(state)}`;
  return state === "finished"
    ? phrase`has finished the task`
    : phrase`holds ${isConserved(state) ? "the " : ""}${state}`;
}

/** Mentions a change of state, unless it merely restates that the token or task has moved. */
const describeTransition = ({ before, after }: NodeStep<SnapshotTypes>): Phrase =>
  after.state !== before.state && after.state.length === 1 ? phrase` and moves to state ${valueRef(after.state)}` : [];

function describeDelivery(message: Message, from: NodeId, step: NodeStep<SnapshotTypes>): Phrase {
  const { self, before, after } = step;
  if (message.type === "Message") {
    const receipt = phrase`${self} receives ${contentPhrase(message.content)} from ${from}${describeTransition(step)}`;
    if (after.underWay.length > before.underWay.length) return phrase`${receipt}, recording the message as in flight.`;
    return after.state === before.state ? phrase`${receipt}, but its state does not change.` : phrase`${receipt}.`;
  }
  if (inRound(before, message.round ?? 0).recorded === null) {
    const isReplyOnly = step.sent.length === 1 && step.sent[0]?.to === from;
    const actions = [
      phrase`receives its first marker`,
      phrase`records that it ${statePhrase(after.state)}`,
      ...(isReplyOnly ? [phrase`sends a marker back to ${from}`] : []),
    ];
    return phrase`${self} ${listPhrase(actions)}.`;
  }
  if (!before.open.includes(from))
    return phrase`${self} receives ${from}'s marker, but is no longer recording that channel.`;
  const contents = after.underWay.filter((one) => one.from === from).map(({ content }) => contentPhrase(content));
  return phrase`${self} receives ${from}'s marker and stops recording that channel, ${contents.length === 0 ? "whose record stays empty" : phrase`which held ${listPhrase(contents)}`}.`;
}

function actionText(request: Request, self: NodeId): ActionText {
  switch (request.type) {
    case "record":
      return { event: phrase`${self} starts a snapshot.`, command: phrase`Start a snapshot at ${self}` };
    case "finish":
      return { event: phrase`${self} finishes the task.`, command: phrase`Finish the task at ${self}` };
    case "mark":
      return {
        event: phrase`${self} releases the marker that it was holding back.`,
        command: phrase`Send ${self}'s marker to ${request.to}`,
      };
    case "send":
      return {
        event: phrase`${self} sends ${contentPhrase(request.content)} to ${request.to}.`,
        command: phrase`Send ${contentPhrase(request.content)} from ${self} to ${request.to}`,
      };
  }
}

function describeRequest(request: Request, step: NodeStep<SnapshotTypes>): Sentence {
  const { self } = step;
  if (request.type === "record")
    return phrase`${self} starts a snapshot by recording that it ${statePhrase(step.after.state)}.`;
  return request.type === "send"
    ? phrase`${self} sends ${contentPhrase(request.content)} to ${request.to}${describeTransition(step)}.`
    : actionText(request, self).event;
}

/** A marker that closes the last channel, and finds it empty, matters only for the snapshot that it completes. */
const describeCompletion: Required<Narration<SnapshotTypes>>["summary"] = (step, run) => {
  const { settings } = run;
  const { node, envelope, previous, states, stateOf } = step;
  if (node === undefined || envelope?.message.type !== "Marker" || settings.system === "letters") return undefined;
  const { from } = envelope;
  const parts = Object.values(states);
  const closesEmptyChannel =
    previous.stateOf(node).open.includes(from) && stateOf(node).underWay.every((one) => one.from !== from);
  if (step.kind !== "deliver" || !closesEmptyChannel || !isSnapshotComplete(parts)) return undefined;
  const count = recordedTotal(parts);
  const tokens = ["no token", "one token"][count] ?? `${count} tokens`;
  const task = parts.some(({ recorded }) => recorded === "finished") ? "finished" : "unfinished";
  const contents = settings.system === "token" ? `which holds ${tokens}` : `in which the task is ${task}`;
  return {
    sentence: phrase`${node} receives ${from}'s marker. That completes the snapshot, ${contents}.`,
    reason: reasonToClose(from, run),
    section: "§3.2",
  };
};

const narration: Narration<SnapshotTypes> = {
  summary: describeCompletion,
  delivered: describeDelivery,
  request: actionText,
  requested: describeRequest,
  sending: (message, from, to) => (message.type === "Marker" ? phrase`${from} sends a marker to ${nodeList(to)}.` : []),
};

// Process summaries, message labels, and the table that compares the snapshot with the current state.

const nonBreaking = (text: string): string => text.replaceAll(" ", "\u00a0");

/** Tabulates the current and recorded state of each process and channel (Figure 8). */
export function snapshotTable(world: World<SnapshotTypes>): Table {
  const all = Object.entries(latestSnapshot(world));
  const channels = all.flatMap(([from]) =>
    all.flatMap(([to, state]) => {
      if (from === to) return [];
      const now = world.inFlight.flatMap((packet) =>
        packet.from === from && packet.to === to && packet.message.type === "Message" ? [packet.message.content] : [],
      );
      const recorded = state.underWay.filter((one) => one.from === from).map(({ content }) => content);
      const isDone = state.recorded !== null && !state.open.includes(from);
      return [[`${from} to ${to}`, now.join(", ") || "–", recorded.join(", ") || (isDone ? "–" : "")]];
    }),
  );
  return {
    title: "Snapshot",
    says: "The current and recorded state of every process and channel.",
    columns: ["", "Now", "Snapshot"],
    rows: [...all.map(([id, state]) => [id, state.state, state.recorded ?? ""]), ...channels],
  };
}

export const presenter: Pick<Definition<SnapshotTypes>, "status" | "inspect" | "tints" | "label" | "narration"> = {
  status: ({ state, recorded }) => ({
    text: recorded === null ? state : `now: ${state}, ${nonBreaking(`snapshot: ${recorded}`)}`,
    tint: isConserved(state) ? state : undefined,
  }),
  inspect: ({ state, recorded, underWay, open }) => [
    { label: "state", value: state },
    { label: "recorded", value: recorded ?? "nothing yet" },
    ...underWay.map(({ from, content }) => ({ label: `in flight from ${from}`, value: content })),
    ...(open.length > 0 ? [{ label: "awaiting marker from", value: open.join(", ") }] : []),
  ],
  tints: ["marker"],
  label: (message) =>
    message.type === "Marker"
      ? { says: "marker", tint: "marker" }
      : {
          name: upperFirst(message.content),
          says: message.content,
          tint: message.content,
        },
  narration,
};
