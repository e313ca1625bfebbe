// The ABD register: Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems", JACM 1995, §4.
// Each operation queries a quorum and then stores a version at a quorum. The paper's single writer needs no query; the
// multi-writer variant follows Lynch and Shvartsman (FTCS 1997).
import type { Handlers, Run } from "../lab-kit";
import { why } from "./reasons";
import { type Here, newerVersion, type Operation, type RegisterTypes, type Replica, type Version } from "./state";

/** Each phase waits for a majority of the replicas, so any two quorums overlap. Without the rule, half will do. */
export const quorumSize = ({ nodes, rules }: Run<RegisterTypes>): number =>
  Math.floor(nodes.length / 2) + (rules.majority ? 1 : 0);

/** Phase 2: sends the version to every replica. The operation completes once a quorum has it. */
function startStorePhase(replica: Replica, { kind }: Operation, version: Version, here: Here): Replica {
  here.broadcast({ type: "Store", nth: replica.nth, version });
  why.stores(kind, here);
  const operation = { kind, phase: 2, version, heard: [here.self] } as const;
  return { ...replica, stored: newerVersion(replica.stored, version), operation };
}

function complete(replica: Replica, { kind }: Operation, { value }: Version, here: Here): Replica {
  here.respond(kind === "read" ? value : null);
  return { ...replica, operation: null };
}

export const handlers: Handlers<RegisterTypes> = {
  init: () => ({ stored: { value: null, number: 0, writer: "" }, operation: null, nth: 0 }),
  volatile: ["operation"],
  requests: ({ operation, nth }, self, { nodes, settings }) =>
    operation || nth >= settings.operations || nodes.indexOf(self) >= settings.clients
      ? []
      : [{ type: "read" }, { type: "write", value: `${self}.${nth + 1}` }],
  /** Phase 1: asks every replica for its version. */
  onRequest: (replica, asked, here) => {
    const version = asked.type === "write" ? { ...replica.stored, value: asked.value } : replica.stored;
    const nth = replica.nth + 1;
    here.broadcast({ type: "Ask", nth });
    here.invoke(asked.type, asked.type === "write" ? asked.value : null);
    return { ...replica, nth, operation: { kind: asked.type, phase: 1, version, heard: [here.self] } };
  },
  onMessage: {
    Ask: (replica, { nth }, from, here) => here.send(from, { type: "Version", nth, version: replica.stored }),
    Version: (replica, { nth, version: reported }, from, here) => {
      const { operation } = replica;
      if (nth !== replica.nth || operation?.phase !== 1 || operation.heard.includes(from)) return replica;
      const heard = [...operation.heard, from].sort();
      const version =
        operation.kind === "read"
          ? newerVersion(operation.version, reported)
          : { ...operation.version, number: Math.max(operation.version.number, reported.number) };
      if (heard.length < quorumSize(here)) return { ...replica, operation: { ...operation, version, heard } };
      if (operation.kind === "write")
        return startStorePhase(replica, operation, { ...version, number: version.number + 1, writer: here.self }, here);
      // Before a read returns a value, it writes that value back to a majority. Without the rule, it completes at once.
      if (here.rules.writeBack) return startStorePhase(replica, operation, version, here);
      why.skipsWriteBack(here);
      return complete(replica, operation, version, here);
    },
    Store: (replica, { nth, version }, from, here) => {
      here.send(from, { type: "Stored", nth });
      return { ...replica, stored: newerVersion(replica.stored, version) };
    },
    Stored: (replica, { nth }, from, here) => {
      const { operation } = replica;
      if (nth !== replica.nth || operation?.phase !== 2 || operation.heard.includes(from)) return replica;
      const heard = [...operation.heard, from].sort();
      if (heard.length < quorumSize(here)) return { ...replica, operation: { ...operation, heard } };
      why.completes(operation, heard, here);
      return complete(replica, operation, operation.version, here);
    },
  },
};
