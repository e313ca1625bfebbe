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
          text: "Commit with a majority, so that one slow server cannot block it.",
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
        wait: { title: "Keep waiting", text: "Keep asking the coordinator, for ever if need be." },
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
      question: "Disk writes are slow. Which decisions must be logged?",
      cards: {
        logCommit: { title: "Log the aborts", text: "They are rare. After a crash, no record means commit." },
        disk: { title: "Log them all", text: "Write each decision to disk before announcing it." },
        logAbort: { title: "Log the commits", text: "Announce aborts unlogged. After a crash, no record means abort." },
      },
    },
  },
};
