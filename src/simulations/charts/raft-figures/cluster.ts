// Calls the Raft simulation's handlers on the logs of the paper's figures, so that the pictures show what they decide.
import { handlers } from "../../protocols/raft/protocol";
import { serverNames } from "../../protocols/raft/settings";
import {
  type Config,
  type Here,
  isServer,
  type Message,
  newServer,
  type RaftNode,
  type Request,
  type Server,
} from "../../protocols/raft/state";

/** The basic algorithm of §5. Elections start only on request. */
const basicSettings: Config["settings"] = {
  candidates: serverNames.length,
  termMax: 99,
  members: serverNames.length,
  commands: 9,
  reads: 0,
  heartbeats: "regular",
  logs: "empty",
  least: 150,
  spread: 150,
  manual: true,
  noop: false,
  clientCommands: 0,
  retries: 0,
  preVote: false,
  sticky: false,
  checkQuorum: false,
  compactAfter: 0,
  replay: true,
  removal: false,
  partial: false,
};

const allRules: Config["rules"] = {
  oneVote: true,
  upToDate: true,
  match: true,
  ownTerm: true,
  disk: true,
  ownEntry: true,
  stillLeads: true,
  joint: true,
  conflict: true,
  lastNew: true,
  serial: true,
  suffix: true,
  termFirst: true,
  keepVote: true,
  durableVote: true,
  ownTermAlways: true,
  keepCandidacy: true,
  freshTerm: true,
  scanPast: true,
  lengthToo: true,
  durableLog: true,
  ownEntryStored: true,
};

export type RuleChanges = Partial<Config["rules"]>;

export const clusterOf = (
  servers: number,
  settings: Partial<Config["settings"]> = {},
  rules: RuleChanges = {},
): Config => ({
  nodes: serverNames.slice(0, servers),
  settings: { ...basicSettings, ...settings },
  rules: { ...allRules, ...rules },
});

/** A server's state after one step, and the messages that it sent in that step. */
export interface Reaction {
  readonly server: Server;
  readonly sent: readonly { readonly to: string; readonly message: Message }[];
}

const ignore = (): void => undefined;

/** Runs one handler, without timers or narration. Building the whole simulation would triple this chart's bundle. */
function react(cluster: Config, self: string, before: Server, handle: (here: Here) => RaftNode | void): Reaction {
  const sent: Reaction["sent"][number][] = [];
  const peers = cluster.nodes.filter((id) => id !== self);
  const send = (to: string, message: Message): void => void sent.push({ to, message });
  const after = handle({
    ...cluster,
    self,
    peers,
    now: 0,
    send,
    resend: send,
    broadcast: (message) => peers.forEach((to) => send(to, message)),
    choose() {
      throw new Error("The basic algorithm makes no random choices.");
    },
    setTimer: ignore,
    clearTimer: ignore,
    explain: ignore,
    cite: ignore,
    invoke: ignore,
    respond: ignore,
  });
  return { server: after && isServer(after) ? after : before, sent };
}

type MessageHandler = (state: RaftNode, message: Message, from: string, here: Here) => RaftNode | void;

export const deliver = (cluster: Config, id: string, server: Server, from: string, message: Message): Reaction =>
  // The cast is safe because the message's own type selects the handler.
  react(cluster, id, server, (here) =>
    (handlers.onMessage[message.type] as MessageHandler)(server, message, from, here),
  );

export const submit = (cluster: Config, id: string, server: Server, request: Request): Reaction =>
  react(cluster, id, server, (here) => handlers.onRequest?.(server, request, here));

export type Servers = Readonly<Record<string, Server>>;

interface Election {
  /** The candidate's state once every reply has arrived, and the heartbeats that it sent if it won. */
  readonly outcome: Reaction;
  /** The servers that granted their vote, including the candidate. */
  readonly voters: readonly string[];
  /** The other servers' states once they have handled the request. */
  readonly others: Servers;
}

/** Lets `candidate` stand for election. Servers that are absent from `servers` are down. */
export function holdElection(cluster: Config, servers: Servers, candidate: string): Election {
  const before = servers[candidate] ?? newServer(candidate, cluster);
  const campaign = submit(cluster, candidate, before, { type: "campaign" });
  let outcome: Reaction = { server: campaign.server, sent: [] };
  const voters = [candidate];
  const others: Record<string, Server> = {};
  for (const { to, message: request } of campaign.sent) {
    const voter = servers[to];
    if (!voter) continue;
    const { server, sent } = deliver(cluster, to, voter, candidate, request);
    others[to] = server;
    for (const { message } of sent) {
      if (message.type === "Vote" && message.granted) voters.push(to);
      const next = deliver(cluster, candidate, outcome.server, to, message);
      outcome = { server: next.server, sent: [...outcome.sent, ...next.sent] };
    }
  }
  return { outcome, voters, others };
}

export const termsOf = ({ log }: Pick<Server, "log">): readonly number[] => log.map(({ term }) => term);

export const fiveServers = ["S1", "S2", "S3", "S4", "S5"] as const;

/** Returns S1 to S5 with the given terms in their logs. All have seen the latest of those terms. */
export function serversWith(logs: readonly (readonly number[])[], cluster: Config): Servers {
  const currentTerm = Math.max(0, ...logs.flat());
  return Object.fromEntries(
    fiveServers.map((id, nth): readonly [string, Server] => {
      const log = (logs[nth] ?? []).map((term) => ({ term, command: "" }));
      return [id, { ...newServer(id, cluster), currentTerm, log }];
    }),
  );
}

/** Returns who would vote for S5, given the terms of the entries of S1 to S5. */
export function votersForS5(logs: readonly (readonly number[])[], crashed?: string): readonly string[] {
  const cluster = clusterOf(fiveServers.length);
  const running = Object.entries(serversWith(logs, cluster)).filter(([id]) => id !== crashed);
  return holdElection(cluster, Object.fromEntries(running), "S5").voters;
}
