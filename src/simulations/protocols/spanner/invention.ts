// “Invent it”: timestamps from uncertain clocks without the two waits that make them safe, and the repairs on offer.
import type { Invention } from "../lab-kit";
import type { SpannerTypes } from "./state";

export const invention: Invention<SpannerTypes> = {
  name: "Spanner's two waits",
  naive:
    "Clocks are off by up to ε, so a server stamps each write with the latest time that it could be, and confirms it at once. A read takes a timestamp in the same way, and gets whatever is committed up to then.",
  settings: { shows: "privacy" },
  flaws: {
    wait: {
      question: "How long should a write be held back?",
      cards: {
        waitOutError: {
          title: "Wait for the clock",
          text: "Hide and hold a write until your clock reads its timestamp.",
        },
        wait: {
          title: "Wait ε longer",
          text: "Hide and hold a write until your clock is ε past its timestamp.",
        },
        hideInWait: {
          title: "Hold the reply",
          text: "Show a write now, but reply when your clock is ε past it.",
        },
      },
    },
    safe: {
      question: "Which undecided writes must a read wait for?",
      premise: "Ben now adds the photo and makes the album private in one transaction, across both servers.",
      scenario: "half-private",
      cards: {
        participantWaits: {
          title: "Your own writes",
          text: "Catch up to the read's timestamp. Wait for earlier writes that you coordinate.",
        },
        earlierOnly: {
          title: "Any open write",
          text: "Catch up to the read's timestamp. Wait for your undecided writes of any age.",
        },
        safe: {
          title: "Earlier writes",
          text: "Catch up to the read's timestamp. Wait for earlier writes that involve you.",
        },
      },
    },
  },
  effects: {
    waitOutError: "The write stays hidden while its server waits, so Ann does not see something that Ben then misses.",
    wait: "The write stays hidden until its timestamp has certainly passed, so whatever follows is ordered after it.",
    hideInWait: "Ann is not told until her timestamp has certainly passed, so Ben's photo gets a later one.",
    earlierOnly: "A1 holds Ann's read while it has any undecided write, so she sees both halves of Ben's change.",
    safe: "A1 holds Ann's read until it learns how Ben's earlier write ended, so she finds the album private.",
  },
};
