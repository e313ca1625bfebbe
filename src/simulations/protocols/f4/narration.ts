// How each step, node and message is described.
import {
  type ActionText,
  type Field,
  formatCount,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  valueRef,
} from "../lab-kit";
import {
  blockLength,
  blockName,
  type ByteRange,
  type Cell,
  type DecodeWorker,
  type F4Node,
  type F4Types,
  type GeoBackoffNode,
  type Message,
  type MessageOf,
  readableBlocks,
  type Request,
  sizeOf,
  type Volume,
} from "./state";

type Step = NodeStep<F4Types>;
type Arrival = Step & { readonly message: Message; readonly from: NodeId };

const quoted = (blob: string): Phrase => phrase`“${valueRef(blob)}”`;
const rangePhrase = ({ block, length }: ByteRange): string =>
  length === blockLength ? blockName(block) : `a piece of ${blockName(block)}`;
const sentOf = <T extends Message["type"]>({ sent }: Step, type: T): MessageOf<T> | undefined =>
  sent.map(({ message }) => message).find((message): message is MessageOf<T> => message.type === type);
const describeIgnored = ({ self, from }: Arrival): Phrase => phrase`${self} no longer needs ${from}'s reply.`;

/** Describes the end of a read, or returns undefined if the step did not end one. */
function describeReadResult({ before, after }: Step): Phrase | undefined {
  if (before.role !== "router" || after.role !== "router" || !before.memory || after.memory) return undefined;
  const { blob = "", text = null } = after.disk.last ?? {};
  return text === null ? phrase`The read of ${quoted(blob)} fails.` : phrase`The photo is returned to the user.`;
}

function dataAtRouter(step: Arrival, { bytes, block, type }: MessageOf<"Bytes" | "Decoded">): Phrase {
  const { self, from, before, after, sent } = step;
  if (bytes === null && sent.length > 0)
    return phrase`${from} tells ${self} that it cannot ${type === "Bytes" ? "read" : "decode"} ${blockName(block)}.`;
  const isNew = before.role === "router" && after.role === "router" && before.memory?.sealed !== after.memory?.sealed;
  return isNew
    ? phrase`${self} has the photo's encrypted bytes, but is still waiting for its key.`
    : describeIgnored(step);
}

function dataAtWorker(
  step: Arrival,
  { memory: job }: DecodeWorker,
  { nth, block, bytes }: MessageOf<"Bytes" | "Decoded">,
): Phrase {
  const { self, from, after } = step;
  const result = sentOf(step, "Decoded");
  if (result)
    return result.bytes === null
      ? phrase`${self} cannot decode ${blockName(result.block)}.`
      : phrase`With ${blockName(block)}, ${self} has bytes from ${formatCount(result.blocks, "block")} and works out the missing ones.`;
  if (job?.nth !== nth || after.role !== "worker" || after.memory === job)
    return phrase`${self} no longer needs ${blockName(block)}.`;
  return bytes === null
    ? phrase`${self} learns that ${blockName(block)} is unavailable too.`
    : phrase`${self} receives ${job.range.length === blockLength ? "" : "its piece of "}${blockName(block)} from ${from}.`;
}

function dataAtGeo(step: Arrival, { memory: job }: GeoBackoffNode, message: MessageOf<"Bytes" | "Decoded">): Phrase {
  const { self, from } = step;
  if (job?.nth !== message.nth) return describeIgnored(step);
  const operand = message.volume === "B" ? "the buddy block" : "the XOR block";
  if (message.bytes === null)
    return phrase`${from} tells ${self} that it cannot ${message.type === "Bytes" ? "read" : "decode"} ${operand}.`;
  return sentOf(step, "Decoded")
    ? phrase`${self} now has ${operand} too, and XORs the two to recover the photo.`
    : phrase`${self} receives the bytes of ${operand} from ${from}.`;
}

function dataArrival(step: Arrival, message: MessageOf<"Bytes" | "Decoded">): Phrase {
  const { before, after } = step;
  if (before.role === "worker") return dataAtWorker(step, before, message);
  if (before.role === "geo") return dataAtGeo(step, before, message);
  if (before.role !== "cell" || after.role !== "cell") return describeReadResult(step) ?? dataAtRouter(step, message);
  const { volume, block, bytes } = message;
  if (bytes === null) return phrase`${step.from} has failed to rebuild ${blockName(block)}.`;
  return before.disk.volumes[volume]?.[block] === after.disk.volumes[volume]?.[block]
    ? describeIgnored(step)
    : phrase`${step.self} stores the rebuilt ${blockName(block)} on a new disk.`;
}

function keyArrival(step: Arrival, { nth, key }: MessageOf<"KeyIs">): Phrase {
  const { self, from, before } = step;
  if (before.role !== "router" || !before.memory || before.disk.nth !== nth) return describeIgnored(step);
  if (key === null) return phrase`${self} learns that ${from} has no key for ${quoted(before.memory.blob)}.`;
  return before.memory.key === null
    ? phrase`${self} receives the photo's key from ${from}.`
    : phrase`Another copy of the key arrives from ${from}, and is not needed.`;
}

function deletionProgress(step: Arrival, blob: string): Phrase {
  const { before, after } = step;
  if (before.role !== "router" || after.role !== "router" || before.disk.deleting?.blob !== blob)
    return describeIgnored(step);
  return after.disk.deleting
    ? phrase`${step.from} confirms the deletion, but ${step.self} has yet to hear from ${nodeList(after.disk.deleting.left)}.`
    : phrase`With ${step.from}'s confirmation, ${quoted(blob)} counts as deleted.`;
}

function describeDelivery(step: Arrival): Phrase {
  const { self, from, message, before, sent } = step;
  switch (message.type) {
    case "Locate":
      return before.role === "haystack"
        ? phrase`${self} still holds the volume, and serves ${quoted(message.blob)} itself.`
        : phrase`${self} looks up ${quoted(message.blob)} in its index and returns the location.`;
    case "At":
      return sent.length > 0
        ? phrase`${self} learns that the photo is in ${blockName(message.range.block)}.`
        : describeIgnored(step);
    case "Read":
      return sentOf(step, "Bytes")?.bytes === null
        ? phrase`${self} cannot read ${blockName(message.range.block)} for ${from}.`
        : phrase`${self} sends ${rangePhrase(message.range)} to ${from}.`;
    case "Decode":
      return before.role === "geo"
        ? phrase`${self} starts to recover the photo from the other datacentres.`
        : phrase`${self} starts to reconstruct ${rangePhrase(message.range)}.`;
    case "Bytes":
    case "Decoded":
      return dataArrival(step, message);
    case "Key":
      return sentOf(step, "KeyIs")?.key === null
        ? phrase`${self} has no key for ${quoted(message.blob)}.`
        : phrase`${self} returns the key for ${quoted(message.blob)}.`;
    case "KeyIs":
      return describeReadResult(step) ?? keyArrival(step, message);
    case "Destroy":
      return before.role === "keys" && message.blob in before.disk.keys
        ? phrase`${self} destroys its replica of the key for ${quoted(message.blob)}.`
        : phrase`${self} confirms that it has no key for ${quoted(message.blob)}.`;
    case "Destroyed":
      return deletionProgress(step, message.blob);
    case "Write":
      if (before.role === "haystack" && before.disk.coming === 0)
        return phrase`${self} cannot add the new photo to this volume, which is locked.`;
      return phrase`${self} appends the new photo${sent.length > 0 ? " and locks the volume" : " to the volume"}.`;
    case "Volume":
      return phrase`${self} stores the volume and computes its parity blocks.`;
    case "Mirror":
      return phrase`${self} XORs each of ${from}'s blocks with its buddy block.`;
    case "Kept":
      return phrase`${self} learns that ${from} has stored the volume${sent.length > 0 ? ", which completes the migration" : ""}.`;
    case "Moved":
      return phrase`${self} now sends reads of the volume to f4.`;
  }
}

function describeSend(message: Message, from: NodeId, receivers: readonly NodeId[]): Phrase {
  const to = nodeList([...new Set(receivers)]);
  switch (message.type) {
    case "Locate":
      return phrase`${from} asks ${to} for the photo's location.`;
    case "Key":
      return phrase`${from} requests the key from ${to}.`;
    case "Read":
      return phrase`${from} requests data from ${to}.`;
    case "Decode":
      return phrase`${from} asks ${to} to reconstruct ${rangePhrase(message.range)}.`;
    case "Decoded":
      return phrase`${from} reports the result to ${to}.`;
    case "Destroy":
      return phrase`${from} tells ${to} to destroy the key.`;
    case "Write":
      return phrase`${from} forwards the photo to ${to}.`;
    case "Volume":
    case "Mirror":
      return phrase`${from} sends its ${formatCount(message.blocks.length, "block")} to ${to}.`;
    case "Moved":
      return phrase`${from} tells ${to} that the volume has moved.`;
    case "At":
    case "Bytes":
    case "KeyIs":
    case "Destroyed":
    case "Kept":
      return [];
  }
}

function requestText(input: Request, self: NodeId): ActionText {
  switch (input.type) {
    case "read":
      return {
        event: phrase`A user requests the photo named ${quoted(input.blob)}.`,
        command: phrase`Read ${quoted(input.blob)}`,
      };
    case "delete":
      return {
        event: phrase`The owner deletes the photo ${quoted(input.blob)}.`,
        command: phrase`Delete ${quoted(input.blob)}`,
      };
    case "write":
      return { event: phrase`A user uploads a new photo.`, command: phrase`Upload a new photo` };
    case "return":
      return {
        event: phrase`The failed hosts and racks in ${self} recover.`,
        command: phrase`Bring back the hosts and racks in ${self}`,
      };
    case "repair": {
      const disk = phrase`the disk that holds ${valueRef(blockName(input.block))}`;
      return { event: phrase`In ${self}, ${disk} works again.`, command: phrase`Repair ${disk} in ${self}` };
    }
    case "lose":
      return { event: phrase`${self} loses all its keys.`, command: phrase`Wipe the keys in ${self}` };
    case "fail": {
      const part = phrase`the ${input.what} that holds ${valueRef(blockName(input.block))}`;
      return { event: phrase`In ${self}, ${part} fails.`, command: phrase`Fail ${part} in ${self}` };
    }
  }
}

function timeoutText(timer: string, self: NodeId): ActionText {
  if (timer === "rebuild")
    return {
      event: phrase`${self} starts the rebuild of a lost block.`,
      command: phrase`Let ${self} rebuild a lost block`,
    };
  return timer === "delete"
    ? { event: phrase`${self} retries the unconfirmed deletion.`, command: phrase`Let ${self} retry the deletion` }
    : { event: phrase`${self} times out waiting for a reply.`, command: phrase`Let ${self} time out` };
}

/** A picture leaves the key stores out while all is well with them, so a routine fetch of the key names none. */
const summariseKeyFetch: NonNullable<Narration<F4Types>["summary"]> = ({
  message,
  states,
  before,
  node = "",
  down,
}) => {
  const stores = Object.entries(states).flatMap(([id, state]) =>
    state.role === "keys" ? [{ id, ...state.disk }] : [],
  );
  const asker = before[node];
  const isAwaited = asker?.role === "router" && asker.memory?.key === null && asker.memory.sealed === null;
  const blob =
    message?.type === "Key" ? message.blob : message?.type === "KeyIs" && isAwaited ? asker.memory?.blob : undefined;
  if (blob === undefined || stores.some(({ id, keys }) => down.includes(id) || !(blob in keys))) return undefined;
  return {
    sentence: `The photo's encryption key ${message?.type === "Key" ? "is looked up" : "arrives"}.`,
    usual: true,
  };
};

export const narration: Narration<F4Types> = {
  summary: summariseKeyFetch,
  delivered: (message, from, step) => describeDelivery({ ...step, message, from }),
  sending: describeSend,
  request: requestText,
  requested: (input, { self }) => requestText(input, self).event,
  timeout: timeoutText,
  timer: (timer) => (timer === "rebuild" ? "rebuild delay" : timer === "delete" ? "deletion retry" : "read timeout"),
  expired: (timer, step) => {
    const { event } = timeoutText(timer, step.self);
    const result = describeReadResult(step);
    return result ? phrase`${event} ${result}` : event;
  },
};

const arrivalStatus = (bytes: string | null): string => (bytes === null ? "pending" : "received");
const presentLines = (lines: readonly (Field | false)[]): readonly Field[] => lines.filter((line) => line !== false);
const rangeText = ({ block, length }: ByteRange): string => `${sizeOf(length)} of ${blockName(block)}`;

interface NodeSummary {
  readonly status: string;
  readonly lines: readonly Field[];
}
const onDisk = (label: string, value: string): Field => ({ label, value });
const inMemory = (label: string, value: string): Field => ({ label, value, volatile: true });

export function nodeSummary(state: F4Node): NodeSummary {
  switch (state.role) {
    case "router": {
      const { last, deleted, deleting } = state.disk;
      const outcome = !last ? "" : last.text === null ? `error: ${last.why}` : `read “${last.text}”`;
      return {
        status: state.memory ? `reading ${state.memory.blob}` : deleting ? `deleting ${deleting.blob}` : outcome,
        lines: presentLines([
          state.memory !== null && inMemory("bytes", arrivalStatus(state.memory.sealed)),
          state.memory !== null && inMemory("key", arrivalStatus(state.memory.key)),
          last !== null && onDisk("last read", outcome),
          last !== null &&
            last.blocks > 0 &&
            onDisk("cost of that read", `${last.blocks} × ${sizeOf(last.bytes / last.blocks)}`),
          deleted.length > 0 && onDisk("deleted", deleted.join(", ")),
        ]),
      };
    }
    case "haystack":
      return {
        status: state.disk.coming > 0 ? "accepting photos" : state.disk.awaited > 0 ? "locked" : "migrated",
        lines: [],
      };
    case "cell":
      return cellSummary(state);
    case "worker": {
      const job = state.memory;
      return {
        status: job ? `has ${formatCount(job.got.length, "block")}` : "decoder",
        lines: job
          ? [inMemory("decoding", rangeText(job.wanted)), inMemory("blocks so far", String(job.got.length))]
          : [],
      };
    }
    case "geo": {
      const job = state.memory;
      return {
        status: job ? "combining" : "XOR decoder",
        lines: job
          ? [inMemory("XOR block", arrivalStatus(job.xor)), inMemory("buddy block", arrivalStatus(job.buddy))]
          : [],
      };
    }
    case "keys": {
      const keyList = Object.keys(state.disk.keys).join(", ");
      return {
        status: state.disk.lost
          ? "lost"
          : keyList === ""
            ? "empty"
            : formatCount(Object.keys(state.disk.keys).length, "key"),
        lines: [onDisk("keys for", keyList === "" ? "nothing" : keyList)],
      };
    }
  }
}

function cellSummary(cell: Cell): NodeSummary {
  const volumes = Object.entries(cell.disk.volumes) as readonly (readonly [Volume, readonly (string | null)[]])[];
  const all = volumes[0]?.[1].length ?? 0;
  const lost = volumes[0]?.[1].flatMap((bytes, block) => (bytes === null ? [blockName(block)] : [])) ?? [];
  const readableCount = Math.min(...volumes.map(([volume]) => readableBlocks(cell, volume).length));
  return {
    status: all === 0 ? "empty" : `${readableCount}/${all} blocks`,
    lines: presentLines([
      ...volumes.map(([volume]) => onDisk(volume, `${readableBlocks(cell, volume).length} of ${all} blocks`)),
      lost.length > 0 && onDisk("disks lost", lost.join(", ")),
      cell.disk.away.length > 0 &&
        onDisk(
          "unavailable",
          cell.disk.away
            .map(({ what, place }) => (what === "rack" ? `rack ${place}` : `host of block ${place}`))
            .join(", "),
        ),
    ]),
  };
}

export function messageAppearance(message: Message): MessageLook {
  const { type } = message;
  switch (message.type) {
    case "Locate":
      return { detail: `“${message.blob}”`, says: `locate “${message.blob}”` };
    case "Key":
      return { name: "Get key", detail: `of “${message.blob}”`, says: "get key" };
    case "Destroy":
      return { detail: message.blob, says: "destroy the key" };
    case "Destroyed":
      return { detail: message.blob, says: "destroyed" };
    case "At":
      return {
        name: "Location",
        detail: rangeText(message.range),
        says: `in ${blockName(message.range.block)}`,
      };
    case "Read":
      return {
        detail: `${message.volume}, ${rangeText(message.range)}`,
        says: `read ${blockName(message.range.block)}`,
        tint: `volume ${message.volume}`,
      };
    case "Decode":
      return { detail: `${message.volume}, ${rangeText(message.range)}`, says: "decode" };
    case "Bytes":
    case "Decoded":
      return {
        detail: `of ${blockName(message.block)}${message.bytes === null ? ", unavailable" : ""}`,
        says: message.bytes === null ? "unavailable" : type === "Bytes" ? blockName(message.block) : "decoded",
        // A result labelled A⊕B is either an operand or the recovered bytes of A, so it has no colour of its own.
        ...((type === "Bytes" || message.volume !== "A⊕B") && { tint: `volume ${message.volume}` }),
      };
    case "KeyIs":
      return {
        name: "Key",
        detail: message.key === null ? "not found" : "found",
        says: message.key === null ? "no key" : "the key",
      };
    case "Volume":
    case "Mirror":
      return { detail: `${message.blocks.length} blocks`, says: "its blocks" };
    case "Write":
      return { says: "a new photo" };
    case "Kept":
      return { says: "stored" };
    case "Moved":
      return { says: "now in f4" };
  }
}
