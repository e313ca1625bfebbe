// Bayou's meeting-room scheduler, on two laptops and the office's primary.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { label, narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { type BayouTypes, servers, userOf } from "./state";
import { invariants } from "./violations";

export default protocol<BayouTypes>({
  ...handlers,
  title: "Bayou",
  session: "bayou",
  paper:
    "Terry, Theimer, Petersen, Demers, Spreitzer and Hauser, “Managing Update Conflicts in Bayou, a Weakly Connected Replicated Storage System”, SOSP 1995",
  summary:
    "Three people book one meeting room on machines that rarely meet, and their calendars must agree in the end.",
  simplifications: [
    "Each server accepts one Write, which asks for 1:30, or else 3:00, or else the next day. One of them is always free, so there is no error log (§4.3).",
    "The servers' own clocks read 10, 20 and 30 when their users book. As in the paper, a timestamp also exceeds every one that its server has seen (§5).",
    "The messages of anti-entropy are ours, since the paper gives only its outline (§3, §7). An interrupted session is not retried until the next meeting.",
    "Committed Writes stay in the log, and all state is persistent (§7). There are no session guarantees (§3) and no access control (§8).",
  ],
  nodes: { title: "Servers", names: servers, initial: 3 },
  tints: servers.map(userOf),
  legend: { colour: "person", dashed: "tentative" },
  settings: {
    meetings: {
      title: "Meetings",
      help: "The most anti-entropy sessions that each laptop can begin.",
      min: 1,
      max: 99,
      initial: 9,
    },
  },
  bounds: ["meetings"],
  smallest: { meetings: 1 },
  latency: [10, 10],
  rules,

  assumptions,
  historyVariables,
  invariants,
  reachable: {
    agreed: {
      title: "Two servers have executed every Write",
      holds: (states) => states.filter(({ calendar }) => calendar.length === states.length).length >= 2,
    },
  },

  narration,
  label,
  inspect: ({ log, commits, calendar }) => [
    {
      label: "log",
      value: log.map(({ server, timestamp }) => `${userOf(server)} at time ${timestamp}`).join(", ") || "empty",
    },
    { label: "committed", value: commits.map(userOf).join(", ") || "none" },
    {
      label: "calendar",
      value: calendar.map(({ server, slot }) => `${slot}: ${userOf(server)}`).join(", ") || "empty",
    },
  ],
  picture,
  situation,
  ending,
  play,
  featured: ["rollback", "commit"],
  scenarios,
  guide: `
# Any server accepts a Write
Ann and Ben [both book 1:30](rollback#booked) while offline. If each laptop [executes Writes as they arrive](arrival-order), the calendars disagree for ever.
# One order
So Ben's laptop [rolls back](rollback#undone), and [executes his Write again](rollback#redone) after Ann's.
# The primary has the last word
A Write is tentative until [the primary commits it](commit#committed), and the commit order can differ from the order of the timestamps.
`,
});
