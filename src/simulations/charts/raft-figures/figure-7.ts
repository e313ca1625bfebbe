// Figure 7's servers in term 8: the election, the repair of a follower's log, and the first commit.
import { type Config, type MessageOf, newServer, type Server } from "../../protocols/raft/state";
import { clusterOf, deliver, holdElection, type Reaction, type RuleChanges, type Servers, submit } from "./cluster";

/** The paper's name for each server of the simulation. */
export const figure7Names = {
  S1: "leader",
  S2: "(a)",
  S3: "(b)",
  S4: "(c)",
  S5: "(d)",
  S6: "(e)",
  S7: "(f)",
} as const;

export type Figure7Id = keyof typeof figure7Names;
export const figure7Ids: readonly Figure7Id[] = ["S1", "S2", "S3", "S4", "S5", "S6", "S7"];

/** The figure gives no commit indexes. Entry 9 is on four servers, and entry 3 on all seven. */
export const assumedCommitIndex = (id: string): number => (id === "S1" ? 9 : 3);

export const figure7Cluster = (rules?: RuleChanges): Config =>
  clusterOf(figure7Ids.length, { logs: "figure 7" }, rules);

export const figure7Servers = (cluster: Config): Servers =>
  Object.fromEntries(
    figure7Ids.map((id) => {
      const server = newServer(id, cluster);
      return [id, { ...server, executed: server.log.slice(0, assumedCommitIndex(id)) }];
    }),
  );

/** One AppendEntries and its reply, with both servers' states afterwards. */
export interface Exchange {
  readonly request: MessageOf<"AppendEntries">;
  readonly reply: MessageOf<"Appended">;
  readonly leader: Server;
  readonly follower: Server;
}

/**
 * Delivers the leader's AppendEntries to one follower, and each retry, until one succeeds. A request carries at most
 * `entriesMax` entries.
 */
function replicate(
  cluster: Config,
  from: Reaction,
  id: string,
  before: Server,
  entriesMax: number,
): readonly Exchange[] {
  const whole = from.sent.find(({ to }) => to === id)?.message;
  if (whole?.type !== "AppendEntries") return [];
  const request = { ...whole, entries: whole.entries.slice(0, entriesMax) };
  const { server: follower, sent } = deliver(cluster, id, before, "S1", request);
  const reply = sent[0]?.message;
  if (reply?.type !== "Appended") return [];
  const next = deliver(cluster, "S1", from.server, id, reply);
  return [{ request, reply, leader: next.server, follower }, ...replicate(cluster, next, id, follower, entriesMax)];
}

/** Returns the new leader's exchanges with (e), of which only the last succeeds. */
export function repairOfE(entriesMax: number, rules: RuleChanges): readonly Exchange[] {
  const cluster = figure7Cluster(rules);
  const { outcome, others } = holdElection(cluster, figure7Servers(cluster), "S1");
  return replicate(cluster, outcome, "S6", others["S6"] ?? newServer("S6", cluster), entriesMax);
}

/** With the leader, these followers are a bare majority. */
const responsive = ["S2", "S3", "S6"];

/** Repairs the responsive followers, and then appends a command that reaches `copies` servers, counting the leader. */
export function afterFirstCommand(copies: number): Servers {
  const cluster = figure7Cluster();
  const { outcome, others } = holdElection(cluster, figure7Servers(cluster), "S1");
  const followers = { ...others };
  let leader = outcome.server;
  const send = (sent: Reaction["sent"], ids: readonly string[]): void => {
    for (const id of ids) {
      const last = replicate(
        cluster,
        { server: leader, sent },
        id,
        followers[id] ?? newServer(id, cluster),
        Infinity,
      ).at(-1);
      if (last) [leader, followers[id]] = [last.leader, last.follower];
    }
  };
  send(outcome.sent, responsive);
  const write = submit(cluster, "S1", leader, { type: "write", command: "h" });
  leader = write.server;
  send(write.sent, responsive.slice(0, copies - 1));
  return { ...followers, S1: leader };
}
