// Works through the figures of the Raft paper. The simulation's handlers decide every vote, reply and commit index.
import { defineStudy, parseGuide } from "../chart-kit";
import { appendPicture, appendUnder, wronglyApplied } from "./append-picture";
import { commitPicture, electionOf, replicationOf, votesPicture } from "./figure-7-pictures";
import { breaksPromise, figure8At, figure8Picture } from "./figure-8-picture";
import { guarantees, guaranteesPicture } from "./guarantees-picture";
import { changeAt, jointPicture } from "./joint-picture";
import { proofCase, proofPicture, winsWithoutStar } from "./proof-picture";
import { parameters, type Settings } from "./settings";
import { timeoutRace, timeoutsPicture } from "./timeouts-picture";

const count = (title: string, of: (settings: Settings) => number) => ({ title, unit: "", exact: true, of }) as const;

export default defineStudy<Settings>({
  id: "raft-figures",
  title: "Raft's figures",
  session: "raft",
  paper: "Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm (Extended Version)”, 2014",
  summary: "Run Figure 2's rules on the logs of Figures 7 and 8, the safety argument and a membership change.",
  simplifications: [
    "Figure 7 gives no commit indexes. Here the leader starts with 9, and its followers with 3.",
    "The logs in the safety argument and in the membership change are our examples.",
    "The five random election timeouts are a fixed example, in which a request for votes takes 10 ms to arrive.",
  ],
  parameters,
  measures: {
    wrong: count("Stale entries applied", (settings) => wronglyApplied(appendUnder(settings)).length),
    votes: count("Votes in Figure 7", (settings) => electionOf(settings).votes),
    committed: count("The leader's commit index", (settings) => replicationOf(settings).committed),
    rival: count("Votes for S5 in Figure 8", (settings) => figure8At(settings).voters.length),
    incomplete: count("Leaders without the entry", (settings) => Number(winsWithoutStar(proofCase(settings)))),
    successors: count("Possible successors", (settings) => changeAt(settings).winners.length),
    lost: count("Committed entries that the winner lacks", (settings) => electionOf(settings).lost.length),
    broken: count("Answered commands lost in Figure 8", (settings) => Number(breaksPromise(figure8At(settings)))),
    leaders: count("Leaders of one term during the change", (settings) => changeAt(settings).rivals.length),
    elected: count("Leaders after the first timeout", (settings) => Number(timeoutRace(settings).winner !== undefined)),
  },
  featured: ["append", "votes", "figure-8", "proof", "joint"],
  findings: {
    append: {
      title: "One AppendEntries",
      claim:
        "A follower commits only as far as the message has checked its log. Otherwise it would apply stale entries.",
      picture: appendPicture,
      controls: [],
      holds: (of) => of("wrong") === 0 && of("wrong", { minimum: false }) === 2,
    },
    votes: {
      title: "The votes in Figure 7",
      claim: "The top server gets five votes of seven. Server (f) has a longer log, but gets only its own.",
      picture: votesPicture,
      controls: [],
      holds: (of) => of("votes") === 5 && of("votes", { candidate: "S7" }) === 1,
    },
    commit: {
      title: "A new leader's first commit",
      claim: "An entry from an earlier term commits only once a majority has a later one, from the leader's own term.",
      picture: commitPicture,
      controls: [],
      holds: (of) => of("committed", { copies: 3 }) === 9 && of("committed", { copies: 4 }) === 11,
    },
    "figure-8": {
      title: "The two endings of Figure 8",
      claim: "With the term-2 entry on a majority, S5 can still win. With a term-4 entry on a majority, it cannot.",
      picture: figure8Picture,
      controls: [],
      holds: (of) => of("rival") === 4 && of("rival", { stage: "e" }) === 2,
    },
    proof: {
      title: "The safety argument, case by case",
      claim: "However a candidate's log ends, it either contains the committed entry or is refused.",
      picture: proofPicture,
      controls: [],
      holds: (of) =>
        (["earlier", "shorter", "longer", "later"] as const).every((ending) => of("incomplete", { ending }) === 0),
    },
    joint: {
      title: "A crash during joint consensus",
      claim: "Until the joint configuration is committed, a server that lacks it can still be elected.",
      picture: jointPicture,
      controls: [],
      holds: (of) => of("successors") === 4 && of("successors", { moment: 2 }) === 3,
    },
    timeouts: {
      title: "A head start in an election",
      claim: "With equal timeouts, every server votes for itself. With random ones, the first to stand usually wins.",
      picture: timeoutsPicture,
      controls: [],
      holds: (of) => of("elected") === 1 && of("elected", { timeouts: "equal" }) === 0,
    },
    guarantees: {
      title: "The five guarantees of Figure 3",
      claim: "Each guarantee needs a rule of its own, and the other four all lead to State Machine Safety.",
      picture: guaranteesPicture,
      controls: [],
      holds: () =>
        guarantees.every(({ id }) => id === "safety" || guarantees.some(({ restsOn }) => restsOn.includes(id))),
    },
  },
  guide: parseGuide(`
# Figure 2, on the logs of Figure 7
The first server to [time out](timeouts) stands for election. It [collects its votes](votes), repairs each follower with [AppendEntries](append), and
[commits an entry of its own](commit).
# Safety
The [five guarantees](guarantees) build on one another.
[Figure 8](figure-8) shows why copies alone are not enough, and [the safety argument](proof) why the rules are. During
[a membership change](joint), a decision needs two majorities.
`),
});
