// How each step, node and message is described.
import { type Definition, joinList, type MessageLook, type Narration, type NodeId, upperFirst } from "../lab-kit";
import { type BackupTypes, type Message, servers } from "./state";

const messageNames: Readonly<Record<Message["type"], string>> = {
  Add: "write",
  Saved: "reply",
  Read: "reload",
  Result: "answer",
  Copy: "copy",
  Ack: "confirmation",
  Lease: "lease",
  Promote: "go-ahead",
  Heartbeat: "heartbeat",
  TestAndSet: "test-and-set",
  Refuse: "refusal",
};
const nameOf = (node: NodeId): string => (node === "Arbiter" ? "the arbiter" : node);

/** A step's caption is its handler's explanation, so only the faults need a summary of their own. */
export const narration: Narration<BackupTypes> = {
  request: ({ type, at }) => ({
    command: type === "add" ? `Let Ann add an item at ${at}` : `Let Ann reload from ${at}`,
    event: `Ann contacts ${at}.`,
  }),
  timer: (timer) => (servers.includes(timer) ? `timeout for ${timer}` : `${timer} timer`),
  delivered: ({ type }, from, { self }) =>
    `${upperFirst(nameOf(from))}'s ${messageNames[type]} reaches ${nameOf(self)}.`,
  expired: (timer, { self }) =>
    `${upperFirst(nameOf(self))}'s ${servers.includes(timer) ? `timeout for ${timer}` : `${timer} timer`} expires.`,
  sending: () => "",
  summary: ({ kind, node, reasons, previous }) => {
    const losesCopy = node === "A" && previous.inFlight.some(({ message }) => message.type === "Copy");
    const faults: Readonly<Record<string, string>> = {
      crash: `${node} crashes${losesCopy ? " before B has the write" : ""}.`,
      pause: `${node} freezes in a long garbage-collection pause.`,
      resume: `${node} wakes up, unaware that anything has happened.`,
    };
    const sentence = reasons.at(-1)?.sentence ?? faults[kind];
    return sentence === undefined ? undefined : { sentence, usual: true };
  },
};

export const inspect: NonNullable<Definition<BackupTypes>["inspect"]> = ({ list, role, epoch, dead }, self) => [
  self === "Arbiter"
    ? { label: "declared dead", value: joinList(dead) || "nobody" }
    : { label: "list", value: list.join(", ") },
  ...(role ? [{ label: "role", value: `${role}, epoch ${epoch}` }] : []),
];

export function label(message: Message): MessageLook {
  switch (message.type) {
    case "Add":
      return { detail: message.item, says: `add ${message.item}`, tint: message.item };
    case "Saved":
      return { detail: message.item, says: "saved" };
    case "Result":
      return { detail: message.list.join(", "), says: message.list.join(", ") };
    case "Copy":
      return { detail: message.list.join(", "), says: message.list.at(-1), tint: message.list.at(-1) };
    case "Ack":
      return { detail: message.list.join(", "), says: "got it" };
    case "Promote":
      return { says: "go ahead" };
    case "Refuse":
      return { says: "no" };
    case "Read":
    case "Lease":
    case "Heartbeat":
    case "TestAndSet":
      return { says: messageNames[message.type] };
  }
}
