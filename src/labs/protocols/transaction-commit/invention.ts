// “Invent it”: a vote on a transaction without the three rules that make it binding, and the repairs on offer.
import type { Invention } from "../lab-kit";
import type { CommitTypes } from "./state";

export const invention: Invention<CommitTypes> = {
  name: "two-phase commit",
  naive:
    "Three servers must all commit a transaction, or all abort. The coordinator asks for votes, and commits at the first yes. A server that hears nothing gives up, and the decision is kept in memory.",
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
};
