// Works the examples of “The Part-Time Parliament” that need no run of a protocol, in the paper's names and numbers.
import { defineStudy, parseGuide } from "../chart-kit";
import { ballotsUnder, isSuccessful } from "./ballots";
import { ballotsPicture } from "./ballots-picture";
import { answerTo, goatsPicture } from "./goats-picture";
import { inspectorPicture, overlapMinutes } from "./inspector-picture";
import { decreesIn, ledgersPicture } from "./ledgers-picture";
import { membersFor, membersPicture } from "./members-picture";
import { minutesAfter, minutesPicture } from "./minutes-picture";
import { parameters, type Settings } from "./settings";
import { taxesPicture, taxUnder } from "./taxes-picture";

export default defineStudy<Settings>({
  id: "parliament",
  title: "The Paxon examples",
  session: "s2",
  paper: "Lamport, “The Part-Time Parliament”, ACM TOCS 16(2), 1998",
  summary:
    "Work through the paper's own examples: Figure 1, the 99 minutes, the cheese, the goats and a new legislator.",
  simplifications: [
    "Our additions to Figure 1 are ballots 28 and 30, the late vote of Δ, and the ballots that break B1, B2 or B3.",
    "The paper does not say how many legislators there are. Here there are five, until a sixth joins them.",
    "In the story of decree 37, a group passes a decree in one step, and repeats any decree 37 in its members' ledgers.",
    "Of the olive taxes, only decree 1299 is the paper's.",
  ],
  parameters,
  measures: {
    decrees: {
      title: "Decrees chosen",
      unit: "",
      exact: true,
      of: ({ suppose, quorum }) =>
        new Set(ballotsUnder(suppose, quorum).flatMap((ballot) => (isSuccessful(ballot) ? ballot.dec : []))).size,
    },
    minutes: { title: "Time elapsed", unit: "min", exact: true, of: ({ hops }) => minutesAfter(hops) },
    overlap: { title: "Time with two inspectors", unit: "min", exact: true, of: overlapMinutes },
    stale: { title: "Stale answers", unit: "", exact: true, of: (settings) => Number(answerTo(settings) === "stale") },
    versions: { title: "Versions of decree 37", unit: "", exact: true, of: (settings) => decreesIn(settings).length },
    tax: { title: "Olive tax", unit: "drachmas", exact: true, of: taxUnder },
    members: { title: "Legislators", unit: "", exact: true, of: ({ decree }) => membersFor(decree).length },
  },
  featured: ["ballots", "minutes", "inspector", "goats", "members"],
  findings: {
    ballots: {
      title: "The five ballots of Figure 1",
      claim:
        "Each ballot takes the decree of its quorum's latest earlier vote. One late vote would let two decrees win.",
      picture: ballotsPicture,
      controls: [],
      holds: (of) => of("decrees") === 1 && of("decrees", { suppose: "late" }) === 2,
    },
    ledgers: {
      title: "Two versions of decree 37",
      claim: "Two majorities share a legislator, whose ledger stops the second from contradicting the first.",
      picture: ledgersPicture,
      controls: [],
      holds: (of) => of("versions") === 1 && of("versions", { group: 2 }) + of("versions", { ledger: "lost" }) === 4,
    },
    minutes: {
      title: "Why 99 minutes",
      claim:
        "The worst case is nine hops of 11 minutes: two to time out, two to be outbid and five to pass the decree.",
      picture: minutesPicture,
      controls: [],
      holds: (of) => of("minutes") === 99,
    },
    taxes: {
      title: "Two olive taxes",
      claim: "If the newer of two taxes is numbered or applied first, the older one overrides it.",
      picture: taxesPicture,
      controls: [],
      holds: (of) =>
        of("tax") === 3 &&
        of("tax", { taxes: "jumped" }) === 6 &&
        of("tax", { taxes: "ordered" }) === 9 &&
        of("tax", { taxes: "unordered" }) === 4,
    },
    inspector: {
      title: "One cheese inspector at a time",
      claim: "With clocks good to 15 minutes, one inspector must stop 15 minutes early and the next start 15 late.",
      picture: inspectorPicture,
      controls: [],
      holds: (of) => of("overlap") === 0 && of("overlap", { early: 0 }) === 15,
    },
    goats: {
      title: "The sale of black goats",
      claim: "A consistent ledger can still be out of date. Quoting a decree number turns a stale answer into a wait.",
      picture: goatsPicture,
      controls: [],
      holds: (of) => of("stale") === 1 && of("stale", { inquiry: "number", through: 276 }) === 0,
    },
    members: {
      title: "A new legislator",
      claim: "Decree 3252 appoints a legislator, whose first vote is on decree 3255.",
      picture: membersPicture,
      controls: [],
      holds: (of) => of("members") === of("members", { decree: 3254 }) + 1,
    },
  },
  guide: parseGuide(`
# The Synod
Three conditions on [a set of ballots](ballots) keep [the ledgers](ledgers) consistent. Progress needs a single
president, and then takes [at most 99 minutes](minutes).
# The parliament
The order of two decrees decides [the olive tax](taxes). A [cheese inspector](inspector) holds a lease, a
[goat merchant](goats) gets a stale read, and a [new legislator](members) joins by decree.
`),
});
