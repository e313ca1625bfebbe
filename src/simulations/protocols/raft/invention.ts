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
        oneVote: { title: "In the next term", text: "Vote once, and clear your vote when you hear of a later term." },
      },
    },
    upToDate: {
      question: "How should a voter compare a candidate's log with its own?",
      cards: {
        termFirst: {
          title: "By length",
          text: "Refuse a candidate whose log has fewer entries, whatever their terms.",
        },
        upToDate: {
          title: "By last entry",
          text: "Refuse a candidate whose last entry ranks lower, by term and then index.",
        },
        lengthToo: {
          title: "By last term",
          text: "Refuse a candidate whose last entry has an older term, whatever its index.",
        },
      },
    },
    disk: {
      question: "Disk writes are slow. What may a server forget in a crash?",
      cards: {
        disk: { title: "Forget your role", text: "Let a crash erase your role in this term. Write the rest to disk." },
        durableVote: {
          title: "Forget your vote",
          text: "Let a crash erase your vote in this term. Write the rest to disk.",
        },
        durableLog: {
          title: "Forget your log",
          text: "Let a crash erase the entries in your log. Write the rest to disk.",
        },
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
  effects: {
    keepVote: "S1 has voted for itself and has heard from no leader, so it refuses S2, and the term has one winner.",
    keepCandidacy: "Each server's vote now counts for only one candidate, so S1 and S2 cannot both win the term.",
    oneVote: "No server votes twice in one term, so S1 and S2 cannot both collect a majority.",
    termFirst: "The candidate's log is shorter than the voter's, so it is refused, and the saved write survives.",
    upToDate: "The candidate lacks the saved write, so its log ranks below the voter's, and it is refused.",
    lengthToo: "The candidate has nothing from the voter's last term, so it is refused, and the saved write survives.",
    disk: "The restarted server still has its vote and its log, so it refuses the candidate as it would have before.",
    durableVote: "The restarted server still has the saved write in its log, so it refuses a candidate that lacks it.",
    durableLog: "The restarted server remembers that it has voted in this term, so it refuses a second candidate.",
    ownEntryStored:
      "S1 has appended nothing in its own term, so it does not commit x=2, which S3 could still overwrite.",
    ownTerm: "No majority has an entry of S1's own term, so S1 does not commit x=2, which S3 could still overwrite.",
    ownTermAlways: "S3 lacks x=2, and no majority has a newer entry from S1, so S1 does not commit x=2 yet.",
  },
};
