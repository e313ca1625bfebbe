// The Chubby simulation: settings and labels.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { messageLabel, narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { type ChubbyTypes, clients, formatSeconds, longestLease } from "./state";
import { invariants } from "./violations";

export default protocol<ChubbyTypes>({
  ...handlers,
  title: "Chubby",
  summary: "Chubby lends a lock to one client at a time, so that two never work on the same file at once.",
  paper: "Burrows, “The Chubby lock service for loosely-coupled distributed systems”, OSDI 2006",
  session: "locks",
  simplifications: [
    "The cell is a single node, whose crash and restart stand for a fail-over. Calls made in between reach the new master, which serves them without waiting for sessions to acknowledge the fail-over.",
    "Only the holder has a session, and nothing is cached. A TryAcquire that fails gets no reply, and is repeated every 6 s.",
    "The master answers a blocked KeepAlive 3 s before the lease ends, and a repeated one immediately. The paper says only that it answers close to expiry.",
    "Clocks run at the same rate, and messages are slow so that their delay is visible.",
    "The file server remembers the highest sequencer that it has seen, and never asks Chubby. A lost write is not repeated.",
  ],
  nodes: ["Master", "A", "B", "Files"],
  displayNames: { Files: "File server" },
  settings: {
    grace: { title: "Grace period (s)", min: 0, max: 60, initial: 45 },
    lockDelay: { title: "Lock-delay (s)", min: 0, max: 60, initial: 0 },
    sessions: { title: "Sessions per client", min: 1, max: 5, initial: 3 },
    writes: { title: "Holders write to the file server", initial: true },
    shows: {
      title: "Picture",
      options: { writes: "Writes", leases: "Timelines of the leases" },
      initial: "writes",
      // Each scenario chooses its own.
      applies: () => false,
    },
  },
  faults: { crashes: 2, drops: 2, cuts: 1 },
  channels: "fifo",
  latency: [300, 500],
  smallest: { crashes: 1, sessions: 1 },
  times: [0, longestLease],
  rules,

  historyVariables,
  assumptions,
  invariants,
  reachable: {
    handedOver: {
      title: "The lock passes to a second holder",
      holds: (_, { stateOf }) => clients.every((client) => stateOf(client).leased !== null),
    },
  },

  status: ({ phase, holder, generation }) => {
    if (phase === "master") return holder ? `lock held by ${holder.client}` : "lock free";
    return phase === "server" ? `sequencer ${generation}` : phase;
  },
  inspect: ({ phase, epoch, generation, holder, until, blocked }) => {
    if (phase === "server") return { generation: `${generation}` };
    const numbers = { epoch: `${epoch}`, generation: `${generation}`, until: formatSeconds(until) };
    if (phase !== "master") return { phase, ...numbers };
    return { holder: holder?.client ?? "none", ...numbers, blocked: blocked ? "a KeepAlive" : "nothing" };
  },
  tints: ["A", "B"],
  picture,
  label: messageLabel,
  narration,
  links: () => clients.flatMap((client) => ["Master", "Files"].map((server) => [server, client] as const)),
  situation,
  ending,
  play,
  scenarios,
  featured: ["late-write", "keep-alive", "fail-over"],
});
