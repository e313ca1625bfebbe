// “Invent it”: a vote on a transaction without the three rules that make it binding, and the repairs on offer.
import { type Invention, joinList, type Outage } from "../lab-kit";
import { commit, crashA, inDoubt, isAboutToDecide } from "./play";
import type { CommitTypes } from "./state";

const outage: Outage<CommitTypes> = {
  premise: "Every server votes yes, and then the coordinator crashes before it decides.",
  settings: { protocol: "two-phase" },
  moves: [commit, (view) => (isAboutToDecide(view) ? crashA : undefined)],
  verdict(view) {
    const blocked = inDoubt(view).filter((id) => view.recent.some(({ kind, node }) => kind === "timer" && node === id));
    const text = `${joinList(blocked)} are healthy, but must keep their locks until A is back.`;
    return view.down.includes("A") && blocked.length > 1 && view.arriving.length === 0 && { text, isHarmful: true };
  },
  title: "Two-phase commit blocks",
  lesson:
    "For all that the others know, A may have decided either way, so neither guess is safe (§3.3). Paxos Commit gets round this by storing the votes on a majority of acceptors (§4).",
};

export const invention: Invention<CommitTypes> = {
  name: "two-phase commit",
  naive:
    "A few servers must all commit a transaction, or all abort. The coordinator asks for votes, and commits at the first yes. A server that hears nothing gives up, and the decision is kept in memory.",
  flaws: {
    all: {
      question: "When may the coordinator commit?",
      cards: {
        unanimous: {
          title: "When most say yes",
          text: "Commit with a majority, and abort if there is none at the timeout.",
        },
        silenceAborts: {
          title: "When none says no",
          text: "Commit with every yes, or at the timeout if none has objected.",
        },
        all: { title: "When all say yes", text: "Commit with every yes, and abort if one is missing at the timeout." },
      },
    },
    wait: {
      question: "A server has said yes, and hears nothing. What now?",
      cards: {
        wait: { title: "Ask the source", text: "Ask the coordinator until it answers, and do as it says." },
        coordinatorDecides: {
          title: "Count the votes",
          text: "Ask the others, and commit if they have all said yes too.",
        },
        askCoordinator: {
          title: "Copy an outcome",
          text: "Ask the others. Any that has not voted aborts, and you follow.",
        },
      },
    },
    disk: {
      question: "Disk writes are slow. What must the coordinator log?",
      cards: {
        logCommit: {
          title: "Log aborts",
          text: "Write an abort to disk before announcing it. No record means commit.",
        },
        disk: { title: "Log decisions", text: "Write a decision to disk before announcing it. No record means abort." },
        logAbort: { title: "Log commits", text: "Write a commit to disk before announcing it. No record means abort." },
      },
    },
  },
  effects: {
    unanimous: "A has no majority when it times out, so it aborts, and nobody is left with half an order.",
    silenceAborts: "A no longer commits at the first yes. B's refusal arrives in time, so everybody aborts.",
    all: "B never says yes, so A cannot commit, and nobody is left with half an order.",
    wait: "Having said yes, B waits for A instead of guessing, so it cannot contradict A's decision.",
    coordinatorDecides: "Having said yes, B no longer gives up by itself, so A can safely commit.",
    askCoordinator: "B asks around instead of guessing, and follows only an outcome that is already final.",
    logCommit: "A finds no record after its crash and presumes a commit, which is just what it had decided.",
    disk: "After a crash, A repeats the decision that it has logged, and can safely abort if there is none.",
    logAbort: "A commit would survive A's crash, so A aborts only if nobody can have committed.",
  },
  outage,
};
