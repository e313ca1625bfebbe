// “Invent it”: elections and replication without the rules that make them safe, and the repairs on offer.
import type { Invention } from "../lab-kit";
import type { RaftTypes } from "./state";

export const invention: Invention<RaftTypes> = {
  name: "the core of Raft",
  naive:
    "A server that wins a majority of votes leads for a numbered term, and commits whatever a majority has stored. Servers vote for any candidate that asks, and keep everything in memory.",
  flaws: {
    oneVote: {
      question: "When may a server vote again?",
      cards: {
        keepVote: {
          title: "After a win",
          text: "Vote once, and clear your vote when you hear from the leader.",
        },
        keepCandidacy: {
          title: "If it withdraws",
          text: "Vote once per term, but a candidate may withdraw and back a rival.",
        },
        oneVote: { title: "In the next term", text: "Vote once per term, even if that means that the vote is split." },
      },
    },
    upToDate: {
      question: "Which candidates should a voter refuse?",
      cards: {
        termFirst: { title: "Shorter logs", text: "Refuse a candidate whose log has fewer entries than yours." },
        upToDate: {
          title: "Older or shorter",
          text: "Refuse an older last term, or the same one with fewer entries.",
        },
        lengthToo: { title: "Older logs", text: "Refuse a candidate whose last entry is from an older term." },
      },
    },
    disk: {
      question: "Disk writes are slow. What must survive a crash?",
      cards: {
        disk: { title: "Save everything", text: "Write your term, vote and log to disk before every reply." },
        durableVote: { title: "Save the log", text: "Write your term and log. No election outlasts a reboot." },
        durableLog: { title: "Save the vote", text: "Write your term and vote. The leader will refill your log." },
      },
    },
    ownTerm: {
      question: "When may a leader commit an earlier term's entry?",
      premise: "The logs are left over from earlier terms, whose leaders failed.",
      cards: {
        ownEntryStored: {
          title: "Write first",
          text: "Commit it with a majority, once you have appended an entry.",
        },
        ownTerm: {
          title: "Replicate first",
          text: "Commit an old entry only once a majority has one of yours.",
        },
        ownTermAlways: {
          title: "Ask everyone",
          text: "Commit it once all have it, or a majority has one of yours.",
        },
      },
    },
  },
};
