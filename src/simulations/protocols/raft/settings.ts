// Raft's settings. The defaults leave the basic algorithm of §5.
import type { Definition, NumberSetting } from "../lab-kit";
import { clientCommands, problemWithLogs, type RaftTypes, typedServerCount } from "./state";

export const serverNames = ["S1", "S2", "S3", "S4", "S5", "S6", "S7"] as const;

const toggle = (title: string, help: string) => ({ title, help, initial: false });
const serverCount = (title: string, min: number, help: string): NumberSetting<RaftTypes> => ({
  title,
  help,
  min,
  max: serverNames.length,
  initial: serverNames.length,
  most: (others) => Number(others["servers"]),
});

export const settings: NonNullable<Definition<RaftTypes>["settings"]> = {
  members: serverCount(
    "Initial members",
    3,
    "The cluster starts with this many servers, counting from S1. A leader can add the rest.",
  ),
  candidates: serverCount(
    "Possible candidates",
    1,
    "Only this many servers, counting from S1, can stand for election.",
  ),
  termMax: { title: "Highest term", min: 1, max: 99, initial: 99, help: "Elections stop at this term." },
  commands: {
    title: "Commands per term",
    min: 0,
    max: 99,
    initial: 9,
    help: "The number of commands that you can submit directly to each leader.",
  },
  reads: {
    title: "Reads per server",
    min: 0,
    max: 99,
    initial: 9,
    help: "The number of reads that each server accepts.",
  },
  least: {
    title: "Minimum election timeout",
    help: "The heartbeat interval is half of this.",
    unit: "ms",
    min: 10,
    max: 1000,
    initial: 150,
  },
  spread: {
    title: "Timeout randomisation",
    help: "Each election timeout is extended by a random amount, up to this limit.",
    unit: "ms",
    min: 0,
    max: 1000,
    initial: 150,
  },
  heartbeats: {
    title: "Heartbeats",
    help: "When a leader sends AppendEntries even though it has nothing new.",
    initial: "regular",
    options: {
      regular: "Periodically",
      first: "Only at the start of its term",
      none: "Never",
    },
  },
  logs: {
    title: "Initial logs",
    help: "Start from the logs that earlier leaders left behind in one of the paper's figures, or type your own.",
    initial: "empty",
    options: {
      empty: "Empty",
      "figure 7": "As in Figure 7",
      "figure 8": "As in Figure 8 (b)",
      "figure 10": "As in Figure 10",
    },
    typed: {
      title: "Your own logs",
      says: "Type the term of each entry, starting with S1's log, and put a slash between logs. There is one server for each log, and at least three.",
      example: "1 1 2 2 / 1 1 2 / 1 1 3 / 1 1 / 1",
      problem: problemWithLogs,
      implies: (text) => ({ servers: typedServerCount(text), manual: true }),
    },
  },
  manual: toggle("Start elections by hand", "There are no election timers. You choose who stands, and when."),
  noop: toggle(
    "No-op at the start of each term",
    "A new leader appends its no-op immediately, as in §8, instead of at the first read.",
  ),
  clientCommands: {
    title: "Commands from a retrying client",
    min: 0,
    max: clientCommands.length,
    initial: 0,
    help: "Adds a client that looks for the leader and retries until it gets a reply (§8).",
  },
  retries: {
    title: "Retries per command",
    help: "After this many retries, the client only waits.",
    min: 0,
    max: 99,
    initial: 99,
    applies: (others) => others.clientCommands > 0,
  },
  preVote: toggle(
    "Pre-Vote",
    "A server checks that it could win before it increments its term (Ongaro's dissertation, §9.6).",
  ),
  sticky: toggle(
    "Leader stickiness",
    "A server ignores RequestVote within the minimum election timeout of hearing from a leader (§6).",
  ),
  checkQuorum: toggle(
    "CheckQuorum",
    "A leader steps down if no majority has answered it within an election timeout (Ongaro's dissertation, §6.2).",
  ),
  compactAfter: {
    title: "Snapshot interval",
    min: 0,
    max: 9,
    initial: 0,
    help: "A server takes a snapshot each time it has applied this many entries (§7). With 0, it never does.",
  },
  replay: {
    title: "Volatile state machine",
    help: "Off only in runs that were saved when the commit index and the state machine survived a crash.",
    initial: true,
    retired: true,
  },
  partial: toggle(
    "Partial AppendEntries",
    "An AppendEntries may carry only the first few of the entries that a follower lacks, or none (Figure 2). Later ones carry the rest.",
  ),
  removal: toggle("Allow the leader's removal", "A leader can be asked to remove itself from the cluster (§6)."),
};
