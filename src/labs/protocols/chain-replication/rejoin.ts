// Extending the chain (§3.1). The master appends a restarted server, and the usual repair links it to its predecessor,
// which sends its whole history. The newcomer serves nothing until that copy arrives.
import { type NodeId, nodeRef, phrase } from "../lab-kit";
import { type ChainNode, type Here, lastUpdate, master, type Message } from "./state";

type Of<T extends Message["type"]> = Extract<Message, { readonly type: T }>;

const about = { section: "§3.1" };

export function askToRejoin(server: ChainNode, here: Here): ChainNode {
  const life = (server.life ?? 0) + 1;
  here.send(master, { type: "Join", life });
  here.explain("A server comes back empty, so it joins like a new one.", about);
  return { ...server, life, joining: "asked" };
}

export function onJoin(state: ChainNode, { life }: Of<"Join">, from: NodeId, here: Here): ChainNode {
  const previous = state.chain.at(-1);
  if (previous === undefined || state.chain.includes(from)) return state;
  here.send(from, { type: "Admit", life, previous });
  here.explain("The end of the chain is the simplest place to add a server.", about);
  return { ...state, chain: [...state.chain, from] };
}

export function onAdmit(server: ChainNode, { life, previous }: Of<"Admit">, from: NodeId, here: Here): ChainNode {
  if (server.joining !== "asked" || life !== server.life) return server;
  here.send(from, { type: "LastUpdate", previous, last: 0, copyFor: life });
  return { ...server, joining: "admitted", previous, next: null, successorLife: undefined };
}

/** Sends a rejoining successor everything except the updates that are about to be forwarded anyway. */
export function sendCopy(server: ChainNode, next: NodeId, life: number, here: Here): ChainNode {
  if (!server.member) return { ...server, next, successorLife: life };
  here.send(next, { type: "Copy", life, history: server.history.filter((update) => !server.waiting.includes(update)) });
  here.explain(
    () => phrase`${nodeRef(here.self)} forwards later updates behind the copy, so ${nodeRef(next)} misses none.`,
    about,
  );
  return { ...server, next };
}

export function onCopy(server: ChainNode, { life, history }: Of<"Copy">, from: NodeId, here: Here): ChainNode {
  if (server.joining !== "admitted" || life !== server.life || from !== server.previous) return server;
  const { next, successorLife } = server;
  const member: ChainNode = { ...server, joining: undefined, successorLife: undefined, member: true, history };
  if (next !== null && successorLife !== undefined) return sendCopy(member, next, successorLife, here);
  if (history.length > 0) here.send(from, { type: "Acknowledgement", update: lastUpdate(member) });
  here.explain("The new tail has every completed update, so it can serve queries.", about);
  return member;
}
