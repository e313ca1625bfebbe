// The rules that the user can switch off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import type { CommitTypes, Proposals, Rules } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<CommitTypes>>> = {
  all: {
    title: "Wait for every participant",
    section: "§3.1",
    inPaper: { phrase: "Prepared message from all RMs", clause: "from all RMs" },
    applies: ({ protocol }) => protocol === "two-phase",
    protects: "agreement",
    cause: causes.all,
    statement: "The coordinator commits only if every participant is prepared.",
    withoutIt: "two votes are enough.",
  },
  wait: {
    title: "A prepared participant waits",
    section: "§3.1",
    inPaper: { phrase: "if it is in the working", clause: "if it is in the working" },
    applies: ({ protocol }) => protocol === "two-phase",
    protects: "agreement",
    cause: causes.wait,
    statement: "A prepared participant waits for the decision, however long that takes.",
    withoutIt: "it aborts when it times out.",
  },
  disk: {
    title: "Persist the decision",
    section: "§3.1",
    protects: "agreement",
    cause: causes.disk,
    statement: "The coordinator writes its decision to stable storage before announcing it.",
    withoutIt: "a crash erases the decision.",
  },
  keep: {
    title: "A new leader keeps reported votes",
    section: "§4.1",
    inPaper: { phrase: "In the forced case, it tries" },
    applies: ({ protocol }) => protocol === "paxos",
    protects: "agreement",
    cause: causes.keep,
    settings: { protocol: "paxos", ballotMax: 1 },
    statement:
      "In Paxos Commit, a new leader re-proposes the votes that acceptors report, because they may already have been chosen.",
    withoutIt: "it proposes Aborted for everyone.",
  },
};

/** Each proposal is adopted by switching off the rule that it would replace. */
export const proposals: Readonly<Record<Proposals, Rule<CommitTypes>>> = {
  logAbort: {
    title: "Log aborts",
    statement: "The coordinator writes a decision to abort to stable storage.",
    section: "§3.1",
    protects: "agreement",
    proposal: {
      text: "An abort costs a forced disk write too. Why not just announce it, and log nothing?",
      instead:
        "The coordinator logs only commits. After a restart, it treats every earlier transaction that has no logged decision as aborted.",
      verdict: "works",
      reason:
        "Nobody hears of a commit before it is logged, so a missing record can safely stand for an abort, whether or not one was announced. This is presumed abort (Mohan, Lindsay and Obermarck, 1986).",
      changes: "disk",
      unlike: ["logCommit", "disk"],
    },
  },
  coordinatorDecides: {
    title: "Only the coordinator commits",
    statement: "A prepared participant commits only when it learns that the coordinator has.",
    section: "§3.3",
    protects: "agreement",
    proposal: {
      text: "If the coordinator goes quiet, why not ask the other participants, and commit if they all voted yes too?",
      instead: "A prepared participant that times out asks the others, and commits if all of them are prepared.",
      verdict: "breaks",
      reason:
        "Unanimous votes allow a commit but do not force one. The coordinator may have timed out before the last vote arrived, and aborted.",
      changes: "wait",
    },
  },
  inquire: {
    title: "Ask for the outcome",
    statement: "A prepared participant asks for the outcome until it learns it.",
    section: "§6.4",
    protects: "decided",
    settings: { crashes: 0, drops: 1 },
    proposal: {
      text: "The coordinator announces its decision, and repeats it after every restart. Why do participants need timers?",
      instead: "A prepared participant never asks for the outcome. It waits to be told.",
      verdict: "stuck",
      reason:
        "If the decision is lost and the coordinator stays up, nobody sends it again, and the participant holds its locks for ever. One side has to retry.",
      changes: "wait",
    },
  },
  logCommit: {
    title: "Log commits",
    statement: "The coordinator writes a decision to commit to stable storage.",
    section: "§3.1",
    protects: "agreement",
    proposal: {
      text: "Nearly every transaction commits. Could the coordinator log only the aborts?",
      instead:
        "The coordinator logs only aborts. After a restart, it treats every earlier transaction that has no logged decision as committed.",
      verdict: "breaks",
      reason:
        "A coordinator that crashed while collecting votes also finds no decision, and commits although a participant may refuse. Presumed commit avoids this by logging the participants first, and aborting if only that record exists.",
      changes: "disk",
    },
  },
  askCoordinator: {
    title: "Ask only the coordinator",
    statement: "A prepared participant that times out asks the coordinator for the outcome, and nobody else.",
    section: "§3.3",
    protects: "agreement",
    proposal: {
      text: "If the coordinator goes quiet, why not ask the other participants, and have any that has not voted yet abort?",
      instead:
        "A prepared participant that times out asks the others, and copies any outcome. One that has not voted durably aborts when asked.",
      verdict: "works",
      reason:
        "A known outcome is final, and a participant that aborts before voting rules out a commit. This is cooperative termination (Bernstein, Hadzilacos and Goodman, 1987). It still blocks if every reachable participant is prepared.",
      changes: "wait",
      unlike: ["coordinatorDecides", "wait", "inquire"],
    },
  },
  logVote: {
    title: "Log the yes vote",
    statement: "A participant writes its yes vote to stable storage before sending it.",
    section: "§3.1",
    protects: "agreement",
    proposal: {
      text: "The coordinator's log settles the outcome. Why should participants log their votes as well?",
      instead: "A participant keeps its yes vote in memory. After a restart, it carries on as if it had not voted.",
      verdict: "breaks",
      reason:
        "A participant that has not voted may abort on its own. After a restart it can do so, although the coordinator has counted its yes and commits.",
      changes: "disk",
    },
  },
  unanimous: {
    title: "A majority is not enough",
    statement: "One participant that cannot commit outweighs all the others.",
    section: "§3.1",
    protects: "agreement",
    settings: { servers: 4 },
    proposal: {
      text: "Paxos gets by with a majority. Could the coordinator commit once most of the participants are prepared?",
      instead: "The coordinator commits when more than half of the participants are prepared.",
      verdict: "breaks",
      reason:
        "Participants are not replicas: each does a different part of the work, and may abort until it has voted. A majority cannot make the one that has aborted commit.",
      changes: "all",
    },
  },
  silenceAborts: {
    title: "Silence means no",
    statement: "A coordinator that times out while it is collecting votes aborts.",
    section: "§3.3",
    protects: "agreement",
    proposal: {
      text: "Refusals are rare. If no participant has objected by the timeout, why not commit?",
      instead: "A coordinator that times out without having received a no vote commits.",
      verdict: "breaks",
      reason:
        "A slow no looks exactly like silence. The participant has already aborted, and its vote arrives after the others have committed.",
      changes: "all",
    },
  },
};
