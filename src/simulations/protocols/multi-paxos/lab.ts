// The Multi-Paxos simulation: metadata and assembly.
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { measures } from "./measures";
import { inspect, label, narration, status, vocabularies } from "./narration";
import { picture } from "./paper-picture";
import { play, situation } from "./play";
import { assumptions, historyVariables, projectPriest } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { readAtLeader, scenarios, smallest } from "./scenarios";
import { displayNames, latenciesWithPresidentAt, priestNames, priests, settings } from "./settings";
import type { Parliament } from "./state";
import { invariants } from "./violations";

export default protocol<Parliament>({
  ...handlers,
  title: "Multi-Paxos",
  session: "s2",
  paper: "Lamport, “The Part-Time Parliament”, ACM TOCS 16(2), 1998, §3",
  summary:
    "Servers keep one shared list, in the same order everywhere, even when their leader fails. This is Multi-Paxos: one election serves for entry after entry, and a new leader must first finish what the old one left open.",
  simplifications: [
    "The law is a shopping list, to which a decree adds an item. A read returns the list, and its latest item is shown. The olive-day decree is a no-op.",
    "You select the first president. Instead of the periodic messages of §2.4, a failure detector reports when it leaves. In free play it also suspects a president that is paused or cut off.",
    "Citizens send their requests to the president and do not retry. The president replies once it has executed the decree, provided that it is still in office.",
    "A priest may vote in a ballot whose NextBallot it has not received. “Paxos Made Simple” allows this, but this paper does not.",
    "Messages between citizens and the president are not simulated. When the priests are in different cities, the measured latency includes that round trip.",
    "The president's lease is from “Paxos Made Live” (§5.2); in this paper, only bureaucrats have a fixed term (§3.3.3). The lease lasts 100 ms and is renewed by each decree. Chubby guards against clock drift by giving the leader a shorter timeout. Here all clocks are accurate, and the leader starts counting earlier instead.",
  ],
  nodes: {
    setting: "priests",
    title: "Servers",
    names: priests,
    initial: 5,
    select: { max: priests.length, nodes: (count, { names }) => priestNames[names].slice(0, count) },
  },
  displayNames,
  settings,
  faults: { crashes: 2, drops: 2, cuts: 2 },
  copies: "unlimited",
  latency: ({ settings: { site, names } }) =>
    site === "chamber" ? [1, 11] : latenciesWithPresidentAt(site, priestNames[names]),
  times: ({ settings }) => (settings.reading === "lease" ? [0, 60, 120] : [0]),
  smallest,
  assumes: ({ reading }) => reading !== "any",
  bounds: ["ballotMax"],
  rules: { ...rules, ...proposals },
  project: projectPriest,
  historyVariables,
  assumptions,
  invariants,
  reachable: { passed: { title: "An entry is executed", holds: (all) => all.some(({ done }) => done.length > 0) } },
  measures,
  status,
  inspect,
  label,
  narration,
  vocabularies,
  picture,
  situation,
  ending,
  play,
  featured: ["shopping-list", "gap", "old-law", "far-apart"],
  formerDefaults: [
    { settings: { takeover: false, detection: false } },
    { scenarios: { "logged-read": { script: readAtLeader, steps: readAtLeader.length } } },
  ],
  scenarios,
});
