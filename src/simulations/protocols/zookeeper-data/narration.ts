// One sentence for each step.
import { type ActionText, type Narration } from "../lab-kit";
import { clientOf, type DataTypes, type Reading, type Request, type State, txnText } from "./state";

/** Says what a client has just learnt, as a predicate: “reads 1”. */
export function outcomeOf({ result }: State): string {
  if (!result) return "";
  if (result.type === "create") return result.isError ? "finds /master taken" : "owns /master";
  if (result.isError) return "is refused";
  return `${result.type === "read" ? "reads" : "has written"} ${result.value}`;
}

/** Says how far Ben has got with the configuration, as a predicate. */
export function readingText({ a, b }: Reading): string {
  if (!a) return "finds ready missing, and waits";
  return b ? `uses the ${a} a with the ${b} b` : `sees ready, and reads the ${a} a`;
}

function requestText(request: Request, self: string): ActionText {
  const client = clientOf(self);
  switch (request.type) {
    case "write":
      return { command: `Ann: set /x to ${request.value}`, event: `Ann asks ${self} to set /x to ${request.value}.` };
    case "create":
      return { command: "Ben: create /master", event: `Ben asks ${self} to create /master.` };
    case "read":
      return { command: `${client}: read /x`, event: `${client} reads /x from ${self}.` };
    case "sync":
      return { command: `${client}: sync, then read /x`, event: `${client} calls sync, followed by a read of /x.` };
    case "reconfigure":
      return { command: "Ann: change a and b", event: `Ann sends ${self} four writes, without waiting for a reply.` };
    case "readA":
      return { command: "Ben: check ready, and read a", event: `Ben asks ${self} for ready and a.` };
    case "readB":
      return { command: "Ben: read b", event: `Ben asks ${self} for b.` };
    case "expire":
      return { command: "Expire Ann's session", event: `${self} expires Ann's session.` };
  }
}

export const narration: Narration<DataTypes> = {
  request: requestText,
  requested: (request, { self, after }) => {
    if (after.reading) return `Ben ${after.reading.hasRestarted ? "starts again, " : ""}${readingText(after.reading)}.`;
    if (after.result?.isError) return `${self} refuses Ann's read, because her session has expired.`;
    return after.result
      ? `${clientOf(self)} ${request.type === "sync" ? "calls sync, but still " : ""}${outcomeOf(after)} from ${self}'s own replica.`
      : requestText(request, self).event;
  },
  sending: () => "",
  delivered: (message, from, { self, before, after }) => {
    const reply = before.waiting && !after.waiting ? ` ${clientOf(self)} ${outcomeOf(after)}.` : "";
    const watch = after.reading?.isNotified && !before.reading?.isNotified ? " Ben's watch fires." : "";
    const applied = after.zxid > before.zxid ? after.log[after.zxid - 1] : undefined;
    switch (message.type) {
      case "Forward":
        return `${self} proposes transaction ${after.log.length}: ${txnText(after.log.at(-1) ?? message.txn)}.`;
      case "Propose":
        return after.log.length > before.log.length
          ? `${self} logs transaction ${message.zxid} and acknowledges it.`
          : `${self} ignores transaction ${message.zxid}, which is out of order.`;
      case "Ack":
        return applied
          ? `${self} and ${from} are a majority, so ${self} commits transaction ${after.zxid}.`
          : `${from}'s acknowledgement of transaction ${message.zxid} is no longer needed.`;
      case "Commit":
        return applied
          ? `${self} applies transaction ${after.zxid}: ${txnText(applied)}.${reply}${watch}`
          : `${self} has nothing to apply.`;
      case "Sync":
        return `${self} answers ${from}'s sync.`;
      case "Synced":
        return `${self} receives the leader's answer to its sync.${reply}`;
    }
  },
};
