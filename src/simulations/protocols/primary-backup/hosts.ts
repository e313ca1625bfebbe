// What VMware FT's picture shows of each host, and of the logging channel between them.
import { clamp, type NodeId, type Run, type Trace } from "../lab-kit";
import { type Instruction, primaryInterruptAt, runGuest } from "./guest";
import { lostAt } from "./properties";
import { type BackupTypes, hasInterrupts, lacking, leads, type List, serverDelayMs } from "./state";

type Facts = Trace<BackupTypes> & Run<BackupTypes>;

export type TapeCell = Instruction | "input" | "reply";

export interface Host {
  readonly role: string;
  /** What its guest executed for Ann's latest request. Empty until the request, or its log entry, has arrived. */
  readonly tape: readonly TapeCell[];
  /** What its hypervisor does with a reply: holds it for the backup, throws it away, or lets it out. */
  readonly outlet: "gate" | "bin" | "open";
  readonly reply: "none" | "held" | "discarded" | "sent";
  readonly list: List;
  /** The items that Ann was told are saved, and that this live server lacks. */
  readonly lost: List;
}

const plainRun = runGuest({ interruptAt: primaryInterruptAt }).filter((instruction) => instruction !== "timer");

/** Besides its instructions, a tape has a cell for the input and one for the reply. */
export const tapeLength = ({ settings }: Facts): number => plainRun.length + Number(hasInterrupts(settings)) + 2;

function tapeOf(server: NodeId, { steps, stateOf }: Facts): readonly TapeCell[] {
  const request = steps.findLast(({ message, node, before }) => {
    const receiver = before[node ?? ""];
    return message?.type === "Add" && receiver !== undefined && leads(receiver);
  });
  if (request?.message?.type !== "Add") return [];
  const entry = request.sent.find(({ message }) => message.type === "Copy");
  const hasReplayed = steps.some(
    ({ kind, node, envelope, sent }) =>
      kind === "deliver" && node === server && envelope?.id === entry?.id && sent[0]?.message.type === "Ack",
  );
  return request.node === server || hasReplayed ? ["input", ...(stateOf(server).executed ?? plainRun), "reply"] : [];
}

function roleOf(server: NodeId, { stateOf, down, paused }: Facts): string {
  const { role, dead } = stateOf(server);
  if (down.includes(server)) return "crashed";
  if (paused.includes(server)) return "paused";
  if (role === "alone") return "live, on its own";
  return dead[0] !== undefined && role !== "halted" ? `${role}: “${dead[0]} is dead”` : `${role}`;
}

export function hostOf(server: NodeId, facts: Facts): Host {
  const { role, list, saved } = facts.stateOf(server);
  const tape = tapeOf(server, facts);
  const isUnsent = lacking(saved, list).length > 0;
  const common = { role: roleOf(server, facts), tape, list, lost: lostAt(server, facts) };
  if (role !== "alone" && server === "B")
    return { ...common, outlet: "bin", reply: tape.length > 0 ? "discarded" : "none" };
  const outlet = role !== "alone" && facts.rules.output ? "gate" : "open";
  if (list.length === 1) return { ...common, outlet, reply: "none" };
  return { ...common, outlet, reply: isUnsent ? "held" : "sent" };
}

export interface LostMessage {
  readonly text: string;
  /** How far from A towards B it was when it was lost, from 0 to 1. */
  readonly share: number;
}

/** Returns the latest log entry or acknowledgement, if a crash has lost it. */
export function lostOnChannel({ steps, inFlight }: Facts): LostMessage | undefined {
  const sendings = steps.flatMap(({ at, index, sent }) => sent.map((envelope) => ({ ...envelope, at, index })));
  const latest = sendings.findLast(({ message }) => message.type === "Copy" || message.type === "Ack");
  if (!latest || inFlight.some(({ id }) => id === latest.id)) return undefined;
  if (steps.some(({ kind, envelope }) => kind === "deliver" && envelope?.id === latest.id)) return undefined;
  const crash = steps.slice(latest.index).find(({ kind }) => kind === "crash");
  const travelled = clamp(((crash?.at ?? latest.at) - latest.at) / serverDelayMs, 0, 1);
  return latest.message.type === "Copy"
    ? { text: `log: ${latest.message.list.at(-1)}`, share: travelled }
    : { text: "got it", share: 1 - travelled };
}
