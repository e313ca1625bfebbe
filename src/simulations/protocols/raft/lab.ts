// The Raft simulation: its properties and measures.
import { messagesSent, protocol, timeUntil } from "../lab-kit";
import { ending } from "./ending";
import { invention } from "./invention";
import { guideScenarios } from "./guide-scenarios";
import { presenter } from "./narration";
import { picture } from "./picture";
import { firstMoves } from "./lesson";
import { play, situation } from "./play";
import {
  findDivergence,
  findDoubleExecution,
  findIncompleteLeader,
  findLogMismatch,
  findRivals,
  historyVariables,
  isCompletenessInDoubt,
  isExecutionInDoubt,
  isLatestValueInDoubt,
  projectNode,
  returnsOverwritten,
} from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import {
  basicScenarios,
  etcdScenarios,
  extensionScenarios,
  formerDefaults,
  goalScenario,
  ruleOffScenarios,
} from "./scenarios";
import { serverNames, settings } from "./settings";
import { clientId, isCommand, leadersIn, type RaftTypes, serversIn, termTint } from "./state";
import {
  describeDivergence,
  describeDuplicateExecution,
  describeIncompleteLeader,
  describeLogMismatch,
  describeRetraction,
  describeStaleRead,
  describeTwoLeaders,
} from "./violations";

export default protocol<RaftTypes>({
  ...handlers,
  ...presenter,
  title: "Raft",
  session: "raft",
  paper: "Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm (Extended Version)”, 2014",
  summary:
    "Servers keep identical logs by electing a leader, which copies each write to a majority. Crash servers, drop messages or switch off a rule, and see which commands survive.",
  simplifications: [
    "Each command overwrites a single value. Commands and reads go directly to the leader and are never retried, unless you add the retrying client (§8).",
    "A server that refuses a vote replies only if it knows of a later term.",
    "By default, a leader appends its no-op at the first read rather than at the start of its term (§8), so that the logs match the paper's figures. Until then, entries from earlier terms stay uncommitted.",
    "A membership change either adds all the remaining servers or removes the leader. New servers vote immediately, whereas in the paper they catch up first (§6).",
    "By default, servers do not ignore RequestVote after hearing from a leader (§6). Unless you switch on CheckQuorum, a leader does not step down merely because it has lost contact with a majority.",
    "By default, an AppendEntries carries every entry that the follower may lack. Switch on “Partial AppendEntries” to let it carry fewer, as in the paper.",
    "A snapshot is sent in one piece, and is acknowledged like AppendEntries (§7).",
  ],
  nodes: {
    setting: "servers",
    title: "Servers",
    names: serverNames,
    min: 3,
    initial: 5,
    extra: ({ clientCommands }) => (clientCommands > 0 ? [clientId] : []),
  },
  displayNames: { [clientId]: "Client" },
  settings,
  // §5.6: messages are much faster than election timeouts. A round trip takes 15 ms in §9.3.
  latency: [5, 10],
  copies: "unlimited",
  faults: { crashes: 3, drops: 3, cuts: 4 },
  smallest: { servers: 3, candidates: 2, termMax: 2, commands: 1, reads: 0, heartbeats: "none" },
  bounds: ["termMax", "retries"],
  rules: { ...rules, ...proposals },
  historyVariables,
  project: projectNode,
  assumptions: {},
  invariants: {
    stateMachineSafety: {
      title: "State Machine Safety: all servers apply the same commands in the same order",
      holds: (all) => !findDivergence(all),
      violated: describeDivergence,
    },
    electionSafety: {
      title: "Election Safety: each term has at most one leader",
      holds: (all) => !findRivals(all),
      violated: describeTwoLeaders,
    },
    leaderAppendOnly: {
      title: "Leader Append-Only: a leader never overwrites or deletes its own entries",
      holds: (all) => all.every(({ retracted }) => retracted === null),
      violated: describeRetraction,
    },
    logMatching: {
      title: "Log Matching: logs that share an entry are identical up to it",
      holds: (all) => !findLogMismatch(all),
      violated: describeLogMismatch,
    },
    leaderCompleteness: {
      title: "Leader Completeness: a leader has every entry committed in an earlier term",
      holds: (all) => !findIncompleteLeader(all),
      applies: (all, run) => !isCompletenessInDoubt(all, run),
      exemption:
        "A leader lacks an entry that was in a majority of the initial logs, but those logs do not show whether it was committed.",
      violated: describeIncompleteLeader,
    },
    linearizable: {
      title: "Linearizability: every read returns the latest value",
      history: "linearizable",
      also: (operations) => !operations.some((one) => returnsOverwritten(one, operations)),
      exercised: ({ reads }) => reads > 0,
      applies: (all, run) => !isLatestValueInDoubt(all, run),
      exemption:
        "The replies do not show which command is the latest, because a command came from the initial logs or a retry may be executed again.",
      violated: describeStaleRead,
    },
    atMostOnce: {
      title: "A retried command is executed at most once",
      holds: (all) => !findDoubleExecution(all),
      exercised: ({ clientCommands, retries }) => clientCommands > 0 && retries > 0,
      applies: (all) => !isExecutionInDoubt(all),
      exemption: "Two leaders of one term put the command at the same index, so its copies cannot be told apart.",
      violated: describeDuplicateExecution,
    },
  },
  reachable: {
    elected: { title: "A leader is elected", holds: (all) => all.some(({ role }) => role === "leader") },
    committed: {
      title: "A command is committed",
      holds: (all) => all.some(({ executed }) => executed.some(isCommand)),
    },
  },
  // Requiring a leader again and again, after every crash, makes the search too large.
  eventually: {
    leader: {
      title: "A first leader is elected",
      holds: (up) => up.some(({ role }) => role === "leader"),
    },
    // A command would not do, because a fair run may depose every leader before a client reaches it.
    commit: {
      title: "A leader commits its no-op, if it starts its term with one",
      holds: (up, { settings: { noop } }) =>
        up.some(
          ({ role, log, executed }) =>
            role === "leader" && (!noop || executed.some(({ term }) => term === log.at(-1)?.term)),
        ),
    },
  },
  liveness: {
    settings: { crashes: 1, commands: 0, termMax: 99, noop: true },
    compared: ["term", "currentTerm"],
    consecutive: true,
  },
  measures: {
    elected: timeUntil("Time until a leader is elected", (world) => leadersIn(world).length > 0),
    committed: timeUntil("Time until a command is committed", (world) =>
      serversIn(world).some(({ executed }) => executed.some(isCommand)),
    ),
    messages: messagesSent("Messages sent"),
  },
  situation,
  legend: { colour: "term", dashed: "not known to be committed" },
  tints: [1, 2, 3, 4, 5, 6, 7].map(termTint),
  picture,
  ending,
  play: { ...play, firstMoves },
  invention,
  scenarios: {
    ...basicScenarios,
    ...extensionScenarios,
    ...ruleOffScenarios,
    ...etcdScenarios,
    ...guideScenarios,
    "goal-lose": goalScenario,
  },
  vocabularies: {
    paper: {
      title: "The paper's names",
      words: {
        "last.index": "lastLogIndex",
        "last.term": "lastLogTerm",
        "previous.index": "prevLogIndex",
        "previous.term": "prevLogTerm",
        granted: "voteGranted",
      },
    },
  },
  featured: [
    "one-command",
    "figure-8",
    "split-vote",
    "seven-logs",
    "three-to-five",
    "late-snapshot",
    "retry",
    "first-read",
  ],
  formerDefaults,
});
