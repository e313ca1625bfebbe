// The Synod simulation: settings, goals and measures.
import { type Latency, messageDelays, messagesSent, type PaperFigure, protocol, timeUntil } from "../lab-kit";
import { bankScenarios } from "./bank-scenarios";
import { allowsEarlierBallots, hasEarlierBallots, problemWithBallots, TYPED_SERVERS } from "./earlier-ballots";
import { ending } from "./ending";
import { invention } from "./invention";
import { inspect, label, narration, status, vocabularies } from "./narration";
import { picture } from "./paper-picture";
import { paperScenarios } from "./paper-scenarios";
import { ballotTable } from "./ballot-table";
import { play, situation } from "./play";
import {
  chosenDecrees,
  historyVariables,
  interchangeablePriests,
  priestViews,
  projectPriest,
  recordedDecrees,
  renamePriests,
} from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { formerFigureOne, holdsForEveryLedger, scenarios, smallestSettings } from "./scenarios";
import { castOf, casts, type Priest, type Settings, type Synod } from "./state";
import { invariants } from "./violations";

const { priests } = casts.paper;

/**
 * The delay from sending a message until it takes effect, in minutes. §2.4 allows 4 for delivery and 7 for the priest's
 * reaction. The long-tailed distributions can exceed that bound.
 */
const latencies: Readonly<Record<Settings["travel"], Latency>> = {
  even: { kind: "uniform", min: 1, max: 4 + 7 },
  steady: { kind: "constant", each: 6 },
  tail: { kind: "log-normal", median: 4, sigma: 0.8 },
  islands: {
    kind: "regions",
    // Where two casts have the same name, the later one decides its island.
    home: Object.fromEntries(
      Object.values(casts).flatMap((cast) =>
        cast.priests.map((priest, index) => [priest, index % 2 === 0 ? "Paxos" : "Antipaxos"]),
      ),
    ),
    between: { Paxos: { Paxos: 2, Antipaxos: 10 }, Antipaxos: { Paxos: 10, Antipaxos: 2 } },
    sigma: 0.25,
  },
};

const messengerFaultRates = {
  reliable: {},
  careless: { drops: 0.04, duplicates: 0.03, restarts: 0.2, heals: 0.2 },
  hostile: { crashes: 0.03, restarts: 0.12, drops: 0.08, duplicates: 0.05, cuts: 0.02, heals: 0.12, drifts: 0.02 },
};

/** Builds a published figure that applies only when messengers are reliable. */
const faultFreeFigure = (
  figure: string,
  source: string,
  differs: string,
  of: (priests: number) => number,
): PaperFigure<Synod> => ({
  figure,
  source,
  differs,
  value: ({ nodes, settings }) => (settings.messengers === "reliable" ? of(nodes.length) : undefined),
});

const knowsOutcome = ({ ledger }: Priest): boolean => ledger.outcome !== null;

export default protocol<Synod>({
  ...handlers,
  title: "Paxos",
  session: "s2",
  paper: "Lamport, “The Part-Time Parliament”, ACM TOCS 16(2), 1998, §2",
  summary:
    "Servers must settle on one value, once and for all, by majority vote, although any may crash. Drop messages, crash servers, or switch off a rule to see why it is needed.",
  simplifications: [
    "A president handles messages to itself immediately.",
    "The first quorum to answer becomes the ballot's quorum.",
    "Flexible and grid quorums are not in the paper. With them, every priest is asked to vote, even one that did not answer NextBallot.",
    "The president is whichever priest you ask to pass a decree, or the first to time out. In §2.4, priests select one by exchanging their names.",
    "Citizens are not nodes. So that a citizen can repeat its request to the next president, the request travels with NextBallot.",
    "Delivery and the priest's reaction are modelled as one delay, uniform from 1 to 11 minutes. The other distributions in the settings are not from the paper.",
    "A message to an absent priest waits until it returns. Only dropped messages are lost.",
  ],
  nodes: {
    setting: "priests",
    title: "Servers",
    names: priests,
    initial: 5,
    select: {
      max: priests.length,
      nodes: (count, settings) =>
        castOf(settings).priests.slice(0, hasEarlierBallots(settings) ? Math.max(count, TYPED_SERVERS) : count),
    },
  },
  settings: {
    presidents: {
      title: "Leaders",
      help: "How many servers, starting with the first, accept requests from clients.",
      min: 1,
      max: priests.length,
      initial: priests.length,
      most: (settings) => Number(settings["priests"]),
    },
    quorums: {
      title: "Quorums",
      help: "Which sets of servers can open a ballot, and which can pass a value.",
      options: {
        majority: "Majority of the servers",
        weighted: "Weighted majority: the first counts three, the second two",
        grid: "Grid: a row opens, a column passes",
        flexible: "Flexible: fewer votes to pass, more promises to open",
        figure: "Those of Figure 1, with its ballot numbers (five servers)",
      },
      initial: "majority",
    },
    votes: {
      title: "Votes needed to pass",
      help: "If 2 votes out of 5 pass a value, opening a ballot takes 4 promises.",
      min: 1,
      max: priests.length,
      initial: 2,
      most: (settings) => Number(settings["priests"]),
      applies: ({ quorums }) => quorums === "flexible",
    },
    earlier: {
      title: "Initial votes",
      help: "Start from the votes that earlier leaders left behind.",
      options: { none: "None" },
      initial: "none",
      applies: allowsEarlierBallots,
      typed: {
        title: "Your own votes",
        says: "Type each ballot's drink and then its voters, leader first. Put a slash between ballots, oldest first. There are at least five servers.",
        example: "tea Oslo / coffee Rome / cocoa Lima",
        problem: problemWithBallots,
        implies: () => ({ priests: TYPED_SERVERS, takeover: false }),
      },
    },
    ballotMax: {
      title: "Highest ballot",
      help: "The highest ballot number that a leader may use.",
      min: 1,
      max: 9999,
      initial: 60,
    },
    travel: {
      title: "Message delay",
      help: "The time from sending a message until its receiver acts on it.",
      options: {
        even: "Uniform, 1 to 11 min (§2.4)",
        steady: "Always 6 min",
        tail: "Long tail: half under 4 min, one in 40 over 19 min",
        islands: "About 2 min within an island, 10 min between islands",
      },
      initial: "even",
    },
    messengers: {
      title: "Network",
      help: "How often faults occur at random. You can always inject faults yourself.",
      options: {
        reliable: "Reliable",
        careless: "Careless: loses and duplicates messages",
        hostile: "Hostile: links also fail, servers crash and timers drift",
      },
      initial: "reliable",
    },
    takeover: {
      title: "Automatic takeover",
      initial: true,
      help: "A server that has not learnt the outcome 100 to 200 minutes after its last promise becomes leader and finishes the ballot.",
    },
    retries: {
      title: "Clients retry",
      initial: true,
      help: "A client whose request has not passed repeats it to the server that takes over.",
    },
    lateVotes: {
      title: "Without the promise, vote in any ballot",
      help: "A server that makes no promises also votes in a ballot below the last one that it voted in.",
      initial: true,
      retired: true,
    },
    // Only scripts read this, for a guide's handle.
    asks: {
      title: "Asks",
      options: { left: "Oslo and Lima", outer: "Oslo and Rome", right: "Lima and Rome" },
      initial: "right",
      applies: () => false,
    },
    names: {
      title: "Names",
      help: "What the servers and values are called. The protocol is the same.",
      options: {
        paper: "The paper's: A, B and Γ vote on α and β",
        plain: "Cities vote on tea and coffee",
        bank: "A, B and C pick a bank's datacentre, east or west",
      },
      initial: "paper",
      cosmetic: true,
      applies: ({ quorums }) => quorums !== "figure",
    },
  },
  faults: { crashes: 2, drops: 2, duplicates: 2, cuts: 2, drifts: 2 },
  copies: "unlimited",
  latency: ({ settings }) => latencies[settings.travel],
  faultRates: ({ settings }) => messengerFaultRates[settings.messengers],
  smallest: smallestSettings,
  bounds: ["ballotMax"],
  symmetric: interchangeablePriests,
  rename: { state: renamePriests },

  rules: { ...rules, ...proposals },
  project: projectPriest,
  historyVariables,
  assumptions: {},
  invariants,
  reachable: {
    chosen: { title: "A value is chosen", holds: (all) => chosenDecrees(all).length > 0 },
    passed: { title: "A value is recorded in a ledger", holds: (all) => recordedDecrees(all).length > 0 },
  },

  eventually: {
    recorded: {
      title: "Every server present records a value",
      recurrence: "eventually always",
      holds: (present) => present.every(({ outcome }) => outcome !== null),
    },
  },
  liveness: {
    settings: { ballotMax: 60 },
    compared: ["ballot", "lastTried", "prevBal", "nextBal", "heardOf"],
    ignored: ["chronicle"],
  },

  measures: {
    chosen: timeUntil("Time until a value is chosen", (world) => chosenDecrees(priestViews(world)).length > 0, {
      unit: "min",
    }),
    passed: timeUntil(
      "Time until every server present has recorded it",
      (world) => holdsForEveryLedger(world, (outcome) => outcome !== null),
      {
        unit: "min",
        paper: faultFreeFigure(
          "within 99 min, with one leader and no server coming or going",
          "§2.4",
          "The paper assumes the longest delays, 4 minutes for a messenger and 7 for a server. Most delays here are shorter.",
          () => 99,
        ),
      },
    ),
    delays: messageDelays("Message delays until every server present has recorded it", knowsOutcome, {
      paper: faultFreeFigure(
        "3 per value, once a leader has opened a ballot for all values",
        "§3.2.2",
        "A single value needs two more, for NextBallot and LastVote, which the parliament sends only once for all values.",
        () => 3,
      ),
    }),
    messages: messagesSent("Messages sent", {
      paper: faultFreeFigure(
        "about 3N per value, once a leader has opened a ballot for all values; 2N if Success travels with the next BeginBallot",
        "§3.2.2",
        "NextBallot and LastVote are counted here too, but only a quorum is asked to vote, and no server sends messages to itself.",
        (count) => 3 * count,
      ),
    }),
  },
  picture,
  ending,
  play,
  invention,
  featured: ["tea-or-coffee", "one-leader", "two-leaders", "forgotten-vote"],
  legend: { colour: "value", dashed: "no quorum yet" },
  tints: [...casts.paper.decrees, ...casts.plain.decrees, ...casts.bank.decrees],
  status,
  inspect,
  label,
  narration,
  vocabularies,
  exhibits: (world) => [ballotTable(world)],
  situation,
  formerDefaults: [
    { settings: { takeover: false, retries: false }, scenarios: { "figure-1": formerFigureOne } },
    { settings: { lateVotes: false } },
  ],
  scenarios: { ...scenarios, ...bankScenarios, ...paperScenarios },
});
