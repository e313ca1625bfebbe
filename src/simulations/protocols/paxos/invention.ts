// “Invent it”: the Synod without its four main rules, and the repairs on offer.
import type { Invention, Outage } from "../lab-kit";
import { duel, hasDuelled } from "./play";
import type { Synod } from "./state";

const outage: Outage<Synod> = {
  premise: "Nothing crashes, and no message is lost. But Oslo and Rome both want to lead, and their timing is unlucky.",
  settings: { takeover: false, priests: 3 },
  moves: duel,
  verdict: (view) =>
    hasDuelled(view) && { text: "Three proposals have been refused, and nothing is chosen.", isHarmful: true },
  title: "Leaders can duel for ever",
  lesson:
    "Each new ballot shuts out the one before it, so Paxos is always safe, but need not finish. It makes progress once a single leader is left alone with a majority for long enough (§2.4).",
};

export const invention: Invention<Synod> = {
  name: "Paxos",
  naive:
    "A cluster of any size must agree on one value. Any server may open a numbered ballot, vote for the value that it wants, and call that chosen. Everything is kept in memory.",
  flaws: {
    B2: {
      question: "How many servers must a ballot hear from?",
      cards: {
        growingQuorum: {
          title: "Ask a neighbour",
          text: "Ask one other server, both before proposing and before deciding.",
        },
        B2: { title: "Ask most of them", text: "Hear from over half, both before proposing and before deciding." },
        majorityVotes: {
          title: "Let half decide",
          text: "Hear from over half before proposing, but let half decide.",
        },
      },
    },
    promise: {
      question: "When should a server refuse a lower ballot?",
      cards: {
        promise: { title: "Close on reply", text: "Once you have answered a ballot, refuse every lower one." },
        promiseOnReply: {
          title: "Close on voting",
          text: "Once you have voted in a ballot, refuse every lower one.",
        },
        promiseToAll: {
          title: "Let them finish",
          text: "Stop answering lower ballots, but let those under way finish.",
        },
      },
    },
    B3: {
      question: "What if the replies report earlier votes?",
      cards: {
        notEarliest: {
          title: "Follow the first",
          text: "Propose the value of the vote with the lowest ballot number.",
        },
        latestVote: { title: "Follow the crowd", text: "Propose the value that has the most votes among the replies." },
        B3: { title: "Follow the latest", text: "Propose the value of the vote with the highest ballot number." },
      },
    },
    ledger: {
      question: "Disk writes are slow. What may a server forget in a crash?",
      cards: {
        durablePromise: {
          title: "Forget promises",
          text: "Let a crash erase the promises that you made. Write the rest to disk.",
        },
        ledger: {
          title: "Forget replies",
          text: "Let a crash erase the replies that you collected. Write the rest to disk.",
        },
        durableVote: {
          title: "Forget votes",
          text: "Let a crash erase the votes that you cast. Write the rest to disk.",
        },
      },
    },
  },
  effects: {
    growingQuorum: "Oslo can no longer choose tea by itself. It needs a second server, and so does Rome.",
    B2: "Oslo and Rome each need a majority now, so the servers that they hear from must overlap.",
    majorityVotes: "Whichever half votes for a drink, the majority that a rival has to ask includes one of them.",
    promise: "A server that has joined the higher ballot will not vote in the lower one, so only one drink is chosen.",
    promiseOnReply: "Rome has voted for coffee in the higher ballot, so it will not vote for tea in the lower one.",
    promiseToAll: "Rome has opened a higher ballot, so it turns Oslo's question away, and tea is never proposed.",
    notEarliest: "Rome hears of the earlier vote for tea, and proposes tea in place of its own coffee.",
    latestVote: "The leader gives up its own drink, and proposes one that already has votes.",
    B3: "The leader adopts the drink of the latest vote, because no lower ballot can choose any other.",
    durablePromise: "Oslo still remembers its vote for tea after the crash, so Rome hears of it and proposes tea too.",
    ledger: "The restarted server remembers its promise and its vote, so it cannot help to choose a second drink.",
    durableVote: "Lima still remembers its promise after the crash, so it turns Oslo's lower ballot away.",
  },
  outage,
};
