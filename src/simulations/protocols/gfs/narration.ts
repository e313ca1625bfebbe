// Describes each step of GFS in the paper's terms.
import { type Definition, joinList, type MessageLook, type Narration, type NodeStep } from "../lab-kit";
import {
  chunkIndexOf,
  formatRecords,
  rangeSize,
  type GfsTypes,
  isChunkserver,
  recordName,
  recordOf,
  recordsOf,
  type State,
  triesOf,
} from "./state";

type Step = NodeStep<GfsTypes>;

const receivers = (type: GfsTypes["message"]["type"], { sent }: Step) =>
  joinList(sent.filter(({ message }) => message.type === type).map(({ to }) => to));

/** Lists the records of the held writes that a secondary applies in this step. */
const releasedIn = ({ before, after }: Step): string =>
  joinList(
    (before.held ?? []).flatMap(({ serial, record }) => (serial <= after.serial ? `“${recordName(record)}”` : [])),
  );

const describeRequest = (type: GfsTypes["request"]["type"], client: string) =>
  type === "read" || type === "scan"
    ? `${client} starts a read.`
    : `${client} wants to ${type === "append" ? "append a record" : "write at offset 0"}, and asks the master which replica is the primary.`;

/** A sentence about a scan's next request, preceded by a space. */
function describeScan({ self, sent: [next] }: Step): string {
  if (!next) return " The read is complete.";
  const { to, message } = next;
  return message.type === "FindChunk"
    ? ` ${self} asks the master where chunk ${message.index + 1} is.`
    : ` ${self} asks ${to} for ${rangeSize} MB.`;
}

export const narration: Narration<GfsTypes> = {
  request: ({ type, from }, self) => ({
    command: `Let ${self} ${{ append: "append a record", write: "write at offset 0", scan: "read the file", read: from ? `read from ${from}` : "read the chunk" }[type]}`,
    event: describeRequest(type, self),
  }),
  requested: ({ type }, step) => {
    if (type === "scan") return `The read starts at the beginning of the file.${describeScan(step)}`;
    if (type !== "read") return describeRequest(type, step.self);
    return receivers("Read", step)
      ? `${step.self} finds ${receivers("Read", step)} among the cached locations and reads from it directly.`
      : `${step.self} wants to read, and asks the master where the replicas are.`;
  },
  delivered: {
    FindChunk: ({ index }, client, { after }) =>
      `The master tells ${client} that chunk ${index + 1} is on ${joinList(after.table?.[index] ?? [])}.`,
    ChunkAt: (_, __, step) =>
      step.sent.length > 0
        ? `${step.self} caches the locations, and goes straight to ${receivers("ReadRange", step)}.`
        : `${step.self} ignores the master's late reply.`,
    ReadRange: ({ offset }, client, { self }) => `${self} sends ${client} part of chunk ${chunkIndexOf(offset) + 1}.`,
    Range: ({ offset }, from, step) =>
      step.before.scan?.offset === offset
        ? `${from} has brought the total to ${offset + rangeSize} MB.${describeScan(step)}`
        : `${step.self} ignores ${from}'s late reply.`,
    Locate: (_, client, { after, sent }) =>
      sent.length > 0
        ? `The master tells ${client} that version ${after.version} is on ${joinList(after.replicas)}.`
        : `The master knows of no replica yet, so ${client} will have to retry.`,
    Locations: (_, __, step) =>
      step.sent.length > 0
        ? `${step.self} caches the locations and reads from ${receivers("Read", step)}.`
        : `${step.self} ignores the master's late reply.`,
    Read: ({ version }, client, { self, before, sent }) =>
      sent.length > 0
        ? `${self} serves ${client}'s read${before.version < version ? " from its stale replica" : ""}.`
        : `${self} refuses ${client}'s read, because it has only version ${before.version}.`,
    Data: ({ chunk }, from, { self, before, after }) =>
      before.reader?.waiting && !after.reader?.waiting
        ? `${self} reads ${chunk.length > 0 ? `[${formatRecords(chunk)}]` : "an empty chunk"} from ${from}.`
        : `${self} ignores ${from}'s late reply.`,
    FindLease: (_, client, step) => {
      if (receivers("Lease", step))
        return `The master tells ${client} that ${step.after.primary} is the primary, and where the other replicas are.`;
      if (receivers("NewVersion", step))
        return `The master prepares a new lease by sending version ${step.after.proposed} to ${receivers("NewVersion", step)}.`;
      if (step.after.version > step.before.version)
        return `The master prepares a new lease by writing version ${step.after.version} to its log.`;
      return step.after.granting
        ? `The master holds ${client}'s request until the new lease is granted.`
        : `The master cannot name a primary yet, so ${client} will have to retry.`;
    },
    Lease: (_, __, { self, sent: [push] }) =>
      push?.message.type === "Push"
        ? `${self} pushes the data once, along the chain ${[push.to, ...push.message.rest].join(", ")}.`
        : `${self} ignores the master's late reply.`,
    Push: ({ client, attempt, rest: [next] }, _, { self }) =>
      `${self} buffers ${client}'s “${recordName(recordOf(client, attempt))}” and ${next ? `forwards it to ${next}` : "acknowledges it"}.`,
    Pushed: (_, __, step) =>
      step.sent.length > 0
        ? `Every replica has the data, so ${step.self} sends the request to the primary, ${receivers("Write", step)}.`
        : `${step.self} ignores a late acknowledgement.`,
    Write: ({ attempt }, client, step) => {
      const { self, before, after, sent } = step;
      if (sent.length === 0)
        return `${self} rejects ${client}'s request, because it ${before.buffer.includes(recordOf(client, attempt)) ? "holds no valid lease for that version" : "has lost the data"}.`;
      const forwarded = receivers("Apply", step) && `, and tells ${receivers("Apply", step)} to do the same`;
      const replied = receivers("Success", step) && " It reports success at once.";
      return `${self} writes “${recordName(recordOf(client, attempt))}” to disk as write ${after.serial}${forwarded}.${replied}`;
    },
    Apply: ({ serial, offset, client, record = client }, _, step) => {
      const { self, before, after, sent } = step;
      if (after.held?.some((one) => one.serial === serial))
        return `${self} holds write ${serial}, because write ${before.serial + 1} has not arrived.`;
      if (sent.length === 0)
        return `${self} ${serial < before.serial ? `refuses write ${serial}, having already applied write ${before.serial}` : `cannot apply write ${serial}`}.`;
      if (sent.length > 1) return `${self} writes “${recordName(record)}”, and then the held ${releasedIn(step)}.`;
      return `${self} ${offset > before.chunk.length ? "leaves a gap, " : ""}writes “${recordName(record)}” at offset ${offset} and acknowledges it.`;
    },
    Applied: ({ serial }, from, step) =>
      step.sent.length > 0
        ? `${step.before.open.some((one) => one.serial === serial && one.missing.length > 1) ? "A majority" : "Every replica"} has applied write ${serial}, so ${step.self} reports success to ${receivers("Success", step)}.`
        : `${step.self} learns that ${from} has applied write ${serial}.`,
    Success: ({ attempt, offset }, _, { self, before }) =>
      attempt === before.attempt
        ? `${self}'s write has succeeded at offset ${offset}.`
        : `${self} ignores the reply to an attempt that has timed out.`,
    NewVersion: ({ version, cloneTo }, _, { self, sent }) =>
      sent.length === 0
        ? `${self} ignores version ${version}, which is out of date.`
        : `${self} persists version ${version} and confirms it to the master.${cloneTo ? ` It copies the chunk to ${cloneTo}.` : ""}`,
    Clone: ({ version }, from, { self, sent }) =>
      sent.length === 0
        ? `${self} ignores an outdated clone.`
        : `${self} stores a clone of ${from}'s replica and confirms version ${version} to the master.`,
    Recorded: ({ version }, from, step) =>
      step.sent.length > 0
        ? `The master grants the lease for version ${version} to ${step.after.primary} and replies to ${receivers("Lease", step)}.`
        : `The master learns that ${from} has recorded version ${version}.`,
    Grant: ({ version }, _, { self, before, after }) =>
      before.lease?.until === after.lease?.until
        ? `${self} ignores an outdated lease.`
        : `${self} becomes the primary for version ${version}.`,
    Poll: (_, __, { self, after }) =>
      `${self} tells the master that it has ${after.version > 0 ? `version ${after.version}` : "no replica"}.`,
    Report: ({ version }, from, { after }) => {
      if (after.replicas.includes(from)) return `The master lists ${from} as a replica.`;
      return version > 0
        ? `The master finds that ${from}'s replica is stale.`
        : `The master notes that ${from} has room for a replica.`;
    },
  },
  sending: ({ type }, from, to) => {
    if (type === "Poll") return `The master polls ${joinList(to)}.`;
    return type === "Report" ? `${from} reports its chunk version to the master.` : "";
  },
  timer: (timer) =>
    ({
      retry: "request timeout",
      read: "read timeout",
      scan: "read timeout",
      cache: "cache entry",
      log: "log write",
      gap: "wait for a missing write",
    })[timer] ?? "wait for confirmations",
  expired: (timer, step) => {
    const { self, before, after } = step;
    if (timer === "retry") return `${self} times out and starts another attempt by asking the master again.`;
    if (timer === "gap") return `${self} gives up on write ${before.serial + 1}, and writes ${releasedIn(step)}.`;
    if (timer === "scan") return `No answer arrives in time.${describeScan(step)}`;
    if (timer === "log") return `The master sends version ${after.version} to ${receivers("NewVersion", step)}.`;
    if (timer === "cache") return `${self}'s cached locations expire.`;
    if (timer === "read") return `${self}'s read times out, so ${self} asks the master for the locations again.`;
    if (!before.granting || !after.granting)
      return "No replica has confirmed the new version, so the master gives up for now.";
    const { asked, answered } = before.granting;
    const silent = joinList(asked.filter((replica) => !answered.includes(replica)));
    if (step.sent.length === 0) return `The master gives up on ${silent} and logs version ${after.version}.`;
    return `The master gives up on ${silent} and sends version ${after.proposed} to ${receivers("NewVersion", step)}.`;
  },
};

/** The digit in a dot is the message's step in Figure 2. Only messages that carry data are coloured. */
export function messageLabel(message: GfsTypes["message"]): MessageLook {
  switch (message.type) {
    case "FindLease":
      return { says: "who is primary?" };
    case "Lease":
      return { detail: `v${message.version}`, says: `${message.replicas[0]} is primary` };
    case "Push":
      return {
        detail: message.client,
        says: recordName(recordOf(message.client, message.attempt)),
        tint: message.client,
      };
    case "Pushed":
      return { says: "data received" };
    case "Write":
      return { detail: `v${message.version}`, says: "write it" };
    case "Apply":
      return { detail: `#${message.serial}`, says: "write it too" };
    case "Applied":
      return { detail: `#${message.serial}`, says: "applied" };
    case "Success":
      return { detail: `offset ${message.offset}`, says: "success" };
    case "NewVersion":
      return { detail: `v${message.version}`, says: `record v${message.version}` };
    case "Clone":
      return { detail: `v${message.version}`, says: "clone" };
    case "Recorded":
    case "Report":
      return { detail: `v${message.version}`, says: message.version > 0 ? `have v${message.version}` : "no replica" };
    case "Grant":
      return { detail: `v${message.version}`, says: "lease" };
    case "Locate":
      return { says: "where is it?" };
    case "Locations":
      return { detail: `v${message.version}`, says: `on ${message.replicas.join(" ")}` };
    case "Read":
      return { detail: `v${message.version}`, says: `read v${message.version}` };
    case "Data":
      return { detail: formatRecords(message.chunk), says: formatRecords(message.chunk) || "nothing" };
    case "FindChunk":
      return { detail: `chunk ${message.index + 1}`, says: `chunk ${message.index + 1}?` };
    case "ChunkAt":
      return { detail: `chunk ${message.index + 1}`, says: message.replicas.join(" ") };
    case "ReadRange":
      return { detail: `from ${message.offset} MB`, says: "read" };
    case "Range":
      return { detail: `from ${message.offset} MB`, says: `${rangeSize} MB` };
    case "Poll":
      return { says: "which version?" };
  }
}

export const status = (s: State, self: string): string => {
  if (s.table) return `lists ${s.table.length} chunks`;
  if (s.stores) return s.scan ? `read ${s.scan.offset} MB` : s.stores.map((index) => index + 1).join(", ");
  if (self === "Master") return `v${s.version} on ${s.replicas.join(" ") || "unknown servers"}`;
  if (isChunkserver(self)) return s.version === 0 ? "no replica" : `v${s.version}: ${recordsOf(s) || "empty"}`;
  return s.offset !== null ? `offset ${s.offset}` : s.attempt > 0 ? `attempt ${triesOf(s.attempt)}` : "";
};

export const inspect: NonNullable<Definition<GfsTypes>["inspect"]> = (s, self) => {
  if (s.table) return { table: s.table.map((replicas, index) => `${index + 1}: ${replicas.join(" ")}`).join(", ") };
  if (s.stores) return { [isChunkserver(self) ? "stores" : "scan"]: status(s, self) };
  const version = `${s.version}`;
  if (self === "Master") return { version, expires: `${Math.round(s.expires)} ms`, replicas: s.replicas.join(", ") };
  if (isChunkserver(self)) return { version, chunk: recordsOf(s), serial: `${s.serial}`, buffer: s.buffer.join(", ") };
  const cached = s.reader?.cached;
  return {
    attempt: `${triesOf(s.attempt)}`,
    offset: `${s.offset ?? "none"}`,
    ...(cached && { reader: `cached v${cached.version} on ${cached.replicas.join(", ")}` }),
  };
};
