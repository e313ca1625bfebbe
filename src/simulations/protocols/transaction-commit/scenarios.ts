// Scenarios for two-phase commit and Paxos Commit.
import {
  crash,
  cue,
  delay,
  type Moment,
  receives,
  request,
  restart,
  type Scenario,
  sends,
  type World,
} from "../lab-kit";
import type { CommitTypes, Server } from "./state";

type CommitScenario = Scenario<CommitTypes>;
type CommitMoment = Moment<CommitTypes>;
type CommitWorld = World<CommitTypes>;

const allInState = ({ states }: CommitWorld, participant: Server["participant"]): boolean =>
  Object.values(states).every((state) => state.participant === participant);
const someInState = ({ states }: CommitWorld, participant: Server["participant"]): boolean =>
  Object.values(states).some((state) => state.participant === participant);

const decisionMoment = (who: string): CommitMoment => ({
  title: "The transaction can no longer abort",
  when: ({ stateOf }) => stateOf(who).decision === "commit",
});
const allCommitted: CommitMoment = {
  title: "Every server has committed",
  when: (after) => allInState(after, "committed"),
};
const violationMoment: CommitMoment = {
  title: "One server has committed and another has aborted",
  when: (after) => someInState(after, "committed") && someInState(after, "aborted"),
};
const requestCommit = cue.request("A", { type: "commit" });
const collectVotes = ["B", "C"].flatMap((id) => [cue.deliver("Prepare", "A", id), cue.deliver("Prepared", id, "A")]);
const askForVotes = ["B", "C"].map((id) => cue.deliver("Prepare", "A", id));
/** B takes over from A, and C is the other member of its majority. */
const takeOver = [
  cue.timer("B"),
  cue.deliver("AskVotes", "B", "C"),
  cue.deliver("Report", "C", "B"),
  cue.deliver("StoreVotes", "B", "C"),
  cue.deliver("StoredVotes", "C", "B"),
  cue.deliver("Decision", "B", "C"),
];
const leaderGone: CommitMoment = { title: "A crashes", when: ({ kind }) => kind === "crash" };
const survivorsIn = ({ stateOf }: CommitWorld, participant: Server["participant"]): boolean =>
  ["B", "C"].every((id) => stateOf(id).participant === participant);

const order = request(1, "A", { type: "commit" } as const);
/** A participant that has still not been asked to prepare gives up. */
const impatience = ["B", "C"].map((id) => request(150, id, { type: "refuse" } as const));
/** These scenarios run by the clock, so that a handle can move their events. The seed spaces the messages evenly. */
const timed = { seed: 6986 };

export const scenarios: Readonly<Record<string, CommitScenario>> = {
  normal: {
    title: "The normal case",
    question: "When is a transaction's outcome fixed?",
    premise: "All three servers have locked their data and voted yes. Two of the votes are still on their way.",
    watch: "Server A coordinates a transaction with B and C. Watch for the moment after which it can no longer abort.",
    schedule: [request(0, "A", { type: "commit" })],
    moments: {
      prepared: {
        title: "B prepares and can no longer abort on its own",
        when: ({ stateOf }) => stateOf("B").participant === "prepared",
      },
      decision: decisionMoment("A"),
      done: allCommitted,
    },
    predictions: {
      enough: {
        ask: "A is prepared, and the first of the other two votes now reaches it. Does A commit?",
        when: ({ message, node, before }) =>
          node === "A" && message?.type === "Prepared" && before["A"]?.ready.length === 1,
        answers: [
          {
            text: "Yes, because a majority is enough.",
            holds: ({ stateOf }) => stateOf("A").decision === "commit",
          },
          {
            text: "No.",
            reason: "The third server may still abort, so A has to wait for it too.",
            holds: ({ stateOf }) => stateOf("A").decision === null,
          },
        ],
      },
    },
    claim:
      "First everyone votes, then A announces the decision, so all three commit or none does. The outcome was fixed when A, holding every vote, wrote its decision to disk.",
    tryNext: { text: "Crash the coordinator before it decides", scenario: "coordinator-gone" },
    shows: (run) => allInState(run, "committed"),
  },

  "one-refuses": {
    title: "One participant aborts",
    question: "What happens if one participant cannot commit?",
    watch: "B cannot commit. Watch how A and C find out.",
    script: [requestCommit, cue.request("B", { type: "refuse" })],
    moments: {
      aborted: {
        title: "B aborts on its own",
        when: ({ stateOf }) => stateOf("B").participant === "aborted",
      },
      done: { title: "Every server has aborted", when: (after) => allInState(after, "aborted") },
    },
    claim: "All three servers abort. Until it has prepared, any participant can veto the transaction.",
    tryNext: { text: "Commit without waiting for every vote", breakRule: "all" },
    shows: (run) => allInState(run, "aborted"),
  },

  "late-refusal": {
    title: "One no arrives after two yes votes",
    question: "Can two participants outvote the third?",
    watch: "C cannot commit, but B's yes reaches A first. Watch what A does with a majority.",
    steps: 6,
    script: [
      requestCommit,
      cue.deliver("Prepare", "A", "B"),
      cue.request("C", { type: "refuse" }),
      cue.deliver("Prepared", "B", "A"),
      cue.deliver("Aborted", "C", "A"),
      cue.deliver("Decision", "A", "B"),
    ],
    moments: {
      refused: { title: "C aborts on its own", when: (after) => someInState(after, "aborted") },
      done: { title: "Every server has aborted", when: (after) => allInState(after, "aborted") },
    },
    claim: "A had two yes votes out of three, and still waited for the third. One no aborts the whole transaction.",
    tryNext: { text: "Commit without waiting for every vote", breakRule: "all" },
    shows: (run) => allInState(run, "aborted"),
  },

  "lost-decision": {
    title: "The decision is lost",
    question: "How do three servers all commit when a message is lost?",
    premise: "A and B have committed. C never got the decision, and still holds its locks.",
    opens: true,
    poster: "inquiry",
    watch:
      "The coordinator, which runs on A, will decide to commit, but its message to C will be lost. Watch how C finds out.",
    script: [requestCommit, ...collectVotes, cue.drop("Decision", "A", "C")],
    moments: {
      decision: decisionMoment("A"),
      inquiry: { title: "C times out and asks for the outcome", when: sends("Inquire") },
      done: allCommitted,
    },
    claim:
      "C commits after asking the coordinator. While the coordinator is up, a lost message only delays the outcome.",
    shows: (run) => allInState(run, "committed") && run.steps.some(receives("Inquire")),
    tryNext: { text: "Crash the coordinator instead", scenario: "coordinator-gone" },
  },

  restart: {
    title: "The coordinator restarts after deciding",
    question: "What if the coordinator crashes while announcing its decision?",
    watch: "A will crash when only B has heard its decision. Watch what it tells C afterwards.",
    steps: 10,
    script: [
      requestCommit,
      ...collectVotes,
      cue.drop("Decision", "A", "C"),
      cue.deliver("Decision", "A", "B"),
      cue.crash("A"),
      cue.restart("A"),
      cue.deliver("Decision", "A", "C"),
    ],
    moments: {
      told: { title: "B has committed, but C has heard nothing", when: receives("Decision", "B") },
      done: allCommitted,
    },
    claim: "A found its decision on disk and repeated it, so the crash only delayed C's commit.",
    tryNext: { text: "Let the coordinator forget its decision", breakRule: "disk" },
    shows: (run) => allInState(run, "committed"),
  },

  "coordinator-gone": {
    title: "The coordinator crashes",
    question: "What can the participants do without their coordinator?",
    premise: "B and C have locked their data and promised to obey the coordinator, which then crashed.",
    steps: 11,
    watch: "A will crash after B and C have prepared. Watch what B and C can do.",
    script: [
      requestCommit,
      cue.deliver("Prepare", "A", "B"),
      cue.deliver("Prepare", "A", "C"),
      cue.crash("A"),
      cue.timer("B"),
      cue.timer("C"),
      cue.restart("A"),
      ...["B", "C"].map((id) => cue.deliver("Prepared", id, "A")),
      ...["B", "C"].map((id) => cue.deliver("Decision", "A", id)),
    ],
    moments: {
      blocked: {
        title: "B and C are blocked",
        when: ({ node, kind, down }) => node === "C" && kind === "timer" && down.includes("A"),
      },
      done: {
        title: "A has restarted, and every server aborts",
        when: (after) => allInState(after, "aborted"),
      },
    },
    predictions: {
      timeout: {
        ask: "B is prepared, and the coordinator has gone silent. What does B do when it times out?",
        when: ({ kind, node }) => kind === "timer" && node === "B",
        answers: [
          {
            text: "It aborts and releases its locks.",
            holds: ({ stateOf }) => stateOf("B").participant === "aborted",
          },
          {
            text: "It commits, as it voted to.",
            holds: ({ stateOf }) => stateOf("B").participant === "committed",
          },
          {
            text: "It stays prepared and keeps its locks.",
            reason:
              "For all B knows, A may have committed or aborted before it crashed, so either choice could be wrong.",
            holds: ({ stateOf }) => stateOf("B").participant === "prepared",
          },
        ],
      },
    },
    claim:
      "B and C held their locks until A restarted. Two-phase commit blocks because only the coordinator knows the outcome.",
    tryNext: { text: "Survive the same crash with Paxos Commit", scenario: "paxos-commit" },
    shows: (run) => allInState(run, "aborted"),
  },

  "paxos-commit": {
    title: "Paxos Commit: a new leader takes over",
    question: "Can a transaction finish while its coordinator is down?",
    premise:
      "All three servers voted to commit, and then the coordinator, A, crashed. Here the votes are also copied to a second server.",
    spotlight: { on: "C vote at B", text: "B has a copy of every vote" },
    poster: 6,
    settings: { protocol: "paxos", faults: 1 },
    watch:
      "A will crash before deciding, but this time the votes are replicated across acceptors. Watch B finish the transaction.",
    script: [
      requestCommit,
      cue.deliver("StoreVotes", "A", "B"),
      cue.deliver("Prepare", "A", "B"),
      cue.deliver("Prepare", "A", "C"),
      cue.crash("A"),
      cue.deliver("StoreVotes", "C", "B"),
      cue.timer("B"),
      cue.deliver("AskVotes", "B", "C"),
      cue.deliver("Report", "C", "B"),
    ],
    moments: {
      "takes-over": {
        title: "B takes over and recovers the votes",
        when: ({ stateOf }) => stateOf("B").reports.length === 2,
      },
      decision: decisionMoment("B"),
      done: {
        title: "B and C commit without A",
        when: (after) => survivorsIn(after, "committed"),
      },
    },
    predictions: {
      free: {
        ask: "B is now the leader, and the acceptors report that all three servers are prepared. May B propose to abort?",
        when: ({ stateOf }) => stateOf("B").reports.length === 2,
        answers: [
          {
            text: "Yes, because A is down.",
            holds: ({ sent }) =>
              sent.some(
                ({ message }) => message.type === "StoreVotes" && Object.values(message.votes).includes("aborted"),
              ),
          },
          {
            text: "No.",
            reason: "Those votes may already have been chosen, in which case A could have committed before it crashed.",
            holds: ({ sent }) =>
              sent.some(
                ({ message }) => message.type === "StoreVotes" && !Object.values(message.votes).includes("aborted"),
              ),
          },
        ],
      },
    },
    claim:
      "B and C commit while A is still down. Because a majority of the acceptors survived, a new leader could recover the votes.",
    tryNext: { text: "Let the new leader ignore the reported votes", breakRule: "keep" },
    shows: ({ stateOf, down }) =>
      ["B", "C"].every((id) => stateOf(id).participant === "committed") && down.includes("A"),
  },

  "leader-commits": {
    title: "Paxos Commit: the leader commits and crashes",
    question: "Can a new leader discover a commit that nobody heard of?",
    settings: { protocol: "paxos", faults: 1 },
    watch: "A will commit, and crash before its decision reaches anyone. Watch B arrive at the same decision.",
    steps: 17,
    script: [
      requestCommit,
      cue.deliver("StoreVotes", "A", "B"),
      cue.deliver("Prepare", "A", "B"),
      cue.deliver("StoreVotes", "B", "A"),
      cue.deliver("Prepare", "A", "C"),
      cue.deliver("StoreVotes", "C", "A"),
      cue.deliver("StoreVotes", "C", "B"),
      cue.deliver("StoredVotes", "B", "A"),
      ...["B", "C"].map((id) => cue.drop("Decision", "A", id)),
      cue.crash("A"),
      ...takeOver,
    ],
    moments: {
      stored: { title: "Two acceptors hold every vote", when: sends("StoredVotes") },
      gone: { ...leaderGone, meanwhile: "A commits, but both of its announcements are lost." },
      done: allCommitted,
    },
    claim: "The votes on which A committed were on a majority, so B was bound to find them and commit too.",
    tryNext: { text: "Let the new leader ignore the reported votes", breakRule: "keep" },
    shows: (run) => allInState(run, "committed") && run.down.includes("A"),
  },

  "vote-missing": {
    title: "Paxos Commit: a vote is missing",
    question: "What does a new leader do about a vote that it cannot find?",
    settings: { protocol: "paxos", faults: 1 },
    watch: "A's vote will reach no other acceptor before A crashes. Watch what B proposes in its place.",
    steps: 12,
    script: [
      requestCommit,
      cue.drop("StoreVotes", "A", "B"),
      ...askForVotes,
      cue.deliver("StoreVotes", "C", "B"),
      cue.crash("A"),
      ...takeOver,
    ],
    moments: {
      gone: leaderGone,
      asked: { title: "C has no copy of A's vote either", when: sends("Report") },
      done: { title: "B and C abort without A", when: (after) => survivorsIn(after, "aborted") },
    },
    claim: "A majority had never seen A's vote, so it was not chosen. B could therefore abort without waiting for A.",
    tryNext: { text: "Let the vote arrive", scenario: "paxos-commit" },
    shows: (run) => survivorsIn(run, "aborted") && run.down.includes("A"),
  },

  "timed-refusal": {
    ...timed,
    title: "A no races a yes",
    question: "Does it matter when a no arrives?",
    watch: "C cannot commit, and its no is slow. Watch what A does meanwhile.",
    // C refuses just as the request to prepare reaches it.
    schedule: [order, request(13, "C", { type: "refuse" }), delay(13, 8, "C", "A", "Aborted")],
    claim: "A cannot commit without every vote, so the no aborts the transaction whenever it arrives.",
    tryNext: { text: "Commit without waiting for every vote", breakRule: "all" },
    shows: (run) => allInState(run, "aborted"),
  },

  "timed-reboot": {
    ...timed,
    title: "The coordinator reboots",
    question: "Does it matter when the coordinator reboots?",
    watch: "A will crash and restart. Watch what it finds on its disk.",
    schedule: [order, crash(38, "A"), restart(100, "A")],
    claim: "A had written its decision to disk, so it gave the same answer after the crash as before.",
    tryNext: { text: "Let the coordinator forget its decision", breakRule: "disk" },
    shows: (run) => allInState(run, "committed"),
  },

  "timed-crash": {
    ...timed,
    title: "The coordinator crashes for good",
    question: "When does a crash leave the others stuck?",
    watch: "A will crash and stay down. Watch who is left holding locks.",
    steps: 6,
    schedule: [order, crash(18, "A"), ...impatience],
    claim: "B and C had voted yes when A crashed, so they keep their locks for as long as it is down.",
    tryNext: { text: "Survive the same crash with Paxos Commit", scenario: "timed-paxos" },
    shows: (run) => survivorsIn(run, "prepared") && run.down.includes("A"),
  },

  "timed-paxos": {
    ...timed,
    title: "Paxos Commit: the leader crashes for good",
    question: "Can one crash leave Paxos Commit stuck?",
    settings: { protocol: "paxos", faults: 1 },
    watch: "A will crash and stay down. Watch the others finish without it.",
    schedule: [order, crash(22, "A"), ...impatience],
    claim: "B and C are a majority of the acceptors, so one of them took over and finished the transaction.",
    tryNext: { text: "Let the new leader ignore the reported votes", breakRule: "keep" },
    shows: (run) => survivorsIn(run, "committed") && run.down.includes("A"),
  },

  "one-acceptor": {
    title: "Paxos Commit with one acceptor",
    question: "How is Paxos Commit related to two-phase commit?",
    settings: { protocol: "paxos", faults: 0 },
    watch: "A is the only acceptor. Compare the messages with those of two-phase commit.",
    schedule: [request(0, "A", { type: "commit" })],
    moments: {
      decision: decisionMoment("A"),
      "same-messages": { ...allCommitted, title: "Every server has committed, after six messages" },
    },
    claim:
      "The transaction commits after the same six messages. Two-phase commit is Paxos Commit with a single acceptor.",
    tryNext: { text: "Use three acceptors and crash the leader", scenario: "paxos-commit" },
    shows: (run) => allInState(run, "committed") && run.steps.flatMap(({ sent }) => sent).length === 6,
  },

  "without-all": {
    title: "The coordinator commits too early",
    question: "Is a majority of votes enough to commit?",
    without: ["all"],
    watch: "A will decide as soon as one other server is prepared. Watch what B does.",
    steps: 4,
    script: [
      requestCommit,
      cue.request("B", { type: "refuse" }),
      cue.deliver("Prepare", "A", "C"),
      cue.deliver("Prepared", "C", "A"),
    ],
    moments: { violated: violationMoment },
    claim:
      "A has committed a transaction that B has aborted. A majority is not enough: committing takes every participant's vote.",
    tryNext: { text: "Let a prepared participant give up", scenario: "without-waiting" },
    shows: (run) => someInState(run, "committed") && someInState(run, "aborted"),
  },

  "without-waiting": {
    title: "A prepared participant gives up",
    question: "May a prepared participant give up?",
    without: ["wait"],
    watch: "B will prepare, time out and abort. Watch what A does with the vote that B has already sent.",
    steps: 6,
    script: [
      requestCommit,
      cue.deliver("Prepare", "A", "B"),
      cue.timer("B"),
      cue.deliver("Prepare", "A", "C"),
      cue.deliver("Prepared", "B", "A"),
      cue.deliver("Prepared", "C", "A"),
    ],
    moments: {
      aborts: {
        title: "B breaks its promise",
        when: ({ stateOf }) => stateOf("B").participant === "aborted",
      },
      violated: violationMoment,
    },
    claim:
      "A committed on the strength of B's vote, although B had since aborted. That is why a prepared participant must wait.",
    tryNext: { text: "Let the coordinator forget its decision", breakRule: "disk" },
    shows: (run) => someInState(run, "committed") && someInState(run, "aborted"),
  },

  "goal-disagree": {
    title: "Goal: make two servers disagree",
    steps: 0,
    settings: { crashes: 0, drops: 0, cuts: 0 },
    watch: "You choose every step: which servers abort, which messages arrive and who times out.",
    goal: {
      title: "Make one server commit and another abort.",
      property: "agreement",
      hint: "Try it by hand, then run the checker. Then switch off a rule and try again.",
    },
    claim: "No server has voted yet, so either outcome is still possible.",
    tryNext: { text: "Let a prepared participant give up", breakRule: "wait" },
    shows: (run) => run.steps.length === 0 && allInState(run, "working"),
  },
};
